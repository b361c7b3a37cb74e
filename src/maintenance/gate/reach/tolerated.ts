/** The faults of workloads that may be down for any length of time. */
import type { Inventory, Workload } from '../../../model/inventory.js';
import { recordOf } from '../../../model/values.js';
import { unprovenFor } from '../proof.js';
import type { Comparison, Difference } from '../recovery/difference.js';
import type { ListedObject } from '../state.js';
import { inventoryOf } from './dependencies.js';
import { lineageOf, objectNamed, podStateIn } from './ownership.js';
import type { Subject } from './subject.js';

/** Whether the user tolerates any downtime of a workload. */
export type Tolerates = (workload: Workload, inventory: Inventory) => boolean;

/** A pod that runs on each node, or that fails on a node which no other pod has proven, may show a fault of that node. */
function mayShowNodeFault({ id }: ListedObject, { now, returned }: Comparison): boolean {
  const pod = podStateIn(now, id);
  return (
    pod !== undefined &&
    (pod.owner.kind === 'DaemonSet' || pod.owner.kind === 'static Pod' || (pod.problem !== undefined && !!unprovenFor(pod, returned)))
  );
}

/** A toleration of downtime says nothing about the redundancy that an add-on reports. */
export function isTolerated({ check }: Difference, subject: Subject, comparison: Comparison, tolerates: Tolerates): boolean {
  const { workloads, pods, currentPods, namespace } = subject;
  if (check === 'addon' || namespace === undefined || currentPods.some((pod) => mayShowNodeFault(pod, comparison))) return false;
  const inventory = inventoryOf(comparison.now);
  return workloads.every((id) => {
    const [, kind, ownNamespace, name] = /^(.+) ([^ /]+)\/([^ ]+)$/.exec(id) ?? [];
    const pod = pods.find((one) => lineageOf(one.id, comparison).includes(id));
    const at = (pod ?? objectNamed(id, comparison))?.place;
    if (!inventory || !at || name === undefined) return false;
    // The inventory has no workload for a Job that has finished, or for an object without pods.
    return tolerates(
      { kind, namespace: ownNamespace, name, at, ...(pod && { labels: recordOf(pod.metadata.labels) }) } as Workload,
      inventory,
    );
  });
}
