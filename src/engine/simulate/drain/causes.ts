/** Records in the ledger why a drain is blocked or has failed. */
import { startsSlowly } from '../workload/start-time.js';
import { DRAIN_FLAGS } from '../../../model/drain-flags.js';
import { describeDuration } from '../../../model/duration.js';
import { uniqueBy } from '../../../model/collections.js';
import { list } from '../../../model/list.js';
import { placeOf } from '../../../model/place.js';
import type { Cause } from '../../../model/timeline.js';
import { denyEvictions } from '../addons/denials.js';
import { isRefusedTemporarily, operatorRefusal } from '../addons/evictions.js';
import type { ImpactState } from '../engine/ledger.js';
import { blockingCordonCause } from '../scheduler/cordon-causes.js';
import type { PodSet, SelectedPod } from '../workload/pod-set.js';
import { budgetRefusal } from './disruption-budget.js';
import type { Hold } from './holds.js';
import { budgetNamesOf } from './operators/switchover.js';
import type { Drain, DrainRefusal } from './types.js';

type Details = Pick<ImpactState, 'class' | 'asks' | 'refused' | 'onlyIfEndless' | 'exposure'>;

/** The ledger's key for the holds of a drain, which can be open together with a refusal by a budget. */
const holdKey = (id: string, isPossible: boolean): string => `${id}\n${isPossible ? 'may be held' : 'held'}`;

/** The id of the drain that a key of the ledger belongs to. */
export const drainOfKey = (key: string): string => key.split('\n', 1)[0]!;

function report(
  drain: Drain,
  kind: 'drain-blocked' | 'drain-failed',
  targets: readonly string[],
  causes: readonly Cause[],
  details?: Details,
  key = drain.id,
): void {
  const { world, id, batch, at, reason } = drain;
  const event = `${id} drains ${batch.names.slice(0, 3).join(', ')}`;
  world.ledger.state(kind, key, {
    class: {},
    nodes: batch.count,
    exact: true,
    fraction: 1,
    pinned: false,
    exposure: false,
    target: targets.length === 1 ? targets[0]! : `${targets[0]} and ${targets.length - 1} more`,
    ...details,
    causes: [{ at, event, label: 'the drain begins here', nodes: batch.names, place: reason.place }, ...causes],
  });
}

const labelsOf = (sets: Iterable<PodSet>): string[] => [...new Set(sets)].map(({ facts }) => facts.label);

export function reportRefusals(drain: Drain, refusals: readonly DrainRefusal[]): void {
  const causes = refusals.map(({ event, label, place, flag }) => ({ at: drain.at, event, label, place, missingFlag: flag }));
  const asks = [...new Set(refusals.map(({ flag }) => DRAIN_FLAGS[flag].text))].join(' and ');
  report(drain, 'drain-failed', [...new Set(refusals.map(({ target }) => target))], causes, { asks });
}

/** Pods with more than one budget cannot be evicted (kubernetes `pkg/registry/core/pod/storage/eviction.go`). */
export function reportSeveralBudgets(drain: Drain, pods: readonly SelectedPod[]): void {
  const bySet = new Map(pods.map(({ set, pod }) => [set, list(budgetNamesOf(set, pod))]));
  const causes = [...bySet].map(([{ facts, budget }, budgets]) => ({
    at: drain.at,
    event: `the API refuses to evict pods of ${facts.label}: ${budgets} all select them`,
    label: `${budgets} select the same pods`,
    place: budget ? placeOf(budget) : facts.place,
  }));
  report(drain, 'drain-failed', labelsOf(bySet.keys()), causes, { refused: list(budgetNamesOf(pods[0]!.set, pods[0]!.pod)) });
}

export function reportDenials(drain: Drain, pods: readonly SelectedPod[]): void {
  const { addon, causes } = denyEvictions(drain, pods);
  report(drain, 'drain-failed', labelsOf(pods.map(({ set }) => set)), causes, { class: { addon } });
}

/** Without refused pods, the blockage ends. */
export function reportBlocked(drain: Drain, refused: readonly SelectedPod[]): void {
  const { world, id, at } = drain;
  const { ledger, clock, pods, nodeState } = world;
  if (refused.length === 0) return ledger.state('drain-blocked', id, null);
  const bySet = Map.groupBy(refused, ({ set }) => set);
  const causes = [...bySet].flatMap(([set, selected]) => {
    const byOperator = selected.flatMap(({ pod }) => operatorRefusal(world, set, pod));
    if (byOperator.length > 0) return byOperator;
    return [...blockingCordonCause(set, pods.blockingCordon(set, at), clock.now), ...set.waits(), budgetRefusal(set, clock.now)];
  });
  // Waiting for new nodes, an operator or pods that start slowly is harmless unless the drain times out.
  const isExpected =
    nodeState.addedNodes.areExpected() || refused.every(({ set, pod }) => startsSlowly(set.facts) || isRefusedTemporarily(world, set, pod));
  report(drain, 'drain-blocked', labelsOf(bySet.keys()), causes, isExpected ? { onlyIfEndless: true } : {});
}

/** k8s_drain gives up at a refused eviction. */
export function reportUnretried(drain: Drain, { set }: SelectedPod): void {
  const { world, id, step, reason } = drain;
  const retriesFor = step.module!.retriesFor;
  const label = retriesFor === 0 ? 'does not retry a refused eviction' : `has no retries left after ${describeDuration(retriesFor)}`;
  const failure: Cause = {
    at: world.clock.now,
    code: 'eviction-not-retried',
    event: `${id} fails: k8s_drain ${label}`,
    label,
    place: reason.place,
  };
  world.ledger.state('drain-blocked', id, null, failure);
  report(drain, 'drain-failed', [set.facts.label], [budgetRefusal(set, world.clock.now), failure], { refused: set.facts.label });
}

const targetsOf = (holds: readonly Hold[]): string[] => [...new Set(holds.map(({ target }) => target))];
const causesOf = (holds: readonly Hold[]): Cause[] => uniqueBy(holds, ({ cause }) => cause.event).map(({ cause }) => cause);

/** Without holds, the blockage ends, and is not reported: the drain has only waited for a kubelet to return. */
export function reportHeld(drain: Drain, holds: readonly Hold[], isPossible: boolean): void {
  const key = holdKey(drain.id, isPossible);
  if (holds.length === 0) return drain.world.ledger.state('drain-blocked', key, null);
  const details = { class: { held: holds[0]!.by }, exposure: isPossible, onlyIfEndless: true } as const;
  report(drain, 'drain-blocked', targetsOf(holds), causesOf(holds), details, key);
}

/** What a drain still waits for. */
interface Outstanding {
  readonly isBlocked: boolean;
  readonly slow: readonly PodSet[];
  readonly holds: readonly Hold[];
}

/** If all that is outstanding are possible holds, the timeout is possible too. */
export function reportTimeout(drain: Drain, timeout: number, { isBlocked, slow, holds }: Outstanding): void {
  const { world, id, step, reason, at } = drain;
  const label = `times out after ${describeDuration(timeout)}`;
  const expiry = { at: world.clock.now, event: `${id} ${label}`, label, place: placeOf(step, 'flags/timeout') };
  if (isBlocked) return world.ledger.state('drain-blocked', id, null, expiry);
  const graces = slow.map(({ facts }) => {
    const period = `a termination grace period of ${describeDuration(reason.grace ?? facts.grace)}`;
    return { at, code: 'long-termination', event: `pods of ${facts.label} have ${period}`, label: `has ${period}`, place: facts.place };
  });
  const exposure = slow.length === 0 && holds.every(({ isPossible }) => isPossible);
  const targets = [...new Set([...labelsOf(slow), ...targetsOf(holds)])];
  const details = { exposure, ...(holds[0] && { class: { held: holds[0].by } }) };
  report(drain, 'drain-failed', targets, [...causesOf(holds), ...graces, expiry], details, exposure ? holdKey(id, true) : id);
}
