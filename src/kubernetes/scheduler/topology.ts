import { labelOf, type NamedNode } from '../../model/inventory.js';
import { memoize } from '../../model/memoize.js';

export const HOSTNAME = 'kubernetes.io/hostname';
export const ZONE = 'topology.kubernetes.io/zone';

/** Nodes, divided into domains by the value of a label. */
export interface Topology {
  readonly domainByNode: ReadonlyMap<string, string>;
  readonly nodesByDomain: ReadonlyMap<string, readonly string[]>;
}

export const domainOf = ({ name, node }: NamedNode, key: string): string | undefined =>
  labelOf(node, key) ?? (key === HOSTNAME ? name : undefined);

/** False if the inventory lists no labels for the node, so that it may have this one. */
export const lacksLabel = (node: NamedNode, key: string): boolean => node.node.labels !== undefined && domainOf(node, key) === undefined;

/** Some of the nodes. Subsets with the same id include the same nodes. */
export interface NodeSubset {
  readonly id: string;
  readonly includes: (node: NamedNode) => boolean;
}

const topologies = memoize((_nodes: readonly NamedNode[]) => new Map<string, Topology>());

/** Computed once for all workloads with the same key and subset. */
export function topologyOf(nodes: readonly NamedNode[], key: string, subset?: NodeSubset): Topology {
  return topologies(nodes).getOrInsertComputed(subset ? `${key} ${subset.id}` : key, () => {
    const domainByNode = new Map<string, string>();
    const nodesByDomain = new Map<string, string[]>();
    for (const node of subset ? nodes.filter(subset.includes) : nodes) {
      const domain = domainOf(node, key);
      if (domain === undefined) continue;
      domainByNode.set(node.name, domain);
      nodesByDomain.getOrInsertComputed(domain, (): string[] => []).push(node.name);
    }
    return { domainByNode, nodesByDomain };
  });
}
