/** The path patterns of the git generator. Neither syntax gives `**` a meaning of its own. */

const MARK = /\\[^]|\[[!^]?[^\]]+\]|[^]/gu;

function isInClass(letter: string, members: string): boolean {
  return [...members.matchAll(/\\?([^])(?:-\\?([^]))?/gu)].some(([, first, last = first]) => first! <= letter && letter <= last!);
}

/** Simulates an NFA, because a regular expression with many stars can take exponential time. */
function matches(path: string, pattern: string, syntax: 'go' | 'git'): boolean {
  const marks = pattern.match(MARK) ?? [];
  function accepts(mark: string, letter: string): boolean {
    if (mark === '*' || mark === '?') return syntax === 'git' || letter !== '/';
    if (!/^\[./s.test(mark)) return letter === mark.replace(/^\\/, '');
    const isNegated = mark[1] === '^' || (mark[1] === '!' && syntax === 'git');
    return isInClass(letter, mark.slice(isNegated ? 2 : 1, -1)) !== isNegated;
  }
  function skippingStars(indexes: readonly number[]): number[] {
    const reached = new Set(indexes);
    for (const index of reached) if (marks[index] === '*') reached.add(index + 1);
    return [...reached];
  }
  let active = skippingStars([0]);
  for (const letter of path) {
    const accepting = active.filter((index) => index < marks.length && accepts(marks[index]!, letter));
    if (accepting.length === 0) return false;
    active = skippingStars(accepting.map((index) => (marks[index] === '*' ? index : index + 1)));
  }
  return active.includes(marks.length);
}

/** Go's `path.Match`, which `filterApps` in argoproj/argo-cd `applicationset/generators/git.go` calls. */
export const matchesDirectory = (path: string, pattern: string): boolean => matches(path, pattern, 'go');

/** A pathspec of `git ls-files`, which `LsFiles` in argoproj/argo-cd `util/git/client.go` runs by default. */
export function matchesPathspec(path: string, written: string): boolean {
  const pattern = written.replace(/^\.\//, '');
  return `${path}/`.startsWith(pattern.replace(/\/?$/, '/')) || matches(path, pattern, 'git');
}
