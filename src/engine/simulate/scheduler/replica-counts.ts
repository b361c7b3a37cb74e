import { increment } from '../../../kubernetes/scheduler/pod-counts.js';
import type { Inventory } from '../../../model/inventory.js';
import { inventoryPod, MIN_INDEXED_PODS } from '../workload/inventory-pod.js';
import type { PodSet, RunningPod } from '../workload/pod-set.js';
import { zoneOfPod } from './volumes.js';

type Counts = (set: PodSet) => ReadonlyMap<string, number>;

/** Where the non-terminating pods of a set are. The maps have no entries of zero. */
export interface ReplicaCounts {
  readonly byHost: Counts;
  readonly byZone: Counts;
  /** Pods that are still on the group node that the inventory names. */
  readonly byGroupNode: Counts;
  /** Pods on an unknown group node. */
  readonly byClass: Counts;
}

/** Small sets are counted on demand. Large ones are watched, so that the cost of scheduling a pod does not grow with its set. */
function countBy(keyOf: (pod: RunningPod, set: PodSet) => string | undefined): Counts {
  const watched = new Map<PodSet, Map<string, number>>();
  return (set) => {
    const known = watched.get(set);
    if (known) return known;
    const counts = new Map<string, number>();
    const count = (pod: RunningPod, change: number): void => {
      const key = pod.terminating ? undefined : keyOf(pod, set);
      if (key !== undefined) increment(counts, key, change);
    };
    if (set.pods.length < MIN_INDEXED_PODS) for (const pod of set.pods) count(pod, 1);
    else {
      set.watch(count);
      watched.set(set, counts);
    }
    return counts;
  };
}

export const createReplicaCounts = (inventory: Inventory): ReplicaCounts => ({
  byHost: countBy(({ host }) => host),
  byZone: countBy((pod, { facts }) => zoneOfPod(inventory, facts, pod)),
  byGroupNode: countBy(({ host, nodeClass, name }, { facts }) => ((host ?? nodeClass) ? undefined : inventoryPod(facts, name)?.node)),
  byClass: countBy(({ host, nodeClass }) => (host === undefined ? nodeClass : undefined)),
});
