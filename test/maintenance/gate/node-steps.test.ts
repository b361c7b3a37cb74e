import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { conditionDifferences } from '../../../src/maintenance/gate/recovery/conditions.js';
import { blocksIfStrict } from '../../../src/maintenance/gate/recovery/difference.js';
import { leaseDifferences } from '../../../src/maintenance/gate/recovery/leases.js';
import { drainedWithoutRestart, leavingNodes, rebootedWithoutDrain } from '../../../src/maintenance/gate/recovery/node-steps.js';
import { nodeDifferences } from '../../../src/maintenance/gate/recovery/nodes.js';
import { at, find } from './cluster.js';
import { compare, named, remove } from './compare.js';
import { CORDONED, checking, created, host, item, NOT_READY, rebooted, replica, started, time } from './states.js';

const test = suite('gate: a step has to complete');

test('a new node has five minutes to join, and none with --strict', () => {
  const joined = (...fields) => checking(nodeDifferences)([], [host('a', NOT_READY, ...fields)]).all[0];
  assert.equal([joined(created(5.1)).outcome, joined(created(5)).outcome, joined().outcome], ['node-joining', 'blocks', 'blocks']);
  assert.ok(blocksIfStrict(joined(created(9))));
});

test('a removal may take 15 minutes, counted from the earlier state if it has no time', () => {
  const tainted = (value?) => ({ 'spec.taints': [{ key: 'ToBeDeletedByClusterAutoscaler', value }] });
  const outcomeAt = (minutes, fields, earlier = {}) =>
    checking(leavingNodes)([host('a', earlier)], [host('a', fields)], { now: { collectedAt: at(minutes) } }).outcome;
  for (const fields of [{ 'metadata.deletionTimestamp': at(100) }, tainted(`${time(100) / 1000}`)])
    assert.equal([outcomeAt(114, fields), outcomeAt(115, fields)], ['node-leaving', 'blocks']);
  assert.equal([outcomeAt(14, tainted()), outcomeAt(15, tainted())], ['node-leaving', 'blocks']);
  const stuck = { 'metadata.deletionTimestamp': at(-60) };
  assert.is(outcomeAt(10, stuck, stuck), 'there-before');
});

const web = (uid, node = 'a', kind?, ...fields) => replica('web-0', node, kind, { 'metadata.uid': uid }, ...fields);

test('a reboot blocks if it has stopped a pod that a drain would have evicted', () => {
  const after = (pod, kind?) => checking(rebootedWithoutDrain)([host('a'), web('1', 'a', kind)], [host('a', rebooted(5)), pod]).text;
  for (const fields of [started(5), { status: { phase: 'Failed', reason: 'Terminated' } }])
    assert.is(after(web('1', 'a', undefined, fields)), 'blocks: Node a was rebooted without a drain');
  assert.is(after(web('2', 'a', undefined, started(6))), '');
  assert.is(after(web('1', 'a', 'DaemonSet', started(5)), 'DaemonSet'), '');
});

test('a drained node that is back without the expected reboot blocks', () => {
  const outcome = (expectsReboots, later, fields = {}) =>
    checking((states) => drainedWithoutRestart({ ...states, expectsReboots }))([host('a'), web('1')], [host('a', fields), later]).outcome;
  const rolledOut = web('2', 'b', undefined, { 'metadata.labels.controller-revision-hash': 'new' });
  assert.is(outcome(true, web('2', 'b')), 'blocks');
  assert.equal(
    [outcome(false, web('2', 'b')), outcome(true, []), outcome(true, rolledOut), outcome(true, web('2', 'b'), CORDONED)],
    Array(4).fill('listed'),
  );
});

test('a node blocks if its ResourceSlices have fewer devices, whatever their names', () => {
  const spec = { driver: 'gpu.example.com', nodeName: 'worker-1', devices: [{ name: 'gpu-0' }, { name: 'gpu-1' }] };
  const blocking = (change) =>
    compare(change, (items) => items.push(item('resource.k8s.io/v1', 'ResourceSlice', 'slice', { spec: structuredClone(spec) }))).blocking;
  const devices = (items) => find(items, 'ResourceSlice', 'slice').spec.devices;
  assert.equal(
    [(items) => remove(items, named('slice')), (items) => devices(items).pop()].flatMap(blocking),
    [0, 1].map((count) => `Node worker-1 has ${count} of 2 devices of gpu.example.com in its ResourceSlices`),
  );
  assert.equal(
    blocking((items) => (devices(items)[0].name = 'gpu-2')),
    [],
  );
});

test('a Lease that went back in time shows a clock that is behind, and an old one of a Ready node suggests that', () => {
  const state = (minutes) => [
    host('a'),
    item('coordination.k8s.io/v1', 'Lease', 'kube-node-lease/a', {
      spec: { holderIdentity: 'a', leaseDurationSeconds: 40, renewTime: at(minutes) },
    }),
  ];
  const text = (minutes) => checking(leaseDifferences)(state(0), state(minutes)).text;
  assert.is(text(-5), 'blocks: Node a has a clock that is 15m behind, according to its Lease');
  assert.match(text(5), /^blocks: .* 5m ago, or the clock of that Ready node is behind$/);
});

test('the conditions that report the progress of a maintenance are no fault', () => {
  for (const type of ['MaintenancePlanned', 'MaintenanceInProgress', 'DrainInProgress', 'Drained']) {
    const state = (status) => [host('a', { 'status.conditions[1]': { type, status } })];
    for (const statuses of [
      ['True', 'False'],
      ['False', 'True'],
    ])
      assert.not.match(checking(nodeDifferences)(...statuses.map(state)).outcome, 'blocks');
  }
  const plan = (status, reason) => [
    item('upgrade.cattle.io/v1', 'Plan', 'up/agents', { 'status.conditions': [{ type: 'Complete', status, reason }] }),
  ];
  const outcome = (reason) =>
    checking((states) => conditionDifferences(states, new Map()))(plan('True', 'Complete'), plan('False', reason)).outcome;
  assert.equal(['SyncJob', 'JobFailed'].map(outcome), ['', 'blocks']);
});

test.run();
