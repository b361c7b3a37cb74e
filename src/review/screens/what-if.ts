import { describeWhatIf } from '../../advice/repair/what-if.js';
import { rowsOf } from '../proposals.js';
import { keepIn, moved } from '../scroll.js';
import { type Next, withNotice, type State, stay, type WhatIfScreen, withScreen } from '../state.js';
import { listRoom, wordsRoom, paneLines } from '../views/what-if.js';

export function press(state: State, screen: WhatIfScreen, key: string): Next | undefined {
  const rows = rowsOf(state);
  const row = Math.max(0, Math.min(screen.row, rows.length - 1));
  if (key === ' ' || key === 'enter') {
    const chosen = rows[row];
    if (!chosen) return withNotice(state, 'no fixes are proposed: + adds your own change');
    const words = chosen.words;
    const tries = chosen.on ? state.tries.filter((one) => describeWhatIf(one) !== words) : [...state.tries, chosen.one];
    return { state, effects: [{ do: 'try', tries }] };
  }
  const to = moved(row, key, rows.length, listRoom(state));
  if (to !== undefined)
    return stay(
      withScreen(state, {
        ...screen,
        row: to,
        below: state.tries.length > 0 ? screen.below : 0,
        top: keepIn(screen.top, to, listRoom(state), rows.length),
      }),
    );
  switch (key) {
    case 'J':
    case 'K': {
      const room = wordsRoom(state);
      const last = Math.max(0, paneLines(state, screen).length - room);
      return stay(withScreen(state, { ...screen, below: Math.max(0, Math.min(last, screen.below + (key === 'J' ? room : -room))) }));
    }
    case '+':
    case 'i':
      return stay({ ...state, prompt: { asks: 'try', text: '', before: '' } });
    case 'd':
      return state.tries.length === 0 ? withNotice(state, 'no trial changes') : { state, effects: [{ do: 'try', tries: [] }] };
    case 'W':
      return state.tries.length === 0 ? withNotice(state, 'no trial changes: Space tries a change') : { state, effects: [{ do: 'patch' }] };
    default:
      return undefined;
  }
}
