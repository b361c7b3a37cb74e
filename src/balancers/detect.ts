import { isHaproxy, parseHaproxy } from './haproxy/syntax.js';
import { isKeepalived, parseKeepalived } from './keepalived/syntax.js';
import { textStart } from '../source/lines.js';
import { isNginx, parseNginx } from './nginx/syntax.js';
import { isPasted } from '../source/pasted.js';
import type { Source, SyntaxProblem } from '../source/source.js';
import { blankTerminalText } from '../source/terminal.js';
import { looksLikeTmos, parseTmos } from './f5/tmos/parse.js';

export interface Configuration {
  readonly source: Source;
  readonly documents: unknown[];
  readonly problems: SyntaxProblem[];
  readonly syntax: keyof typeof PARSERS;
}

/** How many characters are examined to detect the format. */
const LOOK_AHEAD = 65_536;

/** Statements that only a load balancer's configuration has: HAProxy, nginx `stream`, keepalived and BIG-IP. */
const BALANCER_STATEMENT =
  /^[\s\d]*(?:server(?:-template)? +\S+ +.*:\d+.* check\b|default_backend +\S|stream *\{|vrrp_instance +\S|ltm (?:pool|virtual) +\S)/;

/** Whether a text contains load balancer configuration, even if it cannot be parsed. */
export const mentionsBalancer = (text: string): boolean =>
  text
    .slice(0, LOOK_AHEAD)
    .split(/[\r\n]/)
    .some((line) => BALANCER_STATEMENT.test(line.slice(0, 400)));

/** Parses a load balancer's configuration, also as copied from a terminal. Undefined for any other text. */
export function openConfiguration(file: string, original: string): Configuration | undefined {
  const text = original.includes('\n') ? original : original.replaceAll('\r', '\n');
  const syntax = parserFor(blankTerminalText(text.slice(0, LOOK_AHEAD)));
  if (syntax === undefined) return undefined;
  const parsed = PARSERS[syntax](file, blankTerminalText(text));
  return { ...parsed, source: { ...parsed.source, text }, syntax };
}

const PARSERS = { haproxy: parseHaproxy, keepalived: parseKeepalived, nginx: parseNginx, tmos: parseTmos } as const;

/** The format of a text, judged by its first statement and by what follows. */
function parserFor(start: string): Configuration['syntax'] | undefined {
  if (looksLikeTmos(start)) return 'tmos';
  const lines = start.slice(textStart(start)).split('\n');
  // A line that starts with a dot is an HAProxy condition.
  const first = lines.map((line) => line.trim()).find((line) => line !== '' && !/^[#!.]/.test(line) && !isPasted(line));
  if (first === undefined) return undefined;
  if (isHaproxy(first, start)) return 'haproxy';
  if (isKeepalived(first, start)) return 'keepalived';
  return isNginx(first, start) ? 'nginx' : undefined;
}
