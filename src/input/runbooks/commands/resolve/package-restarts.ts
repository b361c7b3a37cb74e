/** Kubelet packages that start their version as soon as they are installed. */
import { callsOf } from '../../../../model/effects.js';
import type { Inventory } from '../../../../model/inventory.js';
import { type ActionStep, actionsOf, type Plan } from '../../../../model/plan.js';
import { definedFields } from '../../../../model/values.js';
import { restartAtBoot, SERVICE_START } from './distributions.js';
import { nodesOf } from './installations.js';
import { onlyInstallsKubelet } from './package-upgrades.js';
import { rewriteActions } from './rewrite.js';

const maintainsNode = (step: ActionStep): boolean =>
  step.action === 'drain' || callsOf(step).some(({ effect }) => effect.kind === 'installer-upgrade');

/** Adds the restart that such a package does. Without a cluster, only a plan that maintains nodes shows that they have a kubelet already. */
export function withPackageRestarts(plan: Plan, inventory: Inventory): Plan {
  if (inventory.assumed && !actionsOf(plan.steps).some(maintainsNode)) return plan;
  return rewriteActions(plan, (step, batch) => {
    if (!callsOf(step).some(({ startsKubelet }) => startsKubelet) || !onlyInstallsKubelet(step)) return undefined;
    if (nodesOf(step.nodes ?? batch, inventory).length === 0) return undefined;
    const { gates, wait, deadlines, continueAfter, ...command } = step;
    const restart: ActionStep = {
      ...restartAtBoot(step, 'kubelet'),
      component: 'kubelet',
      duration: SERVICE_START,
      gates,
      ...definedFields({ wait, deadlines, continueAfter, batch: step.batch }),
    };
    return [{ ...command, gates: [] }, restart];
  });
}
