import { findNode, type Inventory, type NamedNode } from '../../../model/inventory.js';
import { actionsOf, type Plan } from '../../../model/plan.js';
import { normalizeReference, workloadReferences } from '../../../model/workload-ref.js';
import { capacityOf, countFittingPods, podRequestsOf } from '../scheduler/state/node-capacity.js';
import { type WorkloadFacts, workloadFacts } from './facts.js';

const isNamed = (facts: WorkloadFacts, reference: string): boolean =>
  [facts.key, ...workloadReferences(facts)].some((own) => normalizeReference(own) === reference);

const nodesOf = (inventory: Inventory, { pods }: WorkloadFacts): NamedNode[] =>
  pods.flatMap(({ node: name = '' }) => {
    const node = findNode(inventory, name);
    // The name of a group is not a node.
    return node?.allocatable && (node.count === undefined || node.name !== name) ? { name, node } : [];
  });

function isFull(inventory: Inventory, { name, node }: NamedNode, { requests = {} }: WorkloadFacts): boolean {
  const capacity = capacityOf(inventory, node, name);
  return capacity !== undefined && countFittingPods(podRequestsOf(requests), capacity.free) === 0;
}

/**
 * The nodes on which a step frees capacity that other pods may need: those of a workload that is scaled down, or rolled out on full nodes.
 * Only an individually simulated node gets the requests of a terminated pod back.
 */
export function freedNodes(inventory: Inventory, plan: Plan): NamedNode[] {
  return actionsOf(plan.steps).flatMap(({ action, workload, replicas = Infinity }) => {
    if (workload === undefined || (action !== 'scale' && action !== 'rollout')) return [];
    const reference = normalizeReference(workload);
    const facts = workloadFacts(inventory).find((one) => reference.endsWith(one.name) && isNamed(one, reference));
    if (!facts?.requests || facts.kind === 'DaemonSet') return [];
    const nodes = nodesOf(inventory, facts);
    const frees = action === 'scale' ? replicas < facts.pods.length : nodes.every((node) => isFull(inventory, node, facts));
    return frees ? nodes : [];
  });
}
