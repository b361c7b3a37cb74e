import { placeOf } from '../../../model/place.js';
import type { Cause } from '../../../model/timeline.js';
import { mayEvict } from '../drain/disruption-budget.js';
import { operatorAllowsEviction } from '../drain/operators/managed-budgets.js';
import { allowsEvictionBySwitchover, switchoverBlockedReason } from '../drain/operators/switchover.js';
import type { World } from '../engine/world.js';
import type { PodSet, RunningPod } from '../workload/pod-set.js';
import { operatorsOf } from './operators.js';

/** Whether a pod's operator and its PodDisruptionBudgets allow its eviction now. */
export function isEvictionAllowed(world: World, set: PodSet, pod: RunningPod): boolean {
  const verdict = operatorsOf(world)?.verdictOn(set, pod) ?? 'unknown';
  if (typeof verdict === 'object') return false;
  if (verdict === 'allow') {
    if (!world.workloads.budgetExempt.has(set)) for (const shared of set.budgetPeers) world.workloads.budgetExempt.add(shared);
    return true;
  }
  return (
    (mayEvict(set, pod) || (verdict === 'unknown' && operatorAllowsEviction(world, set))) && allowsEvictionBySwitchover(world, set, pod)
  );
}

export function isRefusedTemporarily(world: World, set: PodSet, pod: RunningPod): boolean {
  const verdict = operatorsOf(world)?.verdictOn(set, pod);
  return typeof verdict === 'object' && verdict.isTemporary === true;
}

/** Why an operator refuses an eviction; empty if the budget alone explains it. */
export function operatorRefusal(world: World, set: PodSet, pod: RunningPod): Cause[] {
  const at = world.clock.now;
  const verdict = operatorsOf(world)?.verdictOn(set, pod);
  if (typeof verdict !== 'object') return [switchoverBlockedReason(set, pod, at) ?? []].flat();
  const budget = set.budget ?? set.facts.roleBudgets?.[0];
  const kept = {
    at,
    event: `the operator of ${set.facts.label} refuses the eviction`,
    label: 'managed by the operator',
    place: budget ? placeOf(budget) : set.facts.place,
  };
  return [...set.waits(), { at, code: 'eviction-refused', event: verdict.text, place: verdict.place }, kept];
}
