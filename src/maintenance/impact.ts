/** `impact`: what relies on an object. */
import { nameOfEntity } from '../kubernetes/dependencies/entity.js';
import { type EntityId } from '../model/edge.js';
import { findEntities } from '../kubernetes/dependencies/find-entity.js';
import { graphOf } from '../kubernetes/dependencies/graph.js';
import { impactOf } from '../kubernetes/dependencies/impact.js';
import { CommandError, quoted } from '../model/command-error.js';
import type { Inventory } from '../model/inventory.js';
import type { Masked, Masker } from '../model/masked.js';
import type { ClusterImpact } from '../report/impact/json.js';
import { didYouMean } from '../source/nearest.js';

const MOST_NAMED = 5;

/** Has one entry for each cluster with the object. Throws if no cluster has the object, or if its name is ambiguous. */
export function findImpacts(inventories: readonly Inventory[], object: string, mask: Masker): Masked<readonly ClusterImpact[]> {
  if (inventories.length === 0) throw new CommandError('the input describes no cluster', 'name a snapshot, a dump or an inventory');
  const impacts = inventories.flatMap((inventory) => {
    const trees = findInOneNamespace(inventory, object).map((id) => mask(impactOf(inventory, id)));
    return trees.length === 0 ? [] : [{ cluster: inventory.name, trees, gaps: graphOf(inventory).gaps }];
  });
  if (impacts.length === 0) throw unknownObjectError(inventories, object);
  return mask(impacts);
}

function findInOneNamespace(inventory: Inventory, object: string): readonly EntityId[] {
  const ids = findEntities(inventory, object);
  const namespaces = new Set(ids.map((id) => nameOfEntity(id).namespace));
  if (namespaces.size <= 1) return ids;
  const examples = ids.slice(0, MOST_NAMED).map((id) => id.replace(' ', '/'));
  throw new CommandError(`${quoted(object)} matches ${ids.length} objects`, `name one, such as ${examples.join(', ')}`);
}

function unknownObjectError(inventories: readonly Inventory[], object: string): CommandError {
  const names = inventories.flatMap((inventory) => [...graphOf(inventory).entities.values()].map(({ name }) => name));
  const suggestion = didYouMean(object.slice(object.lastIndexOf('/') + 1), new Set(names));
  return new CommandError(`${quoted(object)} is not in the input${suggestion}`, 'name a node, an address, or KIND/NAMESPACE/NAME');
}
