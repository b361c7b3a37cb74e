/** Small clusters as snapshots, and the changes that a maintenance makes to them. */
import { collectedResources } from '../../../src/input/collect/resources.js';

/** Parsed JSON, of which tests edit any field. */
export type Item = ReturnType<typeof JSON.parse>;

/** Minutes after the maintenance began. */
export const at = (minutes: number) => new Date(Date.UTC(2026, 10, 24, 2) + minutes * 60_000).toISOString().replace('.000', '');
const LONG_AGO = at(-100_000);
let addresses = 0;

export const node = (name: string, version = 'v1.34.0'): Item => ({
  apiVersion: 'v1',
  kind: 'Node',
  metadata: {
    name,
    uid: `uid-${name}`,
    labels: { 'kubernetes.io/hostname': name, ...(name.startsWith('master') && { 'node-role.kubernetes.io/control-plane': '' }) },
  },
  spec: {},
  status: {
    allocatable: { cpu: '8', memory: '32Gi', pods: '110' },
    conditions: [{ type: 'Ready', status: 'True', lastTransitionTime: LONG_AGO }],
    nodeInfo: { kubeletVersion: version, kernelVersion: version === 'v1.18.6' ? '3.10.0-1127.el7.x86_64' : '6.8.0', bootID: 'first' },
  },
});

const PROBE = { readinessProbe: { tcpSocket: { port: 80 } } };

export function pod(id: string, nodeName: string | undefined, owner: string, labels: Item = {}, image = 'app:1'): Item {
  const [namespace, name] = id.split('/');
  const [kind, ownerName] = owner.split('/');
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      name,
      namespace,
      labels,
      creationTimestamp: LONG_AGO,
      ...(kind && { ownerReferences: [{ kind, name: ownerName, controller: true }] }),
    },
    spec: { nodeName, containers: [{ name: 'main', image, ...PROBE }] },
    status: {
      phase: 'Running',
      podIP: `10.244.${++addresses >> 8}.${addresses & 255}`,
      conditions: [{ type: 'Ready', status: 'True' }],
      containerStatuses: [{ state: { running: { startedAt: LONG_AGO } } }],
    },
  };
}

/** A workload with one pod on each of the nodes. */
export function workload(kind: string, id: string, nodes: string[], labels: Item = { app: id.split('/')[1] }, image = 'app:1'): Item[] {
  const [namespace, name] = id.split('/');
  const count = nodes.length;
  const template = { metadata: { labels }, spec: { containers: [{ name: 'main', image, ...PROBE }] } };
  const [owner, hash] = kind === 'Deployment' ? [`ReplicaSet/${name}-5d8`, { 'pod-template-hash': '5d8' }] : [`${kind}/${name}`, {}];
  return [
    {
      apiVersion: 'apps/v1',
      kind,
      metadata: { name, namespace, uid: id },
      spec: { ...(kind !== 'DaemonSet' && { replicas: count }), selector: { matchLabels: labels }, template },
      status: kind === 'DaemonSet' ? { desiredNumberScheduled: count, numberReady: count } : { replicas: count, readyReplicas: count },
    },
    ...nodes.map((on, index) => pod(`${id}-${index}`, on, owner, { ...labels, ...hash }, image)),
  ];
}

/** A Service with the EndpointSlice of the pods among the items that it selects. */
function service(id: string, selector: Item, items: Item[]): Item[] {
  const [namespace, name] = id.split('/');
  const pods = items.filter(
    ({ kind, metadata }) => kind === 'Pod' && Object.keys(selector).every((key) => metadata.labels[key] === selector[key]),
  );
  return [
    { apiVersion: 'v1', kind: 'Service', metadata: { name, namespace }, spec: { selector, ports: [{ port: 53 }] } },
    {
      apiVersion: 'discovery.k8s.io/v1',
      kind: 'EndpointSlice',
      metadata: { name: `${name}-x`, namespace, labels: { 'kubernetes.io/service-name': name } },
      addressType: 'IPv4',
      endpoints: pods.map(({ metadata, spec, status }) => ({
        addresses: [status.podIP],
        conditions: { ready: true },
        nodeName: spec.nodeName,
        targetRef: { kind: 'Pod', name: metadata.name },
      })),
    },
  ];
}

export const budget = (minAvailable: number): Item => ({
  apiVersion: 'policy/v1',
  kind: 'PodDisruptionBudget',
  metadata: { name: 'web', namespace: 'shop' },
  spec: { minAvailable, selector: { matchLabels: { app: 'web' } } },
});

export const MASTERS = ['master-1', 'master-2', 'master-3'];

/** Three masters, CoreDNS on two of them as in examples/master-reboot, and a Deployment on the first two workers. */
export function cluster(version = 'v1.34.0', workers = 3): Item[] {
  const names = [...MASTERS, ...Array.from({ length: workers }, (_, index) => `worker-${index + 1}`)];
  const items = [
    { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'kube-system', uid: 'prod-a' } },
    ...names.map((name) => node(name, version)),
    ...MASTERS.flatMap((name) =>
      [`kube-apiserver:${version}`, 'etcd:3.5.21-0'].map((image) => {
        const [component] = image.split(':');
        return pod(`kube-system/${component}-${name}`, name, `Node/${name}`, { component }, `registry.k8s.io/${image}`);
      }),
    ),
    ...workload('DaemonSet', 'kube-system/kube-proxy', names, { 'k8s-app': 'kube-proxy' }, `registry.k8s.io/kube-proxy:${version}`),
    ...workload('Deployment', 'kube-system/coredns', ['master-1', 'master-2'], { 'k8s-app': 'kube-dns' }, 'registry.k8s.io/coredns:1.11.1'),
    ...workload('Deployment', 'shop/web', ['worker-1', 'worker-2']),
  ];
  return [...items, ...service('kube-system/kube-dns', { 'k8s-app': 'kube-dns' }, items), ...service('shop/web', { app: 'web' }, items)];
}

/** Only the workers, as in a managed cluster. It has few scenarios. */
export const workersOnly = (): Item[] =>
  cluster().filter(({ metadata }) => !metadata.name.startsWith('master') && metadata.namespace !== 'kube-system');

export const find = (items: Item[], kind: string, name: string) => items.find((item) => item.kind === kind && item.metadata.name === name)!;

/** The node and its containers have started again at that minute, and everything is Ready. */
export function reboot(items: Item[], name: string, minutes: number) {
  const { status } = find(items, 'Node', name);
  status.nodeInfo.bootID = `boot-${minutes}`;
  status.conditions[0].lastTransitionTime = at(minutes);
  for (const { spec, status } of items)
    if (spec?.nodeName === name) status.containerStatuses = [{ state: { running: { startedAt: at(minutes) } } }];
}

/** `reason` is why its container waits; without one, it runs and fails its readiness probe. */
export function unready(item: Item, reason?: string) {
  item.status.conditions[0].status = 'False';
  if (reason) item.status.containerStatuses = [{ state: { waiting: { reason } } }];
  if (reason === 'ContainerCreating' || !item.spec.nodeName) item.status.phase = 'Pending';
  return item;
}

export function snapshot(items: Item[], minutes: number, sources: Record<string, string> = {}) {
  const statusOf = (kind: string) => (items.some((item) => item.kind === kind) ? 'collected' : 'empty');
  return {
    apiVersion: 'premortem.dev/v1alpha1',
    kind: 'ClusterSnapshot',
    collectedAt: at(minutes),
    serverVersion: { gitVersion: find(items, 'Node', 'worker-2').status.nodeInfo.kubeletVersion },
    sources: {
      ...Object.fromEntries(
        collectedResources().map(({ name, kind }) => [name, name.endsWith('longhorn.io') && kind === 'Node' ? 'empty' : statusOf(kind)]),
      ),
      ...sources,
    },
    items,
  };
}
