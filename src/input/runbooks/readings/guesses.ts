/** Links guesses to the steps that rest on them, and reports the unconfirmed ones. */
import type { Finding } from '../../../model/finding.js';
import { describeGuess } from '../../../model/guess-wording.js';
import { type Place, samePlace } from '../../../model/place.js';
import { GUESS_RULE, type Guess, type GuessSummary } from '../../../model/reading.js';
import { releasedAction } from '../../../model/stand-ins.js';
import { identified } from '../../../model/wording.js';
import { offsets, unusedInput } from '../../read/explain/problem.js';
import { leavesOf } from '../groups.js';
import type { FileSpan, RunbookProblem, RunbookStep } from '../runbook.js';

const ANSWER_IN_REVIEW = 'confirm, correct or skip it with premortem review';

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

/** A guess at the place of an error asks the same question, so the error stands for it. */
export function unconfirmedFindings(guesses: readonly Guess[], problems: readonly RunbookProblem[]): Finding[] {
  const errors = problems.filter(({ severity }) => severity === 'error').map(({ at }) => offsets(at.file, at.start, at.end));
  const open = guesses.filter(
    ({ answer, place, steps }) => !answer && (steps.length > 0 || !errors.some((error) => samePlace(error, place))),
  );
  return open.map((guess) => {
    const advice = guess.variable === undefined ? ANSWER_IN_REVIEW : `pass --var ${guess.variable}=NAME, or ${ANSWER_IN_REVIEW}`;
    return guessFinding(guess, guess.place, advice);
  });
}
