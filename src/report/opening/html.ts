/** An opening as HTML. In print, it is the page to sign. */
import { sumOf } from '../../model/collections.js';
import type { RiskKind } from '../../model/verdict.js';
import { belowHeadline } from '../text/headline.js';
import { htmlText } from '../text/html.js';
import { commandLines, type Entry, type Opening, type Section, sectionsOf } from './opening.js';

const STATES: Readonly<Partial<Record<Section['key'], string>>> = {
  conditions: 'Start only if',
  open: 'Open',
  accepted: 'Accepted',
  declared: 'Declared',
};

const KINDS: Readonly<Record<RiskKind, string>> = {
  'data-loss': 'Data loss',
  'lost-work': 'Lost work',
  outage: 'Outage',
  harm: 'Harm',
  step: 'Not simulated',
  doubt: 'Doubt',
};

/** A generated sentence has its commands between backticks. */
const htmlSentence = (text: string): string => htmlText(text).replaceAll(/`([^`]+)`/g, '<code>$1</code>');

interface Row extends Entry {
  readonly section: Section['key'];
}

/** Lost data cannot be undone, so only what forbids the plan precedes it. The other rows keep the order of the verdict. */
const rankOf = ({ isBlocking, kind }: Row): number => (isBlocking ? 0 : kind === 'data-loss' ? 1 : kind === 'lost-work' ? 2 : 3);

/** A comment and a reason are the user's text, in which a backtick is no markup. */
function rowHtml(row: Row): string {
  const { section, kind, text, note = '' } = row;
  const lines = commandLines(row);
  const command =
    lines.length > 0 ? `<pre><code>${lines.map((line) => htmlText(line.replaceAll('\t', '    '))).join('\n')}</code></pre>` : '';
  const cells = [
    `${STATES[section]}${kind ? `<br><b>${KINDS[kind]}</b>` : ''}`,
    (section === 'declared' || section === 'described' ? htmlText(text) : htmlSentence(text)) + command,
    section === 'declared' ? 'The author says so. It was not checked.' : section === 'accepted' ? htmlText(note) : htmlSentence(note),
  ];
  return `<tr class="${section}${kind === 'data-loss' ? ' data-loss' : ''}">${cells.map((cell) => `<td>${cell}</td>`).join('')}</tr>`;
}

function tableHtml(rows: readonly Row[]): string[] {
  if (rows.length === 0) return [];
  return [
    '<table class="risks">',
    '<thead><tr><th>State</th><th>Risk</th><th>Cause or reason</th></tr></thead>',
    '<tbody>',
    ...rows.map(rowHtml),
    '</tbody></table>',
  ];
}

const listHtml = ({ title, entries }: Section): string[] => [
  `<h2>${title}</h2>`,
  '<ul>',
  ...entries.map(({ text }) => `<li>${htmlSentence(text)}</li>`),
  '</ul>',
];

/** Characters in a printed line of the page and of a cell, and the lines of a page. They are low estimates for page.css on A4 and Letter. */
const PRINTED = { page: 100, risk: 48, note: 34, lines: 46 };

const heightOf = (text: string, width: number): number => sumOf(text.split('\n'), ({ length }) => Math.max(1, Math.ceil(length / width)));

function rowHeight(row: Row): number {
  const risk = heightOf([row.text, ...commandLines(row)].join('\n'), PRINTED.risk);
  return Math.max(2, risk, heightOf(row.note ?? '', PRINTED.note)) + 0.5;
}

/** The signature ends the page. If the rest may need more than one, it precedes the table, so that it is always on the first. */
export function openingHtml(opening: Opening, version: string): string {
  const { headline, subject, trials } = opening;
  const sections = sectionsOf(opening);
  const rows = sections.flatMap(({ key, entries }) => (key in STATES ? entries.map((entry): Row => ({ ...entry, section: key })) : []));
  const lists = sections.filter(({ key }) => !(key in STATES));
  const isAboutPlan = ({ key }: Section): boolean => key === 'work' || key === 'properties' || key === 'defaults';
  const texts = [
    belowHeadline(headline),
    subject ?? '',
    ...trials,
    ...lists.flatMap(({ title, entries }) => [title, ...entries.map(({ text }) => text)]),
  ];
  const height = 2 * heightOf(headline.words, PRINTED.page / 2) + heightOf(texts.join('\n'), PRINTED.page) + sumOf(rows, rowHeight);
  const signature = `<p class="signature"><span>Decision</span> <span>Name and signature</span> <span>Date</span> premortem ${htmlText(version)}</p>`;
  const fits = height <= PRINTED.lines;
  return [
    `<header><h1${headline.grade === 'bold' ? '' : ` class="${headline.grade}"`}>${htmlSentence(headline.words)}</h1>`,
    `<p>${htmlSentence(belowHeadline(headline))}</p>`,
    ...(subject ? [`<p class="bold">${htmlText(subject)}</p>`] : []),
    ...trials.map((trial) => `<p class="warning">${htmlSentence(trial)}</p>`),
    ...(fits ? [] : [signature]),
    ...lists.filter(isAboutPlan).flatMap(listHtml),
    ...tableHtml(rows.sort((a, b) => rankOf(a) - rankOf(b))),
    ...lists.filter((list) => !isAboutPlan(list)).flatMap(listHtml),
    ...(fits ? [signature] : []),
    '</header>',
  ].join('\n');
}
