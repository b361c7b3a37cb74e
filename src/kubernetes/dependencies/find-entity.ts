import type { Inventory } from '../../model/inventory.js';
import { holdersOf, resolveAddress, serviceNamed } from './address-index.js';
import type { Entity } from './entity.js';
import type { EntityId } from '../../model/edge.js';
import { graphOf } from './graph.js';
import { findNodeGroup } from './node-groups.js';
import { kindNamed, parseObjectName } from './object-name.js';
import { workloadsById } from './objects.js';

/**
 * The entities that a user's text can mean: an id as it is printed, `KIND/NAMESPACE/NAME`, `KIND/NAME`, `NAMESPACE/NAME`, a name, or an
 * address. Without a kind, nodes come first, and workloads and Services go before other objects.
 */
export function findEntities(inventory: Inventory, text: string): EntityId[] {
  const { entities } = graphOf(inventory);
  for (const id of [text, `Node ${text}`]) if (entities.has(id)) return [id];
  const group = findNodeGroup(inventory, text);
  if (group && /[/=]/.test(text)) return [group];
  const address = parseObjectName(text, 'default');
  if (address && 'host' in address) {
    const service = serviceNamed(inventory, address.host, undefined)?.id;
    if (service && entities.has(service)) return [service];
    const { id } = resolveAddress(inventory, address.host);
    const holders = holdersOf(inventory, address.host).map((holder) => holder.id);
    if (entities.has(id)) return [id];
    // Routes that share a host are each other's alternatives, so the address stands for them all.
    if (holders.length > 0) return holders.length === 1 && !holders[0]!.startsWith('Node ') ? holders : [id];
  }
  const [first = '', ...rest] = text.split('/');
  const hasKind = ({ kind }: Entity): boolean =>
    kind === kindNamed(first) || [kind, kind.split('.')[0]!].some((word) => word.toLowerCase() === first.toLowerCase());
  const isNamed = ({ namespace, name }: Entity, path: string): boolean => path === name || path === `${namespace}/${name}`;
  const all = [...entities.values()];
  const withKind = all.filter((entity) => hasKind(entity) && isNamed(entity, rest.join('/')));
  if (withKind.length > 0) return withKind.map(({ id }) => id);
  const named = all.filter((entity) => isNamed(entity, text)).map(({ id }) => id);
  const main = named.filter((id) => id.startsWith('Service ') || workloadsById(inventory).has(id));
  return main.length > 0 ? main : named.length > 0 || !group ? named : [group];
}
