/** How a wait can end early, and what a plan has in the place of a wait that it lacks. */
import { offsetsOf } from '../../../input/read/explain/problem.js';
import { sumOf } from '../../../model/collections.js';
import { describeDuration } from '../../../model/duration.js';
import { EARLY_POLLS } from '../../../model/gate-command.js';
import { NO_WAIT, WRONG_WAIT } from '../../../model/mistake-rules.js';
import { placeOf } from '../../../model/place.js';
import { PAUSE } from '../../catalogue/fresh-checks.js';
import type { Suspect } from '../suspect.js';
import { isOnOtherNodes, type UnrolledPlan, type Turn, type Wait, waitsIn } from '../unrolled/turns.js';
import { unreadStep, unreadWait } from '../unrolled/unread-lines.js';

export type WaitFault = Pick<Suspect, 'rule' | 'place' | 'message' | 'fault' | 'unread' | 'needsLikelyHarm' | 'waitFault'>;

export const pauseOf = (waits: readonly Wait[]): number => sumOf(waits, ({ pause = 0 }) => pause);

const EARLY_ENDS: ReadonlyMap<string, string> = new Map([
  [EARLY_POLLS.silent, 'this wait also ends if nothing answers, so it does not wait for a server that is down'],
  [EARLY_POLLS.failing, 'this wait also ends on an answer that reports a failure'],
  [EARLY_POLLS.notReady, 'this wait also ends while the node is NotReady'],
]);

/** Why a wait ends before what it watches is healthy. Undefined if it does not. */
export function whyEarly({ gate, step }: Wait): string | undefined {
  if (typeof gate === 'object') return EARLY_ENDS.get(gate.command);
  if (gate === undefined || step.kind !== 'action' || step.continueAfter === undefined) return undefined;
  return step.continueAfter === 0
    ? 'the plan goes on even if this check fails'
    : `this wait gives up after ${describeDuration(step.continueAfter)}, and the plan goes on`;
}

/** `subject` is what should be waited for. A pause in its place is pointed at. */
export function missingWait(procedure: UnrolledPlan, stretch: readonly Turn[], subject: string): WaitFault {
  const waits = waitsIn(stretch);
  const pause = waits.findLast((wait) => wait.pause && !isOnOtherNodes(wait, stretch[0]!));
  const unread = unreadWait(procedure, stretch) ?? unreadStep(procedure, stretch);
  const common = { rule: NO_WAIT, unread, needsLikelyHarm: pauseOf(waits) >= PAUSE };
  if (!pause) {
    const message = `after this step, nothing waits for ${subject}`;
    return { ...common, place: placeOf(stretch[0]!.step, 'action'), message, fault: `is not followed by a wait for ${subject}` };
  }
  const message = `the plan goes on after this pause, without a wait for ${subject}`;
  return { ...common, place: pause.place, message, fault: `does not wait for ${subject}` };
}

/** Only an unread line ahead of it can make it right. */
export function wrongWait(procedure: UnrolledPlan, stretch: readonly Turn[], wait: Wait, message: string, fault: string): WaitFault {
  const { place } = wait;
  const own = stretch.findIndex(({ waits }) => waits.includes(wait));
  const waits = stretch[own]!.waits.slice(0, stretch[own]!.waits.indexOf(wait));
  const unread = unreadWait(procedure, [...stretch.slice(0, own), { ...stretch[own]!, waits }]);
  const isLater = unread?.file === place.file && (offsetsOf(unread)?.start ?? 0) > (offsetsOf(place)?.start ?? 0);
  const waitFault = whyEarly(wait) === undefined ? undefined : typeof wait.gate === 'object' ? 'early' : 'ignored';
  return { rule: WRONG_WAIT, place, message, fault, waitFault, unread: isLater ? undefined : unread };
}
