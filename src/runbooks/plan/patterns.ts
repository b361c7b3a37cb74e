import type { Inventory, Node } from '../../model/inventory.js';
import { machinesOf } from '../../model/machines.js';
import { matchesWildcard, isPattern } from '../../model/pattern.js';
import { actionsOf, everyStep, type NodeTarget, type Plan, type Step } from '../../model/plan.js';

/** Expands patterns such as `worker-*` to node names. A group whose members all match keeps its own name. */
export function withNames(plan: Plan, inventory: Inventory): Plan {
  const isWritten =
    everyStep(plan.steps).some((step) => 'nodes' in step && step.nodes?.names.some(isPattern)) ||
    actionsOf(plan.steps).some(({ affects }) => affects?.nodes?.some(isPattern));
  if (!isWritten) return plan;
  const namesOf = (names: readonly string[]): readonly string[] =>
    names.some(isPattern) ? [...new Set(names.flatMap((name) => (isPattern(name) ? namesMatching(name, inventory) : [name])))] : names;
  const target = (nodes: NodeTarget): NodeTarget => ({ ...nodes, names: namesOf(nodes.names) });
  const named = (step: Step): Step => {
    if (step.kind === 'parallel' || step.kind === 'sequence') return { ...step, steps: step.steps.map(named) };
    if (step.kind === 'each') return { ...step, nodes: target(step.nodes), steps: step.steps.map(named) };
    const { nodes, affects } = step;
    return {
      ...step,
      ...(nodes && { nodes: target(nodes) }),
      ...(affects?.nodes && { affects: { ...affects, nodes: namesOf(affects.nodes) } }),
    };
  };
  return { ...plan, steps: plan.steps.map(named) };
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
