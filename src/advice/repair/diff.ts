import { structuredPatch } from 'diff';
import type { Change } from './change.js';

/** Lines of a comparison as `diff -u` prints them. */
export interface DiffLine {
  readonly kind: ' ' | '-' | '+' | '@' | 'file';
  readonly text: string;
}

const CONTEXT = 3;

/** The lines of a unified diff. A changed or missing line ending counts as a changed line. */
export function unified({ file, before, after }: Change): DiffLine[] {
  const { hunks } = structuredPatch(file, file, before ?? '', after, undefined, undefined, { context: CONTEXT });
  if (hunks.length === 0) return [];
  // As in git's own diffs, a tab marks the end of a name that contains a space.
  const name = file.includes(' ') ? `${file}\t` : file;
  return [
    { kind: 'file', text: before === undefined ? '--- /dev/null' : `--- a/${name}` },
    { kind: 'file', text: `+++ b/${name}` },
    ...hunks.flatMap(({ oldStart, oldLines, newStart, newLines, lines }): DiffLine[] => [
      { kind: '@', text: `@@ -${range(oldStart, oldLines)} +${range(newStart, newLines)} @@` },
      ...lines.map(hunkLine),
    ]),
  ];
}

/** A patch for `patch -p1` and `git apply`. */
export const patchText = (changes: readonly Change[]): string =>
  changes.flatMap((change) => unified(change).map(({ kind, text }) => `${kind === 'file' || kind === '@' ? '' : kind}${text}\n`)).join('');

/** An empty range is numbered by the line before it. */
const range = (start: number, length: number): string => `${length === 0 ? start - 1 : start},${length}`;

/** A line without a prefix is the "No newline at end of file" marker. */
function hunkLine(line: string): DiffLine {
  const kind = line[0];
  return kind === ' ' || kind === '-' || kind === '+' ? { kind, text: line.slice(1) } : { kind: '@', text: line };
}
