import { describeDuration } from '../../../model/duration.js';
import type { Inventory } from '../../../model/inventory.js';
import { memoize } from '../../../model/memoize.js';
import type { Plan } from '../../../model/plan.js';
import { type Uncertainty, LIKELY_SCENARIO, type Scenario } from '../engine/choices.js';
import { type Exploration, extraRunLimit } from './explore.js';
import { groupByImpact } from '../engine/ledger.js';
import type { Run } from '../engine/run.js';
import type { SimulationTask } from './work.js';
import { causeSignature } from '../results/worst-case.js';

/** How precisely bisection locates the duration at which a plan's outcome changes, in milliseconds. */
const THRESHOLD_PRECISION = 1000;

/** The simulated scenarios after bisection, with the number of uncertain durations (`ranges`) and whether all were bisected (`turned`). */
export interface BisectedExploration extends Exploration {
  readonly ranges: number;
  readonly turned: boolean;
}

interface DurationSample {
  readonly time: number;
  readonly run: Run;
}

/** A bisection in progress: two values of a duration (`whole`), and the narrower pair between which the outcome changes (`between`). */
interface BisectionRange {
  readonly uncertainty: Uncertainty;
  readonly whole: readonly [DurationSample, DurationSample];
  readonly between: readonly [DurationSample, DurationSample];
}

/**
 * Finds the thresholds in duration ranges. If the outcome differs between two values of a range, it bisects with all else at its likely
 * value, and keeps the runs on both sides. Between thresholds, times shift steadily, so the worst case is at a threshold or an end. It
 * misses changes that cancel out between two values, and those that need two ranges at once.
 */
export function* bisectTimeRanges(base: Exploration, inventory: Inventory, plan: Plan, limit: number): SimulationTask<BisectedExploration> {
  const ranges = base.likely.asked.filter(({ values }) => values !== undefined);
  const rangeCount = [...base.uncertainties.values()].filter(({ values }) => values !== undefined).length;
  if (ranges.length === 0) return { ...base, ranges: rangeCount, turned: rangeCount === 0 };
  let runsLeft = extraRunLimit(limit);
  if (runsLeft < ranges.length * 2) return { ...base, ranges: rangeCount, turned: false };
  const job = (scenario: Scenario) => ({ inventory, plan, scenario });
  const ends = yield ranges.flatMap(({ key, values }) =>
    values!.map((_, option) => job({ ...LIKELY_SCENARIO, picks: new Map([[key, option]]) })),
  );
  let at = 0;
  let open = ranges.flatMap((uncertainty): BisectionRange[] => {
    const points = uncertainty.values!.map((time): DurationSample => ({ time, run: ends[at++]! })).sort((a, b) => a.time - b.time);
    return points.slice(1).map((point, index) => ({ uncertainty, whole: [points[index]!, point], between: [points[index]!, point] }));
  });
  runsLeft -= ends.length;
  const thresholds = new Map<Uncertainty, DurationSample[]>();
  const lanes = new Map<string, Set<string>>();
  for (;;) {
    open = open.flatMap(narrowSegment);
    if (open.length === 0 || runsLeft < open.length) break;
    runsLeft -= open.length;
    const middles = open.map(({ between: [low, high] }) => Math.round((low.time + high.time) / 2));
    const middleRuns = yield open.map(({ uncertainty: { key, values } }, index) =>
      job({ picks: new Map([[key, values!.length]]), times: new Map([[key, middles[index]!]]), bias: 'likely' }),
    );
    open = open.map(({ uncertainty, whole, between: [low, high] }, index) => {
      const middle: DurationSample = { time: middles[index]!, run: middleRuns[index]! };
      return { uncertainty, whole, between: summarizeOutcome(middle.run) === summarizeOutcome(low.run) ? [middle, high] : [low, middle] };
    });
  }

  /** Returns the part of a duration range that is left to bisect. Once a change of outcome is located, the search continues above it. */
  function narrowSegment(segment: BisectionRange): BisectionRange[] {
    const { uncertainty, whole, between } = segment;
    const [low, high] = between;
    if (summarizeOutcome(low.run) === summarizeOutcome(high.run)) return [];
    if (high.time - low.time > THRESHOLD_PRECISION) return [segment];
    thresholds.set(uncertainty, [...(thresholds.get(uncertainty) ?? []), low, high]);
    for (const lane of new Set([...summarizeImpacts(low.run).keys(), ...summarizeImpacts(high.run).keys()]))
      if (summarizeImpacts(low.run).get(lane) !== summarizeImpacts(high.run).get(lane))
        lanes.set(lane, (lanes.get(lane) ?? new Set()).add(uncertainty.key));
    return high === whole[1] ? [] : narrowSegment({ uncertainty, whole: [high, whole[1]], between: [high, whole[1]] });
  }
  return { ...addThresholdRuns(base, thresholds, lanes), ranges: rangeCount, turned: open.length === 0 };
}

/** Summarizes each impact of a run without its times, as the affected fractions and causes, so that runs can be compared. */
const summarizeImpacts = memoize(
  (run: Run): ReadonlyMap<string, string> =>
    new Map(
      [...groupByImpact(run.intervals)].map(([lane, intervals]) => [
        lane,
        intervals.map((interval) => `${interval.fraction} ${causeSignature(interval)}`).join('\n'),
      ]),
    ),
);
const summarizeOutcome = memoize((run: Run): string =>
  [...summarizeImpacts(run)]
    .map(([lane, text]) => `${lane}\n${text}`)
    .sort()
    .join('\n\n'),
);

/** Adds the runs on both sides of each duration at which an outage changes. `lanes` maps each outage to the durations that change it. */
function addThresholdRuns(
  base: Exploration,
  thresholds: ReadonlyMap<Uncertainty, readonly DurationSample[]>,
  lanes: ReadonlyMap<string, ReadonlySet<string>>,
): Exploration {
  if (thresholds.size === 0) return base;
  const uncertainties = new Map(base.uncertainties);
  const runs = [...base.runs];
  for (const [uncertainty, points] of thresholds) {
    const { key } = uncertainty;
    const values = [...uncertainty.values!];
    for (const { time, run } of [...points].sort((a, b) => a.time - b.time)) {
      if (values.includes(time)) continue;
      const option = values.push(time) - 1;
      const scenario: Scenario = { ...run.scenario, picks: new Map([[key, option]]) };
      runs.push({ ...run, scenario, taken: new Map([...run.taken, [key, option]]) });
    }
    uncertainties.set(key, {
      ...uncertainty,
      values,
      options: values.map((value, option) => uncertainty.options[option] ?? describeDuration(value)),
    });
  }
  return {
    ...base,
    runs,
    uncertainties,
    depends(lane) {
      const own = base.depends(lane);
      return own && new Set([...own, ...(lanes.get(lane) ?? [])]);
    },
  };
}
