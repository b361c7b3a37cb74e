import { lazy, memoize } from '../../../model/memoize.js';
import type { ClassKey, Impact } from '../../../model/timeline.js';
import type { ImpactKind } from '../../../model/impacts/kinds.js';
import { affectsOnlyReusedPorts } from '../../../model/impacts/reused-ports.js';
import { mergeIntervals } from '../../../model/impacts/intervals.js';
import { UNBOUNDED_DURATION } from '../../../model/duration.js';
import { isMaskedByRetries } from './aggregate.js';
import { type ImpactInterval, groupByImpact } from '../engine/ledger.js';
import type { Run } from '../engine/run.js';
import { intervalWeight } from './worst-case.js';
import { sumOf } from '../../../model/collections.js';

/** The worst-case weight of the impacts in some runs, for comparing two plans. */
export interface ImpactTotals {
  /** The total weight of the lanes that match an impact, each in its worst run. */
  readonly on: (impact: Impact) => number;
  /** The same for all lanes of a kind. If `portReuse` is false, lanes that affect only reused source ports are left out. */
  readonly sum: (kind: ImpactKind, portReuse?: boolean) => number;
  /**
   * The longest outage of a kind in any run, in milliseconds: null if it does not end, undefined if there is none. Touching intervals of
   * one class are one outage. `portReuse` selects either the impacts on reused source ports or all others.
   */
  readonly longest: (kind: ImpactKind, portReuse: boolean) => number | null | undefined;
  /** The weight, times nodes, and the longest length of the outage with this `outageKey`, in all classes. */
  readonly outage: (key: string) => { readonly weight: number; readonly longest: number | null } | undefined;
  /** The targets that lose, or may lose, something irreversibly, and the class of that loss. */
  readonly losses: ReadonlyMap<string, string | undefined>;
}

/** The same for impacts that users cannot tell apart, whatever their cause and class. Retries survive a partial API outage. */
export const outageKey = (hit: Pick<Impact, 'kind' | 'target' | 'fraction' | 'pinned'>): string =>
  `${hit.kind}|${hit.target}|${affectsOnlyReusedPorts(hit)}|${hit.kind === 'api-unavailable' && hit.fraction === 1}`;

type Lane = { readonly first: ImpactInterval; readonly outage: string; weight: number };

/** A loss that may be none at all adds nothing to a sum, so that it does not outweigh the outage that a drain prevents. */
const isPossibleLoss = ({ kind, exposure }: ImpactInterval): boolean => kind === 'irreversible-loss' && exposure;

/** Ignores impacts that retries mask. */
export function impactTotalsOf(runs: readonly Run[]): ImpactTotals {
  const lanes = new Map<string, Lane>();
  const longest = new Map<string, number | null>();
  for (const run of runs) {
    const outages = new Map<string, ImpactInterval[]>();
    for (const [id, intervals] of groupByImpact(run.intervals)) {
      const counted = intervals.filter(isNoticed);
      const first = counted[0];
      if (!first) continue;
      const lane = lanes.getOrInsertComputed(id, () => ({
        first,
        outage: `${first.kind}|${affectsOnlyReusedPorts(first)}|${first.target}|${textOf(first.class)}`,
        weight: 0,
      }));
      const sum = sumOf(counted, (interval) => Math.min(UNBOUNDED_DURATION, intervalWeight(interval)));
      lane.weight = Math.max(lane.weight, sum);
      const own = outages.get(lane.outage);
      if (own) own.push(...counted);
      else outages.set(lane.outage, counted);
    }
    for (const intervals of outages.values()) {
      const key = `${intervals[0]!.kind}|${affectsOnlyReusedPorts(intervals[0]!)}`;
      for (const { from, to } of mergeIntervals(intervals)) {
        const known = longest.get(key);
        if (known !== null) longest.set(key, to === null ? null : Math.max(known ?? 0, to - from));
      }
    }
  }
  const byKind = Map.groupBy(
    [...lanes.values()].filter(({ first }) => !isPossibleLoss(first)),
    ({ first }) => first.kind,
  );
  const byTarget = Map.groupBy(lanes.values(), ({ first }) => first.target);
  const known = new Map<string, number>();
  const outages = lazy(() => outagesOf(runs));
  return {
    outage: (key) => outages().get(key),
    losses: new Map(
      [...lanes.values()].flatMap(({ first }) =>
        first.kind === 'irreversible-loss' && first.target ? [[first.target, first.class['loss']] as const] : [],
      ),
    ),
    on(impact) {
      const hit = `${impact.kind}|${impact.target}|${impact.fraction === 1}|${impact.fraction > 0}|${textOf(impact.class)}`;
      return known.getOrInsertComputed(hit, () =>
        sumOf(byTarget.get(impact.target) ?? [], (lane) => (sameLane(impact, lane.first) ? lane.weight : 0)),
      );
    },
    sum: (kind, portReuse = true) =>
      (byKind.get(kind) ?? []).reduce((sum, lane) => (portReuse || !affectsOnlyReusedPorts(lane.first) ? sum + lane.weight : sum), 0),
    longest: (kind, portReuse) => longest.get(`${kind}|${portReuse}`),
  };
}

const isNoticed = (interval: ImpactInterval): boolean =>
  !isMaskedByRetries(interval, (interval.to ?? Number.POSITIVE_INFINITY) - interval.from);

/** Each outage in its worst run. */
function outagesOf(runs: readonly Run[]): ReadonlyMap<string, { weight: number; longest: number | null }> {
  const outages = new Map<string, { weight: number; longest: number | null }>();
  for (const run of runs)
    for (const [key, intervals] of Map.groupBy(run.intervals.filter(isNoticed), outageKey)) {
      const worst = outages.get(key) ?? { weight: 0, longest: 0 };
      outages.set(key, worst);
      const weight = sumOf(intervals, (one) => Math.min(UNBOUNDED_DURATION, intervalWeight(one)) * Math.max(1, one.nodes));
      worst.weight = Math.max(worst.weight, weight);
      for (const { from, to } of mergeIntervals(intervals))
        worst.longest = to === null || worst.longest === null ? null : Math.max(worst.longest, to - from);
    }
  return outages;
}

const textOf = memoize((hit: ClassKey): string => JSON.stringify(hit));

type Affected = Pick<Impact, 'kind' | 'target' | 'class' | 'fraction'>;

/** Whether two impacts on one target match. Changing a version or load balancer can add or remove fields of the class. */
function sameLane(one: Affected, other: Affected & Pick<ImpactInterval, 'exposure'>): boolean {
  if (one.kind !== other.kind) return false;
  // Flows that may stay on a dead endpoint are a different impact from temporarily failing lookups.
  if (one.fraction > 0 && other.exposure && other.fraction === 0) return false;
  if (one.kind === 'api-unavailable' && (one.fraction === 1) !== (other.fraction === 1)) return false;
  let named = 0;
  for (const name in one.class) {
    if (!(name in other.class)) continue;
    if (other.class[name] !== one.class[name]) return false;
    named++;
  }
  return named > 0 || isWhole(one) === isWhole(other);
}

const isWhole = (hit: Affected): boolean => Object.keys(hit.class).length === 0;
