import { uniqueBy } from '../../model/group-by.js';
import type { Inventory } from '../../model/inventory.js';
import type { Plan } from '../../model/plan.js';
import { type Dimension, LIKELY_SCENARIO, type Scenario, singleFactPicks } from '../engine/choices.js';
import {
  combinations,
  buildCoveringArray,
  isTargetCovered,
  indexCoverage,
  type CoverageTarget,
  valueIn,
  type OptionVector,
} from './covering-array.js';
import { differingDimensions, createInfluence, type Influence, vectorOf } from './influence.js';
import type { Run } from '../engine/run.js';
import { seededShuffler } from './shuffle.js';
import type { Work } from './work.js';

/** All runs, the likely one first, and what they cover. */
export interface Exploration {
  readonly likely: Run;
  readonly runs: readonly Run[];
  readonly dimensions: ReadonlyMap<string, Dimension>;
  /** Whether all combinations were run: of all unknowns or, if `factorised`, of those that affect the same lane. */
  readonly exhaustive: boolean;
  readonly factorised: boolean;
  /** Whether all combinations of the unknowns that affect a lane were run. */
  readonly covers: (lane: string) => boolean;
  /** The unknowns that were seen to affect a lane. Undefined if the full product was run. */
  readonly depends: (lane: string) => ReadonlySet<string> | undefined;
  /** Whether the scenarios with all minimum and all maximum durations were run. */
  readonly extremes?: boolean;
  /** Set if a seed selected the combinations of a non-exhaustive exploration. */
  readonly seed?: number;
  /** How many scenarios were simulated on a sample of the workloads in order to choose `runs`. */
  readonly screened?: number;
  /** When the plan ends with minimum durations, if none of `runs` has them. */
  readonly shortest?: number;
}

/** With more unknowns, each option is run, but not each pair. */
const PAIRED = 40;

/** Learning which unknowns interact takes about this many runs, so a smaller product is run in full. The project's own figure. */
const SMALL_PRODUCT = 32;

export interface ExploreOptions {
  /** Varies the selection of scenarios if not all fit. */
  readonly seed?: number | undefined;
  /** `product` runs the full product whenever it fits, and `factorised` never does. */
  readonly always?: 'factorised' | 'product';
}

/** The runs of one search, and the unknowns that arose in them. */
interface Search extends Pick<Exploration, 'likely' | 'runs' | 'dimensions'> {
  readonly simulate: (scenarios: readonly Scenario[]) => Work<readonly Run[]>;
}

function startSearch(inventory: Inventory, plan: Plan, likely: Run): Search {
  const dimensions = new Map(likely.asked.map((dimension) => [dimension.key, dimension]));
  const runs = [likely];
  function* simulate(scenarios: readonly Scenario[]): Work<readonly Run[]> {
    const made = yield scenarios.map((scenario) => ({ inventory, plan, scenario }));
    for (const run of made) {
      runs.push(run);
      for (const dimension of run.asked) if (!dimensions.has(dimension.key)) dimensions.set(dimension.key, dimension);
    }
    return made;
  }
  return { likely, runs, dimensions, simulate };
}

/**
 * Runs the likely scenario and then, within `limit`, the combinations of the unknowns. A product that fits is run in full, unless half as
 * many factorised runs cover all lanes and the end of the plan. A larger product is always factorised. Deterministic.
 */
export function* explore(inventory: Inventory, plan: Plan, limit: number, { seed, always }: ExploreOptions = {}): Work<Exploration> {
  const likely = (yield [{ inventory, plan, scenario: LIKELY_SCENARIO }])[0]!;
  const product = combinations(likely.asked);
  const search = startSearch(inventory, plan, likely);
  if (always !== 'factorised' && product <= limit) {
    if (always !== 'product' && product > SMALL_PRODUCT) {
      const shorter = yield* factorise(startSearch(inventory, plan, likely), product >> 1, createInfluence({ tracksEnd: true }), undefined);
      if (shorter.exhaustive) return shorter;
    }
    const { runs, dimensions } = search;
    if (yield* runFullProduct(search, limit))
      return { likely, runs, dimensions, exhaustive: true, factorised: false, covers: () => true, depends: () => undefined };
  }
  return yield* factorise(search, limit, createInfluence({ tracksEnd: false }), seed);
}

/** Runs the full product breadth-first, or returns false at the limit. An unknown is only varied in scenarios in which it arises. */
function* runFullProduct({ likely, runs, simulate }: Search, limit: number): Work<boolean> {
  let level: { run: Run; after: number }[] = [{ run: likely, after: 0 }];
  while (level.length > 0) {
    const candidates = level.flatMap(({ run, after }) => deviations(run, after));
    if (runs.length + candidates.length > limit) return false;
    const made = yield* simulate(candidates.map(({ scenario }) => scenario));
    level = made.map((run, index) => ({ run, after: candidates[index]!.position + 1 }));
  }
  return true;
}

/** The scenarios with one more deviation, at position `after` or later, so that each combination is generated once. */
function deviations(run: Run, after: number): { scenario: Scenario; position: number }[] {
  return run.asked.flatMap((dimension, position) => {
    if (position < after || run.scenario.picks.has(dimension.key)) return [];
    return dimension.options.flatMap((_, option) =>
      option === dimension.likely
        ? []
        : [{ scenario: { picks: new Map([...run.scenario.picks, [dimension.key, option]]), bias: 'likely' as const }, position }],
    );
  });
}

/**
 * Varies unknowns that affect no common lane in the same runs. Dependencies are learned, starting from all pairs of unknowns. If a lane
 * differs between two runs that agree on its known dependencies, the responsible unknown is found and added. All combinations of a lane's
 * dependencies are run with each option of every other unknown, until nothing new appears. The search misses a lane that changes only if two
 * unknowns change together under one combination of others.
 */
function* factorise(
  { likely, runs, dimensions, simulate }: Search,
  limit: number,
  influence: Influence,
  seed: number | undefined,
): Work<Exploration> {
  // Likely options are fixed too, because which one is likely can depend on other choices.
  const scenarioOf = (vector: OptionVector): Scenario => ({
    picks: new Map([...dimensions.values()].map((dimension) => [dimension.key, valueIn(vector, dimension)])),
    bias: 'likely',
  });
  const shuffle = seed === undefined ? undefined : seededShuffler(seed);
  let usedSeed: number | undefined;
  let learnt = 0;
  const learn = () => {
    for (; learnt < runs.length; learnt++) influence.learn(runs[learnt]!);
  };
  const coverage = () => indexCoverage(runs.map((run) => vectorOf(run, dimensions)));
  const runsLeft = () => limit - runs.length;
  const targetOf = (keys: Iterable<string>): CoverageTarget => [...influence.closure(keys)].map((key) => dimensions.get(key)!);

  /** A lane's dependencies, combined with each other unknown in turn. */
  const targetsOf = (lane: string): CoverageTarget[] => {
    const own = targetOf(influence.of(lane));
    const others = [...dimensions.values()].filter((dimension) => !own.includes(dimension));
    return dimensions.size > PAIRED || others.length === 0 ? [own] : others.map(({ key }) => targetOf([...influence.of(lane), key]));
  };
  const pairs = (): CoverageTarget[] => {
    const all = [...dimensions.values()];
    if (all.length > PAIRED) return all.map((dimension) => [dimension]);
    return all.flatMap((one, index) => all.slice(index + 1).map((other) => [one, other]));
  };
  /** One lane for each distinct set of dependencies. */
  const distinct = () => uniqueBy(influence.lanes(), (lane) => [...influence.of(lane)].sort().join('\n'));
  const wanted = () => [...distinct().flatMap(targetsOf), ...pairs()];

  const extremes = runsLeft() >= 2;
  if (extremes)
    yield* simulate([
      { picks: new Map(), bias: 'least' },
      { picks: new Map(), bias: 'most' },
    ]);
  const alone = singleFactPicks(likely.asked);
  const first = Math.max(0, Math.floor(runsLeft() / 2));
  if (shuffle && alone.length > first) usedSeed = seed;
  yield* simulate((usedSeed === undefined ? alone : shuffle!(alone)).slice(0, first).map(scenarioOf));
  learn();
  for (;;) {
    for (let conflict = influence.conflict(); conflict && runsLeft() > 0; conflict = influence.conflict()) {
      const { lane, one, other } = conflict;
      // Bisects the differences between the two runs to find the unknown that changes the lane.
      const steps = differingDimensions(one, other, dimensions);
      let [same, turned] = [0, steps.length];
      while (turned - same > 1 && runsLeft() > 0) {
        const half = (same + turned) >> 1;
        const picks = new Map([
          ...vectorOf(one, dimensions),
          ...steps.slice(0, half).map(({ dimension, option }) => [dimension.key, option] as const),
        ]);
        const [run] = yield* simulate([scenarioOf(picks)]);
        learn();
        if (influence.isSame(lane, run!, one)) same = half;
        else turned = half;
      }
      if (turned - same > 1) break;
      influence.add(lane, steps[same]!.dimension.key);
    }
    if (influence.conflict()) break;
    const before = coverage();
    let vectors = buildCoveringArray(wanted(), before, runsLeft());
    // The seed only matters if not everything fits.
    if (shuffle && vectors.length > 0 && vectors.length === runsLeft()) {
      vectors = buildCoveringArray(wanted(), before, runsLeft(), shuffle);
      usedSeed = seed;
    }
    if (vectors.length === 0) break;
    yield* simulate(vectors.map(scenarioOf));
    learn();
  }
  const made = coverage();
  const met = dimensions.size <= PAIRED && !influence.conflict() && pairs().every((target) => isTargetCovered(target, made));
  const covered = new Map(influence.lanes().map((lane) => [lane, met && targetsOf(lane).every((target) => isTargetCovered(target, made))]));
  const exhaustive = met && [...covered.values()].every(Boolean);
  return {
    likely,
    runs,
    dimensions,
    exhaustive,
    factorised: true,
    covers: (lane) => covered.get(lane) ?? false,
    depends: influence.of,
    extremes,
    ...(!exhaustive && usedSeed !== undefined && { seed: usedSeed }),
  };
}

/** How many runs bisection and hill climbing may each use in addition to `limit`. */
export const extraRunLimit = (limit: number): number => Math.floor(limit / 4);
