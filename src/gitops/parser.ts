import type { Input, Parsed } from '../input/read/fragment.js';
import { parseInput } from '../input/read/parse.js';

export type Parser = (input: Input) => Parsed;

/** Parses each version of a file once, for all passes of a command, and for both sides of a comparison. */
export function cachingParser(): Parser {
  const versions = new Map<string, { readonly text: string; readonly parsed: Parsed }[]>();
  return (input) => {
    const known = versions.get(input.file) ?? [];
    const found = known.find(({ text }) => text === input.text);
    if (found) return found.parsed;
    const parsed = parseInput(input);
    versions.set(input.file, [...known, { text: input.text, parsed }]);
    return parsed;
  };
}
