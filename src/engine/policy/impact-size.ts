import { approximateDuration } from '../../model/duration.js';
import type { AcceptedImpactDocument } from '../../generated/documents.js';
import type { Finding } from '../../model/finding.js';
import { sumOf } from '../../model/collections.js';
import { longestOutage } from '../../model/impacts/intervals.js';
import type { Impact, Timeline } from '../../model/timeline.js';

/** A finding's impacts, restricted to its own kind if it has any of that kind. */
export function impactsOf({ rule, plan, cluster, impacts }: Finding, timelines: readonly Timeline[]): readonly Impact[] {
  const timeline = timelines.find((one) => one.plan === plan && one.cluster === cluster);
  const all = (impacts ?? []).flatMap((index) => timeline?.impacts[index] ?? []);
  const own = all.filter(({ kind }) => rule === `outage/${kind}`);
  return own.length > 0 ? own : all;
}

/** The maximum of each measure over the impacts, in seconds and in fractions with two decimals. Undefined if there are none. */
export function sizeOf(impacts: readonly Impact[]): AcceptedImpactDocument | undefined {
  if (impacts.length === 0) return undefined;
  // Leave out impacts that are hidden by retries, or that affect only clients that reuse a source port.
  const noticeable = impacts.filter(({ fraction, worst, covered }) => covered !== true && Math.max(fraction, worst.fraction) > 0);
  const counted = noticeable.length > 0 ? noticeable : impacts;
  const sure = counted.filter(({ certainty }) => certainty !== 'possible');
  const seconds = (ms: number | null) => (ms === null ? null : Math.round(ms / 1000));
  const share = (of: (impact: Impact) => number) => Math.round(Math.max(...counted.map(of)) * 100) / 100;
  return {
    seconds: seconds(longestOutage(sure.length > 0 ? sure : counted, (impact) => impact)),
    worst: seconds(longestOutage(counted)),
    share: share((impact) => impact.share),
    fraction: share((impact) => Math.max(impact.fraction, impact.worst.fraction)),
    together: Math.round(together(counted) * 100) / 100,
    total: total(counted),
  };
}

/** The largest fraction of nodes affected at once for one target, summed over node classes. */
function together(impacts: readonly Impact[]): number {
  const end = ({ to }: Impact) => to ?? Number.POSITIVE_INFINITY;
  return Math.max(
    ...impacts.map(({ from, target }) => {
      const shares = new Map<string, number>();
      for (const other of impacts) {
        if (other.target !== target || other.from > from || (end(other) <= from && other.from !== from)) continue;
        const key = JSON.stringify(other.class);
        shares.set(key, Math.max(shares.get(key) ?? 0, other.share));
      }
      const sum = sumOf(shares.values(), (share) => share);
      return Math.min(1, sum);
    }),
  );
}

/** The sum of duration × node share × failing fraction in the worst case, in seconds. Null if an impact is endless. */
function total(impacts: readonly Impact[]): number | null {
  let sum = 0;
  for (const { share, fraction, worst } of impacts) {
    if (worst.to === null) return null;
    sum += ((worst.to - worst.from) / 1000) * share * (Math.max(fraction, worst.fraction) || 1);
  }
  return Math.round(sum);
}

/** An outage whose total falls below this fraction has improved, even if one measure has grown. The value is a judgement. */
const IMPROVED_BELOW = 0.5;

/** Whether the total impact has fallen enough to outweigh any growth. False if a total was not recorded. */
export const outweighed = (before: AcceptedImpactDocument, now: AcceptedImpactDocument): boolean =>
  now.total !== undefined &&
  now.total !== null &&
  before.total !== undefined &&
  (before.total === null || now.total < before.total * IMPROVED_BELOW);

/** Whether `a` is longer than `b`. Null means endless. */
export const longer = (a: number | null, b: number | null): boolean => (a === null ? b !== null : b !== null && a > b);

const durationText = (seconds: number | null) => (seconds === null ? 'indefinitely' : approximateDuration(seconds * 1000));
const percent = (share: number) => `${Math.round(share * 100)}%`;

/** The node share to compare: `together` if both sides have it, otherwise `share`. */
const nodesOf = (one: AcceptedImpactDocument, other: AcceptedImpactDocument): number =>
  one.together !== undefined && other.together !== undefined ? one.together : one.share;

/** Clauses that describe how an impact has grown. */
export const growth = (before: AcceptedImpactDocument, now: AcceptedImpactDocument): string[] =>
  clauses(before, now, {
    seconds: longer(now.seconds, before.seconds),
    worst: longer(now.worst, before.worst),
    share: nodesOf(now, before) > nodesOf(before, now),
    fraction: now.fraction > before.fraction,
  });

/** Clauses that describe how an impact has shrunk. */
export const shrinking = (before: AcceptedImpactDocument, now: AcceptedImpactDocument): string[] =>
  clauses(before, now, {
    seconds: longer(before.seconds, now.seconds),
    worst: longer(before.worst, now.worst),
    share: nodesOf(now, before) < nodesOf(before, now),
    fraction: now.fraction < before.fraction,
  });

function clauses(
  before: AcceptedImpactDocument,
  now: AcceptedImpactDocument,
  which: Readonly<Record<'seconds' | 'worst' | 'share' | 'fraction', boolean>>,
): string[] {
  return [
    ...(which.seconds ? [`it lasts ${durationText(now.seconds)}, was ${durationText(before.seconds)}`] : []),
    ...(which.worst ? [`at worst ${durationText(now.worst)}, was ${durationText(before.worst)}`] : []),
    ...(which.share ? [`${percent(nodesOf(now, before))} of the nodes, was ${percent(nodesOf(before, now))}`] : []),
    ...(which.fraction ? [`${percent(now.fraction)} fails, was ${percent(before.fraction)}`] : []),
  ];
}

/** The minimum of each measure. */
export const lesser = (a: AcceptedImpactDocument, b: AcceptedImpactDocument): AcceptedImpactDocument => ({
  seconds: longer(a.seconds, b.seconds) ? b.seconds : a.seconds,
  worst: longer(a.worst, b.worst) ? b.worst : a.worst,
  share: Math.min(a.share, b.share),
  fraction: Math.min(a.fraction, b.fraction),
  ...(a.together !== undefined && b.together !== undefined && { together: Math.min(a.together, b.together) }),
  ...(a.total !== undefined && b.total !== undefined && { total: longer(a.total, b.total) ? b.total : a.total }),
});
