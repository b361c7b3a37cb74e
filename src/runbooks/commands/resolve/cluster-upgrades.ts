/** Commands that upgrade a whole cluster by themselves. */
import { type Inventory, isControlPlane } from '../../../model/inventory.js';
import type { ActionStep, Caveat, Plan, Step } from '../../../model/plan.js';
import { EVERY_NODE } from '../../../model/targets.js';
import { derivedStep, platformDrain } from '../../../read/pools/steps.js';
import { soleEffect } from '../run-step.js';
import { inferredEffects, rewriteActions, simulatedAs } from './rewrite.js';

export const BY_PROVIDER: Caveat = {
  key: 'provider-upgrade',
  severity: 'warning',
  message: 'this is simulated as an upgrade by the provider, without the pool settings and other changes that come with it',
  advice: 'write upgrade steps with their rollout settings, or check a Terraform plan with premortem diff',
  incomplete: true,
};
const BY_K0SCTL: Caveat = {
  key: 'k0sctl-configuration',
  severity: 'warning',
  message: 'the configuration of k0sctl is not read, so this is simulated as an upgrade of every node with the default options',
  advice: 'if it does something else, write that as steps',
  incomplete: true,
};

function byProvider(step: ActionStep, to: string | undefined): Step[] {
  const { nodes: _nodes, gates, wait, ...command } = step;
  const upgrade = (component: string): ActionStep => ({
    ...simulatedAs({ ...command, gates: [] }, { action: 'upgrade', component, ...(to !== undefined && { to }) }),
    id: `${step.id}/${component}`,
  });
  return [
    { ...upgrade('control-plane'), caveats: [...(step.caveats ?? []), BY_PROVIDER] },
    { ...upgrade('kubelet'), caveats: [], nodes: EVERY_NODE, gates, ...(wait && { wait }) },
  ];
}

/**
 * k0sctl restarts one controller at a time and waits for its API server, then drains and restarts the workers. Its share of 10% is
 * rounded down to 0 and then raised to one worker (k0sproject/k0sctl `phase/upgrade_controllers.go`, `phase/upgrade_workers.go`).
 * The drain gives up after 300 s (`pkg/apis/k0sctl.k0sproject.io/v1beta1/cluster/options.go`).
 */
function byK0sctl(step: ActionStep, drains: boolean, { nodes }: Inventory): Step[] {
  const { nodes: _nodes, ...untargeted } = step;
  const command = simulatedAs(untargeted, { action: 'gate' });
  const at = { ...command.at, fields: { ...command.at.fields, nodes: 'command', component: 'command', batch: 'command' } };
  const roll = (role: 'control-plane' | 'worker'): Step => {
    const own = { ...command, id: `${step.id}/${role}`, at };
    const isWorker = role === 'worker';
    const upgrade = derivedStep(own, 'upgrade', { component: 'k0s', gates: [isWorker ? 'node-ready' : 'apiserver-ready'] });
    const drain = platformDrain(own, { drainTimeout: '300s', onDrainTimeout: 'fail' });
    const steps = isWorker && drains ? [drain, upgrade, derivedStep(own, 'uncordon')] : [upgrade];
    return { kind: 'each', id: own.id, at, gates: [], unwritten: true, nodes: { names: [], role }, batch: 1, steps };
  };
  return [
    ...(nodes.some(isControlPlane) ? [roll('control-plane')] : []),
    ...(nodes.every(isControlPlane) ? [] : [roll('worker')]),
    { ...command, caveats: [...(step.caveats ?? []), BY_K0SCTL] },
  ];
}

export const withClusterUpgrades = (plan: Plan, inventory: Inventory): Plan =>
  rewriteActions(plan, (step, batch) => {
    const effect = soleEffect(inferredEffects(step));
    if (effect?.kind !== 'cluster-upgrade' || batch) return undefined;
    if (effect.by === 'k0sctl') return byK0sctl(step, effect.drains, inventory);
    return inventory.controlPlane?.managed ? byProvider(step, effect.version) : undefined;
  });
