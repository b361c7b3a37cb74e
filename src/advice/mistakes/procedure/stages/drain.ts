/** The stage "drain". A node stops with its pods, or its drain does not protect them. */
import { stopsPods, upgradesKubelet } from '../../../../engine/judge/facts/drain-protection.js';
import { platformOf } from '../../../../kubernetes/platforms/detect.js';
import { hasTrait } from '../../../../model/actions.js';
import { findNode } from '../../../../model/inventory.js';
import { firstOf } from '../../../../model/list.js';
import { NO_DRAIN } from '../../../../model/mistake-rules.js';
import { placeOf } from '../../../../model/place.js';
import type { ActionStep, Step } from '../../../../model/plan.js';
import { drainBefore, mayStopKubelet, uncordonAfter } from '../../../catalogue/drains.js';
import { awaitingReboot, inLoopOfItsOwn } from '../../../catalogue/recovery.js';
import { errorOf, type Stakes, type StepEdit, warningOf } from '../../suspect.js';
import type { Fault, Stage, Visit } from '../stage.js';
import { isOnOtherNodes, onlyWaits, type Procedure, sharesNode, stretchBefore, stretchFrom, type Turn } from '../turns.js';
import { omittedAfter, unreadStep } from '../unread-lines.js';

export const stopsKubelet = ({ action, operation, component }: ActionStep): boolean =>
  action === 'restart' && operation === 'stop' && component === 'kubelet';

export const needsDrain = (turn: Pick<Turn, 'step'>): boolean => stopsPods(turn) || stopsKubelet(turn.step) || upgradesKubelet(turn.step);

const empties = ({ step: { action } }: Turn): boolean => action === 'drain' || action === 'evict';

/** The steps on a node since it was last given pods after some work. An uncordon before the work is another mistake. */
function turnsSinceOpen({ turnsOn, work }: Visit, node: string): Turn[] {
  const earlier = turnsOn(node).filter(({ index }) => index < work.index);
  const lastWork = earlier.findLastIndex(needsDrain);
  const opened = earlier.findLastIndex(({ step }) => step.action === 'uncordon');
  return opened > lastWork && lastWork >= 0 && !earlier.slice(lastWork).some(empties) ? earlier.slice(opened) : earlier;
}

/** Of a batch, the first node that no step has emptied. */
function subjectOf(visit: Visit): string | undefined {
  const nodes = visit.work.nodes.filter((node) => findNode(visit.inventory, node));
  return nodes.find((node) => !turnsSinceOpen(visit, node).some(empties)) ?? nodes[0];
}

/** The work that follows on the same nodes. */
const workAfter = (visit: Visit): Turn[] =>
  stretchFrom(visit, visit.work, (turn, work) => isOnOtherNodes(turn, work) && !onlyWaits(turn)).stretch.filter((turn) =>
    sharesNode(turn, visit.work),
  );

/** The last stop of other nodes, or undefined for the start of the plan, and the turns since then. */
function approachOf(visit: Visit): (Turn | undefined)[] {
  const { stretch, next } = stretchBefore(visit, visit.work, needsDrain);
  return [next, ...stretch];
}

/** Drains before the stop, and uncordons after the node's work if the node returns and the plan does not. */
function drainingEdits(visit: Visit, flags?: ActionStep['flags']): StepEdit[] {
  const { turns, work } = visit;
  const later = workAfter(visit);
  const last = later.findLast((turn) => needsDrain(turn) || turn.step.action === 'start' || turn.step.operation === 'start')!.step;
  // No pod terminates once the kubelet has stopped.
  const previous = turns[work.index - 1];
  const first = previous && sharesNode(previous, work) && mayStopKubelet(previous.step) ? previous.step : work.step;
  const staysAway = hasTrait(last.action, 'discardsHost') || last.action === 'shutdown';
  const needsUncordon = !staysAway && !later.some(({ step }) => step.action === 'uncordon');
  const drained = (step: ActionStep): Step[] => [drainBefore(step, flags), step];
  const reopened = (step: ActionStep): Step[] => [awaitingReboot(step), uncordonAfter(step)];
  if (!needsUncordon) return [[first.id, (step) => inLoopOfItsOwn(step, drained)]];
  if (last === first) return [[first.id, (step) => inLoopOfItsOwn(step, (own) => [drainBefore(own, flags), ...reopened(own)])]];
  return [
    [first.id, drained],
    [last.id, reopened],
  ];
}

const PODS_STOP = 'pods stop regardless of their PodDisruptionBudgets, and requests to them fail';

/** A shutdown of most nodes leaves the pods nowhere to go, so a drain would not help. */
export function stopsWholeCluster({ inventory, turns }: Procedure, work: Turn): boolean {
  if (work.step.action !== 'shutdown') return false;
  const lastStart = turns.findLastIndex(({ step, index }) => index < work.index && step.action === 'start');
  const nextStart = turns.findIndex(({ step, index }) => index > work.index && step.action === 'start');
  const shutdowns = turns.slice(lastStart + 1, nextStart < 0 ? undefined : nextStart).filter(({ step }) => step.action === 'shutdown');
  const stopped = new Set(shutdowns.flatMap(({ nodes }) => nodes));
  return stopped.size > 1 && stopped.size >= inventory.nodes.length / 2;
}

/** A tainted control-plane node has no pods to lose. The documentation of Kubernetes asks for a drain before each minor upgrade of a kubelet. */
function stakesOf(visit: Visit): Stakes {
  const { inventory, work } = visit;
  const { step, nodes } = work;
  const takesPods = nodes.some((node) => !findNode(inventory, node)?.taints?.some(({ effect }) => effect === 'NoSchedule'));
  const isInProse = visit.plan.isProse && step.at.file === visit.plan.at.file;
  if (upgradesKubelet(step) && !platformOf(inventory)?.services && (takesPods || !isInProse))
    return warningOf('typical', 'containers can restart all at once if the minor version changes');
  return stopsPods(work) && takesPods && !stopsWholeCluster(visit, work) ? errorOf('typical', PODS_STOP) : { reach: 'some' };
}

/** A step that was meant to empty the node, and does not, defeats the procedure on any cluster. */
const defeated = (visit: Visit): Stakes => (stopsPods(visit.work) ? errorOf('any', PODS_STOP) : stakesOf(visit));

/** A program that drains a node runs elsewhere, and must be told which node. */
const mayDrain = ({ nodes, step: { command = '' } }: Turn, work: Turn): boolean =>
  nodes.length === 0 && work.nodes.some((node) => command.includes(node));

const unreadDrain = (visit: Visit): Fault['unread'] => unreadStep(visit, approachOf(visit), (turn) => mayDrain(turn, visit.work));

function dryRun(visit: Visit): Fault | undefined {
  const place = omittedAfter(visit, approachOf(visit), 'dry-run');
  // A person reads the output of a dry run before the real one, so a document must keep it.
  const change = visit.plan.isProse
    ? { repair: 'after the dry run, drain the node without --dry-run' }
    : { repair: 'remove --dry-run', option: { remove: '--dry-run' } };
  return (
    place && {
      rule: NO_DRAIN,
      place,
      message: 'this drain is a dry run, so the node stops with its pods',
      fault: 'is only a dry run of the drain',
      ...change,
      edits: drainingEdits(visit),
      ...defeated(visit),
    }
  );
}

function missing(visit: Visit): Fault {
  const { step } = visit.work;
  const stops = `${step.action === 'disconnect' ? 'disconnects' : 'stops'} a node`;
  const fault = `${upgradesKubelet(step) ? 'upgrades the kubelet of a node' : stops} that is not drained`;
  const words = { message: `this step ${fault}`, fault, repair: 'drain each node first' };
  const place = placeOf(step, 'action');
  return { rule: NO_DRAIN, place, ...words, unread: unreadDrain(visit), edits: drainingEdits(visit), ...stakesOf(visit) };
}

function cordonAlone({ step, nodes }: Turn, visit: Visit): Fault {
  const removal: StepEdit[] = nodes.length === visit.work.nodes.length ? [[step.id, () => []]] : [];
  return {
    ...missing(visit),
    place: placeOf(step, 'action'),
    message: 'a cordon moves no pods, so the node stops with them',
    fault: 'cordons the node and does not drain it',
    repair: 'drain the node instead',
    edits: [...removal, ...drainingEdits(visit)],
  };
}

function tooLate({ step }: Turn, visit: Visit): Fault {
  return {
    rule: NO_DRAIN,
    place: placeOf(step, 'action'),
    message: 'this drain comes too late, so the node stops with its pods',
    fault: 'drains the node after its maintenance',
    repair: 'move the drain before the work on the node',
    option: { move: 'before', other: placeOf(visit.work.step) },
    edits: [
      [step.id, () => []],
      [visit.work.step.id, (own) => [step, own]],
    ],
    ...defeated(visit),
  };
}

function ofOtherNode(drain: Turn, visit: Visit): Fault {
  const { id, flags } = drain.step;
  const fault = `drains ${firstOf(drain.nodes, 2)} and not ${firstOf(visit.work.nodes, 2)}`;
  return {
    rule: NO_DRAIN,
    place: placeOf(drain.step, 'action'),
    message: `this command ${fault}, which then stops with its pods`,
    fault,
    repair: 'drain the node that stops',
    edits: [[id, () => []], ...drainingEdits(visit, flags)],
    ...defeated(visit),
  };
}

/** The node's own drain, or else its cordon, a drain that is followed by no work of its own, and a drain after the work. */
function attempts(visit: Visit): Turn[] {
  const own = turnsSinceOpen(visit, subjectOf(visit)!);
  const drain = own.findLast(empties);
  if (drain) return [drain];
  const isIdle = (turn: Turn): boolean =>
    turn.step.action === 'drain' &&
    !visit
      .turnsOn(turn.nodes[0] ?? '')
      .some((later) => later.index > turn.index && later.index <= visit.work.index + 1 && needsDrain(later));
  const idle = approachOf(visit).findLast((turn) => turn && isOnOtherNodes(turn, visit.work) && isIdle(turn));
  const later = workAfter(visit);
  const late = later.find((turn) => turn.step.action === 'drain' && !later.some((other) => other.index > turn.index && needsDrain(other)));
  return [idle, late, own.findLast(({ step }) => step.action === 'cordon')].filter((turn) => turn !== undefined);
}

/** The rest of the work on a node needs no drain of its own. */
function isNeeded(visit: Visit): boolean {
  const node = needsDrain(visit.work) ? subjectOf(visit) : undefined;
  if (node === undefined) return false;
  const own = turnsSinceOpen(visit, node);
  const earlierWork = own.slice(own.findLastIndex(empties) + 1).filter(needsDrain);
  return earlierWork.length === 0 || (stopsPods(visit.work) && !earlierWork.some(stopsPods));
}

export const DRAIN: Stage<Turn> = {
  isNeeded,
  attempts,
  isInPlace: (attempt, { work }) => attempt.index < work.index,
  missing: (visit) => dryRun(visit) ?? missing(visit),
  tooWeak: (attempt, visit) => (empties(attempt) ? undefined : (dryRun(visit) ?? cordonAlone(attempt, visit))),
  misplaced: tooLate,
  onOtherNodes: ofOtherNode,
};
