/** What a plan does when one of its steps fails. */
import { namesOfPart } from '../../../model/node-set.js';
import { placeOf } from '../../../model/place.js';
import { type ActionStep, actionsOf, endsPlan, skipsFailedNodes, type Step } from '../../../model/plan.js';
import { identified, type Wording, worded } from '../../../model/wording.js';
import { ALL_SERVERS, confirmReconnected } from '../control-plane/etcd-return.js';
import { EVENT_RANK } from '../engine/clock.js';
import type { World } from '../engine/world.js';
import { callFailure, callsApi, API_CALL, possibleRefusal } from './api-calls.js';
import { type Batch, batchWithout } from './batches.js';
import type { PlanBlocker, Blockers } from './blockers.js';
import type { Stops } from './stops.js';

export interface Failures {
  /** The calls of the API that have failed, and that no repetition has made up for. */
  readonly calls: ReadonlySet<PlanBlocker>;
  /** Calls `begin` if the API accepts the step, `skip` if the plan continues without it, and neither if the plan stops. */
  readonly attempt: (step: ActionStep, batch: Batch, begin: () => void, skip: () => void) => void;
  /** Call it when a drain has ended, with the nodes that it has not emptied. */
  readonly afterDrain: (step: ActionStep, failedNodes: readonly string[]) => void;
  /** Call it when these steps have ended for a batch. It calls `proceed` unless one of them has failed and now stops the plan. */
  readonly afterBatch: (steps: readonly Step[], proceed: () => void) => void;
  /** A failed node is skipped only until the plan turns to other nodes, because a later loop may include it again. */
  readonly withoutSkipped: (batch: Batch) => Batch;
}

export function createFailures(world: World, blockers: Blockers, stops: Stops): Failures {
  const { clock, population } = world;
  const calls = new Set<PlanBlocker>();
  const skipped = new Set<string>();
  const stopsAfterBatch: PlanBlocker[] = [];

  const stop = (failure: PlanBlocker): void =>
    blockers.add({ ...failure, test: () => failure.why, then: () => {}, failedAt: () => failure.since });

  function skipNodes(step: ActionStep, names: readonly string[], failure: PlanBlocker): void {
    if (!skipsFailedNodes(step)) return;
    for (const name of names) skipped.add(name);
    if (step.onFailure === 'finish-batch') stopsAfterBatch.push(failure);
  }

  function afterDrain(step: ActionStep, failedNodes: readonly string[]): void {
    if (failedNodes.length === 0) return;
    const why = identified(`${step.id} has failed`, 'drain-failed', step.id);
    skipNodes(step, failedNodes, { step, gate: step.action, why, since: clock.now, place: placeOf(step, 'action') });
  }

  function afterBatch(steps: readonly Step[], proceed: () => void): void {
    const failure = stopsAfterBatch.find(({ step }) => actionsOf(steps).some(({ id }) => id === step.id));
    if (failure) stop(failure);
    else proceed();
  }

  /** The call is simulated as succeeding, because the start of the server is only an estimate. */
  function notePossibleRefusal(step: ActionStep, batch: Batch): void {
    const why = possibleRefusal(world, step, batch);
    if (!why || [...calls].some((call) => call.step === step)) return;
    const place = placeOf(step, 'action');
    calls.add({ step, gate: API_CALL, why, since: clock.now, place, isPossible: true });
    if (endsPlan(step.onFailure)) stops.add({ cause: 'call', step, nodes: batch.names, place, at: clock.now, isPossible: true });
  }

  function attempt(step: ActionStep, batch: Batch, begin: () => void, skip: () => void): void {
    const test = (): Wording | undefined => callFailure(world, step, batch);
    const succeed = (): void => {
      if (step.onFailure !== undefined && !step.repeats) notePossibleRefusal(step, batch);
      if (step.onFailure === undefined || endsPlan(step.onFailure)) confirmReconnected(world, ALL_SERVERS);
      begin();
    };
    if (!callsApi(step)) return begin();
    if (test() === undefined) return succeed();
    // A component that the previous step has restarted returns at the end of this instant.
    clock.schedule(clock.now, EVENT_RANK.late, () => {
      const why = test();
      if (why === undefined) return succeed();
      const failure = { step, gate: API_CALL, why, since: clock.now, place: placeOf(step, 'action') };
      calls.add(failure);
      if (step.onFailure === undefined || step.repeats || step.pool) return repeat(failure, test, begin);
      if (step.onFailure === 'stop') return stop(failure);
      skipNodes(step, batch.parts.flatMap(namesOfPart), failure);
      skip();
    });
  }

  function repeat(failure: PlanBlocker, test: () => Wording | undefined, begin: () => void): void {
    const then = (): void => {
      calls.delete(failure);
      world.assume({
        fact: `what happens when ${failure.step.id} fails`,
        assumed: 'it is repeated until it succeeds',
        why: `at first, ${worded(failure.why).message}`,
        place: failure.place,
      });
      clock.schedule(clock.now, EVENT_RANK.plan, begin);
    };
    blockers.add({ ...failure, test, then });
  }

  function withoutSkipped(batch: Batch): Batch {
    if (skipped.size === 0 || batch.count === 0) return batch;
    const rest = batchWithout(world.inventory(), population, batch, skipped);
    if (rest === batch) skipped.clear();
    return rest;
  }

  return { calls, attempt, afterDrain, afterBatch, withoutSkipped };
}
