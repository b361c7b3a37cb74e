/** Chooses few scenarios that together show every predicted impact at its worst. */
import { affectsOnlyReusedPorts } from '../../../model/impacts/reused-ports.js';
import { type Impact } from '../../../model/timeline.js';
import { IMPACT_KINDS } from '../../../model/impacts/kinds.js';
import type { Scenario } from '../engine/choices.js';
import type { Exploration } from '../explore/explore.js';
import { type ImpactTotals, impactTotalsOf } from './impact-totals.js';

export const lengthOf = (longest: number | null | undefined): number => (longest === null ? Number.POSITIVE_INFINITY : (longest ?? 0));

interface RunOutcome {
  readonly scenario: Scenario;
  readonly totals: ImpactTotals;
}

export const runOutcomes = ({ runs }: Exploration): RunOutcome[] =>
  runs.map((run) => ({ scenario: run.scenario, totals: impactTotalsOf([run]) }));

/**
 * The scenarios in which mitigations and waits are tested: the likely one, that with the longest outage of each predicted kind, and enough
 * others for every predicted impact to occur at least once.
 */
export function representativeScenarios(all: readonly RunOutcome[], impacts: readonly Impact[]): Scenario[] {
  const open = impacts.filter(({ covered }) => !covered);
  const chosen = new Set([all[0]!]);
  for (const kind of IMPACT_KINDS) {
    const own = open.filter((impact) => impact.kind === kind);
    if (own.length === 0) continue;
    const onlyPortReuse = own.every(affectsOnlyReusedPorts);
    const lasts = ({ totals }: RunOutcome) => lengthOf(totals.longest(kind, onlyPortReuse));
    const most = Math.max(...all.map(lasts));
    const longest = all.filter((run) => lasts(run) === most);
    // Reuse a chosen scenario if it is as bad. Otherwise prefer the one with the largest total, which `worstScenarios` picks too.
    if (!longest.some((run) => chosen.has(run)))
      chosen.add(longest.reduce((worst, run) => (run.totals.sum(kind) > worst.totals.sum(kind) ? run : worst)));
  }
  let unseen = open.filter((impact) => ![...chosen].some(({ totals }) => totals.on(impact) > 0));
  while (unseen.length > 0) {
    const shows = all.map(({ totals }) => unseen.filter((impact) => totals.on(impact) > 0).length);
    const most = Math.max(...shows);
    if (most === 0) break;
    const next = all[shows.indexOf(most)]!;
    chosen.add(next);
    unseen = unseen.filter((impact) => next.totals.on(impact) === 0);
  }
  return [...chosen].map(({ scenario }) => scenario);
}
