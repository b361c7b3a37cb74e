/** A comparison as the comment of a pull request. */
import { plural } from '../../model/list.js';
import type { MergeEffect } from '../../model/merge.js';
import { fenced, inline, inlineHtml } from '../text/markdown.js';
import { fitToLimit, type Piece } from '../text/size-limit.js';
import { causeLists } from './causes.js';
import { QUESTIONS_HEADING } from './edits.js';
import type { Difference } from './difference.js';
import { mergeOverview } from './merge-overview.js';
import { mergeHeading, type MergeSection, mergeSections } from './merge-summary.js';
import { acceptanceText, type Shown, excuseSentences } from './print.js';
import { isUnjudgedRemark, NOT_JUDGED, renderedDiffPieces } from './rendered-diff.js';
import { rowLines, rowsOf, selectSections } from './rows.js';
import { sentence } from './sentence.js';
import { acceptedWords, counted, coverageAfter, headline, propertiesAfter, regressionsOf, isKnown, unreadWords } from './verdict.js';

/** A collapsed block. Its summary is plain text, and its pieces are Markdown. */
interface Fold {
  readonly summary: string;
  readonly pieces: readonly Piece[];
}

/** In characters. A GitHub comment may have 65,536. */
const SHORT_COMMENT = 15_000;
const FULL_COMMENT = 60_000;
/** What is shown before a reader opens any block. */
const CAUSES_ROOM = 2500;
const EFFECT_ROOM = 2500;
const REMARKS_ROOM = 600;
const MAX_SECTIONS_IN_VIEW = 2;
const MAX_SENTENCE_LENGTH = 300;
const MAX_ROW_LENGTH = 500;
/** The limits for a shortened list. */
const SHORT_ROWS = 5;
const SHORT_LENGTH = 160;

/**
 * The verdict, the harms, the effect of the merge, the questions and the limits, and then the rest in collapsed blocks, with user text escaped. The comment is empty if the change
 * passes, reaches no cluster and changes no finding.
 */
export function differenceMarkdown(differences: readonly Difference[], shown: Shown): string {
  const { before, after, effects = [], unjudged = [] } = shown;
  const findings = findingPieces(differences, shown);
  const unread = unreadWords(before.unread, after.unread);
  const excuses = excuseSentences(shown);
  if (shown.status === 0 && shown.reachesNoCluster && findings.length + unread.length + excuses.length === 0) return '';
  const counts = counted(differences, shown);
  const remarks = [
    ...unread,
    ...shown.remarks.filter((remark) => !isUnjudgedRemark(remark)),
    ...coverageAfter(after.report),
    ...propertiesAfter(differences, after.report),
    ...(findings.length === 0 ? [counts] : []),
  ].map((remark) => inline(remark, MAX_ROW_LENGTH));
  const inView = remarks.filter((_, index) => remarks.slice(0, index).join(' ').length < REMARKS_ROOM);
  const effect = effectOf(effects);
  const causes = causeLists(differences, shown, CAUSES_ROOM);
  const opening = [
    '<!-- premortem diff -->',
    `### ${inline(headline(differences, shown), MAX_SENTENCE_LENGTH)}`,
    excuseList(excuses),
    causes.harms,
    effect.inView,
    causes.questions && `**${QUESTIONS_HEADING}**\n\n${causes.questions}`,
    inView.join(' '),
  ].filter((part) => part !== '');
  const entries = acceptanceText(shown);
  const notJudged = shown.remarks.filter(isUnjudgedRemark).map((remark) => inline(remark.slice(NOT_JUDGED.length), MAX_ROW_LENGTH));
  const diff = renderedDiffPieces(shown);
  const folds: Fold[] = [
    { summary: 'More remarks', pieces: remarks.slice(inView.length).map(paragraph) },
    {
      summary: 'How to accept these risks',
      pieces: entries ? [{ rank: 0, full: fenced(entries, 10_000), short: fenced(entries, 2000) }] : [],
    },
    { summary: mergeHeading(effects), pieces: effect.folded },
    { summary: `Findings: ${counts}`, pieces: findings },
    { summary: `${NOT_JUDGED}${plural(unjudged.length, 'change')}`, pieces: notJudged.map(paragraph) },
    { summary: `Rendered diff: ${plural(diff.length, 'object')}`, pieces: diff },
  ];
  const room = (shown.room ?? (shown.showDiff ? FULL_COMMENT : SHORT_COMMENT)) - opening.join('\n\n').length;
  return `${[...opening, ...foldsWithin(folds, room)].join('\n\n')}\n`;
}

const EXCUSES_ROOM = 6000;

function excuseList(sentences: readonly string[]): string {
  if (sentences.length === 0) return '';
  const pieces = sentences.map((text) => ({
    rank: 0,
    full: `- ${inline(text, MAX_ROW_LENGTH)}`,
    short: `- ${inline(text, SHORT_LENGTH)}`,
  }));
  const { text, dropped } = fitToLimit(pieces, EXCUSES_ROOM);
  const more = dropped > 0 ? `\n- and ${dropped} more, which \`premortem diff\` prints` : '';
  return `**Review ${plural(sentences.length, 'new exception')}:**\n\n${text.replaceAll('\n\n', '\n')}${more}`;
}

const paragraph = (full: string): Piece => ({ rank: 0, full });

/** Enough for the tags of a block, and its note on what was left out. */
const FRAME_LENGTH = 200;

/** Each block may take half of the room that is left, and the last one all of it. */
function foldsWithin(folds: readonly Fold[], room: number): string[] {
  const filled = folds.filter(({ pieces }) => pieces.length > 0);
  const summaries = filled.map(({ summary }) => inlineHtml(summary, MAX_SENTENCE_LENGTH));
  let left = room - summaries.join('').length - filled.length * FRAME_LENGTH;
  return filled.map(({ pieces }, index) => {
    const { text, shortened, dropped } = fitToLimit(pieces, index === filled.length - 1 ? left : left / 2);
    left -= text.length;
    const cuts = [...(shortened > 0 ? [`${shortened} shortened`] : []), ...(dropped > 0 ? [`${dropped} left out`] : [])];
    const note = cuts.length > 0 ? [`Of these, ${cuts.join(' and ')}: \`premortem diff --show-diff\` prints more.`] : [];
    return [`<details>\n<summary>${summaries[index]}</summary>`, text || [], note, '</details>'].flat().join('\n\n');
  });
}

/** A heading with a list, of which the short form has the first items. Each item is escaped to the length that it is given. */
function listPiece(rank: number, heading: string, items: readonly ((most: number) => string)[]): Piece {
  const block = (most: number, count: number): string => {
    const lines = items.slice(0, count).map((item) => `- ${item(most)}`);
    const more = items.length > count ? [`- and ${items.length - count} more`] : [];
    return [heading && `**${inline(heading, 2 * most)}**`, '', ...lines, ...more].join('\n').trim();
  };
  return { rank, full: block(MAX_ROW_LENGTH, Infinity), short: block(SHORT_LENGTH, SHORT_ROWS) };
}

function findingPieces(differences: readonly Difference[], shown: Shown): Piece[] {
  const { listed, summarized } = selectSections(differences, shown);
  const lists = listed.map((one) => {
    const items = rowLines(rowsOf(one, shown)).map((row) => (most: number) => inline(row, most));
    return listPiece(rankOf(one), sentence(one, shown), items);
  });
  return [...lists, ...[...summarized, ...acceptedWords(differences)].map((text) => paragraph(inline(text, MAX_SENTENCE_LENGTH)))];
}

/** Lower ranks are shortened last: regressions by severity, then improvements. */
function rankOf(one: Difference): number {
  const harm = [...regressionsOf([one]).filter(isKnown), ...one.accepted.map(({ after }) => after)];
  const rank = ['error', 'warning', 'info'].findIndex((grade) => harm.some(({ severity }) => severity === grade));
  return rank < 0 ? 3 : rank;
}

function sectionPiece({ heading, rows }: MergeSection): Piece {
  const items = rows.map((row) => (most: number) => `**${row.action}** ${inline(row.text, most)}`);
  return listPiece(0, heading, items);
}

/** An effect that is too long to be in view is folded. Its most drastic rows, or an overview of the clusters, are in view instead. */
function effectOf(effects: readonly MergeEffect[]): { readonly inView: string; readonly folded: readonly Piece[] } {
  const sections = mergeSections(effects);
  const pieces = sections.map(sectionPiece);
  const whole = pieces.map(({ full }) => full).join('\n\n');
  if (sections.length <= MAX_SECTIONS_IN_VIEW && whole.length <= EFFECT_ROOM) return { inView: whole, folded: [] };
  if (sections.length > 1) return { inView: fitToLimit([sectionPiece(mergeOverview(effects))], EFFECT_ROOM).text, folded: pieces };
  // The summary of the block is the heading of a single section.
  return { inView: pieces[0]!.short!, folded: [sectionPiece({ heading: '', rows: sections[0]!.rows })] };
}
