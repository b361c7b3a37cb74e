/** Chooses the commands that `premortem drainable` suggests running before a drain, to avoid downtime or data loss. */
import { servingOf } from '../../kubernetes/serving.js';
import type { Inventory } from '../../model/inventory.js';
import type { Preparation } from '../../model/maintenance.js';
import type { Plan } from '../../model/plan.js';
import { qualifiedName } from '../../model/resource.js';
import { buildPlacementCommands, commandsBeforeDrain, workloadsWithRemedy } from '../../procedure/waves/preparation.js';
import { harmsByWorkload, type JudgedPlan } from '../drains.js';
import { DRAIN_STEP, drainsFile, loadPlan, planText } from '../plans.js';
import { chooseRemedies } from '../../advice/before-drain.js';
import { buildPlacementSteps, surgeSteps } from './steps.js';

/** Chooses the restarts, switchovers and waits that make a drain safer. `judge` must use the rules and scenarios that produced `drain`. */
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
      { id: 'drain', ...DRAIN_STEP, nodes },
    ];
    // The plan keeps the name and file of the unprepared drain, so that the user's baselines and ignore entries still match.
    const { plan } = loadPlan(inventory, planText('drain', steps), drainsFile(inventory));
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
