/**
 * A recovery is what runs only after a failure: a failure branch, a trap, a `rescue`, or a section on rollback or troubleshooting.
 * Its steps are never part of the plan. A reader reports them with the steps that precede the failure.
 */
import { isHarmlessCall } from '../../../model/effects.js';
import { parseCommand } from '../commands/parse.js';
import { leavesOf, namedNodes, onlyWaits } from '../groups.js';
import { departureProgress } from './members.js';
import type { FileSpan, RecoverySteps, RunbookProblem, RunbookStep } from '../runbook.js';

/** Whether a step can harm nothing, whatever has happened before it. */
export function onlyRestores(step: RunbookStep): boolean {
  const { action, operation, command } = step.document;
  if (action === 'run') return parseCommand(String(command)).calls.every(isHarmlessCall);
  if (action === 'restart') return operation === 'start';
  return onlyWaits(step) || action === 'uncordon' || action === 'cordon' || action === 'start' || action === 'backup';
}

export const isDoubt = (problem: RunbookProblem): boolean => problem.severity !== 'info' || problem.isDoubt === true;

/** The nodes that are drained after some steps. */
export function drainedAfter(steps: readonly RunbookStep[]): string[] {
  const drained = new Set<string>();
  for (const { document } of leavesOf(steps))
    for (const node of namedNodes(document)) {
      if (document.action === 'drain') drained.add(node);
      if (document.action === 'uncordon') drained.delete(node);
    }
  return [...drained];
}

type Recorded = Omit<RecoverySteps, 'before' | 'key'> & { readonly before: () => readonly RunbookStep[] };

/** The notes that carry a recovery, and those inside it. A recovery that can harm nothing has none. */
export function recoveryNotes(recorded: Recorded): RunbookProblem[] {
  const { steps } = recorded;
  const problems = recorded.problems.filter(isDoubt);
  const inner = recorded.problems.filter(({ recovery }) => recovery);
  const changes = leavesOf(steps).filter((step) => !onlyRestores(step));
  const at: FileSpan | undefined = changes[0]?.at ?? problems[0]?.at;
  if (!at && inner.length === 0) return [];
  const before = recorded.before();
  const nested = inner.map((note) => afterSteps(note, () => before));
  if (!at) return nested;
  const state = [drainedAfter(before), departureProgress(before), recorded.continues];
  const key = JSON.stringify([at, changes, problems.map(({ message }) => message), ...state]);
  const note: RunbookProblem = {
    at,
    severity: 'info',
    message: 'this runs only after a failure, and is simulated apart from the plan',
    advice: 'it protects no other step',
    recovery: { ...recorded, problems, before, key },
  };
  return [note, ...nested];
}

/** The same recoveries when a join has failed, so that only the steps in `before` have run. */
export const afterFailedJoin = (notes: readonly RunbookProblem[], before: readonly RunbookStep[] | undefined): RunbookProblem[] =>
  notes.flatMap(({ recovery, ...note }) => {
    if (!recovery || !before) return [];
    const condition = /\bjoin/i.test(recovery.condition) ? recovery.condition : 'if the join fails';
    return { ...note, recovery: { ...recovery, before, condition, isRepetition: true, key: `${recovery.key} ${before.length}` } };
  });

/** For the note of a fragment: adds the steps that its runbook has run before that fragment. */
export function afterSteps(note: RunbookProblem, earlier: () => readonly RunbookStep[]): RunbookProblem {
  const { recovery } = note;
  return recovery ? { ...note, recovery: { ...recovery, before: [...earlier(), ...recovery.before] } } : note;
}
