/** What is open in a runbook: its mistakes, other harms, questions and standing risks, the worst first. */
import { type Consequence, harmsWithCause } from '../../engine/decision/consequences.js';
import { decide } from '../../engine/decision/decide.js';
import type { Harm } from '../../model/decision.js';
import { definedFields } from '../../model/values.js';
import { meaningOf } from '../../engine/decision/meaning.js';
import { type ReportedFinding, SEVERITY_RANK, type Severity, worstSeverity } from '../../model/finding.js';
import { cached, memoize } from '../../model/memoize.js';
import { openAttributions, STANDING } from '../../model/mistake.js';
import type { Place } from '../../model/place.js';
import type { LineReading } from '../../model/reading.js';
import type { Report } from '../../model/report.js';
import type { Timeline } from '../../model/timeline.js';
import { arrange, type Cause, isAdvice } from '../../report/findings/arrangement.js';
import { belongs, groupsOf } from '../../report/findings/grouping.js';
import { type OpenQuestion, openQuestions } from '../../report/findings/open-questions.js';
import { withReadableNames } from '../../report/findings/readable-names.js';
import type { Subject } from '../subject.js';

export interface Position {
  readonly file: string;
  readonly line: number;
}

interface Common {
  /** It stays the same while lines move. */
  readonly key: string;
  readonly severity: Severity;
  /** With readable names. */
  readonly findings: readonly ReportedFinding[];
  /** Absent if no line of the runbook is to blame. */
  readonly at: Position | undefined;
}

export type Item = Common &
  (
    | { readonly kind: 'mistake'; readonly cause: Cause }
    | { readonly kind: 'harm' | 'advice' }
    | { readonly kind: 'question'; readonly question: OpenQuestion }
    | { readonly kind: 'standing'; readonly risks: readonly StandingRisk[] }
  );

export interface StandingRisk extends Consequence {
  readonly key: string;
}

export const STANDING_ITEM = 'standing risks';

export interface Runbook {
  readonly file: string;
  readonly lines: readonly LineReading[];
  /** Absent while the runbook is invalid. */
  readonly timeline?: Timeline;
}

const runbooksOf = memoize(({ report, readings, runbooks: [file] }: Subject): (Runbook | undefined)[] => {
  if (report.timelines.length === 0) return file === undefined ? [] : [{ file, lines: readings[0]?.lines ?? [] }];
  return report.timelines.map(
    (timeline) => timeline.coverage?.lines && { file: timeline.planFile, lines: timeline.coverage.lines, timeline },
  );
});

/** Undefined if the selected plan is no runbook. */
export const runbookOf = (subject: Subject, timeline: number): Runbook | undefined =>
  runbooksOf(subject)[subject.report.timelines.length === 0 ? 0 : timeline];

/** The finding of the report for one that has readable names. */
export const originalOf = ({ report }: Subject, finding: ReportedFinding): ReportedFinding =>
  report.findings[withReadableNames(report).findings.indexOf(finding)]!;

const nameOf = ({ report, names }: Subject, finding: ReportedFinding): string =>
  names[withReadableNames(report).findings.indexOf(finding)] ?? '';

/** The places that lead to a finding: its evidence, the causes of its outages, and its steps. */
export function placesBehind({ evidence, impacts = [], steps = [] }: ReportedFinding, timeline: Timeline | undefined): Place[] {
  const causes = impacts.flatMap((index) => timeline?.impacts[index]?.cause ?? []);
  const own = (timeline?.steps ?? []).filter(({ step }) => steps.includes(step.id)).map(({ step }) => step.at);
  return [...[...evidence, ...causes].map(({ place }) => place), ...own];
}

function standingRisks(subject: Subject, report: Report, timeline: Timeline): StandingRisk[] {
  const own = report.findings.filter((finding) => finding.attributions && belongs(finding, timeline));
  const keyOf = ({ finding, harm }: Consequence): string => (harm ? `${harm.kind} ${harm.target}` : nameOf(subject, finding));
  // Only the harms of a decision say what would tolerate them.
  const { harms } = decide(report, timeline);
  const decided = ({ harm }: Consequence): Harm | undefined =>
    harm && (harms.find(({ kind, target }) => kind === harm.kind && target === harm.target) ?? harm);
  return harmsWithCause(STANDING, own, timeline).map((risk) => ({ ...risk, ...definedFields({ harm: decided(risk) }), key: keyOf(risk) }));
}

const isOnlyStanding = (finding: ReportedFinding): boolean =>
  openAttributions(finding).length > 0 && openAttributions(finding).every(({ cause }) => cause === STANDING);

export const isOnlyAdvice = (item: Item): boolean => item.kind === 'advice' || (item.kind === 'mistake' && isAdvice(item.cause));

/** Within a severity, the kinds keep the order of the report. A doubt that is a note still keeps the plan from passing. */
const rankOf = (item: Item): number => (isOnlyAdvice(item) ? 0 : Math.max(SEVERITY_RANK[item.severity], SEVERITY_RANK.warning));

function itemsIn(subject: Subject, index: number): Item[] {
  const { sources } = subject;
  const report = withReadableNames(subject.report);
  const timeline = report.timelines[index];
  const group = groupsOf(report).find((one) => one.timeline === timeline);
  const runbook = runbookOf(subject, index);
  if (!runbook || !group) return [];
  const files = new Set([runbook, ...runbook.lines].map(({ file }) => file));
  function positionOf(places: readonly Place[]): Position | undefined {
    const place = places.find(({ file }) => files.has(file));
    return place && { file: place.file, line: sources.locate(place).line };
  }
  const common = (findings: readonly ReportedFinding[], places: readonly Place[]): Common => ({
    key: nameOf(subject, findings[0]!),
    severity: worstSeverity(findings),
    findings,
    at: positionOf(places),
  });
  const { causes, entries } = arrange(report, group);
  const mistakes = causes
    .filter(({ finding }) => !finding.mistake!.isQuestion)
    .map((cause): Item => {
      const { original, finding } = cause;
      return { ...common([original], [original.mistake!.place]), severity: finding.severity, kind: 'mistake', cause };
    });
  const questions = openQuestions(report, group, sources).map(
    (question): Item => ({ ...common(question.findings, [question.findings[0]!.evidence[0].place]), kind: 'question', question }),
  );
  const asked = new Set(questions.flatMap(({ findings }) => findings));
  const others = entries
    .map(({ finding }) => finding)
    .filter((finding) => (finding.severity !== 'info' || finding.doubtId !== undefined) && !asked.has(finding) && !isOnlyStanding(finding))
    .map((finding): Item => {
      const kind = finding.severity !== 'error' && meaningOf(finding) === 'advice' ? 'advice' : 'harm';
      return { ...common([finding], placesBehind(finding, timeline)), kind };
    });
  const risks = timeline ? standingRisks(subject, report, timeline) : [];
  const findings = [...new Set(risks.map(({ finding }) => finding))];
  const standing = (): Item => ({ ...common(findings, placesBehind(findings[0]!, timeline)), key: STANDING_ITEM, kind: 'standing', risks });
  return [...mistakes, ...others, ...questions, ...(risks.length > 0 ? [standing()] : [])].sort((a, b) => rankOf(b) - rankOf(a));
}

const known = memoize((_: Subject) => new Map<number, readonly Item[]>());

export const itemsOfRunbook = (subject: Subject, timeline: number): readonly Item[] =>
  cached(known(subject), timeline, () => itemsIn(subject, timeline));
