/** The edit that plants a mistake. */

/** A line number, or a range such as `13-21`. Lines count from 1. */
export type Span = number | string;

/** `replace` takes the place of the text `find` or of the lines `span`, or follows the line `after`. */
export interface Edit {
  readonly find?: string;
  readonly span?: Span;
  readonly after?: number;
  readonly replace: string;
}

export function linesOf(span: Span): number[] {
  const match = /^([1-9]\d*)(?:-(\d+))?$/.exec(String(span));
  const first = Number(match?.[1]);
  const last = Number(match?.[2] ?? first);
  if (!match || last < first) throw new Error(`${span} is neither a line nor a range of lines`);
  return Array.from({ length: last - first + 1 }, (_, index) => first + index);
}

/** Each line keeps its line feed. */
export const splitLines = (text: string): string[] => text.split(/(?<=\n)/);

function replaceText(text: string, find: string, replace: string): string {
  const parts = text.split(find);
  if (parts.length !== 2) throw new Error(`the text to find occurs ${parts.length - 1} times`);
  return parts.join(replace);
}

function replaceLines(text: string, kept: number, removed: number, replace: string): string {
  const lines = splitLines(text);
  if (kept + removed > lines.length) throw new Error(`the file has no line ${kept + removed}`);
  if (replace !== '' && !replace.endsWith('\n')) throw new Error('the new lines must end with a line feed');
  return lines.toSpliced(kept, removed, replace).join('');
}

/** Throws unless the edit applies at exactly one place. */
export function applyEdit(text: string, { find, span, after, replace }: Edit): string {
  const places = [find, span, after].filter((place) => place !== undefined);
  if (places.length !== 1 || replace === undefined) throw new Error('an edit needs replace, and one of find, span and after');
  if (find !== undefined) return replaceText(text, find, replace);
  if (after !== undefined) return replaceLines(text, after, 0, replace);
  const lines = linesOf(span);
  return replaceLines(text, lines[0] - 1, lines.length, replace);
}
