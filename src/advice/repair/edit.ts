import type { Source } from '../../source/source.js';

/** A replacement in a file's text. Offsets are in UTF-16 units, and `end` is exclusive. */
export interface Edit {
  readonly file: string;
  readonly start: number;
  readonly end: number;
  readonly text: string;
}

/** Why something cannot be written as an edit, as a clause. */
export interface EditFailure {
  readonly trouble: string;
}

/** Edits of one file, or why there are none. */
export type Outcome = { readonly edits: readonly Edit[] } | EditFailure;

export const editFailure = (why: string): EditFailure => ({ trouble: why });

/** Combines outcomes: the first failure, or else all edits in order. */
export function combineEdits(outcomes: readonly Outcome[]): Outcome {
  const bad = outcomes.find((one) => 'trouble' in one);
  return bad ?? { edits: outcomes.flatMap((one) => ('edits' in one ? one.edits : [])) };
}

/** Applies edits. Undefined if two overlap. Insertions at the same offset keep their order. */
export function applyEdits(text: string, edits: readonly Edit[]): string | undefined {
  const sorted = edits.map((edit, order) => ({ ...edit, order })).sort((a, b) => a.start - b.start || a.end - b.end || a.order - b.order);
  let result = '';
  let at = 0;
  for (const { start, end, text: put } of sorted) {
    if (start < at) return undefined;
    result += text.slice(at, start) + put;
    at = end;
  }
  return result + text.slice(at);
}

/** The line ending that a text uses. */
export const eolOf = (text: string): string => (/\r\n/.test(text) ? '\r\n' : '\n');

export const lineStart = (text: string, at: number): number => (at === 0 ? 0 : text.lastIndexOf('\n', at - 1) + 1);

/** The offset after the line in which a span ends (`end` is exclusive), past any trailing comment. */
export function lineEnd(text: string, end: number): number {
  const newline = text.indexOf('\n', Math.max(0, end - 1));
  return newline < 0 ? text.length : newline + 1;
}

/** Inserts lines at the start of a line, or at the end of the text. */
export function insertLines({ file, text }: Source, at: number, indent: string, lines: readonly string[]): Edit[] {
  const eol = eolOf(text);
  const isLineStart = at === 0 || text[at - 1] === '\n';
  const inserted = lines.map((line) => (isLineStart ? indent + line + eol : eol + indent + line)).join('');
  return lines.length === 0 ? [] : [{ file, start: at, end: at, text: inserted }];
}
