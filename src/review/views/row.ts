import { cells, fit, pad } from '../../report/text/escape.js';
import { escape } from '../../model/escape.js';
import { type Line, line, type Piece, type Style } from '../../report/text/paint.js';
import { plural } from '../../model/list.js';
import { bodyRows, type State } from '../state.js';

/** Cuts or pads a line to `room` cells. `mark` shows a cut. */
export function exactly(pieces: Line, room: number, mark: string): Line {
  const shown = pieces.map(({ text, ...rest }): Piece => ({ ...rest, text: escape(text) }));
  const width = shown.reduce((sum, { text }) => sum + cells(text), 0);
  if (width <= room) return width === room ? shown : [...shown, { text: ' '.repeat(room - width) }];
  const kept: Piece[] = [];
  let left = room - cells(mark);
  for (const piece of shown) {
    const text = fit(piece.text, left);
    kept.push({ ...piece, text });
    left -= cells(text);
    if (text.length < piece.text.length) break;
  }
  return [...kept, { text: mark }, { text: ' '.repeat(Math.max(0, left)) }];
}

/** Aligns two texts to the left and right edges, and cuts the left one if needed. */
export function ends(left: Line, right: Line, room: number, mark: string): Line {
  const width = right.reduce((sum, { text }) => sum + cells(escape(text)), 0);
  if (width + 8 > room) return exactly(left, room, mark);
  return [...exactly(left, room - width - 1, mark), { text: ' ' }, ...right];
}

/** A line across the screen with a title in it. */
export function rule(title: string, room: number, unicode: boolean): Line {
  const dash = unicode ? '─' : '-';
  const head = title === '' ? '' : `${dash}${dash} ${escape(title)} `;
  return [{ text: pad(head, 0) + dash.repeat(Math.max(0, room - cells(head))), style: 'dim' }];
}

/** Cuts or pads a list of lines to `room` rows. */
export function filled(lines: readonly Line[], room: number): Line[] {
  return [...lines.slice(0, room), ...Array.from({ length: Math.max(0, room - lines.length) }, (): Line => [{ text: '' }])];
}

/** Rows for the lines of a `scrollingPane`. */
export const scrollRoom = ({ size }: State): number => bodyRows(size) - 1;

/** The lines from `first` on, below a title that says how many more follow. */
export function scrollingPane(state: State, title: string, lines: readonly Line[], first: number): Line[] {
  const room = scrollRoom(state);
  const top = Math.max(0, Math.min(first, lines.length - room));
  const more = lines.length - top - room;
  const heading = more > 0 ? `${title}; j: ${plural(more, 'more line')}` : title;
  return [rule(heading, state.size.columns, state.look.unicode), ...filled(lines.slice(top, top + room), room)];
}

/** Highlights the selected line. */
export const chosen = (pieces: Line, is: boolean): Line =>
  is
    ? pieces.map(({ text, style }) => ({
        text,
        style: style === 'error' || style === 'warning' || style === 'info' ? style : ('chosen' as Style),
      }))
    : pieces;

/** Escaped text, broken at the width of the screen. */
export function brokenLines(text: string, columns: number, style?: Style): Line[] {
  const lines: Line[] = [];
  let rest = text;
  do {
    const head = fit(rest, columns) || rest.slice(0, 1);
    lines.push(line(rest === '' ? '' : head, style));
    rest = rest.slice(head.length);
  } while (rest !== '');
  return lines;
}
