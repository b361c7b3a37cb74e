/** Sorts the findings of a plan by importance, and says which of them an edit may trade for which. `compare.ts` says what is worse. */
import { isAboutStep } from '../../model/coverage.js';
import { decide } from '../../engine/decision/decide.js';
import type { Harm } from '../../model/decision.js';
import { type Finding, isCountedSeparately } from '../../model/finding.js';
import { compareMistakes, isDerived, isMistake, STANDING } from '../../model/mistake.js';
import type { Report } from '../../model/report.js';
import { type Impact, type Timeline, kindAndTarget } from '../../model/timeline.js';
import { compareAmounts, compareByTopic, compareHarms, type Extent, type HarmChanges } from '../compare.js';

/** The size of one rule's findings about one target. */
interface Problem extends Extent {
  readonly topic: string;
  readonly lasts: number;
  /** Seconds of outage, weighted by nodes and failing share; 1 for each finding that predicts no outage. */
  readonly total: number;
}
type Problems = readonly Problem[];

/** `warnings` are predicted impacts and whatever else fails the run. Other warnings are `advice`. */
type Category = 'errors' | 'warnings' | 'advice' | 'suppressedErrors';

export interface Assessment extends Readonly<Record<Category, Problems>> {
  /** For each cluster, the losses of data that the user has not accepted. */
  readonly losses: readonly (readonly Harm[])[];
  /** The findings behind `errors` and `warnings`. */
  readonly problems: readonly Finding[];
  /** The problems that are not merely the cause of another. */
  readonly headlines: readonly Finding[];
  /** The doubts about steps that do not fail the run. An edit can lower their severity, but does not answer them. */
  readonly doubts: readonly Finding[];
  /** The mistakes that `lint` reports, in its order. */
  readonly mistakes: readonly Finding[];
  readonly timelines: readonly Timeline[];
  /** The likely duration, and by how much it exceeds the window, in milliseconds. */
  readonly duration: number;
  readonly overrun: number;
}

/** Stands for an outage without an end. */
const ENDLESS_SECONDS = 1e7;

function extentOf(impact: Impact): Omit<Problem, 'topic'> {
  const { from, to, fraction } = impact.certainty === 'possible' ? impact.worst : impact;
  const seconds = to === null ? ENDLESS_SECONDS : (to - from) / 1000;
  return { lasts: seconds * 1000, total: seconds * fraction * Math.max(1, impact.nodes) };
}

function problemsOf(findings: readonly Finding[], timelines: readonly Timeline[]): Problems {
  const problems = new Map<string, Problem>();
  for (const { rule, cluster, impacts = [], hiddenImpacts = [], evidence, count = 1 } of findings) {
    const add = (target: string, extent: Omit<Problem, 'topic'>): void => {
      const topic = `${cluster} ${rule} ${target}`;
      const { total = 0, lasts = 0 } = problems.get(topic) ?? {};
      problems.set(topic, { topic, total: total + extent.total, lasts: Math.max(lasts, extent.lasts) });
    };
    const timeline = timelines.find((one) => one.cluster === cluster);
    const predicted = impacts.flatMap((index) => timeline?.impacts[index] ?? []);
    for (const impact of predicted) add(impact.target ?? '', extentOf(impact));
    // Edits move steps, so a position in the steps is no stable identity.
    const { file, pointer } = evidence[0].place;
    if (predicted.length === 0)
      add(pointer.includes('/spec/steps') || pointer.startsWith('/#') ? '' : file + pointer, {
        total: count + new Set(hiddenImpacts.map(kindAndTarget)).size,
        lasts: 0,
      });
  }
  return [...problems.values()];
}

/** Whether a warning is worth an edit even if it does not fail the run. */
const isAlwaysFixed = ({ rule, conditions, mistake, attributions }: Finding): boolean =>
  rule.startsWith('outage/') ||
  conditions !== undefined ||
  mistake !== undefined ||
  attributions?.some(({ cause }) => cause !== STANDING) === true;

/** `report` covers one plan. `fails` says whether a finding reaches the threshold of `lint`. */
export function assess({ findings, suppressed, timelines }: Report, fails: (finding: Finding) => boolean): Assessment {
  const isRelevant = ({ rule, plan }: Finding): boolean =>
    rule !== 'input/window' && !rule.startsWith('suppression/') && (plan === undefined || plan === timelines[0]?.plan);
  const isError = ({ severity }: Finding): boolean => severity === 'error';
  const isProblem = (one: Finding): boolean => isError(one) || fails(one) || (one.severity === 'warning' && isAlwaysFixed(one));
  const relevant = findings.filter((finding) => isRelevant(finding) && !isDerived(finding));
  const problems = relevant.filter(isProblem);
  const accepted = suppressed.map(({ finding }) => finding).filter(isRelevant);
  const advice = relevant.filter((one) => one.severity === 'warning' && !isProblem(one));
  const warnings = problems.filter((one) => !isError(one));
  const duration = Math.max(...timelines.map((timeline) => timeline.duration.likely));
  return {
    problems,
    headlines: problems.filter((one) => isCountedSeparately(one, findings)),
    doubts: relevant.filter((one) => isAboutStep(one) && !isProblem(one)),
    mistakes: findings.filter(isMistake).sort(compareMistakes),
    timelines,
    losses: timelines.map((timeline) => decide({ findings, suppressed }, timeline).harms.filter(({ result }) => result === 'data loss')),
    errors: problemsOf(problems.filter(isError), timelines),
    warnings: problemsOf(warnings, timelines),
    advice: problemsOf(advice, timelines),
    suppressedErrors: problemsOf(accepted.filter(isError), timelines),
    duration,
    overrun: Math.max(0, duration - (timelines[0]?.window?.duration ?? duration)),
  };
}

const changesOf = (before: Problems, after: Problems): HarmChanges<Problem> => compareByTopic(before, after, ({ topic }) => topic, 'exact');

const grows = (after: Problems, before: Problems): boolean => changesOf(before, after).added.length > 0;

const hasNew = (after: Problems, before: Problems): boolean => changesOf(after, before).removed.length > 0;

/** The data that only the edited plan loses, as when a drain deletes an emptyDir that a reboot keeps. No gain in availability pays for that. */
export const addedLosses = (after: Assessment, before: Assessment): Harm[] =>
  after.losses.flatMap((losses, index) => compareHarms(losses, before.losses[index] ?? []).removed);

/** Negative if `a` has less impact. */
export const compareSafety = (a: Assessment, b: Assessment): number =>
  compareAmounts(a.errors, b.errors) || compareAmounts(a.warnings, b.warnings);

/** Negative if `a` is safer, or as safe and cheaper. */
export const compareAssessments = (a: Assessment, b: Assessment): number =>
  compareSafety(a, b) || a.overrun - b.overrun || a.advice.length - b.advice.length || a.duration - b.duration;

/** Whether an edit adds or worsens an error, or blocks the plan. New warnings are acceptable only in exchange for errors. */
export function regresses(after: Assessment, before: Assessment): boolean {
  if (grows(after.errors, before.errors) || grows(after.suppressedErrors, before.suppressedErrors)) return true;
  if (after.timelines.some(({ stuck }, index) => stuck && !before.timelines[index]?.stuck)) return true;
  return compareAmounts(after.errors, before.errors) === 0 && hasNew(after.warnings, before.warnings);
}

export const isAsSafe = (after: Assessment, before: Assessment): boolean =>
  !regresses(after, before) && compareSafety(after, before) <= 0 && !hasNew(after.advice, before.advice);

export const improves = (after: Assessment, before: Assessment): boolean =>
  compareSafety(after, before) < 0 ? !regresses(after, before) : isAsSafe(after, before) && after.overrun < before.overrun;

/** Whether some error is gone, whatever took its place. */
export const removesError = (after: Assessment, before: Assessment): boolean => hasNew(before.errors, after.errors);
