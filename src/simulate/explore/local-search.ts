import { memoize } from '../../model/memoize.js';
import { IMPACT_KINDS, type ImpactKind } from '../../model/timeline.js';
import type { Inventory } from '../../model/inventory.js';
import type { Plan } from '../../model/plan.js';
import type { Scenario } from '../engine/choices.js';
import { type Exploration, extraRunLimit } from './explore.js';
import { impactTotalsOf } from '../results/impact-totals.js';
import type { Run } from '../engine/run.js';
import type { Work } from './work.js';

/**
 * Hill climbing after a non-exhaustive exploration. For each outage kind, it starts at the run with the longest outage and changes one
 * choice at a time while that makes it longer. It misses a worse case that needs two changes at once.
 */
export function* searchAroundWorst<T extends Exploration>(base: T, inventory: Inventory, plan: Plan, limit: number): Work<T> {
  let left = extraRunLimit(limit);
  if (base.exhaustive || base.runs.every((run) => countNeighbours(run) > left)) return base;
  const runs = [...base.runs];
  const dimensions = new Map(base.dimensions);
  const lasts = (run: Run, kind: ImpactKind): number => lengthsOf(run).get(kind) ?? 0;
  const worstOf = (among: readonly Run[], kind: ImpactKind) =>
    among.reduce((worst, run) => (lasts(run, kind) > lasts(worst, kind) ? run : worst));
  for (const kind of IMPACT_KINDS) {
    for (let worst = worstOf(runs, kind); lasts(worst, kind) > 0 && lasts(worst, kind) < Number.POSITIVE_INFINITY; ) {
      if (countNeighbours(worst) > left) break;
      const near = neighbours(worst);
      left -= near.length;
      const made = yield near.map((scenario) => ({ inventory, plan, scenario }));
      for (const run of made) {
        runs.push(run);
        for (const dimension of run.asked) if (!dimensions.has(dimension.key)) dimensions.set(dimension.key, dimension);
      }
      const next = worstOf([worst, ...made], kind);
      if (next === worst) break;
      worst = next;
    }
  }
  return { ...base, runs, dimensions };
}

/** The longest outage of each kind in a run, milliseconds. */
const lengthsOf = memoize((run: Run): ReadonlyMap<ImpactKind, number> => {
  const totals = impactTotalsOf([run]);
  const lengthOf = (longest: number | null | undefined) => (longest === null ? Number.POSITIVE_INFINITY : (longest ?? 0));
  return new Map(IMPACT_KINDS.map((kind) => [kind, lengthOf(totals.longest(kind, false))]));
});

/** Counts without building them: a plan that moves hundreds of pods has hundreds of unknowns. */
const countNeighbours = ({ asked, taken }: Run): number =>
  asked.reduce((sum, { key, options }) => sum + options.length - (taken.has(key) ? 1 : 0), 0);

const neighbours = ({ scenario, asked, taken }: Run): Scenario[] =>
  asked.flatMap(({ key, options }) =>
    options.flatMap((_, option) => (option === taken.get(key) ? [] : [{ ...scenario, picks: new Map([...taken, [key, option]]) }])),
  );
