/** Generates `kubectl get -o json` dumps with 30 pods per worker, and rolling patch plans for them. Deterministic. */
import { closeSync, openSync, writeSync } from 'node:fs';

export interface ClusterShape {
  readonly workers: number;
  readonly seed?: number;
  /** Adds StatefulSets, anti-affinity, long grace periods, UDP Services, workloads without a PodDisruptionBudget, and `UNUSUAL`. */
  readonly mixed?: boolean;
  /** Adds what real pods carry and no rule uses: environment, mounts, container statuses, managed fields. */
  readonly verbose?: boolean;
  /** Gives each workload with one replica a HorizontalPodAutoscaler, so that a second replica is a possible fix. */
  readonly autoscaled?: boolean;
}

const PODS_PER_WORKER = 28;
const REPLICAS = [1, 2, 3, 2, 4, 3, 5, 8, 6, 13];
const READY = [{ type: 'Ready', status: 'True' }];
const HOSTNAME = 'kubernetes.io/hostname';
const times = <T>(length: number, make: (index: number) => T): T[] => Array.from({ length }, (_, index) => make(index));
const address = (network: number, index: number) => `10.${network + (index >> 16)}.${(index >> 8) & 255}.${index & 255}`;

function node(name: string, index: number) {
  const role = `node-role.kubernetes.io/${name.startsWith('worker') ? 'worker' : 'control-plane'}`;
  return {
    apiVersion: 'v1',
    kind: 'Node',
    metadata: { name, labels: { [HOSTNAME]: name, [role]: '', 'topology.kubernetes.io/zone': 'abc'[index % 3] } },
    spec: name.startsWith('worker') ? {} : { taints: [{ key: role, effect: 'NoSchedule' }] },
    status: {
      addresses: [{ type: 'InternalIP', address: address(0, index + 1) }],
      allocatable: { cpu: '16', memory: '64Gi', pods: '110' },
      conditions: READY,
      nodeInfo: { kubeletVersion: 'v1.34.2', containerRuntimeVersion: 'containerd://2.1.4', kernelVersion: '6.8.0' },
    },
  };
}

const UNUSED_CONTAINER = {
  env: times(24, (index) => ({ name: `SETTING_${index}`, value: `http://backend-${index}.example.org:8080/größe` })),
  volumeMounts: times(6, (index) => ({ name: `config-${index}`, mountPath: `/etc/config/${index}`, readOnly: true })),
};
const FIELD_OWNERS = Object.fromEntries(times(30, (index) => [`k:{"name":"SETTING_${index}"}`, { '.': {}, 'f:name': {}, 'f:value': {} }]));
const UNUSED_METADATA = { managedFields: [{ manager: 'kube-controller-manager', apiVersion: 'v1', fieldsV1: FIELD_OWNERS }] };
const UNUSED_STATUS = { containerStatuses: [{ name: 'main', ready: true, containerID: `containerd://${'0f'.repeat(32)}` }] };

/** Workloads of which a mixed cluster has exactly one. */
const UNUSUAL: Record<string, { replicas: number; spec?: object; container?: object; budget?: object }> = {
  webhook: { replicas: 1 },
  percentage: { replicas: 3, budget: { minAvailable: '34%' } },
  permissive: { replicas: 2, budget: { maxUnavailable: 2 } },
  lingering: { replicas: 2, spec: { terminationGracePeriodSeconds: 900 } },
  pinned: { replicas: 1, spec: { nodeSelector: { [HOSTNAME]: 'worker-7' } } },
  impatient: { replicas: 2, spec: { tolerations: [{ operator: 'Exists', effect: 'NoExecute', tolerationSeconds: 10 }] } },
  'ignores-cordon': { replicas: 2, spec: { tolerations: [{ key: 'node.kubernetes.io/unschedulable', operator: 'Exists' }] } },
  'host-port': { replicas: 5, container: { ports: [{ containerPort: 443, hostPort: 443 }] } },
  huge: { replicas: 1, container: { resources: { requests: { cpu: '10', memory: '8Gi' } } } },
};
const WEBHOOK = {
  name: 'policy.example.org',
  failurePolicy: 'Fail',
  clientConfig: { service: { namespace: 'unusual', name: 'webhook' } },
  namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': 'team-3' } },
  rules: [{ apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['pods'] }],
};

export function* clusterObjects({
  workers,
  seed = 1,
  mixed = false,
  verbose = false,
  autoscaled = false,
}: ClusterShape): Generator<object> {
  let state = seed;
  const random = (below: number) => (state = (state * 48_271) % 2_147_483_647) % below;
  const workerNames = times(workers, (index) => `worker-${index + 1}`);
  const allNames = [...times(3, (index) => `cp-${index + 1}`), ...workerNames];
  let podCount = 0;

  function pickWorkers(count: number): string[] {
    const picked = new Set<string>();
    while (picked.size < Math.min(count, workers)) picked.add(workerNames[random(workers)]!);
    return [...picked];
  }

  function* workload(kind: string, namespace: string, name: string, nodes: readonly string[], variant = ''): Generator<object> {
    const labels = { 'k8s-app': name === 'coredns' ? 'kube-dns' : name };
    const selector = { matchLabels: labels };
    const container = {
      name,
      image: `example.org/${name}:${name === 'coredns' ? 'v1.12.1' : 'v1.34.2'}`,
      resources: { requests: { cpu: `${50 * (2 + random(7))}m`, memory: `${512 * (1 + random(3))}Mi` } },
      readinessProbe: { httpGet: { path: '/readyz', port: 8080 } },
      lifecycle: { preStop: { sleep: { seconds: 5 } } },
      ...(verbose && UNUSED_CONTAINER),
      ...UNUSUAL[name]?.container,
    };
    const apart = { requiredDuringSchedulingIgnoredDuringExecution: [{ labelSelector: selector, topologyKey: HOSTNAME }] };
    const spec = {
      containers: [container],
      terminationGracePeriodSeconds: variant === 'slow' ? 120 : 30,
      ...(kind === 'DaemonSet' && { tolerations: [{ operator: 'Exists' }] }),
      ...UNUSUAL[name]?.spec,
      ...(variant === 'apart' && { affinity: { podAntiAffinity: apart } }),
    };
    const metadata = { name, namespace, labels };
    const replicas = kind === 'DaemonSet' ? undefined : nodes.length;
    const status = replicas ? { replicas, readyReplicas: replicas } : { desiredNumberScheduled: nodes.length };
    yield { apiVersion: 'apps/v1', kind, metadata, spec: { replicas, selector, template: { metadata: { labels }, spec } }, status };
    const owner = kind === 'Deployment' ? { kind: 'ReplicaSet', name: `${name}-7c9f8d5b64` } : { kind, name };
    for (const [index, nodeName] of nodes.entries())
      yield {
        apiVersion: 'v1',
        kind: 'Pod',
        metadata: {
          name: `${owner.name}-${index}`,
          namespace,
          labels: kind === 'Deployment' ? { ...labels, 'pod-template-hash': '7c9f8d5b64' } : labels,
          ownerReferences: [{ apiVersion: 'apps/v1', controller: true, ...owner }],
          ...(verbose && UNUSED_METADATA),
        },
        spec: { ...spec, nodeName },
        status: { phase: 'Running', conditions: READY, podIP: address(64, ++podCount), ...(verbose && UNUSED_STATUS) },
      };
    if (!replicas) return;
    const ports = [variant === 'udp' ? { port: 53, protocol: 'UDP' } : { port: 80, protocol: 'TCP' }];
    yield {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name: labels['k8s-app'], namespace },
      spec: { type: 'ClusterIP', selector: labels, ports },
    };
    if (replicas === 1 && autoscaled)
      yield {
        apiVersion: 'autoscaling/v2',
        kind: 'HorizontalPodAutoscaler',
        metadata,
        spec: { scaleTargetRef: { apiVersion: 'apps/v1', kind, name }, maxReplicas: 3 },
      };
    if (replicas > 1 && variant !== 'unprotected')
      yield {
        apiVersion: 'policy/v1',
        kind: 'PodDisruptionBudget',
        metadata,
        spec: { ...(UNUSUAL[name]?.budget ?? { maxUnavailable: 1 }), selector },
      };
  }

  yield* allNames.map(node);
  yield* workload('DaemonSet', 'kube-system', 'kube-proxy', allNames);
  yield* workload('DaemonSet', 'logging', 'log-agent', allNames);
  yield* workload('Deployment', 'kube-system', 'coredns', pickWorkers(3), 'udp');
  const wanted = podCount + workers * PODS_PER_WORKER;
  for (let index = 0; podCount < wanted; index++) {
    const variant = mixed ? ['stateful', 'apart', 'slow', 'udp', 'unprotected'][random(10)] : undefined;
    const nodes = pickWorkers(REPLICAS[index % REPLICAS.length]!);
    yield* workload(variant === 'stateful' ? 'StatefulSet' : 'Deployment', `team-${random(40)}`, `app-${index}`, nodes, variant);
  }
  if (!mixed) return;
  for (const [name, { replicas }] of Object.entries(UNUSUAL))
    yield* workload('Deployment', 'unusual', name, name === 'pinned' ? ['worker-7'] : pickWorkers(replicas));
  yield {
    apiVersion: 'admissionregistration.k8s.io/v1',
    kind: 'ValidatingWebhookConfiguration',
    metadata: { name: 'policy' },
    webhooks: [WEBHOOK],
  };
}

export function writeDump(file: string, shape: ClusterShape): void {
  const handle = openSync(file, 'w');
  let separator = '{\n"apiVersion": "v1",\n"items": [\n';
  for (const object of clusterObjects(shape)) {
    writeSync(handle, separator + JSON.stringify(object, undefined, 4));
    separator = ',\n';
  }
  writeSync(handle, '\n],\n"kind": "List"\n}\n');
  closeSync(handle);
}

/** The first worker with the only pod of a workload, and the first without one. */
export function sampleNodes(shape: ClusterShape) {
  const withSingles = new Set<string>();
  let replicas = 0;
  for (const { kind, spec } of clusterObjects(shape) as Iterable<{ kind: string; spec: { replicas: number; nodeName: string } }>)
    if (kind !== 'Pod') replicas = spec?.replicas;
    else if (replicas === 1) withSingles.add(spec.nodeName);
  const names = times(shape.workers, (index) => `worker-${index + 1}`);
  return { unsafe: names.find((name) => withSingles.has(name))!, safe: names.find((name) => !withSingles.has(name))! };
}

export const planOf = (steps: readonly object[]): string =>
  JSON.stringify({ apiVersion: 'premortem.dev/v1alpha1', kind: 'ChangePlan', metadata: { name: 'patch' }, spec: { steps } }, undefined, 2);

export const rollingPatch = (batch: number) => ({
  id: 'patch',
  each: { role: 'worker', batch },
  steps: [
    { id: 'drain', action: 'drain', flags: { ignoreDaemonsets: true, deleteEmptydirData: true } },
    { id: 'reboot', action: 'reboot', mode: 'graceful', duration: '3m', gate: 'node-ready' },
    { id: 'uncordon', action: 'uncordon' },
  ],
});
