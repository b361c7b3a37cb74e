import { installerOf } from '../../platforms/detect.js';
import { type Inventory, isControlPlane, type Node } from '../../model/inventory.js';
import { placeOf } from '../../model/place.js';

/**
 * k3s and RKE2 do not taint servers by default, so a server with unknown taints is assumed to take pods (https://docs.k3s.io/datastore/ha,
 * https://docs.rke2.io/install/ha).
 */
export function withSchedulableServers(inventory: Inventory): Inventory {
  const { nodes, believed } = inventory;
  const isOpen = (node: Node) => node.taints === undefined && isControlPlane(node);
  const installer = installerOf(inventory)?.toLowerCase();
  const first = installer === 'k3s' || installer === 'rke2' ? nodes.find(isOpen) : undefined;
  if (!first) return inventory;
  const name = installer === 'k3s' ? 'k3s' : 'RKE2';
  return {
    ...inventory,
    nodes: nodes.map((node) => (isOpen(node) ? { ...node, taints: [] } : node)),
    believed: [
      ...believed,
      {
        text: `pods may run on server nodes: ${name} does not taint them by default, and no taints are specified`,
        places: [placeOf(first, 'name')],
      },
    ],
  };
}
