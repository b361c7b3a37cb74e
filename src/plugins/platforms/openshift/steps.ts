import { NO_TIME } from '../../../model/duration.js';
import type { Inventory } from '../../../model/inventory.js';
import type { ActionStep, Caveat, Plan, Step } from '../../../model/plan.js';
import { rolloutsAwaitedBy, type BackgroundRollout, waitFor } from '../../../input/runbooks/plan/background-rollouts.js';
import { selectNodes } from '../../../input/read/pools/groups.js';
import { backgroundSequence, derivedStep, platformDrain } from '../../../input/runbooks/plan/pool-steps.js';
import { soleEffect } from '../../../input/runbooks/commands/run-step.js';
import { inferredEffects, rewriteActions, simulatedAs } from '../../../input/runbooks/commands/resolve/rewrite.js';

const DEFAULT_POOL: Caveat = {
  key: 'machine-config-pool',
  severity: 'info',
  message: 'each pool is assumed to reboot one node at a time, with no custom pool beside it',
  advice: 'if maxUnavailable is higher, write an each step with that batch',
};

/**
 * The Machine Config Operator drains and reboots the nodes of each pool, by default one at a time, and goes on when the node is Ready
 * (openshift/machine-config-operator `docs/MachineConfigController.md`, `docs/MachineConfigDaemon.md`). The PodDisruptionBudget
 * `etcd-guard-pdb` holds the next drain of the control plane until etcd is healthy.
 */
function rebootPool(command: ActionStep, role: string, to: string | undefined): Step {
  const step = { ...command, id: `${command.id}/${role}` };
  const perNode = [
    platformDrain(step, { onDrainTimeout: 'fail' }),
    derivedStep(step, 'reboot', { mode: 'graceful', gates: role === 'worker' ? ['node-ready'] : ['node-ready', 'etcd-healthy'] }),
    ...(to === undefined ? [] : [derivedStep(step, 'upgrade', { component: 'kubelet', to, duration: NO_TIME })]),
    derivedStep(step, 'uncordon'),
  ];
  return backgroundSequence(step, [
    { kind: 'each', id: step.id, at: step.at, gates: [], unwritten: true, nodes: { names: [], role }, batch: 1, steps: perNode },
  ]);
}

/** Which patch release of Kubernetes an update within a minor version brings is unknown. */
const newMinor = (version: string | undefined, { kubernetesVersion = '' }: Inventory): string | undefined =>
  `v${kubernetesVersion.replace(/^v/, '')}.`.startsWith(`${version}.`) ? undefined : version;

/** `oc adm reboot-machine-config-pool` only starts the reboots; `oc adm wait-for-node-reboot` waits for them. */
export function steps(plan: Plan, inventory: Inventory): Plan {
  const running: BackgroundRollout[] = [];
  const awaitedAt = (step: ActionStep): ActionStep[] => waitFor(step, 'reboots', rolloutsAwaitedBy(step, running));
  return rewriteActions(plan, (step) => {
    const effect = soleEffect(inferredEffects(step));
    if (effect?.kind !== 'reboot-pools') {
      const awaited = awaitedAt(step);
      return awaited.length > 0 ? [step, ...awaited] : undefined;
    }
    const roles = effect.roles.filter((role) => selectNodes(inventory, { names: [], role }).length > 0);
    const { nodes: _nodes, ...untargeted } = step;
    const command = simulatedAs(untargeted, { action: 'gate' });
    const at = {
      ...command.at,
      fields: { ...command.at.fields, nodes: 'command', mode: 'command', batch: 'command', component: 'command', to: 'command' },
    };
    const to = newMinor(effect.upgrade?.version, inventory);
    const controlPlane = effect.upgrade
      ? [derivedStep({ id: step.id, at }, 'upgrade', { component: 'control-plane', ...(to && { to }) })]
      : [];
    const queued = waitFor(
      step,
      'queue',
      running.filter(({ pools }) => pools.some((pool) => roles.includes(pool))),
    );
    const rollouts = roles.map((role) => rebootPool({ ...command, at }, role, to));
    running.push(...rollouts.map(({ id }, index) => ({ id, pools: [roles[index]!] })));
    return [...queued, ...controlPlane, ...rollouts, ...awaitedAt(step), { ...command, caveats: [...(step.caveats ?? []), DEFAULT_POOL] }];
  });
}
