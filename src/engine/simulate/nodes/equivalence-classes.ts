import { countOf, isControlPlane, type Node } from '../../../model/inventory.js';
import { memoize } from '../../../model/memoize.js';

/** Nodes that are equal in every field that the simulation reads, in inventory order. */
export interface EquivalenceClass {
  readonly nodes: readonly Node[];
  /** The index of each in the inventory. */
  readonly positions: readonly number[];
  readonly count: number;
}

export interface EquivalenceClasses {
  readonly all: ReadonlyMap<string, EquivalenceClass>;
  /** The key in `all` of an inventory entry. Undefined for an entry of another inventory. */
  readonly keyOf: (node: Node) => string | undefined;
  readonly controlPlane: readonly Node[];
  readonly total: number;
}

/** Memoized by the node list, which is long and which most inventory changes leave as it is. */
export const equivalenceClassesOf = memoize((nodes: readonly Node[]): EquivalenceClasses => {
  const keys = new Map<Node, string>();
  const all = new Map<string, { readonly nodes: Node[]; readonly positions: number[]; count: number }>();
  let total = 0;
  for (const [position, node] of nodes.entries()) {
    const key = equivalenceKey(node);
    keys.set(node, key);
    let equivalent = all.get(key);
    if (!equivalent) all.set(key, (equivalent = { nodes: [], positions: [], count: 0 }));
    equivalent.nodes.push(node);
    equivalent.positions.push(position);
    equivalent.count += countOf(node);
    total += countOf(node);
  }
  return { all, keyOf: (node) => keys.get(node), controlPlane: nodes.filter(isControlPlane), total };
});

/** A class without its individually simulated hosts. `named` gives their number for an inventory entry. */
export function withoutNamedNodes({ nodes, positions, count }: EquivalenceClass, named: (node: Node) => number): EquivalenceClass {
  const stays = nodes.map((node) => countOf(node) > named(node));
  return {
    nodes: nodes.filter((_, index) => stays[index]),
    positions: positions.filter((_, index) => stays[index]),
    count: nodes.reduce((sum, node) => sum - Math.min(countOf(node), named(node)), count),
  };
}

/** The key of a node's class. Nodes with default settings skip `JSON.stringify`, which matters in large clusters. */
export function equivalenceKey(node: Node): string {
  const { kubelet: own, kubeProxy: proxy, sysctl } = node;
  const unusual =
    own === undefined && proxy === undefined && sysctl === undefined
      ? ''
      : JSON.stringify([
          own?.environment,
          own?.rotateCertificates,
          own?.nodeLeaseDurationSeconds,
          own?.nodeStatusUpdateFrequency,
          proxy?.environment,
          sysctl,
        ]);
  return [
    node.kubeletVersion,
    node.kubeProxyVersion,
    node.kubeProxyMode,
    node.loadBalancer,
    node.kubeletBackend,
    node.kubeProxyBackend,
    unusual,
  ].join('\0');
}
