import { type Inventory, labelOf } from '../../model/inventory.js';
import { type Json, numberAt } from '../../model/values.js';
import { controlPlaneOf, nodesLabeled, upgradePool, workersOf } from './steps.js';

const POOL_LABELS = {
  eks: 'eks.amazonaws.com/nodegroup',
  aks: 'kubernetes.azure.com/agentpool',
  gke: 'cloud.google.com/gke-nodepool',
} as const;

export type Provider = keyof typeof POOL_LABELS;

/** Whether a cluster has neither control-plane nodes nor the node pools of a different provider. */
export function mayBeManagedBy(provider: Provider, inventory: Inventory): boolean {
  const foreign = Object.values(POOL_LABELS).filter((label) => label !== POOL_LABELS[provider]);
  return (
    controlPlaneOf(inventory).length === 0 && !inventory.nodes.some((node) => foreign.some((label) => labelOf(node, label) !== undefined))
  );
}

/** The only pool of a cluster has all workers if the snapshot has no pool labels, as in a handwritten inventory. */
export function upgradeManagedPool(
  platform: Provider,
  { name, isOnly }: { readonly name: string | undefined; readonly isOnly: boolean },
  to: string,
  settings: Json,
  inventory: Inventory,
): Json[] {
  const label = POOL_LABELS[platform];
  const hasAll = isOnly && inventory.nodes.every((node) => labelOf(node, label) === undefined);
  return upgradePool(name ?? 'nodes', hasAll ? workersOf(inventory) : nodesLabeled(inventory, label, name), to, { platform, ...settings });
}

/**
 * EKS takes a count or a percentage (docs.aws.amazon.com/eks/latest/APIReference/API_NodegroupUpdateConfig.html). Terraform stores 0 for
 * the other.
 */
export function eksMaxUnavailable(config: unknown, countField: string, percentageField: string): number | string | undefined {
  const percentage = numberAt(config, percentageField);
  return percentage ? `${percentage}%` : numberAt(config, countField) || undefined;
}
