/** A new workload may be cut off from the network on purpose. */
import { DNS } from '../../kubernetes/dependencies/entity.js';
import { graphOf } from '../../kubernetes/dependencies/graph.js';
import { isolatingPolicies } from '../../kubernetes/dependencies/network-policies.js';
import { workloadsById } from '../../kubernetes/dependencies/objects.js';
import { requirementsOf } from '../../kubernetes/selector.js';
import type { Need } from './manifest-needs.js';
import type { MergeSide } from './sides.js';

/** Whether a new workload names no address, and has a policy of its own that allows no egress at all. */
function isSandbox(id: string, { inventory }: MergeSide, before: MergeSide): boolean {
  const workload = inventory && workloadsById(inventory).get(id);
  if (!workload || before.providers.has(id)) return false;
  const policies = isolatingPolicies(inventory, workload, 'egress').map(({ policy }) => policy!);
  const hasOwnPolicy = policies.some(({ podSelector }) => requirementsOf(podSelector).length > 0);
  const needs = graphOf(inventory).needs.get(id) ?? [];
  return hasOwnPolicy && policies.every(({ egress }) => egress!.length === 0) && !needs.some(({ type }) => type === 'address');
}

/** Nothing shows that a sandbox needs DNS. */
export const withDoubtOfSandbox = (need: Need, side: MergeSide, before: MergeSide): Need =>
  need.to === DNS && need.type === 'policy' && isSandbox(need.from, side, before) ? { ...need, unless: 'its pods look up no names' } : need;
