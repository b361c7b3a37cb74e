import type { ExploredScope, Timeline } from '../../model/timeline.js';
import { plural } from '../../model/list.js';

/** Whether all scenarios were simulated, short enough for a verdict. */
export function scenarioCount({ steps, scope }: Timeline): string {
  if (steps.length === 0) return 'no step was simulated';
  const { exhaustive, runs, ranges, screened } = scope;
  if (screened !== undefined) return `${runs} scenarios with all workloads, ${screened} with a sample of them${fixesTried(scope)}`;
  const all = `all scenarios${ranges ? ', at minimum, likely and maximum durations' : ''}`;
  const sampled = `sampled ${runs === undefined ? 'scenarios' : plural(runs, 'scenario')}`;
  return `${exhaustive ? all : sampled}${fixesTried(scope)}`;
}

/** How much was explored: `9 assignments, 32 timings, all scenarios simulated`. */
export const describeScope = (scope: ExploredScope): string => `${explored(scope)}${fixesTried(scope)}`;

const fixesTried = ({ changes }: ExploredScope): string => (changes ? `; ${changes.tried} of ${changes.of} candidate fixes tried` : '');

function explored({ assignments, timings, exhaustive, bound, factorised, runs, unknowns, ranges }: ExploredScope): string {
  const between = ranges
    ? `; ${plural(ranges.count, 'duration range')} at minimum, likely and maximum${ranges.turned ? ', and where the outcome changes' : ' only'}`
    : '';
  if (factorised && exhaustive && runs !== undefined)
    return `${plural(runs, 'run')} over ${plural(unknowns ?? 0, 'unknown')}: every combination of those that affect the same impact, every pair of the others${between}`;
  const size = `${plural(assignments, 'assignment')}, ${plural(timings, 'timing')}`;
  if (!exhaustive) return `${size}, sampled${bound === undefined ? '' : `: ${bound}`}${between}`;
  return ranges ? `${size}, every combination of them${between}` : `${size}, all scenarios simulated`;
}
