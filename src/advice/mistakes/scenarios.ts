/** The scenarios in which repairs are simulated. A full exploration of each would take as long as the lint itself. */
import type { Scenario } from '../../engine/simulate/engine/choices.js';
import type { Exploration } from '../../engine/simulate/explore/explore.js';
import { representativeScenarios, runOutcomes } from '../../engine/simulate/results/representative-scenarios.js';
import type { Impact } from '../../model/timeline.js';

/** Every duration at its minimum, and at its maximum. */
export const EXTREME_SCENARIOS: readonly Scenario[] = [
  { picks: new Map(), bias: 'least' },
  { picks: new Map(), bias: 'most' },
];

/** Those that show each predicted impact at its worst. On a cluster that is small enough, the extremes try the steps that a repair adds. */
export function tellingScenarios(exploration: Exploration, impacts: readonly Impact[]): Scenario[] {
  const worst = representativeScenarios(runOutcomes(exploration), impacts);
  return exploration.screened === undefined ? [...worst, ...EXTREME_SCENARIOS] : worst;
}
