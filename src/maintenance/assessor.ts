import type { Findings } from '../decision/decide.js';
import type { Inventory, Workload } from '../model/inventory.js';
import type { Plan } from '../model/plan.js';
import type { Timeline } from '../model/timeline.js';

/** A cluster with the user's policy, against which `drainable` and `waves` judge their generated plans. */
export interface Assessor {
  readonly inventory: Inventory;
  /** Applies the rules about outages, and then the policy. The findings include those about gaps in the input. */
  readonly findingsOf: (plan: Plan, timeline: Timeline) => Findings;
  readonly toleratesAnyDowntime: (workload: Workload) => boolean;
}
