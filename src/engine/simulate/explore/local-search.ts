import { memoize } from '../../../model/memoize.js';
import { type ImpactKind } from '../../../model/impacts/kinds.js';
import { IMPACT_KINDS } from '../../../model/impacts/kinds.js';
import type { Inventory } from '../../../model/inventory.js';
import type { Plan } from '../../../model/plan.js';
import type { Scenario } from '../engine/choices.js';
import { continueSearch, type Exploration, extraRunLimit } from './explore.js';
import { impactTotalsOf } from '../results/impact-totals.js';
import type { Run } from '../engine/run.js';
import type { SimulationTask } from './work.js';

/**
 * Hill climbing after a non-exhaustive exploration. For each outage kind, it starts at the run with the longest outage and changes one
 * choice at a time while that makes it longer. It misses a worse case that needs two changes at once.
 */
export function* searchAroundWorst<T extends Exploration>(base: T, inventory: Inventory, plan: Plan, limit: number): SimulationTask<T> {
  let runsLeft = extraRunLimit(limit);
  if (base.exhaustive || base.runs.every((run) => countAdjacentScenarios(run) > runsLeft)) return base;
  const { runs, uncertainties, simulate } = continueSearch(inventory, plan, base);
  const outageDuration = (run: Run, kind: ImpactKind): number => measureLongestOutages(run).get(kind) ?? 0;
  const findWorstRun = (among: readonly Run[], kind: ImpactKind) =>
    among.reduce((worst, run) => (outageDuration(run, kind) > outageDuration(worst, kind) ? run : worst));
  for (const kind of IMPACT_KINDS) {
    for (let worst = findWorstRun(runs, kind); outageDuration(worst, kind) > 0 && outageDuration(worst, kind) < Number.POSITIVE_INFINITY;) {
      if (countAdjacentScenarios(worst) > runsLeft) break;
      const near = listAdjacentScenarios(worst);
      runsLeft -= near.length;
      const next = findWorstRun([worst, ...(yield* simulate(near))], kind);
      if (next === worst) break;
      worst = next;
    }
  }
  return { ...base, runs, uncertainties };
}

const measureLongestOutages = memoize((run: Run): ReadonlyMap<ImpactKind, number> => {
  const totals = impactTotalsOf([run]);
  const lengthOf = (longest: number | null | undefined) => (longest === null ? Number.POSITIVE_INFINITY : (longest ?? 0));
  return new Map(IMPACT_KINDS.map((kind) => [kind, lengthOf(totals.longest(kind, false))]));
});

/** Counts the scenarios that differ from a run in one choice. Building them is costly, since each moved pod can add an unknown. */
const countAdjacentScenarios = ({ asked, taken }: Run): number =>
  asked.reduce((sum, { key, options }) => sum + options.length - (taken.has(key) ? 1 : 0), 0);

const listAdjacentScenarios = ({ scenario, asked, taken }: Run): Scenario[] =>
  asked.flatMap(({ key, options }) =>
    options.flatMap((_, option) => (option === taken.get(key) ? [] : [{ ...scenario, picks: new Map([...taken, [key, option]]) }])),
  );
