/** Plans an upgrade, control plane first (https://kubernetes.io/releases/version-skew-policy/#supported-component-upgrade-order). */
import { platformOf } from '../../kubernetes/platforms/detect.js';
import { isSince } from '../../kubernetes/versions.js';
import { findNode, type Inventory, isControlPlane, namesOfNode, isControlPlaneNode } from '../../model/inventory.js';
import type { ControlPlaneUpgrade } from '../../model/maintenance.js';
import type { NodeMaintenance } from '../../model/work.js';
import type { ClusterWithPolicy } from '../cluster-with-policy.js';
import { loadPlan, planText, type StepDocument } from '../plans.js';
import { outcomeOf } from '../what-if.js';
import { clusterVersion, isManaged } from '../upgrade/upgrade-path.js';
import { batchSteps } from './wave-steps.js';

export interface UpgradeOrder {
  /** The steps that upgrade the control plane, before the first wave of nodes. */
  readonly steps: readonly StepDocument[];
  /** The simulated upgrade of the control plane. Undefined if it already has the target version, or none of its nodes is selected. */
  readonly controlPlane: ControlPlaneUpgrade | undefined;
  /** The nodes whose kubelet still needs the upgrade once the control plane has been upgraded. */
  readonly nodes: readonly string[];
}

function controlPlaneUpgradeSteps(inventory: Inventory, work: NodeMaintenance, to: string, servers: readonly string[]): StepDocument[] {
  const upgrade = { id: 'upgrade-control-plane', action: 'upgrade', component: 'control-plane', to };
  if (isManaged(inventory)) return [upgrade];
  const inTurn = platformOf(inventory)?.bundlesKubelet
    ? batchSteps(inventory, work, 'servers', servers, 1)
    : [{ id: 'control-plane', each: { nodes: servers, batch: 1 }, steps: [{ ...upgrade, gate: ['apiserver-ready', 'etcd-healthy'] }] }];
  return [{ id: 'backup', action: 'backup' }, ...inTurn];
}

/**
 * Plans the control plane's upgrade and lists the nodes to upgrade next. Skips up-to-date nodes, so that an upgrade can be resumed.
 * `withControlPlane`: it is upgraded even if none of its nodes is selected.
 */
export function upgradeOrder(
  assessor: ClusterWithPolicy,
  work: NodeMaintenance,
  to: string,
  selected: readonly string[],
  withControlPlane = false,
): UpgradeOrder {
  const { inventory } = assessor;
  const outdated = selected.filter((name) => !isSince(findNode(inventory, name)!.kubeletVersion, to));
  const isBundled = platformOf(inventory)?.bundlesKubelet === true;
  const isBehind = !isSince(clusterVersion(inventory)?.text, to);
  const selectedServers = outdated.filter((name) => isControlPlaneNode(inventory, name));
  const allServers =
    isBehind && (withControlPlane || selectedServers.length > 0) ? inventory.nodes.filter(isControlPlane).flatMap(namesOfNode) : [];
  // If the distribution bundles the kubelet, upgrading the control plane also upgrades the kubelets of its nodes.
  const servers = isBundled ? selectedServers : allServers;
  const nodes = isBundled ? outdated.filter((name) => !servers.includes(name)) : outdated;
  if (isManaged(inventory) ? !isBehind : servers.length === 0) return { steps: [], controlPlane: undefined, nodes };
  const steps = controlPlaneUpgradeSteps(inventory, work, to, servers);
  const { run, decide } = outcomeOf(assessor, loadPlan(inventory, planText('control-plane', steps)).plan, { scenarios: 'likely' });
  return { steps, controlPlane: { to, nodes: servers, takes: run.end, harms: decide().harms }, nodes };
}

/** A copy of the inventory in which the control plane has been upgraded to `version`. */
export function withControlPlaneAt(inventory: Inventory, version: string): Inventory {
  const { controlPlane } = inventory;
  const components = (['apiserver', 'controllerManager', 'scheduler'] as const).flatMap((name) =>
    controlPlane?.[name] ? [[name, { ...controlPlane[name], version }]] : [],
  );
  return {
    ...inventory,
    kubernetesVersion: version,
    ...(controlPlane && { controlPlane: { ...controlPlane, ...Object.fromEntries(components) } }),
  };
}
