import { type Finding, SEVERITY_RANK } from '../../model/finding.js';
import { firstOf, plural } from '../../model/list.js';
import type { MergeEffect } from '../../model/merge.js';
import type { Report } from '../../model/report.js';
import { fitToLimit, type Piece } from '../text/size-limit.js';
import { escape, inert } from '../../model/escape.js';
import { fenced, inline } from '../text/markdown.js';
import type { Sources } from '../reporter.js';
import type { Acceptance, Difference } from './difference.js';
import { MAX_DETAILED_CLUSTERS, mergeLines, type MergeSection, mergeSections } from './merge-summary.js';
import { hasRenderedDiff, isUnjudgedRemark, renderedDiffMarkdown, renderedDiffSummary, renderedDiffText } from './rendered-diff.js';
import { describeAcceptance, sentence } from './sentence.js';
import { acceptedOf, isKnown, verdict } from './verdict.js';
import { mergeOverview } from './merge-overview.js';
import { doubtSection } from '../sections/doubts.js';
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
  /** The findings that make the change fail. */
  readonly failing: readonly Finding[];
  /** Custom rules and drills that the change edits or removes. */
  readonly rewritten?: readonly string[];
  /** Changed files that may affect a cluster and were not judged. */
  readonly unjudged?: readonly { readonly file: string; readonly reason: string }[];
  /** What the merge does to each cluster whose manifests change. */
  readonly effects?: readonly MergeEffect[];
  /** All that the change touches was rendered, and changes no cluster. Unless a finding changes, the Markdown is then empty. */
  readonly reachesNoCluster?: boolean;
  /** Prints the rendered diff in the text format too. */
  readonly showDiff?: boolean;
  /** Further sentences for the verdict. */
  readonly remarks: readonly string[];
  /** The size limit for Markdown in characters. Defaults to that of a GitHub comment. */
  readonly room?: number;
}

/** Further findings are only counted. */
const MAX_ROWS = 30;

const MAX_DOUBTS = 20;
const COLUMNS = 100;

/** The lines that accept the doubts for which a change fails. */
const doubtText = ({ failing, after }: Shown): string => paint(doubtSection(failing, after.sources, COLUMNS, MAX_DOUBTS), false).trimEnd();

/** A comparison as text: the effect of the merge, a sentence for each plan and cluster, its changed findings, and then the verdict. */
export function differenceText(differences: readonly Difference[], shown: Shown): string {
  const { listed, summarized } = selectSections(differences, shown);
  const lines = listed.flatMap((one) => ['', inert(escape(sentence(one, shown))), ...rows(one, shown).map((row) => `  ${escape(row)}`)]);
  const effects = mergeSections(shown.effects ?? []).flatMap((section) => ['', ...mergeLines(section).map((line) => inert(escape(line)))]);
  const diff = shown.showDiff ? renderedDiffText(shown) : [];
  const count = hasRenderedDiff(shown) && !shown.showDiff ? [`${renderedDiffSummary(shown)}. Use --show-diff for details.`] : [];
  const ending = [...verdict(differences, shown.showDiff ? shown : withoutUnjudgedRemarks(shown)), ...count];
  const rest = [...summarized.flatMap((one) => ['', one]), '', ...ending].map((one) => inert(escape(one)));
  const doubts = doubtText(shown);
  return `${[...diff, ...effects, ...lines, ...(doubts ? ['', doubts] : []), ...rest].join('\n').trimStart()}\n`;
}

/** Beside a rendered diff, what was not judged is only counted. */
const withoutUnjudgedRemarks = (shown: Shown): Shown =>
  hasRenderedDiff(shown) ? { ...shown, remarks: shown.remarks.filter((remark) => !isUnjudgedRemark(remark)) } : shown;

/** A GitHub comment may have 65,536 characters. */
const LIMIT = 60_000;
/** Enough for the notes on what was left out, and for an empty rendered diff. */
const NOTES_LENGTH = 500;
/** The limits for a shortened section. */
const SHORT_ROWS = 5;
const SHORT_LENGTH = 160;
const MAX_ROW_LENGTH = 500;
/** A comment with more lines of findings and effects opens with an overview. */
const SCREEN_LINES = 20;
const MAX_SENTENCES = 12;
const MAX_SENTENCE_LENGTH = 300;

/**
 * A comparison as a pull request comment, with user text escaped: the first sentence of the verdict, the effect of the merge, and the rest.
 * The findings get the room first, then the effect, then the rendered diff, and the comment says what was left out. It is empty if the
 * change reaches no cluster and changes no finding.
 */
export function differenceMarkdown(differences: readonly Difference[], shown: Shown): string {
  const { listed: told, summarized: still } = selectSections(differences, shown);
  const hasNews = told.length + still.length + shown.failing.length + shown.before.unread.size + shown.after.unread.size > 0;
  if (shown.reachesNoCluster && !hasNews) return '';
  const pieces = told.map((one): Piece => {
    const all = rows(one, shown);
    const block = (heading: number, most: number, own: readonly string[], more: string) =>
      [
        `**${inline(sentence(one, shown), heading)}**`,
        '',
        ...own.map((row) => `- ${inline(row, most)}`),
        ...(more === '' ? [] : [`- ${more}`]),
      ].join('\n');
    const left = all.length - SHORT_ROWS;
    return {
      rank: rankOf(one),
      full: block(1200, MAX_ROW_LENGTH, all, ''),
      short: block(SHORT_LENGTH, SHORT_LENGTH, all.slice(0, SHORT_ROWS), left > 0 ? `and ${left} more` : ''),
    };
  });
  const sentences = verdict(differences, withoutUnjudgedRemarks(shown));
  const shownWords =
    sentences.length > MAX_SENTENCES ? [...sentences.slice(0, MAX_SENTENCES), `and ${sentences.length - MAX_SENTENCES} more`] : sentences;
  const [title, ...remarks] = shownWords.map((one) => inline(one, MAX_SENTENCE_LENGTH));
  const sections = mergeSections(shown.effects ?? []).map(sectionPiece);
  const lines = [...pieces, ...sections].flatMap(({ full }) => full.split('\n'));
  const isLong = sections.length > 0 && (lines.length > SCREEN_LINES || sections.length > MAX_DETAILED_CLUSTERS);
  const head = ['<!-- premortem diff -->', `### ${title}`, ...(isLong ? [sectionPiece(mergeOverview(shown.effects!)).full] : [])];
  const doubts = doubtText(shown);
  const summarized = [
    ...still.map((one) => inline(one, MAX_SENTENCE_LENGTH)),
    ...(doubts ? [fenced(doubts, MAX_DOUBTS * MAX_ROW_LENGTH)] : []),
  ];
  const room = (shown.room ?? LIMIT) - [...head, ...remarks, ...summarized].join('\n\n').length - NOTES_LENGTH;
  const findings = fitToLimit(pieces, room - sections.map(({ short }) => short).join('\n\n').length - 3);
  const effects = fitToLimit(sections, room - findings.text.length);
  const cut = [
    ...(findings.shortened > 0 ? [`${plural(findings.shortened, 'plan')} shortened`] : []),
    ...(findings.dropped > 0 ? [`${plural(findings.dropped, 'plan')} omitted`] : []),
    ...(effects.shortened + effects.dropped > 0 ? ['the effect shortened'] : []),
  ];
  const note = cut.length > 0 ? `${cut.join(', ')}: run premortem diff for the full report.` : '';
  const diff = hasRenderedDiff(shown) ? renderedDiffMarkdown(shown, room - findings.text.length - effects.text.length) : '';
  const body = sections.length > 0 ? [findings.text, effects.text, diff, ...remarks] : [...remarks, findings.text];
  return `${[...head, ...body, ...summarized, note].filter((part) => part !== '').join('\n\n')}\n`;
}

function sectionPiece({ heading, rows: own }: MergeSection): Piece {
  const short = `**${inline(heading, MAX_SENTENCE_LENGTH)}**`;
  const items = own.map(({ action, text }) => `- **${action}** ${inline(text, MAX_ROW_LENGTH)}`);
  return { rank: 0, short, full: items.length === 0 ? short : `${short}\n\n${items.join('\n')}` };
}

/** Lower ranks are shortened last: regressions by severity, then improvements. */
function rankOf({ fresh, worse, accepted, open }: Difference): number {
  const harm = [...fresh.filter(isKnown), ...open, ...[...worse, ...accepted].map(({ after }) => after)].map(({ severity }) => severity);
  return harm.includes('error') ? 0 : harm.includes('warning') ? 1 : harm.length > 0 ? 2 : 3;
}

const isDifferent = (one: Difference): boolean =>
  [...one.fresh, ...one.gone].some(isKnown) ||
  [one.changes, one.worse, one.better, one.lost, acceptedOf(one), one.open].some(({ length }) => length > 0) ||
  (one.only ?? one.unread) !== undefined;

/** Up to this many changes without effect get their own section. */
const MAX_WITHOUT_EFFECT = 3;

/** Summarizes many changes without effect in one sentence: a fresh snapshot changes names for every plan and drill. */
function selectSections(
  differences: readonly Difference[],
  shown: Shown,
): { readonly listed: readonly Difference[]; readonly summarized: readonly string[] } {
  const all = differences.filter(isDifferent);
  const quiet = all.filter((one) => one.only === undefined && one.unread === undefined && rows(one, shown).length === 0);
  if (quiet.length <= MAX_WITHOUT_EFFECT) return { listed: all, summarized: [] };
  const names = quiet.map(({ plan, cluster }) => [plan, cluster].filter((name) => name !== undefined).join(' on '));
  return {
    listed: all.filter((one) => !quiet.includes(one)),
    summarized: [`The changes to ${firstOf(names, MAX_WITHOUT_EFFECT)} do not affect any prediction.`],
  };
}

/** One line per finding: regressions first, most severe first. */
function rows(difference: Difference, { before, after, rewritten = [] }: Shown): string[] {
  const { fresh, gone, worse, better, open, lost } = difference;
  const whyLost = ({ rule, evidence: [{ place }] }: Finding): string =>
    rewritten.some((term) => term === rule || term === place.file)
      ? ': no longer checked in the same way'
      : ': a fact that it depends on was removed';
  const row = (word: string, one: Finding, { sources }: ShownSide, more = '') => {
    const { file, line, column } = sources.locate(one.evidence[0].place);
    const text = `${word.padEnd(6)} ${file}:${line}:${column}: ${one.severity} ${one.message}${more} [${one.rule}]`;
    return { text, order: -SEVERITY_RANK[one.severity] };
  };
  const ordered = (all: readonly ReturnType<typeof row>[]) => all.toSorted((a, b) => a.order - b.order).map(({ text }) => text);
  const all = [
    ...ordered([
      ...fresh.filter(isKnown).map((one) => row('new', one, after)),
      ...worse.map(({ after: one, how }) => row('worse', one, after, beside(one, how))),
      ...open.filter(isKnown).map((one) => row('open', one, after, ': no longer accepted')),
      ...acceptedOf(difference).map((one) => row('accepted', one.after, after, terms(one, after))),
    ]),
    ...ordered(lost.map((one) => row('lost', one, before, whyLost(one)))),
    ...ordered(better.map(({ after: one, how }) => row('better', one, after, `: ${how.join('; ')}`))),
    ...ordered(gone.filter(isKnown).map((one) => row('gone', one, before))),
  ];
  return all.length > MAX_ROWS ? [...all.slice(0, MAX_ROWS), `and ${all.length - MAX_ROWS} more`] : all;
}

/** The clauses that the finding does not already state about its baseline. */
function beside({ beyondBaseline = [] }: Finding, how: readonly string[]): string {
  const more = how.filter((clause) => !beyondBaseline.includes(clause));
  return more.length === 0 ? '' : `: ${more.join('; ')}`;
}

/** How an accepted finding got worse, and the location, expiry, owner and reason of its suppression. */
function terms(one: Acceptance, { sources }: ShownSide): string {
  const { before, how, suppression } = one;
  const grown = before === undefined ? ['new'] : how;
  const { reason, until, owner, ticket, place } = suppression ?? {};
  const at = place && sources.locate(place);
  const whose = [...(until === undefined ? [] : [`until ${until}`]), ...[owner, ticket].flatMap((word) => word ?? [])];
  const explanation = reason === undefined || suppression?.by === 'baseline' || suppression?.disabled ? '' : `: ${reason}`;
  return `: ${[...grown, `${describeAcceptance(one)}${at ? ` at ${at.file}:${at.line}` : ''}${whose.length > 0 ? ` (${whose.join(', ')})` : ''}${explanation}`].join('; ')}`;
}
