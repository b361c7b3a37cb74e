import { balancersBy, isBalancer, runsAs } from '../../../kubernetes/balancers/vendors.js';
import { actionsWith } from '../../../model/actions.js';
import { exactDuration } from '../../../model/duration.js';
import type { ActionStep } from '../../../model/plan.js';
import {
  stepsCausing,
  insertedStep,
  formatNames,
  formatStepIds,
  type Proposer,
  HOST_STOPPING_ACTIONS,
  replaceSteps,
  propose,
} from '../mitigation.js';

const TAKES_AWAY = actionsWith('stopsHost', 'restartsProcess');

/** The time for a manual failover and for checking that the standby has the address. An estimate. */
const SWITCHING = 15_000;

/** Moves a load balancer's address to the standby before the active instance stops. */
export const failOverFirst: Proposer = (situation) => {
  const { inventory, plan } = situation;
  const stopped = ({ nodes }: ActionStep) =>
    inventory.loadBalancers.filter(({ hosts }) => hosts?.some((host) => nodes?.names.includes(host)));
  const pairs = (step: ActionStep) => {
    const { action, component } = step;
    const own = HOST_STOPPING_ACTIONS.has(action)
      ? stopped(step)
      : isBalancer(component) && runsAs(component) !== 'vrrp'
        ? balancersBy(component!, inventory.loadBalancers)
        : [];
    return own.filter(({ hosts = [] }) => hosts.length > 1);
  };
  const steps = stepsCausing(situation, ['api-unavailable', 'node-not-ready', 'service-routing-stale'], TAKES_AWAY).filter(
    // A step without nodes restarts all instances, which leaves no standby.
    (step) => step.nodes !== undefined && pairs(step).length > 0,
  );
  if (steps.length === 0) return [];
  const before = (step: ActionStep) =>
    pairs(step).map(({ name }) =>
      insertedStep(step, {
        id: `fail-over-${name}-before-${step.id}`,
        action: 'failover',
        loadBalancer: name,
        mode: 'graceful',
        duration: exactDuration(SWITCHING),
      }),
    );
  const balancers = steps.flatMap((step) => pairs(step).map(({ name }) => name));
  return propose(situation, {
    change: `fail over to the other machine of ${formatNames(balancers, 'load balancers')} before ${formatStepIds(steps.map(({ id }) => id))}`,
    kind: 'step',
    who: 'network',
    plan: replaceSteps(plan, steps, (step) => [...before(step), step]),
    cost: 'its connections are interrupted once',
  });
};
