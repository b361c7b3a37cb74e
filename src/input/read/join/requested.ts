import { type Node, TERMINAL_PHASES } from '../../../model/inventory.js';
import { amountsOf, resourcesOf } from '../../../kubernetes/quantity.js';
import { memoize } from '../../../model/memoize.js';
import type { ListedPod } from '../fragment.js';
import { TABLE_FORMAT } from '../tables/tables.js';
import { type Cluster, withInferred } from './facts.js';

/** Adds the summed pod requests to each node, given a list of all pods. Every node runs some, so a node without any is left unknown. */
export function withRequested(nodes: readonly Node[], { fragments }: Cluster): readonly Node[] {
  const pods = fragments.findLast(({ format, pods: own }) => format !== TABLE_FORMAT && own && isOfAllNamespaces(own))?.pods;
  if (!pods || !nodes.some(({ allocatable, requested }) => allocatable && !requested)) return nodes;
  const sums = new Map<string, Record<string, number>>();
  // Replicas share their requests.
  const parse = memoize(amountsOf);
  for (const { node, phase, requests } of pods) {
    if (node === undefined || TERMINAL_PHASES.has(phase ?? '')) continue;
    let sum = sums.get(node);
    if (!sum) sums.set(node, (sum = { pods: 0 }));
    sum.pods!++;
    const asked = requests && parse(requests);
    for (const name in asked) sum[name] = (sum[name] ?? 0) + asked[name]!;
  }
  return nodes.map((node) => {
    const sum = node.allocatable && !node.requested ? sums.get(node.name) : undefined;
    return sum ? { ...node, requested: resourcesOf(sum), at: withInferred(node.at, 'requested') } : node;
  });
}

/** kubectl lists one namespace or all of them, and kube-system is never the only one that is used. */
const isOfAllNamespaces = (pods: readonly ListedPod[]): boolean =>
  pods.some(({ namespace }) => namespace === 'kube-system') && pods.some(({ namespace }) => namespace !== 'kube-system');
