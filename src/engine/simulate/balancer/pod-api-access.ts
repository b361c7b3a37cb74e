/** Whether a pod reaches the API, and why not. */
import { API_SERVICE } from '../../../kubernetes/api-service.js';
import { findNode } from '../../../model/inventory.js';
import { firstOf } from '../../../model/list.js';
import type { Cause } from '../../../model/timeline.js';
import type { World } from '../engine/world.js';
import { stopCause } from '../nodes/machines.js';
import type { Balancer } from './balancers.js';
import { ENDPOINT_HAZARD, endpointCause } from './own-endpoints.js';

/** The control-plane hosts, including those that the plan adds. */
export const serversOf = ({ machines }: World): string[] => machines.all.flatMap(({ host }) => (host.controlPlane ? host.name : []));

/** Why no API server answers on any path. Undefined if one does. */
export function apiOutageOf({ machines, etcd }: World, servers: readonly string[]): readonly Cause[] | undefined {
  if (machines.idleOf(servers).length === servers.length) return servers.flatMap((host) => stopCause(machines, host));
  const quorum = etcd?.quorum();
  return quorum?.has === false ? quorum.causes : undefined;
}

function onlyEndpointsCause({ before, clock }: World, { members, own }: Balancer): Cause {
  const endpoints = members.map((host) => {
    const address = findNode(before, host)?.internalIP;
    return address ? `${host} (${address})` : host;
  });
  return {
    at: clock.now,
    event: `${API_SERVICE} leads only to ${firstOf(endpoints, 3)}, and not to the other API servers`,
    label: `leads only to ${firstOf(members, 3)}`,
    place: own!.place,
    hazard: ENDPOINT_HAZARD,
  };
}

/** Why a client's own path leads to no API server that serves. Undefined if it leads to one. */
export function pathOutageOf(world: World, path: Balancer | undefined): readonly Cause[] | undefined {
  const { machines, clock } = world;
  if (!path?.own || machines.idleOf(path.members).length < path.members.length) return undefined;
  const reason = path.own.role === 'pods' ? onlyEndpointsCause(world, path) : endpointCause(path.own, clock.now, '');
  return [...path.members.flatMap((host) => stopCause(machines, host)), reason];
}
