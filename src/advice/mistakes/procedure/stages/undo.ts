/** The stage "undo". A cordon, a disabled member or a stopped service is undone too early, too late, or never. */
import { upgradesKubelet } from '../../../../engine/judge/facts/drain-protection.js';
import { notReadyDelay } from '../../../../engine/simulate/nodes/eviction-policy.js';
import { isRuntime, isSameService } from '../../../../kubernetes/platforms/components.js';
import { hasTrait } from '../../../../model/actions.js';
import { namesInventedObject } from '../../../../model/assumed-cluster.js';
import { callsOf } from '../../../../model/effects.js';
import { findNode } from '../../../../model/inventory.js';
import { firstOf } from '../../../../model/list.js';
import { NOT_UNDONE, UNCORDONED_EARLY } from '../../../../model/mistake-rules.js';
import { placeOf } from '../../../../model/place.js';
import { type ActionStep, isExcerpt, type Step } from '../../../../model/plan.js';
import { definedFields, pick } from '../../../../model/values.js';
import { insertedStep } from '../../../catalogue/mitigation.js';
import { awaitingReboot } from '../../../catalogue/recovery.js';
import { type StepEdit, warningOf } from '../../suspect.js';
import { isStoppedForRestore, type Fault, type Stage, type Visit } from '../stage.js';
import {
  areConcurrent,
  disrupts,
  isOnOtherNodes,
  onlyWaits,
  sharesNode,
  type Stretch,
  stretchBefore,
  stretchFrom,
  type Turn,
  waitsIn,
} from '../turns.js';
import { unreadStep } from '../unread-lines.js';
import { pauseOf } from '../waits.js';
import { stopsKubelet } from './drain.js';
import { returnsAtOnce, seesReturn } from './reboot.js';

/** Something that a step takes out of service for the work on a host. */
interface Hold {
  readonly begins: (step: ActionStep) => boolean;
  readonly ends: (later: ActionStep, step: ActionStep) => boolean;
  readonly undo: (step: ActionStep) => Partial<ActionStep> & Pick<ActionStep, 'action'>;
  readonly state: (step: ActionStep) => string;
  readonly repair: (step: ActionStep) => string;
}

const HOLDS: readonly Hold[] = [
  {
    begins: ({ action }) => action === 'drain' || action === 'cordon',
    ends: (later) => hasTrait(later.action, 'clearsCordon') || callsOf(later).some(({ effect }) => effect.kind === 'delete-nodes'),
    undo: () => ({ action: 'uncordon' }),
    state: () => 'the node cordoned',
    repair: () => 'uncordon the node',
  },
  {
    begins: ({ action, operation = 'enable' }) => action === 'lb-member' && operation !== 'enable' && operation !== 'remove',
    ends: (later, { loadBalancer }) =>
      later.action === 'lb-member' && (later.operation ?? 'enable') === 'enable' && later.loadBalancer === loadBalancer,
    undo: (step) => ({ action: 'lb-member', operation: 'enable', ...pick(step, ['loadBalancer', 'instance', 'member']) }),
    state: () => 'the member out of its load balancer',
    repair: () => 'enable the member',
  },
  {
    begins: ({ action, operation }) => action === 'restart' && operation === 'stop',
    ends: (later, { component, survivesBoot, toggles }) =>
      (isSameService(later.component, component) && later.operation !== 'stop') ||
      (hasTrait(later.action, 'bootsHost') && !survivesBoot && !toggles),
    undo: (step) => ({
      action: 'restart',
      operation: 'start',
      ...pick(step, ['component', 'together']),
      ...(step.toggles && { toggles: step.toggles.map((toggle) => ({ ...toggle, isOn: true })) }),
    }),
    state: ({ component }) => `${component} stopped`,
    repair: ({ component, toggles }) => `${toggles ? 'enable and start' : 'start'} ${component}`,
  },
];

/** Whether some steps take a host out of service, and leave it to later steps to undo that. */
export const leavesHeld = (steps: readonly ActionStep[]): boolean =>
  steps.some(
    (step) => step.action !== 'cordon' && HOLDS.some(({ begins, ends }) => begins(step) && !steps.some((later) => ends(later, step))),
  );

const holdOf = ({ step }: Turn): Hold | undefined => HOLDS.find(({ begins }) => begins(step));

const isWork = ({ step }: Turn): boolean => !hasTrait(step.action, 'preparatory') && !hasTrait(step.action, 'targetsPoolMember');
const retires = ({ step }: Turn): boolean => hasTrait(step.action, 'discardsHost') || step.action === 'shutdown' || stopsKubelet(step);

/** Up to the work on other nodes, or to the same hold on them. */
const turnOfHost = (visit: Visit): Stretch =>
  stretchFrom(
    visit,
    visit.work,
    (later, own) => (disrupts(later.step) || holdOf(own)!.begins(later.step)) && isOnOtherNodes(later, own) && !areConcurrent(later, own),
  );

const laterOnHost = ({ turnsOn, work }: Visit): Turn[] => turnsOn(work.nodes[0]!).filter(({ index }) => index > work.index);

/** A step without nodes undoes it for all. */
function undoOf(visit: Visit): Turn | undefined {
  const isUndo = ({ step }: Turn): boolean => holdOf(visit.work)!.ends(step, visit.work.step);
  const isForAll = (turn: Turn): boolean => turn.nodes.length === 0 && isUndo(turn);
  const own = turnOfHost(visit).stretch.find((turn) => isForAll(turn) || (isUndo(turn) && sharesNode(turn, visit.work)));
  return own ?? laterOnHost(visit).find(isUndo) ?? visit.turns.slice(visit.work.index).find(isForAll);
}

/** The work on the host while it is held. */
function heldWork(visit: Visit): Turn[] {
  const end = undoOf(visit)?.index ?? Number.POSITIVE_INFINITY;
  return laterOnHost(visit).filter((turn) => turn.index < end && isWork(turn));
}

function needsUndo(visit: Visit): boolean {
  const { step, nodes } = visit.work;
  if (!holdOf(visit.work) || nodes.length === 0 || step.unwritten || visit.plan.endsEarly) return false;
  const { stretch, next } = turnOfHost(visit);
  const work = heldWork(visit);
  const isOnlyPrepared = work.length === 0 && step.action !== 'restart';
  if (isOnlyPrepared || work.some((later) => !stretch.includes(later)) || (work.length > 0 && retires(work.at(-1)!))) return false;
  if ((!next && isExcerpt(visit.plan)) || isStoppedForRestore(visit)) return false;
  // A drain stands for the cordon before it.
  return step.action !== 'cordon' || !stretch.some((later) => later.step.action === 'drain');
}

function undoingEdit(visit: Visit): StepEdit {
  const { work: held } = visit;
  const { step } = held;
  const { stretch } = turnOfHost(visit);
  const undoBeside = (other: ActionStep): ActionStep =>
    insertedStep(other, { id: `undo-${step.id}`, ...holdOf(held)!.undo(step), ...(step.nodes && { nodes: step.nodes }) });
  const checked = step.action === 'restart' ? stretch.find((later) => later !== held && later.step.gates.length > 0) : undefined;
  // A check would wait in vain for a service that is still stopped.
  if (checked && !onlyWaits(checked))
    return [
      checked.step.id,
      (own) => [
        { ...own, gates: [] },
        { ...undoBeside(own), gates: own.gates },
      ],
    ];
  const isInSameGroup = ({ groups }: Turn): boolean => groups.at(-1) === held.groups.at(-1);
  const lastOwn = stretch.findLast((later) => sharesNode(later, held) && isInSameGroup(later))!;
  const isOwnWait = (later: Turn): boolean => onlyWaits(later) && isInSameGroup(later) && !isOnOtherNodes(later, held);
  const last = stretchFrom(visit, lastOwn, (later) => !isOwnWait(later) || !stretch.includes(later)).stretch.at(-1)!;
  // A wait for pods may need the node, so the undo precedes it.
  const afterWork = visit.turns.slice((heldWork(visit).at(-1) ?? held).index + 1, last.index + 1);
  const before = checked ?? afterWork.find(({ step: own }) => own.action === 'gate' && own.gates.includes('pods-ready'));
  return before ? [before.step.id, (own) => [undoBeside(own), own]] : [last.step.id, (own) => [own, undoBeside(own)]];
}

/** A service that is only stopped may be meant to stay so until the next boot. */
function notUndone(visit: Visit, isLate: boolean): Fault {
  const { step } = visit.work;
  const hold = holdOf(visit.work)!;
  const work = heldWork(visit);
  const { stretch, next } = turnOfHost(visit);
  const fault = `leaves ${hold.state(step)}${isLate ? ' while the next host is maintained' : ''}`;
  const consequence = next ? 'the cluster loses one more host with each step' : 'the host stays out of service';
  const outlastsBoot = step.survivesBoot === true || step.toggles !== undefined;
  const reach = step.action !== 'restart' ? 'any' : work.length > 0 || outlastsBoot ? 'typical' : 'some';
  return {
    rule: NOT_UNDONE,
    place: placeOf(step, 'action'),
    message: `this step ${fault}${isLate ? '' : ', and no later step undoes that'}`,
    fault,
    repair: `${hold.repair(step)} after the work`,
    unread: unreadStep(visit, stretch.slice(stretch.indexOf(work.findLast(({ step: own }) => disrupts(own)) ?? visit.work))),
    edits: [undoingEdit(visit)],
    ...warningOf(reach, consequence),
  };
}

/** The uncordon of a node that was never cordoned, if the held node gets none before the next drain. */
function strayUncordon(visit: Visit): Turn | undefined {
  const { inventory, turnsOn, work } = visit;
  if (!hasTrait(work.step.action, 'cordons')) return undefined;
  const uncordons = stretchFrom(visit, work, ({ step }) => step.action === 'drain').stretch.filter(isUncordon);
  const wasCordoned = (node: string, { index }: Turn): boolean =>
    findNode(inventory, node)?.unschedulable === true ||
    turnsOn(node).some((turn) => turn.index < index && hasTrait(turn.step.action, 'cordons'));
  const isStray = (turn: Turn): boolean =>
    turn.nodes.length === 1 && !wasCordoned(turn.nodes[0]!, turn) && ![...turn.nodes, ...work.nodes].some(namesInventedObject);
  return uncordons.every(isStray) ? uncordons[0] : undefined;
}

function ofOtherNode({ step, nodes }: Turn, visit: Visit): Fault {
  const held = firstOf(visit.work.nodes, 2);
  const fault = `uncordons ${nodes[0]} and not ${held}`;
  return {
    ...notUndone(visit, false),
    place: placeOf(step, 'action'),
    message: `this command ${fault}, which stays cordoned`,
    fault,
    repair: 'uncordon the node that was drained',
    unread: undefined,
    edits: [undoingEdit(visit), [step.id, () => []]],
  };
}

export const UNDO: Stage<Turn> = {
  isNeeded: needsUndo,
  attempts: (visit) => [strayUncordon(visit) ?? undoOf(visit) ?? []].flat(),
  isInPlace: (undo, visit) => turnOfHost(visit).stretch.includes(undo),
  missing: (visit) => notUndone(visit, false),
  misplaced: (_, visit) => notUndone(visit, true),
  onOtherNodes: ofOtherNode,
};

const isUncordon = ({ step }: Turn): boolean => step.action === 'uncordon' && !step.unwritten;

const loopOf = ({ groups }: Turn): Step | undefined => groups.findLast(({ kind }) => kind === 'each');

/** The uncordon that ends the last drain of the node, if it stands in the same turn of that node as the work. */
function uncordonOf(visit: Visit): Turn[] {
  const { work } = visit;
  const own = [...stretchBefore(visit, work).stretch, ...stretchFrom(visit, work).stretch].filter((turn) => sharesNode(turn, work));
  const drain = own.findLast(({ step, index }) => step.action === 'drain' && index < work.index);
  const uncordon = drain && own.find((turn) => turn.index > drain.index && isUncordon(turn));
  return uncordon && loopOf(uncordon) === loopOf(work) ? [uncordon] : [];
}

/** A node that is NotReady gets no pods. If nothing waits at all, that is the mistake. */
function followsReturn(uncordon: Turn, visit: Visit): boolean {
  if (uncordon.index < visit.work.index) return false;
  if (!returnsAtOnce(visit.work)) return true;
  const waits = waitsIn(stretchFrom(visit, visit.work).stretch);
  const earlier = waitsIn(visit.turns.slice(visit.work.index, uncordon.index));
  const isNoticed = pauseOf(earlier) >= notReadyDelay(visit.inventory) || earlier.some(({ gate }) => gate !== undefined);
  return isNoticed || !waits.some((wait) => seesReturn(wait, visit));
}

/** The waits that are written after a step stay where they are. */
function splitFromWaits({ gates, wait, deadlines, ...step }: ActionStep): { readonly bare: ActionStep; readonly waits: ActionStep[] } {
  const fields = definedFields({ gates, wait, deadlines, nodes: step.nodes });
  const waits =
    gates.length > 0 || wait ? [insertedStep(step as ActionStep, { id: `wait-after-${step.id}`, action: 'gate', ...fields })] : [];
  return { bare: { ...step, gates: [] }, waits };
}

function tooEarly(uncordon: Turn, visit: Visit): Fault {
  const { step, index } = uncordon;
  const { stretch } = stretchFrom(visit, visit.work, (later) => !onlyWaits(later) && later !== uncordon);
  const last = stretch.at(-1)!.step;
  const { bare, waits } = splitFromWaits(step);
  const awaited = (own: ActionStep): ActionStep => (waitsIn(stretch).length > 0 ? own : awaitingReboot(own));
  const edits: StepEdit[] =
    last === step
      ? [[step.id, () => [...waits, bare]]]
      : [
          [step.id, () => waits],
          [last.id, (own) => [awaited(own), bare]],
        ];
  const fault = `uncordons the node before ${index < visit.work.index ? 'its maintenance' : 'it is back'}`;
  return {
    rule: UNCORDONED_EARLY,
    step,
    place: placeOf(step, 'action'),
    message: `this step comes too early: it ${fault}`,
    fault,
    repair: 'uncordon the node when it is back',
    edits,
    ...(awaited(last) === last && { option: { move: 'after', other: placeOf(last) } }),
    ...warningOf('any', 'pods can be scheduled on the node while it is maintained'),
  };
}

/** A restart of a node's services counts only if nothing else has happened to the drained node. Of several pieces of work, the last one does. */
function needsCordon(visit: Visit): boolean {
  const takesPods = ({ step }: Turn): boolean => hasTrait(step.action, 'hostReturns') || upgradesKubelet(step);
  const { work } = visit;
  if (!takesPods(work)) {
    const isRestart =
      hasTrait(work.step.action, 'restartsProcess') && (work.step.component === 'kubelet' || isRuntime(work.step.component ?? ''));
    return isRestart && !stretchBefore(visit, work).stretch.some(({ step }) => disrupts(step) && step.action !== 'drain');
  }
  const { stretch } = stretchFrom(visit, work, (later) => later.step.action === 'drain' || isOnOtherNodes(later, work));
  return stretch.findLast(takesPods) === work;
}

export const STAY_CORDONED: Stage<Turn> = { isNeeded: needsCordon, attempts: uncordonOf, isInPlace: followsReturn, misplaced: tooEarly };
