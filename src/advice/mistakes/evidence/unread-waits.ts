/** A wait that is not understood takes no time in the simulation. Any harm that a long wait there would prevent depends on it. */
import { describeDuration, exactDuration } from '../../../model/duration.js';
import { NO_WAIT } from '../../../model/mistake-rules.js';
import { insertedStep } from '../../catalogue/mitigation.js';
import { type Suspect } from '../suspect.js';
import type { EvidenceRule } from './situation.js';
import { unreadWait } from '../unrolled/unread-lines.js';

/** In milliseconds. It covers the longest reboot that is assumed. */
const LONG_WAIT = 15 * 60_000;

export const unreadWaits: EvidenceRule = (situation) =>
  situation.turns.slice(0, situation.impacts.length === 0 ? 0 : -1).flatMap((turn): Suspect[] => {
    const unread = unreadWait(situation, [turn]);
    if (!unread) return [];
    const { step } = turn;
    const time = describeDuration(LONG_WAIT);
    const pause = insertedStep(step, { id: `pause-after-${step.id}`, action: 'wait', duration: exactDuration(LONG_WAIT) });
    return [
      {
        rule: NO_WAIT,
        step,
        place: unread,
        unread,
        reach: 'some',
        message: 'the plan may go on here before the last step has taken effect',
        fault: 'may not wait long enough',
        repair: `wait until the last step has taken effect, or for ${time}`,
        answer: `waits for ${time}`,
        edits: [[step.id, (own) => [own, pause]]],
      },
    ];
  });
