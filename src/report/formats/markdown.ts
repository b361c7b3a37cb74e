import { type Finding, SEVERITY_RANK } from '../../model/finding.js';
import type { Report } from '../../model/report.js';
import type { Timeline } from '../../model/timeline.js';
import { acceptanceSection } from '../sections/acceptances.js';
import { fitToLimit, type Piece } from '../text/size-limit.js';
import { chart } from '../chart/chart.js';
import { unknownsSection } from '../sections/unknowns.js';
import { frame } from '../text/frame.js';
import { gates } from '../sections/checks-before-steps.js';
import { type Group, groupsOf } from '../findings/grouping.js';
import { CATEGORY_TITLES } from '../findings/category.js';
import { inferredFactLines, header } from '../sections/header.js';
import {
  AS_WRITTEN,
  HELPS,
  mitigationTable,
  how,
  NOTHING,
  nothingHelps,
  ineffectiveMitigations,
  USELESS,
} from '../sections/mitigations.js';
import { fenced, inline, inlineHtml } from '../text/markdown.js';
import { missingFacts } from '../sections/missing-facts.js';
import { type Line, paint } from '../text/paint.js';
import { type Places, placesAlone, placesOf, type Shown } from '../findings/places.js';
import { withReadableNames } from '../findings/readable-names.js';
import { cacheLocations, type FullReporter, PLAIN_DISPLAY, type Sources } from '../reporter.js';
import { type Explanation, explainEntry } from '../findings/explanation.js';
import { blockerTexts, omittedPods, podRows, singleDrain } from '../sections/step-pods.js';
import { planListings } from '../sections/plan-listing.js';
import { arrange, type Cause } from '../findings/arrangement.js';
import { describeCause, placesOfCause } from '../sections/mistakes.js';
import { questionRows, questionSection } from '../sections/questions.js';
import { standingSection } from '../sections/standing-risks.js';
import { escape } from '../../model/escape.js';
import { verdictOf } from '../sections/verdict.js';
import { plural } from '../../model/list.js';
import { headlineText } from '../text/headline.js';
import { openingOfReport } from '../opening/of-report.js';
import { openingMarkdown } from '../opening/print.js';

/** GitHub accepts 65,536 characters in a comment. This leaves room for additions by the job that posts it. */
const LIMIT = 60_000;
/** Most characters of a headline, of a note and of a block. */
const HEADLINE = 400;
const NOTE = 1200;
const BLOCK = 8000;
const MAX_PODS = 30;
const MAX_CONSEQUENCES = 12;
/** Marks the comment, so that a later run can replace it. */
const MARK = '<!-- premortem -->';

/**
 * A pull-request comment in GitHub's Markdown: verdict, timeline, collapsed findings and mitigations. It is cut to the size limit, with a
 * note.
 */
export const markdown: FullReporter = (original, given, _look, about) => {
  const report = withReadableNames(original);
  const sources = cacheLocations(given);
  const groups = groupsOf(report);
  const shown: Shown = { marks: new Set() };
  const one = groups.length === 1 ? groups[0] : undefined;
  const pieces: Piece[] = [
    ...openingMarkdown(openingOfReport(report, groups, sources)),
    ...(one?.timeline ? [{ rank: 0, full: inline(text(header(one.timeline, [], Infinity, false)).at(-1)!, NOTE) }] : []),
    ...groups.flatMap((group) => piecesOf(group, report, groups.length > 1, shown, sources)),
    ...block(acceptanceSection(report, sources, PLAIN_DISPLAY.columns, true), 1, 'How to accept these risks'),
    ...block(missingFacts(report, PLAIN_DISPLAY.columns), 4, 'Missing data'),
  ];
  const { suppressed } = report.summary;
  const end = `<sub>premortem ${inlineHtml(about.version, 40)}${suppressed > 0 ? `; ${suppressed} suppressed` : ''}</sub>`;
  // The sentence on what was cut takes less than this.
  const { text: body, shortened, dropped } = fitToLimit(pieces, (about.room ?? LIMIT) - end.length - 300);
  return `${MARK}\n${[body, ...cuts(shortened, dropped), end].join('\n\n')}\n`;
};

function cuts(shortened: number, dropped: number): string[] {
  if (shortened + dropped === 0) return [];
  const what = [
    ...(shortened > 0 ? [`${plural(shortened, 'finding')} shortened to the heading`] : []),
    ...(dropped > 0 ? [`${plural(dropped, 'part')} of lowest severity omitted`] : []),
  ];
  return [`**Cut to fit**: ${what.join(', ')}; \`premortem lint\` prints all.`];
}

function piecesOf(group: Group, report: Report, several: boolean, shown: Shown, sources: Sources): Piece[] {
  const { timeline, unknown } = group;
  const verdict = verdictOf(group, report);
  const { causes, isLedByCause, entries, standing, questions } = arrange(report, group);
  const mistakes = causes.map((cause) => causePiece(cause, sources));
  const findings = [
    ...(isLedByCause ? mistakes : []),
    ...entries.map(({ finding: one, outage }) =>
      outage
        ? finding(one, explainEntry({ finding: one, outage }, timeline), placesOf(outage, timeline, shown, sources), sources)
        : finding(one, explainEntry({ finding: one }, timeline), placesAlone(one, sources), sources),
    ),
    ...(isLedByCause ? [] : mistakes),
  ];
  const lists = [
    standingSection(standing, timeline, sources, PLAIN_DISPLAY.columns),
    questionSection(questionRows(questions, timeline, sources), PLAIN_DISPLAY.columns),
  ];
  const heading =
    several && timeline
      ? [`### ${inline(text(header(timeline, [], Infinity, false))[0]!, HEADLINE)}\n\n${inline(headlineText(verdict), NOTE)}`]
      : [];
  return [
    ...heading.map((full): Piece => ({ rank: verdict.grade === 'bold' ? 2 : 0, full })),
    ...(timeline && timeline.impacts.length > 0
      ? [{ rank: 1, full: fenced(paint(chart(timeline, PLAIN_DISPLAY.columns, false), false), BLOCK) }]
      : []),
    ...findings,
    ...(group.broken.length > 0 ? [{ rank: 1, full: `**${CATEGORY_TITLES.broken}**` }] : []),
    ...group.broken.map((one) => finding(one, explainEntry({ finding: one }, timeline), placesAlone(one, sources), sources)),
    ...(timeline ? planListings(timeline) : []).map(({ title, lines }) => ({
      rank: 4,
      full: `**${inline(title, HEADLINE)}**\n\n${fenced(paint(lines, false), Infinity)}`,
    })),
    ...(timeline ? drainedPods(timeline) : []),
    ...lists.flatMap((lines) => (lines.length > 0 ? { rank: 1, full: fenced(paint(lines, false), BLOCK) } : [])),
    ...(timeline ? help(timeline) : []),
    ...(timeline
      ? block(
          [...gates(timeline, PLAIN_DISPLAY.columns, true), ...unknownsSection(timeline, unknown, sources, PLAIN_DISPLAY.columns)],
          3,
          'Checks before steps, and unknown facts',
        )
      : []),
    ...(timeline
      ? block(header(timeline, report.believed, PLAIN_DISPLAY.columns, true), 4, 'How the plan and the cluster were interpreted')
      : loose(report)),
  ];
}

const loose = ({ timelines, believed }: Report): Piece[] =>
  timelines.length > 0
    ? []
    : block(
        inferredFactLines(
          believed.flatMap(({ beliefs }) => beliefs.map((one) => one.text)),
          PLAIN_DISPLAY.columns,
        ),
        4,
        'How the input was interpreted',
      );

/** A finding folded: its headline to be seen, below it how sure it is, its places with their lines, what to do. */
function finding({ severity, rule }: Finding, said: Explanation, { spots, besides }: Places, sources: Sources): Piece {
  const lines = paint(frame(spots, sources, PLAIN_DISPLAY, PLAIN_DISPLAY.columns), false);
  const below = [
    ...(said.sure === undefined ? [] : [inline(said.sure, NOTE)]),
    ...(said.notes.length === 0 ? [] : [said.notes.map((note) => `- ${inline(note, NOTE)}`).join('\n')]),
    ...(said.why.length === 0 ? [] : ['Why:', said.why.map((cause, i) => `${i + 1}. ${inline(cause, NOTE)}`).join('\n')]),
    ...(said.simulated ?? []).map((fix) => inline(fix, NOTE)),
    ...said.fixes.map((fix) => `Fix: ${inline(fix, NOTE)}`),
    ...(lines === '' ? [] : [fenced(lines, BLOCK)]),
    ...besides.map((words) => inline(words, NOTE)),
  ];
  return {
    rank: 4 - SEVERITY_RANK[severity],
    full: `<details>\n<summary><b>${severity}</b>: ${inlineHtml(said.headline, HEADLINE)} <code>${inlineHtml(rule, 80)}</code></summary>\n\n${below.join('\n\n')}\n\n</details>`,
    short: `- **${severity}**: ${inline(said.headline, HEADLINE)} (${inline(rule, 80)})`,
  };
}

/** A mistake is unfolded, because it is what the author has to change. */
function causePiece(cause: Cause, sources: Sources): Piece {
  const { severity, rule } = cause.finding;
  const { title, lead, consequences, advice, lines } = describeCause(cause, MAX_CONSEQUENCES);
  const short = `**${severity}**: ${inline(title, HEADLINE)} (${inline(rule, 80)})`;
  const excerpt = paint(frame(placesOfCause(cause, sources).spots, sources, PLAIN_DISPLAY, PLAIN_DISPLAY.columns), false);
  const parts = [
    short,
    fenced(excerpt, BLOCK),
    ...(consequences.length > 0 ? [lead, consequences.map((harm) => `- ${inline(harm, NOTE)}`).join('\n')] : []),
    ...advice.map((sentences) => inline(sentences, NOTE)),
    ...(lines.length > 0 ? [fenced(lines.map(escape).join('\n'), Infinity)] : []),
  ];
  return { rank: 0.5, full: parts.join('\n\n'), short: `- ${short}` };
}

const tableRow = (cells: readonly string[]): string => `| ${cells.map((cell) => inline(cell, HEADLINE)).join(' | ')} |`;

function drainedPods(timeline: Timeline): Piece[] {
  const drain = singleDrain(timeline);
  if (!drain) return [];
  const title = `**${inline(drain.title, HEADLINE)}**`;
  const rows = podRows(drain.pods).slice(0, MAX_PODS);
  const omitted = omittedPods(drain.pods, MAX_PODS);
  const parts = [
    title,
    ...blockerTexts(drain.pods).map((blocker, i) => `${i === 0 ? 'Blocked: ' : ''}${inline(blocker, NOTE)}`),
    [tableRow(['Pod', 'What happens']), '|---|---|', ...rows.map(({ pod, text: outcome }) => tableRow([pod, outcome]))].join('\n'),
    ...(omitted === undefined ? [] : [omitted]),
  ];
  return [{ rank: 3, full: parts.join('\n\n') }];
}

function help(timeline: Timeline): Piece[] {
  const table = mitigationTable(timeline);
  const useless = ineffectiveMitigations(timeline);
  const helps = table
    ? [
        `**${HELPS}**: ${how(timeline)}`,
        [
          tableRow(['', 'change', ...table.heads]),
          `|${'---|'.repeat(table.heads.length + 2)}`,
          tableRow(['', AS_WRITTEN, ...table.written]),
          ...table.rows.map(({ mark, change, cost, cells }) =>
            tableRow([mark, cost === undefined ? change : `${change}; caveat: ${cost}`, ...cells]),
          ),
        ].join('\n'),
        ...(table.more > 0 ? [`and ${table.more} more that help`] : []),
      ]
    : nothingHelps(timeline)
      ? [`**${HELPS}**: ${NOTHING}`]
      : [];
  const full = [...helps, ...(useless === undefined ? [] : [`**${USELESS}**: ${inline(useless, NOTE)}`])].join('\n\n');
  return full === '' ? [] : [{ rank: 1, full }];
}

/** Lines as the terminal has them, folded. */
function block(lines: readonly Line[], rank: number, summary: string): Piece[] {
  return lines.length === 0
    ? []
    : [{ rank, full: `<details>\n<summary>${summary}</summary>\n\n${fenced(paint(lines, false), BLOCK)}\n\n</details>` }];
}

const text = (lines: readonly Line[]): string[] => lines.map((pieces) => pieces.map((piece) => piece.text).join(''));
