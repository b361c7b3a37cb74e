/** Decides for each fault whether the maintenance can have caused it, and excuses the others. docs/gate.md has the table. */
import { blocks, type Difference, type Excuse, isSetAside, keyOf } from '../recovery/difference.js';
import { isUnknownNodeCondition } from './maintained-nodes.js';
import { isChangedByOwner } from './owner-changes.js';
import { describedNode, doubtAboutEviction, doubtAboutReach, type Reach, reachedThroughDependencies, reachedThroughPods } from './reach.js';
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

/** `everywhere` finds a change that can have an effect anywhere. */
function judge(fault: Difference, subject: Subject, reach: Reach, tolerates: Tolerates, everywhere: () => string | undefined): Judgement {
  const { comparison } = reach;
  const { id, namespace, workloads, pods, currentPods } = subject;
  const mayBeHealthy = fault.mayBeHealthy === true || isUnknownNodeCondition(fault, comparison);
  const node = describedNode(fault, subject, reach);
  // The message of such a fault shows by itself why it blocks.
  const isEvident = fault.isShared === true || !(mayBeHealthy || OF_TENANTS.has(fault.check));
  if (isEvident || (node !== undefined && pods.length === 0)) return { reason: undefined };
  if (namespace === undefined) {
    const isConfined = mayBeHealthy || (fault.check === 'event' && id.startsWith('Node '));
    if (!isConfined) return { reason: 'it belongs to the whole cluster' };
    return everywhere() === undefined ? { outcome: 'out-of-reach' } : { reason: everywhere() };
  }
  if (isRefusedBySharedPart([...subject.ids, ...(fault.related ?? []), ...currentPods.map((pod) => pod.id)], comparison))
    return { reason: 'the network, storage, the runtime or admission refuses its pods' };
  if (isInSharedPart(subject, comparison)) return { reason: 'the whole cluster relies on it' };
  if (isTolerated(fault, subject, comparison, tolerates)) return { outcome: 'tolerated' };
  const reason =
    reachedThroughPods(subject, reach) ??
    (node && `it refers to ${node}`) ??
    reachedThroughDependencies(subject, reach) ??
    doubtAboutEviction(subject, reach);
  if (reason !== undefined) return { reason };
  // A change does not explain why a controller ignores it.
  const isIgnored = fault.check === 'condition' && fault.aspect.startsWith('generation ');
  const isChanged = (one: string): boolean => isChangedByOwner(one, comparison);
  if (!isIgnored && (isChanged(id) || workloads.every(isChanged))) return { outcome: 'owner-change' };
  const doubt = everywhere() ?? (mayBeHealthy ? undefined : doubtAboutReach(fault, subject, reach));
  return doubt === undefined ? { outcome: 'out-of-reach' } : { reason: doubt };
}

/** Faults have a common cause from this many namespaces or workloads on, or this share of those with pods. The project's own thresholds. */
const MANY = { namespaces: 3, workloads: 5, share: 0.02 };

/** The reason why faults that are each out of reach block together, if they are that many. */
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

/**
 * The same differences, in which a fault either has an excuse or still blocks. Where the reach is unknown, it blocks. `earlier` is the
 * result for the previous poll.
 */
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
