/** Selects the items of a rule's fix that fit the causes of a finding and the cluster. */
import type { Inventory } from '../../../model/inventory.js';
import { memoize } from '../../../model/memoize.js';
import type { Budget } from '../cel/evaluate.js';
import { evaluationError, isUnknown, type Unknown } from '../cel/value.js';
import type { Match } from '../join.js';
import type { Bound } from '../relation.js';
import { cluster, clusterRowOf } from '../relations/cluster.js';
import type { FixItem } from '../rule/fix-items.js';
import type { Rule } from '../rule/rule.js';

/** Records why the expression at a JSON Pointer of a rule has no value. */
export type RecordUnknown = (unknown: Unknown, pointer: string) => void;

const clusterOf = memoize((inventory: Inventory): Bound => ({ relation: cluster, row: clusterRowOf(inventory) }));

/** The items that fit a match. A missing fact keeps an item, and is not requested: advice does not change the verdict. */
export function fittingItems({ fixItems }: Rule, rows: Match['rows'], budget: Budget, recordUnknown: RecordUnknown): FixItem[] {
  if (!fixItems) return [];
  const found: unknown[] = Object.values(rows).flatMap(({ row }) => row.values['causes'] ?? []);
  const scope = { ...(budget.inventory && { cluster: clusterOf(budget.inventory) }), ...rows };
  return fixItems.filter(({ causes, when }, index) => {
    if (causes && !causes.some((code) => found.includes(code))) return false;
    const fits = when?.(scope, budget) ?? true;
    if (isUnknown(fits)) for (const error of fits.errors) recordUnknown(evaluationError(error), `/0/fix/${index}/when`);
    return fits !== false;
  });
}

/** The text of the fitting items in the rule's order. Empty if none fits. */
export function adviceOf({ fix, fixItems }: Rule, fitting: ReadonlySet<FixItem>): string {
  if (!fixItems) return fix;
  const texts = fixItems.filter((item) => fitting.has(item)).map(({ say }) => say.trim());
  return withoutLeadingOr(texts.join(' '));
}

/** An alternative becomes the first sentence if the advice before it is left out. */
export const withoutLeadingOr = (advice: string): string => advice.replace(/^Or,? (\w)/, (_, letter: string) => letter.toUpperCase());
