import { IMPACT_KINDS, KINDS } from '../../model/impacts/kinds.js';
import { kindsBySeverity, rankMitigations } from '../../advice/mitigations/ranking.js';
import { contains } from '../../model/memoize.js';
import { approximateDuration } from '../../model/duration.js';
import { affectsOnlyReusedPorts } from '../../model/impacts/reused-ports.js';
import { longestOutage } from '../../model/impacts/intervals.js';
import type { Counterfactual, Timeline } from '../../model/timeline.js';
import type { ImpactKind } from '../../model/impacts/kinds.js';
import { cells } from '../text/escape.js';
import { escape } from '../../model/escape.js';
import { hanging, titled } from '../text/frame.js';
import { type Line, line } from '../text/paint.js';
import { describeOutageLength, firstClauses } from '../text/phrases.js';
import { type Column, layOutTable } from '../text/table.js';

const CHANGES = 8;
const TEMPTING = 5;
const LETTERS = 'ABCDEFGH';
const COLUMNS = IMPACT_KINDS.toSorted((a, b) => KINDS[a].rank - KINDS[b].rank);
const MOST_COLUMNS = 3;
/** The preferred width of the change column. Columns of less severe impacts are dropped to make room. */
const CHANGE = 32;

/**
 * The mitigations that remove or shorten an outage, inserted steps first, with who can apply them, what remains and whether the plan fits
 * its window. Then those that do not help.
 */
export function mitigationsSection(timeline: Timeline, columns: number): Line[] {
  const helping = rankMitigations(timeline);
  const useless = ineffectiveMitigations(timeline);
  return [
    ...(chosen(helping, timeline).shown.length > 0
      ? table(helping, timeline, columns)
      : nothingHelps(timeline)
        ? titled(HELPS, NOTHING, columns)
        : []),
    ...(useless === undefined ? [] : titled(USELESS, useless, columns)),
  ];
}

/** Titles shared by all formats. */
export const HELPS = 'WHAT HELPS';
export const how = ({ scope }: Timeline): string =>
  `each change simulated separately${scope.exhaustive ? '; columns show the longest remaining outage' : '; columns show the longest outage in the sampled scenarios'}`;
export const NOTHING = 'none of the simulated changes';
export const USELESS = 'DOES NOT HELP';
export const AS_WRITTEN = 'the plan as written';

/** Whether changes were tried and none helps. */
export const nothingHelps = (timeline: Timeline): boolean =>
  timeline.counterfactuals.length > 0 &&
  chosen(rankMitigations(timeline), timeline).shown.length === 0 &&
  !timeline.impacts.every(({ covered }) => covered);

/** The mitigations as a table, with columns for the owner, each impact kind and the window. */
export interface MitigationTable {
  readonly heads: readonly string[];
  /** What the plan as written has in each column. */
  readonly written: readonly string[];
  readonly rows: readonly { readonly mark: string; readonly change: string; readonly cost?: string; readonly cells: readonly string[] }[];
  /** How many more changes help. */
  readonly more: number;
}

/** The same for formats that have tables of their own; undefined where nothing helps. */
export function mitigationTable(timeline: Timeline): MitigationTable | undefined {
  const helping = rankMitigations(timeline);
  const { named, shown, more } = chosen(helping, timeline);
  if (shown.length === 0) return undefined;
  const { heads, written, rows } = layout(shown, named, timeline, 0);
  return {
    heads,
    written,
    rows: shown.map(({ change, cost: but }, i) => ({
      mark: LETTERS[i]!,
      change,
      ...(but !== undefined && { cost: but }),
      cells: rows[i]!,
    })),
    more,
  };
}

function table(helping: readonly Counterfactual[], timeline: Timeline, columns: number): Line[] {
  const { named, shown, more } = chosen(helping, timeline);
  const layouts = named.map((_, drop) => layout(shown, named.slice(0, named.length - drop), timeline, columns));
  const { heads, written, rows, widths, text } =
    layouts.find((one) => one.text >= CHANGE) ?? layouts.at(-1) ?? layout(shown, [], timeline, columns);
  const last = more > 0 ? [line(`  and ${more} more that help`)] : [];
  const exactly = (width: number, head = ''): Column => ({ head, overflow: 'wrap', least: width, most: width });
  const { head, rows: lines } = layOutTable(
    {
      columns: [{ least: 1, gap: 1 }, exactly(text), ...widths.map((width, index) => exactly(width, heads[index]))],
      rows: [{ cells: ['', AS_WRITTEN, ...written] }, ...shown.map(({ change }, n) => ({ cells: [LETTERS[n]!, change, ...rows[n]!] }))],
    },
    { width: columns, indent: 2, headStyle: 'dim' },
  );
  const body = shown.flatMap(({ cost: caveat }, n) => [
    ...lines[n + 1]!,
    ...(caveat === undefined ? [] : hanging('    caveat: ', caveat, columns, 12)),
  ]);
  return [...titled(HELPS, how(timeline), columns), ...head, ...lines[0]!, ...body, ...last];
}

/** The impact kinds that get a column, the changes that get a row, and the number of other changes. */
function chosen(
  helping: readonly Counterfactual[],
  timeline: Timeline,
): { readonly named: ImpactKind[]; readonly shown: Counterfactual[]; readonly more: number } {
  const kinds = kindsBySeverity(timeline.impacts);
  const named = kinds.slice(0, MOST_COLUMNS);
  const tellingOf = (some: readonly ImpactKind[]) => helping.filter((change) => some.some((kind) => isShorter(change, kind, timeline)));
  // A row that is no better than the plan as written is omitted: it does not shorten the longest outage.
  const other = tellingOf(named).length > 0 ? undefined : kinds.find((kind) => tellingOf([kind]).length > 0);
  const telling = tellingOf(other === undefined ? named : [other]);
  return {
    named: other === undefined ? named : [...named.slice(0, MOST_COLUMNS - 1), other],
    shown: telling.slice(0, CHANGES),
    more: telling.length > 0 ? helping.length - Math.min(CHANGES, telling.length) : 0,
  };
}

/** Whether a change reads as shorter in the column of a kind. */
function isShorter(change: Counterfactual, kind: ImpactKind, timeline: Timeline): boolean {
  if ([SAME, asWritten(kind, timeline)].includes(remaining(change, kind, timeline))) return false;
  const left = change.remains[kind];
  const was = lengthWritten(kind, timeline);
  return left !== null && (left === undefined || was === null || left < was);
}

/** The columns beside the changes, and the room that is left for these. */
function layout(
  shown: readonly Counterfactual[],
  kinds: readonly ImpactKind[],
  timeline: Timeline,
  columns: number,
): { heads: string[]; written: string[]; rows: string[][]; widths: number[]; text: number } {
  const { window, duration, stuck } = timeline;
  const windowed = window?.duration !== undefined;
  const endsBy = (time: number) => windowed && !stuck && time <= window.duration!;
  const inWindow = windowed ? within(endsBy(duration.most), endsBy(duration.likely)) : '';
  const heads = ['who', ...kinds.map((kind) => KINDS[kind].head), windowed ? 'in window' : 'extra time'];
  const written = ['', ...kinds.map((kind) => asWritten(kind, timeline)), inWindow];
  const rows = shown.map((change) =>
    [change.shortWho ?? change.who, ...kinds.map((kind) => remaining(change, kind, timeline)), cost(change, windowed)].map(escape),
  );
  const widths = heads.map((head, i) =>
    Math.min(i === 0 ? 16 : 14, Math.max(cells(head), ...[written, ...rows].map((row) => cells(row[i]!)))),
  );
  return { heads, written, rows, widths, text: columns - 4 - widths.reduce((sum, width) => sum + width + 2, 0) };
}

/** The longest outage is an upper bound only if all scenarios were simulated. */
const longestSeen = (ms: number | null, { exhaustive }: Timeline['scope']): string =>
  ms === null ? describeOutageLength(ms) : ms < 1 ? 'none' : `${exhaustive ? '<= ' : ''}${approximateDuration(ms)}`;

/** The cell for an impact kind that the simulation of the change does not report. */
const SAME = 'as written';

const asWritten = (kind: ImpactKind, timeline: Timeline): string => longestSeen(lengthWritten(kind, timeline), timeline.scope);

/** The longest outage of a kind in the plan as it is written, milliseconds; null: without end. */
function lengthWritten(kind: ImpactKind, { impacts, written }: Timeline): number | null {
  const seen = written?.[kind];
  return seen === undefined ? longestOutage(impacts.filter((impact) => impact.kind === kind && !impact.covered)) : seen;
}

/**
 * The longest remaining outage of a kind. If the simulation does not report the kind, it is zero if all its impacts were removed, and
 * otherwise unknown.
 */
function remaining({ remains, removes }: Counterfactual, kind: ImpactKind, { impacts, scope }: Timeline): string {
  const left = remains[kind];
  if (left !== undefined) return longestSeen(left, scope);
  const own = impacts.flatMap((impact, i) => (impact.kind === kind && !impact.covered ? [i] : []));
  const many = own.filter((i) => !affectsOnlyReusedPorts(impacts[i]!));
  return (many.length > 0 ? many : own).every((i) => contains(removes, i)) ? 'none' : SAME;
}

/** Whether a plan ends in its window: also at its longest, by its likely course alone, or not. */
const within = (always: boolean, likely: boolean): string => (always ? 'yes' : likely ? 'likely' : 'no');

function cost({ fits, likelyFits, adds }: Counterfactual, windowed: boolean): string {
  const more = adds > 0 ? `+${approximateDuration(adds)}` : '';
  if (!windowed || fits === undefined) return more === '' ? 'none' : more;
  return `${within(fits, likelyFits === true)}${more === '' ? '' : `, ${more}`}`;
}

/** What a change improves and what it makes worse. Empty if it has no effect. */
function traded(change: Counterfactual, timeline: Timeline): string {
  const { worsens = [], stalls } = change;
  if (stalls) return ' (the plan is then blocked indefinitely)';
  const gains = COLUMNS.flatMap((kind) => {
    const [left, was] = [remaining(change, kind, timeline), asWritten(kind, timeline)];
    const touched = [...change.removes, ...change.shortens].some((index) => timeline.impacts[index]?.kind === kind);
    if (!touched || worsens.includes(kind) || left === was) return [];
    return [`${KINDS[kind].head} ${left}, as written ${was}`];
  });
  if (gains.length === 0 || worsens.length === 0) return '';
  const losses = worsens.map((kind) => {
    const [left, was] = [remaining(change, kind, timeline), asWritten(kind, timeline)];
    return left === was || left === SAME
      ? `${KINDS[kind].head} longer in total, longest outage still ${was}`
      : `${KINDS[kind].head} ${left}, as written ${was}`;
  });
  return ` (better: ${gains.join(', ')}; but worse: ${losses.join(', ')})`;
}

/** The tempting changes that do not help, as one sentence; undefined where there is none. */
export function ineffectiveMitigations(timeline: Timeline): string | undefined {
  const useless = timeline.counterfactuals.filter(({ helps }) => !helps);
  if (useless.length === 0) return undefined;
  const texts = useless
    .sort((a, b) => Number(b.role === 'idea') - Number(a.role === 'idea'))
    .map((change) => `${change.change}${traded(change, timeline)}`);
  return firstClauses(texts, TEMPTING);
}
