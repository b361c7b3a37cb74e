/** The keys of a runbook's text. */
import { moved } from '../scroll.js';
import { type Next, opened, type RunbookScreen, type State, stay, withNotice, withScreen } from '../state.js';
import { actionsAt, undone } from './actions.js';
import { cursorOf, openItems, textRows } from './cursor.js';
import { detailText } from './detail.js';
import { textRoom } from './view.js';

/** Keys that settle some item, and so do nothing else on this screen. */
const SETTLING = /^[hswEyrca]$/;

function stepped(state: State, screen: RunbookScreen, by: number): Next {
  const items = openItems(state);
  if (items.length === 0) return withNotice(state, state.decisions.length > 0 ? 'nothing is open: W saves' : 'nothing is open');
  const { item } = cursorOf(state, screen);
  const index = items.findIndex(({ key }) => key === item?.key);
  const next = index < 0 ? items[0]! : items.at((index + by) % items.length)!;
  return stay(withScreen(state, { name: 'runbook', item: next.key }));
}

export function openStanding(state: State): Next {
  const hasRisks = openItems(state).some(({ kind }) => kind === 'standing');
  return hasRisks ? opened(state, { name: 'standing', row: 0, marked: [] }) : withNotice(state, 'there is no open standing risk');
}

/** Undo and saving work on the text and on the list of standing risks. */
export function draftKey(state: State, key: string): Next | undefined {
  if (key === 'u') return undone(state);
  if (key !== 'W') return undefined;
  return state.decisions.length > 0 ? { state, effects: [{ do: 'save-draft' }] } : withNotice(state, 'nothing to save');
}

export function press(state: State, screen: RunbookScreen, key: string): Next | undefined {
  const rows = textRows(state);
  const { row, item } = cursorOf(state, screen);
  const to = rows[moved(row, key, rows.length, textRoom(state)) ?? -1];
  if (to) return stay(withScreen(state, { name: 'runbook', at: { file: to.file, line: to.line } }));
  const actions = actionsAt(state, screen);
  const action = actions.find((one) => one.key === key);
  if (action) return action.run();
  if (SETTLING.test(key)) {
    const keys = actions.map((one) => `${one.key} ${one.label}`).join(', ');
    return withNotice(
      state,
      item ? `${key} does not settle this: ${keys || 't lists the standing risks'}` : 'nothing is open here: n goes on',
    );
  }
  switch (key) {
    case 'n':
    case 'tab':
      return stepped(state, screen, 1);
    case 'N':
    case 'shift-tab':
      return stepped(state, screen, -1);
    case 't':
      return openStanding(state);
    case 'enter':
      if (item?.kind === 'standing') return openStanding(state);
      return opened(state, { name: 'text', title: 'Details', text: detailText(state, screen), top: 0 });
    case 'e': {
      const at = rows[row];
      return at && { state, effects: [{ do: 'edit', file: at.file, line: Math.max(1, at.line) }] };
    }
    default:
      return draftKey(state, key);
  }
}
