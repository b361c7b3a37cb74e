import { type Inventory, isControlPlane, type Node } from '../../model/inventory.js';
import { placeOf } from '../../model/place.js';
import { platformOf } from '../../kubernetes/platforms/detect.js';

/** On a platform that does not taint servers by default, a server with unknown taints is assumed to take pods. */
export function withSchedulableServers(inventory: Inventory): Inventory {
  const { nodes, believed } = inventory;
  const isOpen = (node: Node) => node.taints === undefined && isControlPlane(node);
  const platform = platformOf(inventory);
  const first = nodes.find(isOpen);
  if (!first || !platform?.hasUntaintedServers) return inventory;
  return {
    ...inventory,
    nodes: nodes.map((node) => (isOpen(node) ? { ...node, taints: [] } : node)),
    believed: [
      ...believed,
      {
        text: `pods may run on server nodes: ${platform.title} does not taint them by default, and no taints are specified`,
        places: [placeOf(first, 'name')],
      },
    ],
  };
}
