import { type Amounts, amountsOf } from '../../../../kubernetes/quantity.js';
import { countOf, findNode, type Inventory, isControlPlane, type Node, someNodeHasLabels } from '../../../../model/inventory.js';
import { memoize } from '../../../../model/memoize.js';
import { sizeOfPart } from '../../../../model/node-set.js';
import { basisOf, type Place, placeOf } from '../../../../model/place.js';
import { batchKey } from '../../drain/drained-nodes.js';
import type { Population } from '../../nodes/population.js';
import type { Batch } from '../../plan/batches.js';
import { arePlural } from '../cordon-causes.js';
import { groupNodeParts } from '../group-nodes.js';
import { staticFilter } from '../static-filters.js';
import type { Cordon, GroupCapacity, OverflowingBatch } from '../types.js';
import { addAmounts, capacityOf, type Totals } from './node-capacity.js';

/** The group nodes of a batch that are drained at the same time: the requests of their evicted pods, and what they had free. */
interface DrainedGroup {
  readonly nodes: number;
  readonly evicted: Amounts;
  readonly free: Amounts;
  readonly example: Node;
}

/** What the untainted workers have free when the plan begins; undefined if that is unknown for any of them. */
const freeOnWorkers = memoize((inventory: Inventory): Amounts | undefined => {
  const free: Totals = {};
  for (const node of inventory.nodes) {
    if (isControlPlane(node) || node.taints?.some(({ effect }) => effect !== 'PreferNoSchedule')) continue;
    const capacity = node.requested && capacityOf(inventory, node, node.name);
    if (!capacity) return undefined;
    addAmounts(free, capacity.free, countOf(node));
  }
  return free;
});

const daemonSets = memoize((inventory: Inventory) =>
  inventory.workloads
    .filter(({ kind }) => kind === 'DaemonSet')
    .map(({ requests, nodeSelector, requiredLabels, nodeAffinity }) => {
      const selectorIsKnown = someNodeHasLabels(inventory, nodeSelector);
      const runsOn = staticFilter({ nodeSelector, selectorIsKnown, requiredLabels, nodeAffinity, tolerations: [{ operator: 'Exists' }] });
      return { runsOn, requests: { ...amountsOf(requests ?? {}), pods: 1 } };
    }),
);

function drainedGroupOf(inventory: Inventory, population: Population, batch: Batch, rounds: number): DrainedGroup | undefined {
  const evicted: Totals = {};
  const free: Totals = {};
  let nodes = 0;
  let example: Node | undefined;
  for (const part of groupNodeParts(inventory, population, batch)) {
    const node = findNode(inventory, part.entry)!;
    // If `requested` was summed from a pod list, those pods are simulated individually. Only static pods remain on a group node.
    if (population.overflowHosts === 0 && basisOf(node, 'requested') === 'joined') continue;
    const capacity = node.requested && capacityOf(inventory, node, node.name);
    if (!capacity) return undefined;
    const daemons: Totals = {};
    for (const { runsOn, requests } of daemonSets(inventory)) if (runsOn(node)) addAmounts(daemons, requests);
    const count = sizeOfPart(part) / rounds;
    for (const name in capacity.size)
      evicted[name] = (evicted[name] ?? 0) + Math.max(0, capacity.size[name]! - capacity.free[name]! - (daemons[name] ?? 0)) * count;
    addAmounts(free, capacity.free, count);
    nodes += count;
    example ??= node;
  }
  return example && { nodes: Math.ceil(nodes), evicted, free, example };
}

export function createGroupCapacity(inventory: Inventory, population: Population, hasNoSchedulableWorker: () => boolean): GroupCapacity {
  const drained = new Map<string, DrainedGroup & { readonly cordon: Cordon }>();
  /** Drains of nodes whose workloads are unknown. They overflow only if no worker remains. */
  const unknownDrains = new Map<string, OverflowingBatch>();
  let overflow: OverflowingBatch | undefined;

  function findOverflow(id: string, place: Place): OverflowingBatch | undefined {
    const groups = [...drained.values()];
    const evicted: Totals = {};
    const free: Totals = { ...freeOnWorkers(inventory) };
    if (!freeOnWorkers(inventory)) return undefined;
    for (const group of groups) {
      addAmounts(evicted, group.evicted);
      addAmounts(free, group.free, -1);
    }
    const resource = Object.keys(evicted).find((name) => name in free && evicted[name]! > free[name]!);
    if (resource === undefined) return undefined;
    return {
      id: overflow?.id ?? id,
      place: overflow?.place ?? place,
      requested: overflow?.requested ?? placeOf(groups.at(-1)!.example, 'requested'),
      nodes: groups.reduce((sum, { nodes }) => sum + nodes, 0),
      before: groups.length > 1 ? groups[0]!.cordon : undefined,
      shortage: { resource, asked: evicted[resource]!, most: Math.max(0, free[resource]!) },
    };
  }

  return {
    drain(batch, rounds, id, place) {
      const nodes = Math.ceil(batch.count / rounds);
      if (inventory.unsaid?.has('workloads') && batch.count > 0)
        unknownDrains.set(batchKey(batch), { id, place, requested: place, nodes, before: undefined, shortage: undefined });
      const group = batch.classes.size > 0 && drainedGroupOf(inventory, population, batch, rounds);
      if (!group) return;
      drained.set(batchKey(batch), { ...group, cordon: { names: batch.names, isPlural: arePlural(batch.parts), by: place, at: 0 } });
      overflow = findOverflow(id, place);
    },
    restore(batch) {
      unknownDrains.delete(batchKey(batch));
      if (drained.delete(batchKey(batch)) && overflow) overflow = findOverflow(overflow.id, overflow.place);
    },
    overflow: () => overflow ?? (unknownDrains.size > 0 && hasNoSchedulableWorker() ? [...unknownDrains.values()][0] : undefined),
  };
}
