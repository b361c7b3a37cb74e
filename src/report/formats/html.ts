import type { Finding } from '../../model/finding.js';
import type { Report } from '../../model/report.js';
import type { Impact, Timeline } from '../../model/timeline.js';
import { acceptanceSection } from '../sections/acceptances.js';
import { unknownsSection } from '../sections/unknowns.js';
import { fingerprintsOf } from '../../engine/judge/findings/fingerprint.js';
import { frame } from '../text/frame.js';
import { gates } from '../sections/checks-before-steps.js';
import { type Group, groupsOf, type ReportEntry } from '../findings/grouping.js';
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
import { figure } from './html-chart.js';
import { missingFacts } from '../sections/missing-facts.js';
import type { Line } from '../text/paint.js';
import { type Places, placesAlone, placesOf, type Shown } from '../findings/places.js';
import { withReadableNames } from '../findings/readable-names.js';
import { cacheLocations, type FullReporter, PLAIN_DISPLAY, type Sources } from '../reporter.js';
import { type Explanation, explainEntry } from '../findings/explanation.js';
import { planListings } from '../sections/plan-listing.js';
import { arrange, type Cause } from '../findings/arrangement.js';
import { describeCause, placesOfCause } from '../sections/mistakes.js';
import { questionRows, questionSection } from '../sections/questions.js';
import { standingSection } from '../sections/standing-risks.js';
import { verdictOf } from '../sections/verdict.js';
import { headlineText } from '../text/headline.js';
import { openingOfReport } from '../opening/of-report.js';
import { openingHtml } from '../opening/html.js';
import { htmlPage, htmlRow, htmlText } from '../text/html.js';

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
  const opening = openingOfReport(report, groups, sources);
  const names = new Map(fingerprintsOf(report).findings.map((name, i) => [report.findings[i]!, `f-${name}`]));
  const shown: Shown = { marks: new Set() };
  const { suppressed } = report.summary;
  const body = [
    openingHtml(opening, about.version),
    ...(one ? [] : contents(groups, report)),
    '<main>',
    ...groups.map((group, i) => section(group, report, one === undefined ? idOf(i) : undefined, names, shown, sources)),
    ...preformatted('How to accept these risks', acceptanceSection(report, sources, PLAIN_DISPLAY.columns)),
    ...preformatted('Missing data', missingFacts(report, PLAIN_DISPLAY.columns)),
    '</main>',
    `<footer>premortem ${htmlText(about.version)}${suppressed > 0 ? `; ${suppressed} suppressed` : ''}</footer>`,
  ];
  return htmlPage(`${one?.timeline ? `${one.timeline.plan} on ${one.timeline.cluster}: ` : ''}${opening.headline.words}`, body, about);
};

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
      own === words ? [`<li><a href="#${idOf(i)}">${htmlText(`${plan} on ${cluster}`)}</a></li>`] : [],
    );
    return `<p class="${grade}">${htmlText(words)}</p>\n<ul>\n${links.join('\n')}\n</ul>`;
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
  const { causes, isLedByCause, entries, standing, standingEntries, questions } = arrange(report, group);
  const asked = questionSection(questionRows(questions, timeline, sources), PLAIN_DISPLAY.columns);
  const detailsOf = ({ finding, outage }: ReportEntry): string =>
    outage
      ? details(finding, explainEntry({ finding, outage }, timeline), placesOf(outage, timeline, shown, sources), names, sources)
      : details(finding, explainEntry({ finding }, timeline), placesAlone(finding, sources), names, sources);
  const folded = (own: readonly ReportEntry[]): string[] =>
    own.length === 0 ? [] : ['<details><summary>Each of these harms in detail</summary>', ...own.map(detailsOf), '</details>'];
  const mistakes = (): string[] => causes.map((cause) => causeDetails(cause, folded(cause.entries), names, sources));
  const tells = new Map(
    outages.flatMap(({ finding }) =>
      (finding.impacts ?? []).flatMap((i) => (timeline?.impacts[i] ? [[timeline.impacts[i], names.get(finding)] as const] : [])),
    ),
  );
  return [
    id === undefined ? '<section>' : `<section id="${id}">`,
    ...(title === undefined ? [] : [`<h2>${htmlText(title)}</h2>`]),
    ...(id !== undefined && timeline ? [`<p class="${verdict.grade}">${htmlText(headlineText(verdict))}</p>`] : []),
    ...(rest.length === 0 ? [] : [`<p class="dim">${htmlText(rest.at(-1)!)}</p>`]),
    ...(timeline && timeline.steps.length > 0 ? [figure(timeline, (impact: Impact) => tells.get(impact))] : []),
    ...(isLedByCause ? [...mistakes(), ...entries.map(detailsOf)] : [...entries.map(detailsOf), ...mistakes()]),
    ...(standing.length > 0 ? [pre(standingSection(standing, timeline, sources, PLAIN_DISPLAY.columns)), ...folded(standingEntries)] : []),
    ...(group.broken.length > 0 ? [`<h3>${CATEGORY_TITLES.broken}</h3>`] : []),
    ...group.broken.map((finding) => details(finding, explainEntry({ finding }, timeline), placesAlone(finding, sources), names, sources)),
    ...(asked.length > 0 ? [pre(asked)] : []),
    ...(timeline ? planListings(timeline) : []).map((listing) => `<h3>${htmlText(listing.title)}</h3>\n${pre(listing.lines)}`),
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

/** A mistake or a question, with the findings that it stands for. */
function causeDetails(cause: Cause, folded: readonly string[], names: ReadonlyMap<Finding, string>, sources: Sources): string {
  const { severity, rule } = cause.finding;
  const { title, lead, consequences, advice, lines } = describeCause(cause);
  const summary = `<span class="severity ${severity}">${severity}</span> ${htmlText(title)} <code>${htmlText(rule)}</code>`;
  return [
    `<details class="${severity}" id="${names.get(cause.original)}" open><summary>${summary}</summary>`,
    pre(frame(placesOfCause(cause, sources).spots, sources, PLAIN_DISPLAY, PLAIN_DISPLAY.columns)),
    ...(consequences.length > 0 ? [`<p>${lead}</p><ul>${consequences.map((harm) => `<li>${htmlText(harm)}</li>`).join('')}</ul>`] : []),
    ...advice.map((sentences) => `<p>${htmlText(sentences)}</p>`),
    ...(lines.length > 0 ? [`<pre>${lines.map((text) => htmlText(text)).join('\n')}</pre>`] : []),
    ...folded,
    '</details>',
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
    `<details class="${severity}" id="${names.get(finding)}"${severity === 'info' ? '' : ' open'}><summary><span class="severity ${severity}">${severity}</span> ${htmlText(headline)} <code>${htmlText(rule)}</code></summary>`,
    ...(sure === undefined ? [] : [`<p>${htmlText(sure)}</p>`]),
    ...(notes.length === 0 ? [] : [`<ul>${notes.map((note) => `<li>${htmlText(note)}</li>`).join('')}</ul>`]),
    ...(why.length === 0 ? [] : [`<p>Why:</p><ol>${why.map((cause) => `<li>${htmlText(cause)}</li>`).join('')}</ol>`]),
    ...simulated.map((fix) => `<p>${htmlText(fix)}</p>`),
    ...fixes.map((fix) => `<p>Fix: ${htmlText(fix)}</p>`),
    ...lines(PLAIN_DISPLAY.columns, ' class="in-wide"'),
    ...lines(NARROW, ' class="in-narrow" hidden'),
    ...besides.map((words) => `<p>${htmlText(words)}</p>`),
    '</details>',
  ].join('\n');
}

function helping(timeline: Timeline): string[] {
  const table = mitigationTable(timeline);
  const useless = ineffectiveMitigations(timeline);
  return [
    ...(table
      ? [
          `<h3>${HELPS}</h3>\n<p class="dim">${how(timeline)}</p>\n<div class="wide"><table class="helps">\n<thead>${htmlRow('th', ['', 'change', ...table.heads])}</thead>\n<tbody>`,
          htmlRow('td', ['', AS_WRITTEN, ...table.written]),
          ...table.rows.map(({ mark, change, cost, cells }) =>
            htmlRow('td', [mark, cost === undefined ? change : `${change}; caveat: ${cost}`, ...cells]),
          ),
          '</tbody></table></div>',
          ...(table.more > 0 ? [`<p>and ${table.more} more that help</p>`] : []),
        ]
      : nothingHelps(timeline)
        ? [`<h3>${HELPS}</h3>\n<p>${NOTHING}</p>`]
        : []),
    ...(useless === undefined ? [] : [`<h3>${USELESS}</h3>\n<p>${htmlText(useless)}</p>`]),
  ];
}

function preformatted(summary: string, lines: readonly Line[]): string[] {
  return lines.length === 0 ? [] : [`<details><summary>${summary}</summary>\n${pre(lines)}\n</details>`];
}

/** Lines as the terminal has them; what is coloured there has a class of the same name. */
function pre(lines: readonly Line[], attributes = ''): string {
  const shown = lines.map((pieces) =>
    pieces.map(({ text, style }) => (style === undefined ? htmlText(text) : `<span class="${style}">${htmlText(text)}</span>`)).join(''),
  );
  return `<pre${attributes}>${shown.join('\n')}</pre>`;
}

const textOf = (line: Line): string => line.map(({ text }) => text).join('');
