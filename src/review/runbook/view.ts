/** The text of a runbook with its readings in the margin, and below it the line under the cursor. */
import { countBy, sumOf } from '../../model/collections.js';
import { plural } from '../../model/list.js';
import type { LineReading } from '../../model/reading.js';
import { MARGIN_WIDTH, marginOf } from '../../report/findings/margin.js';
import { propertyLines } from '../../report/sections/properties.js';
import { present } from '../../report/text/escape.js';
import { type Line, line, type Style } from '../../report/text/paint.js';
import { bodyRows, type RunbookScreen, type State } from '../state.js';
import { chosen, exactly, filled, rule } from '../views/row.js';
import { cursorOf, isAbout, openItems, type Row, textRows } from './cursor.js';
import { detailLines, grantLines } from './detail.js';
import { isOnlyAdvice } from '../../report/findings/items.js';
import { type Item, itemsOfRunbook } from './items.js';

/** The consequences that the pane lists before the repair. */
const MOST_CONSEQUENCES = 2;

const SIGNS: Readonly<Record<Item['kind'], string>> = { mistake: '!', harm: '!', question: '?', standing: '*', advice: 'i' };

export const marginInReview = (reading: LineReading | undefined, isOpen: boolean): string =>
  reading?.reading === 'question' && !isOpen ? 'accepted' : marginOf(reading);

export const signOf = (item: Item | undefined): string => (item ? SIGNS[isOnlyAdvice(item) ? 'advice' : item.kind] : ' ');

const paneRows = ({ size }: State): number => Math.min(12, Math.floor(bodyRows(size) * 0.45));

export const textRoom = (state: State): number => bodyRows(state.size) - paneRows(state);

function rowLine(row: Row, items: readonly Item[], isSelected: boolean, { subject, timeline, size, look }: State): Line {
  const { file, line: number, reading } = row;
  const cursor = isSelected ? '>' : ' ';
  if (number === 0) return chosen([{ text: cursor }, ...rule(file, size.columns - 1, look.unicode)], isSelected);
  const own = items.filter((item) => isAbout(item, row));
  const isAsked = itemsOfRunbook(subject, timeline).some((item) => item.kind === 'question' && isAbout(item, row));
  const style: Style | undefined = own[0] ? own[0].severity : reading?.reading === 'step' ? undefined : 'dim';
  const pieces: Line = [
    { text: cursor },
    { text: signOf(own[0]), ...(style && { style }) },
    { text: `${String(number).padStart(4)} `, style: 'dim' },
    { text: marginInReview(reading, isAsked).padEnd(MARGIN_WIDTH), ...(style && { style }) },
    { text: ` ${present(subject.sources.line(file, number) ?? '', 0)}` },
  ];
  return chosen(exactly(pieces, size.columns, look.unicode ? '…' : '...'), isSelected);
}

export function describeOpen(items: readonly Item[]): string {
  const counts = countBy(items, (item) => (isOnlyAdvice(item) ? 'advice' : item.kind));
  const risks = sumOf(items, (item) => (item.kind === 'standing' ? item.risks.length : 0));
  const nouns = [
    [counts.get('mistake'), 'mistake'],
    [counts.get('harm'), 'other harm'],
    [counts.get('question'), 'question'],
    [risks, 'standing risk'],
    [counts.get('advice'), 'suggestion'],
  ] as const;
  return nouns.flatMap(([count, noun]) => (count ? plural(count, noun) : [])).join(', ') || 'nothing is open';
}

/** The cursor stays in the middle, so that the lines around an item are seen. */
export function view(state: State, screen: RunbookScreen): Line[] {
  const { size, look } = state;
  const rows = textRows(state);
  const items = openItems(state);
  const { row } = cursorOf(state, screen);
  const room = textRoom(state);
  const top = Math.max(0, Math.min(row - Math.floor(room / 2), rows.length - room));
  const text = rows.slice(top, top + room).map((one, index) => rowLine(one, items, top + index === row, state));
  const detail = detailLines(state, screen, MOST_CONSEQUENCES);
  const height = paneRows(state) - 1;
  const whole = [...detail, ...grantLines(state, screen)];
  // The prompt for the reason repeats what would be granted, so that gives way first.
  const cut = detail.length > height ? [...detail.slice(0, height - 1), line(' Enter shows all of this.', 'dim')] : detail;
  const shown = whole.length > height ? cut : whole;
  const proved = propertyLines(state.subject.report.timelines[state.timeline], size.columns, ' ', 'dim');
  // The results of the last simulation do not cover a new answer.
  const isShown = state.decisions === state.simulatedDecisions && shown.length + proved.length < height;
  const pane = isShown ? [...filled(shown, height - proved.length), ...proved] : filled(shown, height);
  const file = rows[row]?.file.split('/').at(-1) ?? '';
  return [...filled(text, room), rule(`${file}: ${describeOpen(items)}`, size.columns, look.unicode), ...pane];
}
