import type { Fault } from '../../../kubernetes/balancers/monitor-verdict.js';
import { forMember, type Reaction, reactionTo } from '../../../kubernetes/balancers/monitors.js';
import type { BalancerTraits } from '../../../kubernetes/balancers/traits.js';
import { balancerTraitsOf } from '../../../kubernetes/balancers/vendors.js';
import type { LoadBalancer, Member } from '../../../model/inventory.js';

/** The health checks of one member. */
export interface MemberChecks {
  /** Undefined if the member stays in rotation. */
  readonly reactionTo: (fault: Fault) => Reaction | undefined;
  readonly markUp: number;
}

/** Whether an error of `/readyz` can take a member out of rotation. */
export const probesReadiness = (balancer: LoadBalancer): boolean => reactionTo(balancer, 'readyz-panic') !== undefined;

/** Without a monitor in the input, the times of the traits apply, and `/readyz` is not checked. */
export function memberChecks(traits: BalancerTraits, described: LoadBalancer | undefined, member: Member | undefined): MemberChecks {
  const own = described && forMember(described, member);
  const { detection, refusal, markUp } = own && own !== described ? balancerTraitsOf(own) : traits;
  if (typeof own?.monitor === 'object') return { reactionTo: (fault) => reactionTo(own, fault), markUp };
  return {
    reactionTo(fault) {
      const time = fault === 'port-closed' ? refusal : fault === 'host-down' || fault === 'etcd-down' ? detection : undefined;
      return time && { verdict: 'fails', time };
    },
    markUp,
  };
}
