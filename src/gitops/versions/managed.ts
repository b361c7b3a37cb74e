import { type Inventory, labelOf } from '../../model/inventory.js';
import type { Json } from '../../model/values.js';
import { poolTraitsOf } from '../../kubernetes/platforms/rollouts.js';
import { nodesLabeled, upgradePool, workersOf } from './steps.js';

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
