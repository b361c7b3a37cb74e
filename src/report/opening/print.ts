/** An opening as plain text, as Markdown and as HTML. */
import { hanging } from '../text/frame.js';
import { belowHeadline, headlineParagraphs } from '../text/headline.js';
import { htmlText } from '../text/html.js';
import { inline } from '../text/markdown.js';
import { joinSections, type Line, line } from '../text/paint.js';
import type { Piece } from '../text/size-limit.js';
import { type Entry, type Opening, sectionsOf } from './opening.js';

/** The width that ticket systems keep as it is. */
export const TICKET_COLUMNS = 72;

export function openingLines(opening: Opening): Line[] {
  const { headline, subject, trials } = opening;
  const paragraphs = [...headlineParagraphs(headline), ...(subject ? [`${subject}.`] : []), ...trials];
  const entryLines = ({ text, note }: Entry): Line[] => [
    ...hanging('- ', text, TICKET_COLUMNS, 2),
    ...(note ? hanging('    ', note, TICKET_COLUMNS, 4) : []),
  ];
  return joinSections([
    paragraphs.flatMap((text) => hanging('', text, TICKET_COLUMNS, 0)),
    ...sectionsOf(opening).map(({ title, entries }) => [line(title.toUpperCase()), ...entries.flatMap(entryLines)]),
  ]);
}

/** In cells. */
const MAX_TEXT = 1200;
/** The characters that one list keeps if a comment is too long. */
const SHORT_LIST = 3000;

function markdownList(title: string, entries: readonly Entry[]): Piece {
  const items = entries.map(({ text, note }) => `- ${inline(text, MAX_TEXT)}${note ? `\n  - ${inline(note, MAX_TEXT)}` : ''}`);
  let length = 0;
  const kept = items.filter((item) => (length += item.length) <= SHORT_LIST);
  const rest = kept.length < items.length ? [`- and ${items.length - kept.length} more, which the formats html and ticket list`] : [];
  const listOf = (rows: readonly string[]): string => `**${title}**\n\n${rows.join('\n')}`;
  return { rank: 0, full: listOf(items), short: listOf([...kept, ...rest]) };
}

export function openingMarkdown(opening: Opening): Piece[] {
  const { headline, subject, trials } = opening;
  const bold = [...(subject ? [subject] : []), ...trials].map((text) => `**${inline(text, MAX_TEXT)}**`);
  const head = [`## ${inline(headline.words, MAX_TEXT)}`, inline(belowHeadline(headline), MAX_TEXT), ...bold];
  return [
    ...head.filter(Boolean).map((full) => ({ rank: 0, full })),
    ...sectionsOf(opening).map(({ title, entries }) => markdownList(title, entries)),
  ];
}

/** In print, it is a page of its own, with the version of premortem and room for a signature. */
export function openingHtml(opening: Opening, version: string): string {
  const { headline, subject, trials } = opening;
  const item = ({ text, note }: Entry): string => `<li>${htmlText(text)}${note ? `<p class="dim">${htmlText(note)}</p>` : ''}</li>`;
  return [
    `<header><h1${headline.grade === 'bold' ? '' : ` class="${headline.grade}"`}>${htmlText(headline.words)}</h1>`,
    `<p>${htmlText(belowHeadline(headline))}</p>`,
    ...(subject ? [`<p class="bold">${htmlText(subject)}</p>`] : []),
    ...trials.map((trial) => `<p class="warning">${htmlText(trial)}</p>`),
    ...sectionsOf(opening).flatMap(({ title, entries }) => [`<h2>${title}</h2>`, '<ul>', ...entries.map(item), '</ul>']),
    `<p class="signature"><span>Decision</span> <span>Name and signature</span> <span>Date</span> premortem ${htmlText(version)}</p>`,
    '</header>',
  ].join('\n');
}
