import type { SafeWait, Shorter, Waits } from '../../../../model/answers.js';
import type { Inventory } from '../../../../model/inventory.js';
import type { Plan } from '../../../../model/plan.js';
import { type Impact } from '../../../../model/timeline.js';
import { type ImpactKind } from '../../../../model/impacts/kinds.js';
import { IMPACT_KINDS } from '../../../../model/impacts/kinds.js';
import type { Scenario } from '../../engine/choices.js';
import { runOutcomes, representativeScenarios } from '../representative-scenarios.js';
import type { Exploration } from '../../explore/explore.js';
import { impactTotalsOf } from '../impact-totals.js';
import { outermostEndingWith, waitAfter } from '../../plan/executions.js';
import type { Run } from '../../engine/run.js';
import type { SimulationTask } from '../../explore/work.js';
import { type StepGap, remainingStepGaps } from './step-gaps.js';
import { definiteImpacts, noticeableImpacts, impactWeightFrom } from './impacts.js';

/** Longer than any simulated outage that ends by itself, except for idle timeouts of hours. */
const LONG = 4 * 3_600_000;
/** The precision of the result. */
const PRECISION = 10_000;
/** The limit on step executions for all attempts together. */
const MAX_EXECUTIONS = 30_000;
const TRIES = Math.ceil(Math.log2(LONG / PRECISION)) + 1;

/**
 * Finds the shortest wait between steps that removes what waiting can remove. It starts with a very long wait in every gap, resets the gaps
 * that need none, and bisects the others in turn. A shorter wait is accepted only if the impact does not grow, in the representative
 * scenarios and with minimum and maximum durations.
 */
export function* safeWaits(inventory: Inventory, plan: Plan, exploration: Exploration, impacts: readonly Impact[]): SimulationTask<Waits> {
  const { likely } = exploration;
  const scenarios: readonly Scenario[] = [
    ...representativeScenarios(runOutcomes(exploration), impacts),
    { picks: new Map(), bias: 'least' },
    { picks: new Map(), bias: 'most' },
  ];
  const sure = new Set(impacts.flatMap(({ kind, certainty, covered }) => (covered || certainty === 'possible' ? [] : [kind])));
  const waits = (
    gaps: readonly SafeWait[],
    removes: readonly ImpactKind[],
    leaves: readonly ImpactKind[],
    shortens: readonly Shorter[] = [],
  ) => ({
    gaps,
    removes,
    leaves,
    shortens,
    possible: [...removes, ...leaves].filter((kind) => !sure.has(kind)),
    timings: scenarios.length,
  });
  const gaps = remainingStepGaps(inventory, plan, likely);
  const now = gaps.map(({ after }) => waitAfter(after));

  function* simulateWaits(tried: readonly number[]): SimulationTask<{ weight: number; runs: readonly Run[] }> {
    const changed = withWaits(
      plan,
      gaps,
      tried.map((wait, index) => wait - now[index]!),
    );
    const runs = yield scenarios.map((scenario) => ({ inventory, plan: changed, scenario }));
    return {
      weight: runs.reduce((sum, run) => sum + definiteImpacts(run).reduce((all, interval) => all + impactWeightFrom(interval), 0), 0),
      runs,
    };
  }
  const asIs = yield* simulateWaits(now);
  const happens = kindsIn(asIs.runs);
  if (gaps.length === 0 || happens.length === 0) return { ...waits([], [], happens), adds: 0 };

  const each = likely.steps.length * scenarios.length;
  const afford = (units: readonly unknown[], tries: number) => units.length * tries * each <= MAX_EXECUTIONS;
  const alone = gaps.map((_, index) => [index]);
  // In a long plan, all batches of a step share one wait.
  const units = afford(alone, 1) ? alone : groupByStep(gaps, alone.flat());
  if (!afford(units, 1)) return { ...waits([], [], happens), adds: 0, bound: 'the plan is too long to simulate a wait after every step' };
  const set = (values: readonly number[], unit: readonly number[], wait: (index: number) => number) =>
    values.map((value, index) => (unit.includes(index) ? wait(index) : value));
  let found: readonly number[] = now.map((wait) => Math.max(wait, LONG));
  const best = yield* simulateWaits(found);
  if (best.weight >= asIs.weight) return { ...waits([], [], happens), adds: 0 };
  const needed: (readonly number[])[] = [];
  for (const unit of units) {
    const short = set(found, unit, (index) => now[index]!);
    if ((yield* simulateWaits(short)).weight <= best.weight) found = short;
    else needed.push(unit);
  }
  for (const unit of afford(needed, TRIES) ? needed : groupByStep(gaps, needed.flat())) {
    let [short, long] = [Math.min(...unit.map((index) => now[index]!)), LONG];
    while (long - short > PRECISION) {
      const middle = Math.ceil((short + long) / 2 / PRECISION) * PRECISION;
      if (middle >= long) break;
      const tried = set(found, unit, (index) => Math.max(now[index]!, middle));
      if ((yield* simulateWaits(tried)).weight <= best.weight) [long, found] = [middle, tried];
      else short = middle;
    }
  }
  function* effect(tried: readonly number[]): SimulationTask<Effect> {
    const { weight, runs } = yield* simulateWaits(tried);
    const left = kindsIn(runs);
    const [was, is] = [longestOf(asIs.runs), longestOf(runs)];
    return {
      weight,
      end: runs[0]!.end,
      gaps: gaps.map(({ after, before }, index) => ({ after: after.id, before: before.id, now: now[index]!, least: tried[index]! })),
      removes: happens.filter((kind) => !left.includes(kind)),
      leaves: left,
      shortens: left.flatMap((kind) =>
        lengthOf(is(kind)) < lengthOf(was(kind)) * SHORTER ? [{ kind, was: was(kind), is: is(kind) }] : [],
      ),
      adds: runs[0]!.end - likely.end,
    };
  }
  const whole = yield* effect(found);
  const window = plan.window?.duration;
  const fits = window === undefined || whole.end <= window;
  const result = waits(whole.gaps, whole.removes, whole.leaves, whole.shortens);
  if (fits) return { ...result, adds: whole.adds, ...(window !== undefined && { fits }) };
  // Drops the longest waits until the plan fits the window.
  let part: Effect | undefined;
  let kept = found;
  for (const unit of needed.toSorted((a, b) => found[b[0]!]! - found[a[0]!]!)) {
    kept = set(kept, unit, (index) => now[index]!);
    part = yield* effect(kept);
    if (part.end <= window!) break;
  }
  const does =
    part !== undefined && part.end <= window! && (part.removes.length + part.shortens.length > 0 || part.weight < asIs.weight * SHORTER);
  return {
    ...result,
    adds: whole.adds,
    fits,
    ...(does && { within: { gaps: part!.gaps, removes: part!.removes, shortens: part!.shortens, adds: part!.adds } }),
  };
}

interface Effect extends Pick<Waits, 'gaps' | 'removes' | 'leaves' | 'shortens' | 'adds'> {
  readonly weight: number;
  readonly end: number;
}

/** An outage or total counts as reduced below this share of its former value. */
const SHORTER = 0.9;

const lengthOf = (longest: number | null): number => longest ?? Number.POSITIVE_INFINITY;

/** The longest outage of a kind, or null if it does not end. Reused source ports count only if nothing else is affected. */
function longestOf(runs: readonly Run[]): (kind: ImpactKind) => number | null {
  const { longest } = impactTotalsOf(runs);
  return (kind) => {
    const [all, portReuse] = [longest(kind, false), longest(kind, true)];
    return all !== undefined ? all : portReuse !== undefined ? portReuse : 0;
  };
}

const groupByStep = (gaps: readonly StepGap[], some: readonly number[]): number[][] => [
  ...Map.groupBy(some, (index) => gaps[index]!.after.step.id).values(),
];

const kindsIn = (runs: readonly Run[]): ImpactKind[] =>
  IMPACT_KINDS.filter((kind) => runs.some((run) => noticeableImpacts(run).some((interval) => interval.kind === kind)));

/** Adds `more` milliseconds to the wait in each gap. */
function withWaits(plan: Plan, gaps: readonly StepGap[], more: readonly number[]): Plan {
  const waits = new Map(
    gaps.flatMap(({ after }, index) => (more[index]! > 0 ? [[outermostEndingWith(after), more[index]!] as const] : [])),
  );
  return waits.size === 0 ? plan : { ...plan, course: { ...plan.course, waits } };
}
