import * as fc from 'fast-check';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { LIKELY_SCENARIO } from '../../../src/engine/simulate/engine/choices.js';
import { simulateRun } from '../../../src/engine/simulate/engine/run.js';
import { SAMPLE } from '../../properties/generate.js';
import { propertyTests } from '../../property.js';
import { impactsOfKind, pairOf, simulateSmall } from './small.js';
import { long } from '../../long.js';

const test = suite('node resources');
const property = propertyTests(test);

const flags = { ignoreDaemonsets: true };
/** A drain, a reboot and an uncordon of one node. */
const patch = (node: string) => [
  { id: `empty-${node}`, action: 'drain', node, flags },
  { id: `boot-${node}`, action: 'reboot', node, mode: 'graceful', duration: '20m' },
  { id: `back-${node}`, action: 'uncordon', node, duration: '1s' },
];
const full = (free: string) => ({ allocatable: { cpu: 8, memory: '16Gi', pods: 110 }, requested: { cpu: 2, memory: free, pods: 9 } });
const search = (more: Record<string, unknown> = {}, nodes = ['worker-1', 'worker-2', 'worker-3'], name = 'search') => ({
  name,
  namespace: 'shop',
  kind: 'Deployment',
  replicas: nodes.length,
  requests: { cpu: '500m', memory: '6Gi' },
  pods: nodes.map((node, index) => ({ name: `${name}-${index + 1}`, node, ip: `10.244.${index}.9`, ready: true })),
  ...more,
});
const about = (assumptions: readonly { readonly fact: string }[]) => assumptions.filter(({ fact }) => /have capacity/.test(fact)).length;

test('a pod that fits on no other node stays Pending until its node returns', () => {
  const timeline = simulateSmall({
    workers: [{ name: 'worker', count: 3, ...full('14Gi') }],
    spec: { workloads: [search()] },
    steps: patch('worker-1'),
  });
  const [pending, ...others] = impactsOfKind(timeline, 'pods-pending');
  assert.is(others.length, 0);
  assert.is(pending!.target, 'shop/search');
  assert.is(pending!.certainty, 'certain');
  assert.is(pending!.fraction, 1 / 3);
  assert.ok(pending!.from < 60_000 && pending!.to! >= 20 * 60_000);
  assert.match(pending!.cause[1]!.event, /requests 6 GiB of memory, but no eligible node has more than 2 GiB left/);
  assert.match(pending!.cause[1]!.place.pointer, /workloads\/0\/requests$/);
  assert.is(about(timeline.assumptions), 0);
});

long(test)('added nodes take unschedulable pods until they are removed', () => {
  const of = (...more: Record<string, unknown>[]) =>
    simulateSmall({
      workers: [{ name: 'worker', count: 3, ...full('14Gi') }],
      spec: { workloads: [search({ budget: { minAvailable: 2 } })] },
      steps: [
        { id: 'new', action: 'add', nodes: ['new-1', 'new-2', 'new-3'] },
        { id: 'close', action: 'cordon', nodes: 'worker-*' },
        { id: 'old', action: 'drain', nodes: 'worker-*', flags },
        { id: 'gone', action: 'remove', nodes: 'worker-*', mode: 'graceful' },
        ...more,
      ],
    });
  const exchanged = of();
  assert.is(exchanged.stuck, undefined);
  assert.equal(impactsOfKind(exchanged, 'pods-pending'), []);
  assert.equal(impactsOfKind(exchanged, 'service-unreachable'), []);
  const [added] = exchanged.steps;
  assert.equal([added!.nodes, added!.nodeCount], [['new-1', 'new-2', 'new-3'], 3]);
  // The pods are assumed to be on the remaining added nodes, until the last one is removed.
  assert.equal(impactsOfKind(of({ action: 'drain', node: 'new-1', flags }), 'pods-pending'), []);
  assert.is(of({ id: 'back', action: 'drain', nodes: ['new-1', 'new-2', 'new-3'], flags }).stuck?.step, 'back');
  assert.ok(impactsOfKind(of({ action: 'remove', nodes: ['new-1', 'new-2', 'new-3'] }), 'pods-pending').length > 0);
});

test('unknown capacity is an assumption, and sufficient capacity is not reported', () => {
  const of = (worker: Record<string, unknown>) =>
    simulateSmall({ workers: [{ name: 'worker', count: 3, ...worker }], spec: { workloads: [search()] }, steps: patch('worker-1') });
  for (const worker of [full('8Gi'), {}]) assert.is(impactsOfKind(of(worker), 'pods-pending').length, 0);
  assert.is(about(of(full('8Gi')).assumptions), 0);
  assert.is(about(of({}).assumptions), 1);
});

test('a budget blocks the next drain while a replacement lacks resources', () => {
  const timeline = simulateSmall({
    workers: [{ name: 'worker', count: 3, ...full('14Gi') }],
    spec: { workloads: [search({ budget: { minAvailable: 2 } })] },
    steps: [
      { id: 'first', action: 'drain', node: 'worker-1', flags },
      { id: 'second', action: 'drain', node: 'worker-2', flags },
    ],
  });
  assert.is(timeline.stuck?.step, 'second');
});

test('pods with maxSkew 1 return to the drained node, whatever their number', () => {
  const pods = [1, 2, 3].flatMap((node) => ['a', 'b'].map((letter) => ({ name: `web-${node}${letter}`, node: `worker-${node}` })));
  const web = { name: 'web', namespace: 'shop', kind: 'Deployment', replicas: 6, budget: { maxUnavailable: 2 }, pods };
  // Tainted nodes would count as domains; nodes without the label do not.
  const tier = { tier: 'web' };
  const of = (more: Record<string, unknown>, steps: Record<string, unknown>[]) =>
    simulateSmall({
      masters: { labels: {} },
      workers: [{ name: 'worker', count: 3, labels: tier }],
      spec: { workloads: [{ ...web, nodeSelector: tier, ...more }] },
      steps,
    });
  const turn = [
    { id: 'empty', action: 'drain', flags },
    { id: 'back', action: 'uncordon', duration: '1s' },
  ];
  const rolled = [{ id: 'all', each: { role: 'worker', batch: 1 }, steps: turn }];
  assert.is(of({ nodeSkew: 1 }, rolled).stuck, undefined);
  // Cordoned nodes count, so the first pods wait for theirs and block the next drain.
  const left = ['worker-1', 'worker-2'].map((node) => ({ id: `empty-${node}`, action: 'drain', node, flags }));
  assert.is(of({ nodeSkew: 1 }, left).stuck?.step, 'empty-worker-2');
  assert.is(of({ nodeSkew: 3 }, left.slice(0, 1)).stuck, undefined);
});

test('extended resources and the pod limit count like memory', () => {
  const of = (workers: Record<string, unknown>[], requests: Record<string, unknown>) =>
    impactsOfKind(simulateSmall({ workers, spec: { workloads: [search({ requests }, ['a'])] }, steps: patch('a') }), 'pods-pending')[0]
      ?.cause[1]!.event;
  const gpu = { cpu: 8, memory: '16Gi', pods: 110, 'nvidia.com/gpu': 1 };
  assert.match(
    of(
      [
        { name: 'a', allocatable: gpu },
        { name: 'b', ...full('1Gi') },
      ],
      { 'nvidia.com/gpu': 1 },
    ) ?? '',
    /requests 1 nvidia.com\/gpu, but no eligible node has any left/,
  );
  const crowded = { allocatable: { cpu: 8, memory: '16Gi', pods: 10 }, requested: { pods: 10 } };
  assert.match(
    of(
      [
        { name: 'a', ...crowded },
        { name: 'b', ...crowded },
      ],
      {},
    ) ?? '',
    /requests 1 pod,/,
  );
});

test('DNS pods preempt lower-priority pods on full nodes', () => {
  const timeline = simulateSmall({
    workers: [{ name: 'worker', count: 3, ...full('16Gi') }],
    spec: {
      workloads: [
        search(),
        { name: 'coredns', namespace: 'kube-system', kind: 'Deployment', replicas: 2, requests: { cpu: '100m', memory: '70Mi' } },
      ],
      dns: {
        provider: 'coredns',
        workload: 'kube-system/Deployment/coredns',
        tolerations: [],
        pods: ['worker-1', 'worker-2'].map((node, index) => ({ name: `coredns-${index}`, node, ip: `10.244.${index}.2`, ready: true })),
      },
    },
    steps: patch('worker-1'),
  });
  assert.equal(
    impactsOfKind(timeline, 'pods-pending').map(({ target, certainty, to }) => [target, certainty, to !== null]),
    [
      ['shop/search', 'certain', true],
      ['workloads with a lower priority than kube-system/Deployment/coredns', 'possible', true],
    ],
  );
});

test('preemption needs victims with enough requests on one node', () => {
  const of = (memory: string) =>
    impactsOfKind(
      simulateSmall({
        workers: [{ name: 'worker', count: 2, ...full('14Gi') }],
        spec: {
          workloads: [search({ priority: 1000 }, ['worker-1'], 'orders'), search({ requests: { memory } }, ['worker-2'], 'reports')],
        },
        steps: [{ id: 'empty', action: 'drain', node: 'worker-1', flags }],
      }),
      'pods-pending',
    ).map(({ target, certainty }) => [target, certainty]);
  assert.equal(of('5Gi'), [['workloads with a lower priority than shop/orders', 'possible']]);
  assert.equal(of('1Gi'), [['shop/orders', 'certain']]);
});

test('a shortage is certain if no packing fits, and possible if it depends on the packing', () => {
  // Two nodes of 6 GiB remain for pods of 3, 3 and 6 GiB. The small pods may each take half a node.
  const pods = ['a-small', 'b-small', 'large'].map((name) =>
    search({ requests: { memory: name === 'large' ? '6Gi' : '3Gi' } }, ['worker-1'], name),
  );
  const of = (free: string) =>
    impactsOfKind(
      simulateSmall({ workers: [{ name: 'worker', count: 3, ...full(free) }], spec: { workloads: pods }, steps: patch('worker-1') }),
      'pods-pending',
    );
  assert.equal([...new Set(of('10Gi').map(({ certainty }) => certainty))], ['possible']);
  assert.equal([...new Set(of('13Gi').map(({ certainty, target }) => `${target} ${certainty}`))].sort()[0], 'shop/large certain');
  assert.is(of('4Gi').length, 0);
});

property('more capacity never delays pods, and node names do not matter', async ({ forAll }) => {
  const waits = (free: readonly number[], asked: readonly number[], names: readonly string[]) => {
    const { inventory, plan } = pairOf({
      workers: names.map((name, index) => ({
        name,
        allocatable: { cpu: 64, memory: '32Gi', pods: 110 },
        requested: { cpu: 1, memory: `${32 - free[index]!}Gi`, pods: 5 },
      })),
      spec: {
        workloads: asked.map((gib, index) => search({ requests: { memory: `${gib}Gi` } }, [names[index % 2]!], `app-${index}`)),
      },
      steps: patch(names[0]!),
    });
    return simulateRun(inventory, plan, LIKELY_SCENARIO).intervals.flatMap(({ kind, target, from, to }) =>
      kind === 'pods-pending' ? [{ target, from, to }] : [],
    );
  };
  const total = (found: ReturnType<typeof waits>) => found.reduce((sum, { from, to }) => sum + (to ?? Number.POSITIVE_INFINITY) - from, 0);
  const gib = (max: number) => fc.integer({ min: 0, max });
  await forAll(
    fc.tuple(fc.tuple(gib(16), gib(16), gib(16)), fc.array(gib(12), { minLength: 1, maxLength: 5 }), gib(12)),
    { ...SAMPLE, minChecked: 10 },
    ([free, asked, more], checked) => {
      const before = waits(free, asked, ['a', 'b', 'c']);
      assert.equal(waits(free, asked, ['x', 'y', 'z']), before);
      assert.ok(
        total(
          waits(
            free.map((one) => one + more),
            asked,
            ['a', 'b', 'c'],
          ),
        ) <= total(before),
      );
      if (before.length > 0) checked();
    },
  );
});

const ZONES = ['a', 'a', 'a', 'b', 'c'].map((zone, index) => ({ name: `w-${zone}${index + 1}`, zone }));
const disk = (more: Record<string, unknown> = {}) =>
  search({ kind: 'StatefulSet', volumes: [{ type: 'zonal' }], ...more }, ['w-a2'], 'redis');

test('a pod with a zonal volume is evicted again in its zone, and is Pending when no node remains there', () => {
  const timeline = simulateSmall({
    workers: ZONES,
    masters: { zone: 'a' },
    spec: { workloads: [disk()] },
    steps: [
      { id: 'empty', action: 'drain', nodes: ['w-a1', 'w-a2', 'w-a3'], batch: 1, flags },
      { id: 'boot', action: 'reboot', nodes: ['w-a1', 'w-a2', 'w-a3'], duration: '20m' },
      { id: 'back', action: 'uncordon', nodes: ['w-a1', 'w-a2', 'w-a3'], duration: '1s' },
    ],
  });
  const [pending, ...others] = impactsOfKind(timeline, 'pods-pending');
  assert.is(others.length, 0);
  assert.is(pending!.certainty, 'certain');
  assert.ok(pending!.to! - pending!.from > 19 * 60_000);
  assert.match(pending!.cause[1]!.event, /has its volume in zone a, where no node is available/);
});

test("only capacity in the zone of a pod's volume counts, and uncordoning the drained node is not advised", () => {
  const size = { allocatable: { cpu: 8, memory: '16Gi', pods: 110 } };
  const timeline = simulateSmall({
    workers: ZONES.map((worker) => ({ ...worker, ...size, requested: { cpu: worker.zone === 'a' ? 6 : 1, memory: '1Gi', pods: 9 } })),
    masters: { zone: 'a' },
    spec: { workloads: [disk({ requests: { cpu: 4 } })] },
    steps: patch('w-a2'),
  });
  const [pending] = impactsOfKind(timeline, 'pods-pending');
  assert.match(pending!.cause[1]!.event, /requests 4 CPU cores, but no eligible node in zone a has more than 2 CPU cores left/);
  assert.not(pending!.cause.some(({ event }) => /still cordoned/.test(event)));
});

test('pods without another feasible node are reported if no replica remains, or as the cause of a Service outage', () => {
  const of = (more: Record<string, unknown>, services: Record<string, unknown>[] = []) =>
    simulateSmall({
      workers: [
        { name: 'gpu', labels: { pool: 'gpu' } },
        { name: 'worker', count: 3, labels: { pool: 'web' } },
      ],
      spec: { workloads: [search({ labels: { app: 'train' }, nodeSelector: { pool: 'gpu' }, ...more }, ['gpu'], 'train')], services },
      steps: patch('gpu'),
    });
  const reason = /requires a node with pool=gpu, and none is available/;
  assert.match(impactsOfKind(of({}), 'pods-pending')[0]!.cause[1]!.event, reason);
  assert.is(impactsOfKind(of({ nodeSelector: {} }), 'pods-pending').length, 0);
  const served = of({}, [{ name: 'train', namespace: 'shop', selector: { app: 'train' } }]);
  assert.is(impactsOfKind(served, 'pods-pending').length, 0);
  assert.ok(impactsOfKind(served, 'service-unreachable')[0]!.cause.some(({ event }) => reason.test(event)));
});

test("the simulation's work does not grow with the number of nodes", () => {
  const events = (count: number) => {
    const { inventory, plan } = pairOf({
      workers: [{ name: 'worker', count, ...full('14Gi') }],
      spec: { workloads: [search()] },
      steps: patch('worker-1'),
    });
    return simulateRun(inventory, plan, LIKELY_SCENARIO).events;
  };
  assert.is(events(100_000), events(60));
});

test('an autoscaler adds a node for pods that do not fit, unless it cannot scale up', () => {
  const scaler = { name: 'cluster-autoscaler', namespace: 'kube-system', kind: 'Deployment', replicas: 1 };
  const timeline = simulateSmall({
    workers: [{ name: 'worker', count: 3, ...full('14Gi') }],
    spec: { workloads: [search(), scaler] },
    steps: patch('worker-1'),
  });
  const [pending] = impactsOfKind(timeline, 'pods-pending');
  assert.is(pending!.to! - pending!.from, 240_000);
  assert.ok(pending!.worst.to! >= 20 * 60_000);
  assert.match(pending!.worst.when ?? '', /whether cluster-autoscaler adds nodes for unschedulable pods: it does not/);
});

test('an autoscaler adds a node if all feasible ones are cordoned, unless it is Pending itself', () => {
  const workers = ['worker-1', 'worker-2'];
  const pending = (home: string) => {
    const spec = {
      workloads: [
        { name: 'search', namespace: 'shop', kind: 'Deployment', replicas: 1, pods: [{ name: 'search-1', node: 'worker-1' }] },
        { name: 'karpenter', namespace: 'kube-system', kind: 'Deployment', replicas: 1, pods: [{ name: 'karpenter-1', node: home }] },
      ],
    };
    const steps = [
      { action: 'cordon', nodes: workers },
      { action: 'drain', nodes: workers, flags: { ignoreDaemonsets: true } },
    ];
    const timeline = simulateSmall({
      workers: [...workers, 'own'].map((name) => ({ name, ...(name === 'own' && { taints: [{ key: 'own', effect: 'NoSchedule' }] }) })),
      spec,
      steps,
    });
    return impactsOfKind(timeline, 'pods-pending').find(({ target }) => target === 'shop/search')!;
  };
  const helped = pending('own');
  assert.is(helped.to! - helped.from, 240_000);
  assert.is(pending('worker-2').to, null, 'it waits itself');
});

test('the total requests of nodes with unlisted pods must fit on the other nodes', () => {
  const of = (batch: number, requested: string, more: Record<string, unknown>[] = []) =>
    impactsOfKind(
      simulateSmall({
        workers: [
          {
            name: 'worker',
            count: 60,
            allocatable: { cpu: 8, memory: '16Gi', pods: 110 },
            requested: { cpu: 2, memory: requested, pods: 30 },
          },
        ],
        spec: { workloads: more },
        steps: [
          {
            id: 'roll',
            each: { nodes: ['worker'], batch },
            steps: [
              { id: 'empty', action: 'drain', flags },
              { id: 'boot', action: 'reboot', mode: 'graceful', duration: '5m' },
              { id: 'back', action: 'uncordon', duration: '1s' },
            ],
          },
        ],
      }),
      'pods-pending',
    );
  // 10 of 60 nodes at a time: 50 have to take what ran on 10.
  const [pending] = of(10, '14Gi');
  assert.is(pending?.target, 'the nodes that empty drains');
  assert.match(pending!.cause[1]!.event, /10 nodes request 140 GiB of memory in total, but the other nodes have 100 GiB left/);
  assert.is(pending!.certainty, 'certain');
  assert.is(of(5, '14Gi').length, 0);
  // DaemonSet requests stay on the node.
  assert.is(of(10, '14Gi', [{ name: 'agent', namespace: 'kube-system', kind: 'DaemonSet', requests: { memory: '5Gi' } }]).length, 0);
});

test('smaller batches mitigate a resource shortage', () => {
  const { counterfactuals, impacts } = simulateSmall({
    workers: [{ name: 'worker', count: 4, ...full('10Gi') }],
    spec: {
      workloads: [
        search({ requests: { memory: '6Gi' } }, ['worker-1', 'worker-2'], 'a'),
        search({ requests: { memory: '6Gi' } }, ['worker-1', 'worker-2'], 'b'),
      ],
    },
    steps: [
      {
        id: 'roll',
        each: { nodes: ['worker-1', 'worker-2'], batch: 2 },
        steps: [
          { id: 'empty', action: 'drain', flags },
          { id: 'boot', action: 'reboot', mode: 'graceful', duration: '5m' },
          { id: 'back', action: 'uncordon', duration: '1s' },
        ],
      },
    ],
  });
  assert.ok(impacts.some(({ kind, certainty }) => kind === 'pods-pending' && certainty === 'certain'));
  assert.ok(
    counterfactuals.some(({ change, helps }) => helps && change.startsWith('process one node at a time in roll')),
    JSON.stringify(counterfactuals, null, 1),
  );
});

test('nodes that were left cordoned are reported and uncordoned first, group nodes too', () => {
  const advice = (timeline: ReturnType<typeof simulateSmall>) =>
    timeline.counterfactuals.filter(({ helps }) => helps).map(({ change }) => change);
  const drain = (id: string, ...nodes: string[]) => ({ id, action: 'drain', nodes, flags });
  const closed = simulateSmall({
    workers: [{ name: 'worker', count: 4 }],
    spec: { workloads: [search({ spreading: 'required', budget: { minAvailable: 1 } }, ['worker-1', 'worker-2'])] },
    steps: [
      { id: 'close', action: 'cordon', nodes: ['worker-3', 'worker-4'] },
      drain('first', 'worker-1'),
      { id: 'off', action: 'shutdown', node: 'worker-1' },
      drain('second', 'worker-2'),
    ],
  });
  assert.is(closed.stuck?.step, 'second');
  assert.ok(
    impactsOfKind(closed, 'drain-blocked')[0]!.cause.some(({ event }) => event.startsWith('worker-3 and worker-4 are still cordoned')),
  );
  // The first drain already leaves a pod Pending.
  assert.ok(advice(closed).includes('uncordon the nodes of close before first'), advice(closed).join('; '));

  const full = { allocatable: { cpu: 8, memory: '16Gi', pods: 110 }, requested: { cpu: 2, memory: '10Gi', pods: 30 } };
  const crowded = simulateSmall({
    workers: [{ name: 'worker', count: 6, ...full }],
    steps: [drain('first', 'worker-1', 'worker-2'), drain('second', 'worker-3', 'worker-4')],
  });
  assert.is(impactsOfKind(crowded, 'pods-pending')[0]!.target, 'the nodes that second drains');
  assert.ok(advice(crowded).includes('uncordon the nodes of first before second'), advice(crowded).join('; '));

  // A whole group is drained and then rebooted, so no node can be uncordoned in between.
  const group = simulateSmall({
    workers: [
      { name: 'blue', count: 6, ...full },
      { name: 'green', count: 2, ...full },
    ],
    steps: [
      { ...drain('empty', 'blue'), batch: 2 },
      { id: 'boot', action: 'reboot', nodes: ['blue'], batch: 2, duration: '5m' },
    ],
  });
  assert.is(impactsOfKind(group, 'pods-pending').length, 1);
  assert.not(group.counterfactuals.some(({ change }) => change.startsWith('uncordon each node')));
});

test('nodes of unknown capacity are assumed to lack an extended resource that other nodes list', () => {
  const gpus = (count: number) =>
    impactsOfKind(
      simulateSmall({
        workers: [
          { name: 'worker', count: 3 },
          { name: 'gpu', count, allocatable: { cpu: 64, 'nvidia.com/gpu': 8 } },
        ],
        spec: { workloads: [search({ requests: { cpu: 1, 'nvidia.com/gpu': 8 } }, ['gpu-1', 'gpu-2'])] },
        steps: patch('gpu-1'),
      }),
      'pods-pending',
    ).length;
  assert.is(gpus(2), 1);
  assert.is(gpus(3), 0, 'one has them all to spare');
});

test.run();
