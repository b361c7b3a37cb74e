/** Carries a line, or an edit, from one version of a text to another. */
import { diffArrays } from 'diff';

/** Lines `start` to `end` (from 0, without `end`) are replaced by `lines`. */
interface Hunk {
  readonly start: number;
  readonly end: number;
  readonly lines: readonly string[];
}

export function hunksOf(before: string, after: string): Hunk[] {
  const hunks: Hunk[] = [];
  let position = 0;
  for (const { added, removed, value } of diffArrays(before.split('\n'), after.split('\n'))) {
    const end = added ? position : position + value.length;
    if (added || removed) {
      const open = hunks.at(-1)?.end === position ? hunks.pop() : undefined;
      hunks.push({ start: open?.start ?? position, end, lines: [...(open?.lines ?? []), ...(added ? value : [])] });
    }
    position = end;
  }
  return hunks;
}

const shiftAt = (hunks: readonly Hunk[], index: number): number =>
  hunks.filter(({ end }) => end <= index).reduce((sum, { start, end, lines }) => sum + lines.length - (end - start), 0);

/** Where a line of `before` is in `after`, counted from 1. A line that was replaced maps to the start of what replaced it. */
export function movedLine(before: string, after: string, line: number): number {
  const hunks = hunksOf(before, after);
  const index = hunks.find(({ start, end }) => start < line && line <= end)?.start ?? line - 1;
  return index + shiftAt(hunks, index) + 1;
}

/** An insertion depends on the line that follows it, because a comment is about that line. */
const reachOf = ({ start, end }: Hunk): number => Math.max(end, start + 1);

function conflicts(own: Hunk, other: Hunk): boolean {
  const isInsertion = other.start === other.end;
  if (!isInsertion) return own.start < other.end && other.start < reachOf(own);
  const isSameText = own.start === other.start && own.end === other.end && own.lines.join('\n') === other.lines.join('\n');
  return isSameText || (own.start < other.start && other.start < own.end);
}

/** Applies the difference between `before` and `after` to `current`. Undefined if the lines that it depends on have changed. */
export function rebased(before: string, after: string, current: string): string | undefined {
  if (current === before) return after;
  const own = hunksOf(before, after);
  const others = hunksOf(before, current);
  if (own.some((hunk) => others.some((other) => conflicts(hunk, other)))) return undefined;
  const lines = current.split('\n');
  for (const { start, end, lines: inserted } of own.toReversed()) lines.splice(start + shiftAt(others, start), end - start, ...inserted);
  return lines.join('\n');
}
