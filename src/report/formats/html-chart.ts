import type { Impact, Timeline } from '../../model/timeline.js';
import { horizon } from '../chart/chart.js';
import { escape } from '../../model/escape.js';
import { markup } from '../text/escape.js';
import { labelIn, legendOrder, MINOR, type Row, rowsOf, type Segment } from '../chart/lanes.js';
import { stepLabel } from '../chart/step-label.js';
import { ticks } from '../chart/ticks.js';
import { stepName } from '../findings/readable-names.js';
import { clock, IN_PART, interval, zoneOf } from '../text/phrases.js';
import { formatOffset } from '../../model/offset.js';
import { plural } from '../../model/list.js';

const LEFT = 220;
const RIGHT = 850;
const WIDTH = 980;
const TOP = 40;
const ROW = 24;
const MARKS = 10;
/** The most steps whose bars are labelled, and the width of a label's character in pixels. */
const MAX_LABELLED = 24;
const CHARACTER_WIDTH = 7;

/** The class and height of each mark of the terminal chart. Heights distinguish them without colour. */
const MARK_STYLES: Readonly<Record<string, { readonly name: string; readonly height: number }>> = {
  '.': { name: 'deaf', height: 4 },
  '+': { name: 'some', height: 10 },
  '#': { name: 'all', height: 18 },
  ':': { name: 'pinned', height: 2 },
  '?': { name: 'possible', height: 10 },
  [MINOR.mark]: { name: 'pinned', height: 2 },
  [IN_PART.letter]: { name: 'some', height: 10 },
};
const HARM = { name: 'harm', height: 18 };
const styleOf = (mark: string) => MARK_STYLES[mark] ?? HARM;

/**
 * A timeline as an SVG figure that works without a script. `src/report/browser/chart.ts` reads the times from its `data-` attributes. `anchor`
 * gives the id of an impact's finding.
 */
export function figure(timeline: Timeline, anchor: (impact: Impact) => string | undefined): string {
  const { rows, hidden } = rowsOf(timeline, false);
  const end = Math.round(horizon(timeline));
  const x = (at: number) => LEFT + (Math.min(at, end) / end) * (RIGHT - LEFT);
  const height = TOP + ROW * (rows.length + 1) + 6;
  const parts = [
    axis(end, x, height, timeline),
    steps(timeline, x),
    ...rows.map((row, i) => lane(row, TOP + ROW * (i + 1), end, x, anchor)),
    closes(timeline, x, height),
    `<line class="cursor" y1="${TOP - 6}" y2="${height}" x1="0" x2="0" visibility="hidden"/>`,
  ];
  const label = `${timeline.plan} on ${timeline.cluster}: timeline of steps and impacts`;
  return `<figure class="chart">
<div class="controls"><button type="button" value="2">zoom in</button><button type="button" value="0.5">zoom out</button><button type="button" value="0">all</button> <span class="dim">drag to move, Ctrl and wheel to zoom</span></div>
<div class="wide"><svg viewBox="0 0 ${WIDTH} ${height}" role="group" aria-label="${markup(label)}" data-left="${LEFT}" data-right="${RIGHT}" data-end="${end}">
${parts.filter((part) => part !== '').join('\n')}
</svg></div>
<output aria-live="polite"></output>
${legend(rows)}
${hidden > 0 ? `<p class="dim">and ${plural(hidden, 'more row')}</p>\n` : ''}${table(timeline, rows)}
</figure>`;
}

function axis(end: number, x: (at: number) => number, height: number, { window }: Timeline): string {
  const marks = ticks(0, end, MARKS);
  const start = window?.start;
  const zone = start === undefined ? undefined : zoneOf(start, window?.zone);
  const wall = start !== undefined && clock(window, 0) !== undefined;
  return [
    ...marks.map(
      (at) =>
        `<line class="grid" x1="${px(x(at))}" x2="${px(x(at))}" y1="${TOP}" y2="${height}" data-from="${at}" data-at="${px(x(at))}"/>`,
    ),
    `<g class="axis" data-top="${TOP - 6}" transform="translate(0 ${TOP - 6})">${marks
      .map(
        (at) =>
          `<g class="tick" transform="translate(${px(x(at))} 0)"><line y2="-4"/><text y="-7" text-anchor="middle">${formatOffset(at)}</text></g>`,
      )
      .join('')}</g>`,
    ...(wall
      ? [
          `<text x="4" y="12" class="dim">${markup(`clock${zone === undefined ? '' : ` ${escape(zone)}`}`)}</text>`,
          ...marks.map(
            (at) =>
              `<text x="${px(x(at))}" y="12" text-anchor="middle" class="number" data-from="${at}" data-at="${px(x(at))}">${markup(clock(window, at) ?? '')}</text>`,
          ),
        ]
      : []),
  ].join('\n');
}

function steps(timeline: Timeline, x: (at: number) => number): string {
  const { steps: all } = timeline;
  const shapes = all.map((step) => {
    const { id, action, from, to } = step;
    const words = escape(stepLabel([step]));
    const name = `${escape(stepName(id, timeline))}: ${words}, ${interval(from, to)}`;
    const width = Math.max(2, x(to) - x(from));
    const text = [words, action].find(({ length }) => width > CHARACTER_WIDTH * length);
    const label =
      text !== undefined && all.length <= MAX_LABELLED
        ? `<text class="number" x="${px(x(from) + width / 2)}" y="${TOP + 16}" data-from="${(from + to) / 2}" data-at="${px(x(from) + width / 2)}">${markup(text)}</text>`
        : '';
    return `<a aria-label="${markup(name)}" tabindex="0"><title>${markup(name)}</title><rect class="step" x="${px(x(from))}" y="${TOP + 2}" width="${px(width)}" height="18" data-from="${from}" data-to="${Math.max(to, from + 1)}"/></a>${label}`;
  });
  return [`<text x="4" y="${TOP + 16}">steps</text>`, ...shapes].join('\n');
}

function lane(row: Row, y: number, end: number, x: (at: number) => number, anchor: (impact: Impact) => string | undefined): string {
  const { label, segments } = row;
  const shapes = segments.toSorted((a, b) => b.rank - a.rank).map((segment) => bar(segment, label, y, end, x, anchor(segment.impact)));
  const endless = segments.find(({ to }) => to === null);
  return [
    `<text x="4" y="${y + 16}">${markup(labelIn(row, 34, '...'))}<title>${markup(label)}</title></text>`,
    ...shapes,
    ...(endless === undefined ? [] : [`<text x="${RIGHT + 6}" y="${y + 16}" class="dim">${markup(endless.end)}</text>`]),
  ].join('\n');
}

function bar(
  { from, to, mark, meaning, end: ends }: Segment,
  label: string,
  y: number,
  end: number,
  x: (at: number) => number,
  id: string | undefined,
): string {
  const { name, height } = styleOf(mark);
  const title = `${label}: ${meaning}, ${interval(from, to, ends)}`;
  const last = to ?? end;
  const link = id === undefined ? ' tabindex="0"' : ` href="#${id}"`;
  return `<a${link} aria-label="${markup(title)}"><title>${markup(title)}</title><rect class="${name}" x="${px(x(from))}" y="${y + 12 - height / 2}" width="${px(Math.max(2, x(last) - x(from)))}" height="${height}" data-from="${from}" data-to="${Math.max(last, from + 1)}"${to === null ? ' data-endless=""' : ''}/></a>`;
}

function closes({ window }: Timeline, x: (at: number) => number, height: number): string {
  if (window?.duration === undefined) return '';
  const at = px(x(window.duration));
  return `<line class="window" x1="${at}" x2="${at}" y1="${TOP}" y2="${height}" data-from="${window.duration}" data-at="${at}"><title>window closes ${formatOffset(window.duration)}</title></line>`;
}

function legend(rows: readonly Row[]): string {
  const used = new Map(
    rows.flatMap(({ segments }) => segments.map(({ mark, meaning }) => [`${mark} ${meaning}`, { mark, meaning }] as const)),
  );
  const entries = [...used.values()].sort((a, b) => legendOrder(a.mark) - legendOrder(b.mark));
  if (entries.length === 0) return '';
  return `<ul class="legend">${entries
    .map(({ mark, meaning }) => {
      const { name, height } = styleOf(mark);
      return `<li><svg viewBox="0 0 28 20" aria-hidden="true"><rect class="${name}" x="1" width="26" y="${10 - height / 2}" height="${height}"/></svg>${markup(meaning)}</li>`;
    })
    .join('')}</ul>`;
}

function table(timeline: Timeline, rows: readonly Row[]): string {
  const { steps: all, window } = timeline;
  const row = (cells: readonly string[]) => `<tr>${cells.map((cell) => `<td>${markup(cell)}</td>`).join('')}</tr>`;
  return `<details><summary>Show as a table</summary><div class="wide"><table>
<thead><tr><th>step or target</th><th>time</th><th>event</th></tr></thead>
<tbody>
${[
  ...all.map((step) => row([escape(stepName(step.id, timeline)), interval(step.from, step.to), escape(stepLabel([step]))])),
  ...(window?.duration === undefined ? [] : [row(['window', formatOffset(window.duration), 'closes'])]),
  ...rows.flatMap(({ label, segments }) => segments.map(({ from, to, meaning, end }) => row([label, interval(from, to, end), meaning]))),
].join('\n')}
</tbody></table></div></details>`;
}

const px = (n: number): number => Math.round(n * 10) / 10;
