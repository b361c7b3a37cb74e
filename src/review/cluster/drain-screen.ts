/** The keys and the lines of one drain. */
import type { Line } from '../../report/text/paint.js';
import { keepIn, moved } from '../scroll.js';
import { type Next, prompted, type State, stay, withNotice, withScreen } from '../state.js';
import { brokenLines, chosen, scrollingPane, scrollRoom } from '../views/row.js';
import { type DetailRow, detailRows, withToggled } from './drain-sections.js';
import type { DrainScreen } from './state.js';
import { openHarmsOf } from './table-screen.js';

/** A command takes as many rows as it needs, so that nothing is copied unseen. */
const rowsOf = (state: State, screen: DrainScreen): DetailRow[] =>
  detailRows(state, screen).flatMap((row) => {
    if (row.isTitle || !row.commands?.length) return row;
    const lines = brokenLines(row.pieces.map(({ text }) => text).join(''), state.size.columns - 2);
    return lines.map((pieces, index) => ({ ...row, pieces, isMatch: row.isMatch === true && index === 0 }));
  });

function select(state: State, screen: DrainScreen, row: number): State {
  const count = rowsOf(state, screen).length;
  return withScreen(state, { ...screen, row, top: keepIn(screen.top, row, scrollRoom(state), count) });
}

/** Selects the first match of the query that has been typed so far. */
export const searched = (state: State, screen: DrainScreen, query: string): State =>
  select(
    state,
    { ...screen, query },
    Math.max(
      0,
      rowsOf(state, { ...screen, query }).findIndex(({ isMatch }) => isMatch),
    ),
  );

export function press(state: State, screen: DrainScreen, key: string): Next | undefined {
  const rows = rowsOf(state, screen);
  const row = Math.min(screen.row, rows.length - 1);
  const { section, commands = [] } = rows[row]!;
  function jump(field: 'isMatch' | 'isTitle', isForward: boolean): Next {
    const found = [...rows.keys()].filter((index) => rows[index]![field]);
    const to = isForward ? (found.find((index) => index > row) ?? found[0]) : (found.findLast((index) => index < row) ?? found.at(-1));
    return to === undefined ? withNotice(state, 'nothing was found') : stay(select(state, screen, to));
  }
  switch (key) {
    case 'enter':
    case ' ': {
      if (section === undefined) return jump('isTitle', true);
      const next = withToggled(screen, section);
      const title = rowsOf(state, next).findIndex((one) => one.section === section);
      return stay(select(state, { ...next, top: title }, title));
    }
    case 'tab':
    case 'shift-tab':
      return jump('isTitle', key === 'tab');
    case 'n':
    case 'N':
      return jump('isMatch', key === 'n');
    case '/':
      return prompted(state, 'search', screen.query);
    case 'c':
      return commands.length > 0
        ? { state, effects: [{ do: 'copy', text: commands.join('\n') }] }
        : withNotice(state, 'select a command, or the title of its section');
    case 't':
      return openHarmsOf(state, screen.nodes);
    case 'esc':
      return screen.query === '' ? undefined : stay(searched(state, screen, ''));
    default: {
      const to = moved(row, key, rows.length, scrollRoom(state));
      return to === undefined ? undefined : stay(select(state, screen, to));
    }
  }
}

export function view(state: State, screen: DrainScreen): Line[] {
  const { nodes, query, top } = screen;
  const rows = rowsOf(state, screen);
  const row = Math.min(screen.row, rows.length - 1);
  const lines = rows.map(({ pieces, isMatch }, index) =>
    chosen([{ text: `${index === row ? '>' : ' '}${isMatch ? '*' : ' '}` }, ...pieces], index === row),
  );
  const found = query === '' ? '' : `, /${query}: ${rows.filter(({ isMatch }) => isMatch).length} found`;
  return scrollingPane(state, `${nodes.length > 1 ? `${nodes.length} nodes as one wave` : nodes[0]}${found}`, lines, top);
}
