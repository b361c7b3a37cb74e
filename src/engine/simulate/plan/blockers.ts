import { awaitsStop, type Deadline, deadlineOfGate } from '../../../model/deadline.js';
import type { Gate, Plan, Step } from '../../../model/plan.js';
import { type Place, placeOf } from '../../../model/place.js';
import type { Wording } from '../../../model/wording.js';
import { EVENT_RANK } from '../engine/clock.js';
import { unmetGateReason } from './gates.js';
import type { Batch } from './batches.js';
import type { Stops } from './stops.js';
import type { World } from '../engine/world.js';

/** What a plan is waiting for: a gate, or an action that has not finished. */
export interface PlanBlocker {
  readonly step: Step;
  readonly gate: string;
  /** The reason, as a clause. */
  readonly why: Wording;
  readonly since: number;
  readonly place: Place;
  /** The action failed, which stops the plan. */
  readonly failed?: true;
  /** It rests on an estimate, whichever runs have it. */
  readonly isPossible?: true;
}

interface Condition extends Pick<PlanBlocker, 'step' | 'gate' | 'place'> {
  /** Why the condition does not hold yet. */
  readonly test: () => Wording | undefined;
  readonly then: () => void;
  readonly failedAt?: () => number | undefined;
}

/** The conditions that a plan is waiting for. */
export interface Blockers {
  readonly add: (condition: Condition) => void;
  /** Waits for a step's gates in order, and then for its wait, once per round. Then calls `done`. */
  readonly afterStep: (step: Step, batch: Batch, id: string, rounds: number, done: () => void) => void;
  /** Continues at once after a step that is left out. */
  readonly skip: (id: string, done: () => void) => void;
  readonly first: () => PlanBlocker | undefined;
  readonly isEmpty: () => boolean;
  /** Continues the plan wherever a condition now holds. */
  readonly update: () => void;
}

/** The wait after a step, plus what `course` adds to it. */
export const waitTime = ({ choices }: World, course: Plan['course'], step: Step, id: string): number =>
  (step.wait ? choices.range(`wait ${step.id}`, step.wait, { what: `the wait after ${step.id}` }, placeOf(step, 'wait')) : 0) +
  (course?.waits?.get(id) ?? 0);

/** `stop` is called instead of continuing after the execution `course.until`. */
export function createBlockers(world: World, course: Plan['course'], stops: Stops, stop: () => void): Blockers {
  const { clock } = world;
  const waiting: { readonly condition: Condition; readonly since: number; why: Wording }[] = [];
  const add = (condition: Condition): void => void waiting.push({ condition, why: '', since: clock.now });

  return {
    add,
    afterStep(step, batch, id, rounds, done) {
      const isPast = course?.known?.get(id)?.over === true;
      const gates = isPast ? [] : [...step.gates];
      const stopGate = gates.find(awaitsStop);
      const delay = stopGate ? stops.awaitDelayedActions(batch) : 0;
      const limit = (step.kind === 'action' ? step.continueAfter : undefined) ?? Infinity;
      const givesUpAt = clock.now + Math.max(0, limit - delay);
      if (givesUpAt < Infinity) clock.schedule(givesUpAt, EVENT_RANK.plan, () => {});
      let running: { readonly deadline: Deadline; readonly since: number; delay: number } | undefined;
      /** What follows a gate. Consecutive gates with one deadline share its start. */
      const afterGate = (gate: Gate): (() => void) => {
        const deadline = step.kind === 'action' && deadlineOfGate(step, gate);
        if (!deadline) return nextGate;
        if (running?.deadline !== deadline) running = { deadline, since: clock.now, delay: 0 };
        if (gate === stopGate) running.delay = delay;
        const wait = { step, gate, batch, ...running };
        stops.beforeGate(wait);
        return () => {
          const isUnmet = clock.now >= givesUpAt && unmetGateReason(world, gate, step, batch, givesUpAt) !== undefined;
          stops.afterGate({ ...wait, isUnmet });
          nextGate();
        };
      };
      const nextGate = (): void => {
        const gate = gates.shift();
        if (gate === undefined) {
          const wait = isPast ? 0 : waitTime(world, course, step, id) * rounds;
          return clock.schedule(clock.now + wait, EVENT_RANK.plan, id === course?.until ? stop : done);
        }
        const test = () => (clock.now >= givesUpAt ? undefined : unmetGateReason(world, gate, step, batch, givesUpAt));
        add({ test, then: afterGate(gate), step, gate: typeof gate === 'string' ? gate : gate.command, place: placeOf(step, 'gate') });
        // The gate is tested after the other events of this instant, so that it sees the effects of its own step.
        clock.schedule(clock.now, EVENT_RANK.plan, () => {});
      };
      nextGate();
    },
    skip: (id, done) => clock.schedule(clock.now, EVENT_RANK.plan, id === course?.until ? stop : done),
    first() {
      if (!waiting[0]) return undefined;
      const { condition, why, since } = waiting[0];
      const { step, gate, place, failedAt } = condition;
      const failure = failedAt?.();
      return { step, gate, why, since: failure ?? since, place, ...(failure !== undefined && { failed: true as const }) };
    },
    isEmpty: () => waiting.length === 0,
    update() {
      for (const entry of [...waiting]) {
        const why = entry.condition.test();
        if (why !== undefined) entry.why = why;
        else waiting.splice(waiting.indexOf(entry), 1)[0]!.condition.then();
      }
    },
  };
}
