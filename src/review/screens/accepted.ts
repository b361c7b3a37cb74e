import { plural } from '../../model/list.js';
import { acceptedOf, withdrawal } from '../accepted.js';
import { listRows } from '../layout.js';
import { keepIn, moved } from '../scroll.js';
import { type AcceptedScreen, type Next, opened, withNotice, shown, type State, stay, withScreen } from '../state.js';

export function press(state: State, screen: AcceptedScreen, key: string): Next | undefined {
  const all = acceptedOf(shown(state));
  const row = Math.max(0, Math.min(screen.row, all.length - 1));
  const room = listRows(state.size);
  const to = moved(row, key, all.length, room);
  if (to !== undefined) return stay(withScreen(state, { ...screen, row: Math.max(0, to), top: keepIn(screen.top, to, room, all.length) }));
  const one = all[row];
  switch (key) {
    case 'D': {
      if (!one) return withNotice(state, 'no accepted findings');
      if (state.shows === 'tried') return withNotice(state, 'this view includes the trial changes: o hides them', true);
      const outcome = withdrawal(one, state.subject);
      if ('trouble' in outcome) return withNotice(state, outcome.trouble, true);
      const title = `Withdraw: ${plural(outcome.back, 'finding')} ${outcome.back === 1 ? 'comes' : 'come'} back`;
      return opened(state, { name: 'diff', title, changes: [outcome.change], top: 0, back: 1 });
    }
    case 'e':
    case 'enter': {
      if (!one) return stay(state);
      const { rule } = one.finding;
      const words = state.subject.explain(rule);
      return words === undefined ? undefined : opened(state, { name: 'text', title: `Explain ${rule}`, text: words, top: 0 });
    }
    // These keys would act on the selection in the list of findings, which is not visible here.
    case 'a':
    case 'm':
      return withNotice(state, 'already accepted: D withdraws it', true);
    default:
      return undefined;
  }
}
