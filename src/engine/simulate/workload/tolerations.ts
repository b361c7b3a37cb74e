import { tolerates } from '../../../kubernetes/scheduler/filters/taint-toleration.js';
import type { Taint } from '../../../kubernetes/scheduler/framework.js';
import { hasUnknownPlacement, type WorkloadFacts } from './facts.js';
import type { PodSet, Workloads } from './pod-set.js';

/** The taints for a Ready condition of Unknown and False (kubernetes `pkg/controller/nodelifecycle`, doNoExecuteTaintingPass). */
export const UNREACHABLE: Taint = { key: 'node.kubernetes.io/unreachable', effect: 'NoExecute' };
export const NOT_READY: Taint = { key: 'node.kubernetes.io/not-ready', effect: 'NoExecute' };

/**
 * How long pods time on a node with one of these taints, milliseconds; null: indefinitely. Pods without a toleration for it get that of the
 * DefaultTolerationSeconds admission plugin, and DaemonSet pods tolerate both
 * (https://kubernetes.io/docs/concepts/scheduling-eviction/taint-and-toleration/#taint-based-evictions).
 */
export function notReadyTolerationTime(
  facts: Pick<WorkloadFacts, 'kind' | 'tolerations' | 'defaultToleration'>,
  taint: Taint = UNREACHABLE,
): number | null {
  if (facts.kind === 'DaemonSet') return null;
  return facts.tolerations?.some((toleration) => tolerates(toleration, taint))
    ? noExecuteTolerationTime(facts, taint)
    : facts.defaultToleration;
}

/** When pods are evicted from a NotReady host. */
export interface EvictionRisk {
  /** The shortest toleration of its pods, milliseconds; null if none is ever evicted. */
  readonly after: number | null;
  /** False if it rests on pods that are only assumed to run there. */
  readonly known: boolean;
}

export const podSetsRunningOn = (workloads: Workloads, host: string): readonly PodSet[] =>
  workloads.on(host).filter((set) => hasRunningPodOn(set, host));

export const hasRunningPodOn = (set: PodSet, host: string): boolean => set.podsOn(host).some((pod) => !pod.terminating);

/** Unless `areAllListed`, a host without known pods is assumed to run some with `defaultToleration`. */
export function evictionRiskOf(
  sets: readonly PodSet[],
  areAllListed: boolean,
  defaultToleration: number,
  taint: Taint = UNREACHABLE,
): EvictionRisk {
  let least: number | undefined;
  let known = areAllListed;
  for (const { facts } of sets) {
    const time = notReadyTolerationTime(facts, taint);
    if (time === null) continue;
    if (least === undefined || time < least) least = time;
    // Unlisted pods are on this host only in some scenarios.
    known ||= !hasUnknownPlacement(facts);
  }
  return { after: least ?? (areAllListed ? null : defaultToleration), known };
}

/** How long pods tolerate a NoExecute taint, milliseconds; null: indefinitely. Unknown tolerations count as none. */
export function noExecuteTolerationTime({ tolerations }: Pick<WorkloadFacts, 'tolerations'>, taint: Taint): number | null {
  // Only the first match counts (kubernetes `pkg/apis/core/v1/helper`, GetMatchingTolerations).
  const match = tolerations?.find((toleration) => tolerates(toleration, taint));
  if (!match) return 0;
  return match.tolerationSeconds === undefined ? null : Math.max(0, match.tolerationSeconds) * 1000;
}
