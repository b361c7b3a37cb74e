/** Drained first: a node stops with its pods, or its drain does not protect them. */
import { hasNothingToFailOn, stopsPods, upgradesKubelet } from '../../../engine/judge/facts/drain-protection.js';
import { platformOf } from '../../../kubernetes/platforms/detect.js';
import { hasTrait } from '../../../model/actions.js';
import { findNode } from '../../../model/inventory.js';
import { firstOf } from '../../../model/list.js';
import { NO_DRAIN } from '../../../model/mistake-rules.js';
import { placeOf } from '../../../model/place.js';
import type { ActionStep, Step } from '../../../model/plan.js';
import { pick } from '../../../model/values.js';
import { drainBefore, mayStopKubelet, uncordonAfter } from '../../catalogue/drains.js';
import { awaitingReboot, inLoopOfItsOwn } from '../../catalogue/recovery.js';
import { errorOf, type Stakes, type StepEdit, warningOf } from '../suspect.js';
import type { Fault, Visit } from '../unrolled/visits.js';
import { type Describe, mayBeOwn } from './found.js';
import { PODS_STOP, WORDINGS } from './wordings.js';
import { isOnOtherNodes, onlyWaits, type UnrolledPlan, sharesNode, stretchBefore, stretchFrom, type Turn } from '../unrolled/turns.js';
import { omittedAfter, unreadStep } from '../unrolled/unread-lines.js';

export const stopsKubelet = ({ action, operation, component }: ActionStep): boolean =>
  action === 'restart' && operation === 'stop' && component === 'kubelet';

const needsDrain = (turn: Pick<Turn, 'step'>): boolean => stopsPods(turn) || stopsKubelet(turn.step) || upgradesKubelet(turn.step);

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

/** A shutdown of most nodes leaves the pods nowhere to go, so a drain would not help. */
function stopsWholeCluster({ inventory, turns }: UnrolledPlan, work: Turn): boolean {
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
    ...pick(WORDINGS['only-cordoned'], ['message', 'fault', 'repair']),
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

export const describeUndrained: Describe = (visit, { outcome, other }) => {
  const { inventory, work } = visit;
  if (!needsDrain(work) || !work.nodes.some((node) => findNode(inventory, node))) return undefined;
  if (outcome.fault === 'drained-late') return tooLate(other!, visit);
  if (outcome.fault === 'only-cordoned') return dryRun(visit) ?? cordonAlone(other!, visit);
  const isOfOtherNode = outcome.fault === 'no-drain' && other?.step.action === 'drain' && approachOf(visit).includes(other);
  if (!isOfOtherNode) return dryRun(visit) ?? missing(visit);
  return mayBeOwn(visit, other) ? undefined : ofOtherNode(other, visit);
};

/** `work` is the drain. */
export const describeIgnoredDrain: Describe = (visit, { other }) => {
  const { step, nodes } = visit.work;
  if (step.unwritten || step.onFailure !== 'continue') return undefined;
  const cannotFail = hasNothingToFailOn({ step, nodes, nodeCount: nodes.length }, visit.inventory);
  const isPointless = visit.turnsOn(nodes[0]!).some((turn) => turn.index >= other!.index && stopsWholeCluster(visit, turn));
  const { consequence, ...words } = WORDINGS['drain-ignored'];
  return {
    ...words,
    place: placeOf(step, 'action'),
    edits: [[step.id, (own) => [{ ...own, onFailure: 'stop' }]]],
    ...(isPointless ? { reach: 'some' } : warningOf(cannotFail ? 'typical' : 'any', consequence!.text)),
  };
};
