/** The preparation for the drain that `drainable` was asked about. */
import { servingOf } from '../../kubernetes/serving.js';
import type { Inventory } from '../../model/inventory.js';
import type { Preparation } from '../../model/maintenance.js';
import type { Plan } from '../../model/plan.js';
import { qualifiedName } from '../../model/resource.js';
import { harmsByWorkload, type JudgedPlan } from '../drains.js';
import { DRAIN, drainsFile, planOn, planText } from '../plans.js';
import { commandsBeforeDrain, buildPlacementCommands, buildPlacementSteps, surgeSteps, workloadsWithRemedy } from './commands.js';
import { chooseRemedies } from './remedies.js';

/** Chooses remedies for the harms of `drain`. `judge` must use the rules and scenarios that produced `drain`. */
export function prepareDrain(
  inventory: Inventory,
  nodes: readonly string[],
  drain: JudgedPlan,
  judge: (plan: Plan) => JudgedPlan,
): Preparation {
  const { remedies, ...result } = chooseRemedies(inventory, harmsByWorkload(drain), (candidates) => {
    const steps = [
      ...buildPlacementSteps(buildPlacementCommands(inventory, candidates, [nodes])[0]!, nodes, '1'),
      ...surgeSteps(workloadsWithRemedy(candidates, 'surge'), '1', nodes),
      { id: 'drain', ...DRAIN, nodes },
    ];
    // Baselines and ignores know the plan by the name and the file of the plain drain.
    const { plan } = planOn(inventory, planText('drain', steps), drainsFile(inventory));
    const prepared = judge({ ...plan, name: drain.timeline.plan });
    return (prepared.timeline.stuck?.step ?? 'drain') === 'drain' ? harmsByWorkload(prepared) : undefined;
  });
  return {
    ...result,
    kinds: [...new Set(remedies.map(({ kind }) => kind))],
    commands: commandsBeforeDrain(inventory, remedies, nodes),
    unprobed: workloadsWithRemedy(remedies, 'surge').flatMap((one) => (servingOf(inventory, one)?.lacksProbe ? qualifiedName(one) : [])),
  };
}
