import { osNames } from '../../../kubernetes/platforms/names.js';
import { type Filter, giveUp, joinLines, splitLines, knownArguments, expressionsOf } from './evaluation.js';
import { UNKNOWN_FIELD } from './fields.js';
import { fromBasic, regexFor } from './patterns.js';
import { escapeRegex, lazyRegexWith } from '../../../model/regex.js';

/** What a table of nodes may show in a cell that is unknown. */
const VERSION = /v\d+\\?\.\d|(?<![\d.])1\\?\.\d\d(?!\d)/;
const nodeInfoPattern = lazyRegexWith('i')`ubuntu|debian|${osNames}|flatcar|coreos|linux|containerd|docker|cri-o`;

/** The matching lines and those around them. `--` separates groups. */
function withContext(lines: readonly string[], hits: readonly number[], before: number, after: number): string[] {
  const shown: string[] = [];
  let next = 0;
  for (const hit of hits) {
    if (hit - before > next && shown.length > 0) shown.push('--');
    shown.push(...lines.slice(Math.max(next, hit - before), hit + after + 1));
    next = hit + after + 1;
  }
  return shown;
}

export const grep: Filter = (args, input, spend) => {
  const options = knownArguments(args, 'e= m= A= B= v i w x q c o s h a E F P quiet color');
  const convert = options.has('F') ? escapeRegex : options.has('E', 'P') ? String : fromBasic;
  const any = expressionsOf(options)
    .flatMap((pattern) => pattern.split('\n'))
    .map((pattern) => convert(pattern))
    .join('|');
  // In Perl's syntax, what precedes \K is not a part of the match.
  const [, skipped, kept] = (options.has('P') && /^([^|(]*)\\K([^|]*)$/.exec(any)) || [];
  const body = skipped === undefined ? any : `${skipped}(${kept})`;
  const pattern = options.has('x') ? `^(?:${body})$` : options.has('w') ? `(?<!\\w)(?:${body})(?!\\w)` : body;
  const matchesIn = (line: string): string[] =>
    [...line.matchAll(regexFor(pattern, line, spend, options.has('i') ? 'gi' : 'g'))].map((match) => match[skipped === undefined ? 0 : 1]!);
  const all = splitLines(input);
  const looksForAge = /[\d\]+*][dhm](?![\w-])/.test(any) && input.includes(UNKNOWN_FIELD);
  const lacksVersion = VERSION.test(any) && all.some((line) => line.includes(UNKNOWN_FIELD) && !VERSION.test(line));
  if (looksForAge || lacksVersion || all.includes(UNKNOWN_FIELD)) giveUp();
  const hits = [...all.keys()]
    .filter((index) => matchesIn(all[index]!).length > 0 !== options.has('v'))
    .slice(0, Number(options.value('m') ?? Infinity));
  if (hits.length === (options.has('v') ? all.length : 0) && nodeInfoPattern().test(any) && /\uFDD1\s+\uFDD0/.test(input)) giveUp();
  const lines = options.has('A', 'B')
    ? withContext(all, hits, Number(options.value('B') ?? 0), Number(options.value('A') ?? 0))
    : hits.map((index) => all[index]!);
  const printed = options.has('c') ? [`${hits.length}`] : options.has('o') ? lines.flatMap(matchesIn).filter(Boolean) : lines;
  return { text: options.has('q', 'quiet') ? '' : joinLines(printed), status: Number(hits.length === 0) };
};
