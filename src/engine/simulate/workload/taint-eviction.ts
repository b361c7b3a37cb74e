/** When the node lifecycle controller acts on a node that has stopped. */
import { EVENT_RANK } from '../engine/clock.js';
import type { HostStop } from '../nodes/machines.js';
import type { RunContext } from './run-context.js';
import { OPTION_PLACEHOLDER } from '../engine/questions.js';
import { CUT_SILENCE_MARGIN } from '../engine/timing.js';

export interface NodeOutage {
  readonly stop: HostStop;
  /** Milliseconds until the node is NotReady. */
  readonly grace: number;
  readonly isDown: () => boolean;
}

/** Acts at `due`, or later if the controller has not been running for `delay` by then. */
function afterObserving(run: RunContext, due: number, delay: number, act: () => void): void {
  const { lifecycle, writes, clock } = run;
  const retry = (): void => afterObserving(run, due, delay, act);
  // The controller may be cut off from an API that takes other clients' writes.
  if (lifecycle.from() === undefined) return lifecycle.whenLooking(() => writes.when(retry));
  const time = lifecycle.observedSince(due - delay) + delay;
  if (time > clock.now) clock.schedule(time, EVENT_RANK.control, retry);
  else act();
}

/** Acts `delay` after `at`, or after the election of a later leader. */
export function afterLeading({ lifecycle, clock }: RunContext, at: number, delay: number, act: () => void): void {
  const time = lifecycle.since(at) + delay;
  if (time > clock.now) clock.schedule(time, EVENT_RANK.control, act);
  else act();
}

/** The node becomes NotReady and waits in its zone's queue to be tainted. Pods are evicted if it outlasts their toleration. */
export function scheduleTaintEviction(run: RunContext, outage: NodeOutage, zone: string, toleration: number, evict: () => void): void {
  const { clock, choices, lifecycle } = run;
  const { stop, grace, isDown } = outage;
  const expire = (): void => afterLeading(run, stop.at, grace + toleration, evict);

  function enqueue(): void {
    const queueTime = lifecycle.turn(stop.at, zone);
    afterObserving(run, clock.now + toleration, toleration, () => {
      if (!isDown()) return;
      const what = `how long after the first node of ${stop.step} a pod's node${zone && ` in ${zone}`} is tainted`;
      const clause = `a pod's node${zone && ` in ${zone}`} is tainted ${OPTION_PLACEHOLDER} after the first node of ${stop.step}`;
      const delay = choices.range(`taint ${stop.step}${zone && ` ${zone}`}`, queueTime, { what, clause }, stop.place);
      if (delay === 0) expire();
      else clock.schedule(clock.now + delay, EVENT_RANK.control, () => isDown() && expire());
    });
  }

  clock.schedule(stop.at + grace, EVENT_RANK.control, () =>
    afterObserving(run, stop.at + grace, grace, () => isDown() && lifecycle.whenTainting(enqueue, zone)),
  );
}

/** Acts when the controller marks the nodes of a network cut NotReady. For a cut of nearly the grace period, both outcomes are explored. */
export function whenNoticed(run: Pick<RunContext, 'clock' | 'choices' | 'lifecycle'>, cut: HostStop, grace: number, act: () => void): void {
  const { clock, choices, lifecycle } = run;
  const { at, step, place, cutUntil = at } = cut;
  const lastMoment = cutUntil - 1;
  const checkAt = (time: number): void => clock.schedule(Math.min(time, lastMoment), EVENT_RANK.control, check);

  function isNoticedEarly(left: number): boolean {
    const clauses = ['become NotReady', 'stay Ready'].map((outcome) => `the nodes of ${step} ${outcome}`);
    const likely = left < CUT_SILENCE_MARGIN / 3 ? 0 : 1;
    return (
      choices.pick({
        key: `noticed ${step} ${likely}`,
        kind: 'timing',
        options: ['yes', 'no'],
        likely,
        what: `whether ${clauses[0]}`,
        clauses,
        place,
      }) === 0
    );
  }

  function check(): void {
    if (clock.now > lastMoment) return;
    if (lifecycle.from() === undefined) return lifecycle.whenLooking(check);
    const due = lifecycle.since(at) + grace;
    if (due <= clock.now) act();
    else if (clock.now < lastMoment) checkAt(due);
    else if (due - cutUntil < CUT_SILENCE_MARGIN && isNoticedEarly(due - cutUntil)) act();
  }
  if (cutUntil > at && at + grace - cutUntil < CUT_SILENCE_MARGIN) checkAt(at + grace);
}
