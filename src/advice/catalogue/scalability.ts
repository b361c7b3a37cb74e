import { canRunTwice } from '../../kubernetes/scalability.js';
import { type Inventory, workloadPath } from '../../model/inventory.js';
import { memoize } from '../../model/memoize.js';
import type { WorkloadFacts } from '../../simulate/workload/facts.js';

const replicable = memoize(
  (inventory: Inventory): ReadonlySet<string> =>
    new Set(inventory.workloads.filter((workload) => canRunTwice(workload, inventory)).map(workloadPath)),
);

/** Whether it is safe to advise one more replica. An operator would revert the change, and a pod that is pinned to a node gains nothing. */
export const canScaleUp = ({ key, dns, managedBy, nodeSelector }: WorkloadFacts, inventory: Inventory): boolean =>
  managedBy === undefined && nodeSelector?.['kubernetes.io/hostname'] === undefined && (dns || replicable(inventory).has(key));
