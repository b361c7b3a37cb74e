import { KUBERNETES_SERVICE_PATH } from '../connections/clients/watcher.js';
import type { Etcd } from '../control-plane/etcd.js';
import type { Machines } from '../nodes/machines.js';
import type { Rotation } from './rotation.js';

/** The current availability of the Kubernetes API. */
export interface ApiAvailability {
  /** An API server is serving and etcd has quorum, whether or not clients can reach them. */
  readonly serves: () => boolean;
  /** Every balancer is up and has a serving member. */
  readonly isReached: () => boolean;
  /** A standby balancer instance is taking over. */
  readonly isFailingOver: () => boolean;
  /** Clients can write through the balancers. */
  readonly takesWrites: () => boolean;
  /** A request from outside the cluster succeeds through some endpoint, at the latest after a failover. */
  readonly answers: () => boolean;
}

/** Queried at every event, so the result is cached until a machine or the rotation changes. */
export function watchApiAvailability(machines: Machines, rotation: Rotation, etcd: Etcd | undefined): ApiAvailability {
  let known: { readonly machines: number; readonly rotation: number; readonly reached: boolean } | undefined;
  const hasQuorum = () => etcd?.quorum().has ?? true;
  const isReached = () => {
    if (known?.machines !== machines.version || known.rotation !== rotation.version)
      known = {
        machines: machines.version,
        rotation: rotation.version,
        reached: rotation
          .balancers()
          .every(
            ({ members, downCauses: silentFor }) =>
              members.length === 0 || (silentFor().length === 0 && members.some((host) => machines.get(host)?.serving)),
          ),
      };
    return known.reached;
  };
  const hasEndpoint = (): boolean =>
    rotation
      .balancers()
      .filter(({ name }) => name !== KUBERNETES_SERVICE_PATH)
      .filter((balancer) => balancer.downCauses().length === 0 || balancer.isFailingOver())
      .some(({ members }) => members.length === 0 || members.some((host) => machines.get(host)?.serving));
  return {
    answers: () => hasQuorum() && (isReached() || hasEndpoint()),
    serves: () => hasQuorum() && machines.all.some(({ host, serving }) => host.controlPlane && serving),
    isReached,
    isFailingOver: () => rotation.balancers().some((balancer) => balancer.isFailingOver()),
    takesWrites: () => hasQuorum() && isReached(),
  };
}
