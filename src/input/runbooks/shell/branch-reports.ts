/** Reports what the branches of an unknown condition do beyond the one that is simulated. */
import { mayPrepare, isDrain } from '../conditional-steps.js';
import { leavesOf } from '../groups.js';
import { isDoubt } from '../recovery/record.js';
import type { FileSpan, RunbookStep } from '../runbook.js';
import { endsInFailure, noteDiscardedRecovery } from './failures/recoveries.js';
import { notePossibleJump } from './possible-jumps.js';
import { report, type State } from './state.js';
import { signatureOf } from './step-signatures.js';
import { isDisruptive, stopsHost } from './steps.js';
import { unknownInputs, varOptions } from './unknowns.js';

export const allSteps = ({ steps, jobs }: State): RunbookStep[] => leavesOf([...steps, ...jobs.flatMap((job) => job.steps)]);

/** The steps of one branch that another lacks. */
function stepsBeyond(one: State, other: State): RunbookStep[] {
  const known = new Set(allSteps(other).map(signatureOf));
  return allSteps(one).filter((step) => !known.has(signatureOf(step)));
}

const subjectOf = ({ document }: RunbookStep): string =>
  JSON.stringify([document.action, document.nodes, document.command, document.component, document.workload]);

/** The disruptive steps of a branch whose action and target the taken one lacks. Each is a doubt. */
function otherDisruptions(taken: State, other: State): RunbookStep[] {
  const simulated = new Set(allSteps(taken).map(subjectOf));
  return allSteps(other).filter((step) => isDisruptive(step) && !simulated.has(subjectOf(step)));
}

/** Whether a branch does the same work in another way, such as without a drain or with a shorter wait. */
export function differsInSteps(taken: State, other: State): boolean {
  if (otherDisruptions(taken, other).length > 0) return false;
  const sequenceOf = (state: State): string => [state.steps, ...state.jobs.map(({ steps }) => steps)].flat().map(signatureOf).join();
  return stepsBeyond(other, taken).length > 0 || (allSteps(other).some(isDisruptive) && sequenceOf(taken) !== sequenceOf(other));
}

interface Condition {
  readonly at: FileSpan;
  /** It is the left side of `&&`. */
  readonly isChain: boolean;
  /** For each discarded branch, a value with which `case` takes it. */
  readonly values: readonly (string | undefined)[];
}

export function reportChoice(state: State, taken: State, others: readonly State[], { at, isChain, values }: Condition): void {
  const inputs = unknownInputs(state, state.guard);
  const options = varOptions(inputs);
  const advice = options ? `pass ${options} to choose a branch` : 'mark the branch that does not apply with "# premortem: skip"';
  const recoveries = endsInFailure(taken) ? [] : others.filter(endsInFailure);
  for (const [index, other] of others.entries()) {
    if (recoveries.includes(other)) {
      noteDiscardedRecovery(state, other, at);
      continue;
    }
    state.problems.push(...other.problems.filter((problem) => isDoubt(problem) || problem.recovery));
    const own =
      values[index] !== undefined && inputs.length === 1 ? `pass --var ${inputs[0]}=${values[index]} to choose this branch` : advice;
    for (const step of otherDisruptions(taken, other))
      report(
        state,
        'warning',
        'this command may run, but another branch of its condition is simulated',
        { advice: own, isDestructive: true },
        step.at,
      );
  }
  for (const other of others) if (other.jump) notePossibleJump(state, other, { at, advice, skipped: stepsBeyond(taken, other) });
  // In `./prepare.sh && reboot`, the unrecognized command is reported, and its success goes without saying.
  const last = state.steps.at(-1);
  if (isChain && last?.document.action === 'run' && last.at.start >= at.start && last.at.end <= at.end) return;
  const isDifferent = (other: State): boolean =>
    (recoveries.includes(other) ? 0 : allSteps(other).length) !== allSteps(taken).length || other.jump?.kind === 'continue';
  const drains = (branch: State): boolean => allSteps(branch).some(isDrain);
  // The script may go on to stop a node that only the simulated branch has drained.
  const maySkipDrain = drains(taken) && !allSteps(taken).some(stopsHost) && others.some((other) => !other.jump && !drains(other));
  const message = 'this condition is known only at run time: the more disruptive branch is simulated';
  const exclusive = new Set(others.filter(({ jump }) => !jump).flatMap((other) => stepsBeyond(taken, other)));
  const branch = allSteps(taken).flatMap((step) => (exclusive.has(step) ? step.at : []));
  const prepares = branch.length > 0 && allSteps(taken).some(mayPrepare);
  if (maySkipDrain) report(state, 'info', message, { advice, isDoubt: true, maySkipDrain }, at);
  else if (prepares || others.some(isDifferent)) report(state, 'info', message, { advice, branch, condition: state.guard }, at);
}
