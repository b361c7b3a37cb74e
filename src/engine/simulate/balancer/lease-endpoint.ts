/** kube-vip is an API client too: it deletes the virtual IP when it cannot renew its lease (kube-vip `pkg/cluster`, `onStoppedLeading`). */
import { balancerTraitsOf } from '../../../kubernetes/balancers/vendors.js';
import { range } from '../../../model/duration.js';
import type { LoadBalancer } from '../../../model/inventory.js';
import type { Cause } from '../../../model/timeline.js';
import { EVENT_RANK } from '../engine/clock.js';
import { type HostStop, stopCause } from '../nodes/machines.js';
import type { HaInstances } from './balancers.js';
import { endpointCause, type OwnEndpoint } from './own-endpoints.js';
import type { RotationContext } from './rotation.js';

interface LeaseEvents {
  readonly changed: () => void;
  /** No host has the address any more. */
  readonly released: (stop: HostStop) => void;
}

/** The instances of a kube-vip that reaches the API at one node's address. No instance can lead while that API server is down. */
export function withLeaseEndpoint(
  instances: HaInstances,
  balancer: LoadBalancer,
  own: OwnEndpoint,
  node: string,
  { machines, clock }: Pick<RotationContext, 'machines' | 'clock'>,
  { changed, released }: LeaseEvents,
): HaInstances {
  const lease = (range(balancer.failover) ?? balancerTraitsOf(balancer).takeover!).likely;
  let downSince: number | undefined;
  let lost: readonly Cause[] | undefined;

  function expire(since: number): void {
    if (downSince !== since) return;
    const [stop] = stopCause(machines, node);
    lost = [...stopCause(machines, node), endpointCause(own, clock.now, ', so no instance can hold its lease and the virtual IP')];
    changed();
    released({
      at: clock.now,
      abrupt: false,
      gone: false,
      step: machines.get(node)?.stop?.step ?? own.name,
      place: stop?.place ?? own.place,
    });
  }

  return {
    ...instances,
    isServing: () => lost === undefined && instances.isServing(),
    isFailingOver: () => lost === undefined && instances.isFailingOver(),
    downCauses: () => lost ?? instances.downCauses(),
    serversChanged() {
      const serves = machines.get(node)?.serving !== false;
      if (serves === (downSince === undefined)) return;
      const since = clock.now;
      [downSince, lost] = [serves ? undefined : since, undefined];
      if (serves) changed();
      else clock.schedule(since + lease, EVENT_RANK.network, () => expire(since));
    },
  };
}
