import { lazy } from '../../../model/memoize.js';

/** Patterns for the arguments of programs, keyed by space-separated names. Each matches the arguments from their start. */
export type ArgumentPatterns = Readonly<Record<string, RegExp>>;

/** A test of whether a call matches the pattern of its program. */
export function matcherOf(table: ArgumentPatterns | (() => ArgumentPatterns)): (program: string, args: readonly string[]) => boolean {
  const patterns = lazy(
    () =>
      new Map(
        Object.entries(typeof table === 'function' ? table() : table).flatMap(([names, pattern]) =>
          names.split(/\s+/).map((name) => [name, pattern] as const),
        ),
      ),
  );
  return (program, args) => patterns().get(program)?.test(args.join(' ')) ?? false;
}
