import stringWidth from 'string-width';
import { sumOf } from '../../model/collections.js';
import { lazy } from '../../model/memoize.js';
import { unsafe, PLAIN, escape, inert } from '../../model/escape.js';

const TAB = 4;

/** Part of a source line for display: escaped, with tabs expanded to multiples of four cells from `column` (0-based). */
export function present(text: string, column: number): string {
  let shown = '';
  for (const [i, part] of text.split('\t').entries()) {
    if (i > 0) shown += ' '.repeat(TAB - ((column + cells(shown)) % TAB));
    shown += escape(part);
  }
  return shown;
}

/**
 * A character with its skin tone, Hangul vowel and final consonant, and combining marks. Longer clusters are split, so that each piece fits
 * on any line.
 */
const clusters = lazy(() => /(?:\p{Regional_Indicator}{2}|.)(?:\p{Emoji_Modifier}|[\u1160-\u11ff]{1,2})?[\p{Mn}\p{Me}]{0,30}/gsu);

/** Terminal cells that escaped text takes. It is measured by cluster, as `fit` cuts it. */
export function cells(text: string): number {
  if (PLAIN.test(text)) return text.length;
  return sumOf(text.match(clusters()) ?? [], cellsOf);
}

/** string-width segments its input on every call, which is slow for text that is measured repeatedly while it is wrapped. */
const widths = new Map<string, number>();

/** Terminal cells of one cluster or code point. A character that `escape` would replace counts as one, so 0 means a combining mark. */
export function cellsOf(cluster: string): number {
  return widths.getOrInsertComputed(cluster, () => (PLAIN.test(cluster) || cluster.search(unsafe()) === 0 ? 1 : stringWidth(cluster)));
}

/** The longest prefix of escaped text that fits into `room` cells. Combining marks stay with their base character. */
export function fit(text: string, room: number): string {
  if (PLAIN.test(text)) return text.slice(0, Math.max(0, room));
  let used = 0;
  let end = 0;
  for (const [cluster] of text.matchAll(clusters())) {
    used += cellsOf(cluster);
    if (used > room) break;
    end += cluster.length;
  }
  return text.slice(0, end);
}

export function pad(text: string, room: number): string {
  return text + ' '.repeat(Math.max(0, room - cells(text)));
}

/** Truncates text to `room` cells, ending it with `mark`. */
export function shorten(text: string, room: number, mark: string): string {
  return cells(text) <= room ? text : fit(text, room - cells(mark)) + mark;
}

const ENTITIES: Readonly<Record<string, string>> = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;', "'": '&#39;' };

const safe = (line: string): string =>
  escape(line)
    .replace(/[\ufffe\uffff]/g, (char) => `\\u${char.charCodeAt(0).toString(16)}`)
    .replace(/[&<>"']/g, (char) => ENTITIES[char]!);

/**
 * Escapes text for XML or HTML. Control, invisible and forbidden (XML 1.0) characters become visible escapes. Line feeds stay, but no line
 * can be read as a command by a CI runner.
 */
export const markup = (text: string): string =>
  text
    .split('\n')
    .map((line, i) => (i === 0 ? safe(line) : inert(safe(line))))
    .join('\n');

/** The same for a quoted attribute, where a parser would turn a line feed into a space. */
export const attribute = (text: string): string => text.split('\n').map(safe).join('&#10;');
