import { actionsWith } from '../../../model/actions.js';
import { exactDuration } from '../../../model/duration.js';
import { apiBalancer } from '../../../model/inventory.js';
import { type Action, type ActionStep, type Step, actionsOf } from '../../../model/plan.js';
import { balancerTraitsOf } from '../../../kubernetes/balancers/vendors.js';
import {
  formatStepIds,
  HOST_STOPPING_ACTIONS,
  insertedStep,
  perMember,
  propose,
  type Proposer,
  replaceSteps,
  stepsCausing,
} from '../mitigation.js';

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
    const common = { action: 'lb-member', loadBalancer: balancer.name, ...(member !== undefined && { member }) } as const;
    const out = insertedStep(own, {
      id: `out-before-${own.id}`,
      ...common,
      operation: 'disable',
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
