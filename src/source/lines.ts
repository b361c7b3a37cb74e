import { countLeading } from '../model/collections.js';
import type { Span } from './source.js';

/** Converts a text whose lines all end with CR alone. Offsets stay the same, so the readers need to know only LF. */
export const withLineFeeds = (text: string): string => (text.includes('\n') ? text : text.replaceAll('\r', '\n'));

/** The offsets at which lines begin. Lines end with `\n` or `\r\n`, which is SARIF's default. */
export function lineStarts(text: string): readonly number[] {
  const starts = [0];
  for (let i = text.indexOf('\n'); i >= 0; i = text.indexOf('\n', i + 1)) starts.push(i + 1);
  return starts;
}

/** The number, from 0, of the line an offset is in. */
export function lineAt(starts: readonly number[], offset: number): number {
  return Math.max(0, countLeading(starts, (start) => start <= offset) - 1);
}

/** The span of the trimmed line that contains an offset. */
export function lineAround(text: string, offset: number): Span {
  const lineStart = offset === 0 ? 0 : text.lastIndexOf('\n', offset - 1) + 1;
  const newline = text.indexOf('\n', offset);
  const line = text.slice(lineStart, newline < 0 ? text.length : newline);
  const indent = line.search(/\S/);
  return indent < 0 ? { start: offset, end: offset } : { start: lineStart + indent, end: lineStart + line.trimEnd().length };
}

/** The first non-blank line, which is the location of problems with the whole text. */
export function firstLine(text: string): Span {
  const first = text.search(/\S/);
  return first < 0 ? { start: 0, end: 0 } : lineAround(text, first);
}

/** The span of the code point at `offset`. At the end of the text, the empty span after its last visible character. */
export function characterAt(text: string, offset: number): Span {
  if (offset >= text.length) {
    const end = text.trimEnd().length;
    return { start: end, end };
  }
  const width = (text.codePointAt(offset) ?? 0) > 0xffff ? 2 : 1;
  return /[\r\n]/.test(text[offset]!) ? { start: offset, end: offset } : { start: offset, end: offset + width };
}
