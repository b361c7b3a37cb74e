import { tokens } from '../model/place.js';
import { lineStarts } from './lines.js';
import type { Source, Span } from './source.js';

/** The lines of a text, without their ends. */
export const linesOf = (text: string): string[] => text.split(text.includes('\n') ? /\r?\n/ : '\r');

/** Locates pointers in plain text: `/0/7` is the eighth line, trimmed, and `/0/7/a-b` is its 0-based columns `[a, b)`. */
export function lineSource(file: string, text: string): Source {
  let starts: readonly number[] | undefined;
  return {
    file,
    text,
    comments: () => [],
    raw: () => undefined,
    locate(pointer): Span {
      starts ??= lineStarts(text);
      const [, line, columns] = tokens(pointer);
      const number = Math.min(Number(line ?? 0) || 0, starts.length - 1);
      const start = starts[number]!;
      const whole = text.slice(start, starts[number + 1] ?? text.length).trimEnd();
      const range = /^(\d+)-(\d+)$/.exec(columns ?? '');
      if (range) return { start: start + Number(range[1]), end: start + Math.min(Number(range[2]), whole.length) };
      const indent = whole.search(/\S/);
      return { start: start + Math.max(0, indent), end: start + whole.length };
    },
  };
}
