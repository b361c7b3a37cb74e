import type { Inventory } from '../../../model/inventory.js';
import type { Plan } from '../../../model/plan.js';
import { LIKELY_SCENARIO, type Scenario } from '../engine/choices.js';
import { reducePopulation, type WorkloadSubset } from './workload-sample.js';
import { createRunCache } from './run-cache.js';
import { simulateRun, type Run } from '../engine/run.js';
import { buildPopulation } from '../nodes/build-population.js';
import { countWork, type RunPurpose } from '../../../model/work-counters.js';

/** A request to simulate one scenario of a plan. Plain data, so that it can be sent to a worker thread. */
export interface RunRequest {
  readonly inventory: Inventory;
  readonly plan: Plan;
  readonly scenario: Scenario;
  /** The run also records lost redundancy, and the state of the cluster at the end of the plan. */
  readonly watch?: true;
  readonly subset?: WorkloadSubset;
  readonly purpose?: RunPurpose;
}

/** A generator that yields batches of simulation requests and receives their results in order, so the caller chooses the threads. */
export type SimulationTask<T> = Generator<readonly RunRequest[], T, readonly Run[]>;

/** Carries out simulation tasks for the core, which starts no threads itself. */
export interface Runner {
  readonly run: <T>(work: SimulationTask<T>) => Promise<T>;
  /** Shows what is being simulated. */
  readonly stage: (text: string) => void;
}

/** Simulates one requested scenario. Requests with the same inventory and plan share one model of the nodes and workloads. */
export function simulateRequest({ inventory, plan, scenario, watch, subset, purpose = 'scenarios' }: RunRequest): Run {
  countWork(`runs for ${purpose}`, 1);
  const population = buildPopulation(inventory, plan);
  return simulateRun(inventory, plan, scenario, subset ? reducePopulation(population, plan, subset) : population, watch ?? false);
}

/** Runs every simulation that the generator requests on this thread, with caching, and returns the generator's result. */
export function runToCompletion<T>(work: SimulationTask<T>): T {
  const cache = createRunCache();
  let step = work.next();
  while (!step.done) step = work.next(step.value.map((job) => cache.get(job) ?? cache.set(job, simulateRequest(job))));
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
