/** Checked before the next: nothing checks a member of the control plane before the next one stops. */
import { interruptsMember, isMemberHost } from '../../../engine/judge/facts/ignored-checks.js';
import { restartsStaticPod } from '../../../engine/simulate/control-plane/background-restarts.js';
import { overlaps } from '../../../input/read/explain/problem.js';
import { hasTrait } from '../../../model/actions.js';
import { describeDuration } from '../../../model/duration.js';
import { pollsApi } from '../../../model/gate-command.js';
import { firstOf } from '../../../model/list.js';
import type { ActionStep, Gate } from '../../../model/plan.js';
import { PAUSE, pausedAndChecked } from '../../catalogue/fresh-checks.js';
import { RETURNING, withGates } from '../../catalogue/recovery.js';
import { errorOf, type Reach, type Stakes, warningOf } from '../suspect.js';
import { CONTROL_PLANE, type MemberChange } from '../../../model/procedure.js';
import { checksItself } from '../unrolled/effects.js';
import type { Relations } from '../unrolled/procedure.js';
import { type Describe, type Found, mayBeOwn } from './found.js';
import type { Fault, Visit } from '../unrolled/visits.js';
import { disrupts, isOnOtherNodes, type Stretch, stretchFrom, takesOthers, type Turn, type Wait, waitsIn } from '../unrolled/turns.js';
import { missingWait, type WaitFault, whyEarly, wrongWait } from './waits.js';

/** A restart of the kubelet or of the container runtime leaves the static Pods running. */
function restartsMember({ action, component = '', operation, stopsContainers }: ActionStep): boolean {
  if (operation === 'stop') return false;
  if (hasTrait(action, 'bootsHost') || hasTrait(action, 'hostReturns')) return true;
  return RETURNING.has(action) && (stopsContainers === true || !['kubelet', 'kube-proxy', 'containerd'].includes(component));
}

const hasMember = ({ inventory }: Visit, { nodes }: Turn): boolean => nodes.some((node) => isMemberHost(inventory, node));

/** A check may also stand at the start of the next member's turn, as long as that member has not stopped. */
function untilNextMember(visit: Visit): Stretch {
  const stopsMember = (turn: Turn): boolean => (restartsMember(turn.step) || interruptsMember(turn.step)) && hasMember(visit, turn);
  return stretchFrom(visit, visit.work, (turn, work) => takesOthers(turn, work) && stopsMember(turn));
}

const QUORUM_LOST = 'the next member stops even if this one has not come back, and the API server is then unavailable';

function memberStakes(visit: Visit, reach: Reach): Stakes {
  const { plan, work } = visit;
  const stops = interruptsMember(work.step) || work.step.operation === 'start' || work.step.action === 'start';
  if (checksItself(visit) || !stops) return { reach: 'some' };
  return warningOf(plan.isProse && reach === 'any' ? 'typical' : reach, QUORUM_LOST);
}

/** After a command that only triggers a restart, the old process would pass the check, so a pause comes first. */
function withMemberCheck(visit: Visit, fault: WaitFault, stakes: Stakes): Fault {
  const { step } = visit.work;
  const check: Gate = step.component === 'kube-apiserver' ? 'apiserver-ready' : 'etcd-healthy';
  if (step.async && restartsStaticPod(step)) {
    const following = untilNextMember(visit)
      .stretch.slice(1)
      .map((later) => later.step);
    const repair = `wait ${describeDuration(PAUSE)}, and then until the static Pod is healthy`;
    return { ...fault, ...stakes, repair, edits: [[step.id, (own) => pausedAndChecked(own, [check], following)]] };
  }
  const repair = `wait until ${check === 'etcd-healthy' ? 'etcd is healthy' : 'the API server is ready'} before the next node`;
  return { ...fault, ...stakes, repair, edits: [[step.id, (own) => [withGates(own, [check])]]] };
}

function wrongMemberCheck(wait: Wait, visit: Visit, message: string, stakes = memberStakes(visit, 'any')): Fault {
  const fault = wrongWait(visit, untilNextMember(visit).stretch, wait, message, 'does not wait for the control plane of this node');
  return withMemberCheck(visit, fault, stakes);
}

const asksAnyServer = ({ gate }: Wait): boolean => typeof gate === 'object' && pollsApi(gate.command);

function weakMemberCheck(wait: Wait, visit: Visit): Fault {
  const { step } = visit.work;
  const early = whyEarly(wait);
  if (early) return wrongMemberCheck(wait, visit, early);
  const waits = waitsIn(untilNextMember(visit).stretch);
  if (asksAnyServer(wait)) {
    const stakes = memberStakes(visit, waits.some((other) => other !== wait && other.gate) ? 'typical' : 'any');
    return wrongMemberCheck(wait, visit, 'this wait asks the shared address of the API, so another server can answer it', stakes);
  }
  // A Pod whose manifest was moved away may be gone by now.
  const stakes = errorOf(step.operation === 'start' ? 'some' : 'any', 'all API servers can restart together');
  return wrongMemberCheck(wait, visit, 'this wait passes at once, because the old static Pod still answers', stakes);
}

/** After a boot, a Node can be Ready while its etcd member has not rejoined. A command may be a check that is not understood. */
function missingMemberCheck(visit: Visit): Fault {
  const { stretch } = untilNextMember(visit);
  const hasCommand = stretch.some((turn) => turn !== visit.work && turn.step.action === 'run' && !visit.plan.outline);
  const withOtherGate = hasTrait(visit.work.step.action, 'restartsProcess') ? 'some' : 'typical';
  const hasGate = waitsIn(stretch).some(({ gate }) => gate !== undefined);
  const stakes = memberStakes(visit, hasCommand ? 'some' : hasGate ? withOtherGate : 'any');
  return withMemberCheck(visit, missingWait(visit, stretch, 'etcd and the API server'), stakes);
}

/** A document for people may leave the start of a machine out. It is then read at the next command, although it precedes the waits. */
const isImpliedStart = ({ plan, turns, work }: Visit): boolean =>
  plan.isProse === true &&
  work.step.action === 'start' &&
  turns.slice(work.index + 1, work.index + 2).some(({ step }) => overlaps(step.at, work.step.at));

function changeOf({ step }: Turn): MemberChange['change'] | undefined {
  if (step.fault) return undefined;
  if (restartsMember(step)) return disrupts(step) ? 'restart' : 'start';
  return interruptsMember(step) ? 'stop' : undefined;
}

export const memberRelations: Relations = (visit, nodes) => {
  const { inventory, work } = visit;
  const change = changeOf(work);
  const members = change ? nodes.filter((node) => isMemberHost(inventory, node)) : [];
  if (members.length === 0) return {};
  const returnsEarly = work.step.async === true && restartsStaticPod(work.step);
  return { member: { set: CONTROL_PLANE, members, change: change!, returnsEarly } };
};

export const lacksMemberCheck = ({ outcome }: Found): boolean => outcome.fault === 'member-unchecked';

export const describeUncheckedMember: Describe = (visit, { outcome, wait }) => {
  if (outcome.step.member!.set !== CONTROL_PLANE || isImpliedStart(visit)) return undefined;
  if (!wait) return missingMemberCheck(visit);
  if (!isOnOtherNodes(wait, visit.work)) return weakMemberCheck(wait, visit);
  const message = `this wait watches ${firstOf(wait.nodes, 2)}, and not the node that restarts`;
  return mayBeOwn(visit, wait) ? undefined : wrongMemberCheck(wait, visit, message);
};
