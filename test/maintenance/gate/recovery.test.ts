import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { at, find, type Item, node, pod, reboot, unready, workload } from './cluster.js';
import { type Change, compare, named, remove, webPod, young, inNodeGroup } from './compare.js';

const test = suite('gate: recovery');

const joining = (name: string) => young({ ...node(name), status: { conditions: [{ type: 'Ready', status: 'False' }] } });
const inCloud: Change = (items) => (find(items, 'Node', 'worker-3').spec.providerID = 'aws:///a/i-1');
const taint =
  (key: string, effect = 'NoSchedule', name = 'worker-1'): Change =>
  (items) =>
    (find(items, 'Node', name).spec.taints = [{ key, effect }]);
const batch = (item: Item) => ({ ...item, spec: { ...item.spec, restartPolicy: 'Never' } });
const crash: Change = (items) => {
  unready(find(items, 'Pod', 'web-0'), 'CrashLoopBackOff');
  find(items, 'Deployment', 'web').status.readyReplicas = 1;
};

function removeNode(items: Item[], name: string) {
  remove(items, (item) => item.metadata.name === name || item.spec?.nodeName === name);
  find(items, 'DaemonSet', 'kube-proxy').status = { desiredNumberScheduled: 5, numberReady: 5 };
}

const BLOCKS: Record<string, [Change, ...string[]]> = {
  'a node that stays cordoned': [(items) => (find(items, 'Node', 'worker-1').spec.unschedulable = true), 'Node worker-1 is cordoned'],
  'a node under pressure': [
    (items) => find(items, 'Node', 'worker-1').status.conditions.push({ type: 'DiskPressure', status: 'True' }),
    'Node worker-1 has the condition DiskPressure',
  ],
  'a node that is down, although its pods still say Ready': [
    (items) => (find(items, 'Node', 'worker-3').status.conditions[0].status = 'Unknown'),
    'Node worker-3 is not Ready',
    'DaemonSet kube-system/kube-proxy has 5 of 6 pods ready: kube-proxy-5 on worker-3 is on a node that is not Ready',
  ],
  'a replacement that does not join': [
    (items) => [removeNode(items, 'worker-3'), items.push(joining('worker-4'))],
    'Node worker-4 is not Ready',
  ],
  'a worker that is gone without an autoscaler': [
    (items) => removeNode(items, 'worker-3'),
    'Node worker-3 is gone, and no node has replaced it',
  ],
  'a taint that has stayed on a node': [
    taint('node.cilium.io/agent-not-ready'),
    'Node worker-1 has the new taint node.cilium.io/agent-not-ready:NoSchedule',
  ],
  'a DaemonSet pod that never starts on a new node': [
    (items) => {
      items.push(node('worker-4'), unready(pod('kube-system/kube-proxy-6', 'worker-4', 'DaemonSet/kube-proxy'), 'ContainerCreating'));
      find(items, 'DaemonSet', 'kube-proxy').status.desiredNumberScheduled = 7;
    },
    'DaemonSet kube-system/kube-proxy has 6 of 7 pods ready: kube-proxy-6 on worker-4 is Pending, and no new pod has yet started there with the pod network',
  ],
  'a Job that stays Pending': [
    (items) => items.push(unready(pod('shop/a-x', undefined, 'Job/a'))),
    'pod a-x of Job shop/a is Pending without a node',
  ],
  'a control-plane node that is gone': [
    (items) => removeNode(items, 'master-3'),
    'the control plane has 2 of 3 nodes ready',
    'kube-apiserver has 2 of 3 pods ready',
    'etcd has 2 of 3 pods ready',
  ],
  'an etcd member that is not Ready': [
    (items) => unready(find(items, 'Pod', 'etcd-master-3')),
    'etcd has 2 of 3 pods ready',
    'static Pod kube-system/etcd-master-3 on master-3 is not Ready',
  ],
  'a crashing replica': [crash, 'Deployment shop/web has 1 of 2 pods ready: web-0 on worker-1 is in CrashLoopBackOff'],
  'a missing replica that the status still counts': [(items) => remove(items, named('web-0')), 'Deployment shop/web has 1 of 2 pods ready'],
  'a status that has lost a replica': [
    (items) => (find(items, 'Deployment', 'web').status = {}),
    'Deployment shop/web has 0 of 2 pods ready',
  ],
  'a replacement pod that is starting': [
    (items) => [remove(items, named('web-0')), items.push(young(unready(webPod('web-2', 'worker-3'), 'ContainerCreating')))],
    'Deployment shop/web has 1 of 2 pods ready: web-2 on worker-3 is Pending',
  ],
  'a new pod that cannot be scheduled': [
    (items) => items.push(young(unready(pod('shop/tool', undefined, '')))),
    'Pod shop/tool is Pending without a node',
  ],
  'an added replica that is stuck on the returned node': [
    (items) => {
      reboot(items, 'worker-1', 5);
      find(items, 'Deployment', 'web').spec.replicas = 3;
      items.push(young(unready(webPod('web-2', 'worker-1'), 'ContainerCreating')));
    },
    'Deployment shop/web has 2 of 3 pods ready: web-2 on worker-1 is Pending, and no new pod has yet started there with the pod network',
  ],
  'a Ready pod that is no endpoint yet': [
    (items) => find(items, 'EndpointSlice', 'web-x').endpoints.pop(),
    'Service shop/web has 1 of 2 endpoints ready',
  ],
};

for (const [name, [change, ...expected]] of Object.entries(BLOCKS))
  test(`${name} blocks`, () => assert.equal(compare(change).blocking, expected));

const PASSES: Record<string, Change> = {
  'a reboot that is over': (items) => reboot(items, 'master-3', 5),
  'the next node being cordoned': (items) => (find(items, 'Node', 'worker-3').spec.unschedulable = true),
  'the next node being tainted': taint('maintenance', 'NoSchedule', 'worker-3'),
  'a node that the autoscaler may remove later': taint('DeletionCandidateOfClusterAutoscaler', 'PreferNoSchedule'),
  'the pods of workflows and CI runners': (items) =>
    items.push(
      batch(young(unready(pod('ci/runner', 'worker-1', ''), 'ContainerCreating'))),
      batch(young(unready(pod('ci/queued', undefined, 'Workflow/queued')))),
      batch(unready(pod('ci/build', 'worker-1', 'TaskRun/build'))),
    ),
  'a node that the autoscaler is removing': (items) => {
    const leaving = find(items, 'Node', 'worker-3');
    leaving.spec = { unschedulable: true, taints: [{ key: 'ToBeDeletedByClusterAutoscaler', effect: 'NoSchedule' }] };
    leaving.status.conditions[0].status = 'Unknown';
    find(items, 'DaemonSet', 'kube-proxy').status.numberReady = 5;
  },
  'a node that the autoscaler is adding': (items) => {
    items.push(joining('worker-4'), unready(pod('kube-system/kube-proxy-6', 'worker-4', 'DaemonSet/kube-proxy'), 'ContainerCreating'));
    find(items, 'DaemonSet', 'kube-proxy').status.desiredNumberScheduled = 7;
  },
  'a replaced node': (items) => [removeNode(items, 'worker-3'), items.push(node('worker-4'))],
  'scaling up': (items) => [(find(items, 'Deployment', 'web').spec.replicas = 3), items.push(unready(webPod('web-2')))],
  'scaling down': (items) => {
    remove(items, named('web-1'));
    Object.assign(find(items, 'Deployment', 'web'), { spec: { replicas: 1 }, status: { readyReplicas: 1 } });
    find(items, 'EndpointSlice', 'web-x').endpoints.pop();
  },
  'the surge pod of a rollout': (items) => items.push(young(unready(webPod('web-2', 'worker-3'), 'ContainerCreating'))),
  'a deleted workload': (items) => remove(items, named('web', 'web-0', 'web-1', 'web-x')),
  'Jobs that start, run and finish': (items) =>
    items.push(
      young(unready(pod('shop/a', 'worker-1', 'Job/a'), 'ContainerCreating')),
      unready(pod('shop/b', 'worker-1', 'Job/b')),
      { ...pod('shop/c', 'worker-1', 'Job/c'), status: { phase: 'Succeeded' } },
      { ...pod('shop/d', 'worker-1', 'Job/d'), status: { phase: 'Failed' } },
    ),
  'the Job that runs the gate in an init container': (items) =>
    items.push({
      ...pod('system-upgrade/apply', 'worker-3', 'Job/apply'),
      status: { phase: 'Pending', initContainerStatuses: [{ state: { running: { startedAt: at(1) } } }] },
    }),
};

for (const [name, change] of Object.entries(PASSES)) test(`${name} does not block`, () => assert.equal(compare(change).blocking, []));

test('a node that an autoscaler may have removed does not block', () => {
  const blocking = (earlier: Change) => compare((items) => removeNode(items, 'worker-3'), earlier).blocking;
  assert.equal(blocking(inNodeGroup), []);
  assert.equal(blocking(inCloud), ['Node worker-3 is gone, and no node has replaced it'], 'a provider ID shows no autoscaler');
});

test('a node must offer the devices that it had', () => {
  const offer =
    (count: string): Change =>
    (items) =>
      (find(items, 'Node', 'worker-1').status.allocatable['nvidia.com/gpu'] = count);
  assert.equal(compare(offer('0'), offer('8')).blocking, ['Node worker-1 no longer offers nvidia.com/gpu']);
  assert.equal(compare(offer('0'), offer('0')).blocking, []);
});

test('missing pods block, whatever their controller', () => {
  const earlier: Change = (items) => {
    const [set, ...pods] = workload('ReplicaSet', 'shop/canary', ['worker-1']);
    set.metadata.ownerReferences = [{ kind: 'Rollout', name: 'canary', controller: true }];
    items.push(set, ...pods, pod('kube-system/kube-vip-master-1', 'master-1', 'Node/master-1'));
  };
  assert.equal(compare((items) => remove(items, named('canary-0', 'kube-vip-master-1')), earlier).blocking, [
    'static Pod kube-system/kube-vip-master-1 is missing on master-1',
    'ReplicaSet shop/canary has 0 of 1 pods ready',
  ]);
});

test('a Service that follows a leader blocks while no pod has the label', () => {
  const earlier: Change = (items) => {
    find(items, 'Service', 'web').spec.selector = { role: 'primary' };
    find(items, 'Pod', 'web-0').metadata.labels.role = 'primary';
  };
  const demote: Change = (items) => [
    delete find(items, 'Pod', 'web-0').metadata.labels.role,
    (find(items, 'EndpointSlice', 'web-x').endpoints = []),
  ];
  assert.equal(compare(demote, earlier).blocking, ['Service shop/web has 0 of 1 endpoints ready']);
});

test('a fault that was there before is listed, and blocks only if it grows', () => {
  const renamed = compare((items) => (find(items, 'Pod', 'web-0').metadata.name = 'web-7'), crash);
  assert.equal([renamed.blocking, renamed.having('there-before').length], [[], 1]);
  assert.match(compare((items) => unready(find(items, 'Pod', 'web-1')), crash).blocking.join(), 'has 0 of 2 pods ready');
  const run = (time: number) => (items: Item[]) => {
    remove(items, named('report'));
    items.push(unready(pod('shop/report', 'worker-1', `Job/report-${time}`), 'ImagePullBackOff'));
  };
  assert.equal(compare(run(29_000_010), run(29_000_000)).blocking, []);
  assert.is(compare(run(29_000_010)).blocking.length, 1);
});

test('a DaemonSet pod that recovers does not hide another that breaks', () => {
  const swap: Change = (items) => {
    find(items, 'Pod', 'kube-proxy-0').status.conditions[0].status = 'True';
    unready(find(items, 'Pod', 'kube-proxy-3'));
  };
  assert.match(compare(swap, (items) => unready(find(items, 'Pod', 'kube-proxy-0'))).blocking.join(), 'kube-proxy-3 on worker-1');
});

test('the API servers behind the kubernetes Service are counted where they have no pods', () => {
  const metadata = { name: 'kubernetes', namespace: 'default' };
  const earlier: Change = (items) =>
    items.push(
      { apiVersion: 'v1', kind: 'Service', metadata, spec: {} },
      { apiVersion: 'v1', kind: 'Endpoints', metadata, subsets: [{ addresses: [{ ip: '10.0.0.1' }, { ip: '10.0.0.2' }] }] },
    );
  const lose: Change = (items) => find(items, 'Endpoints', 'kubernetes').subsets[0].addresses.pop();
  assert.equal(compare(lose, earlier).blocking, ['Service default/kubernetes has 1 of 2 endpoints ready']);
  const managed: Change = (items) => [earlier(items), remove(items, ({ metadata: { name } }) => name.includes('master'))];
  assert.equal(compare(lose, managed).blocking, []);
});

const ceph = (health: string, ...checks: string[]) => ({
  ceph: { health, details: Object.fromEntries(checks.map((name) => [name, { severity: health, message: 'noout flag(s) set' }])) },
});
const ADDONS: [type: string, before: object, now: object, ...blocking: string[]][] = [
  ['longhorn.io/v1beta2 Volume', { robustness: 'healthy' }, { robustness: 'degraded' }, 'Longhorn Volume data/main is degraded'],
  ['longhorn.io/v1beta2 Volume', { robustness: 'degraded' }, { robustness: 'degraded' }],
  ['longhorn.io/v1beta2 Volume', { robustness: 'healthy' }, { robustness: 'unknown' }],
  ['elasticsearch.k8s.elastic.co/v1 Elasticsearch', { health: 'yellow' }, { health: 'red' }, 'Elasticsearch data/main has the health red'],
  [
    'postgresql.cnpg.io/v1 Cluster',
    { readyInstances: 3 },
    { readyInstances: 2 },
    'CloudNativePG Cluster data/main has 2 of 3 instances ready',
  ],
  [
    'kafka.strimzi.io/v1 Kafka',
    { conditions: [{ type: 'Ready' }] },
    { conditions: [{ type: 'NotReady' }] },
    'Strimzi Kafka data/main is NotReady',
  ],
  ['ceph.rook.io/v1 CephCluster', ceph('HEALTH_OK'), ceph('HEALTH_WARN', 'OSDMAP_FLAGS')],
  ['ceph.rook.io/v1 CephCluster', ceph('HEALTH_OK'), ceph('HEALTH_WARN', 'SLOW_OPS'), 'Rook-Ceph CephCluster data/main reports SLOW_OPS'],
  ['ceph.rook.io/v1 CephCluster', ceph('HEALTH_OK'), ceph('HEALTH_WARN'), 'Rook-Ceph CephCluster data/main reports HEALTH_WARN'],
  ['ceph.rook.io/v1 CephCluster', ceph('HEALTH_WARN', 'SLOW_OPS'), ceph('HEALTH_WARN', 'SLOW_OPS', 'OSD_FLAGS')],
  [
    'ceph.rook.io/v1 CephCluster',
    ceph('HEALTH_WARN', 'SLOW_OPS'),
    ceph('HEALTH_ERR', 'SLOW_OPS'),
    'Rook-Ceph CephCluster data/main reports SLOW_OPS',
  ],
  [
    'ceph.rook.io/v1 CephCluster',
    ceph('HEALTH_OK'),
    ceph('HEALTH_ERR', 'OSDMAP_FLAGS'),
    'Rook-Ceph CephCluster data/main reports HEALTH_ERR',
  ],
  [
    'ceph.rook.io/v1 CephCluster',
    ceph('HEALTH_WARN', 'OSDMAP_FLAGS'),
    ceph('HEALTH_WARN', 'OSDMAP_FLAGS', 'A_CHECK_OF_A_LATER_RELEASE'),
    'Rook-Ceph CephCluster data/main reports A_CHECK_OF_A_LATER_RELEASE',
  ],
  [
    'ceph.rook.io/v1 CephCluster',
    ceph('HEALTH_WARN'),
    ceph('HEALTH_WARN', 'OSDMAP_FLAGS', 'PG_DEGRADED'),
    'Rook-Ceph CephCluster data/main reports PG_DEGRADED',
  ],
];

test('each add-on must report its former health', () => {
  for (const [type, before, now, ...blocking] of ADDONS) {
    const [apiVersion, kind] = type.split(' ');
    const add: Change = (items) =>
      items.push({ apiVersion, kind, metadata: { name: 'main', namespace: 'data' }, spec: { instances: 3 }, status: before });
    assert.equal(compare((items) => (find(items, kind!, 'main').status = now), add).blocking, blocking);
  }
});

const restartsAfter = (change: Change, earlier?: Change) =>
  compare(change, earlier).restarts.map(
    ({ what, node: on, time }) => `${what} ${on} ${time && new Date(time).toISOString().slice(11, 16)}`,
  );
const start = (item: Item, minutes: number) => (item.status.containerStatuses = [{ state: { running: { startedAt: at(minutes) } } }]);

test('reboots are found and dated by whatever shows them', () => {
  const master = (items: Item[]) => find(items, 'Node', 'master-3');
  assert.equal(
    restartsAfter((items) => reboot(items, 'master-3', 4)),
    ['reboot master-3 02:04'],
  );
  const quick: Change = (items) => [reboot(items, 'master-3', 4), (master(items).status.conditions[0].lastTransitionTime = at(-9))];
  assert.equal(restartsAfter(quick), ['reboot master-3 02:04']);
  assert.equal(
    restartsAfter((items) => (master(items).status.nodeInfo.bootID = 'new')),
    ['reboot master-3 undefined'],
  );
  assert.equal(
    restartsAfter((items) => (master(items).status.conditions[0].lastTransitionTime = at(4))),
    [],
  );
  const withoutBootId: Change = (items) => delete master(items).status.nodeInfo.bootID;
  assert.equal(
    restartsAfter((items) => reboot(items, 'master-3', 4), withoutBootId),
    ['reboot master-3 02:04'],
  );
  assert.equal(
    restartsAfter((items) => [removeNode(items, 'master-3'), items.push(node('master-4'))]),
    ['replacement master-4 undefined'],
  );
  assert.equal(
    restartsAfter((items) => start(find(items, 'Pod', 'kube-apiserver-master-1'), 7)),
    ['kube-apiserver master-1 02:07'],
  );
  assert.equal(
    restartsAfter((items) => [reboot(items, 'master-1', 2), start(find(items, 'Pod', 'kube-apiserver-master-1'), 7)]),
    ['reboot master-1 02:02', 'kube-apiserver master-1 02:07'],
  );
});

test('a workload that is new and healthy is no fault', () => {
  assert.equal(
    compare((items) => items.push(...workload('StatefulSet', 'shop/db', ['worker-1']))).differences.map(
      ({ message, outcome }) => `${message}: ${outcome}`,
    ),
    ['StatefulSet shop/db was created: listed', 'Pod shop/db-0 was created: controller-managed'],
  );
});

test.run();
