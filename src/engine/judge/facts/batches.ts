import { append } from '../../../model/collections.js';
import { type Inventory, workloadPath } from '../../../model/inventory.js';
import { type NodePart, partNamed } from '../../../model/node-set.js';
import { memoize } from '../../../model/memoize.js';
import type { TimelineStep } from '../../../model/timeline.js';
import { partsOf } from './targets.js';

/** A workload or Service whose pods run on several nodes, all of them known. */
interface Spread {
  readonly name: string;
  readonly nodes: readonly NodePart[];
}

/** Indexed by the inventory entry of the first node. Only needed when several batches are simulated as one. */
const spreads = memoize((inventory: Inventory): ReadonlyMap<string, readonly Spread[]> => {
  const found = new Map<string, Spread[]>();
  const add = (name: string, pods: readonly { readonly node?: string }[] | undefined) => {
    const nodes = [...new Set(pods?.map(({ node }) => node))];
    if (nodes.length < 2 || nodes.includes(undefined)) return;
    const parts = nodes.map((node) => partNamed(inventory, node!));
    append(found, parts[0]!.entry, { name, nodes: parts });
  };
  for (const workload of inventory.workloads) if (workload.kind !== 'DaemonSet') add(workloadPath(workload), workload.pods);
  for (const { name, namespace, endpoints } of inventory.services) add(namespace === undefined ? name : `${namespace}/${name}`, endpoints);
  return found;
});

/**
 * For an execution that represents many batches of `turn` nodes: the workloads (namespace/Kind/name) and Services (namespace/name) with all
 * their pods in one batch. Nodes are batched in the order listed.
 */
export function takenInBatches(execution: TimelineStep, inventory: Inventory): readonly string[] {
  const { turn } = execution;
  if (turn === undefined || turn < 2) return [];
  const starts = new Map<string, { readonly part: Required<NodePart>; readonly before: number }[]>();
  let before = 0;
  for (const { entry, first = 1, last = first } of partsOf(execution, inventory)) {
    const part = { entry, first, last };
    append(starts, entry, { part, before });
    before += last - first + 1;
  }
  const batchOf = ({ entry, first = 1 }: NodePart): number | undefined => {
    const at = starts.get(entry)?.find(({ part }) => part.first <= first && part.last >= first);
    return at && Math.floor((at.before + first - at.part.first) / turn);
  };
  const known = spreads(inventory);
  return [...starts.keys()].flatMap((entry) =>
    (known.get(entry) ?? []).flatMap(({ name, nodes }) => {
      const own = batchOf(nodes[0]!);
      return own !== undefined && nodes.every((node) => batchOf(node) === own) ? [name] : [];
    }),
  );
}
