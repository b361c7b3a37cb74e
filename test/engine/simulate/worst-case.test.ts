import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { aggregateImpacts } from '../../../src/engine/simulate/results/aggregate.js';
import { type Uncertainty, LIKELY_SCENARIO, type Scenario } from '../../../src/engine/simulate/engine/choices.js';
import type { ImpactInterval } from '../../../src/engine/simulate/engine/ledger.js';
import type { Run } from '../../../src/engine/simulate/engine/run.js';
import { longestOutage } from '../../../src/model/impacts/intervals.js';

const test = suite('worst cases');

const place = (pointer: string) => ({ file: 'plan.yaml', pointer });
const late: Uncertainty = {
  key: 'monitor',
  kind: 'timing',
  options: ['11s', '16s'],
  likely: 1,
  what: 'when the monitor notices',
  place: place('/x'),
};
const slow: Scenario = { picks: new Map([['monitor', 0]]), bias: 'likely' };

function interval(from: number, to: number | null, step: number, more: Partial<ImpactInterval> = {}): ImpactInterval {
  return {
    kind: 'api-unavailable',
    key: 'some',
    class: {},
    nodes: 9,
    exact: true,
    from: from * 1000,
    to: to === null ? null : to * 1000,
    fraction: 1 / 3,
    pinned: false,
    causes: [{ at: 0, event: `step ${step}`, place: place(`/steps/${step}`) }],
    exposure: false,
    ...more,
  };
}
const run = (scenario: Scenario, intervals: readonly ImpactInterval[]): Run => ({
  scenario,
  intervals,
  failureDetections: [],
  asked: [late],
  taken: new Map([[late.key, late.likely], ...scenario.picks]),
  steps: [],
  end: 0,
  events: 0,
  shares: new Map(),
  assumed: [],
});
const impactsOf = (...runs: Run[]) =>
  aggregateImpacts(
    { likely: runs[0]!, runs, uncertainties: new Map([[late.key, late]]), covers: () => true, depends: () => undefined },
    9,
  ).map(({ from, to, worst }) => ({
    shown: [from / 1000, to === null ? null : to / 1000],
    worst: [worst.from / 1000, worst.to === null ? null : worst.to / 1000],
    when: worst.when,
  }));

test('separate outages keep their own worst cases', () => {
  const found = impactsOf(
    run(LIKELY_SCENARIO, [interval(0, 16, 0), interval(200, 216, 2)]),
    run(slow, [interval(0, 20, 0), interval(210, 215, 2)]),
  );
  assert.equal(found, [
    { shown: [0, 16], worst: [0, 20], when: 'when the monitor notices: 11s' },
    { shown: [200, 216], worst: [200, 216], when: undefined },
  ]);
});

test('an outage that the worst run only delays is still the same outage', () => {
  const found = impactsOf(
    run(LIKELY_SCENARIO, [interval(0, 10, 0), interval(100, 110, 2)]),
    run(slow, [interval(0, 10, 0), interval(900, 950, 2)]),
  );
  assert.equal(found[1], { shown: [100, 110], worst: [900, 950], when: 'when the monitor notices: 11s' });
});

test('an interval that occurs only in the worst run is merged into the outage that it overlaps', () => {
  const found = impactsOf(
    run(LIKELY_SCENARIO, [interval(0, 10, 0), interval(100, 110, 2)]),
    run(slow, [interval(0, 10, 0), interval(100, 110, 2), interval(110, null, 4)]),
  );
  assert.equal(found[0]!.worst, [0, 10]);
  assert.equal(found[1], { shown: [100, 110], worst: [100, null], when: 'when the monitor notices: 11s' });
});

test('an unrelated outage of another run is reported separately from the certain one', () => {
  const all = (...runs: Run[]) =>
    aggregateImpacts(
      { likely: runs[0]!, runs, uncertainties: new Map([[late.key, late]]), covers: () => true, depends: () => undefined },
      9,
    ).map(({ from, to, certainty, worst }) => [from / 1000, to! / 1000, certainty, worst.when]);
  const whole = { fraction: 1 };
  const when = 'when the monitor notices: 11s';
  const likely = run(LIKELY_SCENARIO, [interval(0, 300, 0, whole)]);
  assert.equal(all(likely, run(slow, [interval(0, 300, 0, whole), interval(900, 1000, 4, whole)])), [
    [0, 300, 'certain', undefined],
    [900, 1000, 'possible', when],
  ]);
  const brief = all(likely, run(slow, [interval(0, 300, 0, whole), interval(900, 901, 4, whole)]));
  assert.equal(brief, [[0, 300, 'certain', undefined]], 'nobody notices it');
  const touching = all(likely, run(slow, [interval(0, 400, 0, whole), interval(400, 500, 4, whole)]));
  assert.equal(touching, [[0, 300, 'certain', when]], 'it goes on with what is there in any case');
  const other = run(LIKELY_SCENARIO, [interval(0, 300, 0, whole), interval(890, 1000, 4, { key: 'all', fraction: 1 })]);
  assert.is(all(other, run(slow, [interval(0, 300, 0, whole), interval(900, 1000, 4)])).length, 2, 'worse in another lane');
});

test('of two outages on the same node class, the one in every run is certain, and the other is likely', () => {
  const first = interval(0, 300, 0, { fraction: 1 });
  const second = interval(900, 1000, 4, { fraction: 1 });
  const certainties = (...runs: Run[]) =>
    aggregateImpacts(
      { likely: runs[0]!, runs, uncertainties: new Map([[late.key, late]]), covers: () => true, depends: () => undefined },
      9,
    ).map(({ certainty }) => certainty);
  assert.equal(certainties(run(LIKELY_SCENARIO, [first, second]), run(slow, [first])), ['certain', 'likely']);
  const later = interval(1100, 1200, 4, { fraction: 1 });
  assert.equal(
    certainties(run(LIKELY_SCENARIO, [first, second]), run(slow, [first, later])),
    ['certain', 'certain'],
    'the same at another time',
  );
  const other = interval(950, 1200, 2, { fraction: 1 });
  assert.equal(certainties(run(LIKELY_SCENARIO, [first, second]), run(slow, [first, other])), ['certain', 'certain'], 'by another cause');
});

test('an impact that is noticeable only in the worst run is possible', () => {
  const runs = [run(LIKELY_SCENARIO, [interval(0, 20, 0)]), run(slow, [interval(0, 200, 0)])];
  const all = { likely: runs[0]!, runs, uncertainties: new Map([[late.key, late]]), covers: () => true, depends: () => undefined };
  const [impact] = aggregateImpacts(all, 9);
  assert.is(impact!.covered, undefined);
  assert.is(impact!.certainty, 'possible');
  const [short] = aggregateImpacts({ ...all, runs: runs.slice(0, 1) }, 9);
  assert.is(short!.covered, true);
});

test('an impact on less than half a node on average is only possible', () => {
  const certainty = (nodes: number, exact: boolean) => {
    const runs = [run(LIKELY_SCENARIO, [interval(0, 200, 0, { fraction: 1, nodes, exact })])];
    return aggregateImpacts({ likely: runs[0]!, runs, uncertainties: new Map(), covers: () => true, depends: () => undefined }, 9)[0]!
      .certainty;
  };
  assert.is(certainty(0.4, false), 'possible');
  assert.is(certainty(0.6, false), 'certain');
  assert.is(certainty(0, true), 'certain', 'a Service from outside, where no node is counted');
});

test('the condition of a worst case names only the unknowns that matter', () => {
  const other: Uncertainty = { ...late, key: 'other', what: 'something else' };
  const both: Scenario = { picks: new Map([...slow.picks, ['other', 0]]), bias: 'likely' };
  const found = aggregateImpacts(
    {
      likely: run(LIKELY_SCENARIO, []),
      runs: [run(LIKELY_SCENARIO, []), run(slow, [interval(0, 40, 0)]), run(both, [interval(0, 40, 0), interval(100, 140, 2)])],
      uncertainties: new Map([
        [late.key, late],
        [other.key, other],
      ]),
      covers: () => true,
      depends: () => undefined,
    },
    9,
  );
  assert.equal(
    found.map(({ worst }) => worst.when),
    ['when the monitor notices: 11s', 'when the monitor notices: 11s; something else: 11s'],
  );
});

test('outages with the same cause are the same outage, even if they end differently', () => {
  const end = { at: 0, event: 'the keepalive ends it', place: place('/keepalive') };
  const ended = interval(100, 110, 2);
  const found = impactsOf(
    run(LIKELY_SCENARIO, [interval(95, 96, 0), { ...ended, endedBy: end.event, causes: [...ended.causes, end] }]),
    run(slow, [interval(95, null, 2)]),
  );
  assert.equal(found[0]!.worst, [95, 96]);
  assert.equal(found[1]!.worst, [95, null]);
});

test('the longest outage joins adjacent intervals only within one node class', () => {
  const impact = (name: string, from: number, to: number | null) =>
    ({ class: { kubeProxyBackend: name }, worst: { from, to, fraction: 1 } }) as unknown as Parameters<typeof longestOutage>[0][number];
  assert.is(longestOutage([impact('a', 0, 10), impact('a', 10, 30), impact('b', 30, 35), impact('a', 40, 60)]), 30);
  assert.is(longestOutage([impact('a', 0, 10), impact('b', 5, null)]), null);
  assert.is(longestOutage([]), 0);
});

test.run();
