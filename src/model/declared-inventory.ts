/** The variants of an inventory that differ only in what owners have declared. */
import type { Declaration } from './declaration.js';
import type { Inventory } from './inventory.js';
import { memoize } from './memoize.js';

const origins = new WeakMap<Inventory, Inventory>();

/** The inventory from which `withDeclarations` has made this one. */
export const originOf = (inventory: Inventory): Inventory => origins.get(inventory) ?? inventory;

const variantsOf = memoize((_: Inventory) => new Map<string, Inventory>());

/** Returns the same object for the same declarations, so that the plans of one cluster share its indexes. */
export function withDeclarations(inventory: Inventory, added: readonly Declaration[] = []): Inventory {
  const { declarations: own = [] } = inventory;
  const key = JSON.stringify(added);
  if (added.length === 0 || key === JSON.stringify(own)) return inventory;
  const variant = variantsOf(inventory).getOrInsertComputed(key, () => ({ ...inventory, declarations: [...own, ...added] }));
  origins.set(variant, originOf(inventory));
  return variant;
}
