/** What an editor shows in the text of a plan: each open item at its line, with its harms and its quick fixes. */
import type { Change } from '../../advice/repair/change.js';
import type { Consequence } from '../../engine/decision/consequences.js';
import { isUserFile } from '../../input/load/discovered-inputs.js';
import { uniqueBy } from '../../model/collections.js';
import { escape } from '../../model/escape.js';
import type { ReportedFinding, Severity } from '../../model/finding.js';
import { plural } from '../../model/list.js';
import type { Masked } from '../../model/masked.js';
import type { Place } from '../../model/place.js';
import type { Report } from '../../model/report.js';
import type { Location } from '../../source/source.js';
import type { Cause } from '../findings/arrangement.js';
import { during, withCount } from '../findings/description.js';
import { type Group, groupsOf } from '../findings/grouping.js';
import { type OpenItem, openItems } from '../findings/items.js';
import type { OpenQuestion } from '../findings/open-questions.js';
import { withReadableNames } from '../findings/readable-names.js';
import type { Sources } from '../reporter.js';
import { capitalized, describeCause } from '../sections/mistakes.js';
import { answerFixes, type QuickFix, repairFixes, rowFixes, typoFixes } from './quick-fixes.js';
import type { RowEntry } from '../../model/command-row.js';

export interface Related {
  readonly location: Location;
  readonly message: string;
}

/** Plain data: a thread may send it to another. */
export interface Annotation {
  readonly kind: OpenItem['kind'];
  readonly rule: string;
  readonly severity: Severity;
  /** Within one line of the plan, or of a file that it includes. */
  readonly location: Location;
  /** Its first line stands alone. */
  readonly message: string;
  readonly related: readonly Related[];
  readonly fixes: readonly QuickFix[];
}

/** One linted file. */
export interface LintedDocument {
  readonly file: string;
  /** The file, and those that it includes. */
  readonly ownFiles: ReadonlySet<string>;
  readonly report: Masked<Report>;
  readonly sources: Sources;
  /** The edit that repairs a mistake. It has the real text, because it goes back into the user's file. */
  readonly changesOf: (mistake: ReportedFinding) => readonly Change[];
  /** The edit that adds a row to `commands`. Undefined if the configuration cannot be edited. */
  readonly changeOfRow: (row: RowEntry) => Change | undefined;
}

/** An annotation before it has its location. */
interface Draft extends Omit<Annotation, 'kind' | 'location' | 'message' | 'related'> {
  readonly places: readonly Place[];
  readonly title: string;
  readonly advice: readonly string[];
  readonly related: readonly { readonly place: Place; readonly message: string }[];
}

export const startOfFile = (file: string): Location => ({ file, line: 1, column: 1, endLine: 1, endColumn: 1 });

const harmsOf = (consequences: readonly Consequence[], lead = ''): Draft['related'] =>
  consequences.map(({ finding, text }) => ({ place: finding.evidence[0].place, message: capitalized(lead + text) }));

/** The same mistake at a further line has its own repair. */
function ofMistake(cause: Cause, { changesOf }: LintedDocument): Draft[] {
  return [cause.original, ...cause.repeats].map((finding) => {
    const { title, advice } = describeCause({ ...cause, finding, repeats: [] });
    const { rule, severity } = cause.finding;
    const related = harmsOf(cause.consequences);
    return { rule, severity, places: [finding.mistake!.place], title, advice, related, fixes: repairFixes(finding, changesOf) };
  });
}

/** One question can be about several lines, each with its own answers. */
function ofQuestion(
  { findings, question, fix, cause, lines }: OpenQuestion,
  { severity, places }: OpenItem,
  document: LintedDocument,
): Draft[] {
  const lead = cause?.finding.mistake!.isAboutReboot ? 'if it does, ' : 'if it does not, ';
  const common = {
    rule: findings[0]!.rule,
    severity: cause?.finding.severity ?? severity,
    title: question,
    advice: fix === undefined ? [] : [capitalized(fix)],
    related: harmsOf(cause?.consequences ?? [], lead),
  };
  if (lines.length === 0) return [{ ...common, places, fixes: [] }];
  return lines.map((line) => ({ ...common, places: [line.place], fixes: [...answerFixes(line), ...rowFixes(line, document.changeOfRow)] }));
}

function ofFinding({ severity, places, findings }: OpenItem, { sources }: LintedDocument): Draft {
  const finding = findings[0]!;
  const { rule, evidence, remediation } = finding;
  const related = evidence.map(({ place, label }) => ({ place, message: label }));
  const advice = remediation === undefined ? [] : [`Fix: ${remediation.trim().replaceAll(/\s+/g, ' ')}`];
  return { rule, severity, places, title: withCount(finding), advice, related, fixes: typoFixes(finding, sources) };
}

function ofStandingRisks(risks: readonly Consequence[], { severity, places, findings }: OpenItem): Draft {
  const title = `any drain of these nodes has ${plural(risks.length, 'standing risk')}`;
  const advice = ['Fix or tolerate them for all plans with premortem review.'];
  return { rule: findings[0]!.rule, severity, places, title, advice, related: harmsOf(risks), fixes: [] };
}

function draftsOf(item: OpenItem, document: LintedDocument): Draft[] {
  switch (item.kind) {
    case 'mistake':
      return ofMistake(item.cause, document);
    case 'question':
      return ofQuestion(item.question, item, document);
    case 'standing':
      return [ofStandingRisks(item.risks, item)];
    case 'harm':
    case 'advice':
      return [ofFinding(item, document)];
  }
}

/** A task or a loop is marked at its first line. */
function firstLineOf(place: Place, sources: Sources): Location {
  const { file, line, column, endLine, endColumn } = sources.locate(place);
  const lineEnd = Math.max(column, (sources.line(file, line) ?? '').length + 1);
  return { file, line, column, endLine: line, endColumn: endLine === line ? endColumn : lineEnd };
}

/** What no line of the plan is to blame for, such as an invalid snapshot, stands at its start and points to the other file. */
function annotationOf(item: OpenItem, { places, title, advice, related, ...draft }: Draft, document: LintedDocument): Annotation {
  const { file, ownFiles, report, sources } = document;
  const own = places.find((place) => ownFiles.has(place.file));
  const location = own ? firstLineOf(own, sources) : startOfFile(file);
  const headline = capitalized(title) + during(item.findings[0]!, report.timelines);
  const told = related.filter(({ place, message }) => message !== '' || !ownFiles.has(place.file));
  return {
    ...draft,
    kind: item.kind,
    location,
    message: [headline, ...advice].map(escape).join('\n'),
    related: told.map(({ place, message }) => ({
      location: isUserFile(place.file) ? firstLineOf(place, sources) : location,
      message: escape(message || headline),
    })),
  };
}

/** The groups of a file's own plans, and of the input. The configuration may add drills. */
export const groupsOfFile = (report: Report, file: string): Group[] =>
  groupsOf(report).filter(({ timeline }) => (timeline?.planFile ?? file) === file);

export const isSyntaxError = ({ rule }: Annotation): boolean => rule === 'input/syntax';

export const annotationKey = ({ rule, location: { file, line, column }, message }: Annotation): string =>
  `${rule} ${line}:${column}:${file} ${message}`;

/** The worst first. All else is unreliable while the text has a syntax error, so that one then stands alone. */
export function annotationsOf(document: LintedDocument): Annotation[] {
  const report = withReadableNames(document.report);
  const items = groupsOfFile(report, document.file).flatMap((group) => openItems(report, group, document.sources));
  const all = items.flatMap((item) => draftsOf(item, document).map((draft) => annotationOf(item, draft, document)));
  const syntaxError = all.find(isSyntaxError);
  return syntaxError ? [syntaxError] : uniqueBy(all, annotationKey);
}
