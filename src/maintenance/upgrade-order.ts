/** An upgrade begins with the control plane (https://kubernetes.io/releases/version-skew-policy/#supported-component-upgrade-order). */
import { isSince } from '../kubernetes/versions.js';
import { findNode, type Inventory, isControlPlane, namesOfNode } from '../model/inventory.js';
import type { ControlPlaneUpgrade } from '../model/maintenance.js';
import { platformOf } from '../kubernetes/platforms/detect.js';
import type { Assessor } from './assessor.js';
import { planOn, planText, type StepDocument } from './plans.js';
import { runTrial } from './trials.js';
import { clusterVersion, isManaged } from './upgrade-path.js';
import { batchSteps, isControlPlaneNode, type NodeWork } from './wave-steps.js';

export interface UpgradeOrder {
  /** The steps before the first wave. */
  readonly steps: readonly StepDocument[];
  /** Absent if the control plane has the version, or none of its nodes is selected. */
  readonly controlPlane: ControlPlaneUpgrade | undefined;
  /** The nodes that are left for the waves. */
  readonly nodes: readonly string[];
}

function firstSteps(inventory: Inventory, work: NodeWork, to: string, servers: readonly string[]): StepDocument[] {
  const upgrade = { id: 'upgrade-control-plane', action: 'upgrade', component: 'control-plane', to };
  if (isManaged(inventory)) return [upgrade];
  const inTurn = platformOf(inventory)?.bundlesKubelet
    ? batchSteps(inventory, work, 'servers', servers, 1)
    : [{ id: 'control-plane', each: { nodes: servers, batch: 1 }, steps: [{ ...upgrade, gate: ['apiserver-ready', 'etcd-healthy'] }] }];
  return [{ id: 'backup', action: 'backup' }, ...inTurn];
}

/** Nodes that have the version are skipped, so that an interrupted upgrade can go on. */
export function upgradeOrder(assessor: Assessor, work: NodeWork, to: string, selected: readonly string[]): UpgradeOrder {
  const { inventory } = assessor;
  const outdated = selected.filter((name) => !isSince(findNode(inventory, name)!.kubeletVersion, to));
  const isBundled = platformOf(inventory)?.bundlesKubelet === true;
  const isBehind = !isSince(clusterVersion(inventory)?.text, to);
  const selectedServers = outdated.filter((name) => isControlPlaneNode(inventory, name));
  const allServers = isBehind && selectedServers.length > 0 ? inventory.nodes.filter(isControlPlane).flatMap(namesOfNode) : [];
  // Where the kubelet is a part of the server, the node is done with it.
  const servers = isBundled ? selectedServers : allServers;
  const nodes = isBundled ? outdated.filter((name) => !servers.includes(name)) : outdated;
  if (isManaged(inventory) ? !isBehind : servers.length === 0) return { steps: [], controlPlane: undefined, nodes };
  const steps = firstSteps(inventory, work, to, servers);
  const { run, decide } = runTrial(assessor, planOn(inventory, planText('control-plane', steps)).plan);
  return { steps, controlPlane: { to, nodes: servers, takes: run.end, harms: decide().harms }, nodes };
}

/** The cluster as a later maintenance window finds it. */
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
