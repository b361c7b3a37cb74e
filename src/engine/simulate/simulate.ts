import { isSimulatedGate } from '../../kubernetes/addons/recovery.js';
import type { Inventory } from '../../model/inventory.js';
import { isOnlyFailures, type Plan } from '../../model/plan.js';
import type { Impact, Lane, Timeline, TimelineStep } from '../../model/timeline.js';
import { definedFields } from '../../model/values.js';
import { siteOf } from '../../kubernetes/procedure/site.js';
import { impactsByLane, impactsInTimeOrder } from './results/aggregate.js';
import { earlyEndsOf } from './results/early-ends.js';
import { interruptionsOf } from './results/interruptions.js';
import { withOutOfService } from './results/out-of-service.js';
import { analyzeWhatIf } from './results/what-if/what-if.js';
import { collectAssumptions } from './results/assumptions.js';
import type { Population } from './nodes/population.js';
import { countDistinctRuns, type Exploration, explore, type ExploreOptions } from './explore/explore.js';
import { searchAroundWorst } from './explore/local-search.js';
import { leafExecutions, executionsOf } from './plan/executions.js';
import { analyzeSensitivity } from './results/sensitivity.js';
import { describeAppliedDefaults, describePremises } from './results/premises.js';
import { describeVariedFacts } from './results/varied-facts.js';
import { LIKELY_SCENARIO, type Scenario } from './engine/choices.js';
import type { Run } from './engine/run.js';
import { isWorthScreening, screenScenarios } from './explore/screening.js';
import { type BisectedExploration, bisectTimeRanges } from './explore/bisect.js';
import { withConnectedClients } from './results/connected-clients.js';
import { withAudience } from './results/audiences.js';
import { withAffectedNames } from './results/affected-names.js';
import type { SimulationTask } from './explore/work.js';
import { buildPopulation } from './nodes/build-population.js';
import { plural } from '../../model/list.js';

/**
 * The default limits of an exploration: runs, and step executions in all runs together. An ordinary plan should be explored exhaustively:
 * two replaced pods of unknown node and address, on three control-plane nodes whose etcd may rejoin late, take 248 runs.
 */
const MAX_RUNS = 256;
const MAX_EXECUTIONS = 4000;
const MIN_RUNS = 6;

/** Longer plans get fewer runs. */
function defaultRunLimit(inventory: Inventory, plan: Plan, share: number): number {
  const executions = Math.max(1, leafExecutions(executionsOf(inventory, plan)).length);
  return Math.max(MIN_RUNS, Math.floor(share * Math.min(MAX_RUNS, MAX_EXECUTIONS / executions)));
}

export interface SimulationOptions {
  /** The most scenarios to simulate. The report states what this leaves out. */
  readonly runs?: number | undefined;
  /** The part of the default limit of runs that this plan gets, if it is one of many alike. */
  readonly share?: number | undefined;
  /** Chooses the sample if not all scenarios are simulated. */
  readonly seed?: number | undefined;
  /** Simulates only the likely scenario and these. */
  readonly scenarios?: readonly Scenario[] | undefined;
  /** Also computes what `simulate` prints: one more fault, safe waits, where to stop. This takes many more runs. */
  readonly answers?: boolean | undefined;
}

/** A timeline without mitigations, and the runs that it summarizes. */
export interface Simulation {
  readonly timeline: Timeline;
  readonly exploration: Exploration;
}

/**
 * Simulates a plan: its steps, the impacts and their causes, the unknowns that matter, and how much was explored. Pure and
 * deterministic. The work grows with the steps, API servers, node classes and moved pods.
 */
export function* simulatePlan(
  inventory: Inventory,
  plan: Plan,
  { runs: maxRuns, answers, seed, scenarios, share = 1 }: SimulationOptions = {},
): SimulationTask<Simulation> {
  const population = buildPopulation(inventory, plan);
  // Bisecting durations and searching around the worst case may each add a quarter, and an explicit limit includes them.
  const limit = maxRuns === undefined ? defaultRunLimit(inventory, plan, share) : Math.max(1, Math.floor((maxRuns * 2) / 3));
  const screened =
    maxRuns === undefined && !scenarios && isWorthScreening(population, plan)
      ? yield* screenScenarios(searchScenarios(inventory, plan, limit, { seed, always: 'factorised' }), inventory, plan, limit)
      : undefined;
  const exploration =
    screened ?? (yield* scenarios ? replayScenarios(inventory, plan, scenarios) : searchScenarios(inventory, plan, limit, { seed }));
  const { likely, runs } = exploration;
  const byLane = impactsByLane(exploration, population.total);
  // Evicting the pods of a failed node is how the cluster recovers.
  const isRecovery = ({ kind }: Impact): boolean => kind === 'pod-eviction' && isOnlyFailures(plan);
  const impacts = withAffectedNames(inventory, impactsInTimeOrder(byLane)).map((impact) =>
    isRecovery(impact) ? { ...impact, covered: true } : withAudience(inventory, impact),
  );
  const ends = runs.map((run) => run.end);
  const assignments = new Set(runs.map((run) => choicesKey(exploration, run, 'fact'))).size * Math.max(1, likely.shares.size);
  const timings = new Set(runs.map((run) => choicesKey(exploration, run, 'timing'))).size;
  const earlyEnds = yield* earlyEndsOf({ inventory, plan }, exploration);
  const timeline: Timeline = {
    plan: plan.name,
    cluster: inventory.name,
    clusterFiles: inventory.files,
    ...(inventory.assumed && { assumed: inventory.assumed }),
    planFile: plan.at.file,
    ...(plan.defaults && { defaults: plan.defaults }),
    nodes: population.total,
    ...commonProxyMode(inventory),
    site: siteOf(inventory, plan),
    steps: withOutOfService(withConnectedClients(likely.steps, runs), runs).map((step) => withSimulatedChecks(inventory, step)),
    duration: { least: Math.min(...ends, exploration.shortest ?? likely.end), likely: likely.end, most: Math.max(...ends) },
    ...(plan.window && {
      window: definedFields({ start: plan.window.start, duration: plan.window.duration, zone: plan.window.zone }),
    }),
    lanes: lanesOf(likely.shares, population),
    impacts,
    ...(likely.initial.length > 0 && { initialOutages: initialOutagesOf(exploration) }),
    counterfactuals: [],
    written: {},
    pivots: analyzeSensitivity(exploration, population.total, byLane, inventory),
    assumptions: [...collectAssumptions(inventory, plan, population, exploration), ...describeAppliedDefaults(inventory, plan)],
    premises: describePremises(inventory, population),
    varied: describeVariedFacts(exploration, backendsKnown(population)),
    ...(answers && { answers: yield* analyzeWhatIf(inventory, plan, population, exploration, impacts) }),
    scope: {
      assignments,
      timings,
      exhaustive: exploration.exhaustive,
      runs: countDistinctRuns(runs),
      unknowns: exploration.uncertainties.size,
      ...(exploration.screened !== undefined && { screened: exploration.screened }),
      ...(exploration.ranges > 0 &&
        runs.length > 1 &&
        exploration.extremes !== false && { ranges: { count: exploration.ranges, turned: exploration.turned } }),
      ...(exploration.factorised && { factorised: true as const }),
      ...(!exploration.exhaustive && { bound: describeCoverage(exploration) }),
      ...(exploration.seed !== undefined && { seed: exploration.seed }),
    },
    ...definedFields({ fullest: likely.busiestApiServer, etcdMembers: likely.members }),
    ...interruptionsOf(exploration),
    ...(earlyEnds.length > 0 && { earlyEnds }),
  };
  return { timeline, exploration };
}

function* searchScenarios(inventory: Inventory, plan: Plan, limit: number, options: ExploreOptions): SimulationTask<BisectedExploration> {
  const explored = yield* bisectTimeRanges(yield* explore(inventory, plan, limit, options), inventory, plan, limit);
  return yield* searchAroundWorst(explored, inventory, plan, limit);
}

function* replayScenarios(inventory: Inventory, plan: Plan, scenarios: readonly Scenario[]): SimulationTask<BisectedExploration> {
  const runs = yield [...new Set([LIKELY_SCENARIO, ...scenarios])].map((scenario) => ({ inventory, plan, scenario }));
  const uncertainties = new Map(runs.flatMap(({ asked }) => asked.map((one) => [one.key, one] as const)));
  const unexplored = { exhaustive: false, factorised: false, covers: () => false, depends: () => undefined, ranges: 0, turned: false };
  return { likely: runs[0]!, runs, uncertainties, ...unexplored };
}

function withSimulatedChecks(inventory: Inventory, entry: TimelineStep): TimelineStep {
  const commands = entry.step.gates.flatMap((gate) => (typeof gate === 'object' && isSimulatedGate(inventory, gate) ? gate.command : []));
  return commands.length === 0 ? entry : { ...entry, simulatedChecks: commands };
}

/** The kube-proxy mode, if all nodes have the same. */
function commonProxyMode({ nodes }: Inventory): Pick<Timeline, 'kubeProxyMode'> {
  const mode = nodes[0]?.kubeProxyMode;
  return mode !== undefined && nodes.every(({ kubeProxyMode }) => kubeProxyMode === mode) ? { kubeProxyMode: mode } : {};
}

const initialOutagesOf = ({ likely, runs }: Exploration): NonNullable<Timeline['initialOutages']> =>
  likely.initial.map(({ kind, fraction, causes }) => ({
    kind,
    fraction,
    cause: causes,
    certainty: runs.every(({ initial }) => initial.some((other) => other.kind === kind)) ? 'certain' : 'likely',
  }));

/** Describes which scenarios a non-exhaustive exploration covered. */
function describeCoverage({ runs, uncertainties, extremes, seed, screened }: Exploration): string {
  const count = countDistinctRuns(runs);
  if (screened !== undefined)
    return `${count} runs over ${uncertainties.size} unknowns with all workloads, selected from ${screened} runs with a sample of the workloads`;
  const covered = [
    'the likely scenario',
    ...(extremes ? ['minimum and maximum durations'] : []),
    ...(runs.length > (extremes ? 3 : 1) ? ['sampled combinations and variations of the worst'] : []),
  ];
  const chosen = seed === undefined ? '' : `, chosen with seed ${seed}`;
  return `${plural(count, 'run')} over ${uncertainties.size} unknowns: ${covered.join(', ')}${covered.length === 1 ? ' alone' : ''}${chosen}`;
}

/** A key for the options that a run chose for one kind of uncertainty. */
function choicesKey({ uncertainties }: Exploration, { taken }: Run, kind: 'fact' | 'timing'): string {
  return [...taken]
    .filter(([key, option]) => uncertainties.get(key)?.kind === kind && uncertainties.get(key)?.likely !== option)
    .map(([key, option]) => `${key}=${option}`)
    .sort()
    .join(' ');
}

const backendsKnown = ({ classes }: Population): boolean => classes.every(({ kubeProxyBackend }) => kubeProxyBackend !== undefined);

/** One lane for each API server that kube-proxies are connected to at the start. */
function lanesOf(shares: ReadonlyMap<string, number>, population: Population): Lane[] {
  return [...shares].map(([backend, nodes]) => ({
    class: { kubeProxyBackend: backend },
    label: backend,
    nodes,
    exact: backendsKnown(population),
  }));
}
