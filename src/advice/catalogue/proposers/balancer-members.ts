/** Proposes when to disable and enable the members of a load balancer, and to drop their connections. */
import { CLIENT_KEEPALIVE } from '../../../engine/simulate/engine/timing.js';
import { balancerTraitsOf } from '../../../kubernetes/balancers/vendors.js';
import { actionsWith } from '../../../model/actions.js';
import { describeDuration, exactDuration } from '../../../model/duration.js';
import { apiBalancer } from '../../../model/inventory.js';
import { type Action, actionsOf, type ActionStep, type Step } from '../../../model/plan.js';
import {
  formatStepIds,
  HOST_STOPPING_ACTIONS,
  insertedStep,
  perMember,
  propose,
  type Proposer,
  replaceSteps,
  stepsCausing,
  stepsCausingStaleWatches,
} from '../mitigation.js';
import { memberStepOn, leavingOperation } from './member-steps.js';

const COME_BACK = actionsWith('restartsInPlace');
const STOPS_APISERVER: ReadonlySet<Action> = new Set<Action>([...HOST_STOPPING_ACTIONS, ...COME_BACK]);

/** A member that is disabled before it stops gets no new connections, without waiting for the health check. */
export const disableMemberFirst: Proposer = (situation) => {
  const { inventory, plan, impacts } = situation;
  const balancer = apiBalancer(inventory);
  // With a backup member, all new connections fail until it takes over.
  const hasBackup = balancer?.members?.some(({ backup }) => backup === true) ?? false;
  const partly = impacts.filter(({ kind, covered, worst }) => kind === 'api-unavailable' && !covered && (hasBackup || worst.fraction < 1));
  if (partly.length === 0 || balancer === undefined || (balancer.members ?? []).length < 2) return [];
  const { spreads, disableDelay } = balancerTraitsOf(balancer);
  const disablesMembers = actionsOf(plan.steps).some(({ action, operation }) => action === 'lb-member' && operation !== 'enable');
  const steps = spreads && !disablesMembers ? stepsCausing({ ...situation, impacts: partly }, ['api-unavailable'], STOPS_APISERVER) : [];
  if (steps.length === 0) return [];
  const around = (own: ActionStep, member: string | undefined): Step[] => {
    const common = { ...memberStepOn(balancer), ...(member !== undefined && { member }) } as const;
    const out = insertedStep(own, {
      id: `out-before-${own.id}`,
      ...common,
      operation: leavingOperation(balancer),
      duration: exactDuration(MEMBER_CHANGE_TIME),
      ...(disableDelay && { wait: exactDuration(disableDelay.most) }),
    });
    const back = insertedStep(own, {
      id: `back-after-${own.id}`,
      ...common,
      operation: 'enable',
      duration: exactDuration(MEMBER_CHANGE_TIME),
      gates: ['lb-member-up'],
    });
    // This gate cannot hold while the member is disabled, so it moves to the enabling step.
    const later = { ...own, gates: own.gates.filter((gate) => gate !== 'lb-member-up') };
    return COME_BACK.has(own.action) ? [out, later, back] : [out, later];
  };
  return propose(situation, {
    change: `disable the member on ${balancer.name} before ${formatStepIds(steps.map(({ id }) => id))}, and enable it once it is serving again`,
    kind: 'step',
    who: 'network',
    plan: replaceSteps(plan, steps, (step) => perMember(inventory, step, `taken-out-${step.id}`, around)),
    cost: 'established connections are not moved',
  });
};

/** The time to change a member's state and verify it. An estimate. */
const MEMBER_CHANGE_TIME = 10_000;

/** Enables a member again before the next one is disabled, if the plan does so only later. */
export const enableMemberFirst: Proposer = ({ inventory, plan, impacts }) => {
  if (!impacts.some(({ kind, covered }) => kind === 'api-unavailable' && !covered)) return [];
  const { steps } = plan;
  for (const [index, step] of steps.entries()) {
    if (!takesOut(step)) continue;
    const back = steps.findIndex((other, at) => at > index && putsBack(other, step));
    const next = steps.findIndex((other, at) => at > index && takesOut(other) && other.member !== step.member);
    if (back < 0 || next < 0 || back < next) continue;
    const enable = steps[back]!;
    const reordered = steps.toSpliced(back, 1).toSpliced(next, 0, enable);
    return [{ change: `run ${enable.id} before ${steps[next]!.id}`, kind: 'order', inventory, plan: { ...plan, steps: reordered } }];
  }
  return [];
};

const isMember = (step: Step): step is ActionStep => step.kind === 'action' && step.action === 'lb-member' && step.member !== undefined;
const takesOut = (step: Step): step is ActionStep => isMember(step) && step.operation !== 'enable';
const putsBack = (step: Step, out: ActionStep): boolean =>
  isMember(step) && step.operation === 'enable' && step.member === out.member && step.loadBalancer === out.loadBalancer;

const TAKES_OUT: ReadonlySet<ActionStep['action']> = new Set<ActionStep['action']>(['lb-member']);

/** Waits until the load balancer has stopped sending new connections to a disabled member. */
export const waitForDeregistration: Proposer = (situation) => {
  const { inventory, plan } = situation;
  const steps = stepsCausing(situation, ['api-unavailable', 'service-unreachable'], TAKES_OUT).filter(
    ({ operation }) => operation !== 'enable',
  );
  const lingers = Math.max(
    0,
    ...inventory.loadBalancers
      .filter(({ name, fronts }) =>
        steps.some(({ loadBalancer }) => (loadBalancer === undefined ? fronts === 'kube-apiserver' : loadBalancer === name)),
      )
      .map((balancer) => balancerTraitsOf(balancer).disableDelay?.most ?? 0),
  );
  if (steps.length === 0 || lingers === 0) return [];
  return propose(situation, {
    change: `wait ${describeDuration(lingers)} after ${formatStepIds(steps.map(({ id }) => id))}`,
    kind: 'wait',
    plan: replaceSteps(plan, steps, (step) => [{ ...step, wait: exactDuration(Math.max(lingers, step.wait?.most ?? 0)) }]),
  });
};

/** After a connection is deleted, the load balancer answers the client's next packet with an RST. */
export const deleteConnections: Proposer = (situation) => {
  const { inventory } = situation;
  const balancer = apiBalancer(inventory);
  const members = new Set(balancer?.members?.map(({ node }) => node));
  const steps = stepsCausingStaleWatches(situation).filter((step) =>
    situation.steps.some((entry) => entry.step === step && entry.nodes.some((node) => members.has(node))),
  );
  if (steps.length === 0 || balancer === undefined || balancer.mode === 'pass-through') return [];
  const deletion = (step: ActionStep, member: string | undefined): ActionStep =>
    insertedStep(step, {
      id: `delete-connections-after-${step.id}`,
      action: 'lb-connections',
      loadBalancer: balancer.name,
      ...(member !== undefined && { member }),
      // The command may return at once, and an idle client sends its next packet only with a keepalive.
      duration: exactDuration(0),
      wait: exactDuration(CLIENT_KEEPALIVE),
    });
  const withDeletion = (step: ActionStep): Step[] =>
    perMember(inventory, step, `forgotten-${step.id}`, (own, member) => [own, deletion(own, member)]);
  return propose(situation, {
    change: `delete the member's connections on ${balancer.name} after ${formatStepIds(steps.map((step) => step.id))}, and wait ${describeDuration(CLIENT_KEEPALIVE)}`,
    now: `delete the member's connections on ${balancer.name}`,
    kind: 'step',
    who: 'network',
    plan: replaceSteps(situation.plan, steps, withDeletion),
  });
};
