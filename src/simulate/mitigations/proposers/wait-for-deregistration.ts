import { describeDuration, exactDuration } from '../../../model/duration.js';
import type { ActionStep } from '../../../model/plan.js';
import { balancerTraitsOf } from '../../../kubernetes/balancers/vendors.js';
import { stepsCausing, formatStepIds, type Proposer, replaceSteps, propose } from '../mitigation.js';

const TAKES_OUT: ReadonlySet<ActionStep['action']> = new Set<ActionStep['action']>(['lb-member']);

/** Waits until the load balancer has stopped sending new connections to a disabled member. */
export const waitForDeregistration: Proposer = (situation) => {
  const { inventory, plan } = situation;
  const steps = stepsCausing(situation, ['api-unavailable'], TAKES_OUT).filter(({ operation }) => operation !== 'enable');
  const lingers = Math.max(
    0,
    ...inventory.loadBalancers
      .filter(({ name, fronts }) => fronts === 'kube-apiserver' && steps.some(({ loadBalancer = name }) => loadBalancer === name))
      .map((balancer) => balancerTraitsOf(balancer).disableDelay?.most ?? 0),
  );
  if (steps.length === 0 || lingers === 0) return [];
  return propose(situation, {
    change: `wait ${describeDuration(lingers)} after ${formatStepIds(steps.map(({ id }) => id))}`,
    kind: 'wait',
    plan: replaceSteps(plan, steps, (step) => [{ ...step, wait: exactDuration(Math.max(lingers, step.wait?.most ?? 0)) }]),
  });
};
