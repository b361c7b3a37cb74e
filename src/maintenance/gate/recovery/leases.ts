/** A controller that hangs or cannot reach the API may stay Ready, but it no longer renews its Lease. */
import { approximateDuration, describeDuration } from '../../../model/duration.js';
import { numberAt, recordOf, stringOf } from '../../../model/values.js';
import { timeOf } from '../../../input/read/kubectl/pod-start.js';
import { type ClusterState, type ListedObject } from '../state.js';
import { type Comparison, type Difference, differenceOf, isOngoing, START_ALLOWANCE } from './difference.js';
import { groupsOf, rolloutLimit } from './pod-groups.js';

export const LEASE = 'Lease.coordination.k8s.io';
const NODE_LEASES = 'kube-node-lease';
/** A kubelet's clock may differ this much from the local one. The project's own threshold. */
const CLOCK_TOLERANCE = 60_000;

/** NaN for a Lease that is not held for a limited time. */
const expiryOf = ({ spec }: ListedObject): number => timeOf(spec.renewTime) + 1000 * (numberAt(spec, 'leaseDurationSeconds') ?? Number.NaN);
const isHeld = (lease: ListedObject, { time }: ClusterState): boolean =>
  stringOf(lease.spec.holderIdentity) !== '' && !(expiryOf(lease) < time);

/** Whether a name, such as that of a holder, is made from another. */
export const isNamed = (text: string, own: string): boolean =>
  text.includes(own) && (text === own || ['-', '_', '.'].some((mark) => text.endsWith(mark + own) || text.startsWith(own + mark)));

/** Why nothing needs to hold a Lease any more. */
function excuseOf({ name, spec }: ListedObject, { before, now, next }: Comparison): Difference['outcome'] | undefined {
  const holder = stringOf(spec.holderIdentity);
  const node = [...before.nodes.values()].find((one) => isNamed(name, one.name));
  if (node && now.nodes.get(node.name)?.isLeaving !== false) return 'node-leaving';
  const pod = before.pods.find((one) => isNamed(holder, one.name));
  if (!pod || pod.owner.kind === 'static Pod') return undefined;
  const group = groupsOf(now).get(pod.owner.id);
  if (pod.isBatch || (isNamed(name, pod.name) && !now.find(pod))) return 'controller-managed';
  // A controller may be stopped until the last node is done.
  if (group?.desired === 0 && next === undefined) return undefined;
  return (group?.desired ?? group?.pods.length ?? 0) === 0 ? 'scaled-down' : undefined;
}

export function leaseDifferences(comparison: Comparison): Difference[] {
  const { before, now } = comparison;
  return now.objects(LEASE).flatMap((lease): Difference[] => {
    // An API server's Lease outlives it. The API servers are counted by their pods and endpoints.
    if (isHeld(lease, now) || recordOf(lease.metadata.labels)['apiserver.kubernetes.io/identity']) return [];
    const earlier = before.find(lease);
    const renewed = timeOf(lease.spec.renewTime);
    if (earlier ? !isHeld(earlier, before) : !(renewed > before.time)) return [];
    const node = lease.namespace === NODE_LEASES ? now.nodes.get(lease.name) : undefined;
    if (node && !node.isReady) return [];
    if (node && renewed < timeOf(earlier?.spec.renewTime)) {
      const behind = `has a clock that is ${approximateDuration(now.time - renewed)} behind, according to its Lease`;
      return [{ ...differenceOf('lease', node, 'clock', behind, 'blocks'), node: node.name }];
    }
    const holder = stringOf(lease.spec.holderIdentity);
    const age = describeDuration(Math.round((now.time - renewed) / 1000) * 1000);
    // The node controller judges a Lease by whether it changes, and so keeps such a node Ready.
    const clock = node && now.time - renewed > CLOCK_TOLERANCE ? ', or the clock of that Ready node is behind' : '';
    const predicate = holder === '' ? 'has no holder' : `has expired: ${holder} last renewed it ${age} ago${clock}`;
    // A Lease that is new may be a lock that was taken once.
    const outcome = !earlier && before.lists(LEASE) && !node ? 'listed' : (excuseOf(earlier ?? lease, comparison) ?? 'blocks');
    return [{ ...differenceOf('lease', lease, 'expired', predicate, outcome), node: node?.name }];
  });
}

/** A kubelet dates its Lease by its node's clock. `leaseDifferences` finds a clock that is behind. */
export function clockDifferences({ before, now }: Comparison): Difference[] {
  const leadOf = (lease: ListedObject | undefined, { time }: ClusterState): number => timeOf(lease?.spec.renewTime) - time;
  const leases = now.objects(LEASE).filter(({ namespace }) => namespace === NODE_LEASES);
  // If most nodes are ahead, the local clock is behind or the poll was slow.
  const median = leases.map((lease) => leadOf(lease, now) || 0).sort((a, b) => a - b)[Math.floor((leases.length - 1) / 2)] ?? 0;
  return leases.flatMap((lease) => {
    const [node, lead] = [now.nodes.get(lease.name), leadOf(lease, now) - Math.max(0, median)];
    if (!node || !(lead > CLOCK_TOLERANCE)) return [];
    const predicate = `has a clock that is ${approximateDuration(lead)} ahead, according to its Lease`;
    const outcome = leadOf(before.find(lease), before) > CLOCK_TOLERANCE ? 'there-before' : 'blocks';
    return { ...differenceOf('lease', node, 'clock', predicate, outcome), node: node.name };
  });
}

const transitionsOf = (lease: ListedObject | undefined): number => numberAt(lease?.spec, 'leaseTransitions') ?? Number.NaN;

/** Whether a Lease elects a leader, and a new holder would not be the ordinary result of replacing its pods. */
export function isElection(lease: ListedObject, comparison: Comparison): boolean {
  const { before, now } = comparison;
  const earlier = before.find(lease);
  if (!earlier || !isHeld(earlier, before) || Number.isNaN(transitionsOf(lease))) return false;
  if (transitionsOf(lease) === transitionsOf(earlier)) return true;
  const pod = now.pods.find(({ name, owner }) => owner.kind !== 'static Pod' && isNamed(stringOf(lease.spec.holderIdentity), name));
  return (
    !pod ||
    !(pod.isBatch || now.time - pod.created < START_ALLOWANCE || rolloutLimit(groupsOf(now).get(pod.owner.id)!, comparison) !== undefined)
  );
}

/** Each restart of a node or an API server may move a leader, and so may a rollout. The project's own threshold for the rest. */
const SPARE_TRANSITIONS = 3;

/** A leader that keeps losing its Lease does little work in between. */
export function leaderChanges(comparison: Comparison): Difference[] {
  const { before, now, returned } = comparison;
  const servers = [...now.nodes.values()].filter(({ isServer }) => isServer).length;
  return now.objects(LEASE).flatMap((lease) => {
    const count = transitionsOf(lease) - transitionsOf(before.find(lease));
    if (!(count > 0) || !isHeld(lease, now)) return [];
    const isFrequent = count > returned.size + servers + SPARE_TRANSITIONS && isElection(lease, comparison);
    const isFlapping = isFrequent && isOngoing({ first: before.time, last: timeOf(lease.spec.acquireTime), count }, now.time);
    const predicate = `has changed its holder ${count === 1 ? 'once' : `${count} times`}, last to ${stringOf(lease.spec.holderIdentity)}`;
    return differenceOf('lease', lease, 'holder', predicate, isFlapping ? 'blocks' : 'listed');
  });
}
