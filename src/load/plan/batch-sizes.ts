import type { Inventory } from '../../model/inventory.js';
import type { NodeTarget, Plan, Step } from '../../model/plan.js';
import { targetMatchesNode } from '../../model/targets.js';

/**
 * Sets batch sizes from `maxUnavailable`, as node pool updates do (EKS, MachineDeployment, MachineConfigPool), unless a smaller batch is
 * given. A percentage is rounded down, to at least one node (Cluster API, `mdutil.MaxUnavailable`; machine-config-operator,
 * `maxUnavailable`).
 */
export function withBatchSizes(plan: Plan, inventory: Inventory): Plan {
  const sized = (step: Step): Step => {
    const own = step.kind === 'action' ? step : { ...step, steps: step.steps.map(sized) };
    if (own.kind === 'parallel' || own.kind === 'sequence' || own.nodes === undefined || own.maxUnavailable === undefined) return own;
    return { ...own, batch: Math.min(own.batch ?? Number.POSITIVE_INFINITY, unavailableCount(own.maxUnavailable, own.nodes, inventory)) };
  };
  const isLimited = (step: Step): boolean =>
    ('maxUnavailable' in step && step.maxUnavailable !== undefined) || (step.kind !== 'action' && step.steps.some(isLimited));
  return plan.steps.some(isLimited) ? { ...plan, steps: plan.steps.map(sized) } : plan;
}

function unavailableCount(maxUnavailable: number | string, target: NodeTarget, inventory: Inventory): number {
  const share = typeof maxUnavailable === 'string' ? Number.parseFloat(maxUnavailable) / 100 : undefined;
  return Math.max(1, share === undefined ? Number(maxUnavailable) : Math.floor(share * countOf(target, inventory)));
}

/** The number of nodes in a target. A group name counts all its members. */
function countOf(target: NodeTarget, inventory: Inventory): number {
  const named = new Set(target.names);
  const entries = inventory.nodes.filter((node) => named.delete(node.name) || targetMatchesNode(target, node));
  return entries.reduce((sum, { count = 1 }) => sum + count, named.size);
}
