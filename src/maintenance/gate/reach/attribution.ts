/** Decides which new faults are only listed. It asks first what changed, and then where. docs/reference/gate.md has the table. */
import { isNodeControllerKind } from '../../../kubernetes/platforms/node-controllers.js';
import { blocks, type Difference, type Excuse, isSetAside, keyOf } from '../recovery/difference.js';
import { evidenceAgainstChange, failingPodsOf } from './evidence.js';
import { isUnknownNodeCondition } from './maintained-nodes.js';
import { isChangedByOwner } from './owner-changes.js';
import { describedNode, type Reach, reachedThroughDependencies, reachedThroughPods } from './reach.js';
import { clusterWideChange, isInSharedPart, isRefusedBySharedPart } from './shared-parts.js';
import { type Subject, subjectOf } from './subject.js';
import { isTolerated, type Tolerates } from './tolerated.js';

/** The checks whose faults may be those of one tenant. A fault of any other check blocks. */
const OF_TENANTS: ReadonlySet<Difference['check']> = new Set([
  'addon',
  'condition',
  'container',
  'endpoints',
  'event',
  'lease',
  'quota',
  'reference',
  'workload',
]);

type Judgement = { readonly reason: string | undefined } | { readonly outcome: Excuse };

/** Whether an owner has changed the object, or else every workload behind it that fails. */
function followsChange({ check, aspect }: Difference, subject: Subject, { comparison }: Reach): boolean {
  // A change does not explain why a controller ignores it.
  if (check === 'condition' && aspect.startsWith('generation ')) return false;
  const isChanged = (id: string): boolean => isChangedByOwner(id, comparison);
  const failing = check === 'condition' ? failingPodsOf(subject, comparison).map(({ id }) => id) : [];
  return isChanged(subject.id) || (failing.length > 0 ? failing : subject.workloads).every(isChanged);
}

/** `everywhere` finds a change that can have an effect anywhere. */
function judge(fault: Difference, subject: Subject, reach: Reach, tolerates: Tolerates, everywhere: () => string | undefined): Judgement {
  const { comparison, maintained } = reach;
  const { id, object, namespace, pods, currentPods } = subject;
  const mayBeHealthy = fault.mayBeHealthy === true || isUnknownNodeCondition(fault, comparison);
  const node = describedNode(fault, subject, reach);
  // The message of such a fault shows by itself why it blocks.
  const isEvident = fault.isShared === true || isNodeControllerKind(object?.kind) || !(mayBeHealthy || OF_TENANTS.has(fault.check));
  if (isEvident || (node !== undefined && pods.length === 0)) return { reason: fault.reason };
  const hasBegun = (): boolean => maintained.size > 0 || everywhere() !== undefined;
  if (namespace === undefined) {
    if (!mayBeHealthy && !(fault.check === 'event' && id.startsWith('Node '))) return { reason: 'it belongs to the whole cluster' };
  } else {
    if (isRefusedBySharedPart([...subject.ids, ...(fault.related ?? []), ...currentPods.map((pod) => pod.id)], comparison))
      return { reason: 'the network, storage, the runtime or admission refuses its pods' };
    if (isInSharedPart(subject, comparison)) return { reason: 'the whole cluster relies on it' };
    if (isTolerated(fault, subject, comparison, tolerates)) return { outcome: 'tolerated' };
    if (followsChange(fault, subject, reach)) {
      const evidence = hasBegun() ? evidenceAgainstChange(subject, reach) : undefined;
      return evidence === undefined ? { outcome: 'owner-change' } : { reason: evidence };
    }
  }
  // A fault that began before the first step blocks after that step. Timestamps cannot show which came first: a returned Node does not
  // record when its drain began, and the drain replaces the failing pod with one that may fail for another reason.
  if (!hasBegun()) return { outcome: 'out-of-reach' };
  const link =
    reachedThroughPods(subject, reach) ?? (node && `it refers to ${node}`) ?? reachedThroughDependencies(subject, reach) ?? everywhere();
  // Only a change that may be no fault at all needs a link to the maintenance.
  if (link === undefined && mayBeHealthy) return { outcome: 'out-of-reach' };
  return { reason: link ?? 'the fault is new since the maintenance began, and no change by an owner explains it' };
}

/** Faults have a common cause from this many namespaces or workloads on, or this share of those with pods. The project's own thresholds. */
const MANY = { namespaces: 3, workloads: 5, share: 0.02 };

/** The reason why faults block together although no step shows, if they are that many. Some work leaves no trace on a node. */
function commonCause(subjects: readonly Subject[], { comparison: { now } }: Reach): string | undefined {
  const count = (names: readonly unknown[]): number => new Set(names).size;
  const namespaces = count(subjects.map(({ namespace }) => namespace));
  const workloads = count(subjects.map((subject) => subject.workloads[0]));
  const isMany =
    namespaces >= Math.max(MANY.namespaces, MANY.share * count(now.pods.map(({ namespace }) => namespace))) ||
    workloads >= Math.max(MANY.workloads, MANY.share * count(now.pods.map(({ owner }) => owner.id)));
  return isMany ? `${workloads} unrelated workloads fail at once, which points to a common cause` : undefined;
}

/** A Job that has failed and a workload that was stopped cannot get worse, so the later maintenance of their nodes is no cause. */
const isFinal = ({ check, object, aspect }: Difference): boolean =>
  (check === 'condition' && object.startsWith('Job ')) || (check === 'reference' && aspect === 'stopped');

/** The same differences, in which a fault either has an excuse or still blocks. `earlier` is the result for the previous poll. */
export function withAttribution(
  differences: readonly Difference[],
  earlier: readonly Difference[],
  reach: Reach,
  tolerates: Tolerates,
): Difference[] {
  const final = new Map(earlier.filter((one) => isSetAside(one) && isFinal(one)).map((one) => [keyOf(one), one.outcome]));
  let change: { readonly text: string | undefined } | undefined;
  const everywhere = (): string | undefined => (change ??= { text: clusterWideChange(reach.comparison) }).text;
  const unexplained = new Map<Difference, Subject>();
  const judged = differences.map((difference) => {
    if (!blocks(difference)) return difference;
    const outcome = final.get(keyOf(difference));
    const subject = subjectOf(difference, reach.comparison);
    const result = { ...difference, ...(outcome ? { outcome } : judge(difference, subject, reach, tolerates, everywhere)) };
    if (result.outcome === 'out-of-reach' && !result.mayBeHealthy && result.check !== 'node') unexplained.set(result, subject);
    return result;
  });
  const reason = unexplained.size === 0 ? undefined : commonCause([...unexplained.values()], reach);
  return judged.map((one) => (reason !== undefined && unexplained.has(one) ? { ...one, outcome: 'blocks', reason, cause: reason } : one));
}
