import { approximateDuration } from '../../model/duration.js';
import type { Timeline } from '../../model/timeline.js';
import { packed } from '../../report/chart/chart.js';
import { pad, shorten } from '../../report/text/escape.js';
import { type Line, line, type Piece, type Style } from '../../report/text/paint.js';
import { clock } from '../../report/text/phrases.js';
import { formatOffset } from '../../model/offset.js';
import { plural } from '../../model/list.js';
import { hang } from '../../report/text/wrap.js';
import { clusterStateLines } from '../cluster-state.js';
import { type Bar, type Bars, barsOf, cellsOf, legendOf } from '../bars.js';
import { isTall } from '../layout.js';
import { noTimelineReason } from '../no-timeline.js';
import { bodyRows, shown, type State, type TimelineScreen } from '../state.js';
import { chosen, exactly, filled, rule } from './row.js';

/** The division of the screen: bars above, the cluster state below. */
export interface Split {
  readonly bars: readonly Bar[];
  /** Rows for bars. */
  readonly above: number;
  /** Rows for the legend, wherever the bars are scrolled to. */
  readonly legend: number;
  readonly state: readonly Line[];
  /** Rows for the state. */
  readonly below: number;
}

/** Rows above the bars: axis labels, ruler and cursor. */
const HEAD = 3;
/** The minimum number of rows for the cluster state, and for a legend beyond its first line. */
const STATE = 7;
const CLOSES = 'W';

export function splitOf(state: State, screen: TimelineScreen, timeline: Timeline): Split {
  const { size, look } = state;
  const chart = barsOf(timeline, size.columns, look.unicode);
  const { bars } = chart;
  const room = bodyRows(size) - HEAD - 1;
  const above = Math.max(3, Math.min(bars.length, room - 1 - Math.min(room - 4, isTall(size) ? 14 : STATE)));
  // Steps come last and share one mark.
  const lastTop = Math.max(0, Math.min(bars.filter(({ kind }) => kind === 'harm').length, bars.length - above));
  const heights = Array.from({ length: lastTop + 1 }, (_, top) => legendLines(bars.slice(top, top + above), chart, timeline, state).length);
  const legend = Math.max(...heights);
  const lines = clusterStateLines(shown(state), state.timeline, screen.at, Math.min(size.columns, 110));
  return { bars, above, legend, state: lines, below: Math.max(1, room - above - legend) };
}

/** The bars with the cursor, the legend, and the cluster state at the cursor. */
export function view(state: State, screen: TimelineScreen): Line[] {
  const { size, look } = state;
  const timeline = shown(state).report.timelines[state.timeline];
  if (!timeline)
    return filled(
      [line(''), ...hang('  ', noTimelineReason(shown(state)), Math.min(size.columns, 110), 2).map((text) => line(text))],
      bodyRows(size),
    );
  const bars = barsOf(timeline, size.columns, look.unicode);
  const split = splitOf(state, screen, timeline);
  const row = Math.max(0, Math.min(screen.row, split.bars.length - 1));
  const top = Math.max(0, Math.min(screen.top, split.bars.length - split.above));
  const visible = split.bars.slice(top, top + split.above);
  const hidden = split.bars.length - visible.length;
  const cursor = Math.min(bars.scale.cells - 1, Math.floor(screen.at / bars.scale.cell));
  const below = Math.max(0, Math.min(screen.below, split.state.length - split.below));
  const more = split.state.length - below - split.below;
  const unseen = [
    ...(hidden > 0 ? [`j k: ${plural(hidden, 'more row')} in the chart`] : []),
    ...(more > 0 ? [`J: ${plural(more, 'more line')} below`] : []),
  ];
  return filled(
    [
      ...headOf(timeline, bars, cursor, screen.at, size.columns),
      ...visible.map((bar, i) => barLine(bar, bars, cursor, top + i === row, look.unicode)),
      ...filled(legendLines(visible, bars, timeline, state), split.legend),
      rule(unseen.join('; '), size.columns, look.unicode),
      ...split.state.slice(below, below + split.below),
    ].map((one) => exactly(one, size.columns, look.unicode ? '…' : '...')),
    bodyRows(size),
  );
}

/** The axis labels, the ruler with the end of the window, and the cursor with its time. */
function headOf(timeline: Timeline, bars: Bars, cursor: number, at: number, columns: number): Line[] {
  const { gutter, scale } = bars;
  const { window } = timeline;
  const wall = window?.start === undefined ? undefined : clock(window, at);
  const time = ` ${formatOffset(at)}${wall === undefined ? '' : ` = ${wall}`}`;
  const length =
    window?.duration === undefined
      ? approximateDuration(timeline.duration.likely)
      : `${approximateDuration(timeline.duration.likely)} of ${approximateDuration(window.duration)}`;
  const left = cursor + 1 + time.length <= columns - gutter ? ' '.repeat(cursor) + 'v' + time : `${time.trim()} v`.padStart(cursor + 1);
  const ruler = scale.ruler.split('');
  const closes = closingCell(timeline, bars);
  if (closes !== undefined) ruler[closes] = CLOSES;
  return [
    line(pad(shorten(`  plan: ${length}`, gutter - 1, '...'), gutter) + scale.numbers, 'dim'),
    line(' '.repeat(gutter) + ruler.join(''), 'dim'),
    line(' '.repeat(gutter) + left, 'bold'),
  ];
}

/** A row of the chart, with the cursor drawn through it. */
export function barLine(bar: Bar, bars: Bars, cursor: number | undefined, is: boolean, unicode: boolean): Line {
  const row = cellsOf(bar, bars, unicode);
  const label = [...chosen([{ text: pad(`${is ? '>' : ' '} ${bar.label}`, bars.gutter - 1) }], is), { text: ' ' }];
  const style = (cell: string): Style | undefined =>
    bar.kind === 'step' || cell === ' ' ? undefined : /[?·.:-]/.test(cell) ? 'warning' : 'error';
  if (cursor === undefined) return [...label, ...runs(row, style)];
  const at = row[cursor]!;
  return [
    ...label,
    ...runs(row.slice(0, cursor), style),
    at === ' ' ? { text: unicode ? '│' : '|', style: 'dim' } : { text: at, style: 'chosen' },
    ...runs(row.slice(cursor + 1), style),
  ];
}

/** Merges adjacent cells of the same style. */
function runs(cells: readonly string[], styleOf: (cell: string) => Style | undefined): Piece[] {
  const pieces: { text: string; style?: Style }[] = [];
  for (const cell of cells) {
    const style = styleOf(cell);
    const last = pieces.at(-1);
    if (last && last.style === style) last.text += cell;
    else pieces.push({ text: cell, ...(style && { style }) });
  }
  return pieces;
}

/** The cell in which the window closes, if the chart reaches that far. */
function closingCell({ window }: Timeline, { scale }: Bars): number | undefined {
  const cell = window?.duration === undefined ? undefined : Math.floor(window.duration / scale.cell);
  return cell !== undefined && cell <= scale.cells ? cell : undefined;
}

/** Every mark on the screen with its meaning, on as many lines as that takes. */
function legendLines(visible: readonly Bar[], bars: Bars, timeline: Timeline, { size, look }: State): Line[] {
  const ofRuler = closingCell(timeline, bars) === undefined ? [] : [`${CLOSES} the window closes`];
  const lines = packed([...legendOf(visible, bars, look.unicode), ...ofRuler], size.columns);
  return lines.map((pieces) => pieces.map(({ text }) => ({ text, style: 'dim' })));
}
