/** Globs and regular expressions from a runbook. One that could backtrack for long is not evaluated. */
import { escapeRegex } from '../../../model/regex.js';
import { lookUp, unlessThrows } from '../../../model/values.js';
import { giveUp, known, type Spend } from './evaluation.js';

const MAX_BACKTRACKING = 20_000_000;
const BACKTRACKING_PER_OPERATION = 5_000;
const CLASSES = {
  space: '\\s',
  blank: ' \\t',
  digit: '0-9',
  xdigit: '0-9A-Fa-f',
  alpha: 'A-Za-z',
  alnum: 'A-Za-z0-9',
  upper: 'A-Z',
  lower: 'a-z',
};

export const escapeGlob = (text: string): string => text.replaceAll(/[\\*?[\]()]/g, '\\$&');

/** Converts a POSIX basic regular expression to an extended one. */
export const fromBasic = (pattern: string): string =>
  pattern.replaceAll(/\\.|[(){}|+?]/g, (token) => (token.length === 1 ? `\\${token}` : /[(){}|+?]/.test(token) ? token[1]! : token));

/** Converts a Bash pattern to a regular expression. Unlike `matchesGlob`, Bash has classes and escapes, and its `*` matches a slash. */
export const fromGlob = (glob: string): string =>
  glob.replaceAll(/\\[^]|[@!+*?]\(|\[[!^]?(?:\[:\w+:\]|[^\][]){1,99}\]|[^]/g, (token) => {
    if (token === '*') return '.*';
    if (token === '?') return '.';
    if (token.length === 1 || token.startsWith('\\')) return escapeRegex(token.at(-1)!);
    return token.startsWith('[') ? token.replace(/^\[!/, '[^') : giveUp();
  });

/** An upper estimate of the ways in which a pattern can be tried on a subject. */
function backtracking(source: string, length: number): number {
  const shape = source.replaceAll(/\\.|\[(?:\\.|[^\]\\])*\]/g, 'x').replaceAll('(?:', '(');
  if (/\)[*+{]/.test(shape.replaceAll(/\([^()*+?{|]+\)/g, 'x'))) return Infinity;
  const count = (pattern: RegExp): number => shape.match(pattern)?.length ?? 0;
  let ways = 2 ** count(/\?/g) * (count(/\|/g) + 1) ** Math.max(1, count(/\|[^|)]*\)/g));
  for (let repeats = count(/[*+{]/g) + (/^\^[^|]*$/.test(shape) ? 0 : 1); repeats > 0; repeats--) ways *= (length + repeats) / repeats;
  return ways;
}

/** Compiles an extended regular expression for use on one subject. */
export function regexFor(pattern: string, subject: string, spend: Spend, flags = ''): RegExp {
  if (pattern.length > 1000 || /\\[KAZzQh]/.test(pattern)) giveUp();
  const source = known(pattern)
    .replaceAll(/\[:(\w+):\]/g, (_, name: string) => lookUp(CLASSES, name) ?? giveUp())
    .replaceAll(/\\[<>]/g, '\\b');
  const cost = backtracking(source, subject.length);
  if (cost > MAX_BACKTRACKING) giveUp();
  spend(0.1 + pattern.length / 100 + cost / BACKTRACKING_PER_OPERATION);
  return unlessThrows(() => new RegExp(source, `s${flags}`)) ?? giveUp();
}

export const matchesShellGlob = (subject: string, glob: string, spend: Spend): boolean =>
  glob === '*' || regexFor(`^${fromGlob(glob)}$`, known(subject), spend).test(subject);
