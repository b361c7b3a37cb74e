import type { Findings } from '../decision/decide.js';
import type { Inventory, Workload } from '../model/inventory.js';
import type { Plan } from '../model/plan.js';
import type { Timeline } from '../model/timeline.js';

/** A cluster with the user's policy, against which `drainable` and `waves` judge their generated plans. */
export interface ClusterWithPolicy {
  readonly inventory: Inventory;
  /** Returns the findings of a simulated plan, about outages and missing input, with the user's policy applied. */
  readonly findingsOf: (plan: Plan, timeline: Timeline) => Findings;
  readonly toleratesAnyDowntime: (workload: Workload) => boolean;
}
