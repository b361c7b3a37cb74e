import type { Inventory } from '../../../src/model/inventory.js';
import type { Plan } from '../../../src/model/plan.js';
import type { Timeline } from '../../../src/model/timeline.js';
import { simulationWork } from '../../../src/advice/mitigations/simulate.js';
import { createRunCache } from '../../../src/engine/simulate/explore/run-cache.js';
import { simulateRequest } from '../../../src/engine/simulate/explore/work.js';

/** Simulates a plan. Mitigations are most of the work, so they are only simulated when a test reads them. */
export function simulateLazily(inventory: Inventory, plan: Plan): Timeline {
  // Shared by both passes, so that the second repeats few runs of the exploration.
  const cache = createRunCache();
  function simulateWith(changes: boolean): Timeline {
    const work = simulationWork(inventory, plan, { changes });
    let step = work.next();
    while (!step.done) step = work.next(step.value.map((job) => cache.get(job) ?? cache.set(job, simulateRequest(job))));
    return step.value;
  }
  let whole: Timeline | undefined;
  const asked = (name: 'counterfactuals' | 'written' | 'scope') => ({ enumerable: true, get: () => (whole ??= simulateWith(true))[name] });
  return Object.defineProperties(simulateWith(false), {
    counterfactuals: asked('counterfactuals'),
    written: asked('written'),
    scope: asked('scope'),
  });
}
