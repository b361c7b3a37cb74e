/** The last stage of every command: the verdict, and the exit status as a threshold on that verdict. */
import { isOpaque } from '../../model/effects.js';
import type { ReportedFinding } from '../../model/finding.js';
import { plural } from '../../model/list.js';
import { isDerived } from '../../model/mistake.js';
import type { Place } from '../../model/place.js';
import type { Report } from '../../model/report.js';
import type { Timeline } from '../../model/timeline.js';
import { type Verdict, CLEAN, HEADLINES } from '../../model/verdict.js';
import { verdictCodeOf } from '../decision/meaning.js';
import { verdictOfReport, verdictOfPlan } from '../decision/verdict.js';
import type { FailOn } from './settings.js';
import { type ThresholdsAt, thresholdsOf, isAtLeast, LOWERED_RULE, needsCleanVerdict, planFilesOf } from './thresholds.js';

/** Attributes findings and locations to a change. */
export interface Touched {
  /** Whether the change touched the finding's line, or removed the fact that it lacks. */
  readonly finding: (finding: ReportedFinding) => boolean;
  /** Whether the change touched the line. */
  readonly place: (place: Place) => boolean;
}

export interface ExitSettings {
  readonly thresholdsAt: ThresholdsAt;
  /** Whether the doubts about a plan fail the run. An assumed cluster is such a doubt, but no finding. */
  readonly failsOnDoubt?: (planFile: string) => boolean;
  readonly failOnUnknown?: boolean | undefined;
  /** Set if only a change is checked. Missing facts that the change did not introduce then reach no severity. */
  readonly touched?: Touched | undefined;
  /** The report may lack a plan, as that of a shard or of `upgradable` does. */
  readonly needsNoPlan?: boolean;
}

export interface RunOutcome {
  readonly verdict: Verdict;
  readonly status: 0 | 1;
  /** The findings that reach their threshold. Causes count as findings. */
  readonly failing: readonly ReportedFinding[];
  /** Why the status is 1. */
  readonly failure: string | undefined;
}

/** Decides a report whose input is valid. */
export function decideRun(report: Report, settings: ExitSettings): RunOutcome {
  const verdict = verdictOfReport(report);
  const failing = report.findings.filter((finding) => reachesThreshold(finding, report.timelines, settings));
  const failsByVerdict = failing.length > 0 || (verdict.code !== CLEAN && lacksCleanVerdict(report, settings));
  const ofVerdict = `the verdict is ${HEADLINES[verdict.code]}, and the threshold is review-first ${SETTING}`;
  const failure = describeSeverities(failing, settings) ?? (failsByVerdict ? ofVerdict : describeUnknowns(report, settings));
  return { verdict, status: failure === undefined ? 0 : 1, failing, failure };
}

/** Whether one finding fails a run. The searches of `fix` and `waves` ask this for each plan that they try. */
export function reachesThreshold(finding: ReportedFinding, timelines: readonly Timeline[], settings: ExitSettings): boolean {
  if (isDerived(finding)) return false;
  const thresholds = thresholdsOf(finding, settings.thresholdsAt);
  if (needsCleanVerdict(finding, timelines, settings.thresholdsAt) && verdictCodeOf(finding, timelines) !== CLEAN) return true;
  return isIntroduced(finding, settings) && thresholds.some((threshold) => isAtLeast(finding.severity, threshold));
}

const isIntroduced = (finding: ReportedFinding, { touched }: ExitSettings): boolean =>
  !touched || finding.rule !== 'input/unknown' || finding.isRaised === true || touched.finding(finding);

/** A verdict can also rest on a rule that is turned off, or on the lack of a plan. */
function lacksCleanVerdict(report: Report, { thresholdsAt, needsNoPlan, touched }: ExitSettings): boolean {
  const { timelines, scope } = report;
  const isStrict = (file: string): boolean => thresholdsAt(file).includes('review-first');
  if (scope || timelines.length === 0) return !scope && !touched && !needsNoPlan && isStrict('.');
  return timelines.some((timeline) => planFilesOf([timeline]).some(isStrict) && verdictOfPlan(report, timeline).code !== CLEAN);
}

const SETTING = '(--fail-on, failOn)';

/** Undefined unless a finding reaches a threshold on severities. */
function describeSeverities(all: readonly ReportedFinding[], { thresholdsAt }: ExitSettings): string | undefined {
  const reachedBy = (finding: ReportedFinding): FailOn | undefined =>
    thresholdsOf(finding, thresholdsAt).find((threshold) => isAtLeast(finding.severity, threshold));
  const failing = all.filter(reachedBy);
  const [mostSevere] = failing;
  if (!mostSevere) return undefined;
  if (failing.every(({ isRaised }) => isRaised)) return `${plural(failing.length, 'unsettled doubt')} (--fail-on-doubt, failOnDoubt)`;
  const { rule, severity } = mostSevere;
  const count = plural(failing.filter((one) => one.severity === severity).length, severity === 'info' ? 'note' : severity);
  if (rule === LOWERED_RULE) return `${count} under the configuration before this change`;
  return `${count} at or above the threshold, which is ${reachedBy(mostSevere)} here ${SETTING}`;
}

/** Undefined unless an assumed cluster or `--fail-on-unknown` fails the run. */
function describeUnknowns({ findings, summary, timelines }: Report, settings: ExitSettings): string | undefined {
  const { failOnUnknown, failsOnDoubt, touched } = settings;
  const assumed = timelines.filter((timeline) => timeline.assumed);
  if (assumed.some(({ planFile }) => failsOnDoubt?.(planFile))) return 'the cluster is only assumed (--fail-on-doubt, failOnDoubt)';
  if (!failOnUnknown) return undefined;
  const given = 'and --fail-on-unknown was given';
  if (assumed.length > 0) return `the cluster is only assumed, ${given}`;
  const facts = findings.filter((finding) => finding.rule === 'input/unknown' && isIntroduced(finding, settings));
  const rules = summary.rules.unknown;
  if (touched && facts.length > 0) return `${plural(facts.length, 'fact')} made unknown by this change, ${given}`;
  if (!touched && rules > 0) return `${plural(rules, 'rule')} could not be checked because data is missing, ${given}`;
  if (facts.some(({ severity }) => severity === 'warning')) return `an input is incomplete, ${given}`;
  const commands = touched ? opaquePlaces(timelines).filter(touched.place).length : opaqueSteps(timelines);
  return commands > 0 ? `it is unknown what ${plural(commands, 'command')} ${commands === 1 ? 'does' : 'do'}, ${given}` : undefined;
}

/** The number of steps with a command or manifest whose effect is known only from the plan. */
export const opaqueSteps = (timelines: readonly Timeline[]): number =>
  timelines.reduce((sum, { steps }) => sum + new Set(steps.flatMap(({ step }) => (isOpaque(step) ? [step.at.pointer] : []))).size, 0);

/** The locations of those steps. */
export const opaquePlaces = (timelines: readonly Timeline[]): Place[] =>
  timelines.flatMap(({ steps }) => steps.flatMap(({ step }) => (isOpaque(step) ? [step.at] : [])));
