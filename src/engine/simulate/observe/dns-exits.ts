/**
 * CoreDNS 1.3.1 exits when client-go logs a broken watch, because its image has no /tmp for the log file. Earlier versions do not
 * (coredns/coredns#2464). The cures are version 1.4.0 (kubernetes#75414) and a volume at /tmp (kubernetes#82128).
 */
import { type Inventory, isDns } from '../../../model/inventory.js';
import { memoize } from '../../../model/memoize.js';
import { placeOf } from '../../../model/place.js';
import type { Cause } from '../../../model/timeline.js';
import { pathOutageOf, serversOf } from '../balancer/pod-api-access.js';
import { KUBERNETES_SERVICE_PATH } from '../connections/clients/watcher.js';
import type { ImpactState } from '../engine/ledger.js';
import { POD_START_TIME } from '../engine/timing.js';
import type { World } from '../engine/world.js';
import { stopCause } from '../nodes/machines.js';
import type { Observer } from './observer.js';

const exitsWithoutApi = memoize(({ dns, workloads }: Inventory): boolean => {
  if (!dns || (dns.provider ?? 'coredns') !== 'coredns' || !/^v?1\.3\.1(?!\d)/.test(dns.version ?? '')) return false;
  const mounts = workloads.find((workload) => isDns(workload, dns))?.mounts ?? [];
  return !mounts.some(({ paths, readOnly }) => !readOnly && paths?.some((path) => /^\/tmp\/?$/.test(path)));
});

/** Any pod may be connected to a server that stops, and then restarts once. While no server answers, every pod keeps exiting. */
export function observeDnsExits(world: World): Observer | undefined {
  const { before, inventory, machines, rotation, population, clock, ledger } = world;
  const servers = exitsWithoutApi(before) ? serversOf(world) : [];
  if (servers.length === 0) return undefined;
  let idle = machines.idleOf(servers).map(({ host }) => host.name);
  let restart: { readonly until: number; readonly causes: readonly Cause[] } | undefined;

  function impactOf(causes: readonly Cause[] | undefined, exposure: boolean): ImpactState | null {
    if (!causes || !exitsWithoutApi(inventory())) return null;
    const exit: Cause = {
      at: clock.now,
      event: 'CoreDNS 1.3.1 exits when it loses its API server (kubernetes#75414)',
      label: 'exits when it loses its API server',
      place: placeOf(before.dns!, 'version'),
    };
    return { class: { needs: 'api-watch' }, nodes: population.total, exposure, causes: [...causes, exit] };
  }

  return () => {
    const path = rotation.named(KUBERNETES_SERVICE_PATH);
    const stopsOf = (hosts: readonly string[]): Cause[] => hosts.flatMap((host) => stopCause(machines, host));
    const earlier = idle;
    idle = machines.idleOf(servers).map(({ host }) => host.name);
    const stopped = idle.filter((host) => !earlier.includes(host) && (path?.members.includes(host) ?? true));
    if (stopped.length > 0) {
      restart = { until: clock.now + POD_START_TIME.likely, causes: stopsOf(stopped) };
      clock.wake(restart.until);
    }
    const outage = idle.length === servers.length ? stopsOf(servers) : pathOutageOf(world, path);
    ledger.state('dns-resolution', 'crash loop', impactOf(outage, false));
    ledger.state('dns-resolution', 'restart', impactOf(!outage && restart && clock.now < restart.until ? restart.causes : undefined, true));
  };
}
