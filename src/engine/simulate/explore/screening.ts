import type { Inventory } from '../../../model/inventory.js';
import { memoize } from '../../../model/memoize.js';
import type { Plan } from '../../../model/plan.js';
import { type Uncertainty, LIKELY_SCENARIO, type Scenario } from '../engine/choices.js';
import { type ImpactInterval, groupByImpact } from '../engine/ledger.js';
import type { Run } from '../engine/run.js';
import type { Population } from '../nodes/population.js';
import { isMaskedByRetries } from '../results/aggregate.js';
import { causeSignature, exceedsWeight, intervalWeight } from '../results/worst-case.js';
import type { BisectedExploration } from './bisect.js';
import { countDistinctRuns, type Exploration } from './explore.js';
import { type SimulationTask, withRunOptions } from './work.js';
import { countMovablePods, reducePopulation } from './workload-sample.js';

/** From this many movable pods, scenarios are first tried on a workload sample. Fewer take seconds (`npm run bench -- production`). */
const MIN_SCREENED_PODS = 1000;

const SHORTEST_SCENARIO: Scenario = { picks: new Map(), bias: 'least' };
const UNSCREENED_SCENARIOS: readonly Scenario[] = [LIKELY_SCENARIO, { picks: new Map(), bias: 'most' }];

/** Whether a plan moves many pods, and a sample of its workloads has less than half of them. */
export function isWorthScreening(population: Population, plan: Plan): boolean {
  const pods = countMovablePods(population);
  return pods >= MIN_SCREENED_PODS && countMovablePods(reducePopulation(population, plan, 'sample')) < pods / 2;
}

/**
 * Runs `search` on a sample of the workloads. All workloads are only simulated in the scenarios that matter: the likely one, maximum
 * durations, each value of an unknown workload fact, and those in which the sample shows a new or worse outage. The result has only full
 * runs. It can miss an outage outside the sample that needs a combination of unknowns to which no representative reacts. Undefined if the
 * extremes do not bound the other scenarios, which must then all be simulated in full.
 */
export function* screenScenarios(
  search: SimulationTask<BisectedExploration>,
  inventory: Inventory,
  plan: Plan,
  limit: number,
): SimulationTask<BisectedExploration | undefined> {
  const job = (scenario: Scenario) => ({ inventory, plan, scenario });
  const extremes = yield UNSCREENED_SCENARIOS.map(job);
  if (mayPlanStopEarly(extremes)) return undefined;
  const sample = yield* withRunOptions(search, { subset: 'sample' });
  const sampleExtremes = yield UNSCREENED_SCENARIOS.map((scenario) => ({ ...job(scenario), subset: 'sample' as const }));
  const [core, shortest] = yield [
    { ...job(LIKELY_SCENARIO), subset: 'core' },
    { ...job(SHORTEST_SCENARIO), subset: 'timing' },
  ];
  const likely = extremes[0]!;
  const variations = varyWorkloadFacts(extremes, core!).slice(0, Math.floor(limit / 2));
  const varied = yield variations.map(({ scenario }) => job(scenario));
  const notable = yield selectWorstRuns(sample.runs, sampleExtremes).map(({ scenario }) => job(scenario));
  const runs = [...extremes, ...varied, ...notable];
  return {
    ...sample,
    likely,
    runs,
    uncertainties: collectUncertainties(runs, sample),
    exhaustive: false,
    extremes: true,
    covers: () => false,
    depends: inferDependencies(sample, variations, varied),
    screened: countDistinctRuns(sample.runs),
    shortest: shortest!.end,
  };
}

/** Whether a drain fails, or durations decide where the plan stops. Any single workload can then cut a run short and hide later outages. */
const mayPlanStopEarly = (runs: readonly Run[]): boolean =>
  runs.some(({ stuck, steps, intervals }) => stuck?.failed || steps.length !== runs[0]!.steps.length || intervals.some(isFailedDrain));

const isFailedDrain = ({ kind, endedBy }: ImpactInterval): boolean =>
  kind === 'drain-failed' || (kind === 'drain-blocked' && endedBy !== undefined);

/** A scenario that differs from the run `base` only in the value of the unknown fact `key`. */
interface ScenarioVariation {
  readonly base: Run;
  readonly key: string;
  readonly scenario: Scenario;
}

/** One scenario for each alternative value of each unknown fact that `runs` need and the run with only essential workloads does not. */
function varyWorkloadFacts(runs: readonly Run[], core: Run): ScenarioVariation[] {
  const seen = new Set(core.taken.keys());
  const variations: ScenarioVariation[] = [];
  for (const base of runs)
    for (const { key, kind, options, likely } of base.asked) {
      if (kind !== 'fact' || seen.has(key)) continue;
      seen.add(key);
      for (const option of options.keys())
        if (option !== likely) variations.push({ base, key, scenario: { ...base.scenario, picks: new Map([[key, option]]) } });
    }
  return variations;
}

/** The unknown facts and durations of the runs with all workloads. A duration keeps the values that were tried on the workload sample. */
function collectUncertainties(runs: readonly Run[], sample: Exploration): ReadonlyMap<string, Uncertainty> {
  const uncertainties = new Map<string, Uncertainty>();
  for (const uncertainty of runs.flatMap(({ asked }) => asked))
    if (!uncertainties.has(uncertainty.key))
      uncertainties.set(uncertainty.key, (uncertainty.values && sample.uncertainties.get(uncertainty.key)) ?? uncertainty);
  return uncertainties;
}

/** Scores the reportable outcomes of a run for comparison: the size of each impact, each distinct cause of it, and a blocked plan. */
const weighOutcomes = memoize(({ intervals, stuck, failedCalls = [] }: Run): ReadonlyMap<string, number> => {
  const outcomes = new Map<string, number>();
  for (const { step } of failedCalls) outcomes.set(`failed ${step.id}`, 1);
  if (stuck) outcomes.set(`stuck ${stuck.step.id} ${stuck.gate}`, 1);
  for (const [lane, own] of groupByImpact(intervals))
    for (const interval of own) {
      if (isMaskedByRetries(interval, (interval.to ?? Number.POSITIVE_INFINITY) - interval.from)) continue;
      outcomes.set(lane, (outcomes.get(lane) ?? 0) + intervalWeight(interval));
      outcomes.set(`${lane}\n${causeSignature(interval)}`, 1);
    }
  return outcomes;
});

/** A greedy choice of runs that, together with `known`, show every outcome at its worst. */
function selectWorstRuns(runs: readonly Run[], known: readonly Run[]): Run[] {
  const missing = new Map<string, number>();
  for (const [key, weight] of runs.flatMap((run) => [...weighOutcomes(run)])) missing.set(key, Math.max(weight, missing.get(key) ?? 0));
  const shownBy = (run: Run) =>
    [...weighOutcomes(run)].filter(([key, weight]) => missing.has(key) && !exceedsWeight(missing.get(key)!, weight));
  for (const [key] of known.flatMap(shownBy)) missing.delete(key);
  const chosen: Run[] = [];
  while (missing.size > 0) {
    const counts = runs.map((run) => shownBy(run).length);
    const best = runs[counts.indexOf(Math.max(...counts))]!;
    chosen.push(best);
    for (const [key] of shownBy(best)) missing.delete(key);
  }
  return chosen;
}

const impactKindOf = (lane: string): string => lane.slice(0, lane.indexOf('|'));

/** Estimates which unknowns affect each impact: those found on the workload sample, and each fact that changes it with all workloads. */
function inferDependencies(sample: Exploration, variations: readonly ScenarioVariation[], varied: readonly Run[]): Exploration['depends'] {
  const sampleLanes = new Set(sample.runs.flatMap(({ intervals }) => [...groupByImpact(intervals).keys()]));
  const byKind = new Map<string, ReadonlySet<string>>();
  for (const lane of sampleLanes)
    byKind.set(impactKindOf(lane), new Set([...(byKind.get(impactKindOf(lane)) ?? []), ...(sample.depends(lane) ?? [])]));
  return (lane) => {
    const inSample = sampleLanes.has(lane) ? sample.depends(lane) : byKind.get(impactKindOf(lane));
    const changed = variations.filter(({ base }, index) => weighOutcomes(varied[index]!).get(lane) !== weighOutcomes(base).get(lane));
    return new Set([...(inSample ?? []), ...changed.map(({ key }) => key)]);
  };
}
