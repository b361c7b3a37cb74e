import type { Inventory } from '../../src/model/inventory.js';
import type { Plan } from '../../src/model/plan.js';
import type { Timeline } from '../../src/model/timeline.js';
import { simulationWork } from '../../src/simulate/simulate.js';
import { runToCompletion } from '../../src/simulate/explore/work.js';

/** Simulates a plan. Mitigations are most of the work, so they are only simulated when a test reads them. */
export function unaided(inventory: Inventory, plan: Plan): Timeline {
  const played = (changes: boolean) => runToCompletion(simulationWork(inventory, plan, { changes }));
  let whole: Timeline | undefined;
  const asked = (name: 'counterfactuals' | 'written' | 'scope') => ({ enumerable: true, get: () => (whole ??= played(true))[name] });
  return Object.defineProperties(played(false), {
    counterfactuals: asked('counterfactuals'),
    written: asked('written'),
    scope: asked('scope'),
  });
}
