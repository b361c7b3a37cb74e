/** The settle time, for which the cluster must stay healthy, and what restarts it. */
import { numberAt, stringOf } from '../../model/values.js';
import { restartCountOf, restartingOwners } from './recovery/containers.js';
import { blocks, type Comparison, type Difference, isSetAside } from './recovery/difference.js';
import { isElection, LEASE } from './recovery/leases.js';
import { describeRestart, type Restart } from './restarts.js';
import type { Verdict } from './verdict.js';

/** Counters that rise when something happens between two polls and leaves no fault behind. `isEvent`: it counts as soon as it appears. */
export type Marks = ReadonlyMap<string, { readonly count: number; readonly cause: string; readonly isEvent?: boolean }>;

export interface SettleRestart {
  readonly time: number;
  readonly cause: string;
}

export interface Settling {
  /** Since when the cluster has been healthy. Undefined if it is not. */
  readonly since: number | undefined;
  readonly marks: Marks | undefined;
  /** The most recent last. */
  readonly restarts: readonly SettleRestart[];
}

export const NOT_SETTLING: Settling = { since: undefined, marks: undefined, restarts: [] };

/** A watch may run for days. */
const MAX_KEPT = 20;

/** An object with a fault that is set aside has no mark. */
export function marksOf(comparison: Comparison, restarts: readonly Restart[], differences: readonly Difference[] = []): Marks {
  const { before, now, returned } = comparison;
  const setAside = new Set(differences.filter(isSetAside).flatMap(({ object, related = [] }) => [object, ...related]));
  // A container without a readiness probe can crash and be Ready again between two polls.
  const pods = now.pods.filter(
    ({ id, node, isBatch, owner }) => returned.has(node ?? '') && !isBatch && !setAside.has(id) && !restartingOwners(before).has(owner.id),
  );
  const leases = now.objects(LEASE).filter((lease) => !setAside.has(lease.id) && isElection(lease, comparison));
  return new Map([
    ...restarts.map((restart) => [restart.key, { count: 0, cause: describeRestart(restart), isEvent: true }] as const),
    ...pods.map((pod) => {
      const cause = `a container of ${pod.id} restarted on ${pod.node}`;
      return [`${pod.id} ${pod.created}`, { count: restartCountOf(pod) ?? pod.lastStarted, cause }] as const;
    }),
    ...leases.map(({ id, spec }) => {
      const cause = `${id} went to ${stringOf(spec.holderIdentity)}`;
      return [id, { count: numberAt(spec, 'leaseTransitions') ?? 0, cause }] as const;
    }),
  ]);
}

function disturbanceBetween(earlier: Marks | undefined, later: Marks | undefined): string | undefined {
  if (!earlier || !later) return undefined;
  return [...later].find(([key, { count, isEvent }]) => (earlier.has(key) ? count > earlier.get(key)!.count : isEvent))?.[1].cause;
}

/** `time` is when the poll ended. */
export function settlingAfter(earlier: Settling, verdict: Verdict, time: number): Settling {
  const fault = verdict.unreadable ?? verdict.differences.find(blocks)?.message;
  const cause = fault ?? disturbanceBetween(earlier.marks, verdict.marks);
  const isRestarted = earlier.since !== undefined && cause !== undefined;
  return {
    since: fault !== undefined ? undefined : isRestarted ? time : (earlier.since ?? time),
    marks: verdict.marks ?? earlier.marks,
    restarts: isRestarted ? [...earlier.restarts, { time, cause }].slice(-MAX_KEPT) : earlier.restarts,
  };
}

/** The milliseconds for which health must still hold after a poll that `began` then. Undefined if it has held, or does not hold. */
export function settleTimeLeft({ since }: Settling, settle: number, began: number): number | undefined {
  const left = since === undefined ? 0 : Math.min(settle, since + settle - began);
  return left > 0 ? left : undefined;
}
