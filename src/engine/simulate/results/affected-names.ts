import { compareText } from '../../../model/compare-text.js';
import type { Inventory, Node } from '../../../model/inventory.js';
import type { Impact } from '../../../model/timeline.js';

/** The most names kept per impact. `nodes` still counts all. */
const MAX_NAMES = 200;

/**
 * Adds the names of the affected nodes, and of the workloads on them, if the inventory says which API server each node is connected to. An
 * expected share gets no names, because a wrong list is worse than none.
 */
export function withAffectedNames(inventory: Inventory, impacts: readonly Impact[]): Impact[] {
  if (!inventory.nodes.some(hasKnownBackend)) return [...impacts];
  const owners = ownersByNode(inventory);
  return impacts.map((impact) => {
    const names = impact.exact ? namesOf(inventory, impact) : undefined;
    if (names === undefined) return impact;
    const hit = [...new Set(names.flatMap((name) => owners.get(name) ?? []))].sort(compareText);
    return { ...impact, names: names.slice(0, MAX_NAMES), ...(hit.length > 0 && { owners: hit.slice(0, MAX_NAMES) }) };
  });
}

const hasKnownBackend = ({ kubeProxyBackend, kubeletBackend }: Node): boolean =>
  kubeProxyBackend !== undefined || kubeletBackend !== undefined;

/** The nodes of an impact's class, if their number matches the impact's. */
function namesOf(inventory: Inventory, { class: by, nodes }: Impact): string[] | undefined {
  const field = by.kubeProxyBackend !== undefined ? 'kubeProxyBackend' : by.kubeletBackend !== undefined ? 'kubeletBackend' : undefined;
  if (field === undefined) return undefined;
  const matches = (node: Node): boolean =>
    node.count === undefined &&
    node[field] === by[field] &&
    (by.kubeProxyVersion === undefined || node.kubeProxyVersion === by.kubeProxyVersion) &&
    (by.kubeletVersion === undefined || node.kubeletVersion === by.kubeletVersion) &&
    (by.loadBalancer === undefined || node.loadBalancer === undefined || node.loadBalancer === by.loadBalancer);
  const own = inventory.nodes.filter(matches).map(({ name }) => name);
  // The stopped member's own node goes down with it, so it has no stale watch.
  const names = own.length > nodes ? own.filter((name) => name !== by[field]) : own;
  return names.length > 0 && Math.abs(names.length - nodes) < 1e-6 ? names : undefined;
}

/** Workloads as namespace/Kind/name by the nodes that their pods run on. */
function ownersByNode({ workloads }: Inventory): Map<string, string[]> {
  const owners = new Map<string, string[]>();
  for (const { name, namespace, kind, pods } of workloads) {
    const owner = name.includes('/') ? name : [namespace, kind, name].filter((part) => part !== undefined).join('/');
    for (const node of new Set(pods?.flatMap((pod) => pod.node ?? []))) owners.set(node, [...(owners.get(node) ?? []), owner]);
  }
  return owners;
}
