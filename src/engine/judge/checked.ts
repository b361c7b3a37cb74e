import type { Cost } from './judge.js';
import type { Inventory } from '../../model/inventory.js';
import type { Plan } from '../../model/plan.js';
import type { Repair } from '../../model/mistake.js';
import type { RunbookReading } from '../../model/reading.js';
import type { Report } from '../../model/report.js';
import type { Source } from '../../source/source.js';

/** A report, and the sources its places point into. */
export interface Checked {
  readonly report: Report;
  readonly sources: ReadonlyMap<string, Source>;
  readonly readings?: readonly RunbookReading[];
  /** The cost of each rule, over all plans and clusters. */
  readonly costs: readonly Cost[];
  /** The plan and inventory of each timeline. `written` is the plan before `adapt`. */
  readonly simulated: readonly {
    readonly plan: Plan;
    readonly inventory: Inventory;
    readonly written: Plan;
    readonly repairs: readonly Repair[];
  }[];
}
