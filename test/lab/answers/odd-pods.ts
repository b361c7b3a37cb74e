/** Random nodes with unusual pods. Each case has its own namespace, a node to drain, and a spare node for the replacements. */
import { randomOf } from '../differential/generate.js';

const OWNERS = [
  ...['none', 'not a controller', 'Node, not a controller', 'several', 'custom resource', 'mirror', 'mirror without an owner'],
  ...['Deployment', 'Deployment', 'Deployment', 'Deployment', 'StatefulSet', 'StatefulSet', 'StatefulSet', 'ReplicaSet', 'Job', 'Job'],
  ...['ReplicationController', 'ReplicationController', 'DaemonSet', 'deleted DaemonSet', 'DaemonSet of another API'],
];
const STATES = [
  'Ready',
  'Ready',
  'Ready',
  'Ready',
  'Ready',
  'unready',
  'unready',
  'Pending',
  'Succeeded',
  'Failed',
  'terminating',
  'deleted',
];
const KUBELETS = ['unreachable', 'unreachable', 'unreachable for long', 'out of service', 'NotReady', 'NotReady without a runtime'];
const LIMITS = [{ minAvailable: 1 }, { minAvailable: 2 }, { minAvailable: '50%' }, { maxUnavailable: 1 }, { maxUnavailable: 0 }];

/** The lab removes this finalizer from terminating pods, as its controller would. Nothing removes `example.com/b`. */
export const REMOVED_FINALIZER = 'example.com/a';
export const SCALED = ['Deployment', 'StatefulSet', 'ReplicaSet', 'ReplicationController'];

function appOf({ pick, chance }: ReturnType<typeof randomOf>, name: string) {
  const owner = pick(OWNERS);
  const isScaled = SCALED.includes(owner);
  const policy = pick([undefined, 'IfHealthyBudget', 'AlwaysAllow']);
  return {
    name,
    owner,
    /** The pods on the drained node, and on the spare one. */
    here: isScaled ? pick([1, 1, 2]) : 1,
    elsewhere: isScaled ? pick([0, 1, 2]) : 0,
    /** Of the first pod. `terminating` is within its grace period, and `deleted` is past it. */
    state: owner.startsWith('mirror') ? 'Ready' : pick(STATES),
    finalizer: chance(0.2) ? pick([REMOVED_FINALIZER, 'example.com/b', 'example.com/b', 'foregroundDeletion']) : undefined,
    /** The kubelet never completes the deletion of a `deleted` pod, as with a volume that does not unmount. */
    hangs: chance(0.4),
    grace: chance(0.1) ? 0 : 30,
    hasEmptyDir: chance(0.15),
    budgets: chance(isScaled ? 0.5 : 0.15) ? (chance(0.1) ? 2 : 1) : 0,
    budget: { ...pick(LIMITS), unhealthyPodEvictionPolicy: policy },
  };
}

export type App = ReturnType<typeof appOf>;
export type OddCase = ReturnType<typeof oddCaseOf>;

export function oddCaseOf(seed: number) {
  const random = randomOf(seed);
  const id = `odd${seed}`;
  const kubelet = random.chance(0.2) ? random.pick(KUBELETS) : 'Ready';
  const apps = ['a', 'b', 'c'].slice(0, random.pick(kubelet === 'Ready' ? [1, 2, 2, 3] : [0, 1, 1, 2])).map((name) => appOf(random, name));
  if (random.chance(0.15)) apps.push({ ...appOf(random, 'd'), owner: 'missing DaemonSet', state: 'Ready', here: 1, elsewhere: 0 });
  if (random.chance(0.2))
    apps.push({ ...appOf(random, 'e'), owner: 'Deployment', state: 'Pending without conditions', here: 1, elsewhere: 1, budgets: 1 });
  return { id, node: `${id}-drained`, spare: `${id}-spare`, kubelet, apps };
}

export function nodeOf(id: string, name: string) {
  const allocatable = { cpu: '8', memory: '16Gi', pods: '110' };
  return {
    kind: 'Node',
    metadata: { name, labels: { lab: id, 'kubernetes.io/hostname': name } },
    status: {
      allocatable,
      capacity: allocatable,
      conditions: [{ type: 'Ready', status: 'True' }],
      nodeInfo: { kubeletVersion: 'v1.34.3' },
    },
  };
}

/** The objects of an app. The garbage collector keeps pods whose owner has a kind that the API does not serve. */
export function objectsOf({ id, node }: OddCase, app: Pick<App, 'name' | 'owner'> & Partial<App>, nodeUid: string) {
  const { name, owner, here: replicas } = app;
  const labels = { lab: id, app: name };
  const metadata = { name, labels };
  const spec = {
    nodeSelector: { lab: id },
    terminationGracePeriodSeconds: app.grace,
    containers: [{ name: 'main', image: 'example.com/app:1' }],
    volumes: app.hasEmptyDir ? [{ name: 'tmp', emptyDir: {} }] : [],
  };
  const template = { metadata: { labels }, spec };
  const selector = { matchLabels: labels };
  const pod = (ownerReferences: object[], annotations = {}) => ({
    kind: 'Pod',
    metadata: { ...metadata, ownerReferences, annotations },
    spec: { ...spec, nodeName: node },
  });
  const custom = (kind: string, controller?: true) => ({
    apiVersion: 'example.com/v1',
    kind,
    name,
    uid: `${id}-${name}-${kind}`,
    controller,
  });
  const ofNode = { apiVersion: 'v1', kind: 'Node', name: node, uid: nodeUid };
  const mirror = (source: string) => ({ 'kubernetes.io/config.mirror': 'hash', 'kubernetes.io/config.source': source });
  const daemonSet = { kind: 'DaemonSet', metadata, spec: { selector, template } };
  const objects: Record<string, { kind: string; metadata: object; spec: object }> = {
    none: pod([]),
    'not a controller': pod([custom('Workflow')]),
    'Node, not a controller': pod([ofNode]),
    several: pod([custom('Workflow'), custom('Runner', true)]),
    'custom resource': pod([custom('Runner', true)]),
    mirror: pod([{ ...ofNode, controller: true }], mirror('file')),
    'mirror without an owner': pod([], mirror('http')),
    'DaemonSet of another API': pod([custom('DaemonSet', true)]),
    'missing DaemonSet': pod([custom('Workflow'), { ...custom('DaemonSet', true), apiVersion: 'apps/v1' }]),
    DaemonSet: daemonSet,
    'deleted DaemonSet': daemonSet,
    Job: { kind: 'Job', metadata, spec: { template: { ...template, spec: { ...spec, restartPolicy: 'Never' } } } },
    ReplicationController: { kind: owner, metadata, spec: { replicas, selector: labels, template } },
  };
  const budgets = Array.from({ length: app.budgets ?? 0 }, (_, index) => ({
    kind: 'PodDisruptionBudget',
    metadata: { name: `${name}-${index}`, labels },
    spec: { selector, ...app.budget },
  }));
  return [objects[owner] ?? { kind: owner, metadata, spec: { replicas, selector, template } }, ...budgets];
}
