/** A seeded cluster with a managed control plane. Any one node can be drained: what serves requests has replicas and a budget, or is a DaemonSet. */
import { startAddons } from './addons.js';
import { conditionOf, idOf, isTrue, type Kind, nameOf } from './api.js';
import { type Dice, dice as diceOf, type Lab } from './lab.js';
import { startNodeAgents } from './node-agents.js';
import { CSI_DRIVER, type Host, startNodes } from './nodes.js';
import { appOf, startPods } from './pods.js';
import { startServers } from './servers.js';
import { createWorkload, isRolledOut, jobSpec, type Workload } from './workloads.js';

export const INGRESS_LABEL = 'example.com/ingress';
export const METRICS_API = 'v1beta1.metrics.k8s.io';
/** What is broken from the start lives here. */
const SANDBOX = 'sandbox';
const WATCHED: Kind[] = [
  'Lease',
  'Event',
  'ConfigMap',
  'CronJob',
  'Namespace',
  'CSINode',
  'PersistentVolume',
  'EndpointSlice',
  'HostReport',
  'CertificateSigningRequest',
];

export const nodeLabels = (pool: string, index: number) => ({
  'example.com/pool': pool,
  'node.kubernetes.io/instance-type': 'standard-8',
  'topology.kubernetes.io/zone': `zone-${'abc'[index % 3]}`,
});

export const previewOf = (number: number, type = 'ClusterIP'): Workload => ({
  kind: 'Deployment',
  id: `review-${number}/preview-${number}`,
  spec: { replicas: 2 },
  service: { type },
  budget: { maxUnavailable: 1 },
});

function workloadsOf({ pick }: Dice): Workload[] {
  const daemon = (id: string, pod: object, maxUnavailable: number | string = 1): Workload => ({
    kind: 'DaemonSet',
    id,
    spec: { updateStrategy: { rollingUpdate: { maxUnavailable } } },
    pod,
  });
  const deployment = (id: string, replicas: number, more: Partial<Workload> = {}): Workload => ({
    kind: 'Deployment',
    id,
    ...(replicas > 1 && { budget: pick([{ maxUnavailable: 1 }, { minAvailable: 1 }, { maxUnavailable: '50%' }]) }),
    ...more,
    spec: { replicas, ...more.spec },
  });
  const rolling = (maxSurge: number, maxUnavailable: number) => ({ strategy: { rollingUpdate: { maxSurge, maxUnavailable } } });
  const system = { priorityClassName: 'system-node-critical', tolerations: [{ operator: 'Exists' }] };
  const shop = (app: string) => ({
    serviceAccountName: app,
    priorityClassName: 'business',
    volumes: [{ name: 'config', configMap: { name: `${app}-config` } }],
  });
  const claim = { accessModes: ['ReadWriteOnce'], storageClassName: 'ssd', resources: { requests: { storage: '10Gi' } } };
  const claims = [{ metadata: { name: 'data' }, spec: claim }];
  return [
    daemon('kube-system/calico-node', { ...system, hostNetwork: true }),
    daemon('kube-system/kube-proxy', { ...system, hostNetwork: true }),
    daemon('kube-system/csi-node', system, '10%'),
    daemon('monitoring/log-agent', {}, pick([1, 2, '50%'])),
    {
      ...daemon('edge/ingress-nginx', { nodeSelector: { [INGRESS_LABEL]: 'true' } }),
      service: { type: 'LoadBalancer', externalTrafficPolicy: 'Local' },
    },
    deployment('kube-system/csi-controller', 2),
    deployment('kube-system/coredns', 2, { spec: rolling(1, 1), labels: { 'k8s-app': 'kube-dns' } }),
    deployment('kube-system/metrics-server', 2, { spec: rolling(1, 0) }),
    deployment('kube-system/cluster-autoscaler', 1),
    deployment('operators/db-operator', 2),
    deployment('operators/policy-webhook', 2, { service: {} }),
    deployment('shop/storefront', 3, { pod: shop('storefront'), service: {} }),
    deployment('shop/checkout', pick([2, 3]), { pod: shop('checkout'), spec: rolling(1, 0), service: { type: 'LoadBalancer' } }),
    deployment('shop/catalog', pick([3, 4]), {
      pod: shop('catalog'),
      spec: { ...rolling(0, 1), minReadySeconds: pick([0, 2]) },
      service: { type: 'NodePort' },
    }),
    deployment('shop/mailer', 1, { pod: shop('mailer'), spec: { strategy: { type: 'Recreate' } } }),
    {
      kind: 'StatefulSet',
      id: 'data/ledger',
      spec: { replicas: 3, serviceName: 'ledger', podManagementPolicy: 'Parallel', volumeClaimTemplates: claims },
      service: { clusterIP: 'None' },
      budget: { maxUnavailable: 1 },
    },
    previewOf(1),
  ];
}

async function createDefinitions(lab: Lab) {
  const text = { type: 'string' };
  const condition = { type: 'object', properties: { type: text, status: text, reason: text, message: text, lastTransitionTime: text } };
  const define = (kind: string, scope: string, status: object) => {
    const properties = {
      spec: { type: 'object', properties: { size: { type: 'integer' }, nodeName: text } },
      status: { type: 'object', properties: status },
    };
    const schema = { openAPIV3Schema: { type: 'object', properties } };
    const versions = [{ name: 'v1', served: true, storage: true, subresources: { status: {} }, schema }];
    const plural = `${kind.toLowerCase()}s`;
    const spec = { group: 'lab.example.com', scope, names: { kind, plural }, versions };
    return lab.api.create('CustomResourceDefinition', `${plural}.lab.example.com`, { spec });
  };
  await define('Database', 'Namespaced', { observedGeneration: { type: 'integer' }, conditions: { type: 'array', items: condition } });
  await define('BackupLocation', 'Cluster', { phase: text });
  const open = { type: 'object', 'x-kubernetes-preserve-unknown-fields': true };
  await define('HostReport', 'Cluster', { diskStatus: open, interfaces: { type: 'array', items: open }, state: text });
  const established = () => lab.api.all('CustomResourceDefinition').filter((definition) => isTrue(definition, 'Established'));
  await lab.until('the custom resource definitions', () => established().length === 3);
}

async function createPlatform({ api }: Lab, { port, caBundle }: { port: number; caBundle: string }) {
  await api.create('PriorityClass', 'business', { value: 1000 });
  await api.create('CSIDriver', CSI_DRIVER, { spec: { attachRequired: true } });
  await api.create('StorageClass', 'ssd', { provisioner: CSI_DRIVER });
  await api.create('IngressClass', 'nginx', { spec: { controller: 'k8s.io/ingress-nginx' } });
  await api.create('ResourceQuota', 'shop/compute', { spec: { hard: { pods: '40', 'requests.cpu': '8' } } });
  await api.create('Service', 'kube-system/kube-dns', {
    metadata: { labels: { 'k8s-app': 'kube-dns' } },
    spec: { clusterIP: '10.96.0.10', selector: { 'k8s-app': 'kube-dns' }, ports: [{ name: 'dns', port: 53, protocol: 'UDP' }] },
  });
  // The API server would dial a cluster IP, so both extensions are reached on loopback.
  await api.create('Service', 'kube-system/metrics-api', { spec: { type: 'ExternalName', externalName: 'localhost' } });
  const service = { namespace: 'kube-system', name: 'metrics-api', port };
  const priority = { groupPriorityMinimum: 100, versionPriority: 100 };
  await api.create('APIService', METRICS_API, {
    spec: { group: 'metrics.k8s.io', version: 'v1beta1', service, insecureSkipTLSVerify: true, ...priority },
  });
  await api.create('ValidatingWebhookConfiguration', 'pod-policy', { webhooks: [webhookOf(port, caBundle)] });
  const backend = { service: { name: 'storefront', port: { number: 80 } } };
  const rules = [{ host: 'www.example.com', http: { paths: [{ path: '/', pathType: 'Prefix', backend }] } }];
  await api.create('Ingress', 'shop/website', { spec: { ingressClassName: 'nginx', rules } });
}

export const webhookOf = (port: number, caBundle: string) => ({
  name: 'pod-policy.example.com',
  clientConfig: { url: `https://127.0.0.1:${port}/validate`, caBundle },
  rules: [{ operations: ['CREATE'], apiGroups: [''], apiVersions: ['v1'], resources: ['pods'] }],
  namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': 'shop' } },
  failurePolicy: 'Fail',
  sideEffects: 'None',
  admissionReviewVersions: ['v1'],
});

/** Creates the faults that precede the maintenance. Returns, for each, whether it is visible yet. */
async function createNeglected({ lab, pods, addons }: Cluster, { chance }: Dice) {
  const { api } = lab;
  const shown: (() => unknown)[] = [];
  const neglect = async (app: string, pod: object, shows: RegExp) => {
    await createWorkload(lab, { kind: 'Deployment', id: `${SANDBOX}/${app}`, spec: { replicas: 1 }, pod });
    shown.push(() => shows.test(JSON.stringify(pods.of(app)[0]?.status ?? {})));
  };
  pods.troubles.push(
    (pod) => appOf(pod) === 'old-demo' && { at: 'pull', message: 'not found' },
    (pod) => ['prototype', 'old-import'].includes(appOf(pod)!) && { at: 'run', seconds: 1, exitCode: 1, reason: 'Error' },
  );
  if (chance(0.25)) await neglect('old-demo', {}, /ImagePull/);
  if (chance(0.25)) await neglect('prototype', {}, /CrashLoopBackOff/);
  if (chance(0.2)) await neglect('arm-build', { nodeSelector: { 'kubernetes.io/arch': 'arm64' } }, /Unschedulable/);
  if (chance(0.25)) {
    await api.create('Job', `${SANDBOX}/old-import`, { spec: { backoffLimit: 0, ...jobSpec('old-import', 60) } });
    shown.push(() => isTrue(api.get('Job', `${SANDBOX}/old-import`), 'Failed'));
  }
  if (chance(0.25)) {
    addons.broken.databases.set(`${SANDBOX}/trial-db`, [{ type: 'Ready', status: 'False', reason: 'LicenseExpired' }]);
    await api.create('Database', `${SANDBOX}/trial-db`, { spec: { size: 1 } });
    shown.push(() => conditionOf(api.get('Database', `${SANDBOX}/trial-db`), 'Ready'));
  }
  if (chance(0.25)) await api.create('Service', `${SANDBOX}/retired`, { spec: { selector: { app: 'retired' }, ports: [{ port: 80 }] } });
  return shown;
}

/** What is not healthy, by the lab's own reading of the API. */
export function unhealthy({ lab: { api }, nodes, workloads, addons }: Cluster): string[] {
  const failing = (kind: Kind, isWell: (object: ReturnType<typeof api.all>[number]) => unknown) =>
    api
      .all(kind)
      .filter((object) => object.metadata.namespace !== SANDBOX && !object.metadata.deletionTimestamp && !isWell(object))
      .map((object) => `${kind} ${idOf(object)}`);
  return [
    ...[...nodes.hosts.values()].filter(({ name, up }) => up && !nodes.isReady(name)).map(({ name }) => `Node ${name}`),
    ...[...workloads.values()].filter(({ kind, id }) => !isRolledOut(api.get(kind, id))).map(({ kind, id }) => `${kind} ${id}`),
    ...Object.values(addons.elections).flatMap(({ leads, lease }) => (leads() ? [] : `Lease ${lease}`)),
    ...failing('Job', (job) => !isTrue(job, 'Failed')),
    ...failing('Database', (database) => isTrue(database, 'Ready')),
    ...failing('BackupLocation', ({ status }) => status?.phase === 'Available'),
    ...failing('CertificateSigningRequest', ({ status }) => status?.certificate),
    ...failing('VolumeAttachment', ({ status }) => status?.attached),
    ...failing('APIService', (service) => isTrue(service, 'Available')),
    ...failing('HorizontalPodAutoscaler', (autoscaler) => isTrue(autoscaler, 'ScalingActive')),
  ];
}

/** Starts the emulated parts, and chooses the nodes and workloads. */
export async function planCluster(lab: Lab, seed: number) {
  const dice = diceOf(seed, 'cluster');
  await createDefinitions(lab);
  for (const kind of WATCHED) lab.api.all(kind);
  const hosts = new Map<string, Host>();
  const pods = startPods(lab, hosts, diceOf(seed, 'kubelet'));
  const nodes = startNodes(lab, hosts, pods);
  const workers = Array.from({ length: dice.pick([4, 5]) }, (_, index) => {
    const host = nodes.add(`worker-${index + 1}`, { ...nodeLabels('main', index), [INGRESS_LABEL]: 'true' });
    host.devices = { 'example.com/gpu': '2', 'hugepages-2Mi': '1Gi' };
    return host;
  });
  if (dice.chance(0.4)) nodes.add('burst-1', nodeLabels('burst', 0));
  const workloads = new Map(workloadsOf(dice).map((workload) => [nameOf(workload.id), workload]));
  const servers = await startServers(lab, pods);
  const agents = startNodeAgents(lab, hosts, servers.caBundle);
  return { lab, dice, nodes, workers, pods, workloads, addons: startAddons(lab, pods), servers, agents };
}
export type Cluster = Awaited<ReturnType<typeof planCluster>>;

export async function createCluster(cluster: Cluster) {
  const { lab, workloads, nodes } = cluster;
  const { api } = lab;
  for (const namespace of ['shop', 'data', 'batch', 'edge', 'monitoring', 'operators', 'review-1', SANDBOX])
    await api.create('Namespace', namespace);
  await createPlatform(lab, cluster.servers);
  for (const app of ['storefront', 'checkout', 'catalog', 'mailer']) {
    await api.create('ServiceAccount', `shop/${app}`);
    await api.create('ConfigMap', `shop/${app}-config`, { data: { level: 'info' } });
  }
  for (const name of ['orders-db', 'users-db', 'scratch-db']) await api.create('Database', `data/${name}`, { spec: { size: 1 } });
  await api.create('BackupLocation', 'offsite');
  await lab.until(
    'the controllers',
    () => api.get('ServiceAccount', `${SANDBOX}/default`) && api.get('ResourceQuota', 'shop/compute')?.status,
  );

  const ofKind = (isDaemon: boolean) => [...workloads.values()].filter(({ kind }) => (kind === 'DaemonSet') === isDaemon);
  await Promise.all(ofKind(true).map((workload) => createWorkload(lab, workload)));
  await lab.until('the nodes', () => [...nodes.hosts.keys()].every((name) => nodes.isReady(name) && !api.get('Node', name)!.spec.taints));
  await Promise.all(ofKind(false).map((workload) => createWorkload(lab, workload)));
  const evictionIsNoFailure = { rules: [{ action: 'Ignore', onPodConditions: [{ type: 'DisruptionTarget' }] }] };
  const job = { backoffLimit: 0, podFailurePolicy: evictionIsNoFailure, ...jobSpec('billing-export', 12) };
  await api.create('CronJob', 'batch/billing-export', { spec: { schedule: '* * * * *', jobTemplate: { spec: job } } });
  const shown = await createNeglected(cluster, cluster.dice);

  await lab.until(
    'the metrics',
    () => cluster.pods.serving('storefront').length === 3 && isTrue(api.get('APIService', METRICS_API), 'Available'),
  );
  await api.create('HorizontalPodAutoscaler', 'shop/storefront', {
    spec: {
      scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'storefront' },
      minReplicas: 3,
      maxReplicas: 6,
      metrics: [{ type: 'Resource', resource: { name: 'cpu', target: { type: 'Utilization', averageUtilization: 50 } } }],
      behavior: { scaleDown: { stabilizationWindowSeconds: 5 } },
    },
  });
  await lab.until(
    () => `a healthy cluster: ${unhealthy(cluster).join(', ')}`,
    () => unhealthy(cluster).length === 0 && api.get('HorizontalPodAutoscaler', 'shop/storefront') && shown.every((shows) => shows()),
  );
}
