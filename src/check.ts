import { withoutGuessedPauses } from './advice/hidden-harms/guessed-pauses.js';
import { withCordonedNodes } from './engine/judge/facts/end-state/early-ends.js';
import { withWorstCases } from './engine/judge/findings/unknown-work.js';
import { type Cost, type Judgement, judge } from './engine/judge/judge.js';
import type { World } from './engine/judge/relation.js';
import type { Rule } from './engine/judge/rule/rule.js';
import { alreadyBrokenFindings } from './engine/judge/findings/already-broken.js';
import { withGuessCaveat } from './engine/judge/findings/guessed-outages.js';
import { summarize, orderFindings } from './engine/judge/findings/order.js';
import { openEditor } from './gitops/edits/editor.js';
import type { Finding } from './model/finding.js';
import { lazy } from './model/memoize.js';
import type { Inventory } from './model/inventory.js';
import type { Pair, Plan } from './model/plan.js';
import type { Timeline } from './model/timeline.js';
import type { Parsed } from './input/read/fragment.js';
import { consistencyProblems } from './input/load/validate/consistency.js';
import type { Linted } from './advice/mitigations/rechecked.js';
import { recheckAdvice } from './advice/mitigations/recheck.js';
import { windowProblems } from './input/load/validate/window.js';
import { type Read, read, type ReadOptions } from './input/load/read.js';
import { isSingleDrain, simulateWithPods, type WatchedRun, withoutLongPodList } from './engine/simulate/pods/step-pods.js';
import { type SimulationOptions, withMitigations } from './advice/mitigations/simulate.js';
import { type Diagnosis, diagnose, needsOwnFix } from './advice/mistakes/diagnose.js';
import { withDiagnosis } from './advice/mistakes/findings.js';
import { propertyResults } from './advice/mistakes/properties.js';
import { EXTREME_SCENARIOS, tellingScenarios } from './advice/mistakes/scenarios.js';
import { type Simulation, simulatePlan } from './engine/simulate/simulate.js';
import { checkStepOrder } from './input/load/validate/order.js';
import { runToCompletion, type SimulationTask, withLikelyRun, withRunOptions } from './engine/simulate/explore/work.js';
import type { Source } from './source/source.js';
import { coverageOf } from './input/runbooks/plan/unrecognized.js';
import { resourceRequestsOf } from './engine/judge/rule/requests.js';
import type { Checked } from './engine/judge/checked.js';
import { asNoteUnlessReached } from './engine/decision/doubt-scope.js';
import { gapFindings } from './input/runbooks/plan/gaps.js';
import { withConditions } from './engine/decision/conditions.js';
import { harmsBehindBlock } from './advice/hidden-harms/behind-block.js';
import { findingsOfOtherBranches } from './advice/hidden-harms/other-branches.js';
import { harmsOfOtherPaths } from './advice/hidden-harms/assumed-paths.js';
import { harmfulRecoveries } from './advice/hidden-harms/recoveries.js';
import { isUserFile } from './input/load/discovered-inputs.js';
import { assumedGracefulStops } from './advice/hidden-harms/assumed-graceful.js';

export interface Options extends ReadOptions, SimulationOptions {
  /** Keeps the list of the pods of every step, which by default only a plan with a single drain has. False does not follow the pods at all. */
  readonly pods?: boolean;
  /** With `pods: false`, where an earlier run of the same steps had the pods. Otherwise a rule that asks for them takes one more run. */
  readonly podLocations?: World['podLocations'];
  /** Does not ask what a declared mode or a blocked drain hides. */
  readonly skipsHiddenHarms?: true;
  /** Finds the mistakes and the standing risks. `brief` also skips the search for mitigations if a short report would show none. `of-files` leaves out the built-in drills. */
  readonly diagnoses?: boolean | 'brief' | 'of-files' | undefined;
  /** False skips the second lint of each advised mitigation, so that none is verified. */
  readonly rechecks?: boolean;
  /** A clock in milliseconds: with one, `costs` says how long each rule took. It changes nothing else. */
  readonly clock?: (() => number) | undefined;
  /** Changes a plan before it is simulated, to add its progress so far or a fault. */
  readonly adapt?: (plan: Plan, inventory: Inventory) => Plan;
}

/**
 * Reads, simulates and judges the files. Pure and deterministic, and never throws on user input.
 * `parseInput` makes the files from texts, and `loadRules` the rules.
 */
export const check = (files: readonly Parsed[], rules: readonly Rule[], options: Options = {}): Checked =>
  runToCompletion(checkIncrementally(files, rules, options));

/** The same as a generator of batches of runs, between which the caller may pause. */
export function* checkIncrementally(files: readonly Parsed[], rules: readonly Rule[], options: Options = {}): SimulationTask<Checked> {
  const inputs = readInputs(files, options, rules);
  const judged: JudgedPair[] = [];
  for (const pair of inputs.pairs) judged.push(yield* judgePair(pair, rules, options));
  return buildReport(inputs, judged, rules);
}

/** The first step of `check`: reads the files, and pairs each plan with its inventories. */
export function readInputs(files: readonly Parsed[], options: ReadOptions = {}, rules: readonly Rule[] = []): Read {
  const ruleKinds = resourceRequestsOf(rules);
  const inputs = ruleKinds.length === 0 ? files : files.map((file) => ({ ...file, ruleKinds }));
  return read(inputs, { ...options, openEditor: (inventory, all) => openEditor(inventory, all, rules) });
}

/** What one plan does to one cluster. Plain data: a thread may send it to another. */
export interface JudgedPair {
  readonly plan: Plan;
  readonly timeline: Timeline;
  readonly judged: Judgement;
  readonly diagnosis?: Diagnosis;
}

type Followed = Simulation & Pick<World, 'podLocations'> & { readonly watched: WatchedRun | undefined };
type FollowedPair = JudgedPair & Followed;

/** Applies the rules to a timeline. The findings that no rule file describes complement the outage rules, and come only with those. */
export function judgeTimeline(rules: readonly Rule[], world: World, clock?: () => number): Judgement {
  const judged = judge(rules, world, clock);
  if (!rules.some(({ id }) => id.startsWith('outage/'))) return judged;
  return { ...judged, findings: [...alreadyBrokenFindings(world), ...judged.findings] };
}

/** Whether a rule reports what the simulation predicts, as opposed to a known risk. */
export const reportsHarms = ({ id, for: [first] }: Rule): boolean => id.startsWith('outage/') || first?.relation.name === 'podHarm';

/** Whether a finding of the rule can be a harm that counts. The warnings about known risks are only notes. */
const mayCount = (rule: Rule): boolean => reportsHarms(rule) || (rule.severity !== 'warning' && rule.severity !== 'info');

/** The second step: simulates one plan on one cluster, applies the rules to the result, and verifies the advice. */
export function* judgePair({ plan: written, inventory }: Pair, rules: readonly Rule[], options: Options = {}): SimulationTask<JudgedPair> {
  if (inventory.assumed) return yield* judgeProcedure({ plan: written, inventory }, rules, options);
  const followed = yield* judgeWithoutGuesses({ plan: options.adapt?.(written, inventory) ?? written, inventory }, rules, options);
  const { podLocations: _podLocations, watched: _watched, exploration, ...plain } = followed;
  const pair = { plan: plain.plan, inventory };
  const hidden = options.skipsHiddenHarms ? [] : yield* hiddenHarms(pair, followed, rules, options);
  const { diagnosis, isExplained } = yield* diagnosePair(pair, followed, rules, options);
  const searches = options.changes !== false && !isExplained;
  const result = {
    ...plain,
    timeline: searches ? yield* withMitigations(pair, { timeline: plain.timeline, exploration }) : plain.timeline,
  };
  const hasAdvice = options.rechecks !== false && result.timeline.counterfactuals.some(({ helps }) => helps);
  const timeline = hasAdvice ? yield* verifyAdvice(pair, result, rules, options) : result.timeline;
  return { ...withMoreFindings(result, hidden), timeline, ...(diagnosis && { diagnosis }) };
}

/** Only the mistakes that the text shows. No step is simulated, so the result must never give a verdict. */
export function* judgeText(pair: Pair, options: Options = {}): SimulationTask<JudgedPair> {
  const { plan, inventory } = pair;
  const idle = { plan: { ...plan, steps: [] }, inventory };
  const { timeline, judged } = yield* simulateAndJudge(idle, [], { ...options, scenarios: [], pods: false, answers: false });
  const written = { timeline, findings: checkStepOrder(plan, inventory) };
  return { plan, timeline, judged, diagnosis: yield* diagnose(pair, written, undefined) };
}

/** Without a cluster, the mistakes come from the text. One run of each path shows the harms that any cluster has. */
function* judgeProcedure(pair: Pair, rules: readonly Rule[], options: Options): SimulationTask<JudgedPair> {
  const oneRun: Options = { ...options, scenarios: [], pods: false, answers: false };
  const followed = yield* simulateAndJudge(pair, rules, oneRun);
  const { diagnosis } = yield* diagnosePair(pair, followed, rules, options);
  const { plan, timeline, judged } = followed;
  const result = { plan, timeline, judged, ...(diagnosis && { diagnosis }) };
  if (options.skipsHiddenHarms || !rules.some(reportsHarms)) return result;
  const ofOtherPaths = yield* harmsOfOtherPaths(pair, asLinted(result), function* (changed) {
    return asLinted(yield* judgeVariation(changed, rules, oneRun));
  });
  return withMoreFindings(result, ofOtherPaths);
}

/**
 * The findings of custom rules keep their own headings and fixes. `isExplained`: a short report would show no mitigation.
 * The variations are judged by the rules that report harms, and by those that have found something in the plan.
 */
function* diagnosePair(
  pair: Pair,
  { timeline, judged, exploration, watched }: FollowedPair,
  rules: readonly Rule[],
  options: Options,
): SimulationTask<{ readonly diagnosis?: Diagnosis; readonly isExplained: boolean }> {
  const isWanted = options.diagnoses === 'of-files' ? isUserFile(pair.plan.at.file) : options.diagnoses;
  if (!isWanted || !rules.some(reportsHarms)) return { isExplained: false };
  const { inventory } = pair;
  const custom = new Set(rules.filter(({ source }) => source).map(({ id }) => id));
  const builtIn = judged.findings.filter(({ rule }) => !custom.has(rule));
  const written = { timeline, findings: [...builtIn, ...checkStepOrder(pair.plan, inventory)] };
  const reported = new Set(written.findings.flatMap(({ rule, severity }) => (severity === 'info' ? [] : rule)));
  const isRelevant = (rule: Rule): boolean => reportsHarms(rule) || reported.has(rule.id) || rule.id === 'plan/gate-never-holds';
  const relevant = rules.filter((rule) => !custom.has(rule.id) && isRelevant(rule));
  function* lint(plan: Plan, scenarios: Options['scenarios']): SimulationTask<Linted> {
    const ownOptions = { ...options, scenarios, podLocations: undefined, answers: false };
    const work = simulateAndJudge({ plan, inventory }, relevant, ownOptions, plan === pair.plan ? watched : undefined);
    const result = yield* withRunOptions(work, { purpose: 'mistakes' });
    return { timeline: result.timeline, findings: [...result.judged.findings, ...checkStepOrder(plan, inventory)] };
  }
  const scenarios = lazy(() => tellingScenarios(exploration, timeline.impacts));
  const diagnosis = yield* diagnose(pair, written, {
    variation: (plan) => lint(plan, scenarios()),
    other: (plan) => lint(plan, exploration.screened === undefined ? EXTREME_SCENARIOS : []),
  });
  const needsFix = (finding: Finding): boolean => needsOwnFix(finding, written, diagnosis);
  return { diagnosis, isExplained: options.diagnoses === 'brief' && !written.findings.some(needsFix) };
}

export const withMoreFindings = <T extends JudgedPair>(result: T, more: readonly Finding[]): T => ({
  ...result,
  judged: { ...result.judged, findings: [...result.judged.findings, ...more] },
});

const asLinted = ({ timeline, judged }: JudgedPair): Linted => ({ timeline, findings: judged.findings });

/** Judges a variation of a plan or cluster by the rules that can count. */
const judgeVariation = (
  pair: Pair,
  rules: readonly Rule[],
  options: Options,
  podLocations?: World['podLocations'],
): SimulationTask<JudgedPair> =>
  withRunOptions(simulateAndJudge(pair, rules.filter(mayCount), { ...options, podLocations, answers: false }), {
    purpose: 'verification',
  });

function* judgeWithoutGuesses({ plan, inventory }: Pair, rules: readonly Rule[], options: Options): SimulationTask<FollowedPair> {
  const result = yield* simulateAndJudge({ plan, inventory }, rules, options);
  const hurried = yield* withoutGuessedPauses(plan, result.judged.findings, function* (changed) {
    const { judged } = yield* judgeVariation({ plan: changed, inventory }, rules.filter(reportsHarms), {
      ...options,
      runs: 1,
      pods: false,
    });
    return judged.findings;
  });
  return hurried ? yield* simulateAndJudge({ plan: hurried, inventory }, rules, { ...options, podLocations: undefined }) : result;
}

function verifyAdvice(pair: Pair, result: JudgedPair, rules: readonly Rule[], options: Options): SimulationTask<Timeline> {
  const linted = ({ plan, inventory }: Pair, judged: JudgedPair): Linted =>
    asLinted(withMoreFindings(judged, withWorstCases(consistencyProblems(plan, inventory, options.today), [{ plan, inventory }])));
  return recheckAdvice(pair, linted(pair, result), function* (changed) {
    return linted(changed, yield* judgeVariation(changed, rules, options));
  });
}

/** The harms that follow once the blocked drains of a result proceed. */
export const findingsBehindBlock = (inventory: Inventory, result: JudgedPair, rules: readonly Rule[]): Finding[] =>
  harmsBehindBlock(
    { plan: result.plan, inventory },
    asLinted(result),
    (plan, timeline) => judge(rules.filter(reportsHarms), { inventory, plan, timeline }).findings,
  );

/** What the plan as written does not show, because it declares a graceful stop, a drain is blocked, every step succeeds, or a condition has other branches. */
function* hiddenHarms(pair: Pair, result: FollowedPair, rules: readonly Rule[], options: Options): SimulationTask<Finding[]> {
  if (!rules.some(reportsHarms)) return [];
  const assumed = yield* assumedGracefulStops(pair, asLinted(result), function* (changed, isSample, runs = options.runs) {
    // Following the pods again would simulate all workloads, which a sample is meant to save.
    const locations = isSample ? result.podLocations : undefined;
    return asLinted(yield* judgeVariation(changed, rules, { ...options, runs, pods: false }, locations));
  });
  const afterFailures = yield* harmfulRecoveries(pair, asLinted(result), function* (changed) {
    return asLinted(yield* judgeVariation(changed, rules.filter(reportsHarms), options));
  });
  const ofBranches = yield* findingsOfOtherBranches(pair, asLinted(result), function* (changed, share) {
    const work = judgeWithoutGuesses(changed, rules, { ...options, share, podLocations: undefined, answers: false });
    return asLinted(yield* withRunOptions(work, { purpose: 'verification' }));
  });
  return [...assumed, ...findingsBehindBlock(pair.inventory, result, rules), ...afterFailures, ...ofBranches];
}

/** Simulates all scenarios, and follows the pods in the likely one, unless that run is `known`. */
function* simulateWithCoverage({ plan, inventory }: Pair, options: Options, known?: WatchedRun): SimulationTask<Followed> {
  const work = simulatePlan(inventory, plan, options);
  const isShown = (steps: Timeline['steps']): boolean => options.pods ?? isSingleDrain(steps);
  const watched = options.pods === false ? undefined : (known ?? simulateWithPods(inventory, plan, undefined, isShown));
  const { timeline: simulated, exploration } = yield* watched ? withLikelyRun(work, { plan, inventory }, watched.run) : work;
  const timeline = { ...simulated, coverage: coverageOf(plan, simulated.steps), ...(watched && { pods: watched.pods }) };
  return { timeline, exploration, watched, podLocations: watched?.locations ?? options.podLocations };
}

function* simulateAndJudge(
  { plan, inventory }: Pair,
  rules: readonly Rule[],
  options: Options,
  known?: WatchedRun,
): SimulationTask<FollowedPair> {
  const { pods, today, clock } = options;
  const { timeline, exploration, podLocations, watched } = yield* simulateWithCoverage({ plan, inventory }, options, known);
  const judged = judgeTimeline(rules, { inventory, plan, timeline, podLocations, ...(today !== undefined && { today }) }, clock);
  const findings = judged.findings.map((finding) => withConditions(finding, timeline));
  // A plan that is blocked indefinitely has no duration to compare with its window.
  const overruns = timeline.stuck && timeline.stuck.certainty !== 'possible' ? [] : windowProblems(plan, timeline.duration);
  const about = { plan: plan.name, cluster: inventory.name };
  const ofPlan = [...overruns, ...gapFindings(timeline.steps)].map((finding) => ({ ...finding, ...about }));
  return {
    plan,
    exploration,
    podLocations,
    watched,
    timeline: withCordonedNodes({ inventory, plan, timeline: pods ? timeline : withoutLongPodList(timeline) }),
    judged: { ...judged, findings: [...ofPlan, ...findings] },
  };
}

/** The last step: one report for all pairs, in their order. */
export function buildReport(
  { pairs, inventories, findings, sources, invalid, readings }: Read,
  results: readonly JudgedPair[],
  rules: readonly Rule[],
): Checked {
  const guesses = findings.filter(({ guess }) => guess);
  const judged = results.map((pair) => withRunbookCoverage(pair, readings, guesses));
  const timelines = judged.map(({ timeline }) => timeline);
  // If no step was simulated, no rule counts as checked.
  const simulatedNothing = judged.every(({ timeline }) => timeline.steps.length === 0);
  const unknown = judged.reduce((most, pair) => Math.max(most, pair.judged.unknown), 0);
  const all = [...withWorstCases(findings, pairs), ...judged.flatMap((pair) => pair.judged.findings)];
  let scoped = all.map((finding) => asNoteUnlessReached(finding, timelines));
  for (const { diagnosis, timeline } of results)
    if (diagnosis?.attributed.length || diagnosis?.mistakes.length)
      scoped = withDiagnosis(scoped, diagnosis, { plan: timeline.plan, cluster: timeline.cluster });
  const ordered = orderFindings(scoped, timelines);
  const withProperties = (timeline: Timeline, index: number): Timeline => {
    const { plan, diagnosis } = results[index]!;
    const pair = { plan, inventory: pairs[index]!.inventory };
    const properties = diagnosis?.unproved && propertyResults(pair, diagnosis.unproved, diagnosis.mistakes, ordered);
    return properties ? { ...timeline, properties } : timeline;
  };
  return {
    report: {
      version: 1,
      findings: ordered,
      suppressed: [],
      timelines: timelines.map(withProperties),
      believed: inventories.map(({ name, believed }) => ({ cluster: name, beliefs: believed })),
      summary: { ...summarize(ordered), suppressed: 0, rules: { decided: simulatedNothing ? 0 : rules.length - unknown, unknown } },
      invalid,
    },
    sources: withRuleSources(sources, rules, ordered),
    readings,
    simulated: results.map(({ plan, diagnosis }, i) => ({
      plan,
      inventory: pairs[i]!.inventory,
      written: pairs[i]!.plan,
      repairs: diagnosis?.mistakes ?? [],
    })),
    costs: totalCosts(judged.flatMap((pair) => pair.judged.costs)),
  };
}

/** Adds how a runbook was read to the coverage of its timeline, and to the outages that rest on a guess. */
function withRunbookCoverage(
  { plan, timeline, judged }: JudgedPair,
  readings: Read['readings'],
  allGuesses: readonly Finding[],
): JudgedPair {
  const reading = readings.find(({ file, cluster }) => file === plan.at.file && cluster === timeline.cluster);
  const guesses = allGuesses.filter((guess) => guess.plan === plan.name && guess.cluster === timeline.cluster);
  if (!timeline.coverage || (!reading && guesses.length === 0)) return { plan, timeline, judged };
  const places = guesses.map(({ evidence }) => evidence[0].place);
  return {
    plan,
    timeline: { ...timeline, coverage: { ...timeline.coverage, guesses: places, ...(reading && { lines: reading.lines }) } },
    judged: { ...judged, findings: judged.findings.map((finding) => withGuessCaveat(finding, guesses)) },
  };
}

/** Adds the sources of custom rules that findings point into. */
function withRuleSources(
  sources: ReadonlyMap<string, Source>,
  rules: readonly Rule[],
  findings: readonly Finding[],
): ReadonlyMap<string, Source> {
  const failedFiles = new Set(findings.filter(({ rule }) => rule === 'input/rule').map(({ evidence }) => evidence[0].place.file));
  const ruleSources = rules.flatMap(({ source }) => (source && failedFiles.has(source.file) ? [[source.file, source] as const] : []));
  return ruleSources.length === 0 ? sources : new Map([...sources, ...ruleSources]);
}

/** Sums the costs by rule. */
function totalCosts(costs: readonly Cost[]): readonly Cost[] {
  const sums = new Map<string, Cost>();
  for (const { rule, steps, ms } of costs) {
    const sum = sums.get(rule);
    sums.set(rule, { rule, steps: steps + (sum?.steps ?? 0), ...(ms !== undefined && { ms: ms + (sum?.ms ?? 0) }) });
  }
  return [...sums.values()];
}
