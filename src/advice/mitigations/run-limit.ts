import { countMovablePods } from '../../engine/simulate/explore/workload-sample.js';
import { buildPopulation } from '../../engine/simulate/nodes/build-population.js';
import type { MitigationContext } from '../catalogue/mitigation.js';

/** The limit on step executions for all mitigations together. */
const MAX_EXECUTIONS = 4000;
/** The limit on moved pods in all runs together, and the runs that are allowed regardless. Our own choices. */
const MAX_MOVED_PODS = 300_000;
const MIN_RUNS = 24;

/** How many runs all mitigations of a plan may take together. */
export function affordableRuns({ inventory, plan, steps }: MitigationContext): number {
  const byPods = Math.max(MIN_RUNS, MAX_MOVED_PODS / countMovablePods(buildPopulation(inventory, plan)));
  return Math.max(2, Math.floor(Math.min(byPods, MAX_EXECUTIONS / Math.max(1, steps.length))));
}
