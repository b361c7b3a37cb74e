/** The measuring and judging of the traffic lab, on written records. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { judgeAdvice, judgeDrain, missedTargets, type Verdict } from './judge.js';
import { measure } from './measure.js';
import { type Harm, names, preparationOf, promisedByFix } from './premortem.js';
import { OUTSIDE, type Request } from './records.js';
import { workloadOf } from './workloads.js';

const test = suite('lab: judging traffic');

/** Ten requests a second from -1 s until 60 s. Those in the ranges of seconds fail. */
const traffic = (failing: [number, number][], client = 'w3'): Request[] =>
  Array.from({ length: 610 }, (_, index) => {
    const at = index * 100 - 1000;
    return { workload: 'web', client, at, ms: 0, ok: !failing.some(([from, to]) => at >= from * 1000 && at < to * 1000), detail: '' };
  });

/** The pod's endpoint becomes terminating at 2 s, and vanishes at 10 s. */
function measured(requests: Request[], { withPreStop = [] as string[], stopSeconds = 0 } = {}) {
  const endpoint = { pod: 'web-0', uid: '1', node: 'w1', ready: true, serving: true, terminating: false };
  const events = [
    { at: -1000, workload: 'web', endpoints: [endpoint] },
    { at: 2000, workload: 'web', endpoints: [{ ...endpoint, ready: false, terminating: true }] },
    { at: 10_000, workload: 'web', endpoints: [] },
  ];
  const workloads = [{ ...workloadOf(1), name: 'web', stopSeconds }];
  const round = { node: 'w1', workloads, withPreStop, promised: [], placement: {}, startedAt: '', problems: [], load: 0 };
  return measure({ round: { kind: 'drain', ...round }, requests, events }, 'web');
}

const failing = (from: number, to: number) => measured(traffic([[from, to]]));
const gapOf = (seconds: number | null, more: Partial<Harm> = {}): Harm[] => [
  { target: 'shop/web', result: 'downtime', kind: 'service-unreachable', seconds, ...more },
];

test('the gap is the longest run of failures, and failures before the drain are counted apart', () => {
  const requests = traffic([
    [-1, -0.5],
    [5, 7],
    [20, 25],
  ]);
  const { clients, failedBefore, ...figures } = measured(requests);
  assert.equal(figures, { total: 600, failed: 70, lost: 70, firstFailure: 5, lastFailure: 24.9, gap: 5, stillFailing: false });
  assert.equal(clients, { w3: figures });
  assert.is(failedBefore, 5);
});

test('a request that a retransmission rescues does not shorten the gap', () => {
  const requests = traffic([[5, 9]]).map((row) => (row.at === 8000 ? { ...row, ok: true, ms: 1050 } : row));
  assert.is(measured(requests).gap, 4);
});

test("one client's successes do not hide another client's gap", () => {
  const { gap, stillFailing } = measured([...traffic([]), ...traffic([[30, 60]], 'w1')]);
  assert.equal([gap, stillFailing], [29.9, true]);
});

test('the race excuses only failures at the withdrawal of a pod that exits at once', () => {
  const race = traffic([[2, 3]]);
  assert.equal(judgeDrain([], measured(traffic([]))), ['safe: no request failed']);
  assert.equal(judgeDrain([], measured(race)), ['safe: only the race']);
  for (const measurement of [
    measured(race, { withPreStop: ['web'] }),
    measured(race, { stopSeconds: 3 }),
    failing(2, 4),
    failing(10, 10.5),
  ])
    assert.equal(judgeDrain([], measurement), ['safe: LOST REQUESTS']);
});

test('a note is neither safe nor a predicted outage', () => {
  assert.equal(judgeDrain(gapOf(null, { result: 'safe' }), failing(5, 9)), ['note: lost requests']);
  assert.equal(judgeDrain(gapOf(null, { result: 'safe' }), failing(2, 3)), ['note: no request lost']);
});

test('a gap is right within 3 seconds or a quarter, if the gap ends', () => {
  const verdict = (predicted: number, from: number, to: number) => judgeDrain(gapOf(predicted), failing(from, to))[1];
  assert.equal([verdict(7, 5, 9), verdict(30, 5, 45)], ['gap: right', 'gap: right']);
  assert.equal([verdict(8, 5, 9), verdict(29, 5, 45), verdict(10, 50, 60)], ['gap: WRONG', 'gap: WRONG', 'gap: WRONG']);
});

test('an outage without a length is judged only by whether requests failed', () => {
  assert.equal(judgeDrain(gapOf(null), failing(5, 9)), ['outage: occurred', 'gap: no length predicted']);
  assert.equal(judgeDrain(gapOf(2, { atLeast: true, possible: true }), failing(2, 2.3)), [
    'possible outage: DID NOT OCCUR',
    'gap: no length predicted',
  ]);
});

test('a harm from outside is judged by the client behind the load balancer', () => {
  const harms = gapOf(10, { target: 'shop/web from outside' });
  assert.equal(judgeDrain(harms, measured([...traffic([]), ...traffic([[5, 15]], OUTSIDE)])), ['outage: occurred', 'gap: right']);
  assert.equal(judgeDrain(harms, measured([...traffic([[5, 15]]), ...traffic([], OUTSIDE)])), ['outage: DID NOT OCCUR', 'gap: WRONG']);
});

test('after advice, the race is reported apart from lost requests', () => {
  assert.is(judgeAdvice('preparation', failing(2, 3)), 'preparation: only the race');
  assert.is(judgeAdvice('fix', failing(5, 6)), 'fix: LOST REQUESTS');
});

test('the targets allow one wrong gap and one absent outage in ten, and no lost request', () => {
  const misses = (right: Verdict, count: number, wrong: Verdict) => missedTargets([...Array(count).fill(right), wrong]).length;
  assert.equal([misses('gap: right', 9, 'gap: WRONG'), misses('gap: right', 8, 'gap: WRONG')], [0, 1]);
  assert.equal(
    [misses('outage: occurred', 9, 'outage: DID NOT OCCUR'), misses('outage: occurred', 8, 'possible outage: DID NOT OCCUR')],
    [0, 1],
  );
  for (const wrong of ['safe: LOST REQUESTS', 'preparation: LOST REQUESTS', 'fix: LOST REQUESTS'] as const)
    assert.is(misses('safe: only the race', 99, wrong), 1);
});

test('a target names a workload with or without a suffix', () => {
  assert.equal(
    ['shop/app-1', 'shop/app-1 from outside', 'shop/app-10'].map((target) => names(target, 'shop/app-1')),
    [true, true, false],
  );
});

test('advice promises the workloads that a preparation avoids, or that a fix leaves without a harm', () => {
  const preparation = { commands: ['one', 'two'], avoids: ['shop/a'] };
  assert.equal(preparationOf({ nodes: [{ harms: [], preparation }] }), { script: 'one\ntwo\n', promised: ['shop/a'] });
  assert.is(preparationOf({ nodes: [{ harms: [] }] }), undefined);
  const changes = ['shop/a', 'shop/a', 'shop/b'].map((workload) => ({ workload }));
  assert.equal(promisedByFix({ changes, remaining: [{ target: 'shop/b from outside' }] }), ['shop/a']);
  assert.is(promisedByFix({ changes }), undefined);
});

test.run();
