import type { Timeline } from '../../model/timeline.js';
import { cells, pad, shorten } from '../text/escape.js';
import { escape } from '../../model/escape.js';
import { labelIn, legendOrder, type Row, rowsOf } from './lanes.js';
import { type Line, line } from '../text/paint.js';
import { type Scale, scaleOf } from './scale.js';
import { stepLabel } from './step-label.js';
import { clock, lastingEnd, zoneOf } from '../text/phrases.js';
import { formatOffset } from '../../model/offset.js';
import { plural } from '../../model/list.js';
import { wrap } from '../text/wrap.js';

const ENDLESS_SUFFIX = ' until restarted';
const MAX_LABEL_CELLS = 26;
const STEP_MARKS = '123456789abc';
/** With more steps than this, the chart neither numbers them nor prints a key. */
const KEYED = STEP_MARKS.length;

/** A chart of the plan's steps and the impacts below them. The legend lists only the marks that appear. */
export function chart(timeline: Timeline, columns: number, unicode: boolean): Line[] {
  const { rows, hidden } = rowsOf(timeline, unicode);
  const labels = rows.map((one) => labelIn(one, MAX_LABEL_CELLS, unicode ? '…' : '...'));
  const clockLabel = shorten(escape(clockName(timeline)), MAX_LABEL_CELLS, '...');
  const gutter = Math.max(13, cells(clockLabel), ...labels.map(cells)) + 1;
  const scale = scaleOf(horizon(timeline), columns - gutter - 2 - ENDLESS_SUFFIX.length);
  const used = new Map<string, string>();
  const row = (label: string, text: string) => line(pad(label, gutter) + text);
  const drawn = rows.map((one, i) => row(labels[i]!, draw(one, scale, used)));
  const legend = [...used].sort(([a], [b]) => legendOrder(a) - legendOrder(b)).map(([mark, meaning]) => `${mark} ${meaning}`);
  return [
    row('', scale.numbers),
    row('', scale.ruler),
    ...clockRow(timeline, clockLabel, scale, gutter, columns),
    ...stepRows(timeline, scale, columns - gutter).map((text, i) => row(i === 0 ? 'steps' : '', text)),
    ...drawn,
    ...(hidden > 0 ? [line(`  and ${plural(hidden, 'more row')}`)] : []),
    ...packed(legend, columns),
    ...stepKey(timeline, columns),
  ];
}

/** The end of a chart's time axis, in milliseconds from the start of the plan. */
export function horizon({ duration, window, impacts, steps }: Timeline): number {
  const ends = [...impacts.map(({ from, to }) => to ?? from), ...steps.map(({ to }) => to)];
  const end = ends.reduce((most, at) => Math.max(most, at), Math.max(duration.likely, window?.duration ?? 0, 10_000));
  return impacts.some(({ to }) => to === null) ? end * 1.1 : end;
}

/** The clock time under each tick, if the plan's start is known. */
function clockRow({ window }: Timeline, label: string, scale: Scale, gutter: number, columns: number): Line[] {
  if (window?.start === undefined) return [];
  let row = '';
  for (let cell = 0; cell <= scale.cells; cell += 10) {
    const time = clock(window, cell * scale.cell)?.slice(0, 5);
    if (time === undefined) return [];
    if (gutter + cell + time.length <= columns) row = row.padEnd(cell) + time;
  }
  return [line(pad(label, gutter) + row)];
}

/** The label of the clock row, with the city of the time zone. */
function clockName({ window }: Timeline): string {
  if (window?.start === undefined) return '';
  const zone = zoneOf(window.start, window.zone);
  return zone === undefined ? 'clock' : `clock ${zone.slice(zone.lastIndexOf('/') + 1).replaceAll('_', ' ')}`;
}

/** The row of step marks. The window's end follows on the same line if it fits, otherwise on its own. */
function stepRows({ steps, window }: Timeline, scale: Scale, room: number): string[] {
  const row = Array<string>(scale.cells).fill(' ');
  // Steps are numbered only if the key can list them all.
  const numbered = steps.length <= KEYED;
  for (const [i, { from, to }] of steps.entries()) row.fill(numbered ? STEP_MARKS[i]! : '=', ...scale.cover(from, to));
  const ran = row.join('').trimEnd();
  if (window?.duration === undefined) return [ran];
  const cell = Math.min(scale.cells, Math.floor(window.duration / scale.cell));
  const after = `| window closes ${formatOffset(window.duration)}`;
  const before = `window closes ${formatOffset(window.duration)} |`;
  if (cell + after.length <= room) return cell > ran.length ? [ran.padEnd(cell) + after] : [ran, ' '.repeat(cell) + after];
  return [ran, before.padStart(cell + 1)];
}

function draw({ segments }: Row, scale: Scale, used: Map<string, string>): string {
  const row = Array<string>(scale.cells).fill(' ');
  for (const { from, to, mark } of [...segments].sort((a, b) => b.rank - a.rank)) {
    const [first, last] = scale.cover(from, to ?? from);
    row.fill(mark, first, to === null ? scale.cells : last);
  }
  for (const { mark, meaning } of segments) if (row.includes(mark)) used.set(mark, meaning);
  const endless = segments.filter(({ to }) => to === null).map(({ end }) => end);
  if (endless.length === 0) return row.join('');
  return `${row.join('')}> ${lastingEnd(endless)}`;
}

/** The key to the step marks, if there are few enough. */
function stepKey({ steps }: Timeline, columns: number): Line[] {
  const entries = steps.length > KEYED ? [] : steps.map((step, i) => `${STEP_MARKS[i]} ${stepLabel([step])}`);
  return packed(entries, columns);
}

/** Packs entries into lines, wrapping only those that are longer than a line. */
export function packed(entries: readonly string[], columns: number): Line[] {
  const lines: string[] = [];
  for (const entry of entries.map(escape)) {
    const last = lines.at(-1);
    if (last !== undefined && cells(last) + 3 + cells(entry) <= columns - 2) lines[lines.length - 1] = `${last}   ${entry}`;
    else lines.push(...wrap(entry, columns - 2));
  }
  return lines.map((text) => line(`  ${text}`));
}
