/** Reads a runbook again with the options that enable its skipped tasks. Their steps are checked for mistakes, and not simulated. */
import { uniqueBy } from '../../model/collections.js';
import type { Invocation, RunbookLoop, RunbookProblem, RunbookStep } from './runbook.js';

/** Each takes a reading of the whole runbook. The project's own limit. */
const MAX_OPTIONS = 3;

/** Undefined if the runbook exceeds a limit. */
type Read = (
  variables: ReadonlyMap<string, string>,
) =>
  | { readonly steps: readonly RunbookStep[]; readonly invocations: readonly Invocation[]; readonly loops: readonly RunbookLoop[] }
  | undefined;

const split = (assignment: string): [name: string, value: string] => [
  assignment.slice(0, assignment.indexOf('=')),
  assignment.slice(assignment.indexOf('=') + 1),
];

/** A value that the user has given stays. */
export function optionalBranches(problems: readonly RunbookProblem[], given: ReadonlyMap<string, string>, read: Read): RunbookProblem[] {
  const isSettable = ([name, value]: readonly [string, string]): boolean => value !== 'VALUE' && !given.has(name);
  const optional = problems.filter(
    ({ isOptional, missingVariables = [] }) => isOptional && missingVariables.length > 0 && missingVariables.map(split).every(isSettable),
  );
  const distinct = uniqueBy(optional, ({ missingVariables }) => missingVariables!.join());
  return distinct.slice(0, MAX_OPTIONS).flatMap((problem) => {
    const { at, missingVariables = [] } = problem;
    const reading = read(new Map([...given, ...missingVariables.map(split)]));
    const condition = `with ${missingVariables.join(' and ')}`;
    const variant = { endsEarly: false, isOptional: true } as const;
    return reading ? { ...problem, recovery: { at, condition, before: [], problems: [], variant, key: condition, ...reading } } : [];
  });
}
