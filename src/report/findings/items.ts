/** What is open in one plan: its mistakes, other harms, questions and standing risks. The review, the editor and `concise` list these. */
import { type Consequence, harmsWithCause } from '../../engine/decision/consequences.js';
import { meaningOf } from '../../engine/decision/meaning.js';
import { type ReportedFinding, SEVERITY_RANK, type Severity, worstSeverity } from '../../model/finding.js';
import { openAttributions, STANDING } from '../../model/mistake.js';
import type { Place } from '../../model/place.js';
import type { Report } from '../../model/report.js';
import type { Timeline } from '../../model/timeline.js';
import type { Sources } from '../reporter.js';
import { arrange, type Cause, isAdvice } from './arrangement.js';
import { belongs, type Group } from './grouping.js';
import { type OpenQuestion, openQuestions } from './open-questions.js';

interface Common {
  readonly severity: Severity;
  readonly findings: readonly ReportedFinding[];
  /** The places that lead to it, the most direct first. */
  readonly places: readonly Place[];
}

export type OpenItem<Risk = Consequence> = Common &
  (
    | { readonly kind: 'mistake'; readonly cause: Cause }
    | { readonly kind: 'harm' | 'advice' }
    | { readonly kind: 'question'; readonly question: OpenQuestion }
    | { readonly kind: 'standing'; readonly risks: readonly Risk[] }
  );

/** The places that lead to a finding: its evidence, the causes of its outages, and its steps. */
export function placesBehind({ evidence, impacts = [], steps = [] }: ReportedFinding, timeline: Timeline | undefined): Place[] {
  const causes = impacts.flatMap((index) => timeline?.impacts[index]?.cause ?? []);
  const ids = new Set(steps);
  const own = (timeline?.steps ?? []).filter(({ step }) => ids.has(step.id)).map(({ step }) => step.at);
  return [...[...evidence, ...causes].map(({ place }) => place), ...own];
}

export interface LineEffect {
  readonly finding: ReportedFinding;
  /** Precedes its message. */
  readonly lead: string;
}

/** The findings that are told at the lines behind them, with the accepted ones. */
export function effectsIn({ findings, suppressed }: Report): LineEffect[] {
  const accepted = 'Accepted: ';
  const reported = findings.filter(({ severity, tolerated }) => severity !== 'info' || tolerated);
  return [
    ...reported.map((finding) => ({ finding, lead: finding.severity === 'info' ? accepted : '' })),
    ...suppressed.map(({ finding }) => ({ finding, lead: accepted })),
  ];
}

const isOnlyStanding = (finding: ReportedFinding): boolean =>
  openAttributions(finding).length > 0 && openAttributions(finding).every(({ cause }) => cause === STANDING);

export const isOnlyAdvice = (item: OpenItem): boolean => item.kind === 'advice' || (item.kind === 'mistake' && isAdvice(item.cause));

/** Within a severity, the kinds keep the order of the report. A doubt that is a note still keeps the plan from passing. */
export const itemRank = (item: OpenItem): number =>
  isOnlyAdvice(item) ? 0 : Math.max(SEVERITY_RANK[item.severity], SEVERITY_RANK.warning);

const common = (findings: readonly ReportedFinding[], places: readonly Place[]): Common => ({
  severity: worstSeverity(findings),
  findings,
  places,
});

function standingItems(report: Report, timeline: Timeline): OpenItem[] {
  const own = report.findings.filter((finding) => finding.attributions && belongs(finding, timeline));
  const risks = harmsWithCause(STANDING, own, timeline);
  const findings = [...new Set(risks.map(({ finding }) => finding))];
  return risks.length > 0 ? [{ ...common(findings, placesBehind(findings[0]!, timeline)), kind: 'standing', risks }] : [];
}

/** The worst first. The report must have readable names. */
export function openItems(report: Report, group: Group, sources: Sources): OpenItem[] {
  const { timeline } = group;
  const { causes, entries } = arrange(report, group);
  const mistakes = causes
    .filter(({ finding }) => !finding.mistake!.isQuestion)
    .map((cause): OpenItem => {
      const { original, finding } = cause;
      return { ...common([original], [original.mistake!.place]), severity: finding.severity, kind: 'mistake', cause };
    });
  const questions = openQuestions(report, group, sources).map(
    (question): OpenItem => ({ ...common(question.findings, [question.findings[0]!.evidence[0].place]), kind: 'question', question }),
  );
  const asked = new Set(questions.flatMap(({ findings }) => findings));
  const others = entries
    .map(({ finding }) => finding)
    .filter((finding) => (finding.severity !== 'info' || finding.doubtId !== undefined) && !asked.has(finding) && !isOnlyStanding(finding))
    .map((finding): OpenItem => {
      const kind = finding.severity !== 'error' && meaningOf(finding) === 'advice' ? 'advice' : 'harm';
      return { ...common([finding], placesBehind(finding, timeline)), kind };
    });
  const standing = timeline ? standingItems(report, timeline) : [];
  return [...mistakes, ...others, ...questions, ...standing].sort((a, b) => itemRank(b) - itemRank(a));
}
