import { DRAIN_FLAGS } from '../../../model/drain-flags.js';
import { matchesSelectorString } from '../../../kubernetes/selector.js';
import { identified } from '../../../model/wording.js';
import type { ActionStep } from '../../../model/plan.js';
import type { ActionExecution, OngoingAction } from '../actions/handler.js';
import { isDenied } from '../addons/denials.js';
import { operatorsOf } from '../addons/operators.js';
import { EVENT_RANK } from '../engine/clock.js';
import type { World } from '../engine/world.js';
import type { Batch } from '../plan/batches.js';
import { reasonFromStep, type SelectedPod } from '../workload/pod-set.js';
import { reportDenials, reportRefusals, reportSeveralBudgets } from './causes.js';
import { evictedDaemonPods } from './daemon-pods.js';
import { bypassesBudgets, removeFinishedPods } from './disruption-budget.js';
import { EvictionLoop, inApiOrder, isOverdue, skipsAfter, skipsEviction } from './eviction-loop.js';
import { hasSeveralBudgets } from './operators/switchover.js';
import { preflight } from './preflight.js';
import { assumePoolDefaults, isFullySurged } from './surge.js';
import type { Drain } from './types.js';

/** Simulates kubectl drain (kubernetes/kubectl `pkg/drain/drain.go`): checks its flags, then evicts pods until all are gone. */
export function startDrain(world: World, step: ActionStep, batch: Batch, { duration, id }: ActionExecution): OngoingAction {
  const { clock, pods, nodeState } = world;
  const flags: Drain['flags'] = { ...step.flags, ...(step.pool?.respectBudgets === false && { disableEviction: true }) };
  const at = clock.now;
  const grace = typeof flags.gracePeriod === 'number' && flags.gracePeriod >= 0 && { grace: flags.gracePeriod * 1000 };
  const drain: Drain = { world, step, batch, id, flags, at, reason: { ...reasonFromStep(step), begun: at, ...grace } };
  assumePoolDefaults(world, step);
  operatorsOf(world)?.beginDrain(step, batch);

  // Within an `each`, a round is uncordoned before the next one. A drain with its own nodes leaves them all cordoned.
  const staysCordoned = step.nodes !== undefined;
  const rounds =
    staysCordoned && batch.rounds > 1
      ? pods.podsByDrainRound(batch)
      : [[...pods.select(undefined, batch.hosts), ...evictedDaemonPods(drain), ...pods.rescheduledOnto(batch)]];
  const selected = inApiOrder(rounds.flat()).filter(
    (one) => matchesSelectorString(one.set.facts.labels, flags.podSelector) && !(skipsAfter(drain) > 0 && isOverdue(one)),
  );
  const refusals = preflight(drain, selected);
  // The eviction API answers 500 for a pod with several budgets, and kubectl only retries a 429. Other pods are still evicted.
  const isEvictable = ({ set, pod }: SelectedPod): boolean =>
    skipsEviction(drain, set) || !hasSeveralBudgets(set, pod) || bypassesBudgets(set, pod);
  const denied = selected.filter((pod) => !skipsEviction(drain, pod.set) && isDenied(drain, pod));
  const evictable = new Set(selected.filter((pod) => isEvictable(pod) && !denied.includes(pod)));
  const unevictable = selected.filter((pod) => !isEvictable(pod));
  const loop = new EvictionLoop(drain, evictable.size, evictable.size < selected.length);

  const [refusal] = refusals;
  if (refusal) {
    reportRefusals(drain, refusals);
    loop.fail();
  } else {
    if (denied.length > 0) reportDenials(drain, denied);
    if (unevictable.length > 0) reportSeveralBudgets(drain, unevictable);
    loop.awaitUnevictedPods();
    if (flags.podSelector === undefined) removeFinishedPods(world.workloads.sets, world.inventory(), batch);
    if (!isFullySurged(step, batch)) nodeState.groupCapacity.drain(batch, staysCordoned ? 1 : batch.rounds, step.id, drain.reason.place);
    // Rescheduled pods collect on the nodes of the last rounds.
    const emptyRounds = staysCordoned ? batch.rounds - rounds.length : 0;
    for (const [index, round] of rounds.entries()) {
      const begin = (): void => loop.beginRound((rounds.length === 1 ? selected : inApiOrder(round)).filter((pod) => evictable.has(pod)));
      if (emptyRounds + index === 0) begin();
      else clock.schedule(at + (emptyRounds + index) * (duration / batch.rounds), EVENT_RANK.control, begin);
    }
    if (rounds.length === 0) loop.finishIfEmpty();
  }

  function failedNodes(): readonly string[] {
    if (!loop.hasFailed) return [];
    if (batch.count === 1) return batch.names;
    return selected.flatMap(({ set, pod }) => (set.named(pod.name)?.host === pod.host ? (pod.host ?? []) : []));
  }

  return {
    failedNodes,
    look: () => loop.update(),
    waitsFor: () =>
      refusal && loop.abortedAt !== undefined
        ? identified(refusal.event, 'drain-refused', refusal.subject, DRAIN_FLAGS[refusal.flag].text)
        : loop.waitsFor(),
    failedAt: () => loop.abortedAt,
    place: refusal?.place ?? drain.reason.place,
  };
}
