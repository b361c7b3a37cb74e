/** Kubernetes names cannot contain `*`. */
export const isPattern = (text: string): boolean => text.includes('*');

/** The text that each `*` of a pattern matches, greedily and without backtracking. Undefined without a match or a `*`. */
export function captureWildcards(pattern: string, name: string): string[] | undefined {
  const [prefix = '', ...parts] = pattern.split('*');
  const suffix = parts.pop();
  if (suffix === undefined || !name.startsWith(prefix) || !name.slice(prefix.length).endsWith(suffix)) return undefined;
  let rest = name.slice(prefix.length, name.length - suffix.length);
  const matched: string[] = [];
  for (const part of parts.reverse()) {
    const index = rest.lastIndexOf(part);
    if (index < 0) return undefined;
    matched.push(rest.slice(index + part.length));
    rest = rest.slice(0, index);
  }
  return [rest, ...matched.reverse()];
}

/** Matches a pattern in which `*` stands for any text. Unlike in `matchesGlob`, which is for paths, `/` and `?` are ordinary characters. */
export const matchesWildcard = (name: string, pattern: string): boolean =>
  name === pattern || captureWildcards(pattern, name) !== undefined;
