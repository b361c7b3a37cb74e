/** A plan as it is written, node by node. Unlike a timeline, this goes on after a step that blocks. */
import { nodeNames } from '../../../kubernetes/procedure/site.js';
import { hasTrait } from '../../../model/actions.js';
import { append } from '../../../model/collections.js';
import { declaresStop } from '../../../model/effects.js';
import { findNode, type Inventory, isControlPlane } from '../../../model/inventory.js';
import { lazy, memoize } from '../../../model/memoize.js';
import { type Place, placeOf } from '../../../model/place.js';
import type { ActionStep, Gate, NodeTarget, Pair, Step } from '../../../model/plan.js';

/** A gate or a pause. */
export interface Wait {
  readonly step: Step;
  readonly place: Place;
  /** Empty if it is for all nodes. */
  readonly nodes: readonly string[];
  readonly gate?: Gate;
  /** The shortest length of a pause, in milliseconds. */
  readonly pause?: number;
}

/** An action on one batch of nodes. */
export interface Turn {
  readonly index: number;
  readonly step: ActionStep;
  readonly nodes: readonly string[];
  /** The groups around the step, the outermost first. */
  readonly groups: readonly Step[];
  /** What holds the plan after the action. */
  readonly waits: Wait[];
  /** If all its nodes are workers that are still drained: the index of the last of those drains. */
  readonly drainedAt: number | undefined;
}

export interface UnrolledPlan extends Pair {
  readonly turns: readonly Turn[];
  /** The turns that name a node, in order. */
  readonly turnsOn: (node: string) => readonly Turn[];
}

function waitsOf(step: Step, nodes: readonly string[]): Wait[] {
  const isOnlyWait = step.kind === 'action' && hasTrait(step.action, 'onlyWaits');
  // etcd is checked as a whole, wherever the command runs.
  const gates = step.gates.map((gate): Wait => ({ step, nodes: gate === 'etcd-healthy' ? [] : nodes, gate, place: placeOf(step, 'gate') }));
  const own = isOnlyWait && step.duration ? [{ step, nodes, pause: step.duration.least, place: placeOf(step) }] : [];
  const after = step.wait ? [{ step, nodes, pause: step.wait.least, place: placeOf(step, 'wait') }] : [];
  return [...own, ...gates, ...after];
}

function batchesOf(inventory: Inventory, target: NodeTarget, size = Number.POSITIVE_INFINITY): string[][] {
  const names = nodeNames(inventory, target);
  const batches: string[][] = [];
  for (let start = 0; start < names.length; start += size) batches.push(names.slice(start, start + size));
  return batches;
}

/** The branches of a parallel step follow each other here. */
function turnsOf({ plan, inventory }: Pair): Turn[] {
  const turns: Turn[] = [];
  const drains = new Map<string, number>();

  function add(step: ActionStep, nodes: readonly string[], groups: readonly Step[]): void {
    const index = turns.length;
    const isDrained = nodes.length > 0 && nodes.every((node) => drains.has(node));
    const drainedAt = isDrained ? nodes.reduce((last, node) => Math.max(last, drains.get(node)!), 0) : undefined;
    turns.push({ index, step, nodes, groups, waits: waitsOf(step, nodes), drainedAt });
    for (const node of nodes) {
      if (step.action === 'drain' && !isServer(inventory, node)) drains.getOrInsert(node, index);
      if (hasTrait(step.action, 'clearsCordon')) drains.delete(node);
    }
  }

  function batchesOfAction(step: ActionStep, batch: readonly string[]): (readonly string[])[] {
    if (step.member !== undefined) return [[step.member]];
    if (step.nodes) return batchesOf(inventory, step.nodes, step.batch);
    return [step.affects?.nodes ?? (hasTrait(step.action, 'targetsWorkload') ? [] : batch)];
  }

  function visit(step: Step, batch: readonly string[], groups: readonly Step[]): void {
    if (step.kind === 'action') {
      for (const nodes of batchesOfAction(step, batch)) add(step, nodes, groups);
      return;
    }
    const inner = [...groups, step];
    for (const nodes of step.kind === 'each' ? batchesOf(inventory, step.nodes, step.batch) : [batch]) {
      for (const child of step.steps) visit(child, nodes, inner);
      turns.at(-1)?.waits.push(...waitsOf(step, nodes));
    }
  }

  for (const step of plan.steps) visit(step, [], []);
  return turns;
}

export function unroll({ plan, inventory }: Pair): UnrolledPlan {
  const turns = turnsOf({ plan, inventory });
  const byNode = lazy(() => {
    const all = new Map<string, Turn[]>();
    for (const turn of turns) for (const node of turn.nodes) append(all, node, turn);
    return all;
  });
  return { plan, inventory, turns, turnsOn: (node) => byNode().get(node) ?? [] };
}

type OnNodes = Pick<Turn, 'nodes'>;

const setOf = memoize((nodes: readonly string[]) => new Set(nodes));

export function sharesNode({ nodes }: OnNodes, other: OnNodes): boolean {
  if (other.nodes.length === 1) return nodes.includes(other.nodes[0]!);
  return nodes.some((node) => setOf(other.nodes).has(node));
}

export const isOnOtherNodes = (one: OnNodes, other: OnNodes): boolean => one.nodes.length > 0 && !sharesNode(one, other);

export function isServer(inventory: Inventory, name: string): boolean {
  const node = findNode(inventory, name);
  return node !== undefined && isControlPlane(node);
}

export const hasServer = ({ inventory }: Pair, { nodes }: OnNodes): boolean => nodes.some((node) => isServer(inventory, node));

/** Whether a step takes pods, a process or a host out of service. */
export function disrupts(step: ActionStep): boolean {
  const { action, operation, fault } = step;
  if (fault || operation === 'start') return false;
  return hasTrait(action, 'stopsHost') || hasTrait(action, 'restartsProcess') || hasTrait(action, 'evictsPods') || declaresStop(step);
}

export const onlyWaits = ({ step }: Turn): boolean => hasTrait(step.action, 'onlyWaits');

/** Whether two turns are in different branches of one parallel step. */
export function areConcurrent(a: Turn, b: Turn): boolean {
  const branchOf = ({ groups, step }: Turn, depth: number): Step => groups[depth + 1] ?? step;
  return a.groups.some(
    (group, depth) => group.kind === 'parallel' && b.groups[depth] === group && branchOf(a, depth) !== branchOf(b, depth),
  );
}

/** Workers that are drained together are out of service together, so the work on one need not wait for another. */
const areOneBatch = (a: Turn, b: Turn): boolean =>
  a.drainedAt !== undefined && b.drainedAt !== undefined && Math.max(a.drainedAt, b.drainedAt) < Math.min(a.index, b.index);

/** Whether the plan turns from the nodes of `own` to others with this turn. */
export const takesOthers = (turn: Turn, own: Turn): boolean =>
  disrupts(turn.step) && isOnOtherNodes(turn, own) && !areConcurrent(turn, own) && !areOneBatch(turn, own);

export interface Stretch {
  readonly stretch: readonly Turn[];
  readonly next: Turn | undefined;
}

/** The turns from `first` up to the first later one that `ends` them, and that one. By default, that is the work on other nodes. */
export function stretchFrom({ turns }: UnrolledPlan, first: Turn, ends: (turn: Turn, first: Turn) => boolean = takesOthers): Stretch {
  let end = first.index + 1;
  while (end < turns.length && !ends(turns[end]!, first)) end++;
  return { stretch: turns.slice(first.index, end), next: turns[end] };
}

/** The turns before `last`, back to the first earlier one that `ends` them. That one is `next`. */
export function stretchBefore({ turns }: UnrolledPlan, last: Turn, ends: (turn: Turn, last: Turn) => boolean = takesOthers): Stretch {
  let start = last.index;
  while (start > 0 && !ends(turns[start - 1]!, last)) start--;
  return { stretch: turns.slice(start, last.index), next: turns[start - 1] };
}

export const waitsIn = (stretch: readonly Turn[]): Wait[] => stretch.flatMap(({ waits }) => waits);
