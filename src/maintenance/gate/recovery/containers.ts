/** What a pod's readiness hides: containers that keep restarting, and pods that do not terminate. */
import { memoize } from '../../../model/memoize.js';
import { describeDuration } from '../../../model/duration.js';
import { type Json, numberAt, recordsOf, textAt, valueAt } from '../../../model/values.js';
import { timeOf } from '../../../input/read/kubectl/pod-start.js';
import type { PodState } from '../pod-state.js';
import { type ClusterState, type ListedObject } from '../state.js';
import { type Comparison, type Difference, differenceOf, isOngoing } from './difference.js';

const containersOf = ({ status }: ListedObject): Json[] => [
  ...recordsOf(status.containerStatuses),
  ...recordsOf(status.initContainerStatuses),
];
const restartsOf = (container: Json | undefined): number => numberAt(container, 'restartCount') ?? 0;
const lastRestartOf = (container: Json): number =>
  timeOf(valueAt(container, 'lastState.terminated.finishedAt') ?? valueAt(container, 'state.running.startedAt'));

/** Undefined in a snapshot that has no counts. */
export function restartCountOf(pod: ListedObject): number | undefined {
  const counted = containersOf(pod).filter(({ restartCount }) => restartCount !== undefined);
  return counted.length === 0 ? undefined : counted.reduce((sum, container) => sum + restartsOf(container), 0);
}

/** The owners with a container that was restarting again and again when a state was collected. */
export const restartingOwners = memoize(({ pods, time }: ClusterState): ReadonlySet<string> => {
  const isRestarting = (pod: PodState): boolean =>
    containersOf(pod).some(
      (one) => restartsOf(one) > 1 && isOngoing({ first: pod.created, last: lastRestartOf(one), count: restartsOf(one) }, time),
    );
  return new Set(pods.filter(isRestarting).map(({ owner }) => owner.id));
});

/** A single restart is listed. More block until they have stopped. A reboot restarts every container once, which does not count. */
export function restartDifferences({ before, now, returned }: Comparison): Difference[] {
  return now.pods.flatMap((pod) =>
    containersOf(pod).flatMap((container): Difference[] => {
      if (restartsOf(container) === 0 || pod.isBatch || pod.problem?.isFailing) return [];
      const earlier = pod.created > before.time && pod.owner.kind !== 'static Pod' ? undefined : before.find(pod);
      const former = earlier && containersOf(earlier).find(({ name }) => name === container.name);
      const boot = returned.get(pod.node ?? '');
      const last = lastRestartOf(container);
      const reason = textAt(container, 'lastState.terminated.reason');
      // An earlier version of `collect` kept no counts. The time shows only that there was at least one restart.
      const isCounted = !earlier || former?.restartCount !== undefined || !(pod.created < before.time) || before.has('health');
      const added = isCounted ? restartsOf(container) - restartsOf(former) : Number(last > (boot?.since ?? before.time));
      const count = added - Number(isCounted && boot !== undefined && !(pod.created > (boot.since ?? Number.POSITIVE_INFINITY)));
      if (count < 1) return [];
      const first = Math.max(before.time, boot?.since !== undefined && boot.since < last ? boot.since : 0, pod.created || 0);
      const times = count === 1 ? (isCounted ? 'once' : 'at least once') : `${count} times`;
      const ago = Number.isNaN(last) ? '' : `, last ${describeDuration(Math.round(Math.max(0, now.time - last) / 1000) * 1000)} ago`;
      const predicate = `on ${pod.node} restarted its container ${textAt(container, 'name') ?? ''} ${times}${ago}${reason ? ` (${reason})` : ''}`;
      const repeated = isOngoing({ first, last, count }, now.time) ? 'blocks' : 'recovered';
      const outcome = restartingOwners(before).has(pod.owner.id) ? 'there-before' : count === 1 ? 'listed' : repeated;
      return [differenceOf('container', pod, textAt(container, 'name') ?? '', predicate, outcome)];
    }),
  );
}

/** After the grace period, the kubelet still has to unmount volumes and report. The project's own threshold. */
const CLEAN_UP_TIME = 15_000;

/** A pod's deletion timestamp is the end of its grace period. */
export function stuckTerminating({ before, now }: Comparison): Difference[] {
  const stuck = now.terminating.filter(({ metadata }) => now.time - timeOf(metadata.deletionTimestamp) > CLEAN_UP_TIME);
  return stuck.map((pod) => {
    const node = now.nodes.get(pod.node ?? '');
    const wasDeleted = timeOf(pod.metadata.deletionTimestamp) < before.time || before.find(pod)?.metadata.deletionTimestamp != null;
    const outcome = wasDeleted ? 'there-before' : node?.isLeaving ? 'node-leaving' : 'blocks';
    const predicate = `${pod.node === undefined ? '' : `on ${pod.node} `}is still terminating after its grace period`;
    return { ...differenceOf('container', pod, 'terminating', predicate, outcome), node: pod.node };
  });
}

export const isStoppedByShutdown = ({ status }: ListedObject): boolean =>
  /^(?:Terminated|NodeShutdown|Shutdown)$/.test(textAt(status, 'reason') ?? '');

/** A pod that its kubelet rejected or evicted stays behind, although its controller replaces it. */
export const failedPods = ({ before, now }: Comparison): Difference[] =>
  now.objects('Pod').flatMap((pod) => {
    const reason = pod.status.phase === 'Failed' && textAt(pod.status, 'reason');
    if (!reason || isStoppedByShutdown(pod) || before.find(pod)?.status.phase === 'Failed') return [];
    return differenceOf('container', pod, 'failed', `on ${textAt(pod.spec, 'nodeName') ?? 'no node'} has failed (${reason})`, 'listed');
  });
