/** Proposes to keep a load balancer serving while one of its instances stops. */
import { endpointNode } from '../../../kubernetes/api-endpoint.js';
import { balancersUsingService, isBalancer, runsAs } from '../../../kubernetes/balancers/vendors.js';
import { actionsWith } from '../../../model/actions.js';
import { exactDuration } from '../../../model/duration.js';
import type { LoadBalancer } from '../../../model/inventory.js';
import type { ActionStep } from '../../../model/plan.js';
import {
  formatNames,
  formatStepIds,
  HOST_STOPPING_ACTIONS,
  insertedStep,
  type MitigationContext,
  predicts,
  propose,
  type Proposer,
  replaceSteps,
  stepsCausing,
  withBalancer,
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
        ? balancersUsingService(component!, inventory.loadBalancers)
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

/** The load balancers whose only instance the plan stops. */
function singleInstances({ inventory, impacts }: MitigationContext): LoadBalancer[] {
  const silent = impacts.some(({ cause }) => cause.some(({ hazard }) => hazard === 'balancer/only-instance-stopped'));
  return silent ? inventory.loadBalancers.filter(({ fronts, hosts }) => fronts === 'kube-apiserver' && hosts?.length === 1) : [];
}

export const secondInstance: Proposer = (situation) =>
  singleInstances(situation).map((balancer) => ({
    change: `add a standby instance of ${balancer.name} on another machine to take over its address`,
    kind: 'setting' as const,
    who: 'network',
    inventory: withBalancer(situation.inventory, balancer, { hosts: [...balancer.hosts!, `${balancer.hosts![0]!}-standby`] }),
    plan: situation.plan,
    isSeparateChange: true,
    cost: 'needs a separate machine and a virtual IP (keepalived, kube-vip, or an active/standby pair)',
  }));

/** Replaces an endpoint that is one API server's own address. */
export const sharedEndpoint: Proposer = (situation) => {
  const { inventory } = situation;
  const one = endpointNode(inventory);
  if (one === undefined || !predicts(situation, 'api-unavailable')) return [];
  const { endpoint: _, ...rest } = inventory.controlPlane!;
  return propose(situation, {
    change: `give all nodes an endpoint that routes to every API server, not only to ${one.name}`,
    kind: 'setting',
    who: 'platform',
    inventory: { ...inventory, controlPlane: rest },
    isSeparateChange: true,
    cost: 'needs a load balancer or virtual IP, named in the API server certificates and in the kubeconfig of each kubelet and kube-proxy',
  });
};
