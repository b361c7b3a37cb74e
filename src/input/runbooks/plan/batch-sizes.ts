import type { Inventory } from '../../../model/inventory.js';
import type { NodeTarget, Plan, Step } from '../../../model/plan.js';
import { targetMatchesNode } from '../../../model/targets.js';

/**
 * Sets batch sizes from `maxUnavailable`, as node pool updates do (EKS, MachineDeployment, MachineConfigPool), unless a smaller batch is
 * given. A percentage is rounded down, to at least one node (Cluster API, `mdutil.MaxUnavailable`; machine-config-operator,
 * `maxUnavailable`).
 */
export function withBatchSizes(plan: Plan, inventory: Inventory): Plan {
  const withBatchSize = (step: Step): Step => {
    const copy = step.kind === 'action' ? step : { ...step, steps: step.steps.map(withBatchSize) };
    if (copy.kind === 'parallel' || copy.kind === 'sequence' || !copy.nodes || copy.maxUnavailable === undefined) return copy;
    return { ...copy, batch: Math.min(copy.batch ?? Infinity, unavailableCount(copy.maxUnavailable, copy.nodes, inventory)) };
  };
  const hasMaxUnavailable = (step: Step): boolean =>
    ('maxUnavailable' in step && step.maxUnavailable !== undefined) || (step.kind !== 'action' && step.steps.some(hasMaxUnavailable));
  return plan.steps.some(hasMaxUnavailable) ? { ...plan, steps: plan.steps.map(withBatchSize) } : plan;
}

function unavailableCount(maxUnavailable: number | string, target: NodeTarget, inventory: Inventory): number {
  const share = typeof maxUnavailable === 'string' ? Number.parseFloat(maxUnavailable) / 100 : undefined;
  return Math.max(1, share === undefined ? Number(maxUnavailable) : Math.floor(share * countNodes(target, inventory)));
}

/** The number of nodes that a step selects. An inventory entry with a `count` stands for that many nodes. */
function countNodes(target: NodeTarget, inventory: Inventory): number {
  const named = new Set(target.names);
  const entries = inventory.nodes.filter((node) => named.delete(node.name) || targetMatchesNode(target, node));
  return entries.reduce((sum, { count = 1 }) => sum + count, named.size);
}
