/** Random valid objects, and random edits of them. The edits know nothing of what premortem or the API server makes of them. */
import { setValue } from '../../../src/gitops/desired/values.js';

export interface Dice {
  /** An integer from 0 to `count - 1`. */
  readonly below: (count: number) => number;
  readonly pick: <T>(items: readonly T[]) => T;
}

export type Manifest = Record<string, unknown>;

const POD = 'spec.template.spec';
const CONTAINER = `${POD}.containers[0]`;
const WORKLOADS = 'Deployment StatefulSet DaemonSet';
const PODS = `${WORKLOADS} CronJob`;
const ALL = `${PODS} Service ConfigMap Secret PersistentVolumeClaim ServiceAccount PodDisruptionBudget NetworkPolicy RoleBinding`;

export const KINDS = ['Deployment', 'Deployment', 'StatefulSet', ...ALL.split(' ')];

const probe = (more: object, httpGet: object = {}) => ({ httpGet: { port: 8080, ...httpGet }, ...more });
const volume = (more: object) => [{ name: 'files', configMap: { name: 'files', ...more } }];
const podName = (more: object) => ({ name: 'POD', valueFrom: { fieldRef: { fieldPath: 'metadata.name', ...more } } });
const variable = (name: string, value?: string) => ({ name, value });
const rolling = (rollingUpdate: object) => ({ type: 'RollingUpdate', rollingUpdate });
const _ = undefined;

/** Kinds, a field and its values. Many are two spellings of the same thing, or look as if they were. */
const FIELDS: [string, string, unknown[]][] = [
  [ALL, 'metadata.labels', [_, {}, null, { team: 'a' }, { team: 'b' }]],
  [ALL, 'metadata.annotations.note', [_, 'a', 'b']],
  [ALL, 'metadata.creationTimestamp', [_, null]],
  [PODS, `${CONTAINER}.image`, ['example.com/app:1', 'example.com/app:2']],
  [PODS, `${CONTAINER}.imagePullPolicy`, [_, 'IfNotPresent', 'Always']],
  [PODS, `${CONTAINER}.resources`, [_, {}, { limits: {} }, ...[1, '1', '1000m', 0.5, '500m'].map((cpu) => ({ requests: { cpu } }))]],
  [PODS, `${CONTAINER}.resources.limits.memory`, [_, '1Gi', '1024Mi', '1073741824', '1.5Gi', '1536Mi', '1G', '1000M', '1e9']],
  [PODS, `${CONTAINER}.env`, [_, [], [variable('A')], [variable('A', '')], [podName({})], [podName({ apiVersion: 'v1' })]]],
  [PODS, `${CONTAINER}.env`, ['A B', 'B A'].map((names) => names.split(' ').map((name) => variable(name, '1')))],
  [PODS, `${CONTAINER}.args`, [_, [], null, ['-v']]],
  [PODS, `${CONTAINER}.ports`, [_, [{ containerPort: 8080 }], [{ containerPort: 8080, protocol: 'TCP' }], [{ containerPort: 9090 }]]],
  [PODS, `${CONTAINER}.securityContext`, [_, {}, { privileged: false }]],
  [PODS, `${CONTAINER}.terminationMessagePolicy`, [_, 'File', 'FallbackToLogsOnError']],
  [PODS, `${CONTAINER}.tty`, [_, false, true]],
  [
    PODS,
    `${CONTAINER}.readinessProbe`,
    [
      probe({}),
      probe({ periodSeconds: 10, initialDelaySeconds: 0 }),
      probe({ timeoutSeconds: 5 }),
      probe({}, { scheme: 'HTTP', path: '/' }),
    ],
  ],
  [PODS, `${POD}.securityContext`, [_, {}, { runAsNonRoot: false }]],
  [PODS, `${POD}.affinity`, [_, {}, null]],
  [PODS, `${POD}.nodeSelector`, [_, {}, { disk: 'ssd' }]],
  [PODS, `${POD}.tolerations`, [_, [], [{ key: 'a' }], [{ key: 'a', operator: 'Equal' }]]],
  [PODS, `${POD}.dnsPolicy`, [_, 'ClusterFirst', 'Default']],
  [PODS, `${POD}.hostNetwork`, [_, false]],
  [PODS, `${POD}.enableServiceLinks`, [_, true]],
  [PODS, `${POD}.priorityClassName`, [_, '']],
  [PODS, `${POD}.terminationGracePeriodSeconds`, [_, 30, 0, 60]],
  [PODS, `${POD}.volumes`, [_, volume({}), volume({ defaultMode: 420 }), volume({ defaultMode: 256 }), volume({ optional: false })]],
  [PODS, 'spec.template.metadata.annotations', [_, {}, { 'checksum/config': 'a' }, { 'checksum/config': 'b' }]],
  [WORKLOADS, `${POD}.restartPolicy`, [_, 'Always']],
  [WORKLOADS, 'spec.revisionHistoryLimit', [_, 10, 5]],
  [WORKLOADS, 'spec.minReadySeconds', [_, 0, 5]],
  ['Deployment StatefulSet', 'spec.replicas', [_, 1, 2]],
  ['Deployment', 'spec.strategy', [_, {}, rolling({ maxSurge: '25%', maxUnavailable: '25%' }), rolling({ maxSurge: 1 })]],
  ['Deployment', 'spec.progressDeadlineSeconds', [_, 600, 300]],
  ['DaemonSet', 'spec.updateStrategy', [_, rolling({ maxUnavailable: 1 }), rolling({ maxUnavailable: 2 })]],
  ['StatefulSet', 'spec.updateStrategy', [_, rolling({ partition: 0 })]],
  ['StatefulSet', 'spec.podManagementPolicy', [_, 'OrderedReady']],
  ['CronJob', 'spec.concurrencyPolicy', [_, 'Allow', 'Forbid']],
  ['CronJob', 'spec.suspend', [_, false, true]],
  ['CronJob', 'spec.successfulJobsHistoryLimit', [_, 3, 0]],
  ['Service', 'spec.type', [_, 'ClusterIP']],
  ['Service', 'spec.sessionAffinity', [_, 'None']],
  ['Service', 'spec.ports[0].protocol', [_, 'TCP']],
  ['Service', 'spec.ports[0].targetPort', [_, 80, 8080]],
  ['ConfigMap', 'data', [_, {}, { a: '' }, { a: '1', b: '2' }, { b: '2', a: '1' }]],
  ['Secret', 'type', [_, 'Opaque']],
  [
    'Secret',
    '',
    ['one', 'two'].flatMap((a) => [
      { data: { a: btoa(a) }, stringData: _ },
      { data: _, stringData: { a } },
    ]),
  ],
  ['PersistentVolumeClaim', 'spec.resources.requests.storage', ['1Gi', '1024Mi']],
  ['PersistentVolumeClaim', 'spec.volumeMode', [_, 'Filesystem']],
  ['ServiceAccount', 'automountServiceAccountToken', [_, true, false]],
  ['PodDisruptionBudget', 'spec.maxUnavailable', [1, '50%']],
  ['NetworkPolicy', 'spec.ingress', [_, [], [{}], [{ ports: [{ port: 80 }] }], [{ ports: [{ port: 80, protocol: 'TCP' }] }]]],
  ['NetworkPolicy', 'spec.policyTypes', [_, ['Ingress'], ['Ingress', 'Egress']]],
  ['RoleBinding', 'subjects[0].apiGroup', [_, 'rbac.authorization.k8s.io']],
];

function minimal(kind: string, name: string): Manifest {
  const labels = { app: name };
  const template = (more: object = {}) => ({
    metadata: { labels },
    spec: { containers: [{ name: 'app', image: 'example.com/app:1' }], ...more },
  });
  const workload = (more: object = {}) => ['apps/v1', { spec: { selector: { matchLabels: labels }, template: template(), ...more } }];
  const rbac = 'rbac.authorization.k8s.io';
  const [apiVersion, fields] = {
    Deployment: workload(),
    DaemonSet: workload(),
    StatefulSet: workload({ serviceName: name }),
    CronJob: ['batch/v1', { spec: { schedule: '0 0 29 2 *', jobTemplate: { spec: { template: template({ restartPolicy: 'Never' }) } } } }],
    Service: ['v1', { spec: { selector: labels, ports: [{ port: 80 }] } }],
    PersistentVolumeClaim: ['v1', { spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } } }],
    PodDisruptionBudget: ['policy/v1', { spec: { maxUnavailable: 1, selector: { matchLabels: labels } } }],
    NetworkPolicy: ['networking.k8s.io/v1', { spec: { podSelector: {} } }],
    RoleBinding: [`${rbac}/v1`, { roleRef: { apiGroup: rbac, kind: 'Role', name }, subjects: [{ kind: 'User', name }] }],
  }[kind] ?? ['v1', {}];
  return { apiVersion, kind, metadata: { name }, ...(fields as object) };
}

/** Sets fields to random values, and returns both sides. Each field is set on both, so that it often changes only its spelling. */
export function objectPair({ below, pick }: Dice, kind: string, name: string): [Manifest, Manifest] {
  const own = FIELDS.filter(([kinds]) => kinds.split(' ').includes(kind));
  const set = (object: Manifest, path: string, value: unknown): Manifest => {
    if (path === '') return { ...object, ...(value as object) };
    return setValue(object, kind === 'CronJob' ? path.replace(/^spec\.template/, 'spec.jobTemplate.spec.template') : path, value);
  };
  let old = minimal(kind, name);
  for (let count = below(5); count > 0; count--) {
    const [, path, values] = pick(own);
    old = set(old, path, pick(values));
  }
  let now = old;
  for (let count = below(3); count > 0; count--) {
    const [, path, values] = pick(own);
    [old, now] = [set(old, path, pick(values)), set(now, path, pick(values))];
  }
  return [old, below(3) === 0 ? (reversed(now) as Manifest) : now];
}

/** The same value with the keys of all mappings in reverse order. */
function reversed(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(reversed);
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(
    Object.entries(value)
      .map(([key, item]) => [key, reversed(item)])
      .toReversed(),
  );
}
