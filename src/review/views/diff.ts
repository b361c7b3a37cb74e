import { wrap } from '../../report/text/wrap.js';
import { escape } from '../../model/escape.js';
import { present } from '../../report/text/escape.js';
import { type Line, line } from '../../report/text/paint.js';
import { shownDiff } from '../../report/text/shown-diff.js';
import { bodyRows, type DiffScreen, type State } from '../state.js';
import { brokenLines, exactly, filled } from './row.js';

export function diffLines({ changes, summary }: DiffScreen, { subject, size, look }: State): readonly Line[] {
  const mark = look.unicode ? '…' : '...';
  const header = (summary ? [...summary, ''] : []).flatMap((text) =>
    text.length > size.columns ? wrap(escape(text), size.columns) : text,
  );
  const diff = changes.flatMap((change) =>
    shownDiff(change, subject.sources).flatMap(({ kind, text }) => {
      const words = kind === 'file' || kind === '@' ? text : `${kind}${present(text.replace(/\r$/, ''), 1)}`;
      const style = kind === '+' ? 'info' : kind === '-' ? 'error' : kind === ' ' ? undefined : 'bold';
      return brokenLines(escape(words), size.columns, style);
    }),
  );
  return [...header.map((text) => exactly(line(text), size.columns, mark)), ...diff];
}

export function view(state: State, screen: DiffScreen): Line[] {
  const room = bodyRows(state.size);
  return filled(diffLines(screen, state).slice(screen.top, screen.top + room), room);
}
