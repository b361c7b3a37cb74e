/** A step under an unknown condition is assumed to run. That assumption must not protect the steps that run in any case. */
import { actionsWith } from '../../model/actions.js';
import { parseCommand } from './commands/parse.js';
import { isEditingCall } from './objects/kubectl.js';
import type { RunbookProblem, RunbookStep } from './runbook.js';

const PREPARES: ReadonlySet<unknown> = new Set(['scale', 'apply', 'add', 'lb-member']);
const STOPS_PODS: ReadonlySet<unknown> = actionsWith('stopsHost', 'evictsPods');
const STOPS_HOST: ReadonlySet<unknown> = actionsWith('stopsHost');

export const isDrain = ({ document }: RunbookStep): boolean => document['action'] === 'drain';

export const mayPrepare = ({ document: { action, command } }: RunbookStep): boolean =>
  PREPARES.has(action) || (typeof command === 'string' && parseCommand(command).calls.some(isEditingCall));

/** Makes the note about a condition a doubt if its branch may prepare a disruption outside the branch. `leaves` are all steps in order. */
export function withConditionDoubt({ branch, maySkipDrain, ...problem }: RunbookProblem, leaves: readonly RunbookStep[]): RunbookProblem {
  if (!branch?.length || problem.isDoubt) return problem;
  const isInBranch = ({ at }: RunbookStep): boolean => branch.some(({ file, start }) => file === at.file && start === at.start);
  const precedes = (prepares: (step: RunbookStep) => boolean, actions: ReadonlySet<unknown>): boolean => {
    const first = leaves.findIndex((step) => isInBranch(step) && prepares(step));
    return first >= 0 && leaves.slice(first + 1).some((step) => actions.has(step.document['action']) && !isInBranch(step));
  };
  const isReliedOn = precedes(mayPrepare, STOPS_PODS) || (maySkipDrain && precedes(isDrain, STOPS_HOST));
  return isReliedOn ? { ...problem, message: `${problem.message}; later steps may rely on its changes`, isDoubt: true } : problem;
}
