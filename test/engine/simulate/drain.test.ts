import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { simulate } from '../../../src/advice/mitigations/simulate.js';
import { matchesSelectorString } from '../../../src/kubernetes/selector.js';
import { impactsOfKind, pairOf, simulateSmall, web, WEB_SERVICE } from './small.js';
import { long } from '../../long.js';

const test = suite('drain');
const drain = (flags: Record<string, unknown>, more: Record<string, unknown> = {}) => ({
  id: 'drain',
  action: 'drain',
  node: 'worker-1',
  flags: { ignoreDaemonsets: true, ...flags },
  ...more,
});

test('a budget that allows no disruptions blocks the plan, and names its workload', () => {
  const timeline = simulateSmall({
    spec: { workloads: [web({ budget: { name: 'web', minAvailable: 2 } })] },
    steps: [drain({}), { id: 'reboot', action: 'reboot', node: 'worker-1', mode: 'graceful', duration: '3m' }],
  });
  const blocked = impactsOfKind(timeline, 'drain-blocked')[0]!;
  assert.is(blocked.to, null);
  assert.is(blocked.certainty, 'certain');
  assert.is(blocked.target, 'shop/web');
  assert.match(
    blocked.cause.map(({ event }) => event).join('; '),
    /drains worker-1; the PodDisruptionBudget of shop\/web \(minAvailable 2\) allows no evictions: 2 of 2 pods are ready/,
  );
  assert.is(blocked.cause[1]!.place.pointer, '/0/spec/workloads/0/budget');
  assert.equal(timeline.stuck?.step, 'drain');
  assert.is(timeline.steps.length, 1);
});

test('unknown budgets are an assumption, unless one is known or eviction is disabled', () => {
  const assumed = (flags: Record<string, unknown>, budget?: Record<string, unknown>) =>
    simulateSmall({ spec: { workloads: [web(budget ? { budget } : {})] }, steps: [drain(flags)] }).assumptions.flatMap(
      ({ fact, assumed: value }) => (/Budget/.test(fact) ? [`${fact}: ${value}`] : []),
    );
  assert.equal(assumed({}), ['whether a PodDisruptionBudget blocks the drain: none does']);
  assert.equal([assumed({}, { name: 'web', minAvailable: 1 }), assumed({ disableEviction: true })], [[], []]);
});

test('a budget that selects finished Job pods blocks evictions while one remains', () => {
  const of = (finishedOn: readonly string[], budget: Record<string, unknown> = { maxUnavailable: 1 }) =>
    simulateSmall({ spec: { workloads: [web({ budget: { name: 'web', ...budget, finishedOn } })] }, steps: [drain({})] });
  const held = of(['worker-2']);
  assert.is(held.stuck?.step, 'drain');
  assert.match(impactsOfKind(held, 'drain-blocked')[0]!.cause[1]!.event, /allows no evictions: it also selects completed Job pods/);
  assert.is(of(['worker-1']).stuck, undefined, 'the drain takes it away');
  assert.is(of(['worker-2'], { minAvailable: 1 }).stuck, undefined);
  assert.is(of([], { maxUnavailable: 1, syncFailed: true }).stuck?.step, 'drain', 'nor does one that its controller cannot work out');
});

test('a Pending pod is evicted regardless of its budget', () => {
  const of = (phase: string) => {
    const pods = [
      { name: 'web-1', node: 'worker-1', ready: false, phase },
      { name: 'web-2', node: 'worker-2', ready: true, phase: 'Running' },
    ];
    return simulateSmall({ spec: { workloads: [web({ pods, budget: { minAvailable: 2 } })] }, steps: [drain({})] }).stuck?.step;
  };
  assert.equal([of('Pending'), of('Running')], [undefined, 'drain']);
});

test('a budget counts pods that another budget selects too', () => {
  const steps = [drain({})];
  const of = (others: readonly string[]) =>
    simulateSmall({
      spec: {
        workloads: [
          web({ budget: { name: 'team', minAvailable: 2 } }),
          { ...web({ budget: { name: 'own', minAvailable: 0, others } }, ['worker-3', 'worker-4']), name: 'db', labels: { app: 'db' } },
        ],
      },
      steps,
    });
  assert.is(of(['team']).stuck, undefined, 'four pods are Ready, and two have to stay');
  assert.is(of(['another']).stuck?.step, 'drain');
});

test('a drain waits for a pod that is stuck in Terminating', () => {
  const pods = [{ name: 'web-1', node: 'worker-1', ready: false, overdue: true }];
  const of = (flags: Record<string, unknown>) =>
    simulateSmall({ spec: { workloads: [web({ replicas: 1, pods }, [])] }, steps: [drain({ force: true, ...flags })] });
  const [failed] = impactsOfKind(of({ timeout: '5m' }), 'drain-failed');
  assert.equal([failed?.certainty, failed?.from], ['certain', 300_000]);
  assert.match(failed!.cause[1]!.event, /web-1 is stuck in Terminating past its grace period/);
  assert.match(of({}).stuck!.why, /web-1 is stuck in Terminating/);
  assert.equal(
    [of({ skipWaitForDeleteTimeout: 60 }).stuck, impactsOfKind(of({ skipWaitForDeleteTimeout: 60 }), 'drain-failed')],
    [undefined, []],
  );
});

test('a grace period equal to the timeout makes the drain time out', () => {
  const timeline = simulateSmall({ spec: { workloads: [web({ terminationGracePeriodSeconds: 60 })] }, steps: [drain({ timeout: '60s' })] });
  assert.is(impactsOfKind(timeline, 'drain-failed')[0]?.certainty, 'possible');
});

const CORDONED = { unschedulable: true, taints: [{ key: 'node.kubernetes.io/unschedulable', effect: 'NoSchedule' }] };
const alone = (more: Record<string, unknown> = {}) => ({ workloads: [web(more, ['worker-1'])], services: [WEB_SERVICE] });

test('a node that was cordoned before the plan takes pods only after its uncordon', () => {
  const of = (taints: readonly unknown[] | undefined, ...before: Record<string, unknown>[]) =>
    impactsOfKind(
      simulateSmall({
        workers: [{ name: 'worker-1' }, { name: 'worker-2', ...CORDONED, taints }],
        spec: alone(),
        steps: [...before, drain({}), { action: 'wait', duration: '10m' }],
      }),
      'service-unreachable',
    )[0];
  for (const taints of [CORDONED.taints, undefined]) {
    assert.is(of(taints)!.to, null);
    assert.match(of(taints)!.cause.at(-1)!.event, /worker-2 is still cordoned|cannot be scheduled/);
    assert.ok(of(taints, { action: 'uncordon', node: 'worker-2' })!.to! < 60_000);
  }
});

test('a pod that tolerates cordons may return to the drained node', () => {
  const of = (tolerations: readonly unknown[], count = 3) =>
    impactsOfKind(
      simulateSmall({
        workers: [{ name: 'worker', count }],
        spec: alone({ tolerations }),
        steps: [drain({}), { action: 'reboot', node: 'worker-1', mode: 'graceful', duration: '10m', downtime: '8m' }],
      }),
      'service-unreachable',
    );
  const everything = [{ operator: 'Exists', effect: 'NoSchedule' }];
  const down = (tolerations: readonly unknown[]) =>
    new Set(
      of(tolerations).flatMap(({ cause, certainty }) =>
        cause.some(({ event }) => /goes down with worker-1/.test(event)) ? certainty : [],
      ),
    );
  assert.equal([down([]), down(everything)], [new Set(), new Set(['possible'])]);
  const only = (tolerations: readonly unknown[]) => of(tolerations, 1).some(({ to }) => to === null);
  assert.equal([only([]), only(everything)], [true, false], 'where no other node is left nobody has to uncordon this one');
});

test('a budget uses the replica count after scaling', () => {
  const timeline = (replicas: number) =>
    simulateSmall({
      spec: { workloads: [web({ budget: { name: 'web', maxUnavailable: 1 } })] },
      steps: [
        { id: 'scale', action: 'scale', workload: 'shop/web', replicas, duration: '1m' },
        { ...drain({}), node: undefined, nodes: ['worker-1', 'worker-2'], batch: 2 },
      ],
    });
  assert.equal(impactsOfKind(timeline(1), 'drain-blocked'), [], 'the one pod that is left may go');
  const [held] = impactsOfKind(timeline(3), 'drain-blocked');
  assert.match(held!.cause.map(({ event }) => event).join('; '), /allows no evictions: 2 of 3 pods are ready/);
});

test('a budget counts the pods of every workload that it selects, wherever they run', () => {
  const guards = (least: number, more: Record<string, unknown>) => {
    const { inventory, plan } = pairOf({
      spec: {
        workloads: ['worker-1', 'worker-2', 'worker-3'].map((node) => ({
          name: node,
          kind: 'Pod',
          pods: [{ name: `guard-${node}`, node }],
          ...more,
        })),
      },
      steps: ['worker-1', 'worker-2'].flatMap((node) => [
        { ...drain({ force: true }), id: `drain-${node}`, node },
        { id: `reboot-${node}`, action: 'reboot', node, mode: 'graceful', duration: '3m', gate: 'node-ready' },
      ]),
    });
    const budget = { minAvailable: least, at: inventory.workloads[0]!.at };
    return simulate({ ...inventory, workloads: inventory.workloads.map((workload) => ({ ...workload, budget })) }, plan).stuck?.step;
  };
  assert.is(guards(3, { recreated: true }), 'drain-worker-1');
  assert.is(guards(2, { recreated: true }), undefined);
  assert.is(guards(2, {}), 'drain-worker-2', 'nothing brings the first one back');
});

test('--pod-selector supports every selector form', () => {
  const labels = { app: 'web', tier: 'front' };
  for (const meant of ['app=web', 'app == web,tier', 'app!=db', 'app in (db, web),tier=front', 'app notin (db),!gone', 'gone!=yes'])
    assert.ok(matchesSelectorString(labels, meant), meant);
  for (const other of ['app=db', 'app!=web', 'app in (db, api)', 'app notin (db,web)', '!app', 'gone', 'gone=yes', 'app=web,tier=back'])
    assert.not.ok(matchesSelectorString(labels, other), other);
  const blocked = (podSelector: string) =>
    impactsOfKind(
      simulateSmall({ spec: { workloads: [web({ budget: { minAvailable: 2 } })] }, steps: [drain({ podSelector })] }),
      'drain-blocked',
    ).length;
  assert.equal([blocked('app!=web'), blocked('app!=db')], [0, 1]);
});

test('a drain of a node that is down waits for unconfirmed deletions', () => {
  const timeline = (flags: Record<string, unknown>, more: readonly Record<string, unknown>[] = []) =>
    simulateSmall({
      spec: { workloads: [web()] },
      steps: [{ id: 'off', action: 'shutdown', node: 'worker-1', mode: 'abrupt', duration: '10s' }, ...more, drain(flags)],
    });
  assert.match(timeline({}).stuck?.why ?? '', /worker-1 is down, so its kubelet cannot confirm that its pods have terminated/);
  const [failed] = impactsOfKind(timeline({ timeout: '2m' }), 'drain-failed');
  assert.is(failed!.certainty, 'certain');
  assert.match(failed!.cause.map(({ event }) => event).join('; '), /worker-1 is down.*times out after 2m/);
  const back = timeline({}, [{ id: 'on', action: 'start', node: 'worker-1', duration: '1m' }]);
  assert.is(back.stuck, undefined);
});

test('a budget counts pods on a stopped node until it is NotReady, so another drain evicts too many', () => {
  const taken = (wait: string) =>
    simulateSmall({
      spec: { workloads: [web({ budget: { minAvailable: 2 } }, ['worker-1', 'worker-2', 'worker-3'])] },
      steps: [
        { id: 'off', action: 'shutdown', node: 'worker-1', mode: 'abrupt', duration: '1s' },
        { id: 'wait', action: 'wait', duration: wait },
        drain({ timeout: '10s' }, { node: 'worker-2' }),
      ],
    });
  assert.equal([impactsOfKind(taken('5s'), 'workload-below-budget').length, impactsOfKind(taken('5s'), 'drain-blocked').length], [1, 0]);
  assert.is(impactsOfKind(taken('2m'), 'drain-blocked').length, 1);
});

test('a budget blocks evictions if the expected pod count is unknown', () => {
  const timeline = (kind: string, budget: Record<string, unknown>) =>
    simulateSmall({ spec: { workloads: [web({ kind, budget })] }, steps: [drain({ force: true })] });
  const blocked = (kind: string, budget: Record<string, unknown>) => impactsOfKind(timeline(kind, budget), 'drain-blocked');
  for (const kind of ['Job', 'Pod']) {
    const [held] = blocked(kind, { maxUnavailable: 1 });
    assert.match(
      held!.cause.map(({ event }) => event).join('; '),
      /\(maxUnavailable 1\) allows no evictions: it needs the expected pod count/,
    );
    const helps = timeline(kind, { maxUnavailable: 1 }).counterfactuals.filter((one) => one.helps);
    assert.match(helps.map(({ change }) => change).join('; '), /\(minAvailable 1 instead of maxUnavailable 1\)/);
    assert.is(blocked(kind, { minAvailable: '50%' }).length, 1);
    assert.equal(blocked(kind, { minAvailable: 1 }), []);
  }
  assert.equal(blocked('Deployment', { maxUnavailable: 1 }), []);
});

test('an operator may or may not allow evictions against its budget', () => {
  const timeline = (kind: string) =>
    simulateSmall({ spec: { workloads: [web({ kind, budget: { minAvailable: 2 } })] }, steps: [drain({ timeout: '10m' })] });
  const blocked = (kind: string) => impactsOfKind(timeline(kind), 'drain-blocked').map(({ certainty }) => certainty);
  assert.equal(blocked('InstanceManager'), ['possible']);
  assert.equal(blocked('Deployment'), ['certain']);
  assert.equal(impactsOfKind(timeline('InstanceManager'), 'workload-below-budget'), []);
});

test('after a timeout the plan may continue, which disrupts the pod', () => {
  const timeline = simulateSmall({
    spec: { workloads: [web({ budget: { name: 'web', minAvailable: 2 } })] },
    steps: [drain({ timeout: '10m' }), { id: 'reboot', action: 'reboot', node: 'worker-1', mode: 'abrupt', duration: '3m' }],
  });
  const blocked = impactsOfKind(timeline, 'drain-blocked')[0]!;
  assert.is(blocked.to, 600_000);
  assert.match(blocked.endedBy ?? '', /times out after 10m/);
  assert.is(timeline.stuck?.step, 'drain');
  const [below] = impactsOfKind(timeline, 'workload-below-budget');
  assert.is(below?.certainty, 'possible');
  assert.ok(
    timeline.assumptions.some(({ fact, assumed }) => fact === 'what happens when drain fails' && assumed === 'the plan stops there'),
  );
});

test('a budget serializes evictions, and kubectl retries every 5 s', () => {
  const timeline = simulateSmall({
    spec: { workloads: [web({ budget: { minAvailable: 2 } }, ['worker-1', 'worker-1', 'worker-1'])], services: [WEB_SERVICE] },
    steps: [drain({})],
  });
  assert.is(impactsOfKind(timeline, 'workload-below-budget').length, 0);
  assert.is(impactsOfKind(timeline, 'service-unreachable').length, 0);
  assert.is(timeline.stuck, undefined);
  // Three pods take 15 s each, rounded to the 5 s retries; the last one needs 5 s to terminate.
  const { to } = timeline.steps[0]!;
  assert.ok(to >= 35_000 && to <= 50_000, `${to}`);
  assert.ok(impactsOfKind(timeline, 'drain-blocked').every(({ covered }) => covered));
});

test('--disable-eviction bypasses budgets', () => {
  const timeline = simulateSmall({
    spec: { workloads: [web({ budget: { minAvailable: 2 } })] },
    steps: [drain({ disableEviction: true })],
  });
  assert.is(impactsOfKind(timeline, 'drain-blocked').length, 0);
  assert.is(impactsOfKind(timeline, 'workload-below-budget')[0]?.certainty, 'certain');
});

test('kubectl refuses DaemonSets, emptyDir and bare pods without their flags', () => {
  const blocked = (more: Record<string, unknown>, flags: Record<string, unknown>, others: Record<string, unknown>[] = []) =>
    impactsOfKind(simulateSmall({ spec: { workloads: [web(more), ...others] }, steps: [drain(flags)] }), 'drain-failed');
  const daemon = { name: 'agent', namespace: 'ops', kind: 'DaemonSet' };
  assert.match(blocked({}, { ignoreDaemonsets: false }, [daemon])[0]!.cause[1]!.event, /--ignore-daemonsets/);
  assert.is(blocked({}, {}, [daemon]).length, 0);
  assert.match(blocked({ volumes: [{ type: 'emptyDir' }] }, {})[0]!.cause[1]!.event, /--delete-emptydir-data/);
  assert.is(blocked({ volumes: [{ type: 'emptyDir' }] }, { deleteEmptydirData: true }).length, 0);
  assert.match(blocked({ kind: 'Pod' }, {})[0]!.cause[1]!.event, /--force/);
  assert.is(blocked({ kind: 'Pod' }, { force: true }).length, 0);
  const [both] = blocked({ kind: 'Pod', volumes: [{ type: 'emptyDir' }] }, {});
  assert.equal([both!.asks, both!.from, both!.certainty], ['--delete-emptydir-data and --force', 0, 'certain']);
});

test('a failed drain ends the plan, and a blocked one keeps waiting', () => {
  const steps = [{ id: 'wait', action: 'wait', duration: '3m' }, drain({ timeout: '1m' }, { duration: '5m' })];
  const { stuck } = simulateSmall({ spec: { workloads: [web({ kind: 'Pod' })] }, steps });
  assert.equal([stuck?.step, stuck?.failed, stuck?.since], ['drain', true, 180_000]);
  const late = simulateSmall({ spec: { workloads: [web({ budget: { minAvailable: 2 } })] }, steps: [drain({ timeout: '1m' })] }).stuck;
  assert.equal([late?.failed, late?.since], [true, 60_000]);
  const waits = simulateSmall({ spec: { workloads: [web({ budget: { minAvailable: 2 } })] }, steps: [drain({})] }).stuck;
  assert.equal([waits?.step, waits?.failed], ['drain', undefined]);
});

test('a drain has its default duration if only DNS pods are known', () => {
  const dns = { provider: 'coredns', pods: [{ name: 'coredns-a', node: 'worker-1', ip: '10.244.1.2' }] };
  const lasts = (spec: Record<string, unknown>) => {
    const [{ from, to } = { from: 0, to: 0 }] = simulateSmall({ spec, steps: [drain({})] }).steps;
    return to - from;
  };
  assert.ok(lasts({ dns }) >= 60_000);
  assert.ok(lasts({ dns, workloads: [] }) < 60_000);
});

test('without --ignore-daemonsets a drain may be refused wherever no DaemonSet is listed', () => {
  const failed = (flags: Record<string, unknown>, more: Record<string, unknown> = {}) =>
    impactsOfKind(simulateSmall({ spec: { workloads: [web({})], ...more }, steps: [drain(flags)] }), 'drain-failed');
  const [one] = failed({ ignoreDaemonsets: false });
  assert.equal([one?.certainty, one?.asks, one?.target], ['possible', '--ignore-daemonsets', 'a DaemonSet']);
  assert.equal(failed({}), []);
});

test('a drain step without flags is assumed to use those that kubectl requires', () => {
  const assumedFlags = (...others: Record<string, unknown>[]) => {
    const timeline = simulateSmall({
      spec: { workloads: [web({}), ...others] },
      steps: [{ action: 'drain', node: 'worker-1', duration: '1m' }],
    });
    assert.equal(impactsOfKind(timeline, 'drain-failed'), []);
    return timeline.assumptions.flatMap(({ drainFlag }) => drainFlag ?? []);
  };
  assert.equal(assumedFlags(), []);
  assert.equal(assumedFlags({ name: 'agent', namespace: 'ops', kind: 'DaemonSet' }), ['--ignore-daemonsets']);
});

test('a drain timeout shorter than the termination grace period is a failure, as likely as the slow termination', () => {
  const failed = (flags: Record<string, unknown>, seconds = 1200) =>
    impactsOfKind(
      simulateSmall({ spec: { workloads: [web({ terminationGracePeriodSeconds: seconds })] }, steps: [drain(flags)] }),
      'drain-failed',
    );
  const [one, ...more] = failed({ timeout: '10m' });
  assert.is(more.length, 0);
  assert.equal([one!.certainty, one!.from, one!.target, one!.asks], ['possible', 600_000, 'shop/web', undefined]);
  assert.match(
    one!.cause.map(({ event }) => event).join('; '),
    /pods of shop\/web have a termination grace period of 20m; drain times out after 10m/,
  );
  assert.equal(failed({ timeout: '20m1s' }), []);
  assert.equal(failed({ timeout: '10m', gracePeriod: 30 }), []);
  assert.is(failed({ timeout: '500ms' })[0]?.certainty, 'certain', 'no pod ends that soon');
});

test('a drain of a node that is known to have no pods takes no time', () => {
  const workers = [{ name: 'worker-1' }, { name: 'worker-2' }];
  assert.is(
    simulateSmall({ workers, spec: { workloads: [web({}, ['worker-2'])] }, steps: [drain({}, { node: 'cp-1' })] }).duration.most,
    0,
  );
  assert.ok(simulateSmall({ workers, steps: [drain({}, { node: 'cp-1' })] }).duration.likely >= 60_000, 'nobody listed any pod');
});

test('a failed drain is mitigated by a required flag that loses nothing, or a timeout above the grace period', () => {
  const helps = (more: Record<string, unknown>, flags: Record<string, unknown>) =>
    simulateSmall({ spec: { workloads: [web(more)] }, steps: [drain(flags)] })
      .counterfactuals.filter((one) => one.helps)
      .map(({ change }) => change);
  assert.equal(helps({ kind: 'Pod' }, {}), [], 'only its owner may give up a pod without a controller');
  assert.equal(helps({ kind: 'DaemonSet' }, { ignoreDaemonsets: false }), ['use --ignore-daemonsets for drain']);
  assert.equal(helps({ volumes: [{ type: 'emptyDir' }] }, {}), [], 'nothing shows that the volume is disposable');
  assert.equal(helps({ terminationGracePeriodSeconds: 1200 }, { timeout: '10m' }), ['use --timeout=21m for drain']);
});

test('a blocked drain is reported even if its timeout is short', () => {
  const [blocked] = impactsOfKind(
    simulateSmall({ spec: { workloads: [web({ budget: { minAvailable: 2 } })] }, steps: [drain({ timeout: '3s' })] }),
    'drain-blocked',
  );
  assert.equal([blocked?.covered, blocked?.certainty], [undefined, 'certain']);
});

test('a pod that is not Ready blocks a budget that is not met, unless its policy lets it go', () => {
  const crashing = (policy: Record<string, unknown>) =>
    impactsOfKind(
      simulateSmall({
        spec: {
          workloads: [
            web({
              budget: { minAvailable: 2, ...policy },
              pods: [
                { name: 'web-1', node: 'worker-1', ready: false },
                { name: 'web-2', node: 'worker-2' },
              ],
            }),
          ],
        },
        steps: [drain({})],
      }),
      'drain-blocked',
    );
  assert.is(crashing({})[0]?.to, null);
  assert.is(crashing({ unhealthyPodEvictionPolicy: 'AlwaysAllow' }).length, 0);
});

test('each pod on a node has its own grace period', () => {
  const [short, long] = [5, 60].map((seconds) =>
    web({ name: `app-${seconds}`, terminationGracePeriodSeconds: seconds, labels: { app: `app-${seconds}` } }, ['worker-1']),
  );
  const most = (...workloads: unknown[]) => simulateSmall({ spec: { workloads }, steps: [drain({})] }).duration.most;
  assert.is(most(long, short), most(long));
  assert.is(most(short, long), most(long));
  assert.ok(most(short) < most(long));
});

test('a drain may last a whole grace period of 10 minutes, unless --grace-period shortens it', () => {
  const longest = (flags: Record<string, unknown>) =>
    simulateSmall({ spec: { workloads: [web({ terminationGracePeriodSeconds: 600 })] }, steps: [drain(flags)] }).duration.most;
  assert.ok(longest({}) >= 600_000);
  assert.ok(longest({ gracePeriod: 10 }) <= 60_000);
});

test('a drain that is blocked by an earlier cordon names it, and uncordoning mitigates it', () => {
  const workloads = [web({ budget: { minAvailable: 1 }, kind: 'StatefulSet', volumes: [{ type: 'local' }] })];
  const reboot = { action: 'reboot', mode: 'graceful', duration: '4m', gate: 'node-ready' };
  const flags = { ignoreDaemonsets: true };
  const of = (steps: readonly Record<string, unknown>[]) => {
    const { impacts, counterfactuals } = simulateSmall({ spec: { workloads }, steps });
    return {
      why: impacts.flatMap(({ kind, cause }) => (kind === 'drain-blocked' ? cause.map(({ event }) => event) : [])),
      helps: counterfactuals.flatMap(({ change, helps }) => (helps && change.startsWith('uncordon') ? [change] : [])),
    };
  };
  const node = (name: string) => [
    { id: `drain-${name}`, action: 'drain', node: name, flags },
    { ...reboot, id: `reboot-${name}`, node: name },
  ];
  const one = of([...node('worker-1'), ...node('worker-2')]);
  assert.ok(one.why.includes('worker-1 is still cordoned, and a pod of shop/web waits for a node'), one.why.join());
  assert.equal(one.helps, ['uncordon the nodes of drain-worker-1 before drain-worker-2']);
  const turns = of([{ each: { nodes: ['worker-1', 'worker-2'], batch: 1 }, steps: [{ id: 'drain', action: 'drain', flags }, reboot] }]);
  assert.equal(turns.helps, ['uncordon each node of drain before the next one']);
  const back = of([...node('worker-1'), { action: 'uncordon', node: 'worker-1' }, ...node('worker-2')]);
  assert.equal([back.why.filter((event) => event.includes('cordoned')), back.helps], [[], []]);
});

/** DNS on two workers, with required anti-affinity and a budget. */
const DNS = (more: Record<string, unknown> = {}) => ({
  provider: 'coredns',
  lameduck: '5s',
  replicas: 2,
  spreading: 'required',
  budget: { maxUnavailable: 1 },
  pods: [
    { name: 'coredns-0', node: 'worker-1', ip: '10.1.0.2' },
    { name: 'coredns-1', node: 'worker-2', ip: '10.1.1.2' },
  ],
  ...more,
});
const roll = (node: string) => [
  {
    action: 'drain',
    flags: { ignoreDaemonsets: true },
    node,
    duration: '2m',
    gate: ['pods-ready', 'endpoints-on-nodes'],
  },
  {
    action: 'reboot',
    node,
    mode: 'graceful',
    duration: '3m',
    gate: ['node-ready', 'pods-ready'],
  },
  { action: 'uncordon', node, duration: '1s', wait: '1m' },
];
const open = (timeline: ReturnType<typeof simulateSmall>) => timeline.impacts.filter(({ covered }) => covered !== true);

long(test)('a gated node-by-node roll with a budget has no impact, on group nodes too', () => {
  const workers = [{ name: 'worker', count: 4 }];
  const nodes = ['worker-1', 'worker-2', 'worker-3', 'worker-4'];
  assert.equal(
    open(
      simulateSmall({
        version: 'v1.30.9',
        workers,
        spec: { dns: DNS() },
        steps: nodes.flatMap(roll),
      }),
    ),
    [],
  );
  const each = {
    each: { nodes, batch: 1 },
    steps: roll('').map(({ node: _, ...step }) => step),
  };
  assert.equal(
    open(
      simulateSmall({
        version: 'v1.30.9',
        workers,
        spec: { dns: DNS() },
        steps: [each],
      }),
    ),
    [],
  );
});

test('budgets and anti-affinity apply to pods on group nodes', () => {
  const steps = [
    {
      action: 'drain',
      flags: { ignoreDaemonsets: true },
      nodes: ['worker-1', 'worker-2'],
      duration: '2m',
      gate: 'pods-ready',
    },
    { action: 'uncordon', nodes: ['worker-1', 'worker-2'], duration: '1s' },
    {
      id: 'second',
      action: 'drain',
      flags: { ignoreDaemonsets: true },
      nodes: ['worker-3', 'worker-4'],
      duration: '2m',
      gate: 'pods-ready',
    },
  ];
  const below = (dns: Record<string, unknown>) =>
    impactsOfKind(
      simulateSmall({
        version: 'v1.30.9',
        workers: [{ name: 'worker', count: 4 }],
        spec: { dns: DNS(dns) },
        steps,
      }),
      'workload-below-budget',
    );
  assert.is(below({}).length, 0);
});

test('equivalent nodes are simulated together, with an assumption about repeated evictions', () => {
  const rolled = (count: number) =>
    simulateSmall({
      version: 'v1.30.9',
      workers: [{ name: 'worker', count }],
      spec: { dns: DNS() },
      steps: [{ each: { role: 'worker', batch: 1 }, steps: roll('').map(({ node: _, ...step }) => step) }],
    }).assumptions.some(({ fact, assumed }) => fact.startsWith('how often the pods of') && assumed === 'once');
  assert.equal([rolled(8), rolled(2)], [true, false]);
});

long(test)('a reboot disrupts no pods on a drained node, unless it was uncordoned', () => {
  const kept = (steps: Record<string, unknown>[]) =>
    impactsOfKind(
      simulateSmall({
        version: 'v1.30.9',
        workers: [{ name: 'worker', count: 3 }],
        spec: {
          dns: DNS({
            replicas: 1,
            budget: undefined,
            pods: [{ name: 'coredns-0', node: 'worker-1', ip: '10.1.0.2' }],
          }),
        },
        steps: [
          {
            action: 'drain',
            flags: { ignoreDaemonsets: true },
            node: 'worker-1',
            duration: '2m',
            gate: 'pods-ready',
          },
          ...steps,
        ],
      }),
      'dns-resolution',
    ).filter(({ from }) => from > 300_000);
  const drain = {
    action: 'drain',
    flags: { ignoreDaemonsets: true },
    node: 'worker-2',
    duration: '2m',
    gate: 'pods-ready',
    wait: '5m',
  };
  const reboot = {
    action: 'reboot',
    node: 'worker-2',
    mode: 'graceful',
    duration: '3m',
  };
  assert.is(kept([drain, reboot]).length, 0);
  const open = { action: 'uncordon', node: 'worker-2', wait: '5m' };
  assert.is(kept([drain, open, reboot]).filter(({ from }) => from > 900_000).length, 0, 'its pod has moved to worker-3');
  const back = kept([drain, open, { ...drain, node: 'worker-3' }, reboot]).at(-1)!;
  assert.is(back.certainty === 'possible', false, 'worker-2 alone could take it back');
});

test('relaxing a budget before or during a drain allows the eviction', () => {
  const relax = { id: 'relax', action: 'configure', set: { 'workloads/web/budget/minAvailable': 1 }, duration: '10s' };
  const drain = { id: 'drain', action: 'drain', node: 'worker-1', flags: { ignoreDaemonsets: true }, duration: '1m' };
  const blocked = (steps: readonly Record<string, unknown>[]) =>
    simulateSmall({ spec: { workloads: [web({ budget: { minAvailable: 2 } })] }, steps }).impacts.flatMap(({ kind, from, to }) =>
      kind === 'drain-blocked' ? [[from, to]] : [],
    );
  assert.equal(blocked([drain]), [[0, null]]);
  assert.equal(blocked([relax, drain]), []);
  assert.equal(blocked([{ parallel: [drain, { ...relax, duration: '2m' }] }]), [[0, 125_000]], 'kubectl asks again every 5s');
});

test('each node of a drain has the whole timeout', () => {
  const slow = { name: 'slow', namespace: 'shop', kind: 'Deployment', replicas: 6, terminationGracePeriodSeconds: 600 };
  const timeline = simulateSmall({
    spec: { workloads: [slow] },
    steps: [{ id: 'd', action: 'drain', nodes: ['worker'], batch: 1, duration: '8m', flags: { ignoreDaemonsets: true, timeout: '15m' } }],
  });
  assert.equal(impactsOfKind(timeline, 'drain-failed'), []);
});

test('a grace period of a day or more is a safety limit, not the expected termination time', () => {
  const failed = (terminationGracePeriodSeconds: number) =>
    impactsOfKind(
      simulateSmall({
        spec: { workloads: [web({ terminationGracePeriodSeconds })] },
        steps: [{ id: 'd', action: 'drain', node: 'worker-1', flags: { ignoreDaemonsets: true, timeout: '2h' } }],
      }),
      'drain-failed',
    ).length;
  assert.equal([failed(604_800), failed(10_000)], [0, 1]);
});

test.run();
