import { desiredHealthy } from '../../../../kubernetes/disruption-budget.js';
import type { Budget } from '../../../../model/inventory.js';
import { placeOf } from '../../../../model/place.js';
import type { Cause } from '../../../../model/timeline.js';
import type { World } from '../../engine/world.js';
import { formatBudget, readyPods } from '../disruption-budget.js';
import { originalPodName } from '../../workload/pod-names.js';
import type { PodSet, RunningPod } from '../../workload/pod-set.js';

/**
 * Kinds whose operator promotes another pod when the primary's node is cordoned: CloudNativePG (cloudnative-pg
 * `docs/src/kubernetes_upgrade.md`). Zalando's does so only with `node_readiness_label` (postgres-operator `pkg/controller/node.go`,
 * nodeIsReady).
 */
export const SWITCHOVER_KINDS: ReadonlySet<string | undefined> = new Set(['Cluster']);

/** The role budget that blocks a pod's eviction, and how many pods with that role are Ready. */
function blockingRoleBudget({ facts, pods }: PodSet, pod: RunningPod): { readonly budget: Budget; readonly ready: number } | undefined {
  if (!pod.alive || pod.terminating) return undefined;
  for (const budget of facts.roleBudgets ?? []) {
    const members = new Set(budget.pods);
    if (!members.has(originalPodName(pod))) continue;
    const ready = pods.filter((one) => one.alive && !one.terminating && members.has(originalPodName(one))).length;
    const least = desiredHealthy(budget, members.size);
    if (least !== undefined && ready <= least) return { budget, ready };
  }
  return undefined;
}

export const budgetNamesOf = ({ facts, budget }: PodSet, pod: RunningPod): readonly string[] => [
  ...(budget ? [budget.name ?? 'its budget', ...(budget.others ?? [])] : []),
  ...(facts.roleBudgets ?? []).flatMap(({ name, pods }) => (pods?.includes(originalPodName(pod)) ? [name ?? 'one of its role'] : [])),
];

export const hasSeveralBudgets = (set: PodSet, pod: RunningPod): boolean =>
  (set.budget?.others ?? set.facts.roleBudgets) !== undefined && budgetNamesOf(set, pod).length > 1;

/**
 * Whether role budgets allow an eviction. One that allows none, such as that of a primary, needs a switchover to another healthy pod. For
 * an unknown operator, both outcomes are explored.
 */
export function allowsEvictionBySwitchover({ choices }: World, set: PodSet, pod: RunningPod): boolean {
  const blocking = blockingRoleBudget(set, pod);
  if (!blocking) return true;
  const { budget, ready } = blocking;
  const { kind, label } = set.facts;
  if (desiredHealthy(budget, budget.pods!.length)! < budget.pods!.length || set.healthy() <= ready) return false;
  return (
    SWITCHOVER_KINDS.has(kind) ||
    choices.fact({
      key: `role of ${set.facts.key}`,
      options: ['yes', 'no'],
      what: `whether another pod of ${label} takes over from ${originalPodName(pod)} when its node is drained`,
      clauses: [
        `another pod of ${label} takes over from ${originalPodName(pod)} when its node is drained`,
        `another pod of ${label} does not take over from ${originalPodName(pod)} when its node is drained`,
      ],
      place: placeOf(budget),
    }) === 0
  );
}

/** Undefined if no role budget blocks the pod. */
export function switchoverBlockedReason(set: PodSet, pod: RunningPod, at: number): Cause | undefined {
  const blocking = blockingRoleBudget(set, pod);
  if (!blocking) return undefined;
  const { budget, ready } = blocking;
  const { length } = budget.pods!;
  const waits = desiredHealthy(budget, length)! < length;
  const what = waits
    ? `allows no evictions while ${readyPods(ready, length)}`
    : `blocks eviction of ${originalPodName(pod)} until another pod takes over`;
  return {
    at,
    code: 'eviction-refused',
    event: `PodDisruptionBudget ${budget.name} (${formatBudget(budget)}) of ${set.facts.label} ${what}`,
    label: what,
    place: placeOf(budget),
  };
}
