/** Which load balancers a node can leave before it stops, and how long leaving and returning take. See docs/reference/requests.md. */
import type { Inventory, LoadBalancer } from '../model/inventory.js';
import { memoize } from '../model/memoize.js';
import { forMember } from './balancers/monitors.js';
import { balancerTraitsOf } from './balancers/vendors.js';
import { hasUnusedMember, type NodeBalancer, nodeBalancerOf } from './entrances.js';

/** The time that requests in progress get: the default `terminationGracePeriodSeconds`, which they would get from a pod. */
const REQUEST_GRACE = 30_000;

/** Times are in milliseconds. */
export interface Departure<T extends NodeBalancer = NodeBalancer> {
  readonly balancers: readonly T[];
  /** The wait until a disabled member gets no new connections, and has finished its requests. */
  readonly afterLeaving: number;
  /** The wait until the health checks have marked an enabled member up. */
  readonly afterJoining: number;
}

export const apiBalancersOf = (inventory: Inventory): NodeBalancer[] =>
  inventory.loadBalancers
    .filter((one) => one.fronts === 'kube-apiserver' && balancerTraitsOf(one).spreads)
    .map((one) => nodeBalancerOf(inventory, one));

/** The absence of an only member would lengthen the outage. A step enables all members of its node, and so also one that was out of use. */
const nodesThatMayLeave = memoize(
  (one: NodeBalancer): ReadonlySet<string> => new Set(one.nodes.length > 1 && !hasUnusedMember(one, one.nodes) ? one.nodes : []),
);

const distinctChecks = memoize(({ balancer }: NodeBalancer): LoadBalancer[] => [
  ...new Set(balancer.members!.map((member) => forMember(balancer, member))),
]);

export function departureFrom<T extends NodeBalancer>(candidates: readonly T[], nodes: readonly string[]): Departure<T> {
  const balancers = candidates.filter((one) => nodes.some((node) => nodesThatMayLeave(one).has(node)));
  const traits = balancers.map(({ balancer }) => balancerTraitsOf(balancer));
  const checks = balancers.flatMap(distinctChecks);
  return {
    balancers,
    afterLeaving: REQUEST_GRACE + Math.max(0, ...traits.map(({ disableDelay }) => disableDelay?.most ?? 0)),
    afterJoining: Math.max(0, ...checks.map((one) => balancerTraitsOf(one).markUp)),
  };
}
