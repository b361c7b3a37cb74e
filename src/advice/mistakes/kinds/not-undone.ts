/** A cordon, a disabled member or a stopped service is not undone before the plan turns to the next host, or never. */
import { isSameService } from '../../../kubernetes/platforms/components.js';
import { hasTrait } from '../../../model/actions.js';
import { NOT_UNDONE } from '../../../model/mistake-rules.js';
import { placeOf } from '../../../model/place.js';
import { type ActionStep, isExcerpt } from '../../../model/plan.js';
import { pick } from '../../../model/values.js';
import { insertedStep } from '../../catalogue/mitigation.js';
import type { MistakeRule, Situation, StepEdit, Suspect } from '../suspect.js';
import { areConcurrent, disrupts, isOnOtherNodes, sharesNode, stretchFrom, type Turn } from '../turns.js';
import { unreadStep } from '../unread-lines.js';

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
    ends: ({ action }) => hasTrait(action, 'clearsCordon'),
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

/** A step on a member names its host there. */
const onHost = (turn: Turn): Turn => (turn.step.member === undefined ? turn : { ...turn, nodes: [turn.step.member] });

const isWork = ({ step }: Turn): boolean => !hasTrait(step.action, 'preparatory') && !hasTrait(step.action, 'targetsPoolMember');
const retires = ({ step }: Turn): boolean => hasTrait(step.action, 'discardsHost') || step.action === 'shutdown';

function suspectAt(situation: Situation, turns: readonly Turn[], index: number, hold: Hold): Suspect | undefined {
  const turn = turns[index]!;
  const { step } = turn;
  const isUndo = (later: Turn): boolean => hold.ends(later.step, step) && (later.nodes.length === 0 || sharesNode(later, turn));
  const takesOther = (later: Turn): boolean =>
    (disrupts(later.step) || hold.begins(later.step)) && isOnOtherNodes(later, turn) && !areConcurrent(later, turn);
  const { stretch: visit, next } = stretchFrom(turns, index, takesOther);
  if (visit.some(isUndo)) return undefined;
  const { stretch: held, next: undo } = stretchFrom(turns, index, isUndo);
  const work = held.slice(1).filter((later) => sharesNode(later, turn) && isWork(later));
  const isOnlyPrepared = work.length === 0 && step.action !== 'restart';
  if (isOnlyPrepared || work.some((later) => !visit.includes(later)) || (work.length > 0 && retires(work.at(-1)!))) return undefined;
  if (!next && isExcerpt(situation.plan)) return undefined;
  // A drain stands for the cordon before it.
  if (step.action === 'cordon' && visit.some((later) => later.step.action === 'drain')) return undefined;
  const isInSameGroup = ({ groups }: Turn): boolean => groups.at(-1) === turn.groups.at(-1);
  const lastOwn = visit.findLastIndex((later) => sharesNode(later, turn) && isInSameGroup(later));
  const afterWaits = visit.findIndex(
    (later, position) =>
      position > lastOwn && !(hasTrait(later.step.action, 'onlyWaits') && isInSameGroup(later) && !isOnOtherNodes(later, turn)),
  );
  const last = visit.at(afterWaits < 0 ? -1 : afterWaits - 1)!;
  // A wait for pods may need the node, so the undo precedes it.
  const waitsForPods = visit
    .slice(visit.indexOf(work.at(-1) ?? turn) + 1, visit.indexOf(last) + 1)
    .find(({ step: own }) => own.action === 'gate' && own.gates.includes('pods-ready'));
  const undoStep = (beside: ActionStep): ActionStep =>
    insertedStep(beside, { id: `undo-${step.id}`, ...hold.undo(step), ...(step.nodes && { nodes: step.nodes }) });
  const checked = step.action === 'restart' ? visit.find((later) => later !== turn && later.step.gates.length > 0) : undefined;

  function editOf(): StepEdit {
    // A check would wait in vain for a service that is still stopped.
    if (checked && !hasTrait(checked.step.action, 'onlyWaits'))
      return [
        checked.step.id,
        (own) => [
          { ...own, gates: [] },
          { ...undoStep(own), gates: own.gates },
        ],
      ];
    const before = checked ?? waitsForPods;
    return before ? [before.step.id, (own) => [undoStep(own), own]] : [last.step.id, (own) => [own, undoStep(own)]];
  }

  const fault = `leaves ${hold.state(step)}${undo ? ' while the next host is maintained' : ''}`;
  return {
    rule: NOT_UNDONE,
    step,
    place: placeOf(step, 'action'),
    message: `this step ${fault}${undo ? '' : ', and no later step undoes that'}`,
    fault,
    isEvident: !undo && work.some((later) => hasTrait(later.step.action, 'bootsHost') || later.step.action === 'upgrade'),
    repair: `${hold.repair(step)} when its work is done`,
    unread: unreadStep(situation, visit.slice(visit.indexOf(work.findLast(({ step: own }) => disrupts(own)) ?? turn))),
    edits: [editOf()],
  };
}

export const notUndone: MistakeRule = (situation) => {
  const turns = situation.turns.map(onHost);
  return turns.flatMap(({ step, nodes }, index) => {
    const hold = HOLDS.find(({ begins }) => begins(step));
    const isSuspect = hold && nodes.length > 0 && !step.pool && !step.unwritten;
    return (isSuspect && suspectAt(situation, turns, index, hold)) || [];
  });
};
