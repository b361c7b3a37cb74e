/** Whether the things that edges refer to exist. */
import { findNode, type Inventory } from '../../model/inventory.js';
import { memoize } from '../../model/memoize.js';
import { type Place, placeOf } from '../../model/place.js';
import { holdersOf } from './address-index.js';
import { type Entity, nameOfEntity, nodeId, serviceId, workloadId } from './entity.js';
import { type EntityId } from '../../model/edge.js';
import { webhookId } from './extractors/api-extensions.js';

/** Everything that the input defines, with its place. */
export const definedEntities = memoize((inventory: Inventory): ReadonlyMap<EntityId, Place> => {
  const places = new Map<EntityId, Place>();
  for (const object of inventory.objects?.values() ?? []) {
    places.set(object.id, placeOf(object, 'metadata/name'));
    for (const { target, reverse, type } of object.references)
      if (reverse && type === 'owner' && !places.has(target)) places.set(target, placeOf(object, 'metadata/name'));
  }
  for (const node of inventory.nodes) places.set(nodeId(node.name), placeOf(node));
  for (const workload of inventory.workloads) places.set(workloadId(workload), placeOf(workload));
  for (const service of inventory.services) places.set(serviceId(service), placeOf(service));
  for (const webhook of inventory.webhooks) places.set(webhookId(webhook), placeOf(webhook));
  for (const balancer of inventory.loadBalancers) places.set(`LoadBalancer ${balancer.name}`, placeOf(balancer));
  return places;
});

/** Kinds without an object of their own, which exist because something refers to them. */
const IMPLIED: ReadonlySet<string> = new Set(['Component', 'Registry', 'CSIDriver', 'Release', 'Addon', 'HostMount']);

/** `isHeld`: whether the entity has an edge to something that provides it, as a label has to its nodes. */
export function entityOf(inventory: Inventory, id: EntityId, isHeld: boolean): Entity {
  const name = nameOfEntity(id);
  const place = definedEntities(inventory).get(id);
  if (place) return { id, ...name, exists: true, place };
  const { kind } = name;
  if (kind === 'NodeLabel') {
    const areLabelsKnown = inventory.nodes.length > 0 && inventory.nodes.every(({ labels }) => labels);
    return { id, ...name, exists: isHeld || (areLabelsKnown ? false : undefined) };
  }
  const exists =
    IMPLIED.has(kind) ||
    (kind === 'Address' && holdersOf(inventory, name.name).length > 0) ||
    (kind === 'Node' && findNode(inventory, name.name) !== undefined) ||
    (inventory.listedKinds?.has(kind) ? false : undefined);
  return { id, ...name, exists };
}
