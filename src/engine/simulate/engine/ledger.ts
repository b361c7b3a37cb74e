import { compareText } from '../../../model/compare-text.js';
import { memoize } from '../../../model/memoize.js';
import { samePlace } from '../../../model/place.js';
import { type Cause, type Impact } from '../../../model/timeline.js';
import { type ImpactKind } from '../../../model/impacts/kinds.js';
import { IMPACT_KINDS } from '../../../model/impacts/kinds.js';
import type { Mutable } from '../../../model/values.js';

/** A period of an outage or other impact in one simulation run. `Impact` documents the fields that the two types share. */
export interface ImpactInterval extends ImpactExtent, ImpactDetails {
  /** Identifies what is affected, among impacts of one kind. The intervals with the same kind and key are called a lane. */
  readonly key: string;
  readonly causes: readonly Cause[];
  /** The impact may not occur at all, so its certainty is at most `possible`. */
  readonly exposure: boolean;
  /** Set if the impact is discarded when it ends by itself, without an event that ends it. */
  readonly onlyIfEndless?: true;
  /** No one notices the impact, provided that it ends. */
  readonly isUnnoticed?: boolean;
}
type ImpactExtent = Pick<Impact, 'kind' | 'class' | 'nodes' | 'exact' | 'from' | 'to' | 'fraction' | 'pinned'>;
type ImpactDetails = Pick<Impact, 'endedBy' | 'target' | 'asks' | 'refused' | 'alone' | 'afterRetries'>;

/** The key (called a lane) that identifies the same impact in different runs: its kind and what it affects, regardless of time. */
export const impactKeyOf = ({ kind, key, exposure }: ImpactInterval): string => `${kind}|${key}|${exposure}`;

/** Groups the impact intervals of a run by their kind and what they affect. Each group is in time order. */
export const groupByImpact = memoize(
  (intervals: readonly ImpactInterval[]): ReadonlyMap<string, readonly ImpactInterval[]> => Map.groupBy(intervals, impactKeyOf),
);

/** Whether two lists of impact intervals have the same start times, end times and affected fractions. */
export const areSameIntervals = (some: readonly ImpactInterval[], others: readonly ImpactInterval[]): boolean =>
  some.length === others.length &&
  some.every(({ from, to, fraction, pinned }, index) => {
    const other = others[index]!;
    return from === other.from && to === other.to && fraction === other.fraction && pinned === other.pinned;
  });

type OpenInterval = Mutable<ImpactInterval>;

/** The current extent and causes of one impact. By default, it is total, exact, confirmed and not about particular nodes. */
export type ImpactState = Partial<Omit<ImpactInterval, 'kind' | 'key' | 'from' | 'to' | 'endedBy'>> & Pick<ImpactInterval, 'causes'>;

/** Records impacts while a run is simulated. */
export interface ImpactLedger {
  /** Records the current state of an impact, or ends it with `null`. A changed fraction, target or cause starts a new interval. */
  readonly state: (kind: ImpactKind, key: string, impact: ImpactState | null, endedBy?: Cause) => void;
  /** Returns the outages that exist before the plan starts, and omits them from the results unless they worsen or get a new cause. */
  readonly takeInitial: () => readonly ImpactInterval[];
  /** Returns all impact intervals that the run has recorded. Those that have not ended have `to: null`. */
  readonly close: () => readonly ImpactInterval[];
}

/** Tolerance for comparing expected node counts, which are fractional. */
const NODE_COUNT_TOLERANCE = 1e-6;

export function createImpactLedger(now: () => number): ImpactLedger {
  /** The impacts in progress, by kind and key. Their intervals are mutated in place. */
  const open = new Map<ImpactKind, Map<string, OpenInterval>>(IMPACT_KINDS.map((kind) => [kind, new Map()]));
  const done: ImpactInterval[] = [];
  const initial = new Set<ImpactInterval>();
  const allOpen = (): OpenInterval[] => [...open.values()].flatMap((lanes) => [...lanes.values()]);
  /**
   * Whether an impact's new state extends its current interval. Appended causes do, while other causes or more affected nodes start a new
   * interval. Nodes that recover early stay counted: an interval gives the number affected at its start.
   */
  function continues(before: ImpactInterval, impact: ImpactState): boolean {
    if (
      (impact.nodes ?? 0) > before.nodes + NODE_COUNT_TOLERANCE ||
      before.fraction !== (impact.fraction ?? 1) ||
      before.pinned !== (impact.pinned ?? false) ||
      before.target !== impact.target ||
      before.onlyIfEndless !== impact.onlyIfEndless ||
      before.afterRetries?.least !== impact.afterRetries?.least ||
      before.afterRetries?.most !== impact.afterRetries?.most ||
      before.causes.length > impact.causes.length
    )
      return false;
    for (let i = 0; i < before.causes.length; i++) {
      const own = before.causes[i]!;
      const next = impact.causes[i]!;
      if (own !== next && !samePlace(own.place, next.place)) return false;
    }
    return true;
  }

  function finish(interval: OpenInterval, endedBy: Cause | undefined): void {
    open.get(interval.kind)!.delete(interval.key);
    if (interval.from === now() || initial.has(interval) || (interval.onlyIfEndless && !endedBy)) return;
    interval.to = now();
    if (endedBy) {
      interval.endedBy = endedBy.event;
      interval.causes = [...interval.causes, endedBy];
    }
    done.push(interval);
  }

  return {
    state(kind, key, impact, endedBy) {
      const lanes = open.get(kind)!;
      if (!impact && lanes.size === 0) return;
      const current = lanes.get(key);
      if (!impact) return current && finish(current, endedBy);
      if (current && initial.has(current)) {
        const isKnown = ({ place }: Cause): boolean => current.causes.some((known) => samePlace(known.place, place));
        if ((impact.fraction ?? 1) <= current.fraction && impact.causes.every(isKnown)) return;
      } else if (current && continues(current, impact)) {
        if (impact.causes.length > current.causes.length) current.causes = [...impact.causes];
        return;
      }
      if (current) finish(current, undefined);
      const { nodes = 0, exact = true, fraction = 1, pinned = false, exposure = false } = impact;
      const { target, asks, refused, alone, afterRetries } = impact;
      const opened: OpenInterval = {
        kind,
        key,
        class: impact.class ?? {},
        nodes,
        exact,
        fraction,
        pinned,
        exposure,
        causes: [...impact.causes],
        from: now(),
        to: null,
      };
      if (target !== undefined) opened.target = target;
      if (asks !== undefined) opened.asks = asks;
      if (refused !== undefined) opened.refused = refused;
      if (alone) opened.alone = true;
      if (impact.onlyIfEndless) opened.onlyIfEndless = true;
      if (impact.isUnnoticed) opened.isUnnoticed = true;
      if (afterRetries) opened.afterRetries = afterRetries;
      lanes.set(key, opened);
    },
    takeInitial() {
      for (const interval of allOpen()) initial.add(interval);
      return [...initial];
    },
    close() {
      return [...done, ...allOpen().filter((interval) => !initial.has(interval))].sort(
        (a, b) => a.from - b.from || compareText(a.kind, b.kind) || compareText(a.key, b.key),
      );
    },
  };
}

export const NO_INTERVALS: readonly ImpactInterval[] = [];
