import { approximateDuration } from '../../model/duration.js';
import { memoize } from '../../model/memoize.js';
import type { ReportedFinding } from '../../model/finding.js';
import type { Timeline } from '../../model/timeline.js';
import { horizon } from '../../report/chart/chart.js';
import { pad } from '../../report/text/escape.js';
import { groupsOf } from '../../report/findings/grouping.js';
import { type Line, line } from '../../report/text/paint.js';
import { verdict } from '../../report/sections/verdict.js';
import { plural } from '../../model/list.js';
import { hang, wrap } from '../../report/text/wrap.js';
import { type Bar, type Bars, barsOf } from '../bars.js';
import { type Comparison, compared } from '../compare.js';
import { rowsOf } from '../proposals.js';
import { bodyRows, type State, type WhatIfScreen } from '../state.js';
import type { Subject } from '../subject.js';
import { changeLines, headLine, rowLine } from './changes.js';
import { exactly, filled, rule } from './row.js';
import { barLine } from './timeline.js';

/** From this width, the bars before and after are side by side. */
const WIDE = 110;

/** Rows for the heading of the list, and at least for the selected change below it. */
const [HEAD, DETAILS] = [1, 9];

/** The rows for the list. It shrinks to make room for the bars while changes are tried. */
export function listRoom(state: State): number {
  const rows = rowsOf(state).length;
  const room = bodyRows(state.size) - HEAD;
  return isTrying(state) ? Math.max(3, Math.min(rows, Math.floor(room / 4))) : Math.max(3, Math.min(rows, room - DETAILS));
}

/** Whether trial changes are applied, even if only their likely scenario is known so far. */
const isTrying = ({ tried, trial }: State): boolean => tried !== undefined || trial !== undefined;

function barsRoom(state: State): number {
  return isTrying(state) ? Math.min(barLines(state).length, Math.floor((bodyRows(state.size) - HEAD - listRoom(state) - 2) / 2) + 1) : 0;
}

export const wordsRoom = (state: State): number => bodyRows(state.size) - HEAD - listRoom(state) - barsRoom(state) - 1;

/** The list of changes, the bars before and after, and the effect on the findings. */
export function view(state: State, screen: WhatIfScreen): Line[] {
  const { size, look } = state;
  const rows = rowsOf(state);
  const room = listRoom(state);
  const row = Math.max(0, Math.min(screen.row, rows.length - 1));
  const top = Math.max(0, Math.min(screen.top, rows.length - room));
  const words = paneLines(state, screen);
  const left = wordsRoom(state);
  const below = Math.max(0, Math.min(screen.below, words.length - left));
  const more = words.length - below - left;
  return [
    headLine(state),
    ...filled(
      rows.length === 0
        ? [line(state.subject.search ? '  searching for fixes; + adds your own change' : '  no fixes are proposed; + adds your own change')]
        : rows.slice(top, top + room).map((one, i) => rowLine(one, top + i === row, state)),
      room,
    ),
    rule(`${summary(state)}${more > 0 ? `; J: ${plural(more, 'line')} more` : ''}`, size.columns, look.unicode),
    ...filled(barLines(state), barsRoom(state)),
    ...filled(words.slice(below, below + left), left),
  ].map((one) => exactly(one, size.columns, look.unicode ? '…' : '...'));
}

/** How many findings are gone, changed, new and as before. */
export function summary(state: State): string {
  const both = bothOf(state);
  if (state.trial) return `with ${plural(state.tries.length, 'change')}: only the likely scenario so far`;
  if (!both) return state.tries.length === 0 ? 'no trial changes yet' : 'cannot be simulated';
  const { gone, fresh, changed, stays } = both;
  return `with ${plural(state.tries.length, 'change')}: ${gone.length} gone, ${changed.length} changed, ${fresh.length} new, ${stays.length} unchanged`;
}

const comparisons = memoize((_: Subject) => memoize((_after: Subject) => new Map<number, Comparison>()));

function bothOf({ subject, tried, timeline }: State): Comparison | undefined {
  if (!tried) return undefined;
  const known = comparisons(subject)(tried);
  return known.getOrInsertComputed(timeline, () => compared(subject, tried, subject.report.timelines[timeline]));
}

/** The selected timeline without and with the trial changes. */
function pairOf({ subject, tried, trial, timeline }: State): readonly [Timeline, Timeline] | undefined {
  const before = subject.report.timelines[timeline];
  if (!before) return undefined;
  const after = tried
    ? tried.report.timelines.find((one) => one.plan === before.plan && one.cluster === before.cluster)
    : trial?.likely(before.plan, before.cluster);
  return after && [before, after];
}

/** The bars before and after: side by side if they fit, else each changed row below its original. */
function barLines(state: State): Line[] {
  const pair = pairOf(state);
  if (!pair) return [];
  const { size, look } = state;
  const [before, after] = pair;
  const until = Math.max(horizon(before), horizon(after));
  const wide = size.columns >= WIDE;
  const columns = wide ? Math.floor((size.columns - 3) / 2) : size.columns - 5;
  const [left, right] = [barsOf(before, columns, look.unicode, until), barsOf(after, columns, look.unicode, until)];
  const gutter = Math.max(left.gutter, right.gutter);
  const same = (bars: Bars): Bars => ({ ...bars, gutter });
  const labels = new Map([...left.bars, ...right.bars].map(({ id, label }) => [id, label]));
  const bar = (bars: Bars, id: string): Line => {
    const found = bars.bars.find((one) => one.id === id);
    return found
      ? barLine(found, same(bars), undefined, false, look.unicode)
      : [{ text: pad(`  ${labels.get(id)!}`, gutter), style: 'dim' }];
  };
  const text = (one: Line) =>
    one
      .map((piece) => piece.text)
      .join('')
      .trimEnd();
  const idsOf = (kind: Bar['kind'], ...all: readonly Bars[]) =>
    all.flatMap(({ bars }) => bars.flatMap((one) => (one.kind === kind ? one.id : [])));
  // Impacts as they were, so that those which are gone stay on top, and steps as they will be.
  const order = [...new Set([...idsOf('harm', left, right), ...idsOf('step', right, left)])];
  if (wide) {
    const head = (title: string, bars: Bars): Line => [
      { text: pad(title, gutter), style: 'bold' },
      { text: bars.scale.numbers, style: 'dim' },
    ];
    const beside = (a: Line, b: Line): Line => [...exactly(a, columns, ''), { text: look.unicode ? ' │ ' : ' | ', style: 'dim' }, ...b];
    return [beside(head('AS WRITTEN', left), head('WITH', right)), ...order.map((id) => beside(bar(left, id), bar(right, id)))];
  }
  const rows = order.map((id) => ({ old: bar(left, id), next: bar(right, id) }));
  const changed = rows.filter(({ old, next }) => text(old) !== text(next));
  const kept = rows.filter(({ old, next }) => text(old) === text(next));
  return [
    [{ text: '     ' }, { text: pad('', gutter) + right.scale.numbers, style: 'dim' }],
    ...changed.flatMap(({ old, next }): Line[] => [
      [{ text: 'was  ', style: 'dim' }, ...old.map(({ text: words }) => ({ text: words, style: 'dim' as const }))],
      [{ text: 'with ', style: 'bold' }, ...next],
    ]),
    ...kept.map(({ next }): Line => [{ text: 'same ', style: 'dim' }, ...next]),
  ];
}

/** The pane below the list: the effect of the trial changes, or else the selected change. */
export function paneLines(state: State, screen: WhatIfScreen): readonly Line[] {
  if (isTrying(state)) return triedLines(state);
  const rows = rowsOf(state);
  const row = rows[screen.row] ?? rows.at(-1);
  return row ? changeLines(row, state, Math.min(state.size.columns, 110)) : [];
}

/** The effect of the trial changes on the findings. */
export function triedLines(state: State): readonly Line[] {
  const columns = Math.min(state.size.columns, 110);
  const both = bothOf(state);
  const { tried } = state;
  if (state.trial) return trialLines(state, columns);
  if (!both || !tried) return [];
  const pair = pairOf(state);
  const group = pair && groupsOf(tried.report).find(({ timeline }) => timeline === pair[1]);
  const told = ({ before, after }: Comparison['changed'][number]): Told => ({ title: 'NOW', finding: after, was: before });
  const all: readonly Told[] = [
    ...both.gone.map((finding): Told => ({ title: 'GONE', finding })),
    ...both.fresh.map((finding): Told => ({ title: 'NEW', finding })),
    ...both.changed.map(told),
    ...both.stays.map((finding): Told => ({ title: 'STAYS', finding })),
  ];
  const outages = all.filter(({ finding }) => finding.rule.startsWith('outage/') && !finding.causeOf?.length);
  return [
    ...outages.flatMap((one) => toldLines(one, columns)),
    ...(pair ? [line(lengthOf(...pair))] : []),
    ...all.filter((one) => !outages.includes(one)).flatMap((one) => toldLines(one, columns)),
    ...(group ? [line(''), ...verdict(group, tried.report, columns)] : []),
  ];
}

/** The preliminary result, from the likely scenario alone. */
function trialLines(state: State, columns: number): readonly Line[] {
  const pair = pairOf(state);
  return [
    ...wrap(
      'This chart shows the likely scenario. The other scenarios are still being simulated, so no finding is reported as gone yet.',
      columns,
    ).map((text) => line(text)),
    ...(pair ? [line(lengthOf(...pair))] : []),
  ];
}

interface Told {
  readonly title: 'GONE' | 'NEW' | 'NOW' | 'STAYS';
  readonly finding: ReportedFinding;
  readonly was?: ReportedFinding;
}

function toldLines({ title, finding, was }: Told, columns: number): Line[] {
  const { severity, message, rule: name } = finding;
  const before = was === undefined || !finding.rule.startsWith('outage/') ? '' : `; it was: ${was.message}`;
  return hang(title.padEnd(7), `${message} [${name}]${before}`, columns, 9).map(
    (text, i): Line =>
      i === 0 ? [{ text: text.slice(0, 7), style: title === 'GONE' ? 'bold' : severity }, { text: text.slice(7) }] : line(text),
  );
}

function lengthOf(before: Timeline, after: Timeline): string {
  const more = after.duration.likely - before.duration.likely;
  const window = after.window?.duration;
  const fits =
    window === undefined
      ? ''
      : after.duration.likely <= window
        ? ', fits the window'
        : `, ${approximateDuration(after.duration.likely - window)} more than the window`;
  return `The plan takes ${approximateDuration(after.duration.likely)}${more === 0 ? ', as before' : `, ${approximateDuration(Math.abs(more))} ${more > 0 ? 'more' : 'less'}`}${fits}.`;
}
