/** Reads gitignore(5) files without starting git. The user's global file is ignored, so that results are the same on every machine. */
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join, resolve, sep } from 'node:path';
import ignore, { type Ignore } from 'ignore';
import { memoizeRecent } from '../../model/memoize.js';
import { unlessThrows } from '../../model/values.js';

/** The patterns of one file, and the folder they apply to. */
interface Level {
  readonly folder: string;
  /** The matcher for paths with this many parent folders below `folder`. */
  readonly matcherAt: (depth: number) => Ignore;
}

/** The patterns that apply in a folder, from the repository root down. */
export type Ignores = readonly Level[];

/** Patterns with more stars are slow to match and are skipped, so the files that they would exclude are read. */
const STARS = 8;

/** The ignore rules of a folder and its parents. There are none outside a repository, or if the requested folder is itself ignored. */
export function ignoresOf(folder: string): Ignores {
  const chain: string[] = [];
  for (let here = resolve(folder); ; here = dirname(here)) {
    chain.unshift(here);
    if (existsSync(join(here, '.git'))) break;
    if (dirname(here) === here) return [];
  }
  const [top] = chain;
  let ignores: Ignores = [levelOf(top!, patternsOf(join(top!, '.git/info/exclude')))];
  for (const [i, here] of chain.entries()) {
    if (i > 0 && isIgnored(ignores, here, true)) return [];
    ignores = inFolder(ignores, here);
  }
  return ignores;
}

/** Adds the patterns of a folder to those of its parents. */
export function inFolder(ignores: Ignores, folder: string): Ignores {
  const patterns = patternsOf(join(folder, '.gitignore'));
  return patterns.length === 0 ? ignores : [...ignores, levelOf(folder, patterns)];
}

/** Whether git ignores an untracked absolute path. The last matching pattern of the nearest file decides. */
export function isIgnored(ignores: Ignores, path: string, isFolder: boolean): boolean {
  for (const { folder, matcherAt } of ignores.toReversed()) {
    const names = path.slice(folder.endsWith(sep) ? folder.length : folder.length + 1).split(sep);
    const { ignored, unignored } = matcherAt(names.length - 1).test(names.join('/') + (isFolder ? '/' : ''));
    if (ignored || unignored) return ignored;
  }
  return false;
}

function patternsOf(file: string): readonly string[] {
  const text = unlessThrows(() => readFileSync(file, 'utf8'));
  if (text === undefined) return [];
  return text.split(/\r?\n/).filter((line) => line.split('*').length - 1 <= STARS);
}

/**
 * `ignore` excludes everything below a folder that its patterns match, but another file may have included that folder again. Callers
 * have already checked the parents of a path against all files, so each matcher includes the parents and tests only the path itself.
 */
const matchersOf = memoizeRecent((patterns): Level['matcherAt'] => {
  const options = { ignoreCase: false, allowRelativePaths: true };
  const own = ignore(options).add(patterns);
  const parents = (depth: number): string[] => Array.from({ length: depth }, (_, i) => `!/${'*/'.repeat(i + 1)}`);
  const matchers: Ignore[] = [];
  return (depth) => (matchers[depth] ??= ignore(options).add(own).add(parents(depth)));
});

export const levelOf = (folder: string, patterns: readonly string[]): Level => ({ folder, matcherAt: matchersOf(patterns.join('\n')) });
