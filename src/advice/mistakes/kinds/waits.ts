/** Nothing waits for a node or for the control plane, or the wait passes at once or watches something else. */
import { restartsStaticPod } from '../../../engine/simulate/control-plane/background-restarts.js';
import { REBOOT_NOTICE_TIME } from '../../../engine/simulate/engine/timing.js';
import { notReadyDelay } from '../../../engine/simulate/nodes/eviction-policy.js';
import { hasTrait } from '../../../model/actions.js';
import { sumOf } from '../../../model/collections.js';
import { describeDuration } from '../../../model/duration.js';
import { EARLY_POLLS, isEarlyPoll } from '../../../model/gate-command.js';
import { findNode } from '../../../model/inventory.js';
import { firstOf } from '../../../model/list.js';
import { NO_WAIT, WRONG_WAIT } from '../../../model/mistake-rules.js';
import { placeOf } from '../../../model/place.js';
import type { Gate } from '../../../model/plan.js';
import { PAUSE, pausedAndChecked } from '../../catalogue/fresh-checks.js';
import { awaitingReboot, RETURNING, withGates } from '../../catalogue/recovery.js';
import type { MistakeRule, Situation, Suspect } from '../suspect.js';
import { areConcurrent, disrupts, isOnOtherNodes, isServer, reopens, sharesNode, stretchFrom, type Turn, type Wait } from '../turns.js';
import { unreadStep, unreadWait } from '../unread-lines.js';

type Diagnosis = Pick<Suspect, 'rule' | 'place' | 'message' | 'fault' | 'unread' | 'needsLikelyHarm' | 'isEvident'>;

const SEES_STOP: readonly unknown[] = ['node-rebooted', 'node-not-ready', 'host-down'] satisfies Gate[];
const SEES_NODE: readonly unknown[] = ['node-ready', 'host-up', ...SEES_STOP];
const SEES_CONTROL_PLANE: readonly unknown[] = ['etcd-healthy', 'apiserver-ready'] satisfies Gate[];

const waitsIn = (stretch: readonly Turn[]): Wait[] => stretch.flatMap(({ waits }) => waits);
const pauseOf = (waits: readonly Wait[]): number => sumOf(waits, ({ pause = 0 }) => pause);
const watches = (wait: Wait, turn: Turn): boolean => wait.nodes.length === 0 || sharesNode(wait, turn);

/** `subject` is what should be waited for. A pause in its place is pointed at. */
export function missingWait(situation: Situation, stretch: readonly Turn[], subject: string, anchor = stretch[0]!): Diagnosis {
  const waits = waitsIn(stretch);
  const pause = waits.findLast((wait) => wait.pause);
  const unread = unreadWait(situation, stretch) ?? unreadStep(situation, stretch);
  const common = { rule: NO_WAIT, unread, needsLikelyHarm: pauseOf(waits) >= PAUSE };
  if (!pause) {
    const message = `after this step, nothing waits for ${subject}`;
    return { ...common, place: placeOf(anchor.step, 'action'), message, fault: `is not followed by a wait for ${subject}` };
  }
  const message = `the plan goes on after this pause, without a wait for ${subject}`;
  return { ...common, place: pause.place, message, fault: `does not wait for ${subject}` };
}

const wrongWait = (situation: Situation, stretch: readonly Turn[], { place }: Wait, message: string, fault: string): Diagnosis => ({
  rule: WRONG_WAIT,
  place,
  message,
  fault,
  unread: unreadWait(situation, stretch),
});

/** Why a wait ends before what it watches is healthy. Undefined if it does not. */
function whyEarly({ gate, step }: Wait): string | undefined {
  if (typeof gate === 'object' && isEarlyPoll(gate.command))
    return gate.command === EARLY_POLLS.silent
      ? 'this wait also ends if nothing answers, so it does not wait for a server that is down'
      : 'this wait also ends on an answer that reports a failure';
  if (typeof gate !== 'string' || step.kind !== 'action' || step.continueAfter === undefined) return undefined;
  return step.continueAfter === 0
    ? 'the plan goes on even if this check fails'
    : `this wait gives up after ${describeDuration(step.continueAfter)}, and the plan goes on`;
}

/** Points at the last of the waits that ends too early. */
function earlyWait(situation: Situation, stretch: readonly Turn[], waits: readonly Wait[], fault: string): Diagnosis | undefined {
  const early = waits.findLast(whyEarly);
  return early && wrongWait(situation, stretch, early, whyEarly(early)!, fault);
}

const isEarlyLoop = ({ gate }: Wait): boolean => typeof gate === 'object' && isEarlyPoll(gate.command);

function mayReachOldHost(waits: readonly Wait[], check: Wait): boolean {
  const earlier = waits.slice(0, waits.indexOf(check));
  return pauseOf(earlier) < REBOOT_NOTICE_TIME.most && !earlier.some(({ gate }) => SEES_STOP.includes(gate));
}

/** Undefined if the plan waits until the node has rebooted. */
function rebootDiagnosis(situation: Situation, stretch: readonly Turn[]): Diagnosis | undefined {
  const turn = stretch[0]!;
  const waits = waitsIn(stretch);
  const grace = notReadyDelay(situation.inventory);
  const own = waits.filter((wait) => watches(wait, turn));
  const isFresh = (wait: Wait): boolean => {
    const earlier = own.slice(0, own.indexOf(wait));
    return pauseOf(waits.slice(0, waits.indexOf(wait))) >= grace || earlier.some(({ gate }) => SEES_STOP.includes(gate));
  };
  if (own.some((wait) => wait.gate === 'node-rebooted' || (wait.gate === 'node-ready' && isFresh(wait)))) return undefined;
  const fault = 'does not wait for the reboot';
  const early = own.find(({ gate }) => gate === 'node-ready');
  if (early) {
    const message = `this wait passes at once, because a Node stays Ready for about ${describeDuration(grace)} after its host goes down`;
    // An earlier wait, such as one for SSH, may last long enough.
    return { ...wrongWait(situation, stretch, early, message, fault), isEvident: early === waits.find(({ gate }) => gate) };
  }
  const loop = earlyWait(situation, stretch, waits.filter(isEarlyLoop), fault);
  if (loop) return loop;
  const astray = waits.find((wait) => SEES_NODE.includes(wait.gate) && !watches(wait, turn));
  if (astray)
    return wrongWait(situation, stretch, astray, `this wait watches ${firstOf(astray.nodes, 2)}, and not the node that reboots`, fault);
  const other = waits.findLast(({ gate }) => typeof gate === 'string' && !SEES_STOP.includes(gate));
  if (other && SEES_CONTROL_PLANE.includes(other.gate) && mayReachOldHost(waits, other))
    return wrongWait(
      situation,
      stretch,
      other,
      'this wait can pass at once, because the old server still answers after the reboot command',
      fault,
    );
  if (other) return wrongWait(situation, stretch, other, 'this wait does not show that the node has rebooted and is Ready', fault);
  return missingWait(situation, stretch, 'the node to return');
}

/** Undefined if the plan checks the control plane, and the old process cannot pass that check. */
function controlPlaneDiagnosis(situation: Situation, stretch: readonly Turn[]): Diagnosis | undefined {
  const { step } = stretch[0]!;
  const waits = waitsIn(stretch);
  const checks = waits.filter((wait) => wait.gate === 'etcd-healthy' || (wait.gate === 'apiserver-ready' && watches(wait, stretch[0]!)));
  const check = checks.findLast((wait) => !whyEarly(wait));
  const fault = 'does not wait for the control plane of this node';
  if (check) {
    const isEarly = step.async === true && restartsStaticPod(step) && pauseOf(waits.slice(0, waits.indexOf(check))) === 0;
    return isEarly
      ? wrongWait(situation, stretch, check, 'this wait passes at once, because the old static Pod still answers', fault)
      : undefined;
  }
  const early = earlyWait(situation, stretch, [...waits.filter(isEarlyLoop), ...checks], fault);
  if (early) return { ...early, isEvident: checks.length === 0 };
  const astray = waits.find(({ gate }) => SEES_CONTROL_PLANE.includes(gate));
  if (astray)
    return wrongWait(situation, stretch, astray, `this wait watches ${firstOf(astray.nodes, 2)}, and not the node that restarts`, fault);
  return missingWait(situation, stretch, 'etcd and the API server');
}

function suspectAt(situation: Situation, index: number): Suspect | undefined {
  const { turns, inventory } = situation;
  const turn = turns[index]!;
  const { step } = turn;
  const hasServer = ({ nodes }: Turn): boolean => nodes.some((node) => isServer(inventory, node));
  const takesOther = (later: Turn): boolean => disrupts(later.step) && isOnOtherNodes(later, turn) && !areConcurrent(later, turn);
  const takesServer = (later: Turn): boolean => takesOther(later) && hasServer(later);
  const isLastOnNode = !stretchFrom(turns, index, takesOther).stretch.some(
    (later) => later !== turn && isRestart(later) && sharesNode(later, turn),
  );
  const ofServers = hasServer(turn) && isLastOnNode ? stretchFrom(turns, index, takesServer) : undefined;
  const ofControlPlane = ofServers?.next && controlPlaneDiagnosis(situation, ofServers.stretch);
  const checks: Gate[] = ofControlPlane ? [step.component === 'kube-apiserver' ? 'apiserver-ready' : 'etcd-healthy'] : [];

  const isNode = turn.nodes.some((node) => findNode(inventory, node));
  const returnsAtOnce = step.action === 'reboot' && (step.async ?? step.unawaited) === true && isNode;
  const ofNode = stretchFrom(turns, index, (later) => takesOther(later) || (reopens(later.step) && sharesNode(later, turn)));
  const ofReboot = returnsAtOnce && ofNode.next ? rebootDiagnosis(situation, ofNode.stretch) : undefined;
  const untilNext = stretchFrom(turns, index, takesOther);
  const isUnchecked = untilNext.next !== undefined && waitsIn(untilNext.stretch).length === 0;
  if (ofReboot) {
    const repair = `wait until the node has a new boot ID and is Ready${checks.length > 0 ? ', and until etcd is healthy' : ''}`;
    return {
      ...(isUnchecked && { isEvident: true }),
      ...ofReboot,
      step,
      repair,
      edits: [[step.id, (own) => [withGates(awaitingReboot(own), checks)]]],
    };
  }
  if (!ofControlPlane) return undefined;
  if (step.async && restartsStaticPod(step)) {
    const repair = `wait ${describeDuration(PAUSE)}, and then until the static Pod is healthy`;
    const following = ofServers.stretch.slice(1).map((later) => later.step);
    return { ...ofControlPlane, step, repair, edits: [[step.id, (own) => pausedAndChecked(own, checks, following)]] };
  }
  const repair = `wait until ${checks[0] === 'etcd-healthy' ? 'etcd is healthy' : 'the API server is ready'} before the next node`;
  return { ...ofControlPlane, step, repair, edits: [[step.id, (own) => [withGates(own, checks)]]] };
}

/** A restart of the kubelet or of the container runtime leaves the static Pods running. */
function isRestart({ step }: Turn): boolean {
  const { action, component = '', operation, stopsContainers, pool, fault } = step;
  if (pool || fault || operation === 'stop') return false;
  if (hasTrait(action, 'bootsHost') || hasTrait(action, 'hostReturns')) return true;
  return RETURNING.has(action) && (stopsContainers === true || !['kubelet', 'kube-proxy', 'containerd'].includes(component));
}

/** The wait for a control-plane node asks for more, so it comes first where a loop has both kinds of node. */
export const nodeWaits: MistakeRule = (situation) => {
  const { turns, inventory } = situation;
  const restarts = [...turns.keys()].filter((index) => isRestart(turns[index]!));
  const isOfWorkers = (index: number): number => Number(!turns[index]!.nodes.some((node) => isServer(inventory, node)));
  return restarts.toSorted((a, b) => isOfWorkers(a) - isOfWorkers(b)).flatMap((index) => suspectAt(situation, index) ?? []);
};
