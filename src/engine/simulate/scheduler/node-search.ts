import { lazy } from '../../../model/memoize.js';
import type { Filtering } from './filtering.js';
import { hasGroupNodes } from './group-nodes.js';
import { findGroupNode, findGroupNodeInZones } from './group-placement.js';
import { eligibleZones } from './group-spreading.js';
import { rankLeastAllocated } from './least-allocated.js';
import { hostPenalty } from './scoring.js';
import { constraintsKey, staticFilter } from './static-filters.js';
import type { SchedulerContext, SchedulingRequest, Zones } from './types.js';
import { type PodLocation, volumeHostOf } from './volumes.js';
import { orderHosts } from './host-order.js';

/** Filters and scores the nodes for a pod. */
export interface NodeSearch {
  /** The best schedulable host that `accepts`. */
  readonly bestHost: (request: SchedulingRequest, accepts: (host: string) => boolean, zones?: Zones) => string | undefined;
  /** The best host or group node. */
  readonly best: (request: SchedulingRequest, checkResources: boolean) => PodLocation | undefined;
  /** The same, followed by the other locations that spread the replicas equally well. Equivalent hosts appear once. */
  readonly equallyGood: (request: SchedulingRequest, checkResources: boolean) => readonly PodLocation[];
  /** The zones that counting restricts a pod to. Without group nodes, the filters do that. */
  readonly zonesOf: (request: SchedulingRequest) => Zones | undefined;
}

export const onHost = (host: string | undefined): PodLocation | undefined =>
  host === undefined ? undefined : { host, nodeClass: undefined };

export function createNodeSearch(context: SchedulerContext, filtering: Filtering): NodeSearch {
  const { population, machines, workloads, cordonsAndTaints, replicas } = context;
  const leastAllocated = lazy(() => rankLeastAllocated(orderHosts(population), cordonsAndTaints, workloads.freeResources));
  const zonesOf = (request: SchedulingRequest) => (hasGroupNodes(population) ? eligibleZones(context, request) : undefined);
  const withOwnClass = lazy(() => orderHosts(population).flatMap(({ name, hasOwnClass }) => (hasOwnClass ? name : [])));
  const hostOf = (name: string) => population.hosts.get(name)!;

  function bestHost(request: SchedulingRequest, accepts: (host: string) => boolean, zones?: Zones): string | undefined {
    const { facts } = request.set;
    const penaltyOf = hostPenalty(context, request);
    const rate = (host: string, toBeat: number): number => {
      const penalty = penaltyOf(host, toBeat);
      return penalty <= toBeat && (!zones || zones.has(hostOf(host).node.zone ?? '')) && accepts(host) ? penalty : Infinity;
    };
    const shortlist = filtering.shortlist(request);
    if (shortlist) return leastAllocated().among(rate, shortlist);
    return leastAllocated().inPool(rate, {
      key: () => `${constraintsKey(facts)} ${zones ? [...zones].join() : ''}`,
      includes: ({ node }) => staticFilter(facts, true)(node) && (!zones || zones.has(node.zone ?? '')),
    });
  }

  function best(request: SchedulingRequest, checkResources: boolean): PodLocation | undefined {
    const { set } = request;
    const feasible = () => filtering.feasible(request, { checkResources });
    const home = volumeHostOf(request);
    // A machine that replaces the host has another disk.
    if (home !== undefined)
      return cordonsAndTaints.isSchedulable(home) && !machines.get(home)?.stop?.gone && feasible()(home) ? onHost(home) : undefined;
    const zones = zonesOf(request);
    if (zones) return findGroupNodeInZones(context, set, zones, checkResources) ?? onHost(bestHost(request, feasible(), zones));
    // A node without a replica comes first, and a group node before a host.
    const emptyGroupNode = findGroupNode(context, set, { checkResources, withoutReplica: true });
    if (emptyGroupNode) return emptyGroupNode;
    const host = bestHost(request, feasible());
    if (!hasGroupNodes(population) || (host !== undefined && !replicas.byHost(set).has(host))) return onHost(host);
    return findGroupNode(context, set, { checkResources, withoutReplica: false }) ?? onHost(host);
  }

  /** Only replicas on the same node rule a host out. The zone weighs less, and free resources can outweigh it. */
  function equallyGood(request: SchedulingRequest, checkResources: boolean): readonly PodLocation[] {
    const { set, replaced } = request;
    const first = best(request, checkResources);
    if (!first || volumeHostOf(request) !== undefined || zonesOf(request)) return first ? [first] : [];
    const feasible = filtering.feasible(request, { checkResources });
    const isGroupNode = first.host === undefined;
    const ordinary = isGroupNode ? undefined : bestHost(request, (host) => !hostOf(host).hasOwnClass && feasible(host));
    const distinct = withOwnClass().filter((host) => cordonsAndTaints.isSchedulable(host));
    const candidates = [ordinary ?? [], distinct.filter(feasible)].flat();
    const counts = replicas.byHost(set);
    const hasEmptyGroupNode = isGroupNode && findGroupNode(context, set, { checkResources, withoutReplica: true }) !== undefined;
    const fewest = hasEmptyGroupNode ? 0 : Math.min(...candidates.map((host) => counts.get(host) ?? 0));
    const tied = candidates.filter((host) => (counts.get(host) ?? 0) === fewest);
    const penaltyOf = hostPenalty(context, request);
    const workers = tied.filter((host) => !hostOf(host).controlPlane).sort((a, b) => penaltyOf(a) - penaltyOf(b));
    const elsewhere = isGroupNode || workers.length > 1 ? workers.filter((host) => host !== replaced?.host) : workers;
    const hosts = [...elsewhere, ...tied.filter((host) => hostOf(host).controlPlane)];
    return [...(isGroupNode ? [first] : []), ...hosts.map((host) => onHost(host)!)];
  }

  return { bestHost, best, equallyGood, zonesOf };
}
