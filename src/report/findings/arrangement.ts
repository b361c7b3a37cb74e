/** The four kinds of item in a report: mistakes with their harms, other findings, standing risks and questions. Every format groups so. */
import { type Consequence, consequencesOf, distinctHarms, harmsWithCause } from '../../engine/decision/consequences.js';
import { ALWAYS, harmsOf } from '../../engine/decision/harms.js';
import { meaningOf } from '../../engine/decision/meaning.js';
import { offsetsOf } from '../../input/read/explain/problem.js';
import { groupBy, uniqueBy } from '../../model/collections.js';
import { type Finding, isMoreSevere, SEVERITY_RANK } from '../../model/finding.js';
import { memoize, memoizePerKey } from '../../model/memoize.js';
import { isConsequence, openAttributions, STANDING } from '../../model/mistake.js';
import type { Report } from '../../model/report.js';
import type { Timeline } from '../../model/timeline.js';
import { entriesOf } from './category.js';
import { belongs, type Group, isInputError, isUnreadText, type ReportEntry } from './grouping.js';

/** A mistake, or a question on which a harm depends. */
export interface Cause {
  /** It has the severity of its worst consequence. */
  readonly finding: Finding;
  readonly original: Finding;
  readonly consequences: readonly Consequence[];
  /** The same mistake at further lines. */
  readonly repeats: readonly Finding[];
  /** The entries that it stands for. */
  readonly entries: readonly ReportEntry[];
}

export interface Arrangement {
  /** The worst first. */
  readonly causes: readonly Cause[];
  /** A cause is the worst item, apart from standing risks and questions. Otherwise the worst of `entries` opens the report. */
  readonly isLedByCause: boolean;
  readonly entries: readonly ReportEntry[];
  readonly standing: readonly Consequence[];
  /** The entries that `standing` stands for. */
  readonly standingEntries: readonly ReportEntry[];
  /** The findings of each text that is asked about. */
  readonly questions: readonly (readonly Finding[])[];
}

/** A doubt about a line of the plan. A note that states an assumption asks nothing. */
const isQuestion = (finding: Finding): boolean =>
  finding.guess !== undefined ||
  isUnreadText(finding) ||
  (finding.rule === 'input/plan' && finding.doubt !== undefined && finding.severity !== 'info');

/** The fields of a runbook's step share its text. */
const textOf = ({ evidence: [{ place }] }: Finding): string => `${place.file} ${offsetsOf(place)?.start ?? place.pointer}`;

const diagnosedIn = memoize(({ findings }: Report) => findings.filter(({ mistake, attributions }) => mistake ?? attributions));

function openTargets(finding: Finding, timeline: Timeline): string[] {
  const severity = finding.attributions?.[0]?.severity ?? finding.severity;
  const targets = harmsOf(finding, severity, timeline, ALWAYS).flatMap(({ kind, target }) => (kind === 'rule' ? [] : target));
  return targets.length === 0 ? [''] : targets.filter((target) => !finding.tolerated?.some((one) => one.target === target));
}

const kindOf = ({ rule, mistake }: Finding): string =>
  mistake!.isQuestion ? mistake!.key : `${rule} ${mistake!.fault} ${mistake!.repair}`;

function causeOf(same: readonly Finding[], own: readonly Finding[], timeline: Timeline): Omit<Cause, 'entries'> {
  const original = same[0]!;
  const lines = uniqueBy(same, ({ mistake }) => mistake!.key);
  const all = distinctHarms(lines.flatMap((one) => consequencesOf(one, own, timeline)));
  // A rule about the end of the plan says again what the mistake says.
  const told = all.filter(({ finding, severity }) => severity === 'error' || meaningOf(finding) !== 'advice');
  const severity = [...same, ...all].map((one) => one.severity).reduce((worst, one) => (isMoreSevere(one, worst) ? one : worst));
  return { finding: { ...original, severity }, original, consequences: told, repeats: lines.slice(1) };
}

/** Whether a mistake breaks nothing by itself. */
export const isAdvice = ({ finding, consequences }: Omit<Cause, 'entries'>): boolean =>
  consequences.length === 0 && meaningOf(finding) === 'advice';

function compareCauses(a: Omit<Cause, 'entries'>, b: Omit<Cause, 'entries'>): number {
  return (
    Number(a.finding.mistake!.isQuestion ?? false) - Number(b.finding.mistake!.isQuestion ?? false) ||
    SEVERITY_RANK[b.finding.severity] - SEVERITY_RANK[a.finding.severity] ||
    Number(isAdvice(a)) - Number(isAdvice(b)) ||
    a.finding.mistake!.rank - b.finding.mistake!.rank
  );
}

/** Whether the report is about its mistakes, and so short. */
export const isAboutMistakes = ({ isLedByCause, causes }: Arrangement): boolean => isLedByCause && !causes.every(isAdvice);

export const arrange = memoizePerKey((report: Report, group: Group): Arrangement => {
  const { timeline } = group;
  const all = entriesOf(group);
  const own = timeline ? diagnosedIn(report).filter((finding) => report.timelines.length === 1 || belongs(finding, timeline)) : [];
  const marked = own.filter(({ mistake, severity }) => mistake && severity !== 'info');
  const found = [
    ...groupBy(
      marked.toSorted((a, b) => a.mistake!.rank - b.mistake!.rank),
      kindOf,
    ).values(),
  ]
    .map((same) => causeOf(same, own, timeline!))
    .sort(compareCauses);
  const keys = marked.map(({ mistake }) => mistake!.key);

  function isExplained(finding: Finding): boolean {
    // Without a mistake, an error that refuses the plan is explained in full.
    const isListed = !found.every(isAdvice) || finding.severity !== 'error';
    const causes = openAttributions(finding).filter(
      ({ cause, isPartial }) => !isPartial && (cause === STANDING ? isListed : keys.includes(cause)),
    );
    return causes.length > 0 && openTargets(finding, timeline!).every((target) => causes.some((one) => one.target === target));
  }

  const similarTo = (finding: Finding): Finding[] =>
    finding.similar ? report.findings.filter(({ sameCauseAs }) => report.findings[sameCauseAs ?? -1] === finding) : [];
  const isFolded = ({ finding }: ReportEntry): boolean =>
    finding.attributions !== undefined && [finding, ...similarTo(finding)].every(isExplained);
  const rest = all.filter(({ finding }) => !marked.includes(finding));
  const folded = rest.filter(isFolded);
  const firstCauseOf = ({ finding }: ReportEntry): Finding | undefined =>
    found.find(({ original, repeats }) => [original, ...repeats].some((cause) => isConsequence(finding, cause)))?.original;
  const shown = rest.filter((entry) => !folded.includes(entry));
  const apart = own.filter((finding) => !shown.some((entry) => entry.finding === finding || similarTo(entry.finding).includes(finding)));
  const questions = shown.filter(({ finding }) => isQuestion(finding));
  const entries = shown.filter((entry) => !questions.includes(entry));
  const isRefused = entries.some(({ finding }) => finding.severity === 'error' && !finding.doubt && !finding.isRaised);
  const hasInputError = entries.some(({ finding }) => isInputError(finding) && !finding.doubt);
  return {
    isLedByCause: found.length > 0 && !hasInputError && (!isRefused || found.some(({ finding }) => finding.severity === 'error')),
    causes: found.map((cause) => ({ ...cause, entries: folded.filter((entry) => firstCauseOf(entry) === cause.original) })),
    entries,
    standing: timeline ? harmsWithCause(STANDING, apart, timeline) : [],
    standingEntries: folded.filter((entry) => !firstCauseOf(entry)),
    questions: [
      ...groupBy(
        questions.map(({ finding }) => finding),
        textOf,
      ).values(),
    ],
  };
});
