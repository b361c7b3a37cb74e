import { type Inventory, isControlPlane } from '../../../model/inventory.js';
import type { ActionStep, Caveat, Plan, Step } from '../../../model/plan.js';
import { derivedStep, platformDrain } from '../../../input/runbooks/plan/pool-steps.js';
import { inferredEffects, rewriteActions, simulatedAs } from '../../../input/runbooks/commands/resolve/rewrite.js';
import { soleEffect } from '../../../input/runbooks/commands/run-step.js';

const BY_K0SCTL: Caveat = {
  key: 'k0sctl-configuration',
  severity: 'warning',
  message: 'the configuration of k0sctl is not read, so this is simulated as an upgrade of every node with the default options',
  advice: 'if it does something else, write that as steps',
  incomplete: true,
};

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
    const perNode = isWorker && drains ? [drain, upgrade, derivedStep(own, 'uncordon')] : [upgrade];
    return { kind: 'each', id: own.id, at, gates: [], unwritten: true, nodes: { names: [], role }, batch: 1, steps: perNode };
  };
  return [
    ...(nodes.some(isControlPlane) ? [roll('control-plane')] : []),
    ...(nodes.every(isControlPlane) ? [] : [roll('worker')]),
    { ...command, caveats: [...(step.caveats ?? []), BY_K0SCTL] },
  ];
}

export const steps = (plan: Plan, inventory: Inventory): Plan =>
  rewriteActions(plan, (step, batch) => {
    const effect = soleEffect(inferredEffects(step));
    return effect?.kind === 'cluster-upgrade' && effect.by === 'installer' && !batch ? byK0sctl(step, effect.drains, inventory) : undefined;
  });
