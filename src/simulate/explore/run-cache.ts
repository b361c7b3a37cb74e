import { memoize } from '../../model/memoize.js';
import { chosenOption, type Dimension } from '../engine/choices.js';
import type { Run } from '../engine/run.js';
import type { Job } from './work.js';

/** A node of a decision tree: an unknown, and the next unknown or the finished run for each option. */
interface DecisionNode {
  readonly asks: Dimension;
  readonly after: Map<number, DecisionNode | Run>;
}

export interface RunCache {
  /** An earlier run that made all the choices that this job would make. */
  readonly get: (job: Job) => Run | undefined;
  /** Stores the run of a job, and returns the run. */
  readonly set: (job: Job, run: Run) => Run;
}

/** One tree for each variant of a job. */
type Roots = Record<string, DecisionNode | Run | undefined>;

/** A run is determined by the choices that it makes, so scenarios that agree on those share one run. */
export function createRunCache(): RunCache {
  const byPlan = memoize((_plan: object) => memoize((_inventory: object): Roots => ({})));
  const rootsOf = ({ plan, inventory }: Job): Roots => byPlan(plan)(inventory);
  const variantKey = ({ watch, subset }: Job): string => `${watch} ${String(subset)}`;
  return {
    get(job) {
      const { scenario } = job;
      // Times between the options are not in the tree.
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
