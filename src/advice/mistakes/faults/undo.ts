/** Put back: a cordon, a disabled member or a stopped service is undone too late, or never. */
import { isSameService } from '../../../kubernetes/platforms/components.js';
import { hasTrait } from '../../../model/actions.js';
import { namesInventedObject } from '../../../model/assumed-cluster.js';
import { callsOf } from '../../../model/effects.js';
import { findNode } from '../../../model/inventory.js';
import { firstOf } from '../../../model/list.js';
import { NOT_UNDONE } from '../../../model/mistake-rules.js';
import { placeOf } from '../../../model/place.js';
import { type ActionStep, isExcerpt } from '../../../model/plan.js';
import { omit, pick } from '../../../model/values.js';
import { insertedStep } from '../../catalogue/mitigation.js';
import { type StepEdit, warningOf } from '../suspect.js';
import { isStoppedForRestore, type Fault, type Visit } from '../unrolled/visits.js';
import { areConcurrent, disrupts, isOnOtherNodes, onlyWaits, sharesNode, type Stretch, stretchFrom, type Turn } from '../unrolled/turns.js';
import { uniqueBy } from '../../../model/collections.js';
import { memoize } from '../../../model/memoize.js';
import type { Relations } from '../unrolled/procedure.js';
import { stopsKubelet } from './drain.js';
import { type Describe, factsOn } from './found.js';
import { unreadUndo } from '../unrolled/unread-lines.js';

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

/** Whether the plan comes back to the held host after work on others. */
function isInPhases(visit: Visit): boolean {
  const { next } = turnOfHost(visit);
  return next !== undefined && heldWork(visit).some(({ index }) => index > next.index);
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
  const { next } = turnOfHost(visit);
  const last = work.findLast(({ step: own }) => disrupts(own)) ?? visit.work;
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
    unread: unreadUndo(
      visit,
      visit.turns.slice(last.index, isInPhases(visit) ? undefined : next?.index),
      hasTrait(step.action, 'cordons') ? 'uncordon' : 'undo',
    ),
    edits: [undoingEdit(visit)],
    ...warningOf(reach, consequence),
  };
}

const isUncordon = ({ step }: Turn): boolean => step.action === 'uncordon' && !step.unwritten;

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

const BOOT = 'boot';
const enabling = ({ loadBalancer }: ActionStep): string => `enable a member of ${loadBalancer}`;
const starting = (component: string | undefined): string => `start ${component}`;

function releaseBy(step: ActionStep): string | undefined {
  const { action, operation, component } = step;
  if (action === 'lb-member') return (operation ?? 'enable') === 'enable' ? enabling(step) : undefined;
  if (hasTrait(action, 'bootsHost')) return BOOT;
  return component !== undefined && operation !== 'stop' ? starting(component) : undefined;
}

const releasesIn = memoize((turns: readonly Turn[]) => uniqueBy(turns, ({ step }) => releaseBy(step)));

/** The checker follows a cordon as a part of the state of its node. */
export const holdRelations: Relations = ({ turns, work }, nodes) => {
  const { step } = work;
  const release = releaseBy(step);
  const hold = hasTrait(step.action, 'cordons') ? undefined : holdOf(work);
  if (!hold) return release === undefined ? {} : { provides: factsOn(release, nodes) };
  const endedBy = releasesIn(turns).flatMap((later) => (hold.ends(later.step, step) && releaseBy(later.step)) || []);
  return { hold: { kind: step.action === 'restart' ? 'service' : 'member', endedBy } };
};

/** A host whose kubelet is stopped last may be meant to leave the cluster. */
function needsUndo(visit: Visit): boolean {
  const { plan, work } = visit;
  if (work.nodes.length === 0 || work.step.unwritten || plan.endsEarly || isStoppedForRestore(visit)) return false;
  if (isExcerpt(plan) && !turnOfHost(visit).next) return false;
  const last = heldWork(visit).at(-1);
  return last ? !stopsKubelet(last.step) : work.step.action === 'restart';
}

export const describeNotUndone: Describe = (visit, { outcome: { fault } }) => {
  if (!needsUndo(visit)) return undefined;
  const stray = strayUncordon(visit);
  if (stray) return ofOtherNode(stray, visit);
  const isLate = fault === 'left-cordoned' || fault === 'released-late';
  if (fault === 'other-uncordoned') return undefined;
  if (!isInPhases(visit)) return notUndone(visit, isLate);
  // Hosts that are shut down together are put back by another procedure. No single place for the undo suits the others.
  const isShutDown = heldWork(visit).some(({ step }) => step.action === 'shutdown');
  return isLate || isShutDown ? undefined : omit(notUndone(visit, false), ['edits']);
};
