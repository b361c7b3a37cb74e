/** The stage "see it healthy". Nothing checks a member of the control plane, or a node, before the plan turns to the next one. */
import { upgradesKubelet } from '../../../../engine/judge/facts/drain-protection.js';
import { interruptsMember, isHealthCheck, isMemberHost } from '../../../../engine/judge/facts/ignored-checks.js';
import { restartsStaticPod } from '../../../../engine/simulate/control-plane/background-restarts.js';
import { overlaps } from '../../../../input/read/explain/problem.js';
import { findNode } from '../../../../model/inventory.js';
import { platformOf } from '../../../../kubernetes/platforms/detect.js';
import { hasTrait } from '../../../../model/actions.js';
import { describeDuration } from '../../../../model/duration.js';
import { EARLY_POLLS, pollsApi } from '../../../../model/gate-command.js';
import { firstOf } from '../../../../model/list.js';
import type { ActionStep, Gate } from '../../../../model/plan.js';
import { PAUSE, pausedAndChecked } from '../../../catalogue/fresh-checks.js';
import { RETURNING, withGates } from '../../../catalogue/recovery.js';
import { errorOf, type Reach, type Stakes, warningOf } from '../../suspect.js';
import type { Fault, Stage, Visit } from '../stage.js';
import { isOnOtherNodes, sharesNode, type Stretch, stretchFrom, takesOthers, type Turn, type Wait, waitsIn } from '../turns.js';
import { missingWait, pauseOf, type WaitFault, whyEarly, wrongWait } from '../waits.js';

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

/** Whether the work is the last of its kind on its nodes before the plan turns to others. */
const isLast = (visit: Visit, isOfKind: (step: ActionStep) => boolean): boolean =>
  stretchFrom(visit, visit.work).stretch.findLast((turn) => isOfKind(turn.step) && sharesNode(turn, visit.work)) === visit.work;

/** An installer, and the API of an operating system, wait for what they restart. */
function checksItself({ inventory, work: { step } }: Visit): boolean {
  const usesNodeApi = platformOf(inventory)?.commands?.nodeApi !== undefined && !step.async;
  return step.installer !== undefined || step.awaitsEtcdMember === true || step.unwritten === true || usesNodeApi;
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

function weakMemberCheck(wait: Wait, visit: Visit): Fault | undefined {
  const { step } = visit.work;
  const early = whyEarly(wait);
  if (early) return wrongMemberCheck(wait, visit, early);
  const waits = waitsIn(untilNextMember(visit).stretch);
  if (asksAnyServer(wait)) {
    const stakes = memberStakes(visit, waits.some((other) => other !== wait && other.gate) ? 'typical' : 'any');
    return wrongMemberCheck(wait, visit, 'this wait asks the shared address of the API, so another server can answer it', stakes);
  }
  const isOfOldPod = step.async === true && restartsStaticPod(step) && pauseOf(waits.slice(0, waits.indexOf(wait))) === 0;
  if (!isOfOldPod) return undefined;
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

const memberChecks = (visit: Visit): Wait[] =>
  waitsIn(untilNextMember(visit).stretch).filter(
    (wait) =>
      wait.gate !== undefined && (isHealthCheck(wait.gate) || (typeof wait.gate === 'object' && (whyEarly(wait) ?? asksAnyServer(wait)))),
  );

/** A document for people may leave the start of a machine unsaid. It is then read at the next command, although it precedes the waits. */
const isImpliedStart = ({ plan, turns, work }: Visit): boolean =>
  plan.isProse === true &&
  work.step.action === 'start' &&
  turns.slice(work.index + 1, work.index + 2).some(({ step }) => overlaps(step.at, work.step.at));

/** A member that is started beside others has no quorum until they run too. */
const startsFurtherMember = (visit: Visit): boolean =>
  untilNextMember(visit).stretch.some((turn) => isOnOtherNodes(turn, visit.work) && restartsMember(turn.step) && hasMember(visit, turn));

export const MEMBER_HEALTH: Stage<Wait> = {
  isNeeded: (visit) =>
    restartsMember(visit.work.step) &&
    !isImpliedStart(visit) &&
    hasMember(visit, visit.work) &&
    isLast(visit, restartsMember) &&
    untilNextMember(visit).next !== undefined &&
    !startsFurtherMember(visit),
  attempts: memberChecks,
  missing: missingMemberCheck,
  tooWeak: weakMemberCheck,
  onOtherNodes: (wait, visit) =>
    wrongMemberCheck(wait, visit, `this wait watches ${firstOf(wait.nodes, 2)}, and not the node that restarts`),
};

export const lacksMemberCheck = (visit: Visit): boolean =>
  MEMBER_HEALTH.isNeeded(visit) &&
  memberChecks(visit).every((wait) => isOnOtherNodes(wait, visit.work) || (whyEarly(wait) ?? asksAnyServer(wait)));

const mayBreakNode = (step: ActionStep): boolean => hasTrait(step.action, 'bootsHost') || upgradesKubelet(step);

const passesNotReady = ({ gate }: Wait): boolean => typeof gate === 'object' && gate.command === EARLY_POLLS.notReady;

const ignoresNotReady = (wait: Wait): boolean => wait.gate === 'node-ready' && whyEarly(wait) !== undefined;

const SPREADS = 'a change that breaks one node goes on to break all the others';

function withNodeCheck({ work }: Visit, fault: WaitFault, reach: Reach): Fault {
  const repair = 'wait until the node is Ready, and stop if it is not';
  return { ...fault, ...warningOf(reach, SPREADS), repair, edits: [[work.step.id, (own) => [withGates(own, ['node-ready'])]]] };
}

const wrongNodeCheck = (wait: Wait, visit: Visit, message: string): Fault =>
  withNodeCheck(
    visit,
    wrongWait(visit, stretchFrom(visit, visit.work).stretch, wait, message, 'does not wait until the node is Ready'),
    'any',
  );

/** A person sees a node that does not return, and the steps of a YAML plan end when their node has. */
function needsNodeCheck(visit: Visit): boolean {
  const { plan, work } = visit;
  const isLastOfPlan = (): boolean => stretchFrom(visit, work).next === undefined;
  if (!mayBreakNode(work.step)) return work.waits.some((wait) => passesNotReady(wait) || (ignoresNotReady(wait) && !isLastOfPlan()));
  const isAutomated = plan.outline !== undefined && !plan.isProse;
  const isNode = work.nodes.some((node) => findNode(visit.inventory, node));
  return isAutomated && isNode && !checksItself(visit) && isLast(visit, mayBreakNode) && !isLastOfPlan();
}

const SEES_ONLY_HOST: readonly unknown[] = ['host-up', 'host-down', 'node-not-ready', 'lb-member-drained'] satisfies Gate[];

/** A wait that is not understood does not make up for a faulty one. */
function nodeChecks(visit: Visit): Wait[] {
  const all = waitsIn(stretchFrom(visit, visit.work).stretch).filter(({ gate }) => gate && !SEES_ONLY_HOST.includes(gate));
  const known = all.filter((wait) => typeof wait.gate === 'string' || whyEarly(wait));
  return known.some(({ gate }) => gate === 'node-ready') ? known : all;
}

/** The documented upgrade of a kubelet has no wait, so only a faulty one is a mistake there. */
export const NODE_HEALTH: Stage<Wait> = {
  isNeeded: needsNodeCheck,
  attempts: nodeChecks,
  missing: (visit) =>
    withNodeCheck(
      visit,
      missingWait(visit, stretchFrom(visit, visit.work).stretch, 'the node to be Ready'),
      upgradesKubelet(visit.work.step) ? 'some' : 'typical',
    ),
  tooWeak: (wait, visit) => (whyEarly(wait) ? wrongNodeCheck(wait, visit, whyEarly(wait)!) : undefined),
  onOtherNodes: (wait, visit) =>
    wait.gate === 'node-ready'
      ? wrongNodeCheck(wait, visit, `this wait watches ${firstOf(wait.nodes, 2)}, and not the node that restarts`)
      : undefined,
};
