import type { Timeline, TimelineStep } from '../model/timeline.js';
import { groupBy } from '../model/collections.js';
import { kindHas } from '../model/impacts/kinds.js';
import { memoize } from '../model/memoize.js';
import { horizon } from '../report/chart/chart.js';
import { cells, shorten } from '../report/text/escape.js';
import { escape } from '../model/escape.js';
import { labelIn, type Row, rowsOf } from '../report/chart/lanes.js';
import { type Scale, scaleOf } from '../report/chart/scale.js';
import { stepLabel } from '../report/chart/step-label.js';
import { withoutBatch } from '../report/simulation/hazards.js';

/** A row of the chart: an impact, or a step with all its batches. */
export type Bar =
  | { readonly kind: 'step'; readonly id: string; readonly label: string; readonly batches: readonly TimelineStep[] }
  | { readonly kind: 'harm'; readonly id: string; readonly label: string; readonly row: Row };

export interface Bars {
  readonly gutter: number;
  readonly scale: Scale;
  readonly bars: readonly Bar[];
}

/** The widest label of a row, in cells. */
const LABEL = 26;

/** Scales a timeline to the columns, with the impacts above the steps. The scale reaches at least `until`. */
export function barsOf(timeline: Timeline, columns: number, unicode: boolean, until = 0): Bars {
  const known = drawn(timeline);
  const key = `${columns} ${unicode} ${until}`;
  const found = known.get(key) ?? drawBars(timeline, columns, unicode, until);
  if (known.size > 8) known.clear();
  known.set(key, found);
  return found;
}

const drawn = memoize((_: Timeline) => new Map<string, Bars>());

function drawBars(timeline: Timeline, columns: number, unicode: boolean, until: number): Bars {
  const mark = unicode ? '…' : '...';
  const room = Math.min(LABEL, Math.floor(columns / 3));
  const harm = rowsOf(timeline, unicode).rows.map((row): Bar => ({ kind: 'harm', id: row.id, label: labelIn(row, room, mark), row }));
  const steps = [...groupBy(timeline.steps, ({ step }) => step).values()].map((batches): Bar => {
    const id = withoutBatch(batches[0]!.id);
    return { kind: 'step', id: `step ${id}`, label: shorten(escape(stepLabel(batches)), room, mark), batches };
  });
  const bars = [...harm, ...steps].sort((a, b) => rankOf(a) - rankOf(b));
  const gutter = bars.reduce((most, one) => Math.max(most, cells(one.label)), 10) + 1;
  return { gutter, scale: scaleOf(Math.max(horizon(timeline), until), columns - gutter - 2), bars };
}

/** What users notice comes first, then what they may notice, then the rest, the steps, and unaffected nodes. */
function rankOf(bar: Bar): number {
  if (bar.kind === 'step') return 3;
  const ranks = bar.row.segments.map(({ impact: { kind, covered, certainty } }) =>
    covered || !kindHas(kind, 'isUserVisible') ? 2 : Number(certainty === 'possible'),
  );
  return ranks.reduce((a, b) => Math.min(a, b), 4);
}

export function cellsOf(bar: Bar, { scale }: Bars, unicode: boolean): string[] {
  const row = Array<string>(scale.cells).fill(' ');
  if (bar.kind === 'step') {
    for (const { from, to } of bar.batches) row.fill(unicode ? '━' : '=', ...scale.cover(from, to));
    return row;
  }
  for (const { from, to, mark } of bar.row.segments.toSorted((a, b) => b.rank - a.rank)) {
    const [first, last] = scale.cover(from, to ?? from);
    row.fill(mark, first, to === null ? scale.cells : last);
    if (to === null) row[scale.cells - 1] = '>';
  }
  return row;
}

/** The marks that these bars use, with their meanings. */
export function legendOf(bars: readonly Bar[]): readonly (readonly [mark: string, meaning: string])[] {
  return [
    ...new Map(bars.flatMap((bar) => (bar.kind === 'harm' ? bar.row.segments.map(({ mark, meaning }) => [mark, meaning] as const) : []))),
  ];
}

/** The times at which a step or an impact starts or ends, in order. */
export function momentsOf({ steps, impacts }: Timeline): readonly number[] {
  const all = [...steps.flatMap(({ from, to }) => [from, to]), ...impacts.flatMap(({ from, to }) => (to === null ? [from] : [from, to]))];
  return [...new Set(all)].sort((a, b) => a - b);
}
