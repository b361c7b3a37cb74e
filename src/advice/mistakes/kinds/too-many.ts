/** A batch, a play without `serial`, background jobs or a list of steps takes too many nodes at once. */
import { hasTrait } from '../../../model/actions.js';
import { sumOf } from '../../../model/collections.js';
import { isControlPlane } from '../../../model/inventory.js';
import { TOO_MANY } from '../../../model/mistake-rules.js';
import { type Place, placeOf, samePlace } from '../../../model/place.js';
import { type ActionStep, actionsOf, type EachStep, type Step } from '../../../model/plan.js';
import { mapSequences } from '../../catalogue/fresh-checks.js';
import { mapSteps, withGates } from '../../catalogue/recovery.js';
import { loopAround, type MistakeRule, type Situation, type Suspect } from '../suspect.js';
import { disrupts, isServer, sharesNode, type Turn } from '../turns.js';
import { leavesHeld } from './not-undone.js';

type Restructure = NonNullable<Suspect['restructure']>;

const replacing =
  ({ id }: Step, replace: (step: Step) => Step): Restructure =>
  (steps) =>
    mapSteps(steps, (step) => (step.id === id ? replace(step) : step));

const targetKey = (step: Step): string | undefined => ('nodes' in step && step.nodes ? JSON.stringify(step.nodes) : undefined);

/** A loop must have nothing of its own that dissolving it would lose. */
const isDissolvable = (step: Step): step is ActionStep | EachStep =>
  step.kind === 'action' ? step.action !== 'add' : step.kind === 'each' && !step.wait && step.steps.every(({ kind }) => kind === 'action');

function workOf(step: ActionStep | EachStep): ActionStep[] {
  if (step.kind === 'each')
    return actionsOf(step.steps).map((inner, index, all) => (index === all.length - 1 ? withGates(inner, step.gates) : inner));
  const { nodes: _nodes, batch: _batch, maxUnavailable: _maxUnavailable, ...work } = step;
  return [work];
}

/** The steps around `anchor` that have its nodes, with the steps without nodes between them, and the waits after them. */
function workAround(sequence: readonly Step[], anchor: Step): (ActionStep | EachStep)[] {
  const index = sequence.indexOf(anchor);
  const isOwn = (step: Step): boolean => targetKey(step) === targetKey(anchor);
  const isNeutral = (step: Step): boolean => step.kind === 'action' && !step.nodes && !disrupts(step);
  const isForeign = (step: Step): boolean => !isDissolvable(step) || !(isOwn(step) || isNeutral(step));
  const from = sequence.findLastIndex((step, position) => position < index && isForeign(step)) + 1;
  const to = sequence.findIndex((step, position) => position > index && isForeign(step));
  const near = sequence.slice(from, to < 0 ? undefined : to);
  const lastOwn = near.findLastIndex(isOwn);
  const isWait = (step: Step): boolean => step.kind === 'action' && hasTrait(step.action, 'onlyWaits');
  const end = near.findIndex((step, position) => position > lastOwn && !isWait(step));
  return near.slice(near.findIndex(isOwn), end < 0 ? undefined : end).filter(isDissolvable);
}

/** The work around a step becomes one loop. A step that is alone only needs a smaller batch. */
const nodeByNode =
  ({ id }: Step): Restructure =>
  (steps) =>
    mapSequences(steps, (sequence) => {
      const anchor = sequence.find((step) => step.id === id);
      if (!anchor || !isDissolvable(anchor) || !anchor.nodes) return sequence;
      const work = workAround(sequence, anchor);
      const { at } = work[0]!;
      const start = sequence.indexOf(work[0]!);
      if (work.length === 1 && anchor.kind === 'action' && !anchor.maxUnavailable) return sequence.with(start, { ...anchor, batch: 1 });
      const loop: Step = {
        kind: 'each',
        id: `node-by-node-${id}`,
        at,
        gates: [],
        nodes: anchor.nodes,
        batch: 1,
        steps: work.flatMap(workOf),
      };
      return sequence.toSpliced(start, work.length, loop);
    });

function suspect(step: Step, place: Place, count: number, restructure: Restructure): Suspect {
  const fault = `takes ${count} nodes out of service at once`;
  return { rule: TOO_MANY, step, place, message: `this ${fault}`, fault, repair: 'finish one node before the next', restructure };
}

function suspectOf({ plan, turns, inventory }: Situation, turn: Turn): Suspect | undefined {
  const { step, nodes, groups } = turn;
  const loop = loopAround(plan, turn);
  const nodesIn = (group: Step): number =>
    new Set(turns.flatMap((other) => (other.groups.includes(group) && disrupts(other.step) ? other.nodes : []))).size;
  const parallel = groups.findLast((group) => group.kind === 'parallel' && !group.unwritten && nodesIn(group) > nodes.length);
  if (parallel) {
    const inOrder = replacing(parallel, (own) => (own.kind === 'parallel' ? { ...own, kind: 'sequence' } : own));
    return suspect(parallel, loop?.isPlay ? loop.batchPlace : placeOf(parallel), nodesIn(parallel), inOrder);
  }
  const each = step.nodes ? undefined : groups.findLast((group): group is EachStep => group.kind === 'each');
  const returns = (other: Turn): boolean => hasTrait(other.step.action, 'mayBreakNode') && sharesNode(other, turn);
  const isRolling = nodes.length > 1 && step.action === 'drain' && turns.some(returns);
  const isWorker = (node: string): boolean => !isServer(inventory, node);
  const takesAllWorkers =
    isRolling && nodes.filter(isWorker).length === sumOf(inventory.nodes, (node) => (isControlPlane(node) ? 0 : (node.count ?? 1)));
  if (nodes.length > 1 && !each) {
    const lacksSerial = loop?.isPlay === true && samePlace(loop.place, loop.batchPlace);
    const isEvident = isRolling && (lacksSerial || takesAllWorkers);
    const place = loop?.isPlay ? loop.batchPlace : placeOf(step, step.batch && !plan.outline ? 'batch' : 'nodes');
    const found = suspect(step, place, nodes.length, nodeByNode(step));
    return { ...found, isEvident, ...(lacksSerial && { message: `this play has no serial, so it ${found.fault}` }) };
  }
  if (nodes.length > 1 && each) {
    const single = replacing(each, (own) => (own.kind === 'each' ? { ...own, batch: 1 } : own));
    return { ...suspect(each, placeOf(each, 'batch'), nodes.length, single), isEvident: isRolling && takesAllWorkers };
  }
  // A loop that only prepares its hosts leaves all of them out of service for a later one.
  if (!each || !leavesHeld(actionsOf(each.steps))) return undefined;
  const own = turns.filter((other) => other.step === step);
  const isWorkedOnLater = turns.some((other) => !other.groups.includes(each) && disrupts(other.step) && sharesNode(other, turn));
  return own.length > 1 && isWorkedOnLater ? suspect(each, loop?.batchPlace ?? placeOf(each), own.length, nodeByNode(each)) : undefined;
}

/** The nodes behind one switch lose the network together, and a platform chooses the size of its own batches. */
const canBeSplit = ({ action, pool }: ActionStep, groups: readonly Step[]): boolean =>
  action !== 'disconnect' && action !== 'restore' && !pool && !groups.some(({ kind, unwritten }) => kind === 'each' && unwritten);

export const tooManyAtOnce: MistakeRule = (situation) => {
  const seen = new Set<Step>();
  return situation.turns.flatMap((turn) => {
    const { step, groups } = turn;
    const isBlamed = situation.findingsAt(step).length > 0;
    if (seen.has(step) || !disrupts(step) || !canBeSplit(step, groups) || !(isBlamed || turn.nodes.length > 1)) return [];
    seen.add(step);
    const found = suspectOf(situation, turn);
    return found && (isBlamed || found.isEvident) ? found : [];
  });
};
