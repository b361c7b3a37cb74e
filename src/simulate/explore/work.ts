import type { Inventory } from '../../model/inventory.js';
import type { Plan } from '../../model/plan.js';
import { LIKELY_SCENARIO, type Scenario } from '../engine/choices.js';
import { reducePopulation, type WorkloadSubset } from './workload-sample.js';
import { createRunCache } from './run-cache.js';
import { simulateRun, type Run } from '../engine/run.js';
import { buildPopulation } from '../nodes/build-population.js';

/** A request for one run. Plain data, so that it can cross threads. */
export interface Job {
  readonly inventory: Inventory;
  readonly plan: Plan;
  readonly scenario: Scenario;
  /** The run also records lost redundancy, and the state of the cluster at the end of the plan. */
  readonly watch?: true;
  /** Simulates only these workloads. */
  readonly subset?: WorkloadSubset;
}

/** A computation that yields batches of independent jobs and receives their runs in order, so the caller decides where they execute. */
export type Work<T> = Generator<readonly Job[], T, readonly Run[]>;

/** Jobs with the same inventory and plan share one population. */
export function simulateJob({ inventory, plan, scenario, watch, subset }: Job): Run {
  const population = buildPopulation(inventory, plan);
  return simulateRun(inventory, plan, scenario, subset ? reducePopulation(population, plan, subset) : population, watch ?? false);
}

/** Runs all jobs on this thread. */
export function runToCompletion<T>(work: Work<T>): T {
  const cache = createRunCache();
  let step = work.next();
  while (!step.done) step = work.next(step.value.map((job) => cache.get(job) ?? cache.set(job, simulateJob(job))));
  return step.value;
}

/** Answers the request for the likely scenario of a plan with a run that the caller has already. */
export function* withLikelyRun<T>(work: Work<T>, { inventory, plan }: Pick<Job, 'inventory' | 'plan'>, run: Run): Work<T> {
  const isKnown = (job: Job): boolean =>
    job.inventory === inventory && job.plan === plan && job.scenario === LIKELY_SCENARIO && !job.watch && !job.subset;
  let step = work.next();
  while (!step.done) {
    const others = [...(yield step.value.filter((job) => !isKnown(job)))];
    step = work.next(step.value.map((job) => (isKnown(job) ? run : others.shift()!)));
  }
  return step.value;
}
