import { isEqual } from '../../../model/values.js';
import type { PodState } from '../pod-state.js';
import { unprovenFor } from '../proof.js';
import { type Comparison, type Difference, differenceOf } from './difference.js';
import { excusedPods, formerlyHealthy, type Group, groupsOf, readyPods, rolloutLimit, terminatingPods } from './pod-groups.js';

/** Workloads with fewer ready replicas than they had and still want, or with more pods that are Pending, crashing or not Ready. */
export function workloadDifferences(comparison: Comparison): Difference[] {
  const { before, now, returned } = comparison;
  const excused = excusedPods(comparison);
  return [...groupsOf(now).values()].flatMap((group): Difference[] => {
    const earlier = groupsOf(before).get(group.id);
    const { desired = 0, reported = 0 } = group;
    const unhealthy = group.pods.filter(({ problem }) => problem);
    const ready = group.pods.length === 0 && readyPods(earlier) === 0 ? reported : Math.min(readyPods(group), reported);
    if (unhealthy.length === 0 && ready >= desired) return [];

    const unexplained = unhealthy.filter(({ id }) => !excused.has(id));
    const inTransit = unhealthy.length - unexplained.length + (terminatingPods(now).get(group.id)?.length ?? 0);
    const allowance = Math.min(rolloutLimit(group, comparison) ?? 0, inTransit);
    const hasFewer = (has: number, had = 0): boolean => has < Math.min(had, desired - allowance);
    const healthy = formerlyHealthy(earlier, comparison);
    const isShort = hasFewer(readyPods(group), readyPods(earlier)) || hasFewer(reported, earlier?.reported);
    // A DaemonSet's pods stay on their nodes, so one that recovers does not excuse another that breaks.
    const hasBroken = ({ node }: PodState): boolean => healthy.some((pod) => pod.node === node);
    const isWorse =
      isShort ||
      unexplained.length > (earlier?.pods.length ?? 0) - healthy.length ||
      (group.kind === 'DaemonSet' && unexplained.some(hasBroken));

    const oldestFirst = (unexplained.length > 0 ? unexplained : unhealthy).toSorted((a, b) => a.created - b.created || 0);
    const example = oldestFirst.find(({ node }) => returned.has(node ?? '')) ?? oldestFirst[0];
    const churn = unexplained.length === 0 ? (excused.get(example?.id ?? '') ?? churnWithoutPods(group, earlier, allowance)) : undefined;
    return [
      {
        check: 'workload',
        object: group.id,
        // In a rollout of nodes, a large workload always has some pod that is starting. Each is a fault of its own.
        aspect: oldestFirst[0] ? `${oldestFirst[0].name} ${oldestFirst[0].created}` : '',
        message: describe(group, ready < desired ? `has ${ready} of ${desired} pods ready` : undefined, example, comparison),
        outcome: isWorse ? 'blocks' : (churn ?? 'there-before'),
        node: unhealthy.every(({ node }) => node === example?.node) ? example?.node : undefined,
        related: [...oldestFirst.map(({ id }) => id), ...replicaSetsOf(group, comparison)],
        place: example?.place ?? group.place,
      },
    ];
  });
}

/** Why pods are missing that the controller has not created yet. */
function churnWithoutPods({ desired = 0 }: Group, earlier: Group | undefined, allowance: number): Difference['outcome'] | undefined {
  if (allowance > 0) return 'rollout';
  return desired > (earlier?.desired ?? 0) ? 'scale-up' : undefined;
}

/** A pod that cannot be created has its events on the ReplicaSet. */
const replicaSetsOf = ({ id, kind }: Group, { now }: Comparison): string[] =>
  kind === 'Deployment'
    ? now.objects('ReplicaSet.apps').flatMap((set) => (set.id.replace(/-\w+$/, '') === id.replace(kind, 'ReplicaSet') ? set.id : []))
    : [];

function describe({ id }: Group, count: string | undefined, pod: PodState | undefined, { returned }: Comparison): string {
  if (!pod) return `${id} ${count}`;
  const unproven = pod.status.phase === 'Pending' && unprovenFor(pod, returned);
  const where = pod.node === undefined ? '' : `on ${pod.node} `;
  const problem = `${where}${pod.problem!.text}${unproven ? `, and no new pod has yet started there with ${unproven}` : ''}`;
  if (pod.owner.name === pod.name) return `${id} ${problem}`;
  return count === undefined ? `pod ${pod.name} of ${id} ${problem}` : `${id} ${count}: ${pod.name} ${problem}`;
}

/** Pods that no status counts as missing: static Pods, those of a DaemonSet that no longer selects a node, and those of an operator. */
export function missingPods({ before, now }: Comparison): Difference[] {
  return [...groupsOf(before).values()].flatMap((earlier): Difference[] => {
    const { id, kind, pods } = earlier;
    const group = groupsOf(now).get(id);
    if (kind === 'static Pod' || kind === 'DaemonSet') {
      const isUnchanged =
        kind === 'static Pod' || (group?.workload && isEqual(group.workload.spec.template, earlier.workload?.spec.template));
      if (!isUnchanged || (group?.desired ?? 0) > (group?.pods.length ?? 0)) return [];
      const covered = new Set(group?.pods.map(({ node }) => node));
      return pods.flatMap(({ node: name = '', problem }) => {
        const node = problem || covered.has(name) ? undefined : now.nodes.get(name);
        if (!node || node.isLeaving) return [];
        const predicate = kind === 'DaemonSet' ? `no longer has a pod on ${name}` : `is missing on ${name}`;
        return { ...differenceOf('workload', { id, place: node.place }, name, predicate, 'blocks'), node: name };
      });
    }
    const [had, has] = [readyPods(earlier), group?.pods.length ?? 0];
    if (earlier.workload || kind === 'Pod' || pods[0]!.isBatch || has >= had) return [];
    const [owner, formerOwner] = [now, before].map(({ all }) => all.find((object) => object.id === id));
    const isUnchanged = owner?.metadata.generation !== undefined && owner.metadata.generation === formerOwner?.metadata.generation;
    const isWorse = isUnchanged && owner.metadata.deletionTimestamp == null;
    return [differenceOf('workload', owner ?? earlier, 'pods', `has ${has} of its ${had} pods`, isWorse ? 'blocks' : 'listed')];
  });
}
