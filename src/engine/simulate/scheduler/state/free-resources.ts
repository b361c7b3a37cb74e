import type { Amounts } from '../../../../kubernetes/quantity.js';
import { insufficientResources } from '../../../../kubernetes/scheduler/filters/node-resources-fit.js';
import { increment } from '../../../../kubernetes/scheduler/pod-counts.js';
import type { Population } from '../../nodes/population.js';
import type { WorkloadFacts } from '../../workload/facts.js';
import type { FreeResources, ResourceCandidates, ResourceShortage } from '../types.js';
import {
  capacityOf,
  countFittingPods,
  isSpareCapacityKnown,
  podRequestsOf,
  requestsExtendedResource,
  someSpareCapacityFor,
  type SpareCapacity,
  spareCapacityFor,
  type Totals,
} from './node-capacity.js';
import { RescheduledRequests } from './rescheduled-requests.js';

interface HostResources {
  readonly size: Amounts;
  readonly free: Totals;
  /** What would be free without the pods that were rescheduled here. */
  readonly freeOfArrivals: Totals;
  share: number;
}

interface Usage {
  readonly population: Population;
  readonly of: (host: string) => HostResources | undefined;
  readonly rescheduled: RescheduledRequests;
}

/** CPU and memory weigh the same (kubernetes `pkg/scheduler/apis/config/v1/defaults.go`, defaultResourceSpec). */
const freeShare = (size: Amounts, free: Amounts): number =>
  ((size.cpu ? free.cpu! / size.cpu : 0) + (size.memory ? free.memory! / size.memory : 0)) / 2;

function initialResources(population: Population, name: string): HostResources | undefined {
  const host = population.hosts.get(name);
  const capacity = host && !host.appliance ? capacityOf(population.inventory, host.node, name) : undefined;
  if (!capacity) return undefined;
  const { size, free } = capacity;
  return { size, free: { ...free }, freeOfArrivals: { ...free }, share: freeShare(size, free) };
}

function fitsIfRepacked({ population, of, rescheduled }: Usage, facts: WorkloadFacts, candidates: ResourceCandidates): boolean {
  const { hosts, groupShare, zones } = candidates;
  const requests = podRequestsOf(facts.requests!);
  const spare = spareCapacityFor(population, facts, zones);
  const used = rescheduled.used(zones);
  let slots = Math.ceil(spare.slots * groupShare) - rescheduled.countAtLeast(requests, zones);
  const total: Totals = {};
  for (const name in requests) total[name] = (spare.total[name] ?? 0) * groupShare - (used[name] ?? 0);
  for (const host of hosts.flatMap((name) => of(name) ?? [])) {
    slots += countFittingPods(requests, zones ? host.free : host.freeOfArrivals);
    for (const name in requests) total[name]! += host.free[name] ?? 0;
  }
  return slots >= 1 && insufficientResources(requests, total).length === 0;
}

/** Names the resource that most hosts lack or, without hosts, the scarcest one. */
function shortageOf({ population, of, rescheduled }: Usage, facts: WorkloadFacts, candidates: ResourceCandidates): ResourceShortage {
  const { hosts, groupShare, zones } = candidates;
  const requests = podRequestsOf(facts.requests!);
  const spare = spareCapacityFor(population, facts, zones);
  const used = rescheduled.used(zones);
  const most: Totals = {};
  // No group node has more free than all of them together.
  for (const name in requests)
    most[name] = Math.max(0, Math.min(spare.most[name] ?? 0, (spare.total[name] ?? 0) * groupShare - (used[name] ?? 0)));
  const lackingHosts = new Map<string, number>();
  for (const host of hosts) {
    const free = of(host)?.free ?? {};
    for (const name of insufficientResources(requests, free)) increment(lackingHosts, name, 1);
    for (const name in requests) most[name] = Math.max(most[name]!, free[name] ?? 0);
  }
  const scarcity = (name: string): number => lackingHosts.get(name) ?? requests[name]! / Math.max(1, most[name]!);
  const resource = (lackingHosts.size > 0 ? [...lackingHosts.keys()] : Object.keys(requests)).sort((a, b) => scarcity(b) - scarcity(a))[0]!;
  return { resource, asked: requests[resource]!, most: most[resource]! };
}

export function createFreeResources(population: Population): FreeResources {
  const { inventory } = population;
  const hosts = new Map<string, HostResources | undefined>();
  const of = (name: string) => hosts.get(name) ?? hosts.getOrInsertComputed(name, () => initialResources(population, name));
  const rescheduled = new RescheduledRequests();
  const usage: Usage = { population, of, rescheduled };
  /** Group nodes that were found full, with their schedulable share at that time. Valid until a pod leaves one. */
  const fullAtShare = new Map<SpareCapacity, number>();
  let headroom = 1;
  let version = 0;
  let onChanged: ((host: string) => void) | undefined;
  let onFreed: ((host: string | undefined) => void) | undefined;

  return {
    of,
    fitsOnGroupNodes(facts, groupShare, zones) {
      if (!facts.requests) return true;
      // A pod fits for certain if a few nodes have room for it beside all rescheduled pods.
      const some = someSpareCapacityFor(population, facts, zones);
      if (some?.slots && groupShare() === 1 && rescheduled.leaveSpaceFor(podRequestsOf(facts.requests), some, 1, zones)) return true;
      const spare = spareCapacityFor(population, facts, zones);
      if (spare.isUnknown || spare.slots === 0) return spare.isUnknown;
      const share = groupShare();
      const fits = fullAtShare.get(spare) !== share && rescheduled.leaveSpaceFor(podRequestsOf(facts.requests), spare, share, zones);
      if (!fits) fullAtShare.set(spare, share);
      return fits;
    },
    fitsInitially(node, facts) {
      if (!facts.requests) return true;
      const requests = podRequestsOf(facts.requests);
      const capacity = capacityOf(inventory, node, node.name);
      return capacity ? insufficientResources(requests, capacity.free).length === 0 : !requestsExtendedResource(inventory, requests);
    },
    dependsOnPacking(facts, candidates) {
      headroom = 0;
      return fitsIfRepacked(usage, facts, candidates);
    },
    shortage: (facts, candidates) => shortageOf(usage, facts, candidates),
    isKnown: (facts, { host }) =>
      facts.requests !== undefined && (host === undefined ? isSpareCapacityKnown(population, facts) : of(host) !== undefined),
    account(facts, pod, arrives) {
      version++;
      if (!arrives && pod.host === undefined) fullAtShare.clear();
      if (!arrives) onFreed?.(pod.host);
      if (!facts.requests || (pod.host === undefined && pod.nodeClass === undefined)) return;
      const isOnInitialNode = pod.host !== undefined && pod.inventoryEntry?.node === pod.host;
      const requests = podRequestsOf((isOnInitialNode && pod.inventoryEntry?.requests) || facts.requests);
      if (!isOnInitialNode) rescheduled.add(requests, pod, arrives ? 1 : -1);
      if (pod.host === undefined) headroom = 0;
      const host = pod.host === undefined ? undefined : of(pod.host);
      if (!host) return;
      for (const name in requests) {
        if (host.free[name] === undefined) continue;
        const change = arrives ? -requests[name]! : requests[name]!;
        host.free[name] += change;
        if (isOnInitialNode) host.freeOfArrivals[name]! += change;
        else if (change < 0) headroom = Math.min(headroom, host.free[name] / (host.size[name] || 1));
      }
      host.share = freeShare(host.size, host.free);
      onChanged?.(pod.host!);
    },
    headroom: () => headroom,
    version: () => version,
    whenChanged: (listener) => void (onChanged = listener),
    whenFreed: (listener) => void (onFreed = listener),
  };
}
