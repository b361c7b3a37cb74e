import { type Amounts, amountsOf } from '../../../../kubernetes/quantity.js';
import { STANDARD_RESOURCES } from '../../../../kubernetes/scheduler/filters/node-resources-fit.js';
import { countOf, findNode, type Inventory, type Node, type Pod, type Workload } from '../../../../model/inventory.js';
import { memoize, memoizeRecent } from '../../../../model/memoize.js';
import type { Population } from '../../nodes/population.js';
import type { WorkloadFacts } from '../../workload/facts.js';
import { constraintsKey, staticFilter } from '../static-filters.js';
import type { Zones } from '../types.js';

type Requests = NonNullable<Workload['requests']>;
export type Totals = Record<string, number>;

/** A node's allocatable resources, and what is free when the plan begins. */
export interface Capacity {
  readonly size: Amounts;
  readonly free: Amounts;
}

export function addAmounts(totals: Totals, amounts: Amounts, factor = 1): void {
  for (const name in amounts) totals[name] = (totals[name] ?? 0) + amounts[name]! * factor;
}

/** A pod's requests, including its slot in `pods`. Equal requests usually share one object. */
export const podRequestsOf = memoize((requests: Requests): Amounts => sharedRequests(JSON.stringify(requests)));
const sharedRequests = memoizeRecent((json): Amounts => ({ ...amountsOf(JSON.parse(json) as Requests), pods: 1 }));
const NO_REQUESTS = {};

export function requestsByNode(
  workloads: readonly { readonly requests?: Requests | undefined; readonly pods?: readonly Pod[] }[],
): ReadonlyMap<string, Amounts> {
  const totals = new Map<string, Totals>();
  for (const { requests = NO_REQUESTS, pods = [] } of workloads)
    for (const { node, requests: own } of pods)
      if (node !== undefined)
        addAmounts(
          totals.getOrInsertComputed(node, () => ({})),
          podRequestsOf(own ?? requests),
        );
  return totals;
}

const listedRequests = memoize(({ workloads }: Inventory) => requestsByNode(workloads));

/** The group members that have listed pods, for groups without `requested`. */
const membersWithPods = memoize((inventory: Inventory) =>
  Map.groupBy(listedRequests(inventory).keys(), (name) => {
    const group = findNode(inventory, name);
    return group?.count === undefined || group.name === name || group.requested ? undefined : group;
  }),
);

const allocatableOf = memoize((node: Node): Amounts => amountsOf(node.allocatable!));
const requestedOf = memoize((node: Node): Amounts => amountsOf(node.requested!));

const capacities = memoize((_inventory: Inventory) => new Map<string, Capacity>());

/** `name` may be that of a group's member. Undefined if the allocatable resources are unknown. */
export function capacityOf(inventory: Inventory, node: Node, name: string): Capacity | undefined {
  if (!node.allocatable) return undefined;
  const known = capacities(inventory);
  return known.get(name) ?? known.getOrInsertComputed(name, () => computeCapacity(inventory, node, name));
}

function computeCapacity(inventory: Inventory, node: Node, name: string): Capacity {
  const size = allocatableOf(node);
  const listed = node.requested?.pods === undefined ? listedRequests(inventory).get(name) : undefined;
  const used: Amounts = node.requested
    ? { ...(listed?.pods !== undefined && { pods: listed.pods }), ...requestedOf(node) }
    : (listed ?? {});
  const free: Totals = {};
  for (const resource in size) free[resource] = size[resource]! - (used[resource] ?? 0);
  return { size, free };
}

const extendedResources = memoize(
  ({ nodes }: Inventory): ReadonlySet<string> =>
    new Set(nodes.flatMap(({ allocatable }) => Object.keys(allocatable ?? {}).filter((name) => !STANDARD_RESOURCES.has(name)))),
);

/** Whether a pod requests a resource such as nvidia.com/gpu that some node lists. Nodes of unknown capacity then lack it. */
export function requestsExtendedResource(inventory: Inventory, requests: Amounts): boolean {
  for (const name in requests) if (requests[name]! > 0 && extendedResources(inventory).has(name)) return true;
  return false;
}

export function countFittingPods(requests: Amounts, free: Amounts): number {
  let count = Infinity;
  for (const name in requests) {
    if (requests[name] === 0 || (free[name] === undefined && STANDARD_RESOURCES.has(name))) continue;
    count = Math.min(count, Math.floor(Math.max(0, free[name] ?? 0) / requests[name]!));
  }
  return count;
}

/** What the matching group nodes have free for the pods of one workload when the plan begins. */
export interface SpareCapacity {
  /** Whether the capacity of some node is unknown. */
  isUnknown: boolean;
  /** How many pods fit, and what remains free beside them. */
  slots: number;
  readonly remainder: Totals;
  readonly total: Totals;
  /** How many nodes fit at least one pod, and the least that any of these has free. */
  fittingNodes: number;
  readonly least: Totals;
  /** The most that any node has free. */
  readonly most: Totals;
}

const spareCapacities = memoize((_population: Population) => new Map<string, SpareCapacity>());
const spareKeyOf = memoize((facts: WorkloadFacts) => `${constraintsKey(facts)} ${JSON.stringify(facts.requests)}`);

/** Plans on different nodes share the sums of all blocks of entries in which they have the same hosts. */
const BLOCK_SIZE = 32;

interface Block {
  readonly nodes: readonly Node[];
  /** By the key of the workloads. */
  readonly sums: Map<string, SpareCapacity>;
}

const blockCache = memoize((inventory: Inventory) => ({
  positions: new Map(inventory.nodes.map((node, position) => [node, Math.floor(position / BLOCK_SIZE)])),
  blocks: new Map<string, Block>(),
}));

const blocksOf = memoize(({ inventory, hostsOf }: Population): Block[] => {
  const { positions, blocks } = blockCache(inventory);
  const hosts = Map.groupBy([...hostsOf.values()].flat(), ({ node }) => positions.get(node));
  return Array.from({ length: Math.ceil(inventory.nodes.length / BLOCK_SIZE) }, (_, index) =>
    blocks.getOrInsertComputed(
      `${index} ${
        hosts
          .get(index)
          ?.map(({ name }) => name)
          .join() ?? ''
      }`,
      () => ({
        nodes: inventory.nodes.slice(index * BLOCK_SIZE, (index + 1) * BLOCK_SIZE),
        sums: new Map(),
      }),
    ),
  );
});

const noCapacity = (): SpareCapacity => ({ isUnknown: false, slots: 0, remainder: {}, total: {}, fittingNodes: 0, least: {}, most: {} });

const keyOf = (facts: WorkloadFacts, zones?: Zones): string => (zones ? `${spareKeyOf(facts)} ${[...zones].join()}` : spareKeyOf(facts));

const spareOfBlock = (
  population: Population,
  { nodes, sums }: Block,
  facts: WorkloadFacts,
  zones?: Zones,
  key = keyOf(facts, zones),
): SpareCapacity => sums.get(key) ?? sums.getOrInsertComputed(key, () => sumSpareCapacity(population, nodes, facts, zones));

/** The spare capacity of the last full block of entries, which most plans share. Undefined for a small inventory. */
export function someSpareCapacityFor(population: Population, facts: WorkloadFacts, zones?: Zones): SpareCapacity | undefined {
  const block = blocksOf(population).at(-2);
  return block && spareOfBlock(population, block, facts, zones);
}

const allHaveAllocatable = memoize(({ nodes }: Inventory): boolean => nodes.every(({ allocatable }) => allocatable));

/** Whether the capacity of all group nodes that match a workload is known. */
export const isSpareCapacityKnown = (population: Population, facts: WorkloadFacts): boolean =>
  allHaveAllocatable(population.inventory) || !spareCapacityFor(population, facts).isUnknown;

/** Computed once for all runs and equal workloads. Linear in the inventory's entries, whatever their `count`. */
export function spareCapacityFor(population: Population, facts: WorkloadFacts, zones?: Zones): SpareCapacity {
  const key = keyOf(facts, zones);
  return spareCapacities(population).getOrInsertComputed(key, () => {
    const spare = noCapacity();
    for (const block of blocksOf(population)) {
      addSpare(spare, spareOfBlock(population, block, facts, zones, key));
      if (spare.isUnknown) break;
    }
    return spare;
  });
}

function addSpare(spare: SpareCapacity, { isUnknown, slots, fittingNodes, total, remainder, least, most }: SpareCapacity): void {
  spare.isUnknown = isUnknown;
  spare.slots += slots;
  spare.fittingNodes += fittingNodes;
  addAmounts(spare.total, total);
  addAmounts(spare.remainder, remainder);
  for (const name in least) spare.least[name] = Math.min(spare.least[name] ?? least[name]!, least[name]!);
  for (const name in most) spare.most[name] = Math.max(spare.most[name] ?? 0, most[name]!);
}

function sumSpareCapacity(
  { inventory, hosts, hostsOf }: Population,
  nodes: readonly Node[],
  facts: WorkloadFacts,
  zones: Zones | undefined,
): SpareCapacity {
  const requests = podRequestsOf(facts.requests!);
  const passes = staticFilter(facts);
  const spare = noCapacity();
  for (const node of nodes) {
    const count = countOf(node) - (hostsOf.get(node)?.length ?? 0);
    if (count <= 0 || (zones && !zones.has(node.zone ?? '')) || !passes(node)) continue;
    const capacity = capacityOf(inventory, node, node.name);
    if (!capacity) {
      if (requestsExtendedResource(inventory, requests)) continue;
      return { ...spare, isUnknown: true };
    }
    const busy = (membersWithPods(inventory).get(node) ?? []).filter((member) => !hosts.has(member));
    for (const member of busy) addNodes(spare, requests, capacityOf(inventory, node, member)!.free, 1);
    if (count > busy.length) addNodes(spare, requests, capacity.free, count - busy.length);
  }
  return spare;
}

function addNodes(spare: SpareCapacity, requests: Amounts, free: Amounts, count: number): void {
  const { total, most, least, remainder } = spare;
  const pods = countFittingPods(requests, free);
  spare.slots += count * pods;
  if (pods > 0) spare.fittingNodes += count;
  for (const name in requests) {
    const amount = Math.max(0, free[name] ?? 0);
    total[name] = (total[name] ?? 0) + amount * count;
    most[name] = Math.max(most[name] ?? 0, amount);
    if (pods > 0 && free[name] !== undefined) least[name] = Math.min(least[name] ?? amount, amount);
    if (pods > 0) remainder[name] = (remainder[name] ?? 0) + (amount - pods * requests[name]!) * count;
  }
}
