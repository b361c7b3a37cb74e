import { amountsOf, resourcesOf } from '../../kubernetes/quantity.js';
import type { Node, Pod, Workload } from '../../model/inventory.js';
import type { Fragment } from '../../input/read/fragment.js';
import type { Rollout } from './rollout.js';
import { podRequests } from '../../kubernetes/scheduler/rollout-scheduler.js';

/** Updates the total requests of each observed node by the pods that left it and those that arrived. */
export function withUpdatedRequests(
  fragments: readonly Fragment[],
  observedNodes: readonly Node[],
  rollouts: readonly Rollout[],
): Fragment[] {
  const totals = new Map<string, Record<string, number>>(
    observedNodes.flatMap(({ name, requested }) => (requested ? [[name, { ...amountsOf(requested) }] as const] : [])),
  );
  const add = (workload: Workload, pods: readonly Pod[], sign: 1 | -1): void => {
    for (const pod of pods) {
      const total = totals.get(pod.node ?? '') ?? {};
      for (const [name, amount] of Object.entries(podRequests(pod.requests ? pod : workload)))
        total[name] = Math.max(0, (total[name] ?? 0) + sign * amount);
    }
  };
  for (const { workload, observed, pods } of rollouts) {
    if (!pods) continue;
    if (observed) add(observed, observed.pods ?? [], -1);
    add(workload, pods, 1);
  }
  const update = (node: Node): Node => (totals.has(node.name) ? { ...node, requested: resourcesOf(totals.get(node.name)!) } : node);
  return fragments.map((fragment) => (fragment.nodes ? { ...fragment, nodes: fragment.nodes.map(update) } : fragment));
}
