import { memoize } from '../../../model/memoize.js';
import { chosenOption, type Uncertainty } from '../engine/choices.js';
import type { Run } from '../engine/run.js';
import type { RunRequest } from './work.js';

/** A node of a decision tree: an unknown, and the next unknown or the finished run for each option. */
interface DecisionNode {
  readonly asks: Uncertainty;
  readonly after: Map<number, DecisionNode | Run>;
}

export interface RunCache {
  /** Returns a cached simulation run that chose the same value for every unknown as the requested scenario would. */
  readonly get: (job: RunRequest) => Run | undefined;
  readonly set: (job: RunRequest, run: Run) => Run;
}

/** The decision trees of cached runs, one for each combination of a job's `watch` and `subset` options. */
type CachedRunTrees = Record<string, DecisionNode | Run | undefined>;

/** Creates a cache of simulation runs. Scenarios share a run if they agree on all the unknowns that the run needed. */
export function createRunCache(): RunCache {
  const byPlan = memoize((_plan: object) => memoize((_inventory: object): CachedRunTrees => ({})));
  const rootsOf = ({ plan, inventory }: RunRequest): CachedRunTrees => byPlan(plan)(inventory);
  const variantKey = ({ watch, subset }: RunRequest): string => `${watch} ${String(subset)}`;
  return {
    get(job) {
      const { scenario } = job;
      // Scenarios with custom durations from bisection are not cached.
      if (scenario.times) return undefined;
      let at = rootsOf(job)[variantKey(job)];
      while (at && isDecisionNode(at)) at = at.after.get(chosenOption(scenario, at.asks));
      return at && { ...at, scenario };
    },
    set(job, run) {
      if (job.scenario.times) return run;
      const roots = rootsOf(job);
      roots[variantKey(job)] = insertRun(roots[variantKey(job)], run, 0);
      return run;
    },
  };
}

const isDecisionNode = (at: DecisionNode | Run): at is DecisionNode => 'asks' in at;

function insertRun(at: DecisionNode | Run | undefined, run: Run, depth: number): DecisionNode | Run {
  const asks = run.asked[depth];
  if (!asks) return run;
  const node: DecisionNode = at && isDecisionNode(at) ? at : { asks, after: new Map() };
  const option = run.taken.get(asks.key)!;
  node.after.set(option, insertRun(node.after.get(option), run, depth + 1));
  return node;
}
