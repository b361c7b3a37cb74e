import { hasNoLimit, isUncountable, desiredHealthy, expectedPodCount } from '../../../kubernetes/disruption-budget.js';
import type { Budget, Inventory } from '../../../model/inventory.js';
import { partNamed, withoutPart } from '../../../model/node-set.js';
import type { Batch } from '../plan/batches.js';
import { memoize } from '../../../model/memoize.js';
import type { WorkloadFacts } from '../workload/facts.js';
import type { PodSet, RunningPod } from '../workload/pod-set.js';
import { placeOf } from '../../../model/place.js';
import type { Cause } from '../../../model/timeline.js';

/** The status of a set's budget, over all workloads that it selects. `least` is desiredHealthy, if there is one. */
export function budgetStatus({ budget, budgetPeers }: PodSet): {
  readonly healthy: number;
  /** The Ready pods according to the API, which the eviction API uses. */
  readonly ready: number;
  readonly wanted: number;
  readonly least: number | undefined;
  /** Whether it allows no disruptions however many pods are Ready, because the expected pod count is unknown. */
  readonly blocksAll: boolean;
} {
  const wanted = expectedPodCount(budget, budgetPeers)!;
  const blocksAll = isUncountable(budget, budgetPeers);
  const healthy = budgetPeers.reduce((sum, set) => sum + set.healthy(), 0);
  return {
    healthy,
    ready: budgetPeers.reduce((sum, set) => sum + set.staleReady() - countMarkedNotReady(set), healthy),
    wanted,
    least: budget && !blocksAll ? desiredHealthy(budget, wanted) : undefined,
    blocksAll,
  };
}

function countMarkedNotReady(set: PodSet): number {
  if (!set.markedNotReady) return 0;
  return [...set.markedNotReady].filter(([name, host]) => {
    const pod = set.named(name);
    return pod?.host === host && pod.alive && !pod.terminating;
  }).length;
}

/**
 * Whether the eviction API accepts a pod now. A Ready pod needs an allowed disruption. Another needs the budget to be met, or AlwaysAllow
 * (https://kubernetes.io/docs/tasks/run-application/configure-pdb/#unhealthy-pod-eviction-policy).
 */
export function mayEvict(set: PodSet, pod: RunningPod): boolean {
  const isReady = pod.alive && !pod.terminating && !set.markedNotReady?.has(pod.name);
  if (bypassesBudgets(set, pod)) return true;
  const { ready, least, blocksAll } = budgetStatus(set);
  if (blocksAll) return !isReady && set.budget?.unhealthyPodEvictionPolicy === 'AlwaysAllow';
  if (least === undefined) return true;
  if (set.budget?.perNode && isReady) return [...disruptedNodes(set)].every((node) => node === pod.host);
  if (isReady) return ready > least;
  return set.budget?.unhealthyPodEvictionPolicy === 'AlwaysAllow' || (ready >= least && ready > 0);
}

/** Budgets do not apply to Pending and terminating pods (kubernetes `pkg/registry/core/pod/storage/eviction.go`, canIgnorePDB). */
export const bypassesBudgets = (set: PodSet, pod: RunningPod): boolean =>
  pod.readyAt !== undefined || ((!pod.alive || pod.terminating) && initiallyExempt(set.facts).has(pod.name));

/** Whether fewer pods are healthy than the budget requires, and than `before` the plan. */
export function isBudgetViolated(set: PodSet, before: number): boolean {
  const { healthy, least } = budgetStatus(set);
  if (least === undefined || least === 0 || healthy >= Math.min(least, before)) return false;
  return set.budget?.perNode !== true || disruptedNodes(set).size > 1;
}

/** The nodes on which pods of a set's budget are missing. */
function disruptedNodes({ budgetPeers }: PodSet): ReadonlySet<string> {
  const nodes = new Set<string>();
  for (const set of budgetPeers) {
    const { facts, pods } = set;
    const initial = new Set(facts.pods.map(({ name }) => name));
    const isHealthy = (pod: RunningPod | undefined): boolean => pod?.alive === true && !pod.terminating;
    const moved = pods.filter((pod) => !initial.has(pod.name) && isHealthy(pod)).length;
    const gone = facts.pods.filter(({ name, ready }) => ready !== false && !isHealthy(set.named(name)));
    for (const { node } of gone.slice(moved)) if (node !== undefined) nodes.add(node);
  }
  return nodes;
}

const initiallyExempt = memoize(
  ({ pods }: WorkloadFacts): ReadonlySet<string> =>
    new Set(pods.flatMap(({ name, phase, terminating, overdue }) => (phase === 'Pending' || terminating || overdue ? name : []))),
);

const hasFinished = ({ budget }: { readonly budget?: Budget | undefined }): boolean => (budget?.finishedOn?.length ?? 0) > 0;
const hasFinishedPods = memoize(({ workloads, dns }: Inventory): boolean => workloads.some(hasFinished) || hasFinished(dns ?? {}));

/** A drain deletes finished pods whatever their budget. Without them, a budget can compute its expected pod count again. */
export function removeFinishedPods(sets: readonly PodSet[], inventory: Inventory, { parts }: Batch): void {
  if (!hasFinishedPods(inventory)) return;
  const remains = (node: string): boolean => parts.every((part) => withoutPart(partNamed(inventory, node), part).length > 0);
  for (const set of sets.filter(hasFinished)) set.setBudget({ ...set.budget!, finishedOn: set.budget!.finishedOn!.filter(remains) });
}

/** A budget in words: `minAvailable 2`, `maxUnavailable 0`. */
export function formatBudget(budget: Budget | undefined): string {
  if (budget?.minAvailable !== undefined) return `minAvailable ${budget.minAvailable}`;
  return budget?.maxUnavailable === undefined ? 'no limit set' : `maxUnavailable ${budget.maxUnavailable}`;
}

/** `2 of 3 pods are ready`, `1 of 1 pod is ready`. */
export const readyPods = (ready: number, total: number): string =>
  `${ready} of ${total} ${total === 1 ? 'pod' : 'pods'} ${ready === 1 ? 'is' : 'are'} ready`;

/** Why a workload's budget refuses evictions now. */
export function budgetRefusal(set: PodSet, at: number): Cause {
  const { budget, facts } = set;
  const { ready, wanted, blocksAll } = budgetStatus(set);
  const cause = (why: string, label: string): Cause => ({
    at,
    code: 'eviction-refused',
    event: `the PodDisruptionBudget of ${facts.label} (${formatBudget(budget)}) allows no evictions: ${why}`,
    label,
    place: budget ? placeOf(budget) : facts.place,
  });
  if (!budget || !blocksAll) return cause(readyPods(ready, wanted), `allows no evictions while ${readyPods(ready, wanted)}`);
  if (hasNoLimit(budget))
    return cause('it sets neither minAvailable nor maxUnavailable', 'allows no evictions without minAvailable or maxUnavailable');
  if (budget.finishedOn?.length)
    return cause(
      'it also selects completed Job pods, so the expected pod count is unknown',
      'allows no evictions: it also selects completed Job pods',
    );
  return cause('it needs the expected pod count, which no controller provides', 'allows no evictions: the expected pod count is unknown');
}
