import type { Finding } from '../../model/finding.js';
import { longestIncreasing } from '../../model/collections.js';
import { withLineFeeds } from '../../source/lines.js';
import type { Locate, Location } from '../../source/source.js';

/** The numbers of the added or changed lines of a file. Undefined if the file is not part of the change. */
export type ChangedLines = (file: string) => ReadonlySet<number> | undefined;

/**
 * Chooses where to annotate a finding, since reviewers mostly see changed lines. Prefers a location on a changed line, then the closest
 * changed line above one (or the first in its file), then the primary location.
 */
export function spotIn(changed: ChangedLines, locate: Locate): (evidence: Finding['evidence']) => Location {
  return (evidence) => {
    const all = evidence.map(({ place }) => ({ lines: changed(place.file) ?? new Set<number>(), at: locate(place) }));
    const there = all.find(({ lines, at }) => lines.has(at.line));
    const near = all.find(({ lines }) => lines.size > 0);
    if (there || !near) return (there ?? all[0]!).at;
    const lines = [...near.lines].sort((a, b) => a - b);
    const line = lines.findLast((one) => one < near.at.line) ?? lines[0]!;
    return { file: near.at.file, line, column: 1, endLine: line, endColumn: 1 };
  };
}

/**
 * The 1-based numbers of added or changed lines, by Bram Cohen's patience diff. Lines that only moved are excluded. Without `before`, all
 * lines count.
 */
export function touchedLines(before: string | undefined, after: string): ReadonlySet<number> {
  const [old, now] = [before === undefined ? [] : linesOf(before), linesOf(after)];
  const kept = [new Set<number>(), new Set<number>()] as const;
  match({ old, now, kept }, [0, old.length], [0, now.length]);
  const moved = new Map<string, number>();
  for (const [i, line] of old.entries()) if (!kept[0].has(i)) moved.set(line, (moved.get(line) ?? 0) + 1);
  const touched = new Set<number>();
  for (const [i, line] of now.entries()) {
    if (kept[1].has(i)) continue;
    const left = moved.get(line) ?? 0;
    if (left > 0 && line.trim() !== '') moved.set(line, left - 1);
    else touched.add(i + 1);
  }
  return touched;
}

/** Ignores the style of line endings. */
const linesOf = (text: string): string[] => withLineFeeds(text).split(/\r?\n/);

interface Sides {
  readonly old: readonly string[];
  readonly now: readonly string[];
  /** The 0-based numbers of the matched lines on each side. */
  readonly kept: readonly [Set<number>, Set<number>];
}
type LineRange = readonly [from: number, to: number];

/** Records the matching lines of two ranges: the common prefix and suffix, and recursively the parts between unique common lines. */
function match(sides: Sides, [a, aEnd]: LineRange, [b, bEnd]: LineRange): void {
  const { old, now, kept } = sides;
  const same = (i: number, j: number) => {
    kept[0].add(i);
    kept[1].add(j);
  };
  while (a < aEnd && b < bEnd && old[a] === now[b]) same(a++, b++);
  while (a < aEnd && b < bEnd && old[aEnd - 1] === now[bEnd - 1]) same(--aEnd, --bEnd);
  if (a === aEnd || b === bEnd) return;
  const [inOld, inNow] = [uniqueLines(old, [a, aEnd]), uniqueLines(now, [b, bEnd])];
  const common = [...inOld].flatMap(([line, i]) => (inNow.has(line) ? [[i, inNow.get(line)!] as const] : []));
  const anchors = longestIncreasing(common, ([, line]) => line);
  if (anchors.length === 0) return;
  for (const [n, [i, j]] of anchors.entries()) {
    same(i, j);
    match(sides, [n === 0 ? a : anchors[n - 1]![0] + 1, i], [n === 0 ? b : anchors[n - 1]![1] + 1, j]);
  }
  const [i, j] = anchors.at(-1)!;
  match(sides, [i + 1, aEnd], [j + 1, bEnd]);
}

/** The lines that occur once in a range, with their numbers. */
function uniqueLines(lines: readonly string[], [from, to]: LineRange): ReadonlyMap<string, number> {
  const found = new Map<string, number>();
  for (let i = from; i < to; i++) found.set(lines[i]!, found.has(lines[i]!) ? -1 : i);
  return new Map([...found].filter(([, i]) => i >= 0));
}
