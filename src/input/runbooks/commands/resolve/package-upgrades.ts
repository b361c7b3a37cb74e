/** Turns the effects of a setup tool and of package managers into upgrades, as in "Upgrading kubeadm clusters" on kubernetes.io. */
import { registered } from '../../../../model/registry.js';
import { type CommandEffects, installerOptionsOf, risksOf } from '../../../../model/effects.js';
import { isRoutine } from '../../../../model/footprint.js';
import { type Inventory, isControlPlane } from '../../../../model/inventory.js';
import { placeOf } from '../../../../model/place.js';
import type { ActionStep, InstallerOptions, NodeTarget, Plan } from '../../../../model/plan.js';
import { reachesControlPlane } from '../../../../model/targets.js';
import { hostStepOf } from '../idioms.js';
import { significantCalls } from '../parse.js';
import { traitsOf } from '../programs.js';
import { upgradesOfUnheldKubelets } from './package-holds.js';
import { inferredEffects, rewriteActions, simulatedAs } from './rewrite.js';

interface Upgrade {
  /** The version of `kubeadm upgrade apply`. */
  applied?: string | undefined;
  applies?: true;
  /** Set if the setup tool runs. */
  options?: InstallerOptions;
  /** Empty for a version that is unknown. */
  installedKubelet?: string | undefined;
  startedKubelet?: string;
}

/** The parts of a kubeadm upgrade that a command performs. Undefined if the command also does something else. */
function readUpgrade({ calls, flow }: CommandEffects): Upgrade | undefined {
  const upgrade: Upgrade = {};
  for (const call of flow === 'sequential' ? significantCalls(calls) : []) {
    const { effect } = call;
    const { component, operation } = hostStepOf(call);
    if (effect.kind === 'installer-upgrade') {
      upgrade.options = effect.options;
      if (effect.applies) upgrade.applies = true;
      upgrade.applied = effect.version ?? upgrade.applied;
    } else if (effect.kind === 'install-packages' && !effect.system && isRoutine(risksOf([call])))
      upgrade.installedKubelet = effect.kubelet ?? (call.unknownVersion === undefined ? upgrade.installedKubelet : '');
    else if (component === 'kubelet' && operation === undefined && upgrade.installedKubelet !== undefined)
      upgrade.startedKubelet = upgrade.installedKubelet;
    else if (effect.kind !== 'inert' || !(traitsOf(call.program).managesPackages || call.subcommand === 'daemon-reload')) return undefined;
  }
  return upgrade;
}

/** The upgrade of the control plane or a kubelet that a command performs. Undefined if it does neither, or also something else. */
export function upgradeOf(effects: CommandEffects): Upgrade | undefined {
  const upgrade = readUpgrade(effects);
  return upgrade?.options || upgrade?.startedKubelet !== undefined ? upgrade : undefined;
}

/** Whether a step installs a kubelet package, and no command of it restarts the kubelet. */
export function onlyInstallsKubelet(step: ActionStep): boolean {
  const { installedKubelet, startedKubelet } = readUpgrade(inferredEffects(step)) ?? {};
  return installedKubelet !== undefined && startedKubelet === undefined;
}

/** Only `kubeadm upgrade apply` is simulated without nodes. */
export function isSimulatedUpgrade(step: ActionStep, hasNodes: boolean): boolean {
  const upgrade = upgradeOf(inferredEffects(step));
  return upgrade !== undefined && (hasNodes || upgrade.applies === true);
}

function asUpgrade(step: ActionStep, component: string, to: string | undefined): ActionStep {
  const installerOptions = installerOptionsOf(step);
  const at = { ...step.at, fields: { ...step.at.fields, to: 'command' } };
  return simulatedAs(
    { ...step, at, ...(installerOptions && { installer: registered('defaultPlatform').name, installerOptions }) },
    { action: 'upgrade', component, ...(to && { to }) },
  );
}

/**
 * `kubeadm upgrade` upgrades the control plane on its host; `apply` without a node runs on the first control plane node.
 * On a worker, `kubeadm upgrade node` only writes the kubelet's configuration.
 */
export function withSetupToolUpgrades(plan: Plan, inventory: Inventory): Plan {
  let version: string | undefined;
  return rewriteActions(plan, (step, batch) => {
    const upgrade = upgradeOf(inferredEffects(step));
    if (!upgrade) return undefined;
    const { applied, applies, options, startedKubelet } = upgrade;
    if (applies) version = applied;
    const target = step.nodes ?? batch;
    if (target === undefined) {
      const first = applies && inventory.nodes.find(isControlPlane);
      if (!first) return undefined;
      return [
        asUpgrade({ ...step, nodes: { names: [first.count === undefined ? first.name : `${first.name}-1`] } }, 'control-plane', version),
      ];
    }
    if (options && reachesControlPlane(inventory, target))
      return [asUpgrade(step, startedKubelet === undefined ? 'control-plane' : 'kubernetes', version ?? startedKubelet)];
    return [startedKubelet === undefined ? { ...step, affects: {} } : asUpgrade(step, 'kubelet', startedKubelet)];
  });
}

const targetKeys = (target: NodeTarget | undefined): readonly string[] =>
  target?.names.length ? target.names : [JSON.stringify(target ?? null)];

/** A restart of the kubelet is an upgrade if an earlier step installed a kubelet package on the same nodes. */
export function withKubeletPackages(plan: Plan, inventory: Inventory): Plan {
  const unheld = upgradesOfUnheldKubelets(plan, inventory);
  const pending = new Map<string, { step: ActionStep; to: string }>();
  const used = new Set<ActionStep>();
  const upgraded = rewriteActions(plan, (step, batch) => {
    const keys = targetKeys(step.nodes ?? batch);
    const { installedKubelet, startedKubelet } = readUpgrade(inferredEffects(step)) ?? {};
    if (installedKubelet !== undefined && startedKubelet === undefined)
      for (const key of keys) pending.set(key, { step, to: installedKubelet });
    if (unheld.has(step)) for (const key of keys.filter((one) => !pending.has(one))) pending.set(key, { step, to: '' });
    const installed = pending.get(keys[0]!);
    if (!installed || step.action !== 'restart' || step.component !== 'kubelet' || step.operation !== undefined) return undefined;
    if (keys.some((key) => pending.get(key)?.to !== installed.to)) return undefined;
    for (const key of new Set(keys)) {
      used.add(pending.get(key)!.step);
      pending.delete(key);
    }
    const at = { ...step.at, fields: { ...step.at.fields, to: placeOf(installed.step, 'command') } };
    return [{ ...step, at, action: 'upgrade', ...(installed.to && { to: installed.to }), onlyRestarts: true }];
  });
  // An upgrade of all packages does more than that.
  const replaced = used.difference(unheld);
  return rewriteActions(upgraded, (step) =>
    replaced.has(step) && !isSimulatedUpgrade(step, true) ? [{ ...step, affects: {} }] : undefined,
  );
}
