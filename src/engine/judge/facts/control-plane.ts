import { sumOf } from '../../../model/collections.js';
import { countOf, type Inventory, isControlPlane, type Node } from '../../../model/inventory.js';

/** The number of control-plane nodes, including the members of groups. */
export const controlPlaneSize = ({ nodes }: Inventory): number => sumOf(nodes.filter(isControlPlane), countOf);

/** The host names of a control-plane entry. A group is truncated to 99 members. */
export const hostNamesOf = ({ name, count }: Node): string[] =>
  count === undefined ? [name] : Array.from({ length: Math.min(count, 99) }, (_, i) => `${name}-${i + 1}`);
