/** Holds back what a reading reports, because an answer may require another reading. */
import { leavesOf } from '../../groups.js';
import type { FileSpan, RunbookContext, RunbookProblem } from '../../runbook.js';
import { keyOf } from '../session.js';

export interface Ledger {
  readonly context: RunbookContext;
  /** The text that a problem, a guess or a skip stands for. */
  readonly claims: FileSpan[];
  /** The text that a problem or a question shows to the user. */
  readonly asked: FileSpan[];
  /** The commands that the shell has followed. It answers for them as it does in a script. */
  readonly interpreted: Map<string, FileSpan>;
  readonly problems: RunbookProblem[];
  readonly skipped: { readonly at: FileSpan; readonly reason: string }[];
  /** While it is set, guesses are neither recorded nor answered. */
  ignoresGuesses: boolean;
}

export function openLedger(outer: RunbookContext, text: string): Ledger {
  const context: RunbookContext = {
    ...outer,
    report(problem) {
      const { at, severity } = problem;
      // A problem is shown at its first line, so it does not stand for the others.
      if (severity !== 'info') ledger.claims.push({ ...at, end: at.start + text.slice(at.start, at.end).search(/[\r\n]|$/) });
      if (severity !== 'info') ledger.asked.push(at);
      ledger.claims.push(...leavesOf(problem.recovery?.steps ?? []).map((step) => step.at));
      ledger.problems.push(problem);
    },
    interpreted(at) {
      ledger.interpreted.set(keyOf(at) + at.file, at);
      outer.interpreted(at);
    },
    skip(at, reason) {
      ledger.claims.push(at);
      ledger.skipped.push({ at, reason });
    },
    guess(guess) {
      if (!guess.isOptional) ledger.claims.push(guess.at);
      const answer = ledger.ignoresGuesses ? undefined : outer.guess(guess);
      if (!guess.isOptional || answer) ledger.asked.push(guess.at);
      return answer;
    },
  };
  const ledger: Ledger = { context, claims: [], asked: [], interpreted: new Map(), problems: [], skipped: [], ignoresGuesses: false };
  return ledger;
}
