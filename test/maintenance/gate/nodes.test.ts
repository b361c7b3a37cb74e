import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { describeProof } from '../../../src/maintenance/gate/output/phrases.js';
import { isOlderVersion } from '../../../src/maintenance/gate/recovery/node-properties.js';
import { at, find, type Item, node, pod, reboot, unready } from './cluster.js';
import { type Change, compare, named, remove, webPod, young } from './compare.js';

const test = suite('gate: nodes');

const onNode =
  (edit: (node: Item) => unknown, name = 'worker-1'): Change =>
  (items) =>
    edit(find(items, 'Node', name));
const label = (key: string, value?: string) =>
  onNode(({ metadata }) => (value ? (metadata.labels[key] = value) : delete metadata.labels[key]));
const info = (field: string, value: string, name?: string) => onNode(({ status }) => (status.nodeInfo[field] = value), name);
const offer = (resource: string, amount: string) => onNode(({ status }) => (status.allocatable[resource] = amount));
const taints = (...all: string[]) =>
  onNode(({ spec }) => (spec.taints = all.map((taint) => ({ key: taint.split(':')[0], effect: taint.split(':')[1] }))));
const condition = (type: string, status?: string) =>
  onNode((one) => (one.status.conditions = [one.status.conditions[0], ...(status ? [{ type, status }] : [])]));
const address = (type: string, value: string) => onNode(({ status }) => (status.addresses = [{ type, address: value }]));
const nothing: Change = () => {};
const selectsDisk: Change = (items) => [
  label('disk', 'ssd')(items),
  (find(items, 'Deployment', 'web').spec.template.spec.nodeSelector = { disk: 'ssd' }),
];

/** The earlier state, the change, and what is said of worker-1. */
const CASES: [Change, Change, string][] = [
  [selectsDisk, label('disk'), 'blocks: lost the label disk=ssd'],
  [label('disk', 'ssd'), label('disk'), 'unselected: lost the label disk=ssd'],
  [selectsDisk, label('disk', 'hdd'), 'blocks: has the label disk=hdd instead of ssd'],
  [label('image', '1'), label('image', '2'), 'listed: has the label image=2 instead of 1'],
  [
    label('topology.kubernetes.io/zone', 'a'),
    label('topology.kubernetes.io/zone', 'b'),
    'blocks: has the label topology.kubernetes.io/zone=b instead of a',
  ],
  [nothing, label('patched', 'yes'), 'listed: has the new label patched=yes'],
  [
    nothing,
    label('node.kubernetes.io/exclude-from-external-load-balancers', 'x'),
    'blocks: has the new label node.kubernetes.io/exclude-from-external-load-balancers=x',
  ],
  [taints('gpu:NoSchedule'), taints(), 'blocks: lost the taint gpu:NoSchedule'],
  [taints('cni/agent-not-ready:NoSchedule'), taints(), 'listed: lost the taint cni/agent-not-ready:NoSchedule'],
  [nothing, taints('slow:PreferNoSchedule'), 'listed: has the new taint slow:PreferNoSchedule'],
  [nothing, taints('broken:NoExecute'), 'blocks: has the new taint broken:NoExecute'],
  [nothing, offer('memory', '16Gi'), 'blocks: offers 16Gi of memory instead of 32Gi'],
  [nothing, offer('memory', '31Gi'), 'listed: offers 31Gi of memory instead of 32Gi'],
  [nothing, offer('memory', '32768Mi'), ''],
  [nothing, offer('pods', '109'), 'blocks: offers 109 of pods instead of 110'],
  [nothing, offer('cpu', '16'), 'listed: offers 16 of cpu instead of 8'],
  [nothing, info('kubeletVersion', 'v1.33.9'), 'blocks: has kubelet v1.33.9 instead of v1.34.0, which is a downgrade'],
  [nothing, info('kubeletVersion', 'v1.34.10'), 'listed: has kubelet v1.34.10 instead of v1.34.0'],
  [nothing, info('kubeletVersion', 'v1.35.0'), 'blocks: has kubelet v1.35.0 instead of v1.34.0, which is newer than the API server'],
  [nothing, info('kernelVersion', '5.15.0'), 'blocks: has kernel 5.15.0 instead of 6.8.0, which is a downgrade'],
  [info('architecture', 'amd64'), info('architecture', 'arm64'), 'blocks: has the architecture arm64 instead of amd64'],
  [address('InternalIP', '10.0.0.1'), address('InternalIP', '10.0.0.2'), 'blocks: lost its InternalIP 10.0.0.1'],
  [address('ExternalIP', '192.0.2.1'), address('ExternalIP', '192.0.2.2'), 'listed: lost its ExternalIP 192.0.2.1'],
  [condition('KernelDeadlock', 'False'), condition('KernelDeadlock', 'True'), 'blocks: has the condition KernelDeadlock'],
  [nothing, condition('XidEvent', 'True'), 'blocks: has the condition XidEvent'],
  [condition('XidEvent', 'True'), nothing, 'there-before: has the condition XidEvent'],
  [condition('EtcdIsVoter', 'True'), condition('EtcdIsVoter', 'False'), 'blocks: has the condition EtcdIsVoter=False instead of True'],
  [condition('StorageReady', 'True'), condition('StorageReady', 'False'), 'blocks: has the condition StorageReady=False'],
  [
    condition('DiskPressure', 'False'),
    condition('DiskPressure', 'Unknown'),
    'blocks: has the condition DiskPressure=Unknown instead of False',
  ],
  [condition('DiskPressure', 'True'), condition('DiskPressure', 'False'), 'listed: has the condition DiskPressure=False instead of True'],
  [condition('KernelDeadlock', 'False'), condition('KernelDeadlock'), 'listed: no longer reports the condition KernelDeadlock'],
];

for (const [earlier, change, expected] of CASES)
  test(expected || 'the same amount in another unit is no difference', () => {
    const { differences } = compare(change, earlier);
    assert.is(differences.map(({ outcome, message }) => `${outcome}: ${message.replace('Node worker-1 ', '')}`).join('\n'), expected);
  });

test('a taint of a role may be renamed', () => {
  const { blocking, listed } = compare(
    taints('node-role.kubernetes.io/control-plane:NoSchedule'),
    taints('node-role.kubernetes.io/master:NoSchedule'),
  );
  assert.equal([blocking, listed.length], [[], 2]);
});

test('versions are ordered by their numbers, and only within one product', () => {
  const pairs = ['6.8.0-9-generic 6.8.0-45-generic', 'containerd://1.7.9 containerd://1.7.20', 'v1.33.4-eks-99d6cc0 v1.34.0-eks-113cf36'];
  for (const [older, newer] of pairs.map((pair) => pair.split(' ')))
    assert.equal([isOlderVersion(older!, newer!), isOlderVersion(newer!, older!)], [true, false]);
  assert.not(isOlderVersion('containerd://1.7.2', 'docker://20.10.7'));
  assert.not(isOlderVersion('v1.34.0-12ab', 'v1.34.0-98fe'));
});

test('a node that was drained and never restarted is named', () => {
  const drain: Change = (items) => [remove(items, named('web-0')), items.push(young(webPod('web-2', 'worker-2')))];
  assert.match(compare(drain).listed.join(), 'Node worker-1 seems to have been drained, but has not restarted');
  assert.equal(compare((items) => [drain(items), reboot(items, 'worker-1', 5)]).listed, []);
  assert.not.match(compare((items) => [drain(items), info('kubeletVersion', 'v1.34.1')(items)]).listed.join(), 'drained');
  assert.equal(compare(drain, nothing, { next: 'worker-1' }).listed, []);
});

test('a provider ID alone is no sign of an autoscaler', () => {
  const gone: Change = (items) => remove(items, (item) => item.metadata.name === 'worker-3');
  const withId = (id: string) => onNode(({ spec }) => (spec.providerID = id), 'worker-3');
  const isBlocked = (earlier: Change) => compare(gone, earlier).blocking.includes('Node worker-3 is gone, and no node has replaced it');
  const autoscaler = pod('kube-system/cluster-autoscaler', 'worker-2', '', {}, 'registry.k8s.io/autoscaling/cluster-autoscaler:v1.34.0');
  assert.ok(isBlocked(withId('k3s://worker-3')));
  assert.ok(isBlocked(withId('gce://project/zone/worker-3')));
  assert.not(isBlocked((items) => [withId('hcloud://1')(items), items.push(autoscaler)]));
});

test('an API server that went back to an older version blocks', () => {
  assert.ok(compare(info('kubeletVersion', 'v1.33.0', 'worker-2')).blocking.includes('the API server went from v1.34.0 to v1.33.0'));
  assert.ok(compare(info('kubeletVersion', 'v1.34.1', 'worker-2')).listed.includes('the API server went from v1.34.0 to v1.34.1'));
});

function started(name: string, minutes: number, spec: Item = {}) {
  const one = pod(`shop/${name}`, 'worker-1', '');
  Object.assign(one.spec, spec);
  one.metadata.creationTimestamp = at(minutes);
  one.status.containerStatuses[0].state.running.startedAt = at(minutes);
  return one;
}
const CLAIM = { volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }] };
const afterReboot = (...pods: Item[]) => compare((items) => [reboot(items, 'worker-1', 5), items.push(...pods)]);

test('a returned node is proven by new pods on the pod network, and for volumes by those with a claim', () => {
  const proof = (...pods: Item[]) => {
    const { pods: count, withVolumes } = afterReboot(...pods).comparison.returned.get('worker-1')!;
    return [count, withVolumes];
  };
  assert.equal(proof(), [0, 0]);
  assert.equal(proof(started('a', 6, { hostNetwork: true })), [0, 0]);
  assert.equal(proof(started('from-the-previous-boot', 1)), [0, 0]);
  assert.equal(proof(started('a', 6), started('b', 7, CLAIM)), [2, 1]);
  assert.equal(proof({ ...started('finished', 6), status: { phase: 'Succeeded' } }), [1, 0]);
  assert.equal([...compare((items) => items.push(node('worker-4'))).comparison.returned.keys()], ['worker-4']);
});

test('volumes are said to be unproven only where pods have claims', () => {
  const elsewhere = pod('shop/db', 'worker-2', '');
  Object.assign(elsewhere.spec, CLAIM);
  const described = [[], [elsewhere], [started('b', 6, CLAIM)]].map((pods) =>
    describeProof(afterReboot(started('a', 6), ...pods).comparison.returned.get('worker-1')!),
  );
  assert.equal(described, ['proven by 1 pod', 'proven by 1 pod, but not for volumes', 'proven by 2 pods (1 with volumes)']);
});

test('a pod that is starting is waited for until its node is proven for what it needs', () => {
  const job = (spec: Item = {}) => unready(started('job', 9.5, { restartPolicy: 'Never', ...spec }), 'ContainerCreating');
  assert.match(afterReboot(job()).blocking.join(), 'no new pod has yet started there with the pod network');
  assert.equal(afterReboot(job(), started('a', 6)).blocking, []);
  assert.match(afterReboot(job(CLAIM), started('a', 6)).blocking.join(), 'no new pod has yet started there with volumes');
  assert.equal(afterReboot(job(CLAIM), started('a', 6, CLAIM)).blocking, []);
  assert.equal(afterReboot(job({ hostNetwork: true })).blocking, []);
});

test.run();
