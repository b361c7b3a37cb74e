import { kindHas, KINDS } from '../../model/impacts/kinds.js';
import { victimsOf } from '../../model/impacts/victims.js';
import { type ClassKey, type Impact, type Lane, type Timeline } from '../../model/timeline.js';
import { type ImpactKind } from '../../model/impacts/kinds.js';
import { IMPACT_KINDS } from '../../model/impacts/kinds.js';
import { cells, shorten } from '../text/escape.js';
import { escape } from '../../model/escape.js';
import { amount, endOf, IN_PART, isPart, type OpenEnd } from '../text/phrases.js';

/** An interval of a row in milliseconds (`to: null` never ends), with its mark. Where two overlap, the lower `rank` is drawn. */
export interface Segment {
  readonly from: number;
  readonly to: number | null;
  readonly mark: string;
  readonly meaning: string;
  readonly rank: number;
  /** What would end an interval that does not end by itself. */
  readonly end: OpenEnd;
  readonly impact: Impact;
}
export interface Row {
  /** Identifies the row across the charts of a plan with and without a mitigation. */
  readonly id: string;
  readonly label: string;
  /** A shorter label, for narrow charts. */
  readonly name: string;
  /** The row shows DNS and Service routing on a class of nodes, and its labels name only that class. */
  readonly isLane?: true;
  readonly segments: readonly Segment[];
}

type MarkName = 'stale' | 'some' | 'all' | 'pinned' | 'possible';
const MARK_ORDER: readonly MarkName[] = ['all', 'some', 'possible', 'pinned', 'stale'];
const ASCII: Readonly<Record<MarkName, string>> = { stale: '.', some: '+', all: '#', pinned: ':', possible: '?' };
const BLOCKS: Readonly<Record<MarkName, string>> = { stale: '·', some: '▒', all: '█', pinned: ':', possible: '?' };
const MEANING: Readonly<Record<MarkName, string>> = {
  stale: KINDS['service-routing-stale'].legend,
  some: 'some DNS lookups fail',
  all: 'all DNS lookups fail',
  pinned: 'only flows that reuse a source port fail',
  possible: 'possible only',
};
const LANES = 12;
const ROWS = 8;
/** The most targets of a kind that get a row each. Beyond that, similar ones share a row. */
const MAX_SEPARATE_TARGETS = 3;

/** The place of a mark in a legend: lane marks in their order, letters last. */
export function legendOrder(mark: string): number {
  const place = [ASCII, BLOCKS].map((marks) => Object.values(marks).indexOf(mark)).find((index) => index >= 0);
  return place ?? MARK_ORDER.length;
}

/** The label of a row, shortened to `room` terminal cells. Counts and the kind are dropped first. */
export function labelIn({ label, name }: Row, room: number, mark: string): string {
  return cells(escape(label)) <= room ? escape(label) : shorten(escape(name), room, mark);
}

/**
 * The rows of a chart: Service routing and DNS for each node class, then the other impacts by kind, class and target. Rows over the limit
 * are only counted, unaffected classes first.
 */
export function rowsOf(whole: Timeline, unicode: boolean): { rows: Row[]; hidden: number } {
  const timeline = { ...whole, impacts: reportedImpacts(whole.impacts) };
  const lanes = laneRows(timeline, unicode ? BLOCKS : ASCII);
  const hit = lanes.filter(({ segments }) => segments.length > 0);
  const kept = lanes.length <= LANES ? lanes : [...hit, ...lanes.filter(({ segments }) => segments.length === 0)].slice(0, LANES);
  const others = otherRows(timeline);
  return { rows: [...kept, ...others.slice(0, ROWS)], hidden: lanes.length - kept.length + Math.max(0, others.length - ROWS) };
}

/** Drops possible conntrack-only DNS failures if ordinary lookups fail too: the finding mentions them as a cause. */
function reportedImpacts(impacts: readonly Impact[]): readonly Impact[] {
  const left = ({ kind, certainty, fraction, pinned }: Impact) =>
    kind === 'dns-resolution' && certainty === 'possible' && fraction <= 0 && pinned;
  const lookupsFail = impacts.some(({ kind, covered, fraction }) => kind === 'dns-resolution' && covered !== true && fraction > 0);
  return lookupsFail ? impacts.filter((impact) => !left(impact)) : impacts;
}

function laneRows({ lanes, impacts }: Timeline, marks: Readonly<Record<MarkName, string>>): Row[] {
  return lanes.map((lane) => ({
    id: lane.label,
    isLane: true,
    label: `${nodeCount(lane)} ${isViaServer(lane.class) ? 'via' : 'of'} ${lane.label}`,
    name: `${isViaServer(lane.class) ? 'via ' : ''}${lane.label}`,
    segments: impacts.filter((impact) => drawnInLane(impact.kind) && touches(impact.class, lane)).map((impact) => segmentOf(impact, marks)),
  }));
}

const isViaServer = (key: ClassKey): boolean => 'kubeProxyBackend' in key || 'kubeletBackend' in key;

function nodeCount({ nodes, exact }: Pick<Lane, 'nodes' | 'exact'>): string {
  const count = amount(nodes, exact);
  return `${count} ${/^\D?1$/.test(count) ? 'node' : 'nodes'}`;
}

const drawnInLane = (kind: ImpactKind): boolean => kind === 'dns-resolution' || kind === 'service-routing-stale';

/** Whether an impact's node class includes a lane: they agree on all shared keys, and share one unless the class has none. */
function touches(key: ClassKey, { class: lane }: Lane): boolean {
  const names = Object.keys(key);
  const shared = names.filter((name) => name in lane);
  return shared.every((name) => key[name] === lane[name]) && (shared.length > 0 || names.length === 0);
}

function segmentOf(impact: Impact, marks: Readonly<Record<MarkName, string>>): Segment {
  const name = markOf(impact);
  const { from, to } = impact;
  return { from, to, mark: marks[name], meaning: MEANING[name], rank: MARK_ORDER.indexOf(name), end: endOf(impact), impact };
}

function markOf({ kind, certainty, fraction, pinned }: Impact): MarkName {
  if (kind === 'service-routing-stale') return 'stale';
  if (certainty === 'possible') return 'possible';
  if (fraction <= 0 && pinned) return 'pinned';
  return fraction < 0.9995 ? 'some' : 'all';
}

/** A gap of a Service that is reported as a note. */
const isMinor = ({ kind, covered }: Impact): boolean => kind === 'service-unreachable' && covered === true;
export const MINOR = { mark: '-', meaning: 'a Service has a gap without noticeable effect', rank: 2 } as const;

function otherRows({ impacts, lanes }: Timeline): Row[] {
  const rows = new Map<string, Row & { readonly segments: Segment[] }>();
  const unplaced = ({ kind, class: key }: Impact) => !drawnInLane(kind) || !lanes.some((lane) => touches(key, lane));
  for (const impact of IMPACT_KINDS.flatMap((kind) => impacts.filter((one) => one.kind === kind && unplaced(one)))) {
    const id = JSON.stringify([impact.kind, impact.class, impact.target]);
    const row = rows.get(id) ?? { id, ...labelOf(impact, lanes), segments: [] };
    rows.set(id, row);
    const possible = impact.certainty === 'possible';
    const { letter, legend } = impact.kind === 'api-unavailable' && isPart(impact.fraction) ? IN_PART : KINDS[impact.kind];
    const some = impact.kind === 'dns-resolution' && impact.fraction < 0.9995;
    row.segments.push({
      from: impact.from,
      to: impact.to,
      end: endOf(impact),
      impact,
      ...(isMinor(impact)
        ? MINOR
        : possible
          ? { mark: ASCII.possible, meaning: MEANING.possible, rank: 1 }
          : some
            ? { mark: ASCII.some, meaning: MEANING.some, rank: 1 }
            : { mark: letter, meaning: legend, rank: letter === IN_PART.letter ? 1 : 0 }),
    });
  }
  return mergeRows([...rows.values()]);
}

/** 0 if some impact of a row is expected, 1 if some is possible, and 2 if all are minor. */
const standingOf = ({ segments }: Row): number =>
  segments.reduce((best, { impact }) => Math.min(best, isMinor(impact) ? 2 : Number(impact.certainty === 'possible')), 2);

/**
 * Merges many targets of the same kind, standing and endlessness into one row. It names the worst, and leaves the count to the finding.
 * Expected impacts come first, and cluster-wide ones before those with a target.
 */
function mergeRows(rows: readonly Row[]): Row[] {
  const groups = Map.groupBy(rows, (row) => {
    const { kind, target } = row.segments[0]!.impact;
    return target === undefined ? row.id : JSON.stringify([kind, standingOf(row), row.segments.some(({ to }) => to === null)]);
  });
  const all = [...groups].flatMap(([id, own]) => {
    const segments = own.flatMap((row) => row.segments);
    const victims = victimsOf(segments.map(({ impact }) => impact));
    const rank = (row: Row): number => victims.indexOf(row.segments[0]!.impact.target!);
    if (victims.length <= MAX_SEPARATE_TARGETS) return own.sort((a, b) => rank(a) - rank(b));
    const name = `${victims[0]} and others`;
    return [{ id, label: `${KINDS[segments[0]!.impact.kind].head}: ${name}`, name, segments }];
  });
  const named = ({ segments }: Row) => Number(segments[0]!.impact.target !== undefined);
  return all.sort((a, b) => standingOf(a) - standingOf(b) || named(a) - named(b));
}

function labelOf(impact: Impact, lanes: readonly Lane[]): Pick<Row, 'label' | 'name'> {
  const { head } = KINDS[impact.kind];
  if (impact.target !== undefined) return { label: `${head}: ${impact.target}`, name: impact.target };
  const { node } = impact.class;
  if (node !== undefined) return { label: `${head} on ${node}`, name: node };
  const who = lanes.find((lane) => sameClass(lane.class, impact.class))?.label ?? Object.values(impact.class).join(' ');
  const where = who === '' ? '' : ` ${isViaServer(impact.class) ? `via ${who}` : `(${who})`}`;
  const name = `${head}${where}`;
  return { label: kindHas(impact.kind, 'affectsNodes') ? `${head}: ${nodeCount(impact)}${where}` : name, name };
}

function sameClass(a: ClassKey, b: ClassKey): boolean {
  const names = Object.keys(a);
  return names.length === Object.keys(b).length && names.every((name) => a[name] === b[name]);
}
