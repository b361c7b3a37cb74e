import { type Inventory, isControlPlane, isDns, type Node, type Workload } from '../../../model/inventory.js';
import { memoize } from '../../../model/memoize.js';
import { dnsFacts } from './facts.js';

/** The nodes for which the inventory lists every evictable pod. */
type Coverage = 'everywhere' | 'tainted nodes' | 'nowhere';

/**
 * Whether all evictable pods of a node, or of a group node if none is given, are known. DaemonSet pods and static pods are never evicted
 * (kubernetes `pkg/kubelet/config/common.go`, applyDefaults). A list with only kube-system may omit other namespaces, so it suffices only
 * for tainted nodes.
 */
export function areEvictablePodsKnown(inventory: Inventory, node?: Node): boolean {
  const coverage = coverageOf(inventory);
  return coverage === 'everywhere' || (coverage === 'tainted nodes' && node !== undefined && isTainted(node));
}

const coverageOf = memoize((inventory: Inventory): Coverage => {
  const { workloads, dns, unsaid } = inventory;
  const listed = workloads.length > 0 || unsaid?.has('workloads') !== true;
  const isDnsKnown = dns === undefined || dnsFacts(inventory) !== undefined || workloads.some((workload) => isDns(workload, dns));
  if (!listed || !isDnsKnown || !workloads.every(isPlaced)) return 'nowhere';
  return workloads.length > 0 && workloads.every(({ namespace }) => namespace === 'kube-system') ? 'tainted nodes' : 'everywhere';
});

/** Whether each pod is Pending or has a known node. */
function isPlaced({ kind, replicas, readyReplicas, pods }: Workload): boolean {
  if (kind === 'DaemonSet' || replicas === 0 || (readyReplicas === 0 && pods?.length === 0)) return true;
  return pods !== undefined && pods.length > 0 && pods.every(({ node, phase }) => node !== undefined || phase === 'Pending');
}

/** A control-plane node with unknown taints is assumed to have kubeadm's. */
const isTainted = (node: Node): boolean => node.taints?.some(({ effect }) => effect !== 'PreferNoSchedule') ?? isControlPlane(node);
