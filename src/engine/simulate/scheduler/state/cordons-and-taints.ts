import { isCordoned } from '../../../../kubernetes/scheduler/filters/node-unschedulable.js';
import type { Taint } from '../../../../kubernetes/scheduler/framework.js';
import { countOf, findNode, type Inventory, type Node } from '../../../../model/inventory.js';
import { memoize } from '../../../../model/memoize.js';
import { nameOfPart, type NodePart, NodeSet, partNamed, sizeOfMembers, withoutPart } from '../../../../model/node-set.js';
import { type Place, placeOf } from '../../../../model/place.js';
import type { NodeLabels } from '../../nodes/labels.js';
import type { Machines } from '../../nodes/machines.js';
import type { Population } from '../../nodes/population.js';
import type { Batch } from '../../plan/batches.js';
import type { WorkloadFacts } from '../../workload/facts.js';
import { noExecuteTolerationTime } from '../../workload/tolerations.js';
import { arePlural, BEFORE_PLAN } from '../cordon-causes.js';
import { eligibleGroupNodes, groupNodeParts } from '../group-nodes.js';
import { constraintsKey, staticFilter, UNCONSTRAINED_POD } from '../static-filters.js';
import type { Cordon } from '../types.js';

type GroupCordon = Cordon & { readonly nodes: readonly Node[] };
type Reason = 'cordoned' | 'down';

const initialCordons = memoize(({ inventory, hostsOf }: Population) => {
  const nodes = inventory.nodes.filter(isCordoned);
  const groupParts = nodes.flatMap((node) =>
    (hostsOf.get(node) ?? []).reduce<NodePart[]>(
      (rest, { name }) => rest.flatMap((part) => withoutPart(part, partNamed(inventory, name))),
      [partNamed(inventory, node.name)],
    ),
  );
  return { hosts: nodes.flatMap((node) => hostsOf.get(node) ?? []), groupParts };
});

const excludes = (taint: Taint, facts: WorkloadFacts): boolean => noExecuteTolerationTime(facts, taint) !== null;

/** The nodes that take no new pods at one moment. Later changes do not affect it. */
export interface ClosedNodes {
  readonly isUnschedulable: (node: string) => boolean;
  readonly isTainted: (node: string, facts: WorkloadFacts) => boolean;
}

interface TaintedNodes {
  readonly taint: Taint;
  readonly nodes: NodeSet;
}

const closedNodesOf = (
  inventory: Inventory,
  hosts: ReadonlySet<string>,
  groupNodes: NodeSet,
  taints: readonly TaintedNodes[],
): ClosedNodes => ({
  isUnschedulable: (node) => hosts.has(node) || groupNodes.hasName(inventory, node),
  isTainted: (node, facts) => taints.some(({ taint, nodes }) => nodes.hasName(inventory, node) && excludes(taint, facts)),
});

/** What keeps new pods off nodes during a run: cordons, taints that the plan adds, and nodes that are down. */
export class CordonsAndTaints {
  readonly cordoned = new Map<string, Cordon>();
  /** The group nodes that are known to be cordoned or down. */
  readonly unschedulable = new NodeSet();
  readonly #inventory: Inventory;
  readonly #population: Population;
  readonly #machines: Machines;
  readonly #labels: NodeLabels;
  readonly #byReason: Record<Reason, NodeSet> = { cordoned: new NodeSet(), down: new NodeSet() };
  readonly #groupCordons = new Map<string, GroupCordon>();
  /** Unschedulable nodes by class, including batches that stand for several rounds. */
  readonly #closed = new Map<string, number>();
  /** The sizes of `unschedulable`, by class and inventory entry. */
  readonly #closedEntries = new Map<string, Map<Node, number>>();
  readonly #closedMismatches = new Map<string, number>();
  /** By host or class, with the number of tainted nodes. */
  readonly #taints = new Map<string, Map<string, { readonly taint: Taint; readonly count: number }>>();
  readonly #taintedNodes = new Map<string, TaintedNodes>();
  #snapshot: { readonly version: number; readonly closed: ClosedNodes } | undefined;
  #hasRemovedInitialTaint = false;
  #changes = 0;

  constructor(inventory: Inventory, population: Population, machines: Machines, labels: NodeLabels) {
    this.#labels = labels;
    this.#inventory = inventory;
    this.#population = population;
    this.#machines = machines;
    const { hosts, groupParts } = initialCordons(population);
    for (const { name, node } of hosts) this.cordon(name, placeOf(node, 'unschedulable'), BEFORE_PLAN);
    this.#markParts(groupParts, true, 'cordoned');
  }

  /** Grows with every change of a cordon, taint, label or machine. */
  version(): number {
    return this.#changes + this.#machines.version + this.#labels.version;
  }

  /** Whether a host is a node, up and not cordoned. */
  isSchedulable(host: string): boolean {
    const machine = this.#machines.get(host);
    return machine?.up === true && machine.host.appliance !== true && !this.cordoned.has(host);
  }

  cordonedGroups(): readonly GroupCordon[] {
    return [...this.#groupCordons.values()];
  }

  /** The first added taint of a host that a workload does not tolerate. */
  taintOn(host: string, facts: WorkloadFacts): Taint | undefined {
    const taints = this.#taints.get(host);
    return taints && [...taints.values()].find(({ taint, count }) => count > 0 && excludes(taint, facts))?.taint;
  }

  taintedHosts(facts: WorkloadFacts): readonly string[] {
    return [...this.#taints.keys()].filter((host) => this.taintOn(host, facts));
  }

  /** How many of a class's nodes that match a workload are cordoned, down, tainted against it or no longer selected. */
  closedIn(nodeClass: string, facts: WorkloadFacts): number {
    const closed = (this.#closed.get(nodeClass) ?? 0) - this.#closedMismatching(nodeClass, facts);
    let deselected = 0;
    for (const node of this.#labels.deselected(facts))
      if (this.#population.classOf.get(node)?.id === nodeClass)
        deselected += countOf(node) - (this.#population.hostsOf.get(node)?.length ?? 0);
    return Math.max(closed, deselected, this.#mostTainted(nodeClass, facts));
  }

  /** Whether no worker can take an unconstrained pod. False for a single worker, whose owner expects that. */
  areAllWorkersClosed(): boolean {
    // Which pods can run on a node after its initial taint is removed is not simulated.
    if (this.#hasRemovedInitialTaint) return false;
    const passes = staticFilter(UNCONSTRAINED_POD);
    const classes = [...eligibleGroupNodes(this.#population, UNCONSTRAINED_POD)];
    const hosts = this.#machines.all.filter(({ host }) => host.appliance !== true && passes(host.node));
    return (
      classes.reduce((sum, [, count]) => sum + count, hosts.length) > 1 &&
      classes.every(([id, count]) => Math.max(this.#closed.get(id) ?? 0, this.#mostTainted(id)) >= count) &&
      hosts.every(({ host: { name } }) => !this.isSchedulable(name) || this.#mostTainted(name) > 0)
    );
  }

  /** `by` is the place of the step; undefined uncordons. */
  cordon(host: string, by: Place | undefined, at: number): void {
    this.#changed();
    if (by) this.cordoned.set(host, { names: [host], isPlural: false, by, at });
    else this.cordoned.delete(host);
  }

  /** The same for the group nodes of a batch, of which one of `rounds` parts is affected at a time. */
  cordonGroupNodes(batch: Batch, by: Place | undefined, at: number, rounds: number): void {
    const parts = this.#markBatch(batch, by !== undefined, 'cordoned', rounds);
    if (!parts) return;
    const names = parts.map(nameOfPart);
    const nodes = parts.map(({ entry }) => findNode(this.#inventory, entry)!);
    if (by) this.#groupCordons.set(names.join(), { names, isPlural: arePlural(parts), by, at, nodes });
    else this.#groupCordons.delete(names.join());
  }

  setGroupNodesDown(batch: Batch, down: boolean): void {
    this.#markBatch(batch, down, 'down', batch.rounds);
  }

  /** Adds a taint to `count` nodes of a class, or to a host. A negative count removes it. */
  taint(hostOrClass: string, taint: Taint, count: number): void {
    this.#changed();
    const taints = this.#taints.getOrInsertComputed(hostOrClass, () => new Map());
    const id = `${taint.key} ${taint.effect}`;
    this.#hasRemovedInitialTaint ||= count < 0 && !taints.has(id);
    taints.set(id, { taint, count: Math.max(0, (taints.get(id)?.count ?? 0) + count) });
  }

  /** Records which nodes have a taint. `taint` only counts those of a class. */
  recordTaintedNodes({ parts }: Batch, taint: Taint, on: boolean): void {
    const { nodes } = this.#taintedNodes.getOrInsertComputed(`${taint.key} ${taint.effect}`, () => ({ taint, nodes: new NodeSet() }));
    if (on) nodes.add(parts);
    else nodes.remove(parts);
  }

  /** The same object until something changes. */
  closedNodes(): ClosedNodes {
    const version = this.version();
    if (this.#snapshot?.version === version) return this.#snapshot.closed;
    const down = this.#machines.all.filter(({ up }) => !up).map(({ host }) => host.name);
    const taints = [...this.#taintedNodes.values()].map(({ taint, nodes }) => ({ taint, nodes: nodes.copy() }));
    const closed = closedNodesOf(this.#inventory, new Set([...this.cordoned.keys(), ...down]), this.unschedulable.copy(), taints);
    this.#snapshot = { version, closed };
    return closed;
  }

  #changed(): void {
    this.#changes++;
    if (this.#closedMismatches.size > 0) this.#closedMismatches.clear();
  }

  #mostTainted(hostOrClass: string, facts?: WorkloadFacts): number {
    let most = 0;
    for (const { taint, count } of this.#taints.get(hostOrClass)?.values() ?? [])
      if (count > most && (!facts || excludes(taint, facts))) most = count;
    return most;
  }

  /** How many closed nodes of a class the workload could not have used anyway. */
  #closedMismatching(nodeClass: string, facts: WorkloadFacts): number {
    const entries = this.#closedEntries.get(nodeClass);
    if (!entries || !(facts.nodeSelector || facts.requiredLabels || facts.nodeAffinity || facts.daemons)) return 0;
    return this.#closedMismatches.getOrInsertComputed(`${nodeClass} ${constraintsKey(facts)}`, () => {
      const passes = staticFilter(facts);
      return [...entries].reduce((sum, [node, size]) => (passes(node) ? sum : sum + size), 0);
    });
  }

  #addClosed(nodeClass: string, count: number): void {
    this.#closed.set(nodeClass, Math.max(0, (this.#closed.get(nodeClass) ?? 0) + count));
  }

  /** Returns the affected nodes. With several rounds, only their number is known. */
  #markBatch(batch: Batch, on: boolean, reason: Reason, rounds: number): readonly NodePart[] | undefined {
    this.#changed();
    const parts = rounds > 1 ? undefined : groupNodeParts(this.#inventory, this.#population, batch);
    if (parts) this.#markParts(parts, on, reason);
    else for (const [id, count] of batch.classes) this.#addClosed(id, Math.ceil(count / rounds) * (on ? 1 : -1));
    return parts;
  }

  #markParts(parts: readonly NodePart[], on: boolean, reason: Reason): void {
    for (const part of parts) {
      const before = sizeOfMembers(this.unschedulable.of(part.entry));
      for (const nodes of [this.#byReason[reason], this.unschedulable]) nodes[on ? 'add' : 'remove']([part]);
      // A node that is both cordoned and down stays unschedulable.
      if (!on) this.unschedulable.add(this.#byReason[reason === 'down' ? 'cordoned' : 'down'].partsIn(part));
      const node = findNode(this.#inventory, part.entry)!;
      const { id } = this.#population.classOf.get(node)!;
      const after = sizeOfMembers(this.unschedulable.of(part.entry));
      this.#addClosed(id, after - before);
      this.#closedEntries.getOrInsertComputed(id, () => new Map()).set(node, after);
    }
  }
}
