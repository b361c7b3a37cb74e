/** Simulates a plan as written, and then with each change of the catalogue that may help. */
import type { Inventory } from '../../model/inventory.js';
import type { Pair, Plan } from '../../model/plan.js';
import type { Timeline } from '../../model/timeline.js';
import { runToCompletion, type SimulationTask, withRunOptions } from '../../engine/simulate/explore/work.js';
import { type Simulation, type SimulationOptions as PlainOptions, simulatePlan } from '../../engine/simulate/simulate.js';
import { evaluateMitigations } from './evaluate.js';

export interface SimulationOptions extends PlainOptions {
  /** False skips the search for mitigations, which is most of the work. */
  readonly changes?: boolean | undefined;
}

export function* simulationWork(inventory: Inventory, plan: Plan, options: SimulationOptions = {}): SimulationTask<Timeline> {
  const simulation = yield* simulatePlan(inventory, plan, options);
  return options.changes === false ? simulation.timeline : yield* withMitigations({ inventory, plan }, simulation);
}

/** The timeline of a simulation, with what each change of the catalogue would do. */
export function* withMitigations({ inventory, plan }: Pair, { timeline, exploration }: Simulation): SimulationTask<Timeline> {
  const context = { inventory, plan, impacts: timeline.impacts, steps: exploration.likely.steps };
  const { tried, of, written } = yield* withRunOptions(evaluateMitigations(context, exploration), { purpose: 'mitigations' });
  const scope = { ...timeline.scope, ...(tried.length < of && { changes: { tried: tried.length, of } }) };
  return { ...timeline, counterfactuals: tried, written, scope };
}

/** Simulates on this thread. */
export const simulate = (inventory: Inventory, plan: Plan, options?: SimulationOptions): Timeline =>
  runToCompletion(simulationWork(inventory, plan, options));
