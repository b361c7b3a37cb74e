/** A plan as it is written, node by node. Unlike a timeline, this goes on after a step that blocks. */
import { nodeNames } from '../../kubernetes/procedure/site.js';
import { hasTrait } from '../../model/actions.js';
import { declaresStop } from '../../model/effects.js';
import { findNode, type Inventory, isControlPlane } from '../../model/inventory.js';
import { memoize } from '../../model/memoize.js';
import { type Place, placeOf } from '../../model/place.js';
import type { ActionStep, Gate, NodeTarget, Pair, Step } from '../../model/plan.js';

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
  readonly step: ActionStep;
  readonly nodes: readonly string[];
  /** The groups around the step, the outermost first. */
  readonly groups: readonly Step[];
  /** What holds the plan after the action. */
  readonly waits: Wait[];
}

function waitsOf(step: Step, nodes: readonly string[]): Wait[] {
  const isOnlyWait = step.kind === 'action' && hasTrait(step.action, 'onlyWaits');
  const gates = step.gates.map((gate): Wait => ({ step, nodes, gate, place: placeOf(step, 'gate') }));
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
export function turnsOf({ plan, inventory }: Pair): Turn[] {
  const turns: Turn[] = [];

  function visitAction(step: ActionStep, batch: readonly string[], groups: readonly Step[]): void {
    const inherited = hasTrait(step.action, 'targetsWorkload') ? [] : batch;
    const batches = step.nodes ? batchesOf(inventory, step.nodes, step.batch) : [step.affects?.nodes ?? inherited];
    for (const nodes of batches) turns.push({ step, nodes, groups, waits: waitsOf(step, nodes) });
  }

  function visit(step: Step, batch: readonly string[], groups: readonly Step[]): void {
    if (step.kind === 'action') return visitAction(step, batch, groups);
    const inner = [...groups, step];
    for (const nodes of step.kind === 'each' ? batchesOf(inventory, step.nodes, step.batch) : [batch]) {
      for (const child of step.steps) visit(child, nodes, inner);
      turns.at(-1)?.waits.push(...waitsOf(step, nodes));
    }
  }

  for (const step of plan.steps) visit(step, [], []);
  return turns;
}

const setOf = memoize((nodes: readonly string[]) => new Set(nodes));

export const sharesNode = (a: Pick<Turn, 'nodes'>, b: Pick<Turn, 'nodes'>): boolean => a.nodes.some((node) => setOf(b.nodes).has(node));

export const isOnOtherNodes = (turn: Turn, other: Turn): boolean => turn.nodes.length > 0 && !sharesNode(turn, other);

export function isServer(inventory: Inventory, name: string): boolean {
  const node = findNode(inventory, name);
  return node !== undefined && isControlPlane(node);
}

/** Whether a step takes pods, a process or a host out of service. */
export function disrupts(step: ActionStep): boolean {
  const { action, operation, fault } = step;
  if (fault || operation === 'start') return false;
  return hasTrait(action, 'stopsHost') || hasTrait(action, 'restartsProcess') || hasTrait(action, 'evictsPods') || declaresStop(step);
}

/** Whether a step gives pods or clients to its nodes again. */
export const reopens = ({ action, operation = 'enable' }: ActionStep): boolean =>
  action === 'uncordon' || (action === 'lb-member' && operation === 'enable');

/** Whether two turns are in different branches of one parallel step. */
export function areConcurrent(a: Turn, b: Turn): boolean {
  const branchOf = ({ groups, step }: Turn, depth: number): Step => groups[depth + 1] ?? step;
  return a.groups.some(
    (group, depth) => group.kind === 'parallel' && b.groups[depth] === group && branchOf(a, depth) !== branchOf(b, depth),
  );
}

/** The turns from `start` up to the first later one that `ends` them, and that one. */
export function stretchFrom(
  turns: readonly Turn[],
  start: number,
  ends: (turn: Turn) => boolean,
): { readonly stretch: readonly Turn[]; readonly next: Turn | undefined } {
  let end = start + 1;
  while (end < turns.length && !ends(turns[end]!)) end++;
  return { stretch: turns.slice(start, end), next: turns[end] };
}
