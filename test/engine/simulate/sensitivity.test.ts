import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import type { ImpactKind } from '../../../src/model/impacts/kinds.js';
import type { Exploration } from '../../../src/engine/simulate/explore/explore.js';
import { type ImpactInterval, impactKeyOf } from '../../../src/engine/simulate/engine/ledger.js';
import { impactsByLane } from '../../../src/engine/simulate/results/aggregate.js';
import { analyzeSensitivity } from '../../../src/engine/simulate/results/sensitivity.js';

const test = suite('sensitivity');

const outageInterval = (kind: ImpactKind): ImpactInterval => ({
  kind,
  key: kind,
  class: {},
  nodes: 9,
  exact: true,
  from: 0,
  to: 600_000,
  fraction: 1,
  pinned: false,
  exposure: false,
  causes: [],
});

/** One run for each shutdown mode. The second has no DNS outage, and the etcd impact does not depend on the mode. */
function explored(besides: readonly ImpactKind[]): Exploration {
  const uncertainty = {
    key: 'mode',
    kind: 'fact',
    options: ['abrupt', 'graceful'],
    likely: 0,
    what: 'mode',
    place: { file: 'plan.yaml', pointer: '' },
  };
  const run = (option: number) => ({
    taken: new Map([['mode', option]]),
    intervals: [...(option === 0 ? [outageInterval('dns-resolution')] : []), ...besides.map(outageInterval)],
  });
  const runs = [run(0), run(1)];
  const hangs = impactKeyOf(outageInterval('dns-resolution'));
  return {
    likely: runs[0],
    runs,
    uncertainties: new Map([['mode', uncertainty]]),
    covers: () => true,
    depends: (lane: string) => new Set(lane === hangs ? ['mode'] : []),
  } as unknown as Exploration;
}

const ranking = (exploration: Exploration) =>
  analyzeSensitivity({ ...exploration, likely: { ...exploration.likely, steps: [] } }, 9, impactsByLane(exploration, 9), { nodes: [] });
const errors = (besides: readonly ImpactKind[]) => ranking(explored(besides))[0]!.values.map(({ error }) => error);

test('a value of an unknown fact makes the plan pass if there is no other error', () => {
  assert.equal(errors([]), [true, false]);
});

test('a value of an unknown fact that leaves another error does not make the plan pass', () => {
  assert.equal(errors(['etcd-no-quorum']), [true, true]);
  const [pivot] = ranking(explored(['etcd-no-quorum']));
  assert.equal(
    pivot!.values.map(({ worst }) => worst),
    [600_000, 0],
    'what differs is still told',
  );
});

test('an unavoidable outage is not an error under any value', () => {
  const sole = explored([]);
  const runs = sole.runs.map((run) => ({ ...run, intervals: run.intervals.map((one) => ({ ...one, alone: true as const })) }));
  const [pivot] = ranking({ ...sole, likely: runs[0]!, runs } as unknown as Exploration);
  assert.equal(
    pivot!.values.map(({ error }) => error),
    [false, false],
  );
});

test('the sensitivity analysis does not merge outages of runs with different timings', () => {
  const place = { file: 'plan.yaml', pointer: '' };
  const uncertainty = (key: string, kind: string) => ({ key, kind, options: ['a', 'b'], likely: 0, what: key, place });
  // All lookups fail first, then some: for 100 s in all, or for 130 s.
  const courses = [
    [0, 80_000, 100_000],
    [10_000, 70_000, 140_000],
  ] as const;
  const run = (leader: number, pace: number) => {
    const [from, turn, to] = courses[pace]!;
    const fails = outageInterval('dns-resolution');
    return {
      taken: new Map([
        ['leader', leader],
        ['pace', pace],
      ]),
      intervals:
        leader === 0
          ? []
          : [
              { ...fails, from, to: turn, fraction: 1 },
              { ...fails, from: turn, to, fraction: 0.5 },
            ],
    };
  };
  const runs = [run(0, 0), run(1, 0), run(0, 1), run(1, 1)];
  const [pivot] = ranking({
    likely: runs[0],
    runs,
    uncertainties: new Map([
      ['leader', uncertainty('leader', 'fact')],
      ['pace', uncertainty('pace', 'timing')],
    ]),
    covers: () => false,
    depends: () => new Set(['leader', 'pace']),
  } as unknown as Exploration);
  assert.equal(
    pivot?.values.map(({ worst }) => worst),
    [0, 130_000],
  );
});

test('unknown facts are ranked by how much their values change the outcome, with endless outages first', () => {
  const place = { file: 'plan.yaml', pointer: '' };
  const uncertainty = (key: string) => ({ key, kind: 'fact', options: ['worse', 'better'], likely: 0, what: key, place });
  const lasting = (kind: ImpactKind, to: number | null): ImpactInterval => ({ ...outageInterval(kind), to });
  /** Each fact sets the length of its own lane under the worse and the better value. 0 is no outage. */
  const lanes: Readonly<Record<string, readonly [ImpactKind, number | null, number]>> = {
    'a little': ['api-unavailable', 660_000, 600_000],
    'for ever': ['node-not-ready', null, 60_000],
    'the verdict': ['dns-resolution', 60_000, 0],
    'a lot': ['pod-eviction', 9_000_000, 600_000],
  };
  const ranked = (keys: readonly string[]) => {
    const run = (answers: ReadonlyMap<string, number>) => ({
      taken: answers,
      intervals: keys.flatMap((key) => {
        const [kind, worse, better] = lanes[key]!;
        const to = answers.get(key) === 0 ? worse : better;
        return to === 0 ? [] : [lasting(kind, to)];
      }),
    });
    const all = keys.map(() => 0);
    const runs = [all, ...keys.map((_, one) => all.map((_, index) => (index === one ? 1 : 0)))].map((answers) =>
      run(new Map(keys.map((key, index) => [key, answers[index]!]))),
    );
    const depends = (lane: string) => new Set(keys.filter((key) => lane === impactKeyOf(outageInterval(lanes[key]![0]))));
    return ranking({
      likely: runs[0],
      runs,
      uncertainties: new Map(keys.map((key) => [key, uncertainty(key)])),
      covers: () => true,
      depends,
    } as unknown as Exploration).map(({ fact }) => fact);
  };
  assert.equal(ranked(['a little', 'for ever', 'a lot']), ['for ever', 'a lot', 'a little']);
  assert.equal(
    ranked(['a lot', 'the verdict']),
    ['a lot', 'the verdict'],
    'the other harm is an error whatever the answer: it turns nothing',
  );
  assert.equal(ranked(['the verdict']), ['the verdict']);
});

test.run();
