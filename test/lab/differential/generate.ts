/** Small random clusters. Each has its own namespace, nodes, zones and rack label, so that many can share a control plane. */
import { createHash } from 'node:crypto';

const HOST = 'kubernetes.io/hostname';
const ZONE = 'topology.kubernetes.io/zone';
const REQUIRED = 'requiredDuringSchedulingIgnoredDuringExecution';

export function randomOf(seed: number) {
  let draws = 0;
  const next = () => createHash('sha256').update(`${seed} ${draws++}`).digest().readUInt32BE() / 2 ** 32;
  return {
    chance: (probability: number) => next() < probability,
    pick: <T>(options: readonly T[]): T => options[Math.floor(next() * options.length)]!,
  };
}

type Context = ReturnType<typeof randomOf> & { id: string; rack: string; zones: string[]; hosts: string[]; apps: string[] };

function nodeOf({ id, rack, zones, pick, chance }: Context, name: string, index: number) {
  const allocatable = { cpu: pick(['2', '4', '4', '8']), memory: '16Gi', pods: '110' };
  const labels = { lab: id, [HOST]: name, [ZONE]: zones[index % zones.length], disk: pick(['ssd', 'ssd', 'hdd']) };
  return {
    kind: 'Node',
    metadata: { name, labels: { ...labels, ...(chance(0.9) && { [rack]: pick(['r1', 'r2', 'r3']) }) } },
    spec: { taints: chance(0.15) ? [{ key: 'dedicated', value: 'batch', effect: 'NoSchedule' }] : [] },
    status: {
      allocatable,
      capacity: allocatable,
      conditions: [{ type: 'Ready', status: 'True' }],
      nodeInfo: { kubeletVersion: 'v1.34.3' },
    },
  };
}

function spreadOf({ id, rack, pick, chance }: Context, app: string, topologyKey: string) {
  return {
    topologyKey,
    maxSkew: pick([1, 1, 2]),
    whenUnsatisfiable: chance(0.9) ? 'DoNotSchedule' : 'ScheduleAnyway',
    labelSelector: { matchLabels: chance(0.75) ? { app } : { lab: id } },
    ...(chance(0.15) && { minDomains: 3, whenUnsatisfiable: 'DoNotSchedule' }),
    ...(chance(0.2) && { matchLabelKeys: ['pod-template-hash'] }),
    ...(chance(0.35) && { nodeTaintsPolicy: 'Honor' }),
    // With a shared key, this policy would count the nodes of other cases.
    ...(topologyKey === rack && chance(0.4) && { nodeAffinityPolicy: 'Ignore' }),
  };
}

function podSpecOf(context: Context, app: string) {
  const { id, rack, apps, pick, chance } = context;
  const term = (targets: string[]) => ({
    [REQUIRED]: [{ topologyKey: pick([HOST, HOST, ZONE, rack]), labelSelector: { matchLabels: { app: pick(targets) } } }],
  });
  const disks = { matchExpressions: [{ key: 'disk', operator: pick(['In', 'In', 'NotIn']), values: ['ssd'] }] };
  const resources = { requests: { cpu: pick(['100m', '250m', '500m', '1', '1500m']), memory: pick(['256Mi', '1Gi', '4Gi']) } };
  return {
    nodeSelector: { lab: id },
    containers: [{ name: 'main', image: 'app:1', resources, ports: chance(0.1) ? [{ containerPort: 80, hostPort: 80 }] : [] }],
    tolerations: chance(0.3) ? [{ key: 'dedicated', operator: 'Exists' }] : [],
    topologySpreadConstraints: [HOST, ZONE, rack].filter(() => chance(0.15)).map((key) => spreadOf(context, app, key)),
    affinity: {
      ...(chance(0.15) && { nodeAffinity: { [REQUIRED]: { nodeSelectorTerms: [disks] } } }),
      ...(chance(0.25) && { podAntiAffinity: term(apps) }),
      ...(chance(0.15) && { podAffinity: term(apps.slice(0, apps.indexOf(app) + 1)) }),
    },
  };
}

const CLAIM = { accessModes: ['ReadWriteOnce'], storageClassName: '', resources: { requests: { storage: '1Gi' } } };

function volumesOf({ id, zones, hosts, pick }: Context, app: string, replicas: number) {
  const type = pick(['zonal', 'zonal', 'regional', 'labelled', 'local']);
  return Array.from({ length: replicas }, (_, ordinal) => `data-${app}-${ordinal}`).flatMap((claim) => {
    const values = type === 'regional' ? zones.slice(0, 2) : [pick(type === 'local' ? hosts : zones)];
    const required = { nodeSelectorTerms: [{ matchExpressions: [{ key: type === 'local' ? HOST : ZONE, operator: 'In', values }] }] };
    const name = `${id}-${claim}`;
    const spec = {
      accessModes: CLAIM.accessModes,
      capacity: { storage: '1Gi' },
      csi: { driver: 'disk.example.com', volumeHandle: name },
      claimRef: { namespace: id, name: claim },
      ...(type !== 'labelled' && { nodeAffinity: { required } }),
    };
    const bound = { name: claim, labels: { lab: id }, annotations: { 'pv.kubernetes.io/bind-completed': 'yes' } };
    return [
      { kind: 'PersistentVolume', metadata: { name, labels: { lab: id, ...(type === 'labelled' && { [ZONE]: values[0] }) } }, spec },
      { kind: 'PersistentVolumeClaim', metadata: bound, spec: { ...CLAIM, volumeName: name } },
    ];
  });
}

const BUDGETS = [{ maxUnavailable: 1 }, { maxUnavailable: 1 }, { maxUnavailable: '34%' }, { minAvailable: 1 }, { minAvailable: '50%' }];

function workloadOf(context: Context, app: string) {
  const { id, pick, chance } = context;
  const metadata = { name: app, labels: { lab: id, app } };
  const selector = { matchLabels: { app } };
  const template = { metadata: { labels: metadata.labels }, spec: podSpecOf(context, app) };
  const spec = { replicas: pick([1, 2, 2, 3, 3, 4, 5]), selector, template };
  const budgets = chance(0.6) ? [{ kind: 'PodDisruptionBudget', metadata, spec: { selector, ...pick(BUDGETS) } }] : [];
  if (chance(0.8)) return [{ kind: 'Deployment', metadata, spec }, ...budgets];
  const stateful = { ...spec, podManagementPolicy: 'Parallel', volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: CLAIM }] };
  return [...volumesOf(context, app, spec.replicas), { kind: 'StatefulSet', metadata, spec: stateful }, ...budgets];
}

/** The objects of a case and the nodes to drain, in order. The same seed gives the same case. */
export function generateCase(seed: number) {
  const random = randomOf(seed);
  const id = `case${seed}`;
  const names = (prefix: string, counts: number[]) => Array.from({ length: random.pick(counts) }, (_, index) => `${prefix}${index + 1}`);
  const [zones, hosts, apps] = [names(`${id}-z`, [2, 3]), names(`${id}-n`, [3, 4, 5, 6]), names('app', [2, 3, 4])];
  const context = { ...random, id, rack: `example.com/${id}-rack`, zones, hosts, apps };
  return {
    id,
    nodes: hosts.map((name, index) => nodeOf(context, name, index)),
    objects: apps.flatMap((app) => workloadOf(context, app)),
    drains: [...new Set([random.pick(hosts), ...(random.chance(0.5) ? [random.pick(hosts)] : [])])],
    anotherPodSpec: (app: string) => podSpecOf(context, app),
  };
}

export type GeneratedCase = ReturnType<typeof generateCase>;
