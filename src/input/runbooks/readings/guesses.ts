/** Links guesses to the steps that rest on them, and reports the unconfirmed ones. */
import type { Finding } from '../../../model/finding.js';
import type { Place } from '../../../model/place.js';
import { describeGuess, GUESS_RULE, type Guess, type GuessSummary } from '../../../model/reading.js';
import { releasedAction } from '../../../model/stand-ins.js';
import { identified } from '../../../model/wording.js';
import { unusedInput } from '../../read/explain/problem.js';
import { leavesOf } from '../groups.js';
import type { FileSpan, RunbookStep } from '../runbook.js';

export const overlaps = (a: FileSpan, b: FileSpan): boolean => a.file === b.file && a.start < b.end && b.start < a.end;

/** The steps that were read from a span, or that took a field from it, themselves or through their group. */
export function stepsRestingOn(span: FileSpan, steps: readonly RunbookStep[]): RunbookStep[] {
  return steps.flatMap((step) => {
    const rests = [step.at, ...Object.values(step.fields ?? {})].some((at) => overlaps(at, span));
    return rests ? leavesOf([step]) : stepsRestingOn(span, step.steps ?? []);
  });
}

export const summaryOf = ({ action, nodes, pace, reason, setAside }: GuessSummary): GuessSummary => ({
  action,
  ...(nodes !== undefined && { nodes }),
  ...(pace !== undefined && { pace }),
  reason,
  ...(setAside && { setAside }),
});

export function guessFinding(guess: GuessSummary & Partial<Pick<Guess, 'steps'>>, place: Place, advice: string): Finding {
  const message = identified(describeGuess(guess), guess.setAside ? 'guess-set-aside' : 'guessed-step', releasedAction(guess.action));
  return {
    ...unusedInput(GUESS_RULE, place, message, advice, { severity: 'info', doubt: { cause: 'guess' }, remediation: advice }),
    guess: summaryOf(guess),
    ...(guess.steps?.length && { steps: guess.steps }),
  };
}
