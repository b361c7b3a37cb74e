/** CI runs a sample of the costly cases, and `--long` runs them all. */
import type { Callback } from 'uvu';
import { declaring } from './runner/declare.js';

/** The runner sets this for `--long`. */
export const isLongRun = process.env.PREMORTEM_LONG !== undefined;

type Register<T> = (title: string, body: Callback<T>) => void;

/** Registers tests that only a long run has. `test` is a suite, or the result of `requires` or `corpusTests`. */
export const long = <T>(test: Register<T>) => declaring(test, { isLong: true });

/** `long` for the rows of a table. CI has those whose title contains one of the parts. */
export const longExcept =
  <T>(test: Register<T>, parts: readonly string[]): Register<T> =>
  (title, body) =>
    (parts.some((part) => title.includes(part)) ? test : long(test))(title, body);

/** All cases in a long run. Otherwise `count` of them, evenly spaced from the first. */
export function sampleOf<T>(cases: readonly T[], count: number): readonly T[] {
  if (isLongRun || count >= cases.length) return cases;
  return Array.from({ length: count }, (_, index) => cases[Math.floor((index * cases.length) / count)]!);
}

/** All pairs in a long run. Otherwise the fewest in which each row and each column occurs. */
export function pairsOf<R, C>(rows: readonly R[], columns: readonly C[]): (readonly [R, C])[] {
  if (isLongRun) return rows.flatMap((row) => columns.map((column) => [row, column] as const));
  const length = Math.max(rows.length, columns.length);
  return Array.from({ length }, (_, index) => [rows[index % rows.length]!, columns[index % columns.length]!] as const);
}
