import { present } from '../../report/text/escape.js';
import { type Line } from '../../report/text/paint.js';
import { withoutSecrets } from '../../source/secrets/find.js';
import { bodyRows, type State, type TextScreen } from '../state.js';
import { brokenLines, filled } from './row.js';

/** The lines of a text, broken at the width of the screen. */
export function textLines({ text }: TextScreen, { size, subject }: State): readonly Line[] {
  // An exported patch has the real lines.
  return withoutSecrets(subject.sources.mask?.(text) ?? text)
    .replace(/\n$/, '')
    .split('\n')
    .flatMap((row) => brokenLines(present(row, 0), size.columns));
}

export function view(state: State, screen: TextScreen): Line[] {
  const room = bodyRows(state.size);
  return filled(textLines(screen, state).slice(screen.top, screen.top + room), room);
}
