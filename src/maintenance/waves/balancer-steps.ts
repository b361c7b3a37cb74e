/** The plan steps that simulate `kubernetes/procedure/waves/balancers.ts`. */
import { CLOUD_DELAY, cloudTargets, OWN_EXCLUSION } from '../../kubernetes/cloud-balancers.js';
import type { NodeBalancer } from '../../kubernetes/entrances.js';
import { EXCLUDE_LABEL } from '../../kubernetes/external-load-balancers.js';
import { awaitsHealth, departureFor, goesOffline, pauseAfterJoining } from '../../kubernetes/procedure/waves/balancers.js';
import { formatDuration } from '../../model/duration.js';
import type { Inventory } from '../../model/inventory.js';
import type { NodeMaintenance } from '../../model/work.js';
import type { StepDocument } from '../plans.js';

const pause = (id: string, duration = 0): StepDocument[] =>
  duration > 0 ? [{ id, action: 'wait', duration: formatDuration(duration) }] : [];

const memberStep = (id: string, { balancer }: NodeBalancer, operation: string): StepDocument => ({
  id,
  action: 'lb-member',
  loadBalancer: balancer.name,
  operation,
  duration: '1s',
});

/** A user's command is simulated like the label. */
const labelSteps = (inventory: Inventory, work: NodeMaintenance, nodes: readonly string[], id: string, label: string): StepDocument[] =>
  (work.leavesCloudBalancers || work.balancerCommands) && cloudTargets(inventory, nodes).length > 0
    ? [{ id, action: 'label', label, wait: formatDuration(CLOUD_DELAY) }]
    : [];

export function leavingSteps(inventory: Inventory, work: NodeMaintenance, suffix: string, nodes: readonly string[]): StepDocument[] {
  const { balancers = [], afterLeaving } = departureFor(inventory, work, nodes) ?? {};
  return [
    ...labelSteps(inventory, work, nodes, `exclude-${suffix}`, `${EXCLUDE_LABEL}=${OWN_EXCLUSION}`),
    ...balancers.map((one, index) => memberStep(`leave${index + 1}-${suffix}`, one, 'disable')),
    ...pause(`leave-wait-${suffix}`, afterLeaving),
    ...balancers
      .filter((one) => goesOffline(work, one))
      .map((one, index) => memberStep(`offline${index + 1}-${suffix}`, one, 'force-offline')),
  ];
}

export function joiningSteps(inventory: Inventory, work: NodeMaintenance, suffix: string, nodes: readonly string[]): StepDocument[] {
  const { balancers = [] } = departureFor(inventory, work, nodes) ?? {};
  const join = (one: NodeBalancer, index: number): StepDocument => ({
    ...memberStep(`join${index + 1}-${suffix}`, one, 'enable'),
    ...(awaitsHealth(inventory, work, one) && { gate: 'lb-member-up' }),
  });
  return [
    ...balancers.map(join),
    ...pause(`join-wait-${suffix}`, pauseAfterJoining(inventory, work, nodes)),
    ...labelSteps(inventory, work, nodes, `include-${suffix}`, `${EXCLUDE_LABEL}-`),
  ];
}
