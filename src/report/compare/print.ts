import type { RuleProblem } from '../../engine/judge/rule/rule.js';
import type { Excuse } from '../../engine/policy/excuses/excuses.js';
import type { Finding } from '../../model/finding.js';
import type { MergeEffect } from '../../model/merge.js';
import type { Report } from '../../model/report.js';
import { escape, inert } from '../../model/escape.js';
import type { VerdictCode } from '../../model/verdict.js';
import type { Sources } from '../reporter.js';
import { acceptanceBlock } from '../sections/acceptances.js';
import type { Difference } from './difference.js';
import { mergeLines, mergeSections } from './merge-summary.js';
import { hasRenderedDiff, isUnjudgedRemark, renderedDiffSummary, renderedDiffText } from './rendered-diff.js';
import { type EditGroups, editGroupsOf, FURTHER_HEADING, furtherLines, isQuestion, QUESTIONS_HEADING } from './edits.js';
import { type Row, rowLines, rowsOf, selectSections } from './rows.js';
import { sentence, subjectOf } from './sentence.js';
import { verdict } from './verdict.js';
import { paint } from '../text/paint.js';

/** The data needed to print one side of a comparison. */
export interface ShownSide {
  readonly report: Report;
  readonly sources: Sources;
  readonly unread: ReadonlyMap<string, string | undefined>;
}

/** The data needed to print a comparison. */
export interface Shown {
  readonly before: ShownSide;
  readonly after: ShownSide;
  /** The verdict on the findings that are new or worse. */
  readonly verdict: VerdictCode;
  /** The exit status, from which every format takes its verdict. */
  readonly status: 0 | 1 | 2;
  /** Custom rules that did not load. */
  readonly ruleProblems: readonly RuleProblem[];
  /** The findings that make the change fail. */
  readonly failing: readonly Finding[];
  /** What the change adds to the ignores, tolerations and declarations. */
  readonly excuses?: readonly Pick<Excuse, 'text' | 'reason' | 'place'>[];
  /** Custom rules and drills that the change edits or removes. */
  readonly rewritten?: readonly string[];
  /** Changed files that may affect a cluster and were not judged, the most critical first. */
  readonly unjudged?: readonly { readonly file: string; readonly reason: string }[];
  /** All that was not judged is known to concern applications. */
  readonly skipsOnlyApplications?: boolean;
  /** What the merge does to each cluster whose manifests change. */
  readonly effects?: readonly MergeEffect[];
  /** All that the change touches was rendered, and changes no cluster. Unless a finding changes, the Markdown is then empty. */
  readonly reachesNoCluster?: boolean;
  /** Prints the rendered diff in the text format too, and lets Markdown fill a whole comment. */
  readonly showDiff?: boolean;
  /** Further sentences for the verdict. */
  readonly remarks: readonly string[];
  /** The size limit for Markdown in characters. Defaults to that of a short comment. */
  readonly room?: number;
}

const COLUMNS = 100;

/** The lines that accept the concerns for which a change fails. */
export const acceptanceText = ({ failing, after }: Shown): string =>
  paint(acceptanceBlock({ ...after.report, findings: failing }, after.sources, COLUMNS), false).trimEnd();

/** A sentence for each excuse that the change adds. */
export function excuseSentences({ excuses = [], after }: Shown): string[] {
  return excuses.map(({ text, reason, place }) => {
    const { file, line } = after.sources.locate(place);
    return `${file}:${line}: this change ${text}${reason === undefined ? '' : `: ${reason}`}`;
  });
}

const isOpenQuestion = ({ word, finding }: Row): boolean => ['new', 'worse', 'open', 'stays'].includes(word) && isQuestion(finding);

/** A sentence for each plan and cluster with its changed findings, and apart from them the questions. */
function findingLines(listed: readonly Difference[], groups: EditGroups, shown: Shown): Record<'findings' | 'questions', string[]> {
  const below = (finding: Finding): string[] => {
    const lines = furtherLines(finding, groups);
    return lines.length === 0 ? [] : [FURTHER_HEADING, ...lines.map((line) => `- ${line}`)].map((line) => `       ${line}`);
  };
  const indented = (rows: readonly Row[]): string[] => rowLines(rows, below).map((line) => `  ${escape(line)}`);
  const sections = listed.map((difference) => ({ difference, rows: rowsOf(difference, shown) }));
  const findings = sections.flatMap(({ difference, rows }) => {
    const own = rows.filter((row) => !isOpenQuestion(row) && !groups.folded.has(row.finding));
    const isCovered = own.length === 0 && rows.length > 0 && (difference.only ?? difference.unread) === undefined;
    return isCovered ? [] : ['', inert(escape(sentence(difference, shown))), ...indented(own)];
  });
  const asked = sections.flatMap(({ difference, rows }) => {
    const subject = subjectOf(difference);
    return rows.filter(isOpenQuestion).map((row) => (subject === '' ? row : { ...row, text: `${row.text} (${subject})` }));
  });
  return { findings, questions: asked.length === 0 ? [] : ['', QUESTIONS_HEADING, ...indented(asked)] };
}

/** A comparison as text: the changed findings, the effect of the merge, the questions, and then the verdict. */
export function differenceText(differences: readonly Difference[], shown: Shown): string {
  const { listed, summarized } = selectSections(differences, shown);
  const { findings, questions } = findingLines(listed, editGroupsOf(differences), shown);
  const effects = mergeSections(shown.effects ?? []).flatMap((section) => ['', ...mergeLines(section).map((line) => inert(escape(line)))]);
  const diff = shown.showDiff ? renderedDiffText(shown) : [];
  const count = hasRenderedDiff(shown) && !shown.showDiff ? [`${renderedDiffSummary(shown)}. Use --show-diff for details.`] : [];
  const ending = [...verdict(differences, shown.showDiff ? shown : withoutUnjudgedRemarks(shown)), ...count];
  const rest = [...summarized.flatMap((one) => ['', one]), '', ...ending].map((one) => inert(escape(one)));
  const entries = acceptanceText(shown);
  const excuses = excuseSentences(shown).map((one) => inert(escape(one)));
  return `${[...excuses, ...diff, ...findings, ...effects, ...questions, ...(entries ? ['', entries] : []), ...rest].join('\n').trimStart()}\n`;
}

/** Beside a rendered diff, what was not judged is only counted. */
const withoutUnjudgedRemarks = (shown: Shown): Shown =>
  hasRenderedDiff(shown) ? { ...shown, remarks: shown.remarks.filter((remark) => !isUnjudgedRemark(remark)) } : shown;
