/** Detects the Services that lose their external address because its holder cannot renew a Lease (kube-vip/kube-vip#732). */
import { type LeaseHolder, leaseHoldersOf } from '../../../kubernetes/address-leases.js';
import { apiEndpointsOf } from '../../../kubernetes/dependencies/api-endpoints.js';
import { list } from '../../../model/list.js';
import { qualifiedName } from '../../../model/resource.js';
import { type Cause, OUTSIDE } from '../../../model/timeline.js';
import { ENDPOINT_HAZARD, isSeparate } from '../balancer/own-endpoints.js';
import { apiOutageOf, pathOutageOf, serversOf } from '../balancer/pod-api-access.js';
import { KUBERNETES_SERVICE_PATH } from '../connections/clients/watcher.js';
import type { World } from '../engine/world.js';
import type { Observer } from './observer.js';

/** The name of the holder's path to the API. Undefined if that leads to every API server. */
function pathOf({ before, population }: World, { object, lease }: LeaseHolder): string | undefined {
  const own = population.endpoints.find((one) => isSeparate(one) && [object.id, qualifiedName(object)].includes(one.client));
  const hasEndpoint = apiEndpointsOf(before).some(({ client, path }) => client === object.id && path.kind !== 'service');
  return own?.name ?? (hasEndpoint || lease.hasKubeconfig ? undefined : KUBERNETES_SERVICE_PATH);
}

function observeHolder(world: World, holder: LeaseHolder, servers: readonly string[]): Observer {
  const { rotation, clock, ledger } = world;
  const { object, lease, place, services } = holder;
  const path = pathOf(world, holder);
  let deadline: number | undefined;
  let isReleased = false;

  const releaseOf = (addresses: readonly string[]): Cause => ({
    at: clock.now,
    event: `${lease.program} cannot renew its Lease without the API, and releases ${addresses.length > 0 ? list(addresses) : 'the address'}`,
    label: 'holds the addresses of Services through a Lease',
    place,
    hazard: ENDPOINT_HAZARD,
  });

  return () => {
    const causes = apiOutageOf(world, servers) ?? pathOutageOf(world, path === undefined ? undefined : rotation.named(path));
    if (!causes) deadline = undefined;
    else if (deadline === undefined) clock.wake((deadline = clock.now + lease.renewDeadline));
    if (isReleased === (deadline !== undefined && clock.now >= deadline)) return;
    isReleased = !isReleased;
    for (const { key, addresses, isUncertain } of services) {
      const impact = { class: { needs: 'lease' }, target: key + OUTSIDE, exposure: isUncertain };
      ledger.state(
        'service-unreachable',
        `${key} by ${object.id}`,
        causes ? { ...impact, causes: [...causes, releaseOf(addresses)] } : null,
      );
    }
  };
}

export function observeLeasedAddresses(world: World): Observer[] {
  const holders = leaseHoldersOf(world.before);
  const servers = holders.length > 0 ? serversOf(world) : [];
  return servers.length > 0 ? holders.map((holder) => observeHolder(world, holder, servers)) : [];
}
