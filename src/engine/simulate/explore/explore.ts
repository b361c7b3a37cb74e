import { uniqueBy } from '../../../model/collections.js';
import type { Inventory } from '../../../model/inventory.js';
import type { Plan } from '../../../model/plan.js';
import { type Uncertainty, LIKELY_SCENARIO, type Scenario, varyOneFactAtATime } from '../engine/choices.js';
import {
  countCombinations,
  buildCoveringArray,
  isTargetCovered,
  indexCoverage,
  type CoverageTarget,
  chosenOrLikelyOption,
  type ChosenOptions,
} from './covering-array.js';
import { differingUncertainties, createInfluence, type ImpactInfluences, nonDefaultChoices } from './influence.js';
import type { Run } from '../engine/run.js';
import { seededShuffler } from './shuffle.js';
import type { SimulationTask } from './work.js';

/** The simulation runs of a plan, with the most likely scenario first, and which combinations of unknown values they cover. */
export interface Exploration {
  readonly likely: Run;
  readonly runs: readonly Run[];
  readonly uncertainties: ReadonlyMap<string, Uncertainty>;
  /** Whether every combination of values was simulated: of all unknowns or, if `factorised`, of those that affect the same impact. */
  readonly exhaustive: boolean;
  readonly factorised: boolean;
  /** Whether every combination of the unknowns that affect one impact (identified by `lane`) was simulated. */
  readonly covers: (lane: string) => boolean;
  /** The unknowns that were seen to affect one impact (identified by `lane`). Undefined if all combinations of all unknowns were run. */
  readonly depends: (lane: string) => ReadonlySet<string> | undefined;
  /** Whether the scenarios with all minimum and all maximum durations were run. */
  readonly extremes?: boolean;
  /** The random seed that selected the scenarios to simulate, if there were too many to simulate all. */
  readonly seed?: number;
  /** How many scenarios were simulated on a sample of the workloads in order to choose `runs`. */
  readonly screened?: number;
  /** The plan's total time with every duration at its minimum, if that scenario is not among `runs`. */
  readonly shortest?: number;
}

/** Up to this many unknown facts and durations, every pair of their values is simulated. With more, each value is run at least once. */
const MAX_PAIRED_UNKNOWNS = 40;

/** Up to this many scenarios, all are simulated, since learning which unknowns interact takes about as many runs. Our own figure. */
const FEW_SCENARIOS = 32;

export interface ExploreOptions {
  /** Varies the selection of scenarios if they exceed the limit of runs. */
  readonly seed?: number | undefined;
  /** Forces a strategy: `product` simulates all combinations if they fit, and `factorised` combines only unknowns that interact. */
  readonly always?: 'factorised' | 'product';
}

/** The runs of one search, and the unknowns that arose in them. */
interface ScenarioSearch extends Pick<Exploration, 'likely' | 'runs' | 'uncertainties'> {
  readonly simulate: (scenarios: readonly Scenario[]) => SimulationTask<readonly Run[]>;
}

export function continueSearch(inventory: Inventory, plan: Plan, earlier: Omit<ScenarioSearch, 'simulate'>): ScenarioSearch {
  const [{ likely }, runs, uncertainties] = [earlier, [...earlier.runs], new Map(earlier.uncertainties)];
  function* simulate(scenarios: readonly Scenario[]): SimulationTask<readonly Run[]> {
    const made = yield scenarios.map((scenario) => ({ inventory, plan, scenario }));
    for (const run of made) {
      runs.push(run);
      for (const uncertainty of run.asked) if (!uncertainties.has(uncertainty.key)) uncertainties.set(uncertainty.key, uncertainty);
    }
    return made;
  }
  return { likely, runs, uncertainties, simulate };
}

/**
 * Simulates the most likely scenario, then other values of the unknowns in at most `limit` runs. All combinations are run if they fit,
 * unless half as many runs cover every impact, a blocked step and, if the plan has a window, its end time.
 * Otherwise only unknowns that interact are combined. Deterministic.
 */
export function* explore(
  inventory: Inventory,
  plan: Plan,
  limit: number,
  { seed, always }: ExploreOptions = {},
): SimulationTask<Exploration> {
  const likely = (yield [{ inventory, plan, scenario: LIKELY_SCENARIO }])[0]!;
  const product = countCombinations(likely.asked);
  const start = { likely, runs: [likely], uncertainties: new Map(likely.asked.map((uncertainty) => [uncertainty.key, uncertainty])) };
  const search = continueSearch(inventory, plan, start);
  if (always !== 'factorised' && product <= limit) {
    if (always !== 'product' && product > FEW_SCENARIOS) {
      const shorter = yield* exploreInteractingUnknowns(
        continueSearch(inventory, plan, start),
        product >> 1,
        createInfluence(plan.window ? 'blocked step and time' : 'blocked step'),
        undefined,
      );
      if (shorter.exhaustive) return shorter;
    }
    const { runs, uncertainties } = search;
    if (yield* runAllCombinations(search, limit))
      return { likely, runs, uncertainties, exhaustive: true, factorised: false, covers: () => true, depends: () => undefined };
  }
  return yield* exploreInteractingUnknowns(search, limit, createInfluence('nothing'), seed);
}

/** Simulates all combinations of the unknowns breadth-first, or returns false at `limit`. Each is varied only in runs that need it. */
function* runAllCombinations({ likely, runs, simulate }: ScenarioSearch, limit: number): SimulationTask<boolean> {
  let level: { run: Run; after: number }[] = [{ run: likely, after: 0 }];
  while (level.length > 0) {
    const candidates = level.flatMap(({ run, after }) => varyOneMoreUnknown(run, after));
    if (runs.length + candidates.length > limit) return false;
    const made = yield* simulate(candidates.map(({ scenario }) => scenario));
    level = made.map((run, index) => ({ run, after: candidates[index]!.position + 1 }));
  }
  return true;
}

/** The scenarios that change one more unknown than `run` does, at position `after` or later so that none is generated twice. */
function varyOneMoreUnknown(run: Run, after: number): { scenario: Scenario; position: number }[] {
  return run.asked.flatMap((uncertainty, position) => {
    if (position < after || run.scenario.picks.has(uncertainty.key)) return [];
    return uncertainty.options.flatMap((_, option) =>
      option === uncertainty.likely
        ? []
        : [{ scenario: { picks: new Map([...run.scenario.picks, [uncertainty.key, option]]), bias: 'likely' as const }, position }],
    );
  });
}

/**
 * Explores scenarios in fewer runs by combining only the unknowns that affect the same impact. It starts from all pairs of unknowns. If an
 * impact differs between two runs that agree on its known dependencies, the responsible unknown is found and added. All combinations of an
 * impact's dependencies are run with each value of every other unknown, until nothing new appears. The search misses an impact that changes
 * only if two unknowns change together under one combination of others.
 */
function* exploreInteractingUnknowns(
  { likely, runs, uncertainties, simulate }: ScenarioSearch,
  limit: number,
  influence: ImpactInfluences,
  seed: number | undefined,
): SimulationTask<Exploration> {
  // The scenario sets every unknown explicitly, because the most likely value of one can depend on the values of others.
  const toScenario = (vector: ChosenOptions): Scenario => ({
    picks: new Map([...uncertainties.values()].map((uncertainty) => [uncertainty.key, chosenOrLikelyOption(vector, uncertainty)])),
    bias: 'likely',
  });
  const shuffle = seed === undefined ? undefined : seededShuffler(seed);
  let usedSeed: number | undefined;
  let learnedRuns = 0;
  const learn = () => {
    for (; learnedRuns < runs.length; learnedRuns++) influence.learn(runs[learnedRuns]!);
  };
  const coverage = () => indexCoverage(runs.map((run) => nonDefaultChoices(run, uncertainties)));
  const runsLeft = () => limit - runs.length;
  const buildTarget = (keys: Iterable<string>): CoverageTarget => [...influence.closure(keys)].map((key) => uncertainties.get(key)!);

  /** The sets of unknowns to simulate in every combination for one impact: those that affect it, plus each other unknown in turn. */
  const buildLaneTargets = (lane: string): CoverageTarget[] => {
    const own = buildTarget(influence.of(lane));
    const others = [...uncertainties.values()].filter((uncertainty) => !own.includes(uncertainty));
    return uncertainties.size > MAX_PAIRED_UNKNOWNS || others.length === 0
      ? [own]
      : others.map(({ key }) => buildTarget([...influence.of(lane), key]));
  };
  const pairs = (): CoverageTarget[] => {
    const all = [...uncertainties.values()];
    if (all.length > MAX_PAIRED_UNKNOWNS) return all.map((uncertainty) => [uncertainty]);
    return all.flatMap((one, index) => all.slice(index + 1).map((other) => [one, other]));
  };
  /** The keys of the impacts, keeping only one of those that depend on the same set of unknowns. */
  const distinctLanes = () => uniqueBy(influence.lanes(), (lane) => [...influence.of(lane)].sort().join('\n'));
  const allTargets = () => [...distinctLanes().flatMap(buildLaneTargets), ...pairs()];

  const extremes = runsLeft() >= 2;
  if (extremes)
    yield* simulate([
      { picks: new Map(), bias: 'least' },
      { picks: new Map(), bias: 'most' },
    ]);
  const singleFacts = varyOneFactAtATime(likely.asked);
  const first = Math.max(0, Math.floor(runsLeft() / 2));
  if (shuffle && singleFacts.length > first) usedSeed = seed;
  yield* simulate((usedSeed === undefined ? singleFacts : shuffle!(singleFacts)).slice(0, first).map(toScenario));
  learn();
  for (;;) {
    for (let conflict = influence.conflict(); conflict && runsLeft() > 0; conflict = influence.conflict()) {
      const { lane, one, other } = conflict;
      // Bisects the differences between the two runs to find the unknown that changes the impact.
      const steps = differingUncertainties(one, other, uncertainties);
      let [lastSame, firstDifferent] = [0, steps.length];
      while (firstDifferent - lastSame > 1 && runsLeft() > 0) {
        const half = (lastSame + firstDifferent) >> 1;
        const picks = new Map([
          ...nonDefaultChoices(one, uncertainties),
          ...steps.slice(0, half).map(({ uncertainty, option }) => [uncertainty.key, option] as const),
        ]);
        const [run] = yield* simulate([toScenario(picks)]);
        learn();
        if (influence.isSame(lane, run!, one)) lastSame = half;
        else firstDifferent = half;
      }
      if (firstDifferent - lastSame > 1) break;
      influence.add(lane, steps[lastSame]!.uncertainty.key);
    }
    if (influence.conflict()) break;
    const before = coverage();
    let vectors = buildCoveringArray(allTargets(), before, runsLeft());
    // The scenarios are shuffled with the seed only if covering all combinations needs more runs than are left.
    if (shuffle && vectors.length > 0 && vectors.length === runsLeft()) {
      vectors = buildCoveringArray(allTargets(), before, runsLeft(), shuffle);
      usedSeed = seed;
    }
    if (vectors.length === 0) break;
    yield* simulate(vectors.map(toScenario));
    learn();
  }
  const made = coverage();
  const arePairsCovered =
    uncertainties.size <= MAX_PAIRED_UNKNOWNS && !influence.conflict() && pairs().every((target) => isTargetCovered(target, made));
  const covered = new Map(
    influence.lanes().map((lane) => [lane, arePairsCovered && buildLaneTargets(lane).every((target) => isTargetCovered(target, made))]),
  );
  const dependencies = new Map<string, ReadonlySet<string>>();
  const exhaustive = arePairsCovered && [...covered.values()].every(Boolean);
  return {
    likely,
    runs,
    uncertainties,
    exhaustive,
    factorised: true,
    covers: (lane) => covered.get(lane) ?? false,
    depends: (lane) => dependencies.getOrInsertComputed(lane, () => influence.closure(influence.of(lane))),
    extremes,
    ...(!exhaustive && usedSeed !== undefined && { seed: usedSeed }),
  };
}

/** Scenarios that differ only in unknowns which never arise give the same run, and count as one. */
export const countDistinctRuns = (runs: readonly Run[]): number => new Set(runs.map(({ taken }) => [...taken.values()].join())).size;

/** How many runs bisection and hill climbing may each use in addition to `limit`. */
export const extraRunLimit = (limit: number): number => Math.floor(limit / 4);
