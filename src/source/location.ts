import { lineAt } from './lines.js';
import type { Locate, Location, Source, Span } from './source.js';

const indices = new WeakMap<Source, number[]>();

/** Line start offsets, computed lazily and cached: at least `count` of them, and one after `offset`. */
function startsUntil(source: Source, count: number, offset: number): readonly number[] {
  let starts = indices.get(source);
  if (!starts) indices.set(source, (starts = [0]));
  let last = starts.at(-1)!;
  while (starts.length < count || last <= offset) {
    const newline = source.text.indexOf('\n', last);
    if (newline < 0) break;
    last = newline + 1;
    starts.push(last);
  }
  return starts;
}

/** The start offsets of at least the first `count` lines, if the text has that many. */
export const startsOf = (source: Source, count: number): readonly number[] => startsUntil(source, count, -1);

function point(source: Source, offset: number): { line: number; column: number } {
  const piece = source.streamed?.pieceAt(offset);
  if (piece) {
    const { line, column } = point(piece.source, offset - piece.offset);
    return { line: piece.line + line - 1, column: line === 1 ? piece.column + column - 1 : column };
  }
  const starts = startsUntil(source, 0, offset);
  const line = lineAt(starts, offset);
  const begin = starts[line]!;
  return { line: line + 1, column: offset - begin + 1 };
}

/** Converts a span to SARIF's convention: 1-based lines and UTF-16 columns, end exclusive. */
export function locationOf(source: Source, span: Span): Location {
  const start = point(source, span.start);
  const end = point(source, Math.max(span.start, span.end));
  return { file: source.file, line: start.line, column: start.column, endLine: end.line, endColumn: end.column };
}

/**
 * Converts places to locations. A place in an unknown file maps to its first line. A value that opens with a bracket at the end of a line
 * is located by its key, which is more informative.
 */
export function locator(sources: ReadonlyMap<string, Source>): Locate {
  return ({ file, pointer, key }) => {
    const source = sources.get(file);
    if (!source) return { file, line: 1, column: 1, endLine: 1, endColumn: 1 };
    const span = source.locate(pointer, key);
    const piece = source.streamed?.pieceAt(span.start) ?? { source, offset: 0 };
    const start = span.start - piece.offset;
    const isBare = /^[[{]\r?\n/.test(piece.source.text.slice(start, start + 3));
    return locationOf(source, isBare ? source.locate(pointer, true) : span);
  };
}

/** Line `n`, from 1, without its line end; undefined where there is none. */
export function lineOf(source: Source, n: number): string | undefined {
  const starts = startsOf(source, n + 1);
  const start = starts[n - 1];
  if (start === undefined) return undefined;
  const next = starts[n];
  const line = source.text.slice(start, next === undefined ? undefined : next - 1);
  return line.endsWith('\r') ? line.slice(0, -1) : line;
}
