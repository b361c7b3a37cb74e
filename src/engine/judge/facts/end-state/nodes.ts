/** The nodes that a plan leaves cordoned, tainted or down. */
import { actionsWith, hasTrait } from '../../../../model/actions.js';
import { namesOfPart, type NodePart, NodeSet } from '../../../../model/node-set.js';
import { type Action, actionsOf } from '../../../../model/plan.js';
import type { TimelineStep } from '../../../../model/timeline.js';
import type { World } from '../../relation.js';
import { isFollowedBy, nodesOf, partsOf, stepsOnSameNodes } from '../targets.js';
import { lossOfClosedNodes } from './closed-nodes.js';
import type { Leftover } from './leftover.js';

const ENDS_CORDON = new Set<Action>([...actionsWith('clearsCordon'), 'shutdown']);
const STARTS = actionsWith('bootsHost', 'discardsHost');
const BOOTS = actionsWith('bootsHost');
const MAINTAINS = new Set<Action>(['reboot', 'upgrade']);
const UNCORDONS = new Set<Action>(['uncordon']);
export const RETIRES = new Set<Action>([...actionsWith('discardsHost'), 'shutdown']);

/** The nodes of an execution to which no later one applies that passes a test. */
export function nodesWithout({ inventory, timeline }: World, execution: TimelineStep, test: (later: TimelineStep) => boolean): NodeSet {
  const left = new NodeSet(partsOf(execution, inventory));
  for (const later of stepsOnSameNodes(timeline.steps, execution, inventory)) if (test(later)) left.remove(partsOf(later, inventory));
  return left;
}

/** The keys of the taints that a step adds to keep pods away, and of those that it removes. */
function taintKeysOf({ step: { action, operation = '' } }: TimelineStep): { added: string[]; removed: string[] } {
  const taints = action === 'taint' ? (operation.match(/[\w./=:-]+/g) ?? []) : [];
  const keyOf = (taint: string): string => taint.replace(/[=:].*|-$/, '');
  return {
    added: taints.filter((taint) => /:(?:NoSchedule|NoExecute)$/.test(taint)).map(keyOf),
    removed: taints.filter((taint) => taint.endsWith('-')).map(keyOf),
  };
}

function stillTainted(world: World, execution: TimelineStep): NodeSet[] {
  const removes = (later: TimelineStep, key: string): boolean => RETIRES.has(later.action) || taintKeysOf(later).removed.includes(key);
  return taintKeysOf(execution)
    .added.map((key) => nodesWithout(world, execution, (later) => later.from >= execution.from && removes(later, key)))
    .filter((nodes) => !nodes.isEmpty());
}

export function leftoverNodes(world: World): Leftover[] {
  const { inventory, plan, timeline } = world;
  const { steps, stuck } = timeline;
  // Steps behind a stuck gate are not simulated, so fall back to the plan as written.
  const unsimulated = stuck === undefined ? [] : actionsOf(plan.steps).map(({ action }) => action);
  const lasts = (execution: TimelineStep, undoes: ReadonlySet<Action>): boolean =>
    !unsimulated.some((action) => undoes.has(action)) && !isFollowedBy(steps, execution, inventory, undoes);
  const cordons = new Set(steps.filter((one) => hasTrait(one.action, 'cordons') && lasts(one, ENDS_CORDON)));
  // A cordon followed by a drain of the same nodes counts only at the drain.
  const cordoned = [...cordons].filter(
    (one) => !nodesWithout(world, one, (later) => later.from > one.from && cordons.has(later)).isEmpty(),
  );
  const tainted = stuck ? [] : steps.filter((one) => stillTainted(world, one).length > 0);
  const down = steps.filter((one) => one.action === 'shutdown' && !one.step.retires && lasts(one, STARTS));

  const partsIn = (nodes: NodeSet, execution: TimelineStep): NodePart[] =>
    partsOf(execution, inventory).flatMap((part) => nodes.partsIn(part));
  const stillCordoned = (one: TimelineStep): NodePart[] =>
    partsIn(
      nodesWithout(world, one, (later) => later.from >= one.from && ENDS_CORDON.has(later.action)),
      one,
    );
  const closed = [
    ...cordoned.flatMap(stillCordoned),
    ...tainted.flatMap((one) => stillTainted(world, one).flatMap((nodes) => partsIn(nodes, one))),
  ];
  const mayOpenOthers = stuck !== undefined || steps.some(({ action }) => action === 'add');
  const maintained = (): NodeSet => new NodeSet(steps.flatMap((one) => (MAINTAINS.has(one.action) ? partsOf(one, inventory) : [])));
  const lost = closed.length > 0 && !mayOpenOthers ? lossOfClosedNodes(inventory, new NodeSet(closed), maintained()) : { loss: undefined };
  const leftover = (kind: Leftover['kind'], execution: TimelineStep, places = nodesOf(execution, inventory)): Leftover => ({
    kind,
    execution,
    subject: 'nodes',
    places,
    ...(kind === 'down' ? { loss: undefined } : lost),
  });
  return [
    ...cordoned.map((one) => leftover('cordoned', one, stillCordoned(one).flatMap(namesOfPart))),
    ...tainted.map((one) => leftover('tainted', one)),
    ...down.map((one) => leftover('down', one)),
  ];
}

/** Whether the plan leaves all nodes of an execution drained, or takes them out of the cluster. */
export function leavesNodesIdle(world: World, execution: TimelineStep): boolean {
  const { inventory, timeline } = world;
  if (partsOf(execution, inventory).length === 0) return false;
  const isIdle = (other: TimelineStep): boolean => {
    if (other.action === 'drain') return !isFollowedBy(timeline.steps, other, inventory, UNCORDONS);
    const isLater = other.from >= execution.from;
    return isLater && RETIRES.has(other.action) && !isFollowedBy(timeline.steps, other, inventory, BOOTS);
  };
  return nodesWithout(world, execution, isIdle).isEmpty();
}
