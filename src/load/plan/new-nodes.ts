import { hasTrait } from '../../model/actions.js';
import { findNode, type Inventory } from '../../model/inventory.js';
import { actionsOf, type ActionStep, type EachStep, type Plan, type Step } from '../../model/plan.js';

/** Whether an `each` adds the nodes that it iterates over, so that they are not in the inventory. */
export const addsItsNodes = (step: Step): step is EachStep =>
  step.kind === 'each' && actionsOf(step.steps).some(({ action, nodes }) => action === 'add' && nodes === undefined);

/** Unrolls every `each` over new nodes into its batches. */
export function withNewNodes(plan: Plan, inventory: Inventory): Plan {
  const isNew = (name: string) => findNode(inventory, name) === undefined;
  const unroll = (step: Step): Step[] => {
    if (step.kind === 'action') return [step];
    if (!addsItsNodes(step) || !step.nodes.names.every(isNew)) return [{ ...step, steps: step.steps.flatMap(unroll) }];
    const { names } = step.nodes;
    const size = Math.min(step.batch, names.length);
    const batches = Array.from({ length: Math.ceil(names.length / size) }, (_, index) => names.slice(index * size, (index + 1) * size));
    return batches.flatMap((batch, index) =>
      [...step.steps, ...closingGate(step)].map((one) => forBatch(one, batch, index === 0 ? '' : `#${index + 1}`)),
    );
  };
  return plan.steps.some((step) => step.kind !== 'action') ? { ...plan, steps: plan.steps.flatMap(unroll) } : plan;
}

/** The gates and wait that follow each batch. */
const closingGate = ({ id, at, gates, wait }: EachStep): ActionStep[] =>
  gates.length > 0 || wait ? [{ kind: 'action', id, at, action: 'gate', gates, ...(wait && { wait }) }] : [];

/** A step for one batch. It targets the batch's nodes unless it has a target of its own. */
function forBatch(step: Step, names: readonly string[], suffix: string): Step {
  const id = `${step.id}${suffix}`;
  if (step.kind !== 'action') return { ...step, id, unwritten: true, steps: step.steps.map((one) => forBatch(one, names, suffix)) };
  const copy: ActionStep = { ...step, id, unwritten: true };
  return step.nodes !== undefined || step.member !== undefined || hasTrait(step.action, 'clusterScoped')
    ? copy
    : { ...copy, nodes: { names } };
}
