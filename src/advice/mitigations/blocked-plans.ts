/** Compares plans that are blocked. The target of a blocked drain names only its first budget, so budgets are told apart by their places. */
import type { Inventory } from '../../model/inventory.js';
import { memoize } from '../../model/memoize.js';
import { namesOfPart } from '../../model/node-set.js';
import { type Place, placeOf } from '../../model/place.js';
import type { Cause, Impact } from '../../model/timeline.js';
import type { Run } from '../../engine/simulate/engine/run.js';
import { dnsFacts, workloadFacts } from '../../engine/simulate/workload/facts.js';

const keyOf = ({ file, pointer }: Place): string => `${file}\n${pointer}`;

const budgetsIn = memoize(
  (inventory: Inventory): ReadonlySet<string> =>
    new Set([dnsFacts(inventory), ...workloadFacts(inventory)].flatMap((facts) => (facts?.budget ? keyOf(placeOf(facts.budget)) : []))),
);

const budgetsAmong = (causes: readonly Cause[], inventory: Inventory): string[] =>
  causes.map(({ place }) => keyOf(place)).filter((key) => budgetsIn(inventory).has(key));

const blocksForGood = ({ kind, to, endedBy }: Pick<Impact, 'kind' | 'to' | 'endedBy'>): boolean =>
  kind === 'drain-blocked' && (to === null || endedBy !== undefined);

/** The budgets that block a drain in any of the runs, indefinitely or until the drain times out. */
export const blockingBudgets = (runs: readonly Run[], inventory: Inventory): ReadonlySet<string> =>
  new Set(runs.flatMap(({ intervals }) => intervals.filter(blocksForGood).flatMap(({ causes }) => budgetsAmong(causes, inventory))));

/** The share of the budgets behind a blocked drain that are among `blocking`. It is 0 for any other impact. */
export function shareStillBlocking(impact: Impact, inventory: Inventory, blocking: ReadonlySet<string>): number {
  const own = blocksForGood(impact) ? budgetsAmong(impact.cause, inventory) : [];
  return own.filter((key) => blocking.has(key)).length / Math.max(1, own.length);
}

/** Whether one of the `blocking` budgets is not in the inventory, because a mitigation has added that budget. */
export const hasAddedBlocker = (blocking: ReadonlySet<string>, inventory: Inventory): boolean =>
  [...blocking].some((key) => !budgetsIn(inventory).has(key));

const workOf = ({ steps }: Run): string[] =>
  steps.flatMap(({ action, parts }) => parts.flatMap(namesOfPart).map((node) => `${action} ${node}`));

/** Whether the changed plan is blocked where the written plan is not, or before an action on a node that the written plan reaches. */
export function stopsEarlier(changed: Run, written: Run): boolean {
  if (!changed.stuck || !written.stuck) return changed.stuck !== undefined;
  const done = new Set(workOf(changed));
  return workOf(written).some((work) => !done.has(work));
}
