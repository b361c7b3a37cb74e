import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { budget, madeBy, nodes, pinned, simulateOnDump, pod, serviceOf } from './dumps.js';
import { impactsOfKind } from './small.js';
import { long } from '../../long.js';

const test = suite('workloads that operators manage');

const flags = { ignoreDaemonsets: true };
const roll = (names: readonly string[], batch: number) => ({
  id: 'roll',
  each: { nodes: names, batch },
  steps: [
    { id: 'drain', action: 'drain', flags },
    { id: 'boot', action: 'reboot', duration: '3m', gate: 'node-ready' },
    { id: 'open', action: 'uncordon', gate: 'pods-ready' },
  ],
});

const WORKERS = ['n1', 'n2', 'n3', 'n4'];

/** Two disks on each of three nodes, as Rook runs them. */
const disks = (owner: Record<string, unknown>, more: Record<string, unknown> = {}) => [
  ...nodes(WORKERS),
  ...[0, 1, 2, 3, 4, 5].flatMap((disk) =>
    pinned(`rook-ceph-osd-${disk}`, WORKERS[Math.floor(disk / 2)]!, 'rook-ceph-osd', 'CephCluster', more),
  ),
  budget('rook-ceph-osd', { app: 'rook-ceph-osd' }, { maxUnavailable: 1 }, owner),
];

long(test)('all OSDs of a drained node may be evicted, and none of the next node until they return', () => {
  const drains = (batch: number, owner = madeBy('CephCluster')) =>
    impactsOfKind(simulateOnDump(disks(owner), [roll(WORKERS, batch)]), 'drain-blocked');
  assert.equal(drains(1), []);
  assert.is(drains(2)[0]?.worst.to, null, 'of two nodes at once one waits for the other, which waits for it');
  assert.is(drains(1, {})[0]?.worst.to, null, 'a budget that no operator follows lets one pod go, not one node');
});

test('OSDs that can run on other nodes are not reported as unavailable', () => {
  const [first, second] = ['n1', 'n2'].map((node) => ({ id: `drain-${node}`, action: 'drain', node, flags }));
  const portable = simulateOnDump(disks(madeBy('CephCluster'), { nodeSelector: undefined }), [
    first!,
    { action: 'wait', duration: '5m' },
    second!,
  ]);
  assert.equal(impactsOfKind(portable, 'drain-blocked'), []);
});

test('the budget allows losing the OSDs of one node, but not of two', () => {
  const below = (...names: string[]) =>
    impactsOfKind(
      simulateOnDump(disks(madeBy('CephCluster')), [{ id: 'boot', action: 'reboot', nodes: names, duration: '3m' }]),
      'workload-below-budget',
    );
  assert.equal(below('n1'), []);
  assert.is(below('n2', 'n3')[0]?.target, 'db/rook-ceph-osd-2', 'who is missing is named, not who comes first');
});

test('no mitigation scales the workload of an operator, and its node agents are not reported', () => {
  const agent = [...nodes(WORKERS), ...pinned('agent-n1', 'n1', 'agent', 'CephCluster')];
  const service = { apiVersion: 'v1', kind: 'Service', metadata: { name: 'mon', namespace: 'db' }, spec: { selector: { app: 'mon' } } };
  const mon = [...nodes(WORKERS), ...pinned('mon-a', 'n1', 'mon', 'CephCluster'), service];
  const drain = { id: 'drain', action: 'drain', nodes: ['n1'], flags };
  assert.equal(simulateOnDump(agent, [drain]).impacts, []);
  const alone = simulateOnDump(mon, [drain]);
  assert.is(impactsOfKind(alone, 'service-unreachable')[0]?.target, 'db/mon');
  assert.not.ok(alone.counterfactuals.some(({ change }) => change.startsWith('scale ')));
  const others = ['n2', 'n3'].flatMap((node) => pinned(`mon-${node}`, node, 'other', 'CephCluster'));
  const guarded = [...mon, ...others, budget('mon', {}, { maxUnavailable: 1 })];
  assert.equal(impactsOfKind(simulateOnDump(guarded, [drain]), 'service-unreachable'), [], 'one of three under one budget is no outage');
});

/** A database whose first pod is the primary, with a budget and a Service for that pod only. */
const database = (kind: string, replicas: number) => {
  const roleOf = (index: number) => ({ app: 'db', role: index === 0 ? 'primary' : 'replica' });
  const pods = WORKERS.slice(0, replicas).map((node, index) => pod(`db-${index}`, node, roleOf(index), madeBy(kind)));
  return [
    ...nodes(WORKERS),
    ...pods,
    budget('primary', { role: 'primary' }, { minAvailable: 1 }),
    ...serviceOf('rw', { role: 'primary' }, pods),
  ];
};

test('a budget for the primary blocks its drain until a switchover, which needs a second pod', () => {
  const drain = (...of: Parameters<typeof database>) => impactsOfKind(simulateOnDump(database(...of), [roll(['n1'], 1)]), 'drain-blocked');
  assert.equal(drain('Cluster', 3), [], "CloudNativePG's operator sees to it");
  assert.is(drain('Cluster', 1)[0]?.certainty, 'certain');
  assert.is(drain('StatefulSet', 3)[0]?.certainty, 'possible');
  assert.match(drain('StatefulSet', 3)[0]!.cause.at(-1)!.event, /Budget primary .* blocks eviction of db-0 until another pod/);
  assert.is(drain('StatefulSet', 1)[0]?.certainty, 'certain');
});

test('a second budget over all pods makes the API refuse evictions', () => {
  const all = budget('team', { app: 'db' }, { maxUnavailable: 1 });
  const [refused] = impactsOfKind(simulateOnDump([...database('Cluster', 3), all], [roll(['n1', 'n2'], 1)]), 'drain-failed');
  assert.is(refused?.refused, 'team and primary');
});

test('the Service of the primary fails entirely with that pod, and not at all with another', () => {
  const outage = (node: string, items: ReturnType<typeof database> = database('StatefulSet', 3)) =>
    impactsOfKind(simulateOnDump(items, [{ id: 'boot', action: 'reboot', node, mode: 'abrupt', duration: '3m' }]), 'service-unreachable');
  const [hard] = outage('n1');
  // Until the node is NotReady; then another pod becomes the primary.
  assert.equal([hard?.fraction, hard?.to], [1, 45_000]);
  assert.equal(outage('n2'), []);
  const unlisted = database('StatefulSet', 3).filter(({ kind }) => kind !== 'EndpointSlice');
  assert.equal(
    [outage('n1', unlisted)[0]?.fraction, outage('n2', unlisted)],
    [1, []],
    'its endpoints are known from the labels of the pods',
  );
});

test.run();
