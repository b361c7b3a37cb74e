import { groupBy } from '../../model/group-by.js';
import { memoize } from '../../model/memoize.js';
import type { Place } from '../../model/place.js';
import type { PodState } from '../pod-state.js';
import type { ClusterState } from '../state.js';
import type { Comparison, Fault } from './fault.js';
import { isOwnedByDeployment } from '../../read/kubectl/owner.js';

/** The pods of one owner, and what its object says if the snapshot has it. */
interface Group {
  readonly kind: string;
  readonly pods: readonly PodState[];
  readonly place: Place;
  readonly desired?: number;
  /** The ready replicas in its status, which may lag behind its pods or be ahead of them. */
  readonly reported?: number;
}

/** For this long, a pod that replaces no missing replica is taken to be starting. The project's own thresholds. */
const START_ALLOWANCE = 120_000;
const SCALING_ALLOWANCE = 600_000;

const countOf = (value: unknown, otherwise: number): number => (typeof value === 'number' ? value : otherwise);
const readyPods = (group: Group | undefined): number => group?.pods.filter(({ problem }) => !problem).length ?? 0;

/** By `Kind namespace/name`. */
const groupsOf = memoize(({ pods, objects, nodes }: ClusterState): ReadonlyMap<string, Group> => {
  const isLeaving = ({ node }: PodState): boolean => nodes.get(node ?? '')?.isLeaving === true;
  const byOwner = groupBy(pods, ({ owner, namespace }) => `${owner.kind} ${namespace}/${owner.name}`);
  const groups = new Map<string, Group>(
    [...byOwner].map(([id, own]) => [id, { kind: own[0]!.owner.kind, pods: own, place: own[0]!.place }]),
  );
  for (const kind of ['Deployment', 'StatefulSet', 'DaemonSet', 'ReplicaSet'])
    for (const { name, namespace = 'default', metadata, spec, status, place } of objects(`${kind}.apps`)) {
      const isOfDeployment = kind === 'ReplicaSet' && isOwnedByDeployment(metadata);
      if (metadata.deletionTimestamp != null || isOfDeployment) continue;
      const id = `${kind} ${namespace}/${name}`;
      const own = byOwner.get(id) ?? [];
      const staying = kind === 'DaemonSet' ? own.filter((pod) => !isLeaving(pod)) : own;
      const desired = kind === 'DaemonSet' ? countOf(status.desiredNumberScheduled, 0) : countOf(spec.replicas, 1);
      const reported = countOf(status.readyReplicas ?? status.numberReady, 0);
      groups.set(id, { kind, pods: staying, place, desired: desired - (own.length - staying.length), reported });
    }
  return groups;
});

/** Workloads with fewer ready replicas than they had and still want, or with more pods that are Pending, crashing or not Ready. */
export function workloadFaults(comparison: Comparison): Fault[] {
  const earlier = groupsOf(comparison.before);
  return [...groupsOf(comparison.now)].flatMap(([object, group]): Fault[] => {
    const before = earlier.get(object);
    const { desired, reported = 0 } = group;
    const hasFewer = (has: number, had = 0): boolean => has < Math.min(had, desired ?? 0);
    const isShort = hasFewer(readyPods(group), readyPods(before)) || hasFewer(reported, before?.reported);
    const unhealthy = group.pods.filter(({ problem }) => problem);
    const ready = group.pods.length === 0 && readyPods(before) === 0 ? reported : Math.min(readyPods(group), reported);
    if (!isShort && unhealthy.length === 0 && ready >= (desired ?? 0)) return [];
    const unexplained = unhealthy.filter((pod) => !isChurn(pod, group, before, comparison));
    // A DaemonSet's pods stay on their nodes, so one that recovers does not excuse another that breaks.
    const hasBroken = ({ node }: PodState): boolean => before?.pods.some((pod) => pod.node === node && !pod.problem) === true;
    const isNew =
      isShort ||
      unexplained.length > (before?.pods.length ?? 0) - readyPods(before) ||
      (group.kind === 'DaemonSet' && unexplained.some(hasBroken));
    const example = unexplained.find(({ node }) => comparison.restarted.has(node)) ?? unexplained[0] ?? unhealthy[0];
    const count = desired === undefined || ready >= desired ? undefined : `has ${ready} of ${desired} pods ready`;
    return [{ check: 'workload', object, message: describe(object, count, example), place: example?.place ?? group.place, isNew }];
  });
}

/** Whether a pod is not ready for a reason that has nothing to do with the maintenance: autoscaling, a rollout, a new Job. */
function isChurn(pod: PodState, group: Group, before: Group | undefined, { before: earlier, now, restarted }: Comparison): boolean {
  const node = now.nodes.get(pod.node ?? '');
  if (node?.isLeaving || (node && !node.isReady && !earlier.nodes.has(node.name))) return true;
  if (pod.problem!.isFailing || (restarted.has(pod.node) && !pod.isBatch)) return false;
  const age = now.time - pod.created;
  // The replicas that scaling has added may wait for the autoscaler's nodes.
  const added = (group.desired ?? 0) - (before?.desired ?? Number.POSITIVE_INFINITY);
  if (added > 0 && (group.kind !== 'DaemonSet' || !earlier.nodes.has(pod.node ?? ''))) return !node || age < SCALING_ALLOWANCE;
  const isExtra = node !== undefined && group.desired !== undefined && readyPods(group) >= readyPods(before);
  return (pod.isBatch || isExtra) && age < START_ALLOWANCE;
}

/** No controller reports a static pod that its kubelet has not started again. */
export function missingStaticPodFaults({ before, now }: Comparison): Fault[] {
  const current = groupsOf(now);
  return [...groupsOf(before)].flatMap(([object, { kind, pods }]): Fault[] => {
    const node = kind === 'static Pod' && !current.has(object) && !pods[0]!.problem ? now.nodes.get(pods[0]!.node ?? '') : undefined;
    if (!node || node.isLeaving) return [];
    return [{ check: 'workload', object, message: `${object} is missing on ${node.name}`, place: node.place, isNew: true }];
  });
}

function describe(object: string, count: string | undefined, pod: PodState | undefined): string {
  if (!pod) return `${object} ${count}`;
  const problem = `${pod.node === undefined ? '' : `on ${pod.node} `}${pod.problem!.text}`;
  if (pod.owner.name === pod.name) return `${object} ${problem}`;
  return count === undefined ? `pod ${pod.name} of ${object} ${problem}` : `${object} ${count}: ${pod.name} ${problem}`;
}
