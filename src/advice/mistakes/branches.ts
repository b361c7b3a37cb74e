/** The mistakes in work that only another branch of a runbook does. */
import { findNode } from '../../model/inventory.js';
import { placeKey } from '../../model/place.js';
import { type ActionStep, actionsOf, type Pair, type Step } from '../../model/plan.js';
import { NOT_UNDONE } from '../../model/mistake-rules.js';
import { omit } from '../../model/values.js';
import { hasRuleFile } from './evidence/blame.js';
import type { Suspect } from './suspect.js';
import { suspectsInText } from './suspects.js';

/** A line may do other work in a branch: a restart becomes an upgrade if that branch has installed a package. */
const keyOfWork = ({ action, at }: ActionStep): string => `${action} ${placeKey(at)}`;

/** An option that only skips a precaution is the operator's choice. The steps of a branch are not those of the plan, so its repair is in words. */
export function suspectsInBranches({ plan, inventory }: Pair): Suspect[] {
  // A wait for a node that the assumed cluster lacks was not understood. The checker of all paths needs no such node.
  const isLeftToChecker = (steps: readonly Step[]): boolean =>
    inventory.assumed !== undefined &&
    plan.procedure !== undefined &&
    actionsOf(steps).some(({ action, nodes }) => action === 'drain' && nodes?.names.some((name) => !findNode(inventory, name)));
  const branches = (plan.recoveries ?? []).filter(({ condition, steps }) => condition.isBranch && !isLeftToChecker(steps));
  if (branches.length === 0) return [];
  const planned = new Set(actionsOf(plan.steps).map(keyOfWork));
  return branches.flatMap(({ condition, steps, endsEarly, outline = { loops: plan.outline?.loops ?? [], omitted: [] } }) => {
    const isSimulated = !inventory.assumed && !condition.isOptional;
    const counts = ({ work, rule, reach }: Suspect): boolean =>
      !planned.has(keyOfWork(work!)) && !(endsEarly && rule === NOT_UNDONE) && (!isSimulated || (reach === 'any' && !hasRuleFile(rule)));
    return suspectsInText({ plan: { ...plan, steps, outline }, inventory })
      .filter(counts)
      .map((suspect) => ({ ...omit(suspect, ['edits', 'restructure']), message: `${condition.text}, ${suspect.message}` }));
  });
}
