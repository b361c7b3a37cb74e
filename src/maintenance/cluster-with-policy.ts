import type { Findings } from '../engine/decision/decide.js';
import type { Rule } from '../engine/judge/rule/rule.js';
import type { Finding } from '../model/finding.js';
import type { Inventory, Workload } from '../model/inventory.js';
import type { Timeline } from '../model/timeline.js';

/** A cluster, and what judges the plans that are generated for it. */
export interface ClusterWithRules {
  readonly inventory: Inventory;
  readonly rules: readonly Rule[];
  readonly today?: string | undefined;
  readonly seed?: number | undefined;
}

export interface ClusterWithPolicy extends ClusterWithRules {
  /** Applies the user's policy to the findings of a simulated plan, and to what the input leaves in doubt. */
  readonly applyPolicy: (timeline: Timeline, findings: readonly Finding[]) => Findings;
  readonly toleratesAnyDowntime: (workload: Workload) => boolean;
}
