/** Kubernetes objects as kubectl prints them: every kind that is read, in every form it comes in. */
import { dump } from 'js-yaml';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import type { Inventory } from '../../../src/model/inventory.js';
import { placeOf } from '../../../src/model/place.js';
import { type Read, read } from '../../../src/input/load/read.js';
import { parseInput } from '../../../src/input/read/parse.js';

const test = suite('read: kubectl');

type Objects = readonly Readonly<Record<string, unknown>>[];
const list = (items: Objects, kind = 'List', apiVersion = 'v1') => ({ apiVersion, kind, metadata: { resourceVersion: '' }, items });

function readText(text: string, file = 'dump'): Read & { readonly cluster: Inventory; readonly said: readonly string[] } {
  const all = read([parseInput({ file, text })]);
  return {
    ...all,
    cluster: all.inventories[0]!,
    said: all.findings.map(({ rule, severity, message }) => `${rule} ${severity}: ${message}`),
  };
}
const of = (...objects: Objects) => readText(JSON.stringify(list(objects)));

const meta = (name: string, more: object = {}) => ({ name, namespace: 'kube-system', ...more });
const node = (name: string, more: { labels?: object; spec?: object; status?: object } = {}) => ({
  apiVersion: 'v1',
  kind: 'Node',
  metadata: { name, ...(more.labels && { labels: more.labels }) },
  spec: more.spec ?? {},
  status: more.status ?? {},
});
const info = (nodeInfo: object, ip = '10.0.0.1') => ({ nodeInfo, addresses: [{ type: 'InternalIP', address: ip }] });
const pod = (name: string, where: string, image: string, more: { metadata?: object; spec?: object; status?: object } = {}) => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: meta(name, more.metadata),
  spec: { nodeName: where, containers: [{ name: 'main', image }], ...more.spec },
  status: { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }], ...more.status },
});
const workload = (kind: string, name: string, image: string, more: { spec?: object; status?: object; pod?: object } = {}) => ({
  apiVersion: 'apps/v1',
  kind,
  metadata: meta(name),
  spec: {
    ...(kind !== 'DaemonSet' && { replicas: 2 }),
    template: { metadata: { labels: { app: name } }, spec: { containers: [{ name, image }], ...more.pod } },
    ...more.spec,
  },
  status: more.status ?? {},
});
const configMap = (name: string, data: object) => ({ apiVersion: 'v1', kind: 'ConfigMap', metadata: meta(name), data });

const SMALL: Objects = [
  node('n1', {
    labels: { 'node-role.kubernetes.io/control-plane': '' },
    status: info({ kubeletVersion: 'v1.29.4', kubeProxyVersion: 'v1.29.4' }),
  }),
  workload('DaemonSet', 'kube-proxy', 'registry.k8s.io/kube-proxy:v1.29.3', { status: { desiredNumberScheduled: 1 } }),
  workload('Deployment', 'coredns', 'registry.k8s.io/coredns/coredns:v1.11.1'),
  {
    apiVersion: 'policy/v1',
    kind: 'PodDisruptionBudget',
    metadata: meta('dns'),
    spec: { minAvailable: 1, selector: { matchLabels: { app: 'coredns' } } },
  },
];
const factsWithoutLocations = ({ nodes, workloads, dns }: Inventory) =>
  JSON.stringify({ nodes, workloads, dns }, (key, value: unknown) => (key === 'at' ? undefined : value));

const FORMS: Readonly<Record<string, string>> = {
  'a List in JSON': JSON.stringify(list(SMALL), null, 4),
  'a List in YAML': dump(list(SMALL)),
  'JSON objects one after the other': SMALL.map((object) => JSON.stringify(object)).join('\n'),
  'YAML documents': SMALL.map((object) => dump(object)).join('---\n'),
  'a List of Lists': JSON.stringify(list(SMALL.map((object) => list([object])))),
  'typed lists whose items have no kind': SMALL.map(({ kind, apiVersion, ...rest }) =>
    JSON.stringify(list([rest], `${String(kind)}List`, String(apiVersion))),
  ).join('\n'),
  'a bare array': JSON.stringify(SMALL),
  'YAML with CRLF and a byte-order mark': `\ufeff${dump(list(SMALL)).replaceAll('\n', '\r\n')}`,
};
for (const [form, text] of Object.entries(FORMS)) {
  test(`${form} gives the same facts`, () => {
    const { cluster, said, invalid } = readText(text);
    assert.equal([said, invalid], [[], false]);
    assert.is(factsWithoutLocations(cluster), factsWithoutLocations(of(...SMALL).cluster));
    assert.equal([cluster.nodes[0]!.kubeProxyVersion, cluster.dns?.budget?.minAvailable], ['v1.29.3', 1]);
  });
}

test('reads a single object, and locates each fact at its value', () => {
  const text = JSON.stringify(node('n1', { status: info({ kubeletVersion: 'v1.29.4' }) }), null, 2);
  const { cluster, sources } = readText(text);
  const place = placeOf(cluster.nodes[0]!, 'kubeletVersion');
  const { start, end } = sources.get('dump')!.locate(place.pointer);
  assert.is(text.slice(start, end), '"v1.29.4"');
});

test('an object is located at its name, not at its opening brace', () => {
  const { cluster } = of(node('w-1'), workload('Deployment', 'web', 'web:1'));
  const [one] = cluster.nodes;
  const [web] = cluster.workloads;
  assert.is(placeOf(one!).pointer, '/0/items/0/metadata/name');
  assert.is(placeOf(web!).pointer, '/0/items/1/metadata/name');
});

test("reads a node's roles, zone, addresses, taints, readiness and versions", () => {
  const { cluster } = of(
    node('n1', {
      labels: { 'node-role.kubernetes.io/master': '', 'topology.kubernetes.io/zone': 'z1' },
      spec: { unschedulable: true, taints: [{ key: 'a', value: 'b', effect: 'NoSchedule' }] },
      status: {
        ...info({
          kubeletVersion: 'v1.24.9+rke2r1',
          kernelVersion: '3.10.0-1127.el7.x86_64',
          containerRuntimeVersion: 'containerd://1.6.8',
        }),
        addresses: [
          { type: 'ExternalIP', address: '203.0.113.1' },
          { type: 'InternalIP', address: '10.0.0.7' },
        ],
        conditions: [{ type: 'Ready', status: 'Unknown' }],
      },
    }),
  );
  const { at: _, labels: __, ...facts } = cluster.nodes[0]!;
  assert.equal(facts, {
    name: 'n1',
    roles: ['master'],
    zone: 'z1',
    internalIP: '10.0.0.7',
    kubeletVersion: 'v1.24.9+rke2r1',
    kernelVersion: '3.10.0-1127.el7.x86_64',
    containerRuntimeVersion: 'containerd://1.6.8',
    taints: [{ key: 'a', effect: 'NoSchedule', value: 'b' }],
    unschedulable: true,
    ready: false,
    kubeletReports: false,
    cgroupVersion: 'v1',
  });
});

test("kube-proxy's version never comes from NodeInfo alone", () => {
  const nodes = [node('n1', { status: info({ kubeletVersion: 'v1.20.15', kubeProxyVersion: 'v1.20.15' }) })];
  assert.is(of(...nodes).cluster.nodes[0]!.kubeProxyVersion, undefined);
  const withDaemon = of(...nodes, workload('DaemonSet', 'kube-proxy', 'localhost:5000/mirror/kube-proxy:v1.18.6@sha256:ab'));
  assert.is(withDaemon.cluster.nodes[0]!.kubeProxyVersion, 'v1.18.6');
  assert.ok(withDaemon.cluster.believed.some(({ text }) => text === "kube-proxy v1.18.6, from its DaemonSet's image"));
  const place = placeOf(withDaemon.cluster.nodes[0]!, 'kubeProxyVersion');
  assert.is(place.pointer, '/0/items/1/spec/template/spec/containers/0/image');
});

test('detects KubeadmControlPlane from the Cluster API annotation of a control-plane node, but not of a worker', () => {
  const owned = (name: string, role: string, kind: string) => {
    const made = node(name, { labels: { [`node-role.kubernetes.io/${role}`]: '' } });
    return { ...made, metadata: { ...made.metadata, annotations: { 'cluster.x-k8s.io/owner-kind': kind } } };
  };
  const { cluster } = of(owned('w', 'worker', 'MachineSet'), owned('m-1', 'control-plane', 'KubeadmControlPlane'));
  assert.is(cluster.controlPlane?.keeper, 'KubeadmControlPlane');
  assert.is(placeOf(cluster.controlPlane!, 'keeper').pointer, '/0/items/1/metadata/annotations/cluster.x-k8s.io~1owner-kind');
  assert.is(of(owned('w', 'worker', 'MachineSet')).cluster.controlPlane, undefined);
});

test('a kernel too old for cgroup v2 implies cgroup v1, and a newer one implies nothing', () => {
  const kernels = ['3.10.0-1160.el7.x86_64', '4.18.0-553.el8_10.x86_64', '4.9.0-19-amd64', '5.15.0-91-generic', '10.0.17763.5458'];
  const { cluster } = of(
    ...kernels.map((kernelVersion, index) => node(`n${index}`, { status: info({ kernelVersion }, `10.0.0.${index}`) })),
  );
  assert.equal(
    cluster.nodes.map(({ cgroupVersion }) => cgroupVersion),
    ['v1', undefined, 'v1', undefined, undefined],
  );
  assert.equal(placeOf(cluster.nodes[0]!, 'cgroupVersion'), placeOf(cluster.nodes[0]!, 'kernelVersion'));
  assert.is(cluster.nodes[0]!.at.basis?.cgroupVersion, 'joined');
});

test('a required node affinity requires only the labels that appear in all of its terms', () => {
  const affinity = (...terms: [string, string][][]) => ({
    nodeAffinity: {
      requiredDuringSchedulingIgnoredDuringExecution: {
        nodeSelectorTerms: terms.map((term) => ({ matchExpressions: term.map(([key, operator]) => ({ key, operator })) })),
      },
    },
  });
  const required = (...terms: [string, string][][]) =>
    of(node('n1'), workload('DaemonSet', 'agent', 'x/agent:1', { pod: { affinity: affinity(...terms) } })).cluster.workloads[0]!
      .requiredLabels;
  assert.equal(
    required([
      ['a', 'Exists'],
      ['b', 'In'],
    ]),
    ['a', 'b'],
  );
  assert.equal(
    required(
      [
        ['a', 'Exists'],
        ['b', 'In'],
      ],
      [['b', 'Gt']],
    ),
    ['b'],
  );
  assert.is(required([['a', 'Exists']], [['b', 'Exists']]), undefined, 'a node with either fits');
  assert.is(
    required([
      ['a', 'DoesNotExist'],
      ['b', 'NotIn'],
    ]),
    undefined,
  );
});

test("reads a workload's rollout strategy, node affinity and host ports", () => {
  const read = (pod: object, spec: object = {}) =>
    of(node('n1'), workload('Deployment', 'web', 'x/web:1', { pod, spec })).cluster.workloads[0]!;
  const terms = [
    {
      matchExpressions: [{ key: 'disk', operator: 'In', values: ['ssd'] }],
      matchFields: [{ key: 'metadata.name', operator: 'In', values: ['n1'] }],
    },
  ];
  const affinity = { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: terms } } };
  assert.equal(read({ affinity }).nodeAffinity, [
    [
      { key: 'disk', operator: 'In', values: ['ssd'] },
      { key: 'metadata.name', operator: 'In', values: ['n1'] },
    ],
  ]);
  assert.equal(read({ affinity }).requiredLabels, ['disk']);
  assert.equal(read({}, { strategy: { type: 'Recreate' } }).strategy, { type: 'Recreate' });
  const rollingUpdate = { maxSurge: 0, maxUnavailable: '50%' };
  assert.equal(read({}, { strategy: { type: 'RollingUpdate', rollingUpdate } }).strategy, { type: 'RollingUpdate', ...rollingUpdate });
  const apartFrom = (app: string) => ({
    affinity: {
      podAntiAffinity: {
        requiredDuringSchedulingIgnoredDuringExecution: [
          { topologyKey: 'kubernetes.io/hostname', labelSelector: { matchLabels: { app } } },
        ],
      },
    },
  });
  assert.equal([read(apartFrom('db')).mindsOthers, read(apartFrom('web')).mindsOthers], [true, undefined]);
  const listening = (port: object, more: object = {}) => {
    const { spreading, hostPorts } = read({ containers: [{ name: 'web', image: 'x/web:1', ports: [port] }], ...more });
    return [spreading, hostPorts];
  };
  assert.equal(listening({ containerPort: 8080, hostPort: 80 }), ['required', [{ hostPort: 80 }]], 'two of them cannot share a node');
  assert.equal(listening({ containerPort: 53, protocol: 'UDP' }, { hostNetwork: true }), ['required', [{ hostPort: 53, protocol: 'UDP' }]]);
  assert.equal(listening({ containerPort: 80 }), ['none', undefined]);
  const sidecar = { name: 'proxy', restartPolicy: 'Always', ports: [{ containerPort: 1, hostPort: 1, hostIP: '127.0.0.1' }] };
  const { hostPorts } = read({ initContainers: [sidecar, { name: 'init', ports: [{ containerPort: 2, hostPort: 2 }] }] });
  assert.equal(hostPorts, [{ hostPort: 1, hostIP: '127.0.0.1' }]);
});

test('reads maxSkew of a DoNotSchedule spread constraint over hosts, unless nodeTaintsPolicy is Honor', () => {
  const read = (more: object) => {
    const constraint = { maxSkew: 1, topologyKey: 'kubernetes.io/hostname', labelSelector: { matchLabels: { app: 'web' } }, ...more };
    const [web] = of(node('n1'), workload('Deployment', 'web', 'x/web:1', { pod: { topologySpreadConstraints: [constraint] } })).cluster
      .workloads;
    return [web!.spreading, web!.nodeSkew];
  };
  assert.equal(read({ whenUnsatisfiable: 'DoNotSchedule' }), ['preferred', 1]);
  assert.equal(read({ whenUnsatisfiable: 'DoNotSchedule', maxSkew: 3 }), ['preferred', 3]);
  assert.equal(read({ whenUnsatisfiable: 'ScheduleAnyway' }), ['preferred', undefined]);
  assert.equal(read({ whenUnsatisfiable: 'DoNotSchedule', nodeTaintsPolicy: 'Honor' }), ['preferred', undefined]);
});

test('an unscheduled pod is not Ready, even without a Ready condition', () => {
  const waits = { spec: { nodeName: undefined }, status: { phase: 'Pending', conditions: [{ type: 'PodScheduled', status: 'False' }] } };
  const { workloads } = of(node('n1'), pod('web-1', 'n1', 'web:1', waits)).cluster;
  assert.is(workloads[0]!.pods![0]!.ready, false);
});

test('reads the SyncFailed condition of a PodDisruptionBudget', () => {
  const budget = (reason: string) => ({
    apiVersion: 'policy/v1',
    kind: 'PodDisruptionBudget',
    metadata: meta('db'),
    spec: { maxUnavailable: 1, selector: { matchLabels: { app: 'db' } } },
    status: { conditions: [{ type: 'DisruptionAllowed', status: 'False', reason }] },
  });
  const db = pod('db-1', 'n1', 'db:1', {
    metadata: { labels: { app: 'db' }, ownerReferences: [{ kind: 'PostgresCluster', name: 'db', controller: true }] },
  });
  const syncFailedFor = (reason: string) => of(node('n1'), db, budget(reason)).cluster.workloads[0]!.budget!.syncFailed;
  assert.equal([syncFailedFor('SyncFailed'), syncFailedFor('InsufficientPods')], [true, undefined]);
});

test("a pod whose deletionTimestamp is well before the node's last heartbeat is overdue, even if it has finished", () => {
  const lastHeartbeat = (time: string) => ({ status: { conditions: [{ type: 'Ready', status: 'True', lastHeartbeatTime: time }] } });
  const ending = (phase: string, time: string) =>
    of(
      node('n1', lastHeartbeat(time)),
      pod('web-1', 'n1', 'web:1', { metadata: { deletionTimestamp: '2026-03-01T12:00:00Z' }, status: { phase } }),
    ).cluster.workloads[0]?.pods?.[0];
  for (const phase of ['Running', 'Failed']) assert.is(ending(phase, '2026-03-01T12:05:00Z')?.overdue, true);
  assert.is(ending('Running', '2026-03-01T12:00:10Z')?.overdue, undefined);
  assert.is(ending('Failed', '2026-03-01T12:00:10Z'), undefined);
});

test('finished Job pods are recorded for a PodDisruptionBudget that needs the expected pod count', () => {
  const team = { metadata: { labels: { team: 'shop' } } };
  const job = (phase: string, kind = 'Job') =>
    pod('backup-1', 'n2', 'backup:1', {
      metadata: { ...team.metadata, ownerReferences: [{ kind, name: 'backup', controller: true }] },
      status: { phase },
    });
  const read = (spec: object, other: object) =>
    of(node('n1'), node('n2'), pod('web-1', 'n1', 'web:1', team), other as (typeof SMALL)[number], {
      apiVersion: 'policy/v1',
      kind: 'PodDisruptionBudget',
      metadata: meta('shop'),
      spec: { ...spec, selector: { matchLabels: { team: 'shop' } } },
    }).cluster.workloads.find(({ name }) => name === 'web-1')!.budget!.finishedOn;
  assert.equal(read({ maxUnavailable: 1 }, job('Succeeded')), ['n2']);
  assert.equal(read({ minAvailable: '50%' }, job('Failed')), ['n2']);
  assert.is(read({ minAvailable: 1 }, job('Succeeded')), undefined);
  assert.is(read({ maxUnavailable: 1 }, job('Succeeded', 'ReplicaSet')), undefined);
});

test('a kube-proxy pod with an older image gives the version of its node, and the Windows DaemonSet is ignored', () => {
  const { cluster } = of(
    node('n1'),
    node('n2'),
    workload('DaemonSet', 'kube-proxy', 'k8s.gcr.io/kube-proxy:v1.20.15'),
    workload('DaemonSet', 'kube-proxy-windows', 'x/kube-proxy:v1.19.0', { pod: { nodeSelector: { 'kubernetes.io/os': 'windows' } } }),
    pod('kube-proxy-abc', 'n2', 'k8s.gcr.io/kube-proxy:v1.18.6', {
      metadata: { ownerReferences: [{ kind: 'DaemonSet', name: 'kube-proxy' }] },
    }),
  );
  assert.equal(
    cluster.nodes.map(({ kubeProxyVersion }) => kubeProxyVersion),
    ['v1.20.15', 'v1.18.6'],
  );
});

test("reads kube-proxy's flags and environment from its DaemonSet, in addition to its configuration", () => {
  const spec = {
    containers: [
      {
        name: 'kube-proxy',
        image: 'registry.k8s.io/kube-proxy:v1.32.1',
        command: ['/usr/local/bin/kube-proxy', '--config=/var/lib/kube-proxy/config.conf', '--feature-gates=A=true'],
        env: [
          { name: 'DISABLE_HTTP2', value: '1' },
          { name: 'TOKEN', value: 'hidden' },
          { name: 'NODE_NAME', valueFrom: {} },
        ],
      },
    ],
  };
  const daemon = { apiVersion: 'apps/v1', kind: 'DaemonSet', metadata: meta('kube-proxy'), spec: { template: { spec } } };
  const configuration = 'apiVersion: kubeproxy.config.k8s.io/v1alpha1\nkind: KubeProxyConfiguration\nconntrack: { udpTimeout: 10s }\n';
  const settings = { apiVersion: 'v1', kind: 'ConfigMap', metadata: meta('kube-proxy'), data: { 'config.conf': configuration } };
  for (const [objects, more] of [
    [[node('w'), daemon], {}],
    [[node('w'), daemon, settings], { udpTimeout: '10s' }],
  ] as const) {
    const [w] = of(...objects).cluster.nodes;
    assert.equal(w!.kubeProxy, {
      flags: { config: '/var/lib/kube-proxy/config.conf', 'feature-gates': 'A=true' },
      environment: { DISABLE_HTTP2: '1' },
      ...more,
    });
    assert.is(placeOf(w!, 'kubeProxy/flags').pointer, '/0/items/1/spec/template/spec/containers/0/command');
    assert.is(placeOf(w!, 'kubeProxy/environment').pointer, '/0/items/1/spec/template/spec/containers/0/env');
  }
});

test('an image without a version tag gives no version', () => {
  const { cluster } = of(node('n1'), workload('DaemonSet', 'kube-proxy', 'k8s.gcr.io/kube-proxy@sha256:abcdef'));
  assert.is(cluster.nodes[0]!.kubeProxyVersion, undefined);
});

test('pods are assigned to their workloads, finished pods are dropped, and static pods are not workloads', () => {
  const owned = (kind: string, name: string, more: object = {}) => ({
    metadata: { ownerReferences: [{ kind, name, controller: true }], ...more },
  });
  const { cluster } = of(
    workload('Deployment', 'web', 'web:1.0'),
    workload('StatefulSet', 'db', 'db:2.0', { spec: { volumeClaimTemplates: [{}] } }),
    pod('web-1-a', 'n1', 'web:1.0', owned('ReplicaSet', 'web-1', { labels: { 'pod-template-hash': '1' } })),
    pod('web-1-b', 'n2', 'web:1.0', {
      ...owned('ReplicaSet', 'web-1', { labels: { 'pod-template-hash': '1' } }),
      status: { phase: 'Failed' },
    }),
    pod('db-0', 'n1', 'db:2.0', owned('StatefulSet', 'db')),
    pod('lonely', 'n1', 'x:1'),
    pod('kube-apiserver-n1', 'n1', 'k8s.gcr.io/kube-apiserver:v1.18.6', {
      metadata: { ownerReferences: [{ kind: 'Node', name: 'n1' }], labels: { component: 'kube-apiserver' } },
    }),
  );
  assert.equal(
    cluster.workloads.map(({ kind, name, replicas, pods }) => [kind, name, replicas, pods?.map((one) => one.name)]),
    [
      ['Deployment', 'web', 2, ['web-1-a']],
      ['StatefulSet', 'db', 2, ['db-0']],
      ['Pod', 'lonely', 1, ['lonely']],
    ],
  );
  assert.equal(cluster.workloads[1]!.volumes, [{ type: 'persistentVolumeClaim' }]);
  assert.equal([cluster.kubernetesVersion, cluster.controlPlane?.apiserver?.version], ['v1.18.6', 'v1.18.6']);
});

test('claims of a node-local StorageClass pin pods to their node', () => {
  const volumes = (storageClassName?: string) =>
    of(workload('StatefulSet', 'db', 'db:2.0', { spec: { volumeClaimTemplates: [{ spec: { storageClassName } }] } }))
      .cluster.workloads[0]!.volumes!.map(({ type }) => type)
      .join(', ');
  assert.equal(['local-path', 'longhorn', undefined].map(volumes), [
    'persistentVolumeClaim, local',
    'persistentVolumeClaim',
    'persistentVolumeClaim',
  ]);
});

test('pods without a pod-template-hash label are assigned to the Deployment that their ReplicaSet is named after', () => {
  const owned = { metadata: { ownerReferences: [{ kind: 'ReplicaSet', name: 'web-76f75df574', controller: true }] } };
  const { cluster } = of(workload('Deployment', 'web', 'web:1.0'), pod('web-76f75df574-a', 'n1', 'web:1.0', owned));
  const names = ({ workloads }: typeof cluster) => workloads.map(({ kind, name, pods }) => [kind, name, pods?.length]);
  assert.equal(names(cluster), [['Deployment', 'web', 1]]);
  const other = of(workload('Deployment', 'web-api', 'web:1.0'), pod('web-76f75df574-a', 'n1', 'web:1.0', owned));
  assert.equal(names(other.cluster), [
    ['Deployment', 'web-api', undefined],
    ['ReplicaSet', 'web-76f75df574', 1],
  ]);
});

test('a pod that is terminating or not in phase Running is not Ready', () => {
  const { cluster } = of(
    pod('a', 'n1', 'x:1', { metadata: { deletionTimestamp: '2026-01-01T00:00:00Z' } }),
    pod('b', 'n1', 'x:1', { status: { phase: 'CrashLoopBackOff' } }),
    pod('c', 'n1', 'x:1'),
  );
  assert.equal(
    cluster.workloads.map(({ pods }) => pods![0]!.ready),
    [false, false, true],
  );
});

test('a PodDisruptionBudget is matched to pods in its own namespace, with numbers or percentages', () => {
  const budget = (spec: object, apiVersion = 'policy/v1') => ({ apiVersion, kind: 'PodDisruptionBudget', metadata: meta('b'), spec });
  const joined = (spec: object, apiVersion?: string) =>
    of(workload('Deployment', 'web', 'web:1.0'), budget(spec, apiVersion)).cluster.workloads[0]!.budget;
  const selector = { matchLabels: { app: 'web' } };
  assert.is(joined({ minAvailable: 1, selector })?.minAvailable, 1);
  assert.is(joined({ minAvailable: '50%', selector })?.minAvailable, '50%');
  assert.is(
    joined({ maxUnavailable: 0, selector: { matchExpressions: [{ key: 'app', operator: 'In', values: ['web', 'x'] }] } })?.maxUnavailable,
    0,
  );
  assert.is(joined({ maxUnavailable: 1, selector: { matchLabels: { app: 'other' } } }), undefined);
  assert.is(joined({ maxUnavailable: 1, selector: {} })?.maxUnavailable, 1, 'an empty selector of policy/v1 selects everything');
  assert.is(joined({ maxUnavailable: 1, selector: {} }, 'policy/v1beta1'), undefined, 'one of v1beta1 selects nothing');
  assert.match(of(workload('Deployment', 'web', 'web:1.0'), budget({ minAvailable: 1, maxUnavailable: 1, selector })).said[0]!, /rejects/);
});

test("one budget over OpenShift's guard pods stays one budget, and their operator recreates them", () => {
  const guard = (node: string) =>
    pod(`etcd-guard-${node}`, node, 'x:1', { metadata: { namespace: 'openshift-etcd', labels: { app: 'guard' } } });
  const { workloads } = of(guard('m1'), guard('m2'), {
    apiVersion: 'policy/v1',
    kind: 'PodDisruptionBudget',
    metadata: { name: 'etcd-guard-pdb', namespace: 'openshift-etcd' },
    spec: { minAvailable: 1, selector: { matchLabels: { app: 'guard' } } },
  }).cluster;
  assert.equal(
    workloads.map(({ kind, recreated, budget }) => [kind, recreated, budget?.minAvailable]),
    [
      ['Pod', true, 1],
      ['Pod', true, 1],
    ],
  );
  assert.is(workloads[0]!.budget, workloads[1]!.budget);
});

test('two budgets over the same pods are reported', () => {
  const budget = (name: string) => ({
    apiVersion: 'policy/v1',
    kind: 'PodDisruptionBudget',
    metadata: meta(name),
    spec: { minAvailable: 1, selector: { matchLabels: { app: 'web' } } },
  });
  assert.match(
    of(workload('Deployment', 'web', 'web:1.0'), budget('a'), budget('b')).said[0]!,
    /PodDisruptionBudgets a and b both select the pods of kube-system\/web/,
  );
});

test("kubeadm-config, the Corefile and kube-proxy's settings are read out of their ConfigMaps", () => {
  const { cluster, said } = of(
    node('n1'),
    configMap('kubeadm-config', {
      ClusterConfiguration:
        'apiVersion: kubeadm.k8s.io/v1beta3\nkind: ClusterConfiguration\nkubernetesVersion: v1.24.0\ncontrolPlaneEndpoint: "api.example:8443"\nclusterName: north\nnetworking: { podSubnet: 10.244.0.0/16, serviceSubnet: 10.96.0.0/12 }\netcd: { external: { endpoints: ["https://10.9.0.1:2379"] } }\n',
    }),
    configMap('coredns', { Corefile: '.:53 {\n  health { lameduck 7s }\n  kubernetes cluster.local\n}\n' }),
    configMap('kube-proxy', { 'config.conf': 'kind: KubeProxyConfiguration\nmode: ipvs\nipvs: { syncPeriod: 10s }\n' }),
    configMap('application', { 'settings.yaml': 'a: 1' }),
  );
  assert.equal(said, []);
  assert.equal(
    [cluster.name, cluster.kubernetesVersion, cluster.controlPlane?.endpoint, cluster.networking?.podCIDR, cluster.networking?.serviceCIDR],
    ['north', 'v1.24.0', 'api.example:8443', '10.244.0.0/16', '10.96.0.0/12'],
  );
  assert.equal([cluster.etcd?.topology, cluster.etcd?.members?.[0]?.address], ['external', '10.9.0.1']);
  assert.equal([cluster.dns?.provider, cluster.dns?.lameduck], ['coredns', '7s']);
  assert.equal([cluster.nodes[0]!.kubeProxyMode, cluster.nodes[0]!.kubeProxy?.syncPeriod], ['ipvs', '10s']);
});

test('invalid content of a ConfigMap is reported at the ConfigMap', () => {
  const { said, findings } = of(configMap('kubeadm-config', { ClusterConfiguration: 'kind: [' }));
  assert.match(said[0]!, /^input\/schema warning: the text of ClusterConfiguration cannot be read/);
  assert.is(findings[0]!.evidence[0].place.pointer, '/0/items/0/data/ClusterConfiguration');
});

test('a Service, its Endpoints and its EndpointSlices are merged, and a slice of the other IP family adds addresses', () => {
  const slice = (name: string, family: string, ip: string) => ({
    apiVersion: 'discovery.k8s.io/v1',
    kind: 'EndpointSlice',
    addressType: family,
    metadata: meta(name, { labels: { 'kubernetes.io/service-name': 'web' } }),
    endpoints: [{ addresses: [ip], nodeName: 'n1', conditions: { ready: true }, targetRef: { kind: 'Pod', name: 'web-a' } }],
  });
  const { cluster, said } = of(
    {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: meta('web'),
      spec: {
        clusterIP: '10.96.0.9',
        type: 'ClusterIP',
        externalIPs: ['192.0.2.7'],
        ports: [
          { port: 53, protocol: 'TCP', targetPort: 'dns-tcp' },
          { port: 53, protocol: 'UDP', targetPort: 5353 },
        ],
      },
    },
    slice('web-4', 'IPv4', '10.244.0.5'),
    slice('web-6', 'IPv6', 'fd00::5'),
  );
  assert.equal(said, []);
  const [service] = cluster.services;
  assert.equal([service!.clusterIP, service!.protocol, cluster.services.length], ['10.96.0.9', 'UDP', 1]);
  assert.equal([service!.targetPort, service!.externalIPs], [5353, ['192.0.2.7']], 'the UDP port is the one that outlives a change');
  assert.equal(
    service!.endpoints?.map(({ ip, node: where }) => [ip, where]),
    [['10.244.0.5', 'n1']],
  );
  const old = of({
    apiVersion: 'v1',
    kind: 'Endpoints',
    metadata: meta('web'),
    subsets: [{ addresses: [{ ip: '10.1.1.1', nodeName: 'n1' }], notReadyAddresses: [{ ip: '10.1.1.2' }] }],
  });
  assert.equal(
    old.cluster.services[0]!.endpoints?.map(({ ip, ready }) => [ip, ready]),
    [
      ['10.1.1.1', true],
      ['10.1.1.2', false],
    ],
  );
});

test("reads a webhook's Service, failure policy, rules, selectors and match conditions", () => {
  const { cluster } = of({
    apiVersion: 'admissionregistration.k8s.io/v1',
    kind: 'ValidatingWebhookConfiguration',
    metadata: { name: 'policy' },
    webhooks: [
      {
        name: 'v.example',
        failurePolicy: 'Fail',
        timeoutSeconds: 10,
        clientConfig: { service: { namespace: 'policy', name: 'hook' } },
        rules: [{ operations: ['CREATE'], apiGroups: [''], apiVersions: ['v1'], resources: ['pods'], scope: '*' }],
        objectSelector: { matchLabels: { app: 'web' } },
        matchConditions: [{ name: 'c', expression: 'true' }],
      },
    ],
  });
  const { at: _, ...webhook } = cluster.webhooks[0]!;
  assert.equal(webhook, {
    name: 'v.example',
    kind: 'Validating',
    failurePolicy: 'Fail',
    service: 'policy/hook',
    timeoutSeconds: 10,
    excludesOwnNamespace: false,
    rules: [{ operations: ['CREATE'], apiGroups: [''], apiVersions: ['v1'], resources: ['pods'], scope: '*' }],
    namespaceSelector: {},
    objectSelector: { matchLabels: { app: 'web' } },
    matchConditions: [{ name: 'c', expression: 'true' }],
  });
});

test('webhooks with the same name in different configurations stay separate, and a handwritten entry applies to each', () => {
  const configuration = (kind: string, service: string) => ({
    apiVersion: 'admissionregistration.k8s.io/v1',
    kind: `${kind}WebhookConfiguration`,
    metadata: { name: service },
    webhooks: [
      { name: 'webhook.cert-manager.io', failurePolicy: 'Fail', clientConfig: { service: { namespace: 'certs', name: service } } },
    ],
  });
  const dump = JSON.stringify(list([configuration('Validating', 'a'), configuration('Mutating', 'a'), configuration('Validating', 'b')]));
  const webhooksWith = (webhook: string) => {
    const written = `apiVersion: premortem.dev/v1alpha1\nkind: ClusterInventory\nmetadata: { name: c }\nspec: { webhooks: [${webhook}] }\n`;
    const { inventories, findings } = read([
      parseInput({ file: 'dump.json', text: dump }),
      parseInput({ file: 'again.json', text: dump }),
      parseInput({ file: 'own.yaml', text: written }),
    ]);
    assert.equal(findings.filter(({ rule }) => rule === 'input/contradiction' && webhook === '').length, 0);
    return inventories[0]!.webhooks.map(({ kind, service, failurePolicy }) => [kind, service, failurePolicy].join(' '));
  };
  assert.equal(webhooksWith(''), ['Validating certs/a Fail', 'Mutating certs/a Fail', 'Validating certs/b Fail']);
  assert.equal(webhooksWith('{ name: webhook.cert-manager.io, kind: Validating, failurePolicy: Ignore }'), [
    'Validating certs/a Ignore',
    'Mutating certs/a Fail',
    'Validating certs/b Ignore',
  ]);
});

test('the shortest timeout of exec probes counts, and defaults to 1 s', () => {
  const exec = (timeoutSeconds?: number) => ({ exec: { command: ['true'] }, ...(timeoutSeconds !== undefined && { timeoutSeconds }) });
  const timeout = (...containers: object[]) =>
    of(node('n1'), pod('p', 'n1', 'i', { spec: { containers } })).cluster.workloads[0]!.execProbeTimeout;
  assert.equal(
    [
      timeout({ livenessProbe: exec(5) }, { readinessProbe: exec(3), startupProbe: exec(9) }),
      timeout({ livenessProbe: exec(5), readinessProbe: exec() }),
      timeout({ livenessProbe: { httpGet: { port: 80 }, timeoutSeconds: 1 } }),
    ],
    [3, 1, undefined],
  );
});

test('a kind that is not read is reported once for all files', () => {
  const { findings } = read(
    ['a', 'b', 'c'].map((name) =>
      parseInput({ file: `${name}.json`, text: JSON.stringify({ apiVersion: 'v1', kind: 'PodTemplate', metadata: { name } }) }),
    ),
  );
  assert.equal(
    findings.map(({ rule, count }) => [rule, count]),
    [['input/ignored', 3]],
  );
});

test('reads the shortest unhealthy timeout of a MachineHealthCheck, in either API version', () => {
  const check = (name: string, apiVersion: string, spec: object) => ({ apiVersion, kind: 'MachineHealthCheck', metadata: { name }, spec });
  const ready = (status: string, more: object) => ({ type: 'Ready', status, ...more });
  const { cluster, said } = of(
    node('w1'),
    check('old', 'cluster.x-k8s.io/v1beta1', {
      nodeStartupTimeout: '15m',
      unhealthyConditions: [ready('Unknown', { timeout: '10m0s' }), ready('False', { timeout: '300s' })],
    }),
    check('new', 'cluster.x-k8s.io/v1beta2', {
      checks: { nodeStartupTimeoutSeconds: 600, unhealthyNodeConditions: [ready('False', { timeoutSeconds: 240 })] },
    }),
    check('openshift', 'machine.openshift.io/v1beta1', { unhealthyConditions: [ready('False', { timeout: '480s' })] }),
  );
  assert.equal(
    cluster.healthChecks?.map(({ name, timeout, startupTimeout }) => [name, timeout, startupTimeout]),
    [
      ['old', '300s', '15m'],
      ['new', '240s', '600s'],
      ['openshift', '480s', undefined],
    ],
  );
  assert.equal(said, []);
  assert.is(of(node('w1')).cluster.healthChecks, undefined);
});

test("kubectl version, a kubelet's and a kube-proxy's configuration are read", () => {
  assert.is(
    readText(
      JSON.stringify({
        clientVersion: { gitVersion: 'v1.30.0' },
        serverVersion: { gitVersion: 'v1.27.3-eks-a5565ad', major: '1', minor: '27+' },
      }),
    ).cluster.kubernetesVersion,
    'v1.27.3-eks-a5565ad',
  );
  const { cluster } = of(
    node('n1'),
    {
      apiVersion: 'kubelet.config.k8s.io/v1beta1',
      kind: 'KubeletConfiguration',
      rotateCertificates: true,
      shutdownGracePeriod: '30s',
      failSwapOn: false,
    },
    { apiVersion: 'kubeproxy.config.k8s.io/v1alpha1', kind: 'KubeProxyConfiguration', mode: 'nftables' },
  );
  assert.equal(cluster.nodes[0]!.kubelet, { rotateCertificates: true, shutdownGracePeriod: '30s', failSwapOn: false });
  assert.is(cluster.nodes[0]!.kubeProxyMode, 'nftables');
});

test('a field of the wrong type is reported and left unknown, and unsupported kinds are listed', () => {
  const { cluster, said } = of(
    node('n1', { status: { nodeInfo: { kubeletVersion: 1.3 } } }),
    { apiVersion: 'v1', kind: 'Node', metadata: {} },
    { apiVersion: 'example.com/v1', kind: 'Widget', metadata: { name: 'w' } },
    { apiVersion: 'apps/v1', kind: 'Node', metadata: { name: 'x' } },
  );
  assert.is(cluster.nodes.length, 1);
  assert.is(cluster.nodes[0]!.kubeletVersion, undefined);
  for (const part of ['status.nodeInfo.kubeletVersion should be text', 'a Node without metadata.name is not read', 'not read: Widget'])
    assert.ok(
      said.some((text) => text.includes(part)),
      `${part}\n${said.join('\n')}`,
    );
});

test('a list item of the wrong type is reported at its position', () => {
  const { findings } = of(node('n1', { status: { conditions: [{ type: 'Ready', status: 'True' }, 'Ready'] } }));
  const [wrong] = findings.filter(({ message }) => message.includes('status.conditions should be a mapping'));
  assert.is(wrong?.evidence[0].place.pointer, '/0/items/0/status/conditions/1');
});

test('a field of the wrong type counts once, however many readers look at it', () => {
  const pod = (name: string, affinity: unknown) => ({ apiVersion: 'v1', kind: 'Pod', metadata: meta(name), spec: { affinity } });
  const counts = (...objects: Objects) =>
    of(...objects).findings.flatMap(({ message, count = 1 }) => (message.includes('spec.affinity should be') ? count : []));
  assert.equal(counts(pod('a', 'none')), [1]);
  assert.equal(counts(pod('a', 'none'), pod('b', 3)), [2]);
});

test('the content of a Secret is not read, and no malformed value throws', () => {
  const secret = { apiVersion: 'v1', kind: 'Secret', metadata: meta('s'), data: { password: 'aHVudGVyMg==' } };
  assert.not.match(JSON.stringify(of(secret).inventories) + of(secret).said.join(), /aHVudGVyMg/);
  for (const odd of [null, 1, 'x', [], {}, [null], { a: null }])
    for (const field of ['metadata', 'spec', 'status', 'data'])
      for (const kind of ['Node', 'Pod', 'Deployment', 'DaemonSet', 'PodDisruptionBudget', 'ConfigMap', 'Service', 'Endpoints'])
        of({ apiVersion: 'v1', kind, metadata: { name: 'x', namespace: 'kube-system' }, [field]: odd });
});

test("a pod's resource requests are summed as the scheduler does", () => {
  const asking = (cpu: string, more: object = {}) => ({ name: cpu, image: 'x/a:1', resources: { requests: { cpu } }, ...more });
  const requests = (spec: object) => of(node('n1'), pod('a', 'n1', 'x/a:1', { spec })).cluster.workloads[0]!.requests;
  assert.equal(requests({}), {});
  assert.equal(requests({ containers: [asking('100m'), asking('200m')] }), { cpu: 0.3 });
  // Init containers run one after the other, beside those that go on running (sidecars).
  const sidecar = asking('50m', { restartPolicy: 'Always' });
  assert.equal(requests({ containers: [asking('100m')], initContainers: [asking('300m'), asking('400m')] }), { cpu: 0.4 });
  assert.equal(requests({ containers: [asking('100m')], initContainers: [sidecar, asking('300m')] }), { cpu: 0.35 });
  assert.equal(requests({ containers: [asking('100m')], initContainers: [sidecar, asking('20m')] }), { cpu: 0.15 });
  assert.equal(requests({ containers: [asking('100m')], overhead: { cpu: '250m', memory: '120Mi' } }), {
    cpu: 0.35,
    memory: 120 * 1024 ** 2,
  });
  assert.equal(
    requests({ containers: [{ name: 'a', image: 'a', resources: { limits: { cpu: 2, memory: '1Gi' }, requests: { cpu: '1' } } }] }),
    {
      cpu: 1,
      memory: 1024 ** 3,
    },
  );
  assert.equal(requests({ containers: [asking('100m')], resources: { requests: { cpu: '1' } } }), { cpu: 1 });
  assert.is(requests({ containers: [asking('much')] }), undefined);
});

test('the requests on each node are summed only if the dump has the pods of all namespaces', () => {
  const held = { status: { allocatable: { cpu: '4', memory: '16Gi', pods: '110' } } };
  const asks = { containers: [{ name: 'a', image: 'a', resources: { requests: { cpu: '500m' } } }] };
  const own = [pod('a', 'n1', 'a', { spec: asks }), pod('over', 'n1', 'a', { spec: asks, status: { phase: 'Succeeded' } })];
  const other = pod('b', 'n1', 'b', { metadata: { namespace: 'shop' }, spec: asks });
  const [first, second] = of(node('n1', held), node('n2', held), ...own, other).cluster.nodes;
  assert.equal([first!.allocatable, first!.requested, second!.requested], [held.status.allocatable, { pods: 2, cpu: 1 }, undefined]);
  assert.is(placeOf(first!, 'allocatable').pointer, '/0/items/0/status/allocatable');
  assert.is(of(node('n1', held), ...own).cluster.nodes[0]!.requested, undefined);
});

test('resource requests come from pods, not templates, because admission may add sidecars', () => {
  const template = workload('Deployment', 'web', 'a', {
    pod: { containers: [{ name: 'a', image: 'a', resources: { requests: { cpu: '1' } } }] },
  });
  const spec = { containers: [1, 2].map((cpu) => ({ name: `c${cpu}`, image: 'a', resources: { requests: { cpu } } })), priority: 1000 };
  const made = pod('web-5d4f8c7b9c-x2x2x', 'n1', 'a', {
    metadata: {
      labels: { app: 'web', 'pod-template-hash': '5d4f8c7b9c' },
      ownerReferences: [{ kind: 'ReplicaSet', name: 'web-5d4f8c7b9c', controller: true }],
    },
    spec,
  });
  const { cluster, said } = of(node('n1'), template, made);
  assert.equal([cluster.workloads[0]!.requests, cluster.workloads[0]!.priority], [{ cpu: 3 }, 1000]);
  assert.is(placeOf(cluster.workloads[0]!, 'requests').pointer, '/0/items/2/spec/containers');
  assert.not.ok(said.some((one) => /contradiction/.test(one)));
});

test.run();
