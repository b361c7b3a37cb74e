/** Tells the edits that `fix` may make from the changes that need a person. */
import { isControlPlane } from '../../model/inventory.js';
import { type Action, actionsOf, type ActionStep, type Pair } from '../../model/plan.js';
import type { MitigationCandidate } from '../catalogue/mitigation.js';
import { executionsOf, leafExecutions } from '../../engine/simulate/plan/executions.js';
import { keepsMaintenance } from './maintenance.js';

/** Drain flags that destroy data or pods. Adding one to the user's drain is their decision. */
const DESTRUCTIVE_FLAGS = ['force', 'deleteEmptydirData'];

/** Inserted steps that change a setting, or end a downtime that is the purpose of the plan. */
const DECISIONS: ReadonlySet<Action> = new Set<Action>(['configure', 'start']);

/** Whether an inserted command that stops kube-apiserver would also run, and fail, on workers. The lines for a runbook skip them. */
function stopsServerOnWorker({ plan, inventory }: MitigationCandidate, written: ReadonlyMap<string, ActionStep>): boolean {
  return leafExecutions(executionsOf(inventory, plan)).some(
    ({ step, batch }) =>
      step.kind === 'action' &&
      !written.has(step.id) &&
      !step.at.pointer.startsWith('/#') &&
      step.nodes === undefined &&
      step.affects?.components?.includes('kube-apiserver') === true &&
      batch.parts.some(({ entry }) => inventory.nodes.some((node) => node.name === entry && !isControlPlane(node))),
  );
}

export function isPlanEdit(pair: Pair, mitigation: MitigationCandidate): boolean {
  const written = new Map(actionsOf(pair.plan.steps).map((step) => [step.id, step]));
  const needsDecision = ({ id, action, flags }: ActionStep): boolean => {
    const old = written.get(id);
    return old ? DESTRUCTIVE_FLAGS.some((flag) => flags?.[flag] !== old.flags?.[flag]) : DECISIONS.has(action);
  };
  return (
    mitigation.who === undefined &&
    mitigation.inventory === pair.inventory &&
    !actionsOf(mitigation.plan.steps).some(needsDecision) &&
    keepsMaintenance(pair, mitigation) &&
    !stopsServerOnWorker(mitigation, written)
  );
}
