/** Places pods on group nodes. These pass the static filters; cordons, ports, spreading and resources are applied by counting. */
import { countOf, findNode, type Node } from '../../../model/inventory.js';
import { memoize } from '../../../model/memoize.js';
import { sizeOfMembers } from '../../../model/node-set.js';
import type { Population } from '../nodes/population.js';
import type { PodSet } from '../workload/pod-set.js';
import { eligibleGroupNodes, hasGroupNodes } from './group-nodes.js';
import { maxColocatedReplicas } from './group-spreading.js';
import { constraintsKey, staticFilter } from './static-filters.js';
import type { SchedulerContext, Zones } from './types.js';
import { type FeasibleNodes, nodesByZone, type PodLocation } from './volumes.js';

const classesBySize = memoize(({ classes }: Population) =>
  classes.filter(({ host }) => host === undefined).sort((a, b) => b.count - a.count),
);

const groupSize = ({ population }: SchedulerContext, node: Node): number => countOf(node) - (population.hostsOf.get(node)?.length ?? 0);

const schedulableIn = (context: SchedulerContext, node: Node): number =>
  groupSize(context, node) - sizeOfMembers(context.cordonsAndTaints.unschedulable.of(node.name));

/** Of the group nodes that pass the static filters, the share that is schedulable. */
export function schedulableShare(context: SchedulerContext, { facts }: PodSet, zones?: Zones): number {
  let [all, schedulable] = [0, 0];
  if (zones)
    for (const node of [...zones].flatMap((zone) => nodesByZone(context.inventory)!.get(zone)!).filter(staticFilter(facts))) {
      all += groupSize(context, node);
      schedulable += schedulableIn(context, node);
    }
  else
    for (const [id, count] of eligibleGroupNodes(context.population, facts)) {
      all += count;
      schedulable += Math.max(0, count - context.cordonsAndTaints.closedIn(id, facts));
    }
  return all === 0 ? 0 : 1 - (all - schedulable) / all;
}

/** How many schedulable nodes of a class have more than `limit` replicas, or a pod with a conflicting host port. */
function occupiedIn(
  { inventory, population, cordonsAndTaints, replicas }: SchedulerContext,
  id: string,
  set: PodSet,
  limit: number,
): number {
  const listed = new Set<string>();
  let unlisted = 0;
  for (const other of [set, ...set.hostPortConflicts]) {
    const most = other === set ? limit : 0;
    // Rescheduled pods are assumed to fill one node after another.
    unlisted += Math.floor((replicas.byClass(other).get(id) ?? 0) / (most + 1));
    for (const [name, count] of replicas.byGroupNode(other)) {
      const node = count > most ? findNode(inventory, name) : undefined;
      if (node && population.classOf.get(node)?.id === id && !cordonsAndTaints.unschedulable.hasName(inventory, name)) listed.add(name);
    }
  }
  return unlisted + listed.size;
}

const feasibleCache = memoize((_context: SchedulerContext) => ({ version: -1, byKey: new Map<string, FeasibleNodes>() }));

/** The feasible group nodes, and the hosts that are equivalent to them. */
function feasibleNodes(context: SchedulerContext, { facts }: PodSet, zone: string | undefined): FeasibleNodes {
  const { inventory, population, machines, cordonsAndTaints } = context;
  const cache = feasibleCache(context);
  if (cache.version !== cordonsAndTaints.version()) cache.byKey.clear();
  cache.version = cordonsAndTaints.version();
  const key = zone === undefined ? constraintsKey(facts) : `${constraintsKey(facts)} in ${zone}`;
  return cache.byKey.getOrInsertComputed(key, () => {
    const passes = staticFilter(facts);
    const matches = (node: Node): boolean => (zone === undefined || node.zone === zone) && passes(node);
    const hosts = machines.all.flatMap(({ host: { name, node, hasOwnClass } }) =>
      !hasOwnClass && cordonsAndTaints.isSchedulable(name) && !cordonsAndTaints.taintOn(name, facts) && matches(node) ? name : [],
    );
    let total = hosts.length;
    if (zone === undefined)
      for (const [id, count] of eligibleGroupNodes(population, facts)) total += Math.max(0, count - cordonsAndTaints.closedIn(id, facts));
    else for (const node of nodesByZone(inventory)!.get(zone)!.filter(matches)) total += schedulableIn(context, node);
    return { key, matches, hosts: new Set(hosts), unschedulable: cordonsAndTaints.unschedulable.copy(), total };
  });
}

/** Default spreading keeps the pod off hosts with a replica, unless every feasible node has one. */
function locationIn(context: SchedulerContext, set: PodSet, nodeClass: string, zone?: string): PodLocation {
  const offer = feasibleNodes(context, set, zone);
  const occupied = [...context.replicas.byHost(set).keys()].filter((host) => offer.hosts.has(host));
  const except = occupied.length < offer.total ? occupied : [];
  return { host: undefined, nodeClass, ...(zone !== undefined && { zone }), among: { offer, except, total: offer.total - except.length } };
}

/** A feasible node of the largest class that has one. `withoutReplica`: only a node that has no pod of the set. */
export function findGroupNode(
  context: SchedulerContext,
  set: PodSet,
  { checkResources, withoutReplica }: { readonly checkResources: boolean; readonly withoutReplica: boolean },
): PodLocation | undefined {
  const { population, workloads, cordonsAndTaints } = context;
  if (!hasGroupNodes(population)) return undefined;
  if (checkResources && !workloads.freeResources.fitsOnGroupNodes(set.facts, () => schedulableShare(context, set))) return undefined;
  const eligible = eligibleGroupNodes(population, set.facts);
  const limit = withoutReplica ? 0 : maxColocatedReplicas(context, set);
  const found = classesBySize(population).find(({ id }) => {
    const schedulable = (eligible.get(id) ?? 0) - cordonsAndTaints.closedIn(id, set.facts);
    return schedulable > 0 && (limit === Infinity || schedulable > occupiedIn(context, id, set, limit));
  });
  return found && locationIn(context, set, found.id);
}

export function findGroupNodeInZones(
  context: SchedulerContext,
  set: PodSet,
  zones: Zones,
  checkResources: boolean,
): PodLocation | undefined {
  const { inventory, population, workloads } = context;
  const { fitsOnGroupNodes, fitsInitially } = workloads.freeResources;
  const passes = staticFilter(set.facts);
  for (const zone of zones) {
    const only = new Set([zone]);
    if (checkResources && !fitsOnGroupNodes(set.facts, () => schedulableShare(context, set, only), only)) continue;
    for (const node of nodesByZone(inventory)!.get(zone)!) {
      const nodeClass = population.classOf.get(node)?.id;
      if (
        nodeClass !== undefined &&
        schedulableIn(context, node) > 0 &&
        passes(node) &&
        (!checkResources || fitsInitially(node, set.facts))
      )
        return locationIn(context, set, nodeClass, zone);
    }
  }
  return undefined;
}

/** The location that a step names: a host, a group node, or any node of a group. */
export function namedLocation(context: SchedulerContext, name: string): PodLocation {
  const { inventory, population, cordonsAndTaints } = context;
  if (population.hosts.has(name)) return { host: name, nodeClass: undefined };
  const node = findNode(inventory, name);
  const nodeClass = node && population.classOf.get(node)?.id;
  if (node?.name !== name || node.count === undefined || nodeClass === undefined) return { host: undefined, nodeClass };
  const total = schedulableIn(context, node);
  const unschedulable = cordonsAndTaints.unschedulable.copy();
  const offer: FeasibleNodes = { key: `group ${name}`, matches: (other) => other === node, hosts: new Set(), unschedulable, total };
  return { host: undefined, nodeClass, among: { offer, except: [], total } };
}
