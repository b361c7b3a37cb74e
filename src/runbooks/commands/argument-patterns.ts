/** Patterns for the arguments of programs, keyed by space-separated names. Each matches the arguments from their start. */
export type ArgumentPatterns = Readonly<Record<string, RegExp>>;

/** A test of whether a call matches the pattern of its program. */
export function matcherOf(table: ArgumentPatterns): (program: string, args: readonly string[]) => boolean {
  const patterns = new Map(Object.entries(table).flatMap(([names, pattern]) => names.split(/\s+/).map((name) => [name, pattern] as const)));
  return (program, args) => patterns.get(program)?.test(args.join(' ')) ?? false;
}
