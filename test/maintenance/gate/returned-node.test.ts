/** What describes a returned node, after `collect` has trimmed it. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { SIGNING_REQUESTS } from '../../../src/input/collect/signing-requests.js';
import { proofsOf } from '../../../src/maintenance/gate/proof.js';
import { differencesOf } from '../../../src/maintenance/gate/recovery/recovery.js';
import { restartsBetween } from '../../../src/maintenance/gate/restarts.js';
import { unseenIn } from '../../../src/maintenance/gate/sources.js';
import { clusterStateOf } from '../../../src/maintenance/gate/state.js';
import { at, type Item, node, pod } from './cluster.js';
import { snapshotOf } from './compare.js';

const test = suite('gate: the returned node');

const CALICO = 'projectcalico.org/IPv4Address';
const ready = (status = 'True', more = {}) => ({ conditions: [{ type: 'Ready', status, ...more }] });

/** A node and the objects that add-ons keep for it. */
function machine(index: number): Item {
  const [name, address] = [`worker-${index}`, `10.0.0.${index}`];
  const self = node(name);
  self.metadata.annotations = {
    [CALICO]: `${address}/24`,
    'projectcalico.org/IPv4VXLANTunnelAddr': `192.168.${index}.1`,
    'k8s.ovn.org/node-primary-ifaddr': JSON.stringify({ ipv4: `${address}/24` }),
    'machineconfiguration.openshift.io/state': 'Done',
    'kubeadm.alpha.kubernetes.io/cri-socket': 'unix:///run/containerd/containerd.sock',
    'example.com/reboot-needed': 'true',
  };
  self.status.addresses = [{ type: 'InternalIP', address }];
  self.status.runtimeHandlers = [{ name: 'runc', features: { userNamespaces: true } }, { name: 'runsc' }];
  const disk = { ...ready(), storageAvailable: 900, scheduledReplica: { 'pvc-1-r-1': 5 } };
  const storage = { apiVersion: 'longhorn.io/v1beta2', kind: 'Node', metadata: { name, namespace: 'storage' } };
  const network = {
    apiVersion: 'example.com/v1',
    kind: 'Links',
    metadata: { name: `${name}-links`, ownerReferences: [{ kind: 'Node', name }] },
    status: {
      agentVersion: '1.4.0',
      syncStatus: 'Succeeded',
      podCount: 20,
      interfaces: [{ name: 'bond0', mtu: 9000, state: 'up' }, { name: `veth${index}` }],
    },
  };
  const replica = { apiVersion: 'example.com/v1', kind: 'Copy', metadata: { name: `copy-${index}` }, spec: { nodeName: name } };
  return {
    self,
    storage: { ...storage, status: { diskStatus: { [`disk-${index}`]: disk } } },
    network,
    replica: { ...replica, status: { state: 'running' } },
  };
}

type Edit = (first: Item, all: Item[]) => unknown;
const nothing: Edit = () => {};

function reboot({ self }: Item) {
  self.status.nodeInfo.bootID = 'second';
  self.status.conditions[0].lastTransitionTime = at(2);
}

/** Removes what the released `collect` did not keep. */
function asReleased({ items, health }: Item) {
  delete health.sources[SIGNING_REQUESTS.name];
  for (const item of [...items, ...health.items]) {
    const { conditions, addresses, allocatable, nodeInfo } = item.status ?? {};
    item.status = { conditions, addresses, allocatable, nodeInfo };
    delete item.metadata.annotations;
    delete item['premortem.dev/node'];
  }
}

/** worker-1 reboots at minute 2, and `change` edits the state of minute 10. */
function judge(change: Edit, { earlier = nothing, isReleased = false, reboots = true } = {}) {
  const all = [1, 2, 3].map(machine);
  const snapshotAt = (minutes: number) =>
    snapshotOf(
      all.flatMap((one) => Object.values(one).flat()),
      minutes,
    );
  earlier(all[0], all);
  const first = snapshotAt(0);
  if (isReleased) asReleased(first);
  if (reboots) reboot(all[0]);
  change(all[0], all);
  const [before, now] = [clusterStateOf('before.json', first), clusterStateOf('now.json', snapshotAt(10))];
  const found = differencesOf({ before, now, next: undefined, returned: proofsOf(before, now, restartsBetween(before, now)) });
  const having = (outcome: string) => found.filter((one) => one.outcome === outcome).map(({ message }) => message);
  return { found, having, blocking: having('blocks'), unseen: unseenIn(before, now) };
}

const annotate =
  (key: string, value: string | undefined): Edit =>
  ({ self }) =>
    (self.metadata.annotations[key] = value);
const wrongInterface = annotate(CALICO, '172.17.0.1/16');
const diskFails =
  (more = {}): Edit =>
  ({ storage }) =>
    Object.assign(storage.status.diskStatus['disk-1'], ready('False', { reason: 'DiskFilesystemChanged', ...more }));
const request = (name: string, minutes: number, status = {}, on = 'worker-1') => ({
  apiVersion: 'certificates.k8s.io/v1',
  kind: 'CertificateSigningRequest',
  metadata: { name, creationTimestamp: at(minutes) },
  spec: { signerName: 'kubernetes.io/kubelet-serving', username: `system:node:${on}` },
  status,
});
const requests =
  (...all: Item[]): Edit =>
  (first) =>
    (first.requests = all);

const FAULTS: [Edit, string][] = [
  [wrongInterface, `Node worker-1 has the annotation ${CALICO}=172.17.0.1/16 instead of 10.0.0.1/24`],
  [annotate(CALICO, '10.0.0.99/24'), `Node worker-1 has the annotation ${CALICO}=10.0.0.99/24 instead of 10.0.0.1/24`],
  [({ self }) => delete self.metadata.annotations[CALICO], `Node worker-1 lost the annotation ${CALICO}=10.0.0.1/24`],
  [
    annotate('k8s.ovn.org/node-primary-ifaddr', '{"ipv4":"172.17.0.1/16"}'),
    'Node worker-1 has the annotation k8s.ovn.org/node-primary-ifaddr.ipv4=172.17.0.1/16 instead of 10.0.0.1/24',
  ],
  [
    annotate('machineconfiguration.openshift.io/state', 'Degraded'),
    'Node worker-1 has the annotation machineconfiguration.openshift.io/state=Degraded',
  ],
  [({ self }) => self.status.runtimeHandlers.pop(), 'Node worker-1 lost status.runtimeHandlers[runsc]'],
  [
    ({ self }) => (self.status.runtimeHandlers[0].features.userNamespaces = false),
    'Node worker-1 has status.runtimeHandlers[runc].features.userNamespaces=false instead of true',
  ],
  [diskFails(), 'Node.longhorn.io storage/worker-1 has the condition Ready=False (DiskFilesystemChanged) in status.diskStatus.disk-1'],
  [({ storage }) => (storage.status = {}), 'Node.longhorn.io storage/worker-1 lost status.diskStatus.disk-1'],
  [
    ({ network }) => (network.status.interfaces[0].mtu = 1500),
    'Links.example.com worker-1-links has status.interfaces[bond0].mtu=1500 instead of 9000',
  ],
  [
    ({ network }) => (network.status.interfaces[0].state = 'down'),
    'Links.example.com worker-1-links has status.interfaces[bond0].state=down',
  ],
  [({ network }) => network.status.interfaces.shift(), 'Links.example.com worker-1-links lost status.interfaces[bond0]'],
  [
    ({ network }) => (network.status.syncStatus = 'InProgress'),
    'Links.example.com worker-1-links has status.syncStatus=InProgress instead of Succeeded',
  ],
  [
    ({ network }) => (network.status.agentVersion = '1.3.9'),
    'Links.example.com worker-1-links has status.agentVersion=1.3.9 instead of 1.4.0',
  ],
  [(first) => delete first.network, 'Node worker-1 no longer has its Links.example.com, unlike its peers'],
  [({ replica }) => (replica.status.state = 'error'), 'Copy.example.com copy-1 on worker-1 has status.state=error'],
  [requests(request('csr-a', 2)), 'CertificateSigningRequest csr-a of worker-1 for kubernetes.io/kubelet-serving is pending'],
  [
    requests(request('csr-a', 2, { conditions: [{ type: 'Denied', status: 'True' }] })),
    'CertificateSigningRequest csr-a of worker-1 for kubernetes.io/kubelet-serving was denied',
  ],
];

for (const [change, message] of FAULTS)
  test(`blocks, and names the node: ${message}`, () => {
    const blocking = judge(change).found.filter(({ outcome }) => outcome === 'blocks');
    assert.equal(
      blocking.map((one) => [one.node, one.message]),
      [['worker-1', message]],
    );
  });

test('the last node is judged by what its peers had before', () => {
  const change: Edit = ({ network }, all) => [all.forEach(reboot), (network.status.interfaces[0].mtu = 1500)];
  assert.is(judge(change).blocking.length, 1);
});

test('a node with a new runtime is judged without a reboot', () => {
  const runtime =
    (version: string): Edit =>
    ({ self }) =>
      (self.status.nodeInfo.containerRuntimeVersion = `containerd://${version}`);
  const change: Edit = (first, all) => [runtime('2.1.0')(first, all), first.self.status.runtimeHandlers.pop()];
  assert.equal(judge(change, { earlier: runtime('1.7.0'), reboots: false }).blocking, ['Node worker-1 lost status.runtimeHandlers[runsc]']);
});

test('the ordinary changes of a reboot do not block', () => {
  const { blocking } = judge(({ self, storage, network, replica }) => {
    self.metadata.annotations['projectcalico.org/IPv4VXLANTunnelAddr'] = '192.168.77.1';
    self.metadata.annotations['example.com/reboot-needed'] = 'false';
    self.metadata.annotations['example.com/last-seen'] = at(9);
    delete self.metadata.annotations['kubeadm.alpha.kubernetes.io/cri-socket'];
    Object.assign(self.status, { images: [{ names: ['app:1'] }], volumesInUse: [] });
    self.status.runtimeHandlers.push({ name: 'kata' });
    Object.assign(storage.status.diskStatus['disk-1'], ready('True', { lastTransitionTime: at(3) }), {
      storageAvailable: 100,
      scheduledReplica: {},
    });
    Object.assign(network.status, { agentVersion: '1.10.0', podCount: 2 });
    network.status.interfaces[1] = { name: 'veth9', state: 'down' };
    replica.status.state = 'stopped';
  });
  assert.equal(blocking, []);
});

test('a value that changes on an untouched peer too does not block', () => {
  assert.equal(judge((_, all) => all.slice(0, 2).map(({ network }) => (network.status.interfaces[0].mtu = 1500))).blocking, []);
});

test('a list that has grown too large to keep has lost no item', () => {
  const many = Array.from({ length: 70 }, (_, index) => ({ name: `veth${index}` }));
  assert.equal(judge(({ network }) => network.status.interfaces.push(...many)).blocking, []);
});

test('a change of an annotation on an untouched node is listed', () => {
  const { blocking, having } = judge(wrongInterface, { reboots: false });
  assert.equal([blocking, having('listed')], [[], [FAULTS[0]![1]]]);
});

test("premortem's own annotations are ignored", () => {
  const earlier = annotate('premortem.dev/state', 'Ready');
  const change: Edit = (first, all) => [
    annotate('premortem.dev/state', 'Failed')(first, all),
    annotate('premortem.dev/b', '1')(first, all),
  ];
  assert.equal(judge(change, { earlier }).found, judge(nothing).found);
});

test('a fault that was there before does not block', () => {
  assert.equal(judge(nothing, { earlier: diskFails() }).blocking, []);
  const pending = request('csr-a', -5);
  assert.equal(judge(requests(request('csr-b', 2)), { earlier: requests(pending) }).blocking, []);
});

test('a signing request does not block once a later one is issued, or if it is of an untouched node', () => {
  const issued = request('csr-b', 3, { certificate: 'LS0t' });
  assert.equal(judge(requests(request('csr-a', 2), issued, request('csr-c', 2, {}, 'worker-2'))).blocking, []);
});

test('a new node is compared with its peers', () => {
  const replaced =
    (edit: (one: Item) => unknown): Edit =>
    (_, all) =>
      edit((all[0] = machine(4)));
  assert.equal(judge(replaced(() => {})).blocking, []);
  const broken = replaced((one) => [wrongInterface(one, []), one.self.status.runtimeHandlers.pop(), delete one.storage]);
  assert.equal(judge(broken).blocking, [
    'Node worker-4 has no Node.longhorn.io, unlike its peers',
    `Node worker-4 has the annotation ${CALICO}=172.17.0.1/16, where its peers have their own addresses`,
    'Node worker-4 lacks status.runtimeHandlers[runsc], which its peers have',
  ]);
});

test('a node that has just been added, and one of another instance type, may differ', () => {
  const added =
    (metadata: Item): Edit =>
    (_, all) => {
      const { self } = machine(4);
      all.push({ self: { ...self, metadata: { ...self.metadata, ...metadata } } });
    };
  assert.is(judge(added({ creationTimestamp: at(5) })).blocking.length, 2);
  assert.equal(judge(added({ creationTimestamp: at(9) })).blocking, []);
  assert.equal(judge(added({ labels: { 'node.kubernetes.io/instance-type': 'small' } })).blocking, []);
});

test('with a snapshot of a released version, only what its own time shows to be new blocks, and the gap is named', () => {
  const options = { isReleased: true };
  const same = judge(nothing, options);
  assert.equal([same.blocking, same.having('listed')], [[], []]);
  assert.match(same.unseen.join(), 'before.json is from an earlier version of collect, which left out the annotations');
  assert.equal(judge(nothing).unseen, []);
  assert.equal(judge(diskFails(), options).blocking, []);
  assert.equal(judge(diskFails({ lastTransitionTime: at(-5) }), options).blocking, []);
  assert.is(judge(diskFails({ lastTransitionTime: at(3) }), options).blocking.length, 1);
  const unlike = judge(wrongInterface, options);
  assert.equal(unlike.blocking, []);
  assert.match(unlike.having('listed').join(), 'where its peers have their own addresses');
});

test('a lost label blocks only if a selector names it or Kubernetes reads it', () => {
  const KERNEL = 'feature.node.kubernetes.io/kernel-config.PREEMPT';
  function outcomeOf(key: string, nodeSelector = {}) {
    const selecting = pod('shop/a', 'worker-2', '');
    selecting.spec.nodeSelector = nodeSelector;
    const earlier: Edit = (first) => [(first.self.metadata.labels[key] = 'true'), (first.pod = selecting)];
    return judge(({ self }) => delete self.metadata.labels[key], { earlier }).found.find(({ aspect }) => aspect === `label ${key}`)!
      .outcome;
  }
  assert.equal(
    [outcomeOf(KERNEL), outcomeOf(KERNEL, { [KERNEL]: 'true' }), outcomeOf('node-role.kubernetes.io/worker')],
    ['unselected', 'blocks', 'blocks'],
  );
});

function run(minutes: number, on: string, phase: string, image = 'report:1') {
  const one = pod(`apps/report-${minutes + 100}`, on, `Job/report-${29_971_400 + minutes}`, {}, image);
  return {
    ...one,
    metadata: { ...one.metadata, creationTimestamp: at(minutes) },
    spec: { ...one.spec, restartPolicy: 'Never' },
    status: { phase },
  };
}

test('runs that fail only on the returned node block', () => {
  const blockingAfter = (former: Item[], ...later: Item[]) =>
    judge((first) => first.runs.push(...later), { earlier: (first) => (first.runs = former) }).blocking;
  const worked = () => [run(-5, 'worker-1', 'Succeeded')];
  const failures = [run(4, 'worker-1', 'Failed'), run(5, 'worker-1', 'Failed')];
  const MESSAGE = 'Job apps/report has had 2 pods in a row fail on worker-1 since that node returned, and none succeed there: report-105';
  assert.equal(blockingAfter(worked(), ...failures), [MESSAGE]);
  assert.equal(blockingAfter([], ...failures, run(6, 'worker-2', 'Succeeded')), [MESSAGE]);
  assert.equal(blockingAfter(worked(), failures[0]), []);
  assert.equal(blockingAfter([], ...failures), []);
  assert.equal(blockingAfter(worked(), ...failures, run(6, 'worker-1', 'Succeeded')), []);
  assert.equal(blockingAfter(worked(), ...failures, run(6, 'worker-2', 'Failed')), []);
  assert.equal(blockingAfter([...worked(), run(-4, 'worker-1', 'Failed')], ...failures), []);
  assert.equal(blockingAfter(worked(), run(4, 'worker-1', 'Failed', 'report:2'), run(5, 'worker-1', 'Failed', 'report:2')), []);
});

test('a warning that client-go throttles blocks until the next one is overdue', () => {
  function isBlocking(count: number, last: number) {
    const event = {
      apiVersion: 'v1',
      kind: 'Event',
      metadata: { name: 'a', namespace: 'default' },
      type: 'Warning',
      reason: 'ContainerGCFailed',
      involvedObject: { kind: 'Node', name: 'worker-1' },
      count,
      firstTimestamp: at(last - 1),
      lastTimestamp: at(last),
    };
    return judge((first) => (first.event = event)).blocking.length > 0;
  }
  assert.equal([isBlocking(25, 5), isBlocking(25, 3.5), isBlocking(5, 5)], [true, false, false]);
});

test.run();
