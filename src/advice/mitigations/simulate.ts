/** Simulates a plan as written, and then with each change of the catalogue that may help. */
import type { Inventory } from '../../model/inventory.js';
import type { Plan } from '../../model/plan.js';
import type { Timeline } from '../../model/timeline.js';
import { runToCompletion, type SimulationTask, withRunOptions } from '../../engine/simulate/explore/work.js';
import { type SimulationOptions as PlainOptions, simulatePlan } from '../../engine/simulate/simulate.js';
import { evaluateMitigations } from './evaluate.js';

export interface SimulationOptions extends PlainOptions {
  /** False skips the search for mitigations, which is most of the work. */
  readonly changes?: boolean | undefined;
}

export function* simulationWork(inventory: Inventory, plan: Plan, options: SimulationOptions = {}): SimulationTask<Timeline> {
  const { timeline, exploration } = yield* simulatePlan(inventory, plan, options);
  if (options.changes === false) return timeline;
  const context = { inventory, plan, impacts: timeline.impacts, steps: exploration.likely.steps };
  const { tried, of, written } = yield* withRunOptions(evaluateMitigations(context, exploration), { purpose: 'mitigations' });
  const scope = { ...timeline.scope, ...(tried.length < of && { changes: { tried: tried.length, of } }) };
  return { ...timeline, counterfactuals: tried, written, scope };
}

/** Simulates on this thread. */
export const simulate = (inventory: Inventory, plan: Plan, options?: SimulationOptions): Timeline =>
  runToCompletion(simulationWork(inventory, plan, options));
