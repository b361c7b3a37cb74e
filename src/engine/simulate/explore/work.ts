import type { Inventory } from '../../../model/inventory.js';
import type { Plan } from '../../../model/plan.js';
import { NO_PROGRESS, type Progress } from '../../../model/progress.js';
import { LIKELY_SCENARIO, type Scenario } from '../engine/choices.js';
import { reducePopulation, type WorkloadSubset } from './workload-sample.js';
import { createRunCache } from './run-cache.js';
import { simulateRun, type Run } from '../engine/run.js';
import { buildPopulation } from '../nodes/build-population.js';
import { countWork, type RunPurpose } from '../../../model/work-counters.js';

/** A request to simulate one scenario of a plan. */
export interface RunRequest {
  readonly inventory: Inventory;
  readonly plan: Plan;
  readonly scenario: Scenario;
  /** The run also records lost redundancy, and the state of the cluster at the end of the plan. */
  readonly watch?: true;
  readonly subset?: WorkloadSubset;
  readonly purpose?: RunPurpose;
}

/** A generator that yields batches of simulation requests and receives their results in order, so the caller can pause or cancel. */
export type SimulationTask<T> = Generator<readonly RunRequest[], T, readonly Run[]>;

/** Simulates one requested scenario. Requests with the same inventory and plan share one model of the nodes and workloads. */
export function simulateRequest({ inventory, plan, scenario, watch, subset, purpose = 'scenarios' }: RunRequest): Run {
  countWork(`runs for ${purpose}`, 1);
  const population = buildPopulation(inventory, plan);
  return simulateRun(inventory, plan, scenario, subset ? reducePopulation(population, plan, subset) : population, watch ?? false);
}

/** Runs every simulation that the task requests, with caching. Yields a description of the progress before each run. */
export function* simulateOneByOne<T>(work: SimulationTask<T>): Generator<string, T> {
  const cache = createRunCache();
  let step = work.next();
  while (!step.done) {
    const runs: Run[] = [];
    for (const job of step.value) {
      yield `simulating: ${runs.length} of ${step.value.length} runs`;
      runs.push(cache.get(job) ?? cache.set(job, simulateRequest(job)));
    }
    step = work.next(runs);
  }
  return step.value;
}

/** The result of a task. */
export function runToCompletion<T>(work: SimulationTask<T>, progress: Progress = NO_PROGRESS): T {
  const runs = simulateOneByOne(work);
  let step = runs.next();
  for (; !step.done; step = runs.next()) progress.stage(step.value);
  return step.value;
}

/** Wraps a generator of simulation requests so that each request has these options. */
export function* withRunOptions<T>(work: SimulationTask<T>, options: Pick<RunRequest, 'subset' | 'purpose'>): SimulationTask<T> {
  let step = work.next();
  while (!step.done) step = work.next(yield step.value.map((job) => ({ ...job, ...options })));
  return step.value;
}

/** Wraps a generator of simulation requests so that an existing `run` is reused for the plan's most likely scenario. */
export function* withLikelyRun<T>(
  work: SimulationTask<T>,
  { inventory, plan }: Pick<RunRequest, 'inventory' | 'plan'>,
  run: Run,
): SimulationTask<T> {
  const isKnown = (job: RunRequest): boolean =>
    job.inventory === inventory && job.plan === plan && job.scenario === LIKELY_SCENARIO && !job.watch && !job.subset;
  let step = work.next();
  while (!step.done) {
    const others = [...(yield step.value.filter((job) => !isKnown(job)))];
    step = work.next(step.value.map((job) => (isKnown(job) ? run : others.shift()!)));
  }
  return step.value;
}
