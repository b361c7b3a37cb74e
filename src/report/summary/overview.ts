import type { Impact, Timeline } from '../../model/timeline.js';
import { horizon } from '../chart/chart.js';
import { type Scale, scaleOf } from '../chart/scale.js';
import { headlineImpacts } from '../findings/description.js';
import type { ReportEntry } from '../findings/grouping.js';
import { type Line, line } from '../text/paint.js';
import { lastingEnd, endOf } from '../text/phrases.js';
import { KINDS } from '../../model/impacts/kinds.js';

const MAX_ROWS = 5;
const LABEL_WIDTH = 16;
const LEGEND = '# expected  ? possible';
/** Cells for the last figure and the unit of the axis, and the gap before the legend. */
const AXIS_END = 11;

/** A small timeline with one row for each kind of reported outage. */
export function overviewChart(entries: readonly ReportEntry[], timeline: Timeline, columns: number): Line[] {
  const impacts = entries.flatMap(({ finding, outage }) => (outage ? headlineImpacts(finding, timeline) : []));
  const labels = [...new Set(impacts.map(({ kind }) => KINDS[kind].head))].slice(0, MAX_ROWS);
  if (labels.length === 0) return [];
  const scale = scaleOf(horizon({ ...timeline, impacts }), columns - LABEL_WIDTH - LEGEND.length - AXIS_END);
  const row = (label: string, text: string) => line(`  ${label}`.padEnd(LABEL_WIDTH) + text);
  const impactsOf = (label: string) => impacts.filter(({ kind }) => KINDS[kind].head === label);
  return [
    [
      { text: 'Timeline (T+):'.padEnd(LABEL_WIDTH), style: 'bold' },
      { text: withTicks(scale.numbers) },
      { text: `   ${LEGEND}`, style: 'dim' },
    ],
    row('plan', '='.repeat(scale.cover(0, timeline.duration.likely)[1])),
    ...labels.map((label) => row(label, bar(impactsOf(label), scale))),
  ];
}

/** Marks the column in which each interval of the axis starts: `|0        |10m`. */
const withTicks = (numbers: string): string => numbers.replace(/(\S+)( (?= ))?/g, '|$1');

function bar(impacts: readonly Impact[], scale: Scale): string {
  const marks = Array<string>(scale.cells).fill(' ');
  const isExpected = ({ certainty }: Impact) => certainty !== 'possible';
  for (const impact of impacts.toSorted((a, b) => Number(isExpected(a)) - Number(isExpected(b)))) {
    marks.fill(isExpected(impact) ? '#' : '?', ...scale.cover(impact.from, impact.to ?? Infinity));
  }
  const ends = impacts.filter(({ to }) => to === null).map(endOf);
  return marks.join('') + (ends.length === 0 ? '' : `> ${lastingEnd(ends)}`);
}
