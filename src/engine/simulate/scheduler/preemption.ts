import type { Amounts } from '../../../kubernetes/quantity.js';
import { insufficientResources } from '../../../kubernetes/scheduler/filters/node-resources-fit.js';
import { findNode, type Inventory } from '../../../model/inventory.js';
import { memoize, memoizeRecent } from '../../../model/memoize.js';
import { hasUnknownPlacement, workloadFacts } from '../workload/facts.js';
import { capacityOf, podRequestsOf, requestsByNode } from './state/node-capacity.js';
import { staticFilter } from './static-filters.js';
import type { SchedulerContext, SchedulingRequest } from './types.js';

/** The requests of lower-priority pods by node; undefined if a node or request is unknown. DaemonSet pods would return at once. */
const lowerPriorityRequests = memoize((inventory: Inventory) =>
  memoizeRecent((priority): { readonly byNode: ReadonlyMap<string, Amounts> | undefined } => {
    const lower = workloadFacts(inventory).filter((other) => other.priority < Number(priority) && other.kind !== 'DaemonSet');
    return { byNode: lower.some((facts) => !facts.requests || hasUnknownPlacement(facts)) ? undefined : requestsByNode(lower) };
  }),
);

/**
 * Whether evicting lower-priority pods would make a pod fit. Budgets do not prevent that, and the victims are not tracked
 * (https://kubernetes.io/docs/concepts/scheduling-eviction/pod-priority-preemption/#preemption).
 */
export function canPreempt(
  { inventory, machines, cordonsAndTaints }: SchedulerContext,
  { set, onControlPlane }: SchedulingRequest,
): boolean {
  const { byNode } = lowerPriorityRequests(inventory)(String(set.facts.priority));
  if (!byNode) return true;
  const passes = staticFilter(set.facts, onControlPlane);
  for (const [name, victims] of byNode) {
    const node = findNode(inventory, name);
    if (!node || cordonsAndTaints.cordoned.has(name) || machines.get(name)?.up === false || !passes(node)) continue;
    const free = { ...capacityOf(inventory, node, name)?.free };
    for (const resource in victims) if (free[resource] !== undefined) free[resource] += victims[resource]!;
    if (insufficientResources(podRequestsOf(set.facts.requests!), free).length === 0) return true;
  }
  return false;
}
