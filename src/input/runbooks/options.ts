/**
 * Reads a runbook again with the options that enable its skipped tasks, and with its invalid commands repaired.
 * Those steps are checked for mistakes, and not simulated.
 */
import { uniqueBy } from '../../model/collections.js';
import type { Invocation, RunbookContext, RunbookLoop, RunbookProblem, RunbookStep } from './runbook.js';

/** Each takes a reading of the whole runbook. The project's own limit. */
const MAX_OPTIONS = 3;

/** Undefined if the runbook exceeds a limit. */
export type Read = (
  changes: Partial<Pick<RunbookContext, 'variables' | 'readsAsMeant'>>,
) =>
  | { readonly steps: readonly RunbookStep[]; readonly invocations: readonly Invocation[]; readonly loops: readonly RunbookLoop[] }
  | undefined;

const split = (assignment: string): [name: string, value: string] => [
  assignment.slice(0, assignment.indexOf('=')),
  assignment.slice(assignment.indexOf('=') + 1),
];

function branchAt(problem: RunbookProblem, condition: string, reading: ReturnType<Read>): RunbookProblem[] {
  const variant = { endsEarly: false, isOptional: true } as const;
  return reading
    ? [{ ...problem, recovery: { at: problem.at, condition, before: [], problems: [], variant, key: condition, ...reading } }]
    : [];
}

/** A value that the user has given stays. */
export function optionalBranches(problems: readonly RunbookProblem[], given: ReadonlyMap<string, string>, read: Read): RunbookProblem[] {
  const isSettable = ([name, value]: readonly [string, string]): boolean => value !== 'VALUE' && !given.has(name);
  const optional = problems.filter(
    ({ isOptional, missingVariables = [] }) => isOptional && missingVariables.length > 0 && missingVariables.map(split).every(isSettable),
  );
  const distinct = uniqueBy(optional, ({ missingVariables }) => missingVariables!.join());
  return distinct.slice(0, MAX_OPTIONS).flatMap((problem) => {
    const { missingVariables = [] } = problem;
    const variables = new Map([...given, ...missingVariables.map(split)]);
    return branchAt(problem, `with ${missingVariables.join(' and ')}`, read({ variables }));
  });
}

/** An invalid command gives no step, which would hide the mistakes of the step that its author meant. */
export function repairedBranches(problems: readonly RunbookProblem[], read: Read): RunbookProblem[] {
  const invalid = problems.find(({ hasEvidentMeaning }) => hasEvidentMeaning);
  return invalid ? branchAt(invalid, 'once the invalid commands are repaired', read({ readsAsMeant: true })) : [];
}
