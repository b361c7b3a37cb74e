import { type Inventory, labelOf } from '../../../model/inventory.js';
import type { Plan } from '../../../model/plan.js';
import { rewriteActions } from '../../../input/runbooks/commands/resolve/rewrite.js';
import { NODE_GROUPS } from './platform.js';

const { poolLabel: MANAGED_LABEL, poolLabelAlias: EKSCTL_LABEL } = NODE_GROUPS;

/** A self-managed node group has only the label of eksctl, and EKS does not drain it. */
export function steps(plan: Plan, { nodes }: Inventory): Plan {
  return rewriteActions(plan, (step) => {
    const { action, rollout } = step;
    const group = step.nodes?.labels?.[MANAGED_LABEL];
    if (group === undefined || step.at.fields?.['nodes'] !== 'command') return undefined;
    if (rollout ? action === 'upgrade' : action !== 'uncordon') return undefined;
    const hasNodes = (label: string): boolean => nodes.some((node) => labelOf(node, label) === group);
    if (hasNodes(MANAGED_LABEL) || !hasNodes(EKSCTL_LABEL)) return undefined;
    const undrained = rollout?.platform === 'eks' && { rollout: { ...rollout, drain: false } };
    return [{ ...step, nodes: { names: [], labels: { [EKSCTL_LABEL]: group } }, ...undrained }];
  });
}
