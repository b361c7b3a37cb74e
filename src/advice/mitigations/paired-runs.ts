import { workloadPath } from '../../model/inventory.js';
import { memoize } from '../../model/memoize.js';
import { actionsOf, type Plan } from '../../model/plan.js';
import type { Scenario } from '../../engine/simulate/engine/choices.js';
import type { Run } from '../../engine/simulate/engine/run.js';
import type { SimulationTask } from '../../engine/simulate/explore/work.js';
import { countMovablePods, reducePopulation } from '../../engine/simulate/explore/workload-sample.js';
import { impactTotalsOf } from '../../engine/simulate/results/impact-totals.js';
import { disruptsNodesOrPods } from '../../engine/simulate/workload/disruptive-steps.js';
import type { MitigationCandidate, MitigationContext } from '../catalogue/mitigation.js';
import { buildPopulation } from '../../engine/simulate/nodes/build-population.js';

/** A mitigation to simulate in one scenario. */
export interface Trial {
  readonly change: MitigationCandidate;
  readonly scenario: Scenario;
}

/** The run of a trial, and the runs of the plan as written with the same workloads, by scenario. */
export interface PairedRun {
  readonly run: Run;
  readonly written: ReadonlyMap<Scenario, Run>;
}

export type TrialRunner = (trials: readonly Trial[]) => SimulationTask<PairedRun[]>;

/** The share of each resource that must stay free on the nodes that pods move to. The project's own margin. */
const MIN_HEADROOM = 0.2;

export const runnerForAllWorkloads = (written: ReadonlyMap<Scenario, Run>): TrialRunner =>
  function* (trials) {
    const runs = yield trials.map(({ change: { inventory, plan }, scenario }) => ({ inventory, plan, scenario }));
    return runs.map((run) => ({ run, written }));
  };

/**
 * Simulates trials with the workloads that have an outage and a sample of the others, provided that these alone reproduce every outage
 * of `full`. All workloads take part where the rest could matter: when resources are scarce, when a mitigation adds a step that moves
 * pods, and when an edited step has to fit a window.
 */
export function* runnerForAffectedWorkloads(situation: MitigationContext, full: ReadonlyMap<Scenario, Run>): SimulationTask<TrialRunner> {
  const { inventory, plan } = situation;
  const withAll = runnerForAllWorkloads(full);
  const subset = [...full.values()].every(({ stuck, headroom }) => !stuck && headroom >= MIN_HEADROOM) && affectedSubset(situation);
  if (!subset) return withAll;
  const scenarios = [...full.keys()];
  const reducedRuns = yield scenarios.map((scenario) => ({ inventory, plan, scenario, subset }));
  if (!reproducesOutages(situation, reducedRuns, [...full.values()])) return withAll;
  const reduced = new Map(reducedRuns.map((run, index) => [scenarios[index]!, run]));

  const included = new Set(subset);
  const original = new Set(inventory.workloads);
  const mayReduce = memoize((change: MitigationCandidate): boolean => {
    if (!change.inventory.workloads.every((workload) => original.has(workload) || included.has(workloadPath(workload)))) return false;
    if (countDisruptions(change.plan) > countDisruptions(plan)) return false;
    // The duration of an edited step is only approximate with fewer workloads.
    return plan.window?.duration === undefined || plan.steps.every((step) => change.plan.steps.includes(step));
  });
  const leavesHeadroom = ({ scenario }: Trial, { headroom }: Run): boolean =>
    Math.min(headroom, full.get(scenario)!.headroom - (reduced.get(scenario)!.headroom - headroom)) >= MIN_HEADROOM;

  return function* (trials) {
    const results = new Map<Trial, PairedRun>();
    const cheap = trials.filter(({ change }) => mayReduce(change));
    const runs = yield cheap.map(({ change, scenario }) => ({ inventory: change.inventory, plan: change.plan, scenario, subset }));
    for (const [index, trial] of cheap.entries())
      if (leavesHeadroom(trial, runs[index]!)) results.set(trial, { run: runs[index]!, written: reduced });
    const rest = trials.filter((trial) => !results.has(trial));
    for (const [index, paired] of (yield* withAll(rest)).entries()) results.set(rest[index]!, paired);
    return trials.map((trial) => results.get(trial)!);
  };
}

/** The keys of the sampled workloads and of those with an outage; undefined if they have half of the pods, or if a drain is held up. */
function affectedSubset({ inventory, plan, impacts }: MitigationContext): readonly string[] | undefined {
  const outages = impacts.filter(({ covered }) => !covered);
  if (outages.some(({ kind }) => kind === 'drain-blocked' || kind === 'drain-failed')) return undefined;
  const population = buildPopulation(inventory, plan);
  const targets = new Set(outages.map(({ target }) => target));
  const keys = new Set([
    ...reducePopulation(population, plan, 'timing').workloads.map(({ key }) => key),
    ...population.services.flatMap(({ key, behind }) => (targets.has(key) ? behind : [])),
    ...population.workloads.flatMap(({ key, label }) => (targets.has(label) ? key : [])),
  ]);
  const subset = [...keys];
  return countMovablePods(reducePopulation(population, plan, subset)) < countMovablePods(population) / 2 ? subset : undefined;
}

function reproducesOutages({ impacts }: MitigationContext, reducedRuns: readonly Run[], fullRuns: readonly Run[]): boolean {
  const [reduced, full] = [impactTotalsOf(reducedRuns), impactTotalsOf(fullRuns)];
  return impacts.every((impact) => impact.covered || reduced.on(impact) > 0 || full.on(impact) === 0);
}

/** A surge moves only the workloads that it names, and those take part in every run. */
const countDisruptions = ({ steps }: Plan): number =>
  actionsOf(steps).filter((step) => step.action !== 'surge' && disruptsNodesOrPods(step)).length;
