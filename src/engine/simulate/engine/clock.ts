import { countLeading } from '../../../model/collections.js';

/** The event queue of one run. Events are ordered by time, rank and insertion, so runs are deterministic. */
export interface Clock {
  /** Integer milliseconds from the start of the plan. */
  readonly now: number;
  /** Runs `event` at `time`, or now if that has passed. At equal times, lower ranks go first. An event may return `NO_EFFECT`. */
  readonly schedule: (time: number, rank: number, action: () => unknown) => void;
  /** Schedules an empty event at `time`, so that the simulation re-evaluates state that changes with time alone. */
  readonly wake: (time: number) => void;
  /** Whether any event at the current simulated time had an effect. If none had, the checks for outages can be skipped. */
  readonly hasChanged: boolean;
  /** Makes the next clock step set `hasChanged`, for simulated state that was modified outside an event. */
  readonly markChanged: () => void;
  /** Runs all events of the next point in time. False if the queue is empty. */
  readonly step: () => boolean;
  readonly next: () => number | undefined;
}

/** Returned by an event that changed nothing, such as a timer for something that has already ended. */
export const NO_EFFECT = Symbol('idle');

/** The order of simultaneous events: hosts, the network, controllers, the plan, and last whatever takes more than an instant. */
export const EVENT_RANK = { world: 0, network: 1, control: 2, plan: 3, late: 4 } as const;

/** The events of one time and rank, in the order of insertion. */
interface SimultaneousEvents {
  readonly time: number;
  /** Time and rank as one sort key. There are fewer than eight ranks. */
  readonly order: number;
  readonly events: (() => unknown)[];
  done: number;
}

export function startClock(): Clock {
  /** The pending events, sorted with the earliest last. The queue stays short, so inserting into an array is cheap. */
  const due: SimultaneousEvents[] = [];
  let isMarked = false;

  // `now` is a field instead of a getter, because it is read very often.
  const clock = {
    now: 0,
    hasChanged: true,
    schedule(time: number, rank: number, action: () => unknown) {
      const at = Math.max(Math.round(time), clock.now);
      const order = at * 8 + rank;
      const place = countLeading(due, (other) => other.order > order);
      if (due[place]?.order === order) due[place]!.events.push(action);
      else due.splice(place, 0, { time: at, order, events: [action], done: 0 });
    },
    wake: (time: number): void => clock.schedule(time, EVENT_RANK.control, () => {}),
    next: () => due[due.length - 1]?.time,
    markChanged() {
      isMarked = true;
    },
    step() {
      const first = due.at(-1);
      if (!first) return false;
      clock.now = first.time;
      clock.hasChanged = isMarked;
      isMarked = false;
      for (let slot: SimultaneousEvents | undefined = first; slot?.time === clock.now; slot = due.at(-1)) {
        const event = slot.events[slot.done++]!;
        if (slot.done === slot.events.length) due.pop();
        if (event() !== NO_EFFECT) clock.hasChanged = true;
      }
      return true;
    },
  };
  return clock;
}
