import type { Finding } from '../../model/finding.js';
import type { Report } from '../../model/report.js';
import type { Impact, Timeline } from '../../model/timeline.js';
import { acceptanceSection } from '../sections/acceptances.js';
import { unknownsSection } from '../sections/unknowns.js';
import { escape } from '../../model/escape.js';
import { markup } from '../text/escape.js';
import { fingerprintsOf } from '../../engine/judge/findings/fingerprint.js';
import { frame } from '../text/frame.js';
import { gates } from '../sections/checks-before-steps.js';
import { type Group, groupsOf } from '../findings/grouping.js';
import { CATEGORY_TITLES, entriesOf } from '../findings/category.js';
import { guessSection, standsAlone } from '../sections/guesses.js';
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
import { figure } from './html-chart.js';
import { missingFacts } from '../sections/missing-facts.js';
import type { Line } from '../text/paint.js';
import { type Places, placesAlone, placesOf, type Shown } from '../findings/places.js';
import { withReadableNames } from '../findings/readable-names.js';
import { cacheLocations, type FullReporter, PLAIN_DISPLAY, type Sources, type ToolInfo } from '../reporter.js';
import { type Explanation, explainEntry } from '../findings/explanation.js';
import { unreadSection } from '../sections/unread.js';
import { overallOf, verdictOf } from '../sections/verdict.js';
import { belowHeadline, headlineText } from '../text/headline.js';
import { trialSentences } from '../sections/trials.js';

/** The width of source excerpts on a phone screen. page.css shows either these or the wide ones. */
const NARROW = 44;

/**
 * One self-contained page with the verdict, the timeline, the findings and the mitigations. It makes no requests and is readable without
 * its script.
 */
export const html: FullReporter = (original, given, _look, about) => {
  const report = withReadableNames(original);
  const sources = cacheLocations(given);
  const groups = groupsOf(report);
  const one = groups.length === 1 ? groups[0] : undefined;
  const verdict = one ? verdictOf(one, report) : overallOf(groups, report);
  const { words, grade } = verdict;
  const names = new Map(fingerprintsOf(report).findings.map((name, i) => [report.findings[i]!, `f-${name}`]));
  const shown: Shown = { marks: new Set() };
  const { suppressed } = report.summary;
  const body = [
    `<header><h1${grade === 'bold' ? '' : ` class="${grade}"`}>${said(words)}</h1>\n<p>${said(belowHeadline(verdict))}</p></header>`,
    ...(one ? [] : contents(groups, report)),
    '<main>',
    ...trialSentences(report).map((trial) => `<p class="warning">${said(trial)}</p>`),
    ...groups.map((group, i) => section(group, report, one === undefined ? idOf(i) : undefined, names, shown, sources)),
    ...preformatted('How to accept these risks', acceptanceSection(report, sources, PLAIN_DISPLAY.columns)),
    ...preformatted('Missing data', missingFacts(report, PLAIN_DISPLAY.columns)),
    '</main>',
    `<footer>premortem ${said(about.version)}${suppressed > 0 ? `; ${suppressed} suppressed` : ''}</footer>`,
  ];
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${policy(about)}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<meta name="referrer" content="no-referrer">
<title>${said(`premortem: ${one?.timeline ? `${one.timeline.plan} on ${one.timeline.cluster}: ` : ''}${words}`)}</title>
${about.page ? `<style>${about.page.style}</style>\n` : ''}</head>
<body>
${body.join('\n')}
${about.page ? `<script>${about.page.script}</script>\n` : ''}</body>
</html>
`;
};

/** Nothing is loaded and nothing runs but the two things whose hashes are named. */
function policy({ page }: ToolInfo): string {
  const own = page ? `; style-src '${page.styleHash}'; script-src '${page.scriptHash}'` : '';
  return `default-src 'none'${own}; base-uri 'none'; form-action 'none'`;
}

const idOf = (index: number): string => `plan-${index + 1}`;
/** Most plans that the list on top of a page names. */
const LISTED = 40;

/** Links to the plans that have findings, grouped by verdict, most severe first. */
function contents(groups: readonly Group[], report: Report): string[] {
  const all = groups.flatMap((group, i) => (group.timeline ? [{ i, timeline: group.timeline, ...verdictOf(group, report) }] : []));
  const graded = ['error', 'warning'].flatMap((wanted) => all.filter(({ grade }) => grade === wanted));
  const listed = graded.slice(0, LISTED);
  const verdicts = [...new Map(listed.map(({ words, grade }) => [words, grade]))].map(([words, grade]) => {
    const links = listed.flatMap(({ i, timeline: { plan, cluster }, words: own }) =>
      own === words ? [`<li><a href="#${idOf(i)}">${said(`${plan} on ${cluster}`)}</a></li>`] : [],
    );
    return `<p class="${grade}">${said(words)}</p>\n<ul>\n${links.join('\n')}\n</ul>`;
  });
  const more = graded.length - listed.length;
  return verdicts.length === 0 ? [] : [`<nav>\n${[...verdicts, ...(more > 0 ? [`<p>and ${more} more</p>`] : [])].join('\n')}\n</nav>`];
}

/** The section of one plan on one cluster. `id` is its anchor if there are several. */
function section(
  group: Group,
  report: Report,
  id: string | undefined,
  names: ReadonlyMap<Finding, string>,
  shown: Shown,
  sources: Sources,
): string {
  const { timeline, outages, unknown } = group;
  const [title, ...rest] = timeline ? header(timeline, [], Number.POSITIVE_INFINITY, false).map(textOf) : [];
  const verdict = verdictOf(group, report);
  const unread = unreadSection(group, sources, PLAIN_DISPLAY.columns).lines;
  const tells = new Map(
    outages.flatMap(({ finding }) =>
      (finding.impacts ?? []).flatMap((i) => (timeline?.impacts[i] ? [[timeline.impacts[i], names.get(finding)] as const] : [])),
    ),
  );
  return [
    id === undefined ? '<section>' : `<section id="${id}">`,
    ...(title === undefined ? [] : [`<h2>${said(title)}</h2>`]),
    ...(id !== undefined && timeline ? [`<p class="${verdict.grade}">${said(headlineText(verdict))}</p>`] : []),
    ...(rest.length === 0 ? [] : [`<p class="dim">${said(rest.at(-1)!)}</p>`]),
    ...(timeline && timeline.steps.length > 0 ? [figure(timeline, (impact: Impact) => tells.get(impact))] : []),
    ...entriesOf(group)
      .filter(standsAlone)
      .map(({ finding, outage }) =>
        outage
          ? details(finding, explainEntry({ finding, outage }, timeline), placesOf(outage, timeline, shown, sources), names, sources)
          : details(finding, explainEntry({ finding }, timeline), placesAlone(finding, sources), names, sources),
      ),
    ...(group.broken.length > 0 ? [`<h3>${CATEGORY_TITLES.broken}</h3>`] : []),
    ...group.broken.map((finding) => details(finding, explainEntry({ finding }, timeline), placesAlone(finding, sources), names, sources)),
    ...(unread.length > 0 ? [pre(unread)] : []),
    ...preformatted('Unconfirmed guesses', guessSection(group, sources, PLAIN_DISPLAY.columns)),
    ...(timeline ? helping(timeline) : []),
    ...(timeline
      ? preformatted('Checks before steps, and unknown facts', [
          ...gates(timeline, PLAIN_DISPLAY.columns, true),
          ...unknownsSection(timeline, unknown, sources, PLAIN_DISPLAY.columns),
        ])
      : []),
    ...(timeline
      ? preformatted('How the plan and the cluster were interpreted', header(timeline, report.believed, PLAIN_DISPLAY.columns, true))
      : []),
    ...(timeline === undefined && report.timelines.length === 0
      ? preformatted(
          'How the input was interpreted',
          inferredFactLines(
            report.believed.flatMap(({ beliefs }) => beliefs.map(({ text }) => text)),
            PLAIN_DISPLAY.columns,
          ),
        )
      : []),
    '</section>',
  ].join('\n');
}

/** A finding, unfolded where it is more than a note: what happens, how sure that is, its places with their lines, what to do. */
function details(
  finding: Finding,
  { headline, sure, notes, why, simulated = [], fixes }: Explanation,
  { spots, besides }: Places,
  names: ReadonlyMap<Finding, string>,
  sources: Sources,
): string {
  const { severity, rule } = finding;
  const lines = (columns: number, more: string) => (spots.length === 0 ? [] : [pre(frame(spots, sources, PLAIN_DISPLAY, columns), more)]);
  return [
    `<details class="${severity}" id="${names.get(finding)}"${severity === 'info' ? '' : ' open'}><summary><span class="severity ${severity}">${severity}</span> ${said(headline)} <code>${said(rule)}</code></summary>`,
    ...(sure === undefined ? [] : [`<p>${said(sure)}</p>`]),
    ...(notes.length === 0 ? [] : [`<ul>${notes.map((note) => `<li>${said(note)}</li>`).join('')}</ul>`]),
    ...(why.length === 0 ? [] : [`<p>Why:</p><ol>${why.map((cause) => `<li>${said(cause)}</li>`).join('')}</ol>`]),
    ...simulated.map((fix) => `<p>${said(fix)}</p>`),
    ...fixes.map((fix) => `<p>Fix: ${said(fix)}</p>`),
    ...lines(PLAIN_DISPLAY.columns, ' class="in-wide"'),
    ...lines(NARROW, ' class="in-narrow" hidden'),
    ...besides.map((words) => `<p>${said(words)}</p>`),
    '</details>',
  ].join('\n');
}

function helping(timeline: Timeline): string[] {
  const table = mitigationTable(timeline);
  const useless = ineffectiveMitigations(timeline);
  const row = (tag: 'td' | 'th', cells: readonly string[]) => `<tr>${cells.map((cell) => `<${tag}>${said(cell)}</${tag}>`).join('')}</tr>`;
  return [
    ...(table
      ? [
          `<h3>${HELPS}</h3>\n<p class="dim">${how(timeline)}</p>\n<div class="wide"><table class="helps">\n<thead>${row('th', ['', 'change', ...table.heads])}</thead>\n<tbody>`,
          row('td', ['', AS_WRITTEN, ...table.written]),
          ...table.rows.map(({ mark, change, cost, cells }) =>
            row('td', [mark, cost === undefined ? change : `${change}; caveat: ${cost}`, ...cells]),
          ),
          '</tbody></table></div>',
          ...(table.more > 0 ? [`<p>and ${table.more} more that help</p>`] : []),
        ]
      : nothingHelps(timeline)
        ? [`<h3>${HELPS}</h3>\n<p>${NOTHING}</p>`]
        : []),
    ...(useless === undefined ? [] : [`<h3>${USELESS}</h3>\n<p>${said(useless)}</p>`]),
  ];
}

function preformatted(summary: string, lines: readonly Line[]): string[] {
  return lines.length === 0 ? [] : [`<details><summary>${summary}</summary>\n${pre(lines)}\n</details>`];
}

/** Lines as the terminal has them; what is coloured there has a class of the same name. */
function pre(lines: readonly Line[], attributes = ''): string {
  const shown = lines.map((pieces) =>
    pieces.map(({ text, style }) => (style === undefined ? said(text) : `<span class="${style}">${said(text)}</span>`)).join(''),
  );
  return `<pre${attributes}>${shown.join('\n')}</pre>`;
}

const said = (text: string): string => markup(escape(text));
const textOf = (line: Line): string => line.map(({ text }) => text).join('');
