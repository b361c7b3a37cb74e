/** Scores the findings of a plan, so that two versions of it can be compared. */
import { type Finding, isCountedSeparately } from '../../model/finding.js';
import type { Report } from '../../model/report.js';
import type { Impact, Timeline } from '../../model/timeline.js';
import { exceeds } from '../compare.js';

/** The size of one rule's findings about one target. */
interface Harm {
  /** Seconds of outage, weighted by nodes and failing share; 1 for each finding that predicts no outage. */
  readonly total: number;
  readonly longest: number;
}
type Harms = ReadonlyMap<string, Harm>;

/** `warnings` are predicted impacts and whatever else fails the run. Other warnings are `advice`. */
type Category = 'errors' | 'warnings' | 'advice' | 'suppressedErrors';

export interface Assessment extends Readonly<Record<Category, Harms>> {
  /** The findings behind `errors` and `warnings`. */
  readonly problems: readonly Finding[];
  /** The problems that are not merely the cause of another. */
  readonly headlines: readonly Finding[];
  readonly timelines: readonly Timeline[];
  /** The likely duration, and by how much it exceeds the window, in milliseconds. */
  readonly duration: number;
  readonly overrun: number;
}

/** Stands for an outage without an end. */
const ENDLESS_SECONDS = 1e7;
const ROUNDING = 1e-6;

function harmOf(impact: Impact): Harm {
  const { from, to, fraction } = impact.certainty === 'possible' ? impact.worst : impact;
  const longest = to === null ? ENDLESS_SECONDS : (to - from) / 1000;
  return { longest, total: longest * fraction * Math.max(1, impact.nodes) };
}

function harmsOf(findings: readonly Finding[], timelines: readonly Timeline[]): Harms {
  const harms = new Map<string, Harm>();
  for (const { rule, cluster, impacts = [], evidence, count = 1 } of findings) {
    const add = (target: string, harm: Harm): void => {
      const key = `${cluster} ${rule} ${target}`;
      const { total = 0, longest = 0 } = harms.get(key) ?? {};
      harms.set(key, { total: total + harm.total, longest: Math.max(longest, harm.longest) });
    };
    const timeline = timelines.find((one) => one.cluster === cluster);
    const predicted = impacts.flatMap((index) => timeline?.impacts[index] ?? []);
    for (const impact of predicted) add(impact.target ?? '', harmOf(impact));
    // Edits move steps, so a position in the steps is no stable identity.
    const { file, pointer } = evidence[0].place;
    if (predicted.length === 0)
      add(pointer.includes('/spec/steps') || pointer.startsWith('/#') ? '' : file + pointer, { total: count, longest: 0 });
  }
  return harms;
}

/** `report` covers one plan. `fails` says whether a finding reaches the threshold of `lint`. */
export function assess({ findings, suppressed, timelines }: Report, fails: (finding: Finding) => boolean): Assessment {
  const isRelevant = ({ rule, plan }: Finding): boolean =>
    rule !== 'input/window' && !rule.startsWith('suppression/') && (plan === undefined || plan === timelines[0]?.plan);
  const isError = ({ severity }: Finding): boolean => severity === 'error';
  const isProblem = (one: Finding): boolean => isError(one) || fails(one) || (one.severity === 'warning' && one.rule.startsWith('outage/'));
  const relevant = findings.filter(isRelevant);
  const problems = relevant.filter(isProblem);
  const accepted = suppressed.map(({ finding }) => finding).filter(isRelevant);
  const advice = relevant.filter((one) => one.severity === 'warning' && !isProblem(one));
  const warnings = problems.filter((one) => !isError(one));
  const duration = Math.max(...timelines.map((timeline) => timeline.duration.likely));
  return {
    problems,
    headlines: problems.filter((one) => isCountedSeparately(one, findings)),
    timelines,
    errors: harmsOf(problems.filter(isError), timelines),
    warnings: harmsOf(warnings, timelines),
    advice: harmsOf(advice, timelines),
    suppressedErrors: harmsOf(accepted.filter(isError), timelines),
    duration,
    overrun: Math.max(0, duration - (timelines[0]?.window?.duration ?? duration)),
  };
}

const totalOf = (harms: Harms): number => [...harms.values()].reduce((sum, { total }) => sum + total, 0);

function compareTotals(a: Harms, b: Harms): number {
  const [first, second] = [totalOf(a), totalOf(b)];
  return a.size - b.size || Number(exceeds(first, second)) - Number(exceeds(second, first));
}

function grows(after: Harms, before: Harms): boolean {
  return [...after].some(([key, { total, longest }]) => {
    const old = before.get(key);
    return !old || total > old.total + ROUNDING || longest > old.longest + ROUNDING;
  });
}

const hasNew = (after: Harms, before: Harms): boolean => [...after.keys()].some((key) => !before.has(key));

/** Negative if `a` has less impact. */
export const compareSafety = (a: Assessment, b: Assessment): number =>
  compareTotals(a.errors, b.errors) || compareTotals(a.warnings, b.warnings);

/** Negative if `a` is safer, or as safe and cheaper. */
export const compareAssessments = (a: Assessment, b: Assessment): number =>
  compareSafety(a, b) || a.overrun - b.overrun || a.advice.size - b.advice.size || a.duration - b.duration;

/** Whether an edit adds or worsens an error, or blocks the plan. New warnings are acceptable only in exchange for errors. */
export function regresses(after: Assessment, before: Assessment): boolean {
  if (grows(after.errors, before.errors) || grows(after.suppressedErrors, before.suppressedErrors)) return true;
  if (after.timelines.some(({ stuck }, index) => stuck && !before.timelines[index]?.stuck)) return true;
  return compareTotals(after.errors, before.errors) === 0 && hasNew(after.warnings, before.warnings);
}

export const isAsSafe = (after: Assessment, before: Assessment): boolean =>
  !regresses(after, before) && compareSafety(after, before) <= 0 && !hasNew(after.advice, before.advice);

export const improves = (after: Assessment, before: Assessment): boolean =>
  compareSafety(after, before) < 0 ? !regresses(after, before) : isAsSafe(after, before) && after.overrun < before.overrun;

/** Whether some error is gone, whatever took its place. */
export const removesError = (after: Assessment, before: Assessment): boolean => hasNew(before.errors, after.errors);
