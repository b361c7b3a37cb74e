import type { Severity } from '../../model/finding.js';
import { listedFindings } from '../layout.js';
import { itemsOf } from '../list.js';
import { keepIn, moved } from '../scroll.js';
import { type FindingsScreen, type Next, opened, ORDERS, withNotice, shown, type State, stay, withScreen } from '../state.js';

const SEVERITIES: readonly Severity[] = ['info', 'warning', 'error'];

export function press(state: State, screen: FindingsScreen, key: string): Next | undefined {
  const items = itemsOf(shown(state), screen, state.timeline);
  const row = rowOf(state, screen);
  const to = moved(row, key, items.length, listedFindings(state.size));
  if (to !== undefined) return stay(choose(state, screen, to));
  switch (key) {
    case 'enter':
    case 'l':
    case 'right': {
      const item = items[row];
      if (!item) return stay(state);
      if (item.missing) return stay(searched(state, screen, item.missing[0]!.rule));
      return opened(choose(state, screen, row), { name: 'finding', finding: shown(state).names[item.index]!, link: 0, top: 0 });
    }
    case '/':
      return stay({ ...state, prompt: { asks: 'search', text: screen.query, before: screen.query } });
    case 's':
      return stay(choose(state, { ...screen, order: after(ORDERS, screen.order) }));
    case 'f':
      return stay(choose(state, { ...screen, least: after(SEVERITIES, screen.least) }));
    case 'esc':
      if (screen.query !== '' || screen.least !== 'info') return stay(choose(state, { ...screen, query: '', least: 'info' }));
      return state.stack.length > 1 ? undefined : withNotice(state, 'q quits');
    default:
      return undefined;
  }
}

/** Filters the list by the query typed so far. */
export const searched = (state: State, screen: FindingsScreen, query: string): State => choose(state, { ...screen, query, row: 0 });

/** The row of the selected finding, or its previous row if it is no longer listed. */
export function rowOf(state: State, screen: FindingsScreen): number {
  const subject = shown(state);
  const items = itemsOf(subject, screen, state.timeline);
  const index = subject.names.indexOf(screen.chosen);
  const row = index < 0 ? -1 : items.findIndex((item) => item.index === index);
  return row >= 0 ? row : Math.max(0, Math.min(screen.row, items.length - 1));
}

/** Selects a row, by default that of the selected finding, and scrolls to it. */
export function choose(state: State, screen: FindingsScreen, to?: number): State {
  const subject = shown(state);
  const items = itemsOf(subject, screen, state.timeline);
  const row = to ?? rowOf(state, screen);
  const item = items[row];
  return withScreen(state, {
    ...screen,
    row,
    chosen: item ? subject.names[item.index]! : screen.chosen,
    top: keepIn(screen.top, row, listedFindings(state.size), items.length),
  });
}

const after = <T>(all: readonly T[], one: T): T => all[(all.indexOf(one) + 1) % all.length]!;
