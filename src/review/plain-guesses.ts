/** The commands of the line-based review that list and answer guesses. */
import { describeGuess } from '../model/reading.js';
import { escape } from '../model/escape.js';
import { answerOf, describeAnswer, guessItems, parseCorrection, withAnswers } from './guesses.js';
import type { State } from './state.js';

const USAGE = 'guess N confirm, skip, run, or action=NAME nodes=A,B batch=N: use a number from guesses.';

export function listGuesses(state: State): string {
  const entries = guessItems(state.subject).map((item, index) => {
    const text = state.subject.sources.line(item.file, item.line)?.trim() ?? '';
    const heading = escape(`${index + 1}. ${describeAnswer(answerOf(state, item))}: ${item.file}:${item.line}: ${text}`);
    return `${heading}\n   ${escape(describeGuess(item.guess))}`;
  });
  return entries.join('\n') || 'Nothing was guessed.';
}

/** What to print, and the state with the answer. */
export function answerGuess(state: State, [number = '', ...words]: readonly string[]): [says: string, next: State] {
  const item = guessItems(state.subject)[Number(number) - 1];
  if (!item || words.length === 0) return [USAGE, state];
  const kind = (['confirm', 'skip', 'run'] as const).find((one) => one === words.join(' '));
  const answer = kind ? { kind } : parseCorrection(words.join(' '), state.subject);
  if ('problem' in answer) return [escape(answer.problem), state];
  return [`Guess ${number}: ${escape(describeAnswer(answer))}. Type save to write the answers.`, withAnswers(state, [item], answer)];
}
