import { NO_TIME } from '../../../model/duration.js';
import { type Inventory, isControlPlane, labelOf } from '../../../model/inventory.js';
import type { ActionStep, Caveat, Plan, Step } from '../../../model/plan.js';
import { rolloutsAwaitedBy, type BackgroundRollout, waitFor } from '../../../input/runbooks/plan/background-rollouts.js';
import { backgroundSequence, derivedStep, platformDrain } from '../../../input/runbooks/plan/pool-steps.js';
import { soleEffect } from '../../../input/runbooks/commands/run-step.js';
import { inferredEffects, rewriteActions, simulatedAs } from '../../../input/runbooks/commands/resolve/rewrite.js';
import { CONTROLLER } from './platform.js';
import { type MachineConfigPool, poolsOfRole } from './pools.js';

const DEFAULT_POOL: Caveat = {
  key: 'machine-config-pool',
  severity: 'info',
  message: 'each pool is assumed to reboot one node at a time, with no custom pool beside it',
  advice: 'add the output of `oc get machineconfigpools -o yaml` to the input',
};

/** "This command will honor paused pools" (`oc adm reboot-machine-config-pool --help`), and so does an update. */
const pausedPool = ({ name }: MachineConfigPool, severity: Caveat['severity']): Caveat => ({
  key: `paused-machine-config-pool ${name}`,
  severity,
  message: `the ${name} pool is paused, so the reboots of its nodes are not simulated`,
  advice: 'check the plan again with paused: false before you resume the pool',
});

/** People pause some pools to stage a rollout. If all are paused, the command does not do its work. */
function caveatsOf(pools: readonly MachineConfigPool[]): Caveat[] {
  const severity = pools.every(({ isPaused }) => isPaused) ? 'warning' : 'info';
  const defaults = pools.some(({ isAssumed }) => isAssumed) ? [DEFAULT_POOL] : [];
  return [...defaults, ...pools.filter(({ isPaused }) => isPaused).map((pool) => pausedPool(pool, severity))];
}

/** A wait for the nodes with the worker role covers a custom pool whose nodes have kept that role. */
function namesOf({ name, nodes }: MachineConfigPool): string[] {
  const areWorkers = name !== 'control-plane' && nodes.every((node) => labelOf(node, 'node-role.kubernetes.io/worker') !== undefined);
  return areWorkers ? [name, 'worker'] : [name];
}

/**
 * The next static Pod is replaced only when the last one is Ready (openshift/library-go
 * `pkg/operator/staticpod/controller/installer/installer_controller.go`).
 */
const upgradeControlPlane = (step: Pick<Step, 'id' | 'at'>, to: string | undefined, { nodes }: Inventory): ActionStep =>
  derivedStep(step, 'upgrade', {
    component: 'control-plane',
    ...(nodes.some(isControlPlane) && {
      nodes: { names: [], role: 'control-plane' },
      batch: 1,
      gates: ['apiserver-ready', 'etcd-healthy'],
    }),
    ...(to && { to }),
  });

/**
 * The Machine Config Operator drains and reboots the nodes of each pool, `maxUnavailable` at a time, and goes on when the node is Ready
 * (openshift/machine-config-operator `docs/MachineConfigController.md`, `docs/MachineConfigDaemon.md`). The PodDisruptionBudget
 * `etcd-guard-pdb` holds the next drain of the control plane until etcd is healthy.
 */
function rebootPool(command: ActionStep, { name, target, batch }: MachineConfigPool, to: string | undefined): Step {
  const step = { ...command, id: `${command.id}/${name}` };
  const perNode = [
    platformDrain(step, { onDrainTimeout: 'fail' }),
    derivedStep(step, 'reboot', { mode: 'graceful', gates: name === 'control-plane' ? ['node-ready', 'etcd-healthy'] : ['node-ready'] }),
    ...(to === undefined ? [] : [derivedStep(step, 'upgrade', { component: 'kubelet', to, duration: NO_TIME })]),
    derivedStep(step, 'uncordon'),
  ];
  return backgroundSequence(step, [
    {
      kind: 'each',
      id: step.id,
      at: step.at,
      gates: [],
      unwritten: true,
      nodes: target,
      batch,
      steps: perNode.map((one) => ({ ...one, controller: CONTROLLER })),
    },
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
    const pools = effect.roles.flatMap((role) => poolsOfRole(inventory, role));
    const active = pools.filter(({ isPaused }) => !isPaused);
    const { nodes: _nodes, ...untargeted } = step;
    const command = simulatedAs(untargeted, { action: 'gate' });
    const at = {
      ...command.at,
      fields: { ...command.at.fields, nodes: 'command', mode: 'command', batch: 'command', component: 'command', to: 'command' },
    };
    const to = newMinor(effect.upgrade?.version, inventory);
    const controlPlane = effect.upgrade ? [upgradeControlPlane({ id: step.id, at }, to, inventory)] : [];
    const earlier = running.filter((rollout) => active.some(({ name }) => rollout.pools[0] === name));
    const queued = waitFor(step, 'queue', earlier);
    const rollouts = active.map((pool) => rebootPool({ ...command, at }, pool, to));
    running.push(...rollouts.map(({ id }, index) => ({ id, pools: namesOf(active[index]!) })));
    const caveats = [...(step.caveats ?? []), ...caveatsOf(pools)];
    return [...queued, ...controlPlane, ...rollouts, ...awaitedAt(step), { ...command, caveats }];
  });
}
