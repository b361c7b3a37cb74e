/** Applies `spreading`, `nodeSkew`, `zoneSpreading` and zonal volumes by counting, for runs in which some pods are on group nodes. */
import { matchesNodeSelection } from '../../../kubernetes/scheduler/filters/node-affinity.js';
import { sumOf } from '../../../model/collections.js';
import { countOf, findNode, type Inventory, type Node } from '../../../model/inventory.js';
import { memoize } from '../../../model/memoize.js';
import type { WorkloadFacts } from '../workload/facts.js';
import type { PodSet } from '../workload/pod-set.js';
import { constraintsKey, staticFilter } from './static-filters.js';
import type { SchedulerContext, SchedulingRequest, Zones } from './types.js';
import { nodesByZone, volumeZoneOf, zoneOfPod } from './volumes.js';

const selections = memoize((_inventory: Inventory) => new Map<string, { nodes: ReadonlySet<Node | undefined>; total: number }>());

/** The nodes that match a workload's node selection, whatever their taints. */
const selectedNodes = (inventory: Inventory, facts: WorkloadFacts) =>
  selections(inventory).getOrInsertComputed(constraintsKey(facts), () => {
    const nodes = inventory.nodes.filter((node) => matchesNodeSelection(node, facts, facts.selectorIsKnown));
    return { nodes: new Set(nodes), total: sumOf(nodes, countOf) };
  });

/** The fewest replicas on any selected node. Pods on unknown nodes are assumed to fill the emptiest nodes first. */
function globalMinimum({ inventory, machines, replicas }: SchedulerContext, set: PodSet): number {
  const { nodes, total } = selectedNodes(inventory, set.facts);
  const isSelected = (name: string): boolean => nodes.has(findNode(inventory, name));
  const remaining = total - machines.removed().filter(({ host }) => isSelected(host.name)).length;
  if (remaining <= 0) return 0;
  const counts = [...replicas.byHost(set), ...replicas.byGroupNode(set)].flatMap(([name, count]) => (isSelected(name) ? count : []));
  let pods = [...replicas.byClass(set).values()].reduce((sum, count) => sum + count, 0);
  let filled = remaining - counts.length;
  for (const count of counts.sort((a, b) => a - b)) {
    if (pods < count * filled) break;
    pods += count;
    filled++;
  }
  return Math.floor(pods / filled);
}

/**
 * How many replicas a node may already have and still take another. Cordoned nodes count for `nodeSkew`, so a pod that was drained
 * from one can wait for it (kubernetes `pkg/scheduler/framework/plugins/podtopologyspread/filtering.go`; nodeTaintsPolicy Ignore).
 */
export function maxColocatedReplicas(context: SchedulerContext, set: PodSet): number {
  const { spreading, nodeSkew } = set.facts;
  if (spreading === 'required') return 0;
  return nodeSkew === undefined ? Infinity : globalMinimum(context, set) + nodeSkew - 1;
}

/**
 * The zones that may take a new pod; undefined if it is not restricted, or zones are unknown. `apart` admits zones without a replica,
 * `even` those with the fewest. Cordoned zones count, so draining a whole zone leaves its pods Pending (nodeTaintsPolicy Ignore,
 * https://kubernetes.io/docs/concepts/scheduling-eviction/topology-spread-constraints/#spread-constraint-definition).
 */
export function eligibleZones({ inventory, replicas }: SchedulerContext, request: SchedulingRequest): Zones | undefined {
  const { set, replaced } = request;
  const zones = nodesByZone(inventory);
  const volumeZone = zones && volumeZoneOf(inventory, request);
  if (volumeZone !== undefined) return new Set([volumeZone]);
  if (!zones || set.facts.zoneSpreading === undefined) return undefined;
  const running = replaced && set.named(replaced.name);
  const vacated = running?.terminating === false ? zoneOfPod(inventory, set.facts, running) : undefined;
  const counts = replicas.byZone(set);
  const countIn = (zone: string): number => (counts.get(zone) ?? 0) - Number(zone === vacated);
  const matching = [...zones.keys()].filter((zone) => zones.get(zone)!.some(staticFilter(set.facts)));
  const limit = set.facts.zoneSpreading === 'apart' ? 0 : Math.min(...matching.map(countIn));
  return new Set(matching.filter((zone) => countIn(zone) <= limit));
}
