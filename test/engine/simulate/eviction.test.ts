import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import type { Inventory } from '../../../src/model/inventory.js';
import { startClock } from '../../../src/engine/simulate/engine/clock.js';
import type { Connections } from '../../../src/engine/simulate/connections/connections.js';
import type { StaleEpisode } from '../../../src/engine/simulate/connections/stale-episodes.js';
import { taintDelay, taintingMode } from '../../../src/engine/simulate/nodes/eviction-policy.js';
import { createImpactLedger } from '../../../src/engine/simulate/engine/ledger.js';
import { watchStaleKubelets } from '../../../src/engine/simulate/observe/stale-kubelets.js';
import { impactsOfKind, simulateSmall, web, WEB_SERVICE } from './small.js';
import { of, span, timelineOf } from './timeline.js';
import { long } from '../../long.js';

const test = suite('eviction of many nodes');
const at = { file: 'x', pointer: '/0' };
const inventory = (zones: number, flags?: Record<string, string>): Inventory => ({
  name: 'c',
  at,
  nodes: Array.from({ length: Math.max(1, zones) }, (_, i) => ({ name: `n${i}`, at, ...(zones > 0 && { zone: `z${i}` }) })),
  loadBalancers: [],
  services: [],
  workloads: [],
  webhooks: [],
  certificates: [],
  clients: [],
  believed: [],
  files: [],
  ...(flags && { controlPlane: { at, controllerManager: { flags } } }),
});

/** The policy for nodes that are spread evenly over the inventory's zones. */
function evictionPolicy(cluster: Inventory, total: number) {
  const zone = (notReady: number) => ({ size: total / cluster.nodes.length, notReady: notReady / cluster.nodes.length });
  return {
    state: (notReady: number) => taintingMode(cluster, zone(notReady), [zone(notReady)]),
    turn: (notReady: number) => taintDelay(cluster, zone(notReady), zone(notReady).notReady),
  };
}

test('pods are evicted if few nodes are NotReady, and never if all are', () => {
  const { state } = evictionPolicy(inventory(0), 60);
  assert.is(state(20), 'evicting');
  assert.is(state(60), 'cancelled');
});

test('more than half of a small zone stops evictions, of a large one only slows them', () => {
  assert.is(evictionPolicy(inventory(0), 50).state(30), 'stopped');
  assert.is(evictionPolicy(inventory(0), 51).state(30), 'evicting');
  assert.is(evictionPolicy(inventory(3), 120).state(80), 'stopped', 'three zones of 40');
  assert.is(evictionPolicy(inventory(0), 3).state(2), 'evicting', 'fewer than three are no unhealthy zone');
  assert.is(evictionPolicy(inventory(0, { 'large-cluster-size-threshold': '20' }), 50).state(30), 'evicting');
});

test('one node per zone is tainted every ten seconds, which delays rescheduling when many fail at once', () => {
  assert.equal(evictionPolicy(inventory(0), 60).turn(1), { least: 0, likely: 0, most: 0 });
  assert.equal(evictionPolicy(inventory(0), 60).turn(11), { least: 0, likely: 50_000, most: 100_000 });
  assert.equal(evictionPolicy(inventory(3), 60).turn(6), { least: 0, likely: 0, most: 10_000 });
  assert.equal(evictionPolicy(inventory(0, { 'node-eviction-rate': '1' }), 60).turn(11).most, 10_000);
  const longest = (nodes: number) => {
    const [out] = impactsOfKind(
      simulateSmall({
        workers: [{ name: 'worker', count: 60 }],
        spec: { workloads: [web()], services: [WEB_SERVICE] },
        steps: [
          {
            id: 'r',
            action: 'reboot',
            nodes: Array.from({ length: nodes }, (_, n) => `worker-${n + 1}`),
            mode: 'graceful',
            duration: '20m',
          },
        ],
      }),
      'service-unreachable',
    );
    return [out!.to! / 1000, out!.worst.to! / 1000];
  };
  const [[likely, worst], [later, latest]] = [longest(2), longest(12)] as const;
  assert.equal([later! - likely!, latest! - worst!], [50, 100]);
});

long(test)('no more nodes are tainted while most kubelets are disconnected', () => {
  const balancers =
    '    - { name: api, vendor: generic, mode: pass-through, monitor: none, fronts: kube-apiserver, members: [cp-1, cp-2, cp-3] }';
  const replace = (host: string) => `{ id: ${host}, action: replace, node: ${host}, mode: abrupt, duration: 30s }`;
  const evicted = (steps: string[]) => of(timelineOf({ version: 'v1.8.3', balancers, steps }), 'pod-eviction').map(span);
  // The kernel gives up 933 s after the first unanswered heartbeat, 5 s after the stop.
  assert.equal(evicted([replace('cp-1'), '{ id: w, action: wait, duration: 30m }']), [[345, 937.992]]);
  assert.equal(evicted([replace('cp-1'), replace('cp-2'), replace('cp-3'), '{ id: w, action: wait, duration: 30m }']), [[345, 937.992]]);
});

const HAPROXY = `    - { name: api, vendor: haproxy, fronts: kube-apiserver, members: [cp-1, cp-2, cp-3], onMarkedDown: shutdown-sessions,
        monitor: { type: tcp, interval: 2s, fall: 3 } }`;

test('pods are evicted equally soon after a graceful and an abrupt host stop', () => {
  for (const mode of ['graceful', 'abrupt'])
    for (const rest of [[], ['{ id: w, action: wait, duration: 1h }']]) {
      const steps = [`{ id: off, action: shutdown, node: cp-1, mode: ${mode}, duration: 30s }`, ...rest];
      assert.equal(of(timelineOf({ balancers: HAPROXY, version: 'v1.29.4', steps }), 'pod-eviction').map(span), [[345, null]], mode);
    }
});

test('the default toleration of the API server applies to hosts, group nodes and kubelets on stale watches', () => {
  const flags = (text: string) => `  controlPlane: { apiserver: { flags: { ${text} } } }`;
  const evicted = (
    more: string,
    step: string,
    given: { version?: string; balancers?: string } = { version: 'v1.29.4', balancers: HAPROXY },
  ) =>
    of(timelineOf({ ...given, more, steps: [`{ id: off, ${step} }`, '{ id: w, action: wait, duration: 30m }'] }), 'pod-eviction').map(span);
  const some = 'action: reboot, nodes: { role: worker }, batch: 4, mode: abrupt, duration: 4m';
  const minute = flags('default-unreachable-toleration-seconds: "60"');
  assert.equal(evicted('', some), []);
  assert.equal(evicted(minute, some)[0]?.[0], 105);
  const host = 'action: shutdown, node: cp-1, mode: graceful, duration: 30s';
  assert.equal(evicted('', host), [[345, null]]);
  assert.equal(evicted(minute, host), [[105, null]]);
  assert.equal(evicted(flags('disable-admission-plugins: "NodeRestriction,DefaultTolerationSeconds"'), host), [[45, null]]);
  const noHealthCheck = {
    version: 'v1.8.3',
    balancers:
      '    - { name: api, vendor: generic, mode: pass-through, monitor: none, fronts: kube-apiserver, members: [cp-1, cp-2, cp-3] }',
  };
  const replace = 'action: replace, node: cp-1, mode: abrupt, duration: 30s';
  assert.equal([evicted('', replace, noHealthCheck)[0]?.[0], evicted(minute, replace, noHealthCheck)[0]?.[0]], [345, 105]);
});

test('pods that were moved off before their host stops are not evicted from it', () => {
  const workloads = [
    { name: 'db', namespace: 'shop', kind: 'StatefulSet', replicas: 2, pods: ['w-1', 'w-2'].map((node, i) => ({ name: `db-${i}`, node })) },
  ];
  const spec = {
    workloads,
    dns: {
      provider: 'coredns',
      pods: [
        { name: 'a', node: 'w-2', ip: '10.0.0.1' },
        { name: 'b', node: 'w-3', ip: '10.0.0.2' },
      ],
    },
  };
  const workers = ['w-1', 'w-2', 'w-3'].map((name) => ({ name }));
  const off = { id: 'off', action: 'shutdown', node: 'w-1', mode: 'abrupt' };
  const taint = { id: 'taint', action: 'taint', node: 'w-1', taint: 'maintenance=yes:NoExecute', duration: '1s' };
  assert.equal(impactsOfKind(simulateSmall({ spec, workers, steps: [off] }), 'pod-eviction').length, 1);
  const moved = simulateSmall({ spec, workers, steps: [{ ...taint, wait: '5m' }, off] });
  assert.equal(impactsOfKind(moved, 'pod-eviction'), []);
});

test('a StatefulSet pod that is still terminating when its host stops is not replaced until the host is back', () => {
  const budget = { name: 'db', minAvailable: 2 };
  const workloads = [
    {
      name: 'db',
      namespace: 'shop',
      kind: 'StatefulSet',
      replicas: 2,
      budget,
      pods: ['w-1', 'w-2'].map((node, i) => ({ name: `db-${i}`, node })),
    },
  ];
  const workers = ['w-1', 'w-2', 'w-3'].map((name) => ({ name }));
  const taint = { id: 'taint', action: 'taint', node: 'w-1', taint: 'maintenance=yes:NoExecute', duration: '1s' };
  const short = (action: string, more: object) =>
    impactsOfKind(
      simulateSmall({ spec: { workloads }, workers, steps: [taint, { id: 'off', action, node: 'w-1', mode: 'abrupt', ...more }] }),
      'workload-below-budget',
    ).map(({ to }) => to);
  assert.equal(short('shutdown', {}), [null]);
  const [back] = short('reboot', { duration: '5m' });
  assert.ok(back !== null && back! >= 300_000, String(back));
});

test('nothing is evicted while the API accepts no writes, and the timers restart afterwards', () => {
  const more = '  etcd: { topology: stacked, rejoin: 0s }';
  const off = ['cp-1', 'cp-2'].map((host) => `{ id: ${host}, action: shutdown, node: ${host}, mode: graceful, duration: 30s }`);
  const evicted = (steps: string[]) => of(timelineOf({ balancers: HAPROXY, version: 'v1.29.4', more, steps }), 'pod-eviction').map(span);
  assert.equal(evicted(off), []);
  const back = [...off, '{ id: w, action: wait, duration: 20m }', '{ id: on, action: start, node: cp-2, duration: 1m }'];
  assert.equal(evicted(back), [[1665, null]], '345 s after the quorum is back, 1320 s after the start');
});

long(test)('replacement pods also wait until the API accepts writes', () => {
  const dns = '  dns: { provider: coredns, pods: [{ name: a, node: cp-1, ip: 10.0.0.1 }, { name: b, node: cp-1, ip: 10.0.0.2 }] }';
  const more = `  etcd: { topology: stacked, rejoin: 0s }\n${dns}`;
  const off = ['cp-1', 'cp-2'].map((host) => `{ id: ${host}, action: shutdown, node: ${host}, mode: graceful, duration: 30s }`);
  const back = [...off, '{ id: w, action: wait, duration: 20m }', '{ id: on, action: start, node: cp-2, duration: 1m }'];
  const ends = (steps: string[]) =>
    of(timelineOf({ balancers: HAPROXY, version: 'v1.29.4', more, steps }), 'dns-resolution').map(({ to }) => Math.floor((to ?? 0) / 1000));
  assert.ok(
    ends([off[0]!]).some((to) => to >= 345 && to < 420),
    'grace and toleration, and the start of the new ones',
  );
  const late = Math.max(...ends(back));
  assert.ok(late >= 1665 && late < 1740, String(late));
});

test('taints are removed once all nodes are NotReady', () => {
  const clock = startClock();
  const ledger = createImpactLedger(() => clock.now);
  const episode = (backend: string, weight: number) =>
    ({
      component: 'kubelet',
      backend,
      balancer: 'b',
      at: 0,
      step: backend,
      weight,
      exact: true,
      causes: [],
      client: {},
    }) as unknown as StaleEpisode;
  const episodes = [episode('one', 10)];
  const missed = () => episodes.reduce((sum, { at, weight }) => sum + (clock.now - at >= 45_000 ? weight : 0), 0);
  const of = { keyOf: ({ backend }: StaleEpisode) => backend, classOf: () => ({}) };
  const kubelets = watchStaleKubelets(
    () => ({ episodes: () => episodes }) as unknown as Connections,
    of,
    clock,
    ledger,
    {
      grace: 45_000,
      toleration: 300_000,
      from: () => Number.NEGATIVE_INFINITY,
      update() {},
      observedSince: (began) => began,
      since: (began) => began,
      whenLooking: (what) => what(),
      whenTainting: (what) => what(),
      state: () => evictionPolicy(inventory(0), 60).state(missed()),
      turn: () => ({ least: 0, likely: 0, most: 0 }),
    },
    [],
  );
  const at = (seconds: number, what?: () => void) =>
    clock.schedule(seconds * 1000, 0, () => {
      what?.();
      kubelets.observe();
    });
  at(45);
  at(100, () => episodes.push(episode('rest', 50)));
  at(346);
  at(400, () => episodes.pop());
  at(701);
  while (clock.step());
  const evictions = ledger.close().filter(({ kind }) => kind === 'pod-eviction');
  assert.equal(
    evictions.map(({ key, from }) => [key, from]),
    [['one', 701_000]],
    'tainted again from 400 s on, and tolerated for 300 s',
  );
});

test.run();
