/** The fields of a NodePool, and its disruption budgets. */
import type { Resource } from '../../../model/resource.js';
import { scalarAt, valuesAt } from '../../../model/values.js';
import { matchesExtendedRequirement } from '../../../kubernetes/selector.js';
import { labelOf, type Node } from '../../../model/inventory.js';
import { shellWord } from '../../../model/shell-words.js';
import type { Provisioner } from '../../../kubernetes/addons/addon.js';
import { requirementOf } from '../../../kubernetes/addons/members.js';

export const POOL_LABEL = 'karpenter.sh/nodepool';
export const NODE_CLASS = 'spec.template.spec.nodeClassRef.name';
export const REQUIREMENTS = 'spec.template.spec.requirements';
export const BUDGETS = 'spec.disruption.budgets';
const DEFAULT_BUDGET = { nodes: '10%' };

/** How many of a pool's nodes drift replaces at once. Budgets with a schedule may be inactive, so they set no limit. */
export function driftBudget(pool: Pick<Resource, 'content'> | undefined, total: number): number {
  const declared = valuesAt(pool?.content, BUDGETS);
  const limits = (declared.length > 0 ? declared : [DEFAULT_BUDGET]).map((budget) => {
    const reasons = valuesAt(budget, 'reasons');
    const [, amount, percent] = /^(\d+)(%?)$/.exec(scalarAt(budget, 'nodes') ?? DEFAULT_BUDGET.nodes) ?? [];
    if (amount === undefined || scalarAt(budget, 'schedule') || (reasons.length > 0 && !reasons.includes('Drifted'))) return total;
    return percent ? Math.ceil((total * Number(amount)) / 100) : Number(amount);
  });
  return Math.min(total, ...limits);
}

/**
 * The setting is one entry and not a patch, because a patch would replace the other budgets. The most restrictive budget applies
 * (kubernetes-sigs/karpenter `pkg/apis/v1/nodepool.go`).
 */
export const rolloutWith: Provisioner['rolloutWith'] = (pool, batch) => {
  const spec = { disruption: { budgets: [{ nodes: String(batch) }] }, template: { metadata: { annotations: { rollout: 'next' } } } };
  return {
    setting: `{ nodes: "${batch}", reasons: [Drifted] } in ${BUDGETS}, where the strictest disruption budget applies`,
    command: `kubectl patch nodepool ${shellWord(pool)} --type merge -p ${shellWord(JSON.stringify({ spec }))}`,
  };
};

const OPERATOR = /^(?:In|NotIn|Exists|DoesNotExist|Gt|Lt)$/;

/** Every node is taken to fail requirements that are unknown or not understood. */
export function failsRequirements(declared: readonly unknown[] | undefined): (node: Node) => boolean {
  const requirements = declared?.map(requirementOf);
  if (!requirements?.every(({ operator }) => OPERATOR.test(operator))) return () => true;
  return (node) => !requirements.every((requirement) => matchesExtendedRequirement(labelOf(node, requirement.key), requirement));
}
