import { isAutoscaler } from '../../addons/autoscaler.js';
import type { Range } from '../../model/duration.js';
import type { Inventory, Workload } from '../../model/inventory.js';
import { memoize } from '../../model/memoize.js';

/** A node autoscaler that runs in the cluster. One that a provider runs is not in the inventory. */
export const autoscalerOf = memoize(({ workloads }: Inventory): Workload | undefined =>
  workloads.find((workload) => workload.replicas !== 0 && isAutoscaler(workload)),
);

/**
 * From an unschedulable pod to a new node: under 30 s for the autoscaler and usually 3 to 4 minutes for the machine. After 15 minutes it
 * tries another group (kubernetes/autoscaler `cluster-autoscaler/FAQ.md`, "How fast is HPA when combined with CA?", "How does scale-up
 * work?").
 */
export const NODE_PROVISIONING_TIME: Range = { least: 60_000, likely: 240_000, most: 900_000 };
