import type { Inventory, Node } from '../../../model/inventory.js';
import { machinesOf } from '../../../model/machines.js';
import { matchesWildcard, isPattern } from '../../../model/pattern.js';
import { actionsOf, everyStep, type NodeTarget, type Plan, type Step } from '../../../model/plan.js';

/** Expands patterns such as `worker-*` to node names. If all nodes of a node group match, the group's name is used instead. */
export function withExpandedPatterns(plan: Plan, inventory: Inventory): Plan {
  const hasPatterns =
    everyStep(plan.steps).some((step) => 'nodes' in step && step.nodes?.names.some(isPattern)) ||
    actionsOf(plan.steps).some(({ affects }) => affects?.nodes?.some(isPattern));
  if (!hasPatterns) return plan;
  const expandNames = (names: readonly string[]): readonly string[] =>
    names.some(isPattern) ? [...new Set(names.flatMap((name) => (isPattern(name) ? namesMatching(name, inventory) : [name])))] : names;
  const expandTarget = (nodes: NodeTarget): NodeTarget => ({ ...nodes, names: expandNames(nodes.names) });
  const expandStep = (step: Step): Step => {
    if (step.kind === 'parallel' || step.kind === 'sequence') return { ...step, steps: step.steps.map(expandStep) };
    if (step.kind === 'each') return { ...step, nodes: expandTarget(step.nodes), steps: step.steps.map(expandStep) };
    const { nodes, affects } = step;
    return {
      ...step,
      ...(nodes && { nodes: expandTarget(nodes) }),
      ...(affects?.nodes && { affects: { ...affects, nodes: expandNames(affects.nodes) } }),
    };
  };
  return { ...plan, steps: plan.steps.map(expandStep) };
}

/** The nodes that match a pattern, or else the balancer and etcd hosts that do. */
export function namesMatching(pattern: string, inventory: Inventory): readonly string[] {
  const names = inventory.nodes.flatMap((node) => matchingNames(node, pattern));
  return names.length > 0 ? names : [...machinesOf(inventory)].filter((name) => matchesWildcard(name, pattern));
}

function matchingNames({ name, count }: Node, pattern: string): readonly string[] {
  if (count === undefined) return matchesWildcard(name, pattern) ? [name] : [];
  const members = Array.from({ length: count }, (_, i) => `${name}-${i + 1}`).filter((member) => matchesWildcard(member, pattern));
  return members.length === count ? [name] : members;
}
