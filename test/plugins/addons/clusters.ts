/** A small installation of each add-on on the nodes n1 to n3. */
import { budget, type Json, madeBy, NODES, nodes, object, pinned, pod } from './helpers.js';

const POOL_LABELS = [
  'eks.amazonaws.com/nodegroup',
  'kubernetes.azure.com/agentpool',
  'cloud.google.com/gke-nodepool',
  'kops.k8s.io/instancegroup',
];
export const pooled = (names = NODES, labels: Json = {}) =>
  nodes({ ...Object.fromEntries(POOL_LABELS.map((key) => [key, 'main'])), ...labels }, names);

export const unready = (item: Json, phase = 'Running') => ({
  ...item,
  status: { phase, conditions: [{ type: 'Ready', status: 'False' }] },
});

export const longhornObject = object.bind(undefined, 'longhorn.io/v1beta2');
export const longhornReplica = (nodeID: string, failedAt = '') =>
  longhornObject('Replica', nodeID, { spec: { volumeName: 'v', nodeID, healthyAt: '2026-01-01T00:00:00Z', failedAt } });

export const longhorn = (replicas: string[], settings: Json = {}, spec: Json = {}, status: Json = {}) => [
  ...NODES.flatMap((node) => [
    pod(`im-${node}`, node, { node }, madeBy('InstanceManager', `im-${node}`)),
    budget(`im-${node}`, { node }, { minAvailable: 1 }),
  ]),
  ...Object.entries(settings).map(([name, value]) => longhornObject('Setting', name, { value })),
  longhornObject('Volume', 'v', { spec, status: { state: 'attached', kubernetesStatus: { namespace: 'db', pvcName: 'data' }, ...status } }),
  ...replicas.map((node) => longhornReplica(node)),
];

export const cephObject = object.bind(undefined, 'ceph.rook.io/v1');
export const ceph = (pools: Json[] = [{ replicated: { size: 3 } }], cluster: Json = {}, hosts = NODES) => [
  ...hosts.flatMap((node, index) => pinned(`osd-${index}`, node, 'rook-ceph-osd', 'CephCluster')),
  budget('rook-ceph-osd', { app: 'rook-ceph-osd' }, { maxUnavailable: 1 }, madeBy('CephCluster')),
  cephObject('CephCluster', 'ceph', cluster),
  ...pools.map((spec, index) => cephObject('CephBlockPool', `pool-${index}`, { spec })),
];

export const postgres = (instances: number, spec: Json = {}) => [
  ...NODES.slice(0, instances).map((node, index) =>
    pod(`db-${index}`, node, { 'cnpg.io/cluster': 'db', role: index ? 'replica' : 'primary' }, madeBy('Cluster')),
  ),
  budget('db-primary', { role: 'primary' }, { minAvailable: 1 }),
  ...(instances >= 3 ? [budget('db', { role: 'replica' }, { minAvailable: instances - 2 })] : []),
  object('postgresql.cnpg.io/v1', 'Cluster', 'db', { spec }),
];

export function kafka(config: Json = {}, minAvailable = 2, more: Json = {}) {
  const labels = { 'strimzi.io/name': 'events-kafka' };
  return [
    ...NODES.map((node, index) => pod(`events-kafka-${index}`, node, { ...labels, ...more }, madeBy('StrimziPodSet', 'events-kafka'))),
    budget('events-kafka', labels, { minAvailable }),
    object('kafka.strimzi.io/v1beta2', 'Kafka', 'events', {
      spec: { kafka: { config: { 'default.replication.factor': 3, 'min.insync.replicas': 2, ...config } } },
    }),
  ];
}

export function drainCleaner(variables: Json = {}, version = '1.6.0') {
  const env = Object.entries(variables).map(([name, value]) => ({ name: `STRIMZI_${name}`, value }));
  const spec = { containers: [{ name: 'cleaner', image: `quay.io/strimzi/drain-cleaner:${version}`, env }] };
  const name = 'strimzi-drain-cleaner';
  return [
    object('admissionregistration.k8s.io/v1', 'ValidatingWebhookConfiguration', name, { webhooks: [{ name, failurePolicy: 'Ignore' }] }),
    object('apps/v1', 'Deployment', name, { spec: { replicas: 1, template: { spec } } }),
    pod(`${name}-5d9c7b-1`, 'n3', { 'pod-template-hash': '5d9c7b' }, madeBy('ReplicaSet', `${name}-5d9c7b`), spec),
  ];
}

const ELASTIC = 'elasticsearch.k8s.elastic.co';
/** `roles` has those of each node, and `budgets` the role that each budget selects, or none for all pods. */
export function elastic(health = 'green', roles = NODES.map(() => 'master data'), budgets = [''], spec: Json = {}) {
  const labels = { [`${ELASTIC}/cluster-name`]: 'logs' };
  const labelsOf = (own: string) =>
    Object.fromEntries(['master', 'data'].map((role) => [`${ELASTIC}/node-${role}`, String(own.includes(role))]));
  return [
    ...roles.map((own, index) =>
      pod(`logs-${index}`, NODES[index]!, { ...labels, ...labelsOf(own) }, madeBy('StatefulSet', own.replace(' ', '-'))),
    ),
    ...budgets.map((role) =>
      role
        ? budget(`logs-es-default-${role}`, labelsOf(role), { maxUnavailable: 1 })
        : budget('logs-es-default', labels, { minAvailable: roles.length - 1 }),
    ),
    object(`${ELASTIC}/v1`, 'Elasticsearch', 'logs', { spec, status: { health } }),
  ];
}

export function vault(config: string, container: Json = {}) {
  const labels = { app: 'vault' };
  const apart = [{ labelSelector: { matchLabels: labels }, topologyKey: 'kubernetes.io/hostname' }];
  const spec = {
    affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: apart } },
    containers: [{ name: 'vault', image: 'hashicorp/vault:1.17.2', ...container }],
  };
  return [
    object('apps/v1', 'StatefulSet', 'vault', {
      spec: { replicas: 3, podManagementPolicy: 'Parallel', template: { metadata: { labels }, spec } },
    }),
    ...NODES.map((node, index) => pod(`vault-${index}`, node, labels, madeBy('StatefulSet', 'vault'), spec)),
    budget('vault', labels, { maxUnavailable: 1 }),
    object('v1', 'ConfigMap', 'vault-config', { data: { 'extraconfig-from-values.hcl': config } }),
  ];
}

export const metalLbObject = object.bind(undefined, 'metallb.io/v1beta1');
export const onHost = (node: string) => ({ nodeSelectors: [{ matchLabels: { 'kubernetes.io/hostname': node } }] });

export function metalLb(...advertisements: Json[]) {
  const spec = { containers: [{ name: 'speaker', image: 'quay.io/metallb/speaker:v0.16.1' }] };
  const metadata = {
    name: 'ingress',
    namespace: 'db',
    labels: { tier: 'edge' },
    annotations: { 'metallb.io/ip-allocated-from-pool': 'lan' },
  };
  return [
    object('apps/v1', 'DaemonSet', 'speaker', { spec: { template: { spec } } }),
    ...NODES.map((node) => pod(`speaker-${node}`, node, {}, madeBy('DaemonSet', 'speaker'), spec)),
    object('v1', 'Service', 'ingress', { metadata, spec: { type: 'LoadBalancer' } }),
    ...advertisements.map((own, index) => metalLbObject('L2Advertisement', `l2-${index}`, { spec: own })),
  ];
}

export const KARPENTER_LABEL = { 'karpenter.sh/nodepool': 'main' };
export const nodePool = (template: Json = {}, spec: Json = {}, status: Json = {}) =>
  object('karpenter.sh/v1', 'NodePool', 'main', { metadata: { name: 'main' }, spec: { template: { spec: template }, ...spec }, status });

export const web = (hosts = NODES) => [
  ...hosts.map((node, index) => pod(`web-${index}`, node, { app: 'web' }, madeBy('ReplicaSet', 'web'))),
  budget('web', { app: 'web' }, { maxUnavailable: 1 }),
];
