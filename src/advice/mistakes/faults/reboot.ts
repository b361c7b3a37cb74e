/** Checked before the next, for a reboot command that returns at once. */
import { REBOOT_NOTICE_TIME } from '../../../engine/simulate/engine/timing.js';
import { notReadyDelay } from '../../../engine/simulate/nodes/eviction-policy.js';
import { describeDuration } from '../../../model/duration.js';
import { findNode } from '../../../model/inventory.js';
import { firstOf } from '../../../model/list.js';
import type { Gate } from '../../../model/plan.js';
import { awaitingReboot, withGates } from '../../catalogue/recovery.js';
import { errorOf, type Reach, type Stakes, warningOf } from '../suspect.js';
import { reopens, returnsAtOnce } from '../unrolled/effects.js';
import { type Describe, type Found, mayBeOwn } from './found.js';
import type { Fault, Visit } from '../unrolled/visits.js';
import { hasServer, isOnOtherNodes, sharesNode, stretchFrom, takesOthers, type Turn, type Wait, waitsIn } from '../unrolled/turns.js';
import { unreadWait } from '../unrolled/unread-lines.js';
import { missingWait, pauseOf, type WaitFault, whyEarly, wrongWait } from './waits.js';
import { lacksMemberCheck } from './member-health.js';

const SEES_STOP: readonly unknown[] = ['node-rebooted', 'node-not-ready', 'host-down'] satisfies Gate[];
const SEES_CONTROL_PLANE: readonly unknown[] = ['etcd-healthy', 'apiserver-ready'] satisfies Gate[];

const FAULT = 'does not wait for the reboot';

function waitsBefore(wait: Wait, visit: Visit): Wait[] {
  const all = waitsIn(stretchFrom(visit, visit.work).stretch);
  return all.slice(0, all.indexOf(wait)).filter((earlier) => earlier.pause ?? !isOnOtherNodes(earlier, visit.work));
}

/** Whether the node has gone down before a wait, if that takes this long. */
function followsStop(wait: Wait, visit: Visit, delay: number): boolean {
  const earlier = waitsBefore(wait, visit);
  return pauseOf(earlier) >= delay || earlier.some(({ gate }) => SEES_STOP.includes(gate));
}

/** A person who types the commands may wait without being told to. */
function stakesOf(visit: Visit, reach: Reach): Stakes {
  const { plan, work } = visit;
  const { next } = stretchFrom(visit, work);
  const isTyped = plan.isProse === true || work.step.unawaited === true;
  const own = isTyped && reach === 'any' ? 'typical' : reach;
  if (!next) return warningOf(own, 'the node can be given pods while it is down');
  const isOfServers = hasServer(visit, work) && hasServer(visit, next);
  const text = isOfServers
    ? 'two control-plane nodes can be down together, and the API server with them'
    : 'the next node stops while this one is still down';
  return (isTyped ? warningOf : errorOf)(own, text);
}

function withRepair(visit: Visit, fault: WaitFault & Stakes, checks: readonly Gate[]): Fault {
  const repair = `wait until the node has a new boot ID and is Ready${checks.length > 0 ? ', and until etcd is healthy' : ''}`;
  return { ...fault, repair, edits: [[visit.work.step.id, (own) => [withGates(awaitingReboot(own), checks)]]] };
}

const wrong = (wait: Wait, visit: Visit, reach: Reach, message: string): WaitFault & Stakes => ({
  ...wrongWait(visit, stretchFrom(visit, visit.work).stretch, wait, message, FAULT),
  ...stakesOf(visit, reach),
});

function tooWeak(wait: Wait, visit: Visit): WaitFault & Stakes {
  const { gate } = wait;
  if (isOnOtherNodes(wait, visit.work))
    return wrong(wait, visit, 'any', `this wait watches ${firstOf(wait.nodes, 2)}, and not the node that reboots`);
  if (gate === 'node-ready') {
    const grace = describeDuration(notReadyDelay(visit.inventory));
    const message = `this wait passes at once, because a Node stays Ready for about ${grace} after its host goes down`;
    // An earlier wait, such as one for SSH, may last long enough.
    return wrong(wait, visit, waitsBefore(wait, visit).some((earlier) => earlier.gate) ? 'typical' : 'any', message);
  }
  if (typeof gate === 'object') return wrong(wait, visit, 'any', whyEarly(wait)!);
  const isFresh = followsStop(wait, visit, REBOOT_NOTICE_TIME.most);
  if (SEES_CONTROL_PLANE.includes(gate) && !isFresh)
    return wrong(wait, visit, 'typical', 'this wait can pass at once, because the old server still answers after the reboot command');
  const isOnlyOfHost = gate === 'host-up' || !isFresh;
  const hasLaterCheck = waitsIn(stretchFrom(visit, visit.work).stretch).findLast((one) => one.gate) !== wait;
  const message = 'this wait does not show that the node has rebooted and is Ready';
  return wrong(wait, visit, isOnlyOfHost && !hasLaterCheck ? 'typical' : 'some', message);
}

const untilReopened = (visit: Visit): readonly Turn[] =>
  stretchFrom(visit, visit.work, (turn, work) => takesOthers(turn, work) || (reopens(turn) && sharesNode(turn, work))).stretch;

function missing(visit: Visit): WaitFault & Stakes {
  const { stretch, next } = stretchFrom(visit, visit.work);
  const isUnchecked = next !== undefined && waitsIn(stretch).every(({ gate }) => gate === undefined);
  const fault = missingWait(visit, untilReopened(visit), 'the node to return');
  return { ...fault, unread: fault.unread ?? unreadWait(visit, stretch), ...stakesOf(visit, isUnchecked ? 'any' : 'typical') };
}

const isUnderstood = (wait: Wait): boolean => typeof wait.gate === 'string' || whyEarly(wait) !== undefined;

/** A wait after the node has got pods or clients again is too late to be the missing one. */
function faultOf(visit: Visit, { wait: named }: Found): (WaitFault & Stakes) | undefined {
  const follows = named !== undefined && waitsIn(stretchFrom(visit, visit.work).stretch).includes(named);
  if (follows && isOnOtherNodes(named, visit.work)) return mayBeOwn(visit, named) ? undefined : tooWeak(named, visit);
  const inTime = waitsIn(untilReopened(visit)).filter((wait) => isUnderstood(wait) && !isOnOtherNodes(wait, visit.work));
  const wait = inTime.find((one) => one === named) ?? inTime.at(-1);
  return wait ? tooWeak(wait, visit) : missing(visit);
}

export const describeUnawaitedReboot: Describe = (visit, found, all) => {
  const { inventory, work } = visit;
  if (!returnsAtOnce(work) || !work.nodes.some((node) => findNode(inventory, node))) return undefined;
  const isOnlyReopened = ({ outcome }: Found): boolean => outcome.fault === 'reopened-unchecked';
  const lacksCheck = all.some(({ outcome }) => outcome.fault === 'no-check' || outcome.fault === 'check-passes-at-once');
  if (isOnlyReopened(found) && lacksCheck) return undefined;
  const fault = isOnlyReopened(found) ? { ...missing(visit), reach: 'some' as const } : faultOf(visit, found);
  return fault && withRepair(visit, fault, all.some(lacksMemberCheck) ? ['etcd-healthy'] : []);
};
