/** The gate's second test: `lint` of the next step on the observed state. */
import { INVALID_COMMAND } from '../../model/mistake-rules.js';
import { buildReport, readInputs } from '../../check.js';
import { decide, harmsAfterPolicy } from '../../engine/decision/decide.js';
import { reachesThreshold } from '../../engine/policy/outcome.js';
import { thresholdsOf, thresholdsUnder } from '../../engine/policy/thresholds.js';
import type { Progress } from '../../model/progress.js';
import {
  earliestSafeTime,
  hasAftereffects,
  likelySafeTime,
  nextStepPlan,
  outlastsWaiting,
  type PastRestart,
  restartsAsSteps,
} from './next-step.js';
import type { Question, StepResult } from './verdict.js';
import { isManifestRule } from '../../engine/judge/manifests/judge.js';
import { whatIf } from '../what-if.js';
import { counts } from '../../model/decision.js';
import type { Finding } from '../../model/finding.js';
import { COMMANDS_FILE } from '../../model/plan.js';
import type { Timeline } from '../../model/timeline.js';
import { parseInput } from '../../input/read/parse.js';
import { simpleCommands, unknownNames } from '../../source/shell.js';
import type { Configuration } from '../../engine/policy/settings.js';
import type { DiscoveredInputs } from '../../input/load/discovered-inputs.js';
import { CommandError, errorWith, severalClusters } from '../../model/command-error.js';
import type { RunOptions } from '../../model/options.js';
import { finalReport } from '../../report/masking/final-report.js';
import { type Ruleset, selectRules } from '../../engine/judge/rule/ruleset.js';
import { endedMaintenanceJobs, readyPods, withStatuses } from './assumed-status.js';
import type { Observation } from './observation.js';
import { declarationsUnder } from '../../engine/policy/declarations.js';
import { besideFile } from '../../source/paths.js';
import { runToCompletion } from '../../engine/simulate/explore/work.js';
import { isAbout } from '../../engine/decision/doubt-scope.js';

/** What stays the same from one poll to the next. */
export interface StepContext {
  readonly question: Question;
  readonly options: RunOptions;
  readonly config: Configuration;
  readonly facts: DiscoveredInputs;
  readonly ruleset: Ruleset;
  readonly progress: Progress;
  /** Asked at each poll, because a gate may wait past midnight. */
  readonly today: () => string;
}

type Outcome = Omit<StepResult, 'safeFrom'>;

/**
 * Throws a CommandError if an input is invalid or a command is not understood; no suppression changes that. `starting` are the ids of
 * pods that are about to be Ready. `previous` saves the search for the safe time, and must be for the same restarts.
 */
export function checkNextStep(
  context: StepContext,
  observed: Observation,
  restarts: readonly PastRestart[],
  starting: readonly string[],
  previous: StepResult | undefined,
): StepResult {
  const own = endedMaintenanceJobs(observed.state);
  const result = simulateStep(context, withStatuses(observed, own), restarts, previous);
  if (starting.length === 0 || !result.blocking.some(isBlockedDrain)) return result;
  // The simulation keeps a pod that is not Ready as it is. A real drain retries until the budget allows the eviction.
  const later = simulateStep(context, withStatuses(observed, [...readyPods(observed.state, starting), ...own]), restarts, previous);
  if (later.blocking.some(isBlockedDrain)) return later;
  const others = result.blocking.filter((finding) => !isBlockedDrain(finding));
  return { ...(others.length > 0 ? { ...result, blocking: others } : later), awaitedPods: starting };
}

const isBlockedDrain = ({ rule }: Finding): boolean => rule === 'outage/drain-blocked';

function simulateStep(
  context: StepContext,
  { parsed: snapshot, state }: Observation,
  restarts: readonly PastRestart[],
  previous: StepResult | undefined,
): StepResult {
  const { question, options, config, facts, ruleset, progress } = context;
  const inventory = [snapshot, ...facts.parsed].map(({ file }) => file);
  const file = besideFile(snapshot.file, COMMANDS_FILE);
  const plan = { ...parseInput({ file, text: nextStepPlan(question.node, question.commands) }), inventory };
  const inputs = { ...facts, parsed: [snapshot, ...facts.parsed, plan] };
  const day = options.today ?? context.today();
  const read = readInputs(
    inputs.parsed,
    { today: day, declarations: declarationsUnder(config, { ...options, today: day }) },
    ruleset.rules,
  );
  if (read.pairs.length > 1) throw severalClusters(read.pairs.map((pair) => pair.inventory.name));
  const rules = selectRules(ruleset, options.only).filter((rule) => !isManifestRule(rule));
  const [pair] = read.pairs;
  const pastAt = (time: number): PastRestart[] =>
    restarts.filter((one) => {
      const node = state.nodes.get(one.node ?? '');
      // A node that is still down is simulated as such.
      return pair && node?.isReady !== false && hasAftereffects(one, time, pair.inventory, node?.isServer === true);
    });

  function outcomeAfter(past: readonly PastRestart[], time: number): Outcome {
    const cluster = pair && { inventory: pair.inventory, rules, today: day, seed: options.seed };
    const depth = { scenarios: 'all', after: restartsAsSteps(past, time), looksBehindBlocks: true } as const;
    const judged = cluster ? [runToCompletion(whatIf(cluster, pair.plan, depth), progress)] : [];
    const checked = buildReport(read, judged, rules);
    const { report, sources, hasPolicyErrors } = finalReport(checked, {
      inputs,
      config,
      ruleset,
      paths: [],
      options: { ...options, inventory, today: day },
      isGenerated: true,
    });
    const errors = report.findings.filter(({ rule, severity }) => rule.startsWith('input/') && severity === 'error');
    if (!pair || hasPolicyErrors || report.invalid || facts.problems.length > 0)
      throw errorWith('the input is invalid', errors, sources.locate);
    const remarks = checked.report.findings.filter((one) => isAboutReading(one) && one.evidence[0].place.file === file);
    if (remarks.some(({ severity }) => severity !== 'info') || judged[0]!.timeline.coverage?.unrecognized.length)
      throw notUnderstood(remarks.map(({ message }) => sources.mask(message)));
    const timeline = report.timelines[0]!;
    const blocking = report.findings.filter((finding) => blocksStep(finding, timeline, context));
    return { report, sources, decision: decide(report, timeline), blocking };
  }

  progress.stage('simulating');
  // Simulating a restart can move pods from where they really are, so it may add harms, but must not remove all.
  const direct = outcomeAfter([], state.time);
  const past = pastAt(state.time);
  const hasError = direct.blocking.some(({ severity }) => severity === 'error');
  const outcome = hasError || past.length === 0 ? direct : outcomeAfter(past, state.time);
  if (direct.blocking.length > 0) {
    const { harms } = decide({ ...direct.report, findings: [...direct.blocking] }, direct.report.timelines[0]!);
    const isFinal = harms.some((harm) => outlastsWaiting(pair!.inventory, harm));
    return { ...(outcome.blocking.length > 0 ? outcome : direct), safeFrom: undefined, isFinal };
  }
  if (outcome.blocking.length === 0) return { ...outcome, safeFrom: undefined };
  const isAsBefore = previous && rulesOf(previous) === rulesOf(outcome) && (previous.safeFrom ?? Number.POSITIVE_INFINITY) > state.time;
  const isSafeAt = (time: number): boolean => outcomeAfter(pastAt(time), time).blocking.length === 0;
  const impacts = outcome.blocking
    .flatMap((one) => one.impacts ?? [])
    .flatMap((index) => outcome.report.timelines[0]?.impacts[index] ?? []);
  const guess = likelySafeTime(state.time, impacts, past);
  return { ...outcome, safeFrom: isAsBefore ? previous.safeFrom : earliestSafeTime(state.time, guess, isSafeAt) };
}

/** A call that its program refuses is simulated as no step, which says nothing about the step that was meant. */
const isAboutReading = ({ rule, missing }: Finding): boolean => rule === INVALID_COMMAND || (rule.startsWith('input/') && !missing);

/** Throws a CommandError for a variable other than NODE, which the simulation could take for the node. */
export function checkCommands(commands: readonly string[]): void {
  if (commands.some((command) => command.trim() === '')) throw new CommandError('--run needs a value: COMMAND');
  const words = commands.flatMap((command) => simpleCommands(command).flatMap((call) => call.words));
  const unknown = words.flatMap(unknownNames).find((name) => name.toLowerCase() !== 'node');
  if (unknown !== undefined) throw notUnderstood(['it has a variable other than $NODE, or a command substitution: pass the value instead']);
}

const notUnderstood = (reasons: readonly string[]): CommandError =>
  new CommandError('--run was not understood, so the next step cannot be checked', reasons.join('\n'));

const rulesOf = ({ blocking }: Outcome): string => blocking.map(({ rule }) => rule).join();

/**
 * A finding blocks if one of its harms counts in the decision. With `--fail-on`, that threshold decides. A configured `failOn` can only
 * add to what blocks: `never` keeps a pipeline green, and must not open the gate.
 */
function blocksStep(finding: Finding, timeline: Timeline, { options, config }: StepContext): boolean {
  const configured = thresholdsOf(finding, thresholdsUnder({ options, config }));
  const thresholds = options.failOn ? configured : configured.filter((threshold) => threshold !== 'error');
  if (reachesThreshold(finding, [timeline], { thresholdsAt: () => thresholds })) return true;
  if (options.failOn) return false;
  return isAbout(timeline, finding) ? harmsAfterPolicy(finding, timeline).some(counts) : finding.severity === 'error';
}
