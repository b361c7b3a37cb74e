/** The preparation for the drain that `drainable` was asked about. */
import type { Harm } from '../../model/decision.js';
import type { Inventory } from '../../model/inventory.js';
import type { Preparation } from '../../model/maintenance.js';
import type { Plan } from '../../model/plan.js';
import type { Timeline } from '../../model/timeline.js';
import { drainOf } from '../drains.js';
import { DRAIN, drainsFile, planOn, planText } from '../plans.js';
import { commandsBeforeDrain, fixedCommands, fixedSteps, surgeSteps, workloadsWith } from './commands.js';
import { chooseRemedies } from './remedies.js';

/** `assess` must decide a plan in the same way as the drain that has these `harms`. */
export function prepareDrain(
  inventory: Inventory,
  nodes: readonly string[],
  harms: readonly Harm[],
  assess: (plan: Plan) => { readonly timeline: Timeline; readonly harms: readonly Harm[] },
): Preparation {
  const { remedies, ...result } = chooseRemedies(inventory, harms, (some) => {
    const steps = [
      ...fixedSteps(fixedCommands(inventory, some, [nodes])[0]!, nodes, '1'),
      ...surgeSteps(workloadsWith(some, 'surge'), '1', nodes),
      { id: 'drain', ...DRAIN, nodes },
    ];
    // Baselines and ignores know the plan by the name and the file of the plain drain.
    const { plan } = planOn(inventory, planText('drain', steps), drainsFile(inventory));
    const { timeline, harms: after } = assess({ ...plan, name: drainOf(inventory, nodes).name });
    return timeline.stuck && timeline.stuck.step !== 'drain' ? undefined : after;
  });
  return { ...result, kinds: [...new Set(remedies.map(({ kind }) => kind))], commands: commandsBeforeDrain(inventory, remedies, nodes) };
}
