/** Zones and node pools, which are the entities of their node labels. */
import { type Inventory, labelOf } from '../../model/inventory.js';
import { poolLabels } from '../platforms/rollouts.js';
import { nameOfEntity, nodeId } from './entity.js';
import { type EntityId } from '../../model/edge.js';

export const ZONE_LABELS = ['topology.kubernetes.io/zone', 'failure-domain.beta.kubernetes.io/zone'];

/** That of a platform, or one that is named like it, as those of autoscalers and of users are. */
const isPoolLabel = (key: string): boolean => poolLabels().includes(key) || /(?:^|[/-])(?:node-?)?pool$/.test(key);

/** The nodes of a zone or pool. Empty for any other entity. */
export function nodesOfGroup({ nodes }: Inventory, id: EntityId): EntityId[] {
  const { kind, name } = nameOfEntity(id);
  const [key = '', value] = name.split('=');
  const isGroup = kind === 'NodeLabel' && value !== undefined && (ZONE_LABELS.includes(key) || isPoolLabel(key));
  return isGroup ? nodes.flatMap((node) => (labelOf(node, key) === value ? nodeId(node.name) : [])) : [];
}

/** By `zone/NAME`, `pool/NAME`, `LABEL=NAME` or a bare name. */
export function findNodeGroup(inventory: Inventory, text: string): EntityId | undefined {
  const pools = [...new Set(inventory.nodes.flatMap(({ labels = {} }) => Object.keys(labels)))].filter(isPoolLabel);
  return Object.entries({ zone: ZONE_LABELS, pool: pools })
    .flatMap(([word, keys]) => keys.map((key) => `NodeLabel ${key}=${text.replace(`${word}/`, '').replace(`${key}=`, '')}`))
    .find((id) => nodesOfGroup(inventory, id).length > 0);
}
