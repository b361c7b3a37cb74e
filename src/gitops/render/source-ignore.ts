/** The files that Flux leaves out of an artifact (fluxcd/source-controller `docs/spec/v1/gitrepositories.md`, "Excluding files"). */
import { posix } from 'node:path';
import ignore from 'ignore';
import { memoize } from '../../model/memoize.js';
import type { RenderContext } from './context.js';
import { joinPath, type Tree } from '../tree.js';

/** Patterns with more stars are slow to match and are skipped. The project's own limit. */
const MAX_STARS = 8;

/** Unlike in git, a pattern can include a file again whose folder is excluded. So each pattern is matched by itself. */
function matcherOf(text: string): (path: string) => boolean | undefined {
  const lines = text.split(/\r?\n/).filter((line) => /^[^#\s]/.test(line) && line.split('*').length - 1 <= MAX_STARS);
  const patterns = lines.map((line) => ({
    excludes: !line.startsWith('!'),
    matcher: ignore({ ignoreCase: false, allowRelativePaths: true }).add(line.replace(/^!/, '')),
  }));
  return (path) => patterns.findLast(({ matcher }) => matcher.ignores(path))?.excludes;
}

const matchersOf = memoize((_: Tree) => new Map<string, ReturnType<typeof matcherOf>>());

/** `patterns` is `spec.ignore` of the source. It overrules the `.sourceignore` files, of which the nearest decides. */
export function sourceIgnore({ tree, used }: RenderContext, patterns: string | undefined): (file: string) => boolean {
  const matcher = (text: string): ReturnType<typeof matcherOf> => matchersOf(tree).getOrInsertComputed(text, () => matcherOf(text));
  return (file) => {
    const rooted = tree.rooted(file);
    let verdict = patterns === undefined ? undefined : matcher(patterns)(rooted);
    const parts = rooted.split('/');
    let folder = file;
    for (let depth = 1; depth <= parts.length && verdict === undefined; depth++) {
      folder = folder === '.' || folder.endsWith('..') ? joinPath(folder, '..') : posix.dirname(folder);
      const list = folder === '.' ? '.sourceignore' : `${folder}/.sourceignore`;
      const text = tree.text(list);
      if (text === undefined) continue;
      used.add(list);
      verdict = matcher(text)(parts.slice(-depth).join('/'));
    }
    return verdict ?? false;
  };
}
