/** What `gate` and `waves --next` share when they poll the live cluster. */
import { maskedResult } from '../../maintenance/gate/output/masking.js';
import { describeSafeTime, obstaclesOf } from '../../maintenance/gate/output/phrases.js';
import type { Verdict } from '../../maintenance/gate/verdict.js';
import type { Progress } from '../../model/progress.js';
import { type Kubectl, kubectlFor } from '../collect/kubectl.js';
import { note } from '../output.js';
import type { GateValues } from './options.js';

/** The project's own choices: the time for the first request of a poll, and for any other. */
const VERSION_TIMEOUT = 30_000;
const REQUEST_TIMEOUT = 300_000;
const MOST_NOTES = 3;

export function limitedKubectl(values: GateValues): Kubectl {
  const unlimited = kubectlFor(values);
  return (args, onOutput, timeout) => unlimited(args, onOutput, timeout ?? (args[0] === 'version' ? VERSION_TIMEOUT : REQUEST_TIMEOUT));
}

/** Returns a function that says on standard error what a poll waits for, whenever that changes. */
export function waitingNotes(values: GateValues, progress: Progress): (verdict: Verdict) => void {
  let said = '';
  return (unmasked) => {
    const verdict = maskedResult(unmasked, values.check);
    const obstacles = obstaclesOf(verdict);
    const restart = verdict.settling === undefined ? undefined : verdict.settleRestarts?.at(-1);
    // The times in a message change with every poll.
    const subject = obstacles
      .map(
        ({ check, finding, message }) =>
          finding?.rule ?? (check === 'settle' ? restart?.time : message.replaceAll(/\b\d[\dhms]* ago/g, '')),
      )
      .join();
    if (values.quiet || `${obstacles.length} ${subject}` === said) return;
    said = `${obstacles.length} ${subject}`;
    progress.end();
    if (restart) note(`the settle time restarted: ${restart.cause}`);
    for (const { message, finding } of obstacles.slice(0, MOST_NOTES))
      note(
        finding ? `waiting${describeSafeTime(verdict)?.replace(/^/, ' ') ?? ''}: after the next step, ${message}` : `waiting: ${message}`,
      );
    if (obstacles.length > MOST_NOTES) note(`waiting for ${obstacles.length - MOST_NOTES} more`);
  };
}
