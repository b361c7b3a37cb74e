/** Takes nodes out of the load balancers for outside requests while the plan stops them. */
import { departureFrom } from '../../../kubernetes/departures.js';
import { entrancesOf, hasUnusedMember } from '../../../kubernetes/entrances.js';
import { exactDuration } from '../../../model/duration.js';
import { firstOf } from '../../../model/list.js';
import { namesOfPart } from '../../../model/node-set.js';
import { type Action, actionsOf, type ActionStep, type Step } from '../../../model/plan.js';
import { OUTSIDE } from '../../../model/timeline.js';
import { formatStepIds, insertedStep, perMember, propose, type Proposer, replaceSteps, stepsCausing } from '../mitigation.js';
import { withRecoveryGates } from '../recovery.js';

/** After a shutdown, a later step starts the node, and a replacement is another member. So neither has a place for the return. */
const STOPS: ReadonlySet<Action> = new Set<Action>(['reboot', 'disconnect', 'remove', 'drain']);
const MAX_NAMED = 3;

export const leaveBalancers: Proposer = (situation) => {
  const { inventory, plan } = situation;
  const impacts = situation.impacts.filter(({ target }) => target?.endsWith(OUTSIDE));
  const stops = stepsCausing({ ...situation, impacts }, ['service-unreachable'], STOPS);
  const nodesOf = (step: ActionStep): string[] =>
    situation.steps.flatMap((entry) => (entry.step === step ? entry.parts.flatMap(namesOfPart) : []));
  // A plan that changes the members of a balancer itself must not get a second, earlier return.
  const handled = new Set(actionsOf(plan.steps).flatMap(({ action, loadBalancer }) => (action === 'lb-member' ? [loadBalancer] : [])));
  const namesIn = (step: ActionStep): string[] =>
    departureFrom(entrancesOf(inventory), nodesOf(step)).balancers.flatMap((one) =>
      handled.has(one.balancer.name) || hasUnusedMember(one, nodesOf(step)) ? [] : one.balancer.name,
    );
  const steps = stops.filter((step) => namesIn(step).length > 0);
  if (steps.length === 0) return [];

  function around(step: ActionStep, own: ActionStep, member: string | undefined): Step[] {
    const [names, { afterLeaving, afterJoining }] = [namesIn(step), departureFrom(entrancesOf(inventory), nodesOf(step))];
    const set = (prefix: string, operation: string, wait: number): ActionStep[] =>
      names.map((loadBalancer, index) =>
        insertedStep(own, {
          id: `${prefix}-${own.id}${index === 0 ? '' : `-${index + 1}`}`,
          action: 'lb-member',
          loadBalancer,
          operation,
          ...(member !== undefined && { member }),
          ...(index === names.length - 1 && wait > 0 && { wait: exactDuration(wait) }),
        }),
      );
    // The health check must notice that a drained member has no pod before the member is enabled.
    const awaited =
      own.action === 'drain'
        ? { ...own, wait: exactDuration(Math.max(afterLeaving, own.wait?.most ?? 0)) }
        : withRecoveryGates(situation, own);
    return [
      ...set('leave-before', 'disable', afterLeaving),
      awaited,
      ...(own.action === 'remove' ? [] : set('join-after', 'enable', afterJoining)),
    ];
  }
  const balancers = firstOf([...new Set(steps.flatMap(namesIn))], MAX_NAMED);
  return propose(situation, {
    change: `take each node out of ${balancers} for ${formatStepIds(steps.map(({ id }) => id))}`,
    kind: 'step',
    plan: replaceSteps(plan, steps, (step) =>
      perMember(inventory, step, `unbalanced-${step.id}`, (own, member) => around(step, own, member)),
    ),
    cost: 'requires access to the load balancer; streams and busy keep-alive connections are still cut',
  });
};
