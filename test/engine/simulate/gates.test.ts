import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { timelineOf } from './timeline.js';
import { simulate } from '../../../src/advice/mitigations/simulate.js';
import { pairOf, web } from './small.js';

const test = suite('gates');
const OLD = 'v1.18.6';
const reboot = (more: string) => `{ id: r, action: reboot, node: cp-1, mode: abrupt, duration: 5m, downtime: 2m${more} }`;
const DNS = `  dns: { provider: coredns, pods: [{ name: dns-a, node: cp-1, ip: 10.0.0.1 }, { name: dns-b, node: worker-1, ip: 10.0.0.2 }] }`;
/** The gate that never holds, and when each step begins. */
const gateOutcome = (given: Parameters<typeof timelineOf>[0]) => {
  const { stuck, steps } = timelineOf(given);
  return { stuck, begins: steps.map(({ id, from }) => `${id} ${from / 1000}`) };
};

test('a gate that never holds reports why, and blocks the rest of the plan', () => {
  const { stuck, begins } = gateOutcome({
    steps: [
      '{ id: off, action: shutdown, node: cp-1, mode: graceful, duration: 2m, gate: node-ready }',
      '{ id: next, action: cordon, node: cp-2, duration: 1s }',
    ],
  });
  assert.equal(begins, ['off 0']);
  assert.is(stuck!.step, 'off');
  assert.is(stuck!.gate, 'node-ready');
  assert.is(stuck!.since, 120_000);
  assert.is(stuck!.certainty, 'certain');
  assert.match(stuck!.why, 'cp-1 is down, and no step starts it while the plan waits');
});

test('group nodes that stay down block node-ready', () => {
  const { stuck } = timelineOf({
    steps: ['{ id: off, action: shutdown, nodes: [worker], mode: graceful, duration: 2m, gate: node-ready }'],
  });
  assert.match(stuck!.why, /nodes that off stops are down, and no step starts them while the plan waits/);
});

test('node-ready passes for a node that has just stopped, which is reported', () => {
  const timeline = timelineOf({
    steps: [
      '{ id: off, action: shutdown, node: cp-1, mode: graceful, duration: 10s, gate: node-ready }',
      '{ id: next, action: cordon, node: cp-2, duration: 1s }',
    ],
  });
  assert.is(timeline.stuck, undefined);
  assert.ok(
    timeline.assumptions.some(({ fact, assumed }) => fact.includes('cp-1 is up') && assumed.includes('Ready until its lease expires')),
  );
});

test('etcd-healthy waits for the member to rejoin', () => {
  const { begins } = gateOutcome({
    more: '  etcd: { topology: stacked, rejoin: 90s }',
    steps: [reboot(', gate: etcd-healthy'), '{ id: next, action: cordon, node: cp-2, duration: 1s }'],
  });
  assert.equal(begins, ['r 0', 'next 390']);
});

test('without etcd in the inventory, the etcd-healthy gate passes, which is reported', () => {
  const timeline = timelineOf({ steps: [reboot(', gate: etcd-healthy')] });
  assert.is(timeline.stuck, undefined);
  assert.ok(timeline.assumptions.some(({ fact }) => fact.includes('etcd-healthy gate of r')));
});

test('a gate on all nodes skips removed ones', () => {
  const { stuck } = gateOutcome({
    steps: [
      '{ id: gone, action: remove, node: cp-1, mode: graceful, duration: 1m }',
      '{ id: on, action: gate, gate: [apiserver-ready, node-ready] }',
    ],
  });
  assert.is(stuck, undefined);
});

test('apiserver-ready checks only the API servers of its step', () => {
  const { stuck } = gateOutcome({
    steps: ['{ id: off, action: shutdown, node: cp-1, mode: graceful, duration: 1m, gate: apiserver-ready }'],
  });
  assert.match(stuck!.why, 'kube-apiserver on cp-1 is not serving');
});

test('the endpoints-in-api gate passes long before endpoints-on-nodes if kube-proxy watches are stale', () => {
  const gated = (gate: string) =>
    gateOutcome({ version: OLD, more: DNS, steps: [reboot(`, gate: ${gate}`), '{ id: next, action: cordon, node: cp-2, duration: 1s }'] });
  const [, api] = gated('endpoints-in-api').begins;
  const [, nodes] = gated('endpoints-on-nodes').begins;
  assert.is(api, 'next 315', 'once the pod is back on its host');
  assert.is(nodes, 'next 1800', "once the balancer's keepalive has freed the deaf nodes");
});

test('stale kube-proxy rules pass the gate if they happen to be correct', () => {
  const { begins } = gateOutcome({
    version: OLD,
    more: DNS.replace('node: cp-1', 'node: worker-2'),
    steps: [reboot(', gate: endpoints-on-nodes'), '{ id: next, action: cordon, node: cp-2, duration: 1s }'],
  });
  assert.equal(begins, ['r 0', 'next 300']);
});

test('lb-member-up: a disabled member does not return by itself', () => {
  const disable = '{ id: d, action: lb-member, member: cp-1, operation: disable, duration: 1s }';
  const { stuck } = gateOutcome({ steps: [disable, reboot(', gate: lb-member-up')] });
  assert.match(stuck!.why, 'api does not send connections to cp-1');
  const { stuck: other } = gateOutcome({
    steps: [disable, '{ id: r2, action: reboot, node: cp-2, mode: graceful, duration: 5m, gate: lb-member-up }'],
  });
  assert.is(other, undefined, "another step's gate is about its own member");
});

test('lb-member-up checks the named member, and holds for a backup or standby', () => {
  const api = (more: string) => `    - { name: api, fronts: kube-apiserver, ${more} }`;
  const held = (balancers: string, ...steps: string[]) => gateOutcome({ version: 'v1.30.4', balancers, steps }).stuck?.why;
  const off = api('vendor: haproxy, members: [{ node: cp-1 }, { node: cp-2, state: disabled }, { node: cp-3, state: disabled }]');
  const enable = (member: string) => `{ id: e, action: lb-member, member: ${member}, operation: enable, duration: 1s, gate: lb-member-up }`;
  assert.is(held(off, enable('cp-2')), undefined);
  const backups = api('vendor: haproxy, members: [{ node: cp-1 }, { node: cp-2, backup: true }, { node: cp-3, backup: true }]');
  const roll = '{ id: r, action: reboot, nodes: [cp-1, cp-2, cp-3], batch: 1, mode: graceful, duration: 5m, gate: lb-member-up }';
  assert.is(held(backups, roll), undefined);
  assert.is(held(api('vendor: kube-vip, members: [cp-1, cp-2, cp-3]'), roll), undefined);
});

test('a gate with a custom command is assumed to pass, which is reported', () => {
  const timeline = timelineOf({ steps: [reboot(', gate: { command: ./check.sh }')] });
  assert.is(timeline.stuck, undefined);
  assert.ok(
    timeline.assumptions.some(({ fact, assumed }) => fact === 'the result of the gate of r' && assumed === 'it passes immediately'),
  );
});

test('a gate that waits for pods names their workload', () => {
  const { inventory, plan } = pairOf({
    spec: { workloads: [web({ nodeSelector: { disk: 'ssd' } }, ['cp-1'])] },
    steps: [{ id: 'out', action: 'drain', node: 'cp-1', flags: { ignoreDaemonsets: true }, gate: 'pods-ready' }],
  });
  const nodes = inventory.nodes.map((node) => ({ ...node, labels: { disk: node.name === 'cp-1' ? 'ssd' : 'none' } }));
  assert.is(simulate({ ...inventory, nodes }, plan).stuck?.why, 'a pod of shop/web is not ready');
});

test('a rollout whose new pods are unschedulable keeps the old ones, which is reported', () => {
  const { inventory, plan } = pairOf({
    spec: { workloads: [web({ kind: 'Deployment', spreading: 'required', nodeSelector: { disk: 'ssd' } }, ['cp-1', 'cp-2'])] },
    steps: [{ id: 'roll', action: 'rollout', workload: 'shop/web', gate: 'pods-ready' }],
  });
  const nodes = inventory.nodes.map((node) => ({ ...node, labels: { disk: /^cp-[12]$/.test(node.name) ? 'ssd' : 'none' } }));
  assert.is(simulate({ ...inventory, nodes }, plan).stuck?.why, 'new pods of shop/web do not become Ready, so the old pods remain');
});

test('a gate on workers blocks while the masters are still down', () => {
  const { stuck, counterfactuals } = timelineOf({
    more: '  etcd: { topology: stacked, rejoin: 0s }',
    balancers: '',
    steps: [
      '{ id: off, action: shutdown, nodes: [cp-1, cp-2, cp-3], mode: graceful, duration: 1m }',
      '{ id: workers, action: start, nodes: [worker-1], duration: 5m, gate: node-ready }',
      '{ id: masters, action: start, nodes: [cp-1, cp-2, cp-3], duration: 5m }',
    ],
  });
  assert.equal([stuck!.step, stuck!.gate, stuck!.why], ['workers', 'node-ready', 'the API is unavailable']);
  assert.ok(counterfactuals.find(({ change }) => change === 'run masters before workers')!.helps);
});

test.run();
