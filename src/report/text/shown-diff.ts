import type { Change } from '../../advice/repair/change.js';
import { type DiffLine, unified } from '../../advice/repair/diff.js';
import { escape } from '../../model/escape.js';
import { memoize } from '../../model/memoize.js';
import { withoutSecrets } from '../../source/secrets/find.js';
import type { Sources } from '../reporter.js';

const HUNK = /^@@ -(\d+),\d+ \+(\d+)/;

/** A review draws the same diff for every key. */
const diffUnder = memoize((sources: Sources) => memoize((change: Change) => maskedDiff(change, sources)));

/** A unified diff for display, with credentials masked. Each line comes from the texts of the change, whatever the sources hold by now. */
export const shownDiff = (change: Change, sources: Sources): readonly DiffLine[] => diffUnder(sources)(change);

function maskedDiff(change: Change, { linesOfVersion, mask }: Sources): DiffLine[] {
  const oldLines = linesOfVersion?.(change.file, change.before ?? '');
  const newLines = linesOfVersion?.(change.file, change.after);
  let oldRow = 0;
  let newRow = 0;
  return unified(change).map((one) => {
    const { kind, text } = one;
    const hunk = kind === '@' ? HUNK.exec(text) : null;
    if (hunk) {
      oldRow = Number(hunk[1]);
      newRow = Number(hunk[2]);
    }
    if (kind === 'file' || kind === '@') return one;
    const quoted = kind === '+' ? newLines?.(newRow) : oldLines?.(oldRow);
    if (kind !== '+') oldRow++;
    if (kind !== '-') newRow++;
    if (quoted === undefined) return { kind, text: withoutSecrets(mask?.(text) ?? text) };
    // The commands of a new line have not been searched for credentials yet.
    const shown = kind === '+' ? withoutSecrets(quoted) : quoted;
    return { kind, text: text.endsWith('\r') && !shown.endsWith('\r') ? `${shown}\r` : shown };
  });
}

/** Keeps the tabs and the carriage return that a patch needs to apply. */
export const printable = (text: string): string =>
  text.replace(/\r$/, '').split('\t').map(escape).join('\t') + (text.endsWith('\r') ? '\r' : '');

/** The masked diffs as the lines of a patch. */
export const patchLines = (changes: readonly Change[], sources: Sources): string[] =>
  changes
    .flatMap((change) => shownDiff(change, sources))
    .map(({ kind, text }) => (kind === 'file' || kind === '@' ? '' : kind) + printable(text));
