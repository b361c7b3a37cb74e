import type { Change } from '../../advice/repair/change.js';
import { type DiffLine, unified } from '../../advice/repair/diff.js';
import type { Sources } from '../reporter.js';
import { withoutSecrets } from '../../source/secrets/find.js';

/** A unified diff for display, with secrets masked. */
export function shownDiff(change: Change, sources: Sources): DiffLine[] {
  let row = 0;
  return unified(change).map((one) => {
    const { kind, text } = one;
    const begins = /^@@ -(\d+)/.exec(kind === '@' ? text : '');
    if (begins) row = Number(begins[1]);
    if (kind === 'file' || kind === '@') return one;
    const known = kind === '+' ? undefined : sources.line(change.file, row);
    if (kind !== '+') row++;
    // The file may have changed since the diff was made.
    const fits = known !== undefined && known.length === text.replace(/\r$/, '').length;
    return { kind, text: fits ? known + text.slice(known.length) : withoutSecrets(sources.mask?.(text) ?? text) };
  });
}
