/** The mistakes in work that only another branch of a runbook does. */
import { placeKey } from '../../model/place.js';
import { type ActionStep, actionsOf, type Pair } from '../../model/plan.js';
import { NOT_UNDONE } from '../../model/mistake-rules.js';
import { omit } from '../../model/values.js';
import { hasRuleFile } from './evidence/blame.js';
import type { Suspect } from './suspect.js';
import { suspectsInText } from './suspects.js';

/** A line may do other work in a branch: a restart becomes an upgrade if that branch has installed a package. */
const keyOfWork = ({ action, at }: ActionStep): string => `${action} ${placeKey(at)}`;

/** An option that only skips a precaution is the operator's choice. The steps of a branch are not those of the plan, so its repair is in words. */
export function suspectsInBranches({ plan, inventory }: Pair): Suspect[] {
  const branches = (plan.recoveries ?? []).filter(({ condition }) => condition.isBranch);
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
