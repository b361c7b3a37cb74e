import { compareText } from '../../../model/compare-text.js';
import type { Certainty } from '../../../model/finding.js';
import type { Impact } from '../../../model/timeline.js';
import type { ImpactKind } from '../../../model/impacts/kinds.js';
import type { OutageInterval } from '../../../model/impacts/intervals.js';
import type { Mutable } from '../../../model/values.js';
import type { Exploration } from '../explore/explore.js';
import { type ImpactInterval, groupByImpact } from '../engine/ledger.js';
import { BRIEF_BUDGET_WAIT, BRIEF_IMPACT_THRESHOLD, DIAL_TIMEOUT, LEADER_RENEW_DEADLINE, LEADER_RETRY_PERIOD } from '../engine/timing.js';
import {
  unrelatedIntervals,
  exceedsWeight,
  intervalWeight,
  occursInEveryRun,
  type RunIntervals,
  causeSignature,
  deviationFromLikely,
  worstCasesOf,
} from './worst-case.js';
import { assumedConditions } from './conditions.js';
import { append } from '../../../model/collections.js';

export type RunSample = Pick<Exploration, 'likely' | 'runs' | 'uncertainties' | 'covers' | 'depends'>;

/**
 * Merges the runs of an exploration into impacts. Intervals come from the likely run, or from the worst run if the likely one lacks the
 * outage. An impact is `certain` if it occurs in all runs and they cover its lane, `likely` if it occurs in the likely run, and otherwise
 * `possible`. `counts` selects the lanes.
 */
export const aggregateImpacts = (sample: RunSample, total: number, counts?: (lane: string, kind: ImpactKind) => boolean): Impact[] =>
  impactsInTimeOrder(aggregateLanes(sample, total, counts));

export interface LaneImpacts {
  readonly lane: string;
  readonly impacts: readonly Impact[];
}

export function impactsInTimeOrder(lanes: readonly LaneImpacts[]): Impact[] {
  const impacts = lanes.flatMap(({ impacts: own }) => own);
  return impacts.sort(
    (a, b) => a.from - b.from || compareText(a.kind, b.kind) || compareText(JSON.stringify(a.class), JSON.stringify(b.class)),
  );
}

/** The impacts of each lane. Those of the likely run that do not occur in all name the assumed facts on which they rest. */
export function impactsByLane(sample: RunSample, total: number): readonly LaneImpacts[] {
  const isLikely = ({ certainty, covered }: Impact): boolean => certainty === 'likely' && !covered;
  const isNoticed = (interval: ImpactInterval): boolean => !isMaskedByRetries(interval, lengthOf(interval));
  return aggregateLanes(sample, total).map(({ lane, impacts }) => {
    if (!impacts.some(isLikely)) return { lane, impacts };
    const occursIn = new Set(sample.runs.filter(({ intervals }) => groupByImpact(intervals).get(lane)?.some(isNoticed)));
    const assumes = occursIn.size < sample.runs.length ? assumedConditions(sample, sample.depends(lane), occursIn) : [];
    return { lane, impacts: assumes.length === 0 ? impacts : impacts.map((one) => (isLikely(one) ? { ...one, assumes } : one)) };
  });
}

/** Lanes are aggregated independently of each other. */
function aggregateLanes(
  { likely, runs, uncertainties, covers, depends }: RunSample,
  total: number,
  counts: (lane: string, kind: ImpactKind) => boolean = () => true,
): readonly LaneImpacts[] {
  const lanes = new Map<string, RunIntervals[] | null>();
  for (const run of runs) {
    for (const [id, intervals] of groupByImpact(run.intervals)) {
      const seen = lanes.get(id);
      if (seen) seen.push({ run, intervals });
      else if (seen === undefined) lanes.set(id, counts(id, intervals[0]!.kind) ? [{ run, intervals }] : null);
    }
  }
  const found: LaneImpacts[] = [];
  const open = [...lanes].flatMap(([lane, seen]): Outages[] => (seen ? [{ lane, seen, unlikely: false }] : []));
  // The loop also visits the entries that it appends.
  for (const { lane, seen: unsorted, unlikely } of open) {
    const impacts: Impact[] = [];
    found.push({ lane, impacts });
    const matters = depends(lane);
    // Runs closest to the likely one come first, because they give the simplest condition for the worst case.
    const sorted = matters === undefined || matters.size === 0 ? unsorted : fewestFirst(unsorted, matters, uncertainties);
    const shown = (unlikely ? undefined : sorted.find(({ run }) => run === likely)) ?? worstRun(sorted);
    const inLikely = shown.run === likely;
    const { related, unrelated } = splitUnrelated(shown, sorted);
    const everywhere = !unlikely && covers(lane) && sorted.length === runs.length ? occursInEveryRun(shown, related) : undefined;
    for (const seen of unrelated) open.push({ lane, seen, unlikely: true });
    const worst = worstCasesOf(shown, related, uncertainties, matters);
    for (const [index, interval] of shown.intervals.entries()) {
      const bad = worst[index]!;
      const mild = isMaskedByRetries(interval, lengthOf(interval));
      const isNoticedAtWorst = !isMaskedByRetries(interval, lengthOf(bad), bad.fraction);
      // Skip impacts that occur only in other runs and are masked by retries even there.
      if (!inLikely && mild && !isNoticedAtWorst) continue;
      // Only possible: an impact that retries mask except in its worst case, and one expected on less than half a node.
      const rare = !interval.exact && interval.nodes > 0 && interval.nodes < 0.5;
      const certainty: Certainty =
        interval.exposure || rare || (mild && isNoticedAtWorst)
          ? 'possible'
          : everywhere?.[index]
            ? 'certain'
            : inLikely
              ? 'likely'
              : 'possible';
      const impact: Mutable<Impact> = {
        kind: interval.kind,
        class: interval.class,
        nodes: interval.nodes,
        share: total === 0 ? 0 : interval.nodes / total,
        exact: interval.exact,
        from: interval.from,
        to: interval.to,
        fraction: interval.fraction,
        pinned: interval.pinned,
        certainty,
        worst: bad,
        cause: interval.causes,
      };
      // Assigned one by one for speed: a long plan has tens of thousands of impacts, most without these fields.
      if (interval.endedBy !== undefined) impact.endedBy = interval.endedBy;
      if (mild && !isNoticedAtWorst) impact.covered = true;
      if (inLikely && mild && isNoticedAtWorst) impact.mild = true;
      if (interval.target !== undefined) impact.target = interval.target;
      if (interval.asks !== undefined) impact.asks = interval.asks;
      if (interval.refused !== undefined) impact.refused = interval.refused;
      if (interval.alone) impact.alone = true;
      if (interval.afterRetries) impact.afterRetries = interval.afterRetries;
      impacts.push(impact);
    }
  }
  return found;
}

/** The intervals of one lane in each run. `unlikely`: they are separate from those of the likely run. */
interface Outages {
  readonly lane: string;
  readonly seen: readonly RunIntervals[];
  readonly unlikely: boolean;
}

/** Splits each run's intervals into variants of the shown ones, and unrelated outages grouped by cause. */
function splitUnrelated(
  shown: RunIntervals,
  all: readonly RunIntervals[],
): { readonly related: readonly RunIntervals[]; readonly unrelated: Iterable<readonly RunIntervals[]> } {
  const unrelated = new Map<string, RunIntervals[]>();
  const beside = unrelatedIntervals(shown);
  const related = all.map((seen) => {
    const own = seen === shown ? [] : beside(seen.intervals);
    if (own.length === 0) return seen;
    for (const [causes, intervals] of Map.groupBy(own, causeSignature)) append(unrelated, causes, { run: seen.run, intervals });
    const left = new Set(own);
    return { run: seen.run, intervals: seen.intervals.filter((interval) => !left.has(interval)) };
  });
  return { related, unrelated: unrelated.values() };
}

function fewestFirst(
  byRun: readonly RunIntervals[],
  matters: ReadonlySet<string>,
  uncertainties: Exploration['uncertainties'],
): RunIntervals[] {
  return byRun
    .map((seen) => ({ seen, count: deviationFromLikely(seen.run, uncertainties, matters) }))
    .sort((a, b) => a.count - b.count)
    .map(({ seen }) => seen);
}

function worstRun(byRun: readonly RunIntervals[]): RunIntervals {
  let [worst, most] = [byRun[0]!, 0];
  for (const seen of byRun) {
    const sum = seen.intervals.reduce((all, interval) => all + intervalWeight(interval), 0);
    if (seen === worst || exceedsWeight(sum, most)) [worst, most] = [seen, sum];
  }
  return worst;
}

const lengthOf = ({ from, to }: OutageInterval): number => (to === null ? Number.POSITIVE_INFINITY : to - from);

/**
 * Whether an impact is too brief to notice: rules that are stale for one health check while no pod moves, or a new connection that hangs
 * until the client's dial timeout. For an impact that no one notices, any length with an end is brief enough.
 */
export function isMaskedByRetries(interval: ImpactInterval, length: number, fraction = interval.fraction): boolean {
  // A drain that waits for a budget and then continues is normal. One that gives up has failed, however soon.
  if (interval.kind === 'drain-blocked') return interval.endedBy === undefined && length <= BRIEF_BUDGET_WAIT;
  if (length <= BRIEF_IMPACT_THRESHOLD) return true;
  if (interval.isUnnoticed) return Number.isFinite(length);
  // In a full outage, controller leaders give up first. Their last attempt is one retry period before the renew deadline.
  if (interval.kind === 'api-unavailable' || interval.class['needs'] === 'api-service')
    return fraction < 1 ? length <= DIAL_TIMEOUT : length < LEADER_RENEW_DEADLINE - LEADER_RETRY_PERIOD;
  if (interval.kind === 'client-stale' || interval.kind === 'client-disconnected') return length <= 60_000;
  return interval.kind === 'service-routing-stale' && interval.target === undefined && length <= 60_000;
}
