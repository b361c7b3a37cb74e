/** Plan steps that several sources share. Settings that are undefined take the platform's default. */
import { poolTraitsOf } from '../../kubernetes/platforms/rollouts.js';
import { type Inventory, isControlPlane, labelOf, type Node } from '../../model/inventory.js';
import { type Json, valueAt } from '../../model/values.js';
import type { Rollout } from '../../input/runbooks/version-declaration.js';

export const NO_NODES: Rollout = { notSimulated: 'the snapshot has no node that is known to belong to it' };

export const rolloutOf = (steps: readonly Json[]): Rollout => (steps.length > 0 ? { steps } : NO_NODES);
export const namesOf = (nodes: readonly Node[]): string[] => nodes.map(({ name }) => name);
export const controlPlaneOf = ({ nodes }: Inventory): Node[] => nodes.filter(isControlPlane);
export const workersOf = ({ nodes }: Inventory): Node[] => nodes.filter((node) => !isControlPlane(node));

export const nodesLabeled = ({ nodes }: Inventory, label: string, value: string | undefined): Node[] =>
  nodes.filter((node) => value !== undefined && labelOf(node, label) === value);

export const upgradeControlPlane = (to: string): Json => ({ id: 'control-plane', action: 'upgrade', component: 'control-plane', to });

/** The upgrade of a node pool by its platform. An empty pool has no step. */
export function upgradePool(id: string, nodes: readonly Node[], to: string, rollout: Json): Json[] {
  const component = nodes.some(isControlPlane) ? 'kubernetes' : 'kubelet';
  return nodes.length === 0 ? [] : [{ id, action: 'upgrade', component, to, nodes: namesOf(nodes), rollout }];
}

/** A number of nodes or a percentage. */
export function amountAt(root: unknown, path: string): number | string | undefined {
  const text = String(valueAt(root, path));
  if (/^\d+$/.test(text)) return Number(text);
  return /^(?:100|\d{1,2})%$/.test(text) ? text : undefined;
}

/** A Go duration, or a number of `unit`. */
export function durationAt(root: unknown, path: string): string | undefined {
  const text = String(valueAt(root, path));
  if (/^\d+$/.test(text)) return `${text}s`;
  return /^(?:\d+[hms])+$/.test(text) ? text : undefined;
}

/** The only pool of a cluster has all workers if the snapshot has no pool labels, as in a handwritten inventory. */
export function upgradeManagedPool(
  platform: string,
  { name, isOnly }: { readonly name: string | undefined; readonly isOnly: boolean },
  to: string,
  settings: Json,
  inventory: Inventory,
): Json[] {
  const label = poolTraitsOf(platform).poolLabel!;
  const hasAll = isOnly && inventory.nodes.every((node) => labelOf(node, label) === undefined);
  return upgradePool(name ?? 'nodes', hasAll ? workersOf(inventory) : nodesLabeled(inventory, label, name), to, { platform, ...settings });
}
