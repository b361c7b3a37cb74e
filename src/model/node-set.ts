import { mergeRanges } from './collections.js';
import { findNode, type Inventory, type Node } from './inventory.js';

/** A single node, or the members `first` to `last` of a node group. `entry` is its name in the inventory. */
export interface NodePart {
  readonly entry: string;
  readonly first?: number;
  readonly last?: number;
}

export const sizeOfPart = ({ first = 1, last = first }: NodePart): number => last - first + 1;

export function withoutPart(part: NodePart, other: NodePart): NodePart[] {
  if (part.entry !== other.entry) return [part];
  if (part.first === undefined) return [];
  return without(membersOfPart(part), membersOfPart(other)).map(([first, last]) => ({ entry: part.entry, first, last }));
}

/** A part's name in messages: `worker-3`, `worker-1 to worker-12`. */
export const nameOfPart = ({ entry, first, last = first }: NodePart): string =>
  first === undefined ? entry : first === last ? `${entry}-${first}` : `${entry}-${first} to ${entry}-${last}`;

/** The node names of a part, truncated to `MAX_NAMES`. */
export const namesOfPart = ({ entry, first, last = first }: NodePart): string[] =>
  first === undefined ? [entry] : Array.from({ length: Math.min(last! - first + 1, MAX_NAMES) }, (_, i) => `${entry}-${first + i}`);

const MAX_NAMES = 99;

/** Members of an inventory entry, as sorted, disjoint, inclusive ranges. A single node is member 1. */
export type Members = readonly (readonly [first: number, last: number])[];

export const everyMember = ({ count = 1 }: Node): Members => [[1, count]];

export const sizeOfMembers = (members: Members): number => members.reduce((sum, [first, last]) => sum + last - first + 1, 0);

export function union(a: Members, b: Members): Members {
  if (a.length === 0 || b.length === 0) return a.length === 0 ? b : a;
  return mergeRanges([...a, ...b], 1);
}

export function without(a: Members, b: Members): Members {
  let left = a;
  for (const [first, last] of b) {
    const rest: (readonly [number, number])[] = [];
    for (const range of left) {
      const [from, to] = range;
      if (last < from || first > to) rest.push(range);
      else {
        if (from < first) rest.push([from, first - 1]);
        if (to > last) rest.push([last + 1, to]);
      }
    }
    left = rest;
  }
  return left;
}

export const overlap = (a: Members, b: Members): Members => without(a, without(a, b));

/** A mutable set of nodes, stored as ranges per inventory entry. */
export class NodeSet {
  readonly #entries = new Map<string, Members>();
  /** The whole content, not yet indexed, while it is a single batch. Plans usually add and remove a batch as a whole. */
  #batch: readonly NodePart[] | undefined;

  constructor(parts: readonly NodePart[] = []) {
    this.add(parts);
  }

  copy(): NodeSet {
    const copied = new NodeSet();
    for (const [entry, members] of this.indexed()) copied.#entries.set(entry, members);
    return copied;
  }

  add(parts: readonly NodePart[]): void {
    if (parts.length === 0) return;
    if (this.isEmpty()) {
      this.#batch = parts;
      return;
    }
    this.insert(parts, this.indexed());
  }

  remove(parts: readonly NodePart[]): void {
    if (parts === this.#batch) {
      this.#batch = undefined;
      return;
    }
    const entries = this.indexed();
    for (const part of parts) {
      const own = entries.get(part.entry);
      if (!own) continue;
      const left = without(own, membersOfPart(part));
      if (left.length === 0) entries.delete(part.entry);
      else entries.set(part.entry, left);
    }
  }

  of(entry: string): Members {
    return this.indexed().get(entry) ?? NO_MEMBERS;
  }

  hasAll(parts: readonly NodePart[]): boolean {
    return parts === this.#batch || parts.every((part) => this.has(part));
  }

  /** Whether all nodes of a part are in the set. Its ranges are never adjacent, so one of them must cover the part. */
  has({ entry, first = 1, last = first }: NodePart): boolean {
    return this.of(entry).some(([from, to]) => from <= first && to >= last);
  }

  hasName(inventory: Inventory, name: string): boolean {
    return this.has(partNamed(inventory, name));
  }

  hasSome({ entry, first = 1, last = first }: NodePart): boolean {
    return this.of(entry).some(([from, to]) => from <= last && to >= first);
  }

  /** The number of a part's nodes in the set. */
  common(part: NodePart): number {
    const own = this.indexed().get(part.entry);
    return own === undefined ? 0 : sizeOfMembers(overlap(own, membersOfPart(part)));
  }

  /** The intersection with a part. */
  partsIn(part: NodePart): readonly NodePart[] {
    const members = overlap(this.of(part.entry), membersOfPart(part));
    return members.map(([first, last]) => (part.first === undefined ? part : { entry: part.entry, first, last }));
  }

  /** The entries with at least one node in the set. */
  entries(): readonly string[] {
    return [...this.indexed().keys()];
  }

  isEmpty(): boolean {
    return this.#batch === undefined && this.#entries.size === 0;
  }

  indexed(): Map<string, Members> {
    const batch = this.#batch;
    this.#batch = undefined;
    if (batch) this.insert(batch, this.#entries);
    return this.#entries;
  }

  insert(parts: readonly NodePart[], entries: Map<string, Members>): void {
    for (const part of parts) {
      const own = entries.get(part.entry);
      entries.set(part.entry, own ? union(own, membersOfPart(part)) : membersOfPart(part));
    }
  }
}

const membersOfPart = ({ first = 1, last = first }: NodePart): Members => (last === 1 ? SINGLE : [[first, last]]);
const SINGLE: Members = [[1, 1]];
const NO_MEMBERS: Members = [];

/** Resolves the name of a node, a group member or a whole group. */
export function partNamed(inventory: Inventory, name: string): NodePart {
  const node = findNode(inventory, name);
  if (node?.count === undefined) return { entry: name };
  return node.name === name
    ? { entry: name, first: 1, last: node.count }
    : { entry: node.name, first: Number(name.slice(node.name.length + 1)) };
}
