/** With `--strict-reconfig-check`, etcd rejects membership changes that lose quorum, and new members while one is down. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { of, timelineOf } from './timeline.js';

const test = suite('etcd membership changes that are refused');
const off = '{ id: off, action: shutdown, node: cp-1, mode: graceful, duration: 1m }';
const member = (operation: string, node: string) =>
  `{ id: ${operation}, action: etcd-member, operation: ${operation}, node: ${node}, duration: 10s }`;
const simulateSteps = (steps: readonly string[], masters = 3, version = '3.5.21') =>
  timelineOf({ masters, balancers: '', more: `  etcd: { topology: stacked, version: ${version} }`, steps });

test('etcd refuses to remove a running member that the quorum needs, which blocks the plan without an outage', () => {
  const timeline = simulateSteps([off, member('remove', 'cp-2'), '{ id: next, action: wait, duration: 1m }']);
  assert.is(timeline.stuck?.step, 'remove');
  assert.is(timeline.stuck?.why, 'etcd refuses to remove member cp-2 while cp-1 is down: it would lose quorum');
  assert.equal(of(timeline, 'etcd-no-quorum'), []);
  const two = simulateSteps([off, off.replace('id: off', 'id: off-too').replace('cp-1', 'cp-2'), member('remove', 'cp-3')], 5);
  assert.match(two.stuck?.why ?? '', 'while cp-1 and cp-2 are down');
});

test('etcd refuses to remove its last member', () => {
  const steps = ['cp-1', 'cp-2', 'cp-3'].map((node) => member('remove', node).replace('id: remove', `id: remove-${node}`));
  assert.is(simulateSteps(steps).stuck?.why, 'etcd refuses to remove member cp-3: it is the last voting member');
});

test('etcd allows a removal if the removed member is down, or enough members remain', () => {
  assert.is(simulateSteps([off, member('remove', 'cp-1')]).stuck, undefined);
  assert.is(simulateSteps([off, member('remove', 'cp-2')], 5).stuck, undefined);
});

test('etcd allows the removal once the other member is back', () => {
  const reboot = '{ id: off, action: reboot, node: cp-1, mode: graceful, duration: 3m }';
  const timeline = simulateSteps([reboot, member('remove', 'cp-2')]);
  assert.is(timeline.stuck, undefined);
  assert.equal(of(timeline, 'etcd-no-quorum'), []);
});

test('before 3.5.30, etcd refuses a new member while one is down', () => {
  const steps = [member('remove', 'cp-3'), off, member('add', 'cp-3')];
  assert.is(simulateSteps(steps, 5).stuck?.why, 'etcd 3.5.21 rejects new members while cp-1 is down');
  assert.is(simulateSteps(steps, 5, '3.5.30').stuck, undefined);
});

test('older etcd and kubeadm releases refuse a control-plane join while a member is down', () => {
  const join = '{ id: join, action: add, node: cp-4, role: control-plane, duration: 5m }';
  const why = (version: string, etcd: string, ...steps: string[]) =>
    timelineOf({ version, balancers: '', more: `  etcd: { topology: stacked, version: ${etcd} }`, steps }).stuck?.why;
  const away = 'while cp-1 is an etcd member and does not respond';
  assert.is(why('v1.30.4', '3.5.30', off, join), `kubeadm rejects control-plane joins ${away}`);
  assert.is(why('v1.35.5', '3.6.6', off, join), `etcd 3.6.6 rejects new members ${away}`);
  assert.is(why('v1.35.5', '3.6.11', off, join), undefined);
  assert.is(why('v1.30.4', '3.5.30', off, member('remove', 'cp-1'), join), undefined);
});

test('if the etcd version is unknown, accepting a join while a member is down is reported as an assumption', () => {
  const join = '{ id: join, action: add, node: cp-4, role: control-plane, duration: 5m }';
  const facts = (...steps: string[]) =>
    timelineOf({ version: 'v1.35.5', balancers: '', more: '  etcd: { topology: stacked }', steps }).assumptions.map(({ fact }) => fact);
  const asked = 'whether etcd accepts cp-4 while another member is down';
  assert.ok(facts(off, join).includes(asked));
  assert.not(facts(join).includes(asked));
});

test.run();
