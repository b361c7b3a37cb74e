/** The last stage of every command: the verdict, and the exit status as a threshold on that verdict. */
import { isOpaque } from '../../model/effects.js';
import { type ReportedFinding, UNJUDGED, worstSeverity } from '../../model/finding.js';
import { plural } from '../../model/list.js';
import { isDerived } from '../../model/mistake.js';
import type { Place } from '../../model/place.js';
import { lacksCluster, type Report } from '../../model/report.js';
import type { Timeline } from '../../model/timeline.js';
import { type Verdict, CLEAN, HEADLINES } from '../../model/verdict.js';
import { timelinesOf } from '../decision/doubt-scope.js';
import { verdictCodeOf } from '../decision/meaning.js';
import { hasUnreportedConcern, verdictOfReport, verdictOfPlan } from '../decision/verdict.js';
import { isManifestRule } from './rule-settings.js';
import { DEFAULT_THRESHOLD, type FailOn } from './settings.js';
import { type ThresholdsAt, thresholdsOf, isAtLeast, LOWERED_RULE, planFilesOf, thresholdsWithPlans } from './thresholds.js';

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
  /** Set if manifests are checked: the timelines that are judged as plans. By default, only their doubts fail. */
  readonly plans?: readonly Timeline[] | undefined;
  /** The findings that an edited plan had before the change too. They reach no severity. */
  readonly unresolved?: ReadonlySet<ReportedFinding>;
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
  const plans = settings.plans ?? (report.scope ? [] : undefined);
  const failing = report.findings.filter((finding) => reachesThreshold(finding, report.timelines, { ...settings, plans }));
  const failsByVerdict = failing.length > 0 || (verdict.code !== CLEAN && lacksCleanVerdict(report, settings));
  const ofVerdict = describeVerdict(verdict, failing);
  const failure = describeSeverities(failing, settings) ?? (failsByVerdict ? ofVerdict : describeUnknowns(report, settings));
  return { verdict, status: failure === undefined ? 0 : 1, failing, failure };
}

/** Whether a run that fails has status 1 although a plan lacks its cluster. A threshold that is set keeps status 2 for less than an error. */
export const failsWithoutCluster = (verdict: Verdict, failing: readonly ReportedFinding[], thresholdsAt: ThresholdsAt): boolean =>
  verdict.code === 'do-not-start' || failing.some((finding) => thresholdsOf(finding, thresholdsAt).includes(DEFAULT_THRESHOLD));

/** Such a run has exit status 2. */
export const lacksVerdict = (report: Report, { verdict, status, failing }: RunOutcome, thresholdsAt: ThresholdsAt): boolean =>
  lacksCluster(report) && !(status === 1 && failsWithoutCluster(verdict, failing, thresholdsAt));

/** Whether one finding fails a run. The searches of `fix` and `waves` ask this for each plan that they try. */
export function reachesThreshold(finding: ReportedFinding, timelines: readonly Timeline[], settings: ExitSettings): boolean {
  if (isDerived(finding)) return false;
  const isSevere = thresholdsOf(finding, settings.thresholdsAt).some((threshold) => isAtLeast(finding.severity, threshold));
  return (isSevere && isIntroduced(finding, settings)) || failsByItsVerdict(finding, timelines, settings);
}

function failsByItsVerdict(finding: ReportedFinding, timelines: readonly Timeline[], { thresholdsAt, plans }: ExitSettings): boolean {
  const thresholds = thresholdsWithPlans(finding, timelines, thresholdsAt);
  const isOpen = (): boolean => verdictCodeOf(finding, timelines) !== CLEAN;
  if (thresholds.includes('review-first') && isOpen()) return true;
  if (!thresholds.includes(DEFAULT_THRESHOLD)) return false;
  return finding.severity === 'error' || (isOpen() && !isDoubtAboutManifests(finding, plans));
}

/** Most edits of a repository concern applications, which are not simulated, so these doubts pass by default. */
function isDoubtAboutManifests(finding: ReportedFinding, plans: ExitSettings['plans']): boolean {
  if (!finding.doubt) return false;
  if (finding.plan === undefined && (finding.rule === UNJUDGED || isManifestRule(finding.rule))) return true;
  return plans !== undefined && timelinesOf(finding, plans).length === 0;
}

function isIntroduced(finding: ReportedFinding, { touched, unresolved }: ExitSettings): boolean {
  if (unresolved?.has(finding)) return false;
  return !touched || finding.rule !== 'input/unknown' || finding.isRaised === true || touched.finding(finding);
}

/** A verdict can also rest on a rule that is turned off, or on the lack of a plan. */
function lacksCleanVerdict(report: Report, { thresholdsAt, needsNoPlan, touched }: ExitSettings): boolean {
  const { timelines, scope } = report;
  if (scope || timelines.length === 0) return !scope && !touched && !needsNoPlan && thresholdsAt('.').includes('review-first');
  return timelines.some((timeline) => {
    const thresholds = planFilesOf([timeline]).flatMap((file) => thresholdsAt(file));
    if (thresholds.includes('review-first')) return verdictOfPlan(report, timeline).code !== CLEAN;
    return thresholds.includes(DEFAULT_THRESHOLD) && hasUnreportedConcern(report, timeline);
  });
}

function describeVerdict({ code }: Verdict, failing: readonly ReportedFinding[]): string {
  if (code !== 'no-verdict') return `the verdict is ${HEADLINES[code]}: remove or accept each mistake, harm and doubt`;
  return failing.length > 0 ? 'a mistake, harm or doubt is open' : `there is no verdict, and the threshold is review-first ${SETTING}`;
}

const SETTING = '(--fail-on, failOn)';

/** Undefined unless a finding reaches a threshold on severities. */
function describeSeverities(all: readonly ReportedFinding[], { thresholdsAt }: ExitSettings): string | undefined {
  const reachedBy = (finding: ReportedFinding): FailOn | undefined =>
    thresholdsOf(finding, thresholdsAt).find((threshold) => isAtLeast(finding.severity, threshold));
  const failing = all.filter(reachedBy);
  const mostSevere = failing.find(({ severity }) => severity === worstSeverity(failing));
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
