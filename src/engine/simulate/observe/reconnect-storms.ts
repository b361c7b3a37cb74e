import type { Inventory } from '../../../model/inventory.js';
import { type Place, placeOf } from '../../../model/place.js';
import type { Cause, BusiestApiServer } from '../../../model/timeline.js';
import { compareVersions, parseVersion } from '../../../kubernetes/versions.js';
import type { Clock } from '../engine/clock.js';
import type { Population } from '../nodes/population.js';
import type { ClientTraits } from '../connections/clients/traits.js';
import type { ImpactInterval } from '../engine/ledger.js';
import { type Machines, stopCause } from '../nodes/machines.js';
import type { Rotation } from '../balancer/rotation.js';
import { LARGE_CLUSTER_NODES, WATCH_CACHE_WARMUP } from '../engine/timing.js';
import type { Observer } from './observer.js';
import { possibleImpact } from '../engine/exposures.js';

/** Tracks kubelets that reconnect at the same time, and the API servers that take the load. */
export interface ReconnectStorms {
  /** Records that the clients on `weight` nodes lost `backend` and reconnect through a load balancer. */
  readonly moved: (client: ClientTraits, weight: number, balancer: string, backend: string) => void;
  readonly observe: Observer;
  /** The most kubelets that one API server had after a reconnect. Only tracked in the likely run. */
  readonly busiest: () => BusiestApiServer | undefined;
}

/** The kubelets that reconnect through one load balancer at this time. */
interface Wave {
  readonly from: string;
  nodes: number;
  /** How many of them close all their connections when a heartbeat fails. */
  closing: number;
  closer?: ClientTraits;
}

/**
 * Possible overload of the API servers in a large cluster; their capacity is unknown. Kubelets up to 1.22, and some of 1.23, close all
 * connections and relist when a heartbeat takes 10 s, which sustains an overload (kubernetes#65954, #107781). Before 1.31, a newly started
 * API server blocks watches and sends lists to etcd until its watch cache is initialized (KEP-4568).
 */
export function watchReconnectStorms(
  population: Population,
  machines: Machines,
  rotation: Rotation,
  clock: Clock,
  inventory: () => Inventory,
  connected: (() => { readonly backend: string; readonly weight: number } | undefined) | undefined,
  expose: (interval: ImpactInterval) => void,
): ReconnectStorms {
  if (population.total < LARGE_CLUSTER_NODES) return { moved() {}, observe() {}, busiest: () => undefined };
  const servers = machines.all.filter(({ host }) => host.controlPlane);
  /** The start times of the API servers that started during the plan. */
  const started = new Map<string, number>();
  const stops = new Map<string, readonly Cause[]>();
  const down = new Set<string>();
  let version = -1;
  const waves = new Map<string, Wave>();
  let busiest: BusiestApiServer | undefined;

  /** Clients stay where they reconnect, until `--goaway-chance` or the next stop moves them (kubernetes#48610, #88567). */
  function updateBusiest(): void {
    const now = connected?.();
    if (now && now.weight > (busiest?.nodes ?? 0) + 1e-6) busiest = { server: now.backend, nodes: now.weight, at: clock.now };
  }

  function watchStarts(): void {
    if (version === machines.version) return;
    version = machines.version;
    for (const { host, serving } of servers) {
      if (!serving) {
        down.add(host.name);
        stops.set(host.name, stopCause(machines, host.name));
      } else if (down.delete(host.name)) started.set(host.name, clock.now);
    }
  }

  const report = (key: string, to: number | null, causes: readonly Cause[], endedBy?: string) =>
    expose(
      possibleImpact({
        kind: 'api-overloaded',
        key,
        nodes: population.total,
        from: clock.now,
        to,
        causes,
        ...(endedBy !== undefined && { endedBy }),
      }),
    );

  function checkWave(balancer: string, { from, nodes, closing, closer }: Wave): void {
    const path = rotation.named(balancer);
    const members = path ? rotation.servingMembers(path) : [];
    if (members.length === 0) return;
    // Extrapolates from one API server to all. Only kubelets that close their connections count.
    if (closer && closing * (members.length + 1) >= LARGE_CLUSTER_NODES)
      return report(`reconnects ${from}`, null, [
        ...(stops.get(from) ?? []),
        {
          at: clock.now,
          code: 'reconnect-storm',
          event: `~${Math.round(closing)} kubelets that were connected to ${from} reconnect and relist at once, and again whenever a heartbeat takes 10s; ${members.length === 1 ? '1 API server is' : `${members.length} API servers are`} left to handle the load, with unknown capacity`,
          label: `~${Math.round(closing)} kubelets reconnect at once, and again after each slow response`,
          place: closer.place,
        },
        ...concurrencyCause(inventory(), clock.now, closing / members.length, closer.place),
      ]);
    const cold = members.filter((name) => clock.now - (started.get(name) ?? Number.NEGATIVE_INFINITY) < WATCH_CACHE_WARMUP);
    const hit = (nodes * cold.length) / members.length;
    if (hit < MIN_BLOCKED_WATCHES || !blocksOnColdCache(inventory())) return;
    const slow = coldCache(inventory(), clock.now, cold, hit);
    report(
      `cold ${cold.join(' ')}`,
      Math.max(...cold.map((name) => started.get(name)! + WATCH_CACHE_WARMUP)),
      [...(stops.get(from) ?? []), slow, ...concurrencyCause(inventory(), clock.now, hit / cold.length, slow.place)],
      'the watch caches are initialized',
    );
  }

  return {
    moved(client, weight, balancer, backend) {
      if (client.component !== 'kubelet') return;
      let wave = waves.get(balancer);
      if (!wave) waves.set(balancer, (wave = { from: backend, nodes: 0, closing: 0 }));
      wave.nodes += weight;
      if (!client.closeAll) return;
      wave.closing += weight;
      wave.closer = client;
    },
    observe() {
      watchStarts();
      if (waves.size === 0) return;
      for (const [balancer, wave] of waves) checkWave(balancer, wave);
      waves.clear();
      updateBusiest();
    },
    busiest: () => busiest,
  };
}

/** "Tens" of blocked watches are enough to starve their priority level (KEP-4568). */
const MIN_BLOCKED_WATCHES = 10;
/** From this version on, requests to an uninitialized watch cache get a 429 instead of blocking (ResilientWatchCacheInitialization). */
const RESILIENT_CACHE_SINCE = parseVersion('1.31.0')!;

function blocksOnColdCache({ controlPlane, kubernetesVersion }: Inventory): boolean {
  const version = parseVersion(controlPlane?.apiserver?.version ?? kubernetesVersion ?? '');
  return version === undefined || compareVersions(version, RESILIENT_CACHE_SINCE) < 0;
}

const coldCache = (inventory: Inventory, at: number, cold: readonly string[], nodes: number): Cause => ({
  at,
  code: 'cold-cache',
  event: `~${Math.round(nodes)} kubelets connect to ${cold.join(' and ')}, which started less than a minute ago and may not respond until its watch caches are initialized`,
  label: `API servers before 1.31 may be overloaded by ~${Math.round(nodes)} kubelets that connect right after startup`,
  place: placeOf(
    inventory,
    inventory.controlPlane?.apiserver?.version === undefined ? 'spec/kubernetesVersion' : 'spec/controlPlane/apiserver/version',
  ),
});

/** Defaults of kube-apiserver's `--max-requests-inflight` and `--max-mutating-requests-inflight` (its command-line reference). */
const READS = 400;
const WRITES = 200;

/**
 * How many requests one API server handles at once: the sum of both flags, which Priority and Fairness divides (kubernetes.io, flow
 * control), or no limit if either is 0. Watches only count while they start. `place`: where a flag is set.
 */
function concurrencyOf(inventory: Inventory): { readonly most: number; readonly place?: Place } {
  const flags = inventory.controlPlane?.apiserver?.flags;
  const of = (flag: string, otherwise: number): number => {
    const given = Number(flags?.[flag] ?? otherwise);
    return given === 0 ? Number.POSITIVE_INFINITY : given || otherwise;
  };
  const given = ['max-requests-inflight', 'max-mutating-requests-inflight'].find((flag) => flags?.[flag] !== undefined);
  return {
    most: of('max-requests-inflight', READS) + of('max-mutating-requests-inflight', WRITES),
    ...(given !== undefined && { place: placeOf(inventory, `spec/controlPlane/apiserver/flags/${given}`) }),
  };
}

/** Compares the requests to one API server with its concurrency limit. `fallback` is the place to blame if no flag sets that. */
function concurrencyCause(inventory: Inventory, at: number, nodes: number, fallback: Place): readonly Cause[] {
  const { most, place } = concurrencyOf(inventory);
  if (!Number.isFinite(most)) return [];
  return [
    {
      at,
      event: `each kubelet lists its pods, its node and all Services: at least ~${Math.round(nodes) * 3} requests for one API server, which handles ${most} at a time${place ? '' : ' by default'} and returns 429 when its queues are full`,
      label: `${most} concurrent requests; the rest are queued or get a 429`,
      place: place ?? fallback,
    },
  ];
}
