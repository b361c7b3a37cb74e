import { registered } from '../../../model/registry.js';
import { lazyRegex } from '../../../model/regex.js';
import { blankTerminalText, isPasted } from '../../../source/terminal.js';
import type { Parsed } from '../../../source/yaml/parse.js';

/** What the `syntax.ts` of a balancer exports. */
export interface BalancerSyntax {
  /** The value of `Parsed.syntax` for a file with this syntax. */
  readonly name: string;
  /** Whether a text has this syntax, given its first statement and its beginning. */
  readonly matches: (first: string, text: string) => boolean;
  /** Matches a statement that occurs only in this balancer's configuration. */
  readonly statement: RegExp;
  readonly parse: (file: string, text: string) => ParsedConfiguration;
}

export type ParsedConfiguration = Omit<Parsed, 'complete'>;

/** How many characters are examined to detect the format. */
const LOOK_AHEAD = 65_536;

const balancerStatementPattern = lazyRegex`^[\s\d]*${() => registered('balancerSyntax').map(({ statement }) => statement)}`;

/** Whether a text contains load balancer configuration, even if it cannot be parsed. */
export const mentionsBalancer = (text: string): boolean =>
  text
    .slice(0, LOOK_AHEAD)
    .split(/[\r\n]/)
    .some((line) => balancerStatementPattern().test(line.slice(0, 400)));

/** Parses a load balancer's configuration, also as copied from a terminal. Undefined for any other text. */
export function openConfiguration(file: string, original: string): (ParsedConfiguration & { readonly syntax: string }) | undefined {
  const text = original.includes('\n') ? original : original.replaceAll('\r', '\n');
  const syntax = syntaxOf(blankTerminalText(text.slice(0, LOOK_AHEAD)));
  if (syntax === undefined) return undefined;
  const parsed = syntax.parse(file, blankTerminalText(text));
  return { ...parsed, source: { ...parsed.source, text }, syntax: syntax.name };
}

function syntaxOf(start: string): BalancerSyntax | undefined {
  const lines = start.split('\n');
  // A line that starts with a dot is an HAProxy condition.
  const first = lines.map((line) => line.trim()).find((line) => line !== '' && !/^[#!.]/.test(line) && !isPasted(line));
  return registered('balancerSyntax').find(({ matches }) => matches(first ?? '', start));
}
