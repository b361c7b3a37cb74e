import { type Line, line } from '../../report/text/paint.js';
import { choices } from '../screens/export.js';
import { bodyRows, type ExportScreen, type State } from '../state.js';
import { chosen, filled } from './row.js';

export function view(state: State, screen: ExportScreen): Line[] {
  const { row } = screen;
  return filled(
    [
      line(''),
      ...choices(state, screen).map(
        ({ name, about }, i): Line => chosen([{ text: `${i === row ? '>' : ' '} ${name.padEnd(10)} ${about}` }], i === row),
      ),
      line(''),
      line('  Enter opens a preview, where c copies it and W saves it to a file.', 'dim'),
      ...(state.shows === 'tried' ? [line('  Includes the unsaved trial changes.', 'warning')] : []),
    ],
    bodyRows(state.size),
  );
}
