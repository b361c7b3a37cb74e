import { findNode, type Inventory, type Node } from '../../../model/inventory.js';
import { nameOfPart, type NodePart, partNamed, sizeOfPart, withoutPart } from '../../../model/node-set.js';
import { memoize } from '../../../model/memoize.js';
import type { NodeTarget } from '../../../model/plan.js';
import { targetMatchesNode } from '../../../model/targets.js';
import type { NodeClass, Population } from '../nodes/population.js';
import type { ClientSelection } from '../connections/connections.js';

/** The nodes that an action applies to at once: hosts by name, and group nodes as counts per class. `names`: the first few, for display. */
export interface Batch {
  readonly hosts: readonly string[];
  readonly classes: ReadonlyMap<string, number>;
  readonly names: readonly string[];
  readonly parts: readonly NodePart[];
  /** Whether `names` is complete. */
  readonly named: boolean;
  readonly count: number;
  /** The number of consecutive batches of equivalent nodes that are merged into this one. */
  readonly rounds: number;
  /** The number of nodes per round, if there are several rounds. */
  readonly turn?: number;
  /** The nodes that the plan has added and that are not in the inventory. */
  readonly newcomers?: readonly string[];
}

const MAX_NAMES = 24;

interface Item {
  readonly host?: string;
  readonly nodeClass?: NodeClass;
  readonly part: NodePart;
}

/**
 * Splits a target into batches of `size` nodes, in inventory order. Consecutive batches without a host are merged, so the work does not
 * grow with the number of nodes. `separate`: the numbers, from 1, of batches that must not be merged. Cached across runs.
 */
export function batchesOf(
  inventory: Inventory,
  population: Population,
  target: NodeTarget,
  size: number | undefined,
  separate: readonly number[] = [],
): readonly Batch[] {
  const known = batchesBySize(population)(inventory)(target);
  const key = [size, ...separate].join(' ');
  return known.getOrInsertComputed(key, () => makeBatches(inventory, population, target, size, separate));
}

const batchesBySize = memoize((_population: Population) =>
  memoize((_inventory: Inventory) => memoize((_target: NodeTarget) => new Map<string, readonly Batch[]>())),
);

function makeBatches(
  inventory: Inventory,
  population: Population,
  target: NodeTarget,
  size: number | undefined,
  separate: readonly number[],
): Batch[] {
  const items = select(inventory, population, target);
  if (size === undefined) return items.length === 0 ? [] : [batchOf(items, 1)];
  const batches: Batch[] = [];
  /** The number of the next batch. */
  let number = 1;
  let open: Item[] = [];
  let filled = 0;
  /** Full rounds of group nodes that are yet to be merged into a batch. */
  let mergeable: Item[] = [];
  const flushMergeable = () => {
    const end = number + Math.ceil(mergeable.reduce((sum, item) => sum + sizeOfPart(item.part), 0) / size);
    const cuts = new Set(separate.flatMap((one) => [one, one + 1]).filter((cut) => cut > number && cut < end));
    for (const cut of [...[...cuts].sort((a, b) => a - b), ...(end > number ? [end] : [])]) {
      const rounds = cut - number;
      const [these, rest] = splitItems(mergeable, rounds * size);
      batches.push({ ...batchOf(these, rounds), ...(rounds > 1 && { turn: size }) });
      mergeable = rest;
      number = cut;
    }
  };
  const close = () => {
    if (open.some((item) => item.host !== undefined)) {
      flushMergeable();
      batches.push(batchOf(open, 1));
      number++;
    } else mergeable.push(...open);
    open = [];
    filled = 0;
  };
  for (const item of items) {
    const whole = sizeOfPart(item.part);
    let left = whole;
    const take = (count: number, into: Item[]) => {
      into.push(count === whole ? item : sliceItem(item, whole - left, count));
      left -= count;
    };
    if (filled > 0) {
      const count = Math.min(left, size - filled);
      filled += count;
      take(count, open);
      if (filled === size) close();
    }
    if (item.host === undefined && left >= size) take(left - (left % size), mergeable);
    if (left > 0) {
      filled = left;
      take(left, open);
      if (filled === size) close();
    }
  }
  if (filled > 0) close();
  flushMergeable();
  return batches;
}

/** Splits after the first `count` nodes. */
function splitItems(items: readonly Item[], count: number): [Item[], Item[]] {
  const first: Item[] = [];
  const others: Item[] = [];
  let left = count;
  for (const item of items) {
    const size = sizeOfPart(item.part);
    const own = Math.min(size, left);
    if (own > 0) first.push(own === size ? item : sliceItem(item, 0, own));
    if (own < size) others.push(own === 0 ? item : sliceItem(item, own, size - own));
    left -= own;
  }
  return [first, others];
}

/** The entry that the population was built from. A `configure` step replaces entries with new objects. */
const originalEntry = ({ inventory }: Population, node: Node): Node => findNode(inventory, node.name) ?? node;

/** A batch without the failed nodes. The others stay in their rounds. */
export function batchWithout(inventory: Inventory, population: Population, batch: Batch, lost: ReadonlySet<string>): Batch {
  const classes = new Map(batch.classes);
  let { parts, count } = batch;
  for (const name of lost) {
    const gone = partNamed(inventory, name);
    const left = parts.flatMap((part) => withoutPart(part, gone));
    if (left.reduce((sum, part) => sum + sizeOfPart(part), 0) === count) continue;
    parts = left;
    count--;
    // Load balancer and etcd machines are not nodes.
    const node = findNode(inventory, name);
    const own = node && population.classOf.get(originalEntry(population, node))?.id;
    if (!batch.hosts.includes(name) && own !== undefined) classes.set(own, (classes.get(own) ?? 1) - 1);
  }
  if (count === batch.count) return batch;
  const hosts = batch.hosts.filter((host) => !lost.has(host));
  return { ...batch, hosts, classes, parts, count, names: parts.slice(0, MAX_NAMES).map(nameOfPart), named: parts.length <= MAX_NAMES };
}

/** The API clients on the nodes of a batch. Hosts without a class of their own are counted in their shared class. */
export function clientsOfBatch(population: Population, { hosts, classes }: Pick<Batch, 'hosts' | 'classes'>): ClientSelection {
  const own = new Set<string>();
  const counts = new Map(classes);
  for (const name of hosts) {
    const host = population.hosts.get(name);
    if (!host || host.hasOwnClass) own.add(name);
    else counts.set(host.nodeClass, (counts.get(host.nodeClass) ?? 0) + 1);
  }
  return { hosts: own, classes: counts };
}

function select(inventory: Inventory, population: Population, target: NodeTarget): Item[] {
  const items: Item[] = [];
  const takeHost = (name: string) => items.push({ host: name, part: partNamed(inventory, name) });
  const takeName = (name: string) => {
    const node = findNode(inventory, name);
    if (!node) {
      if (population.hosts.has(name)) takeHost(name);
      return;
    }
    if (population.hosts.has(name)) takeHost(name);
    else if (node.name === name && node.count !== undefined) takeNode(node);
    else items.push({ nodeClass: population.classOf.get(originalEntry(population, node))!, part: partNamed(inventory, name) });
  };
  const takeNode = (node: Node) => {
    const entry = originalEntry(population, node);
    const own = population.hostsOf.get(entry) ?? [];
    const nodeClass = population.classOf.get(entry);
    if (node.count === undefined) {
      if (own.length > 0) takeHost(node.name);
      else if (nodeClass) items.push({ nodeClass, part: { entry: node.name } });
      return;
    }
    const takeRange = (first: number, last: number) => {
      if (last < first || !nodeClass) return;
      items.push({ nodeClass, part: { entry: node.name, first, last } });
    };
    let next = 1;
    const numberOf = (name: string) => Number(/\d+$/.exec(name)![0]);
    for (const { name } of own) {
      takeRange(next, numberOf(name) - 1);
      takeHost(name);
      next = numberOf(name) + 1;
    }
    takeRange(next, node.count);
  };
  for (const name of new Set(target.names)) takeName(name);
  if (target.role !== undefined || target.labels !== undefined) {
    for (const node of inventory.nodes) if (targetMatchesNode(target, node)) takeNode(node);
  }
  return items;
}

/** `count` nodes of a group, after the first `skipped`. */
const sliceItem = (item: Item, skipped: number, count: number): Item => {
  const { entry, first } = item.part;
  return first === undefined ? item : { ...item, part: { entry, first: first + skipped, last: first + skipped + count - 1 } };
};

function batchOf(items: readonly Item[], rounds: number): Batch {
  const classes = new Map<string, number>();
  for (const item of items)
    if (item.nodeClass) classes.set(item.nodeClass.id, (classes.get(item.nodeClass.id) ?? 0) + sizeOfPart(item.part));
  const parts = items.map(({ part }) => part);
  return {
    hosts: items.flatMap((item) => (item.host === undefined ? [] : [item.host])),
    classes,
    names: parts.slice(0, MAX_NAMES).map(nameOfPart),
    parts,
    named: parts.length <= MAX_NAMES,
    count: parts.reduce((sum, part) => sum + sizeOfPart(part), 0),
    rounds,
  };
}

export const EMPTY_BATCH: Batch = { hosts: [], classes: new Map(), names: [], parts: [], named: true, count: 0, rounds: 1 };
