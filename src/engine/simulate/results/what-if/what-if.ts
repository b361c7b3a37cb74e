import type { Answers } from '../../../../model/answers.js';
import type { Inventory } from '../../../../model/inventory.js';
import type { Plan } from '../../../../model/plan.js';
import type { Impact } from '../../../../model/timeline.js';
import { LIKELY_SCENARIO } from '../../engine/choices.js';
import type { Population } from '../../nodes/population.js';
import type { Exploration } from '../../explore/explore.js';
import type { SimulationTask } from '../../explore/work.js';
import { analyzeExtraFaults } from './extra-faults.js';
import { analyzeStopPoints } from './stop-points.js';
import { safeWaits } from './safe-waits.js';

/** Answers the what-if questions: redundancy, safe waits, one more fault, and where stopping is worse than continuing. */
export function* analyzeWhatIf(
  inventory: Inventory,
  plan: Plan,
  population: Population,
  exploration: Exploration,
  impacts: readonly Impact[],
): SimulationTask<Answers> {
  const { likely } = exploration;
  const [watched] = yield [{ inventory, plan, scenario: LIKELY_SCENARIO, watch: true }];
  const { stops, of } = yield* analyzeStopPoints(inventory, plan, likely, population.total);
  const noReturn = stops.find(({ worse }) => worse)?.step;
  return {
    spare: watched!.spare ?? [],
    waits: yield* safeWaits(inventory, plan, exploration, impacts),
    faults: yield* analyzeExtraFaults(inventory, plan, population, likely),
    stops,
    ...(stops.length < of && { stopsOf: of }),
    ...(noReturn !== undefined && { noReturn }),
  };
}
