import { hasTrait } from '../../../model/actions.js';
import { findNode, type Inventory } from '../../../model/inventory.js';
import { actionsOf, type ActionStep, type EachStep, type Plan, type Step } from '../../../model/plan.js';

/** Whether a step is an `each` loop that adds the nodes that it iterates over, which are therefore not in the inventory. */
export const addsItsNodes = (step: Step): step is EachStep =>
  step.kind === 'each' && actionsOf(step.steps).some(({ action, nodes }) => action === 'add' && nodes === undefined);

/** Replaces every `each` loop over nodes that the plan adds with a copy of the loop's steps for each batch. */
export function unrollNewNodeLoops(plan: Plan, inventory: Inventory): Plan {
  const isNew = (name: string) => findNode(inventory, name) === undefined;
  const unroll = (step: Step): Step[] => {
    if (step.kind === 'action') return [step];
    if (!addsItsNodes(step) || !step.nodes.names.every(isNew)) return [{ ...step, steps: step.steps.flatMap(unroll) }];
    const { names } = step.nodes;
    const size = Math.min(step.batch, names.length);
    const batches = Array.from({ length: Math.ceil(names.length / size) }, (_, index) => names.slice(index * size, (index + 1) * size));
    return batches.flatMap((batch, index) =>
      [...step.steps, ...checksAfterBatch(step)].map((one) => copyStepForBatch(one, batch, index === 0 ? '' : `#${index + 1}`)),
    );
  };
  return plan.steps.some((step) => step.kind !== 'action') ? { ...plan, steps: plan.steps.flatMap(unroll) } : plan;
}

/** A step with the health checks and the pause that follow each batch of a loop. Empty if the loop has neither. */
const checksAfterBatch = ({ id, at, gates, wait }: EachStep): ActionStep[] =>
  gates.length > 0 || wait ? [{ kind: 'action', id, at, action: 'gate', gates, ...(wait && { wait }) }] : [];

/** Copies a step of a loop for one batch of nodes. The copy acts on those nodes, unless the step names its own target. */
function copyStepForBatch(step: Step, names: readonly string[], suffix: string): Step {
  const id = `${step.id}${suffix}`;
  if (step.kind !== 'action') return { ...step, id, unwritten: true, steps: step.steps.map((one) => copyStepForBatch(one, names, suffix)) };
  const copy: ActionStep = { ...step, id, unwritten: true };
  return step.nodes !== undefined || step.member !== undefined || hasTrait(step.action, 'clusterScoped')
    ? copy
    : { ...copy, nodes: { names } };
}
