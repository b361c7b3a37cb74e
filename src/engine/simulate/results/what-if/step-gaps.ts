import type { Inventory } from '../../../../model/inventory.js';
import type { Plan } from '../../../../model/plan.js';
import { leafExecutions, type StepExecution, executionsOf } from '../../plan/executions.js';
import type { Run } from '../../engine/run.js';

/** The gap between two consecutive executions. */
export interface StepGap {
  readonly after: StepExecution;
  readonly before: StepExecution;
}

/** The gaps that are still ahead, in order. */
export function remainingStepGaps(inventory: Inventory, plan: Plan, likely: Run): StepGap[] {
  const next = plan.course?.next ?? 0;
  const toCome = new Set(likely.steps.flatMap(({ id, from }) => (from >= next ? [id] : [])));
  const executions = executionsOf(inventory, plan);
  return executions
    .slice(1)
    .flatMap((before, index) => (leafExecutions([before]).some(({ id }) => toCome.has(id)) ? [{ after: executions[index]!, before }] : []));
}
