import { type RepositoryFiles, type RunbookContext, RunbookError, type RunbookProblem } from './runbook.js';

/** Our own limits, stated in docs/runbooks.md. */
export const LIMITS = { characters: 1_000_000, operations: 500_000, nesting: 40, groups: 200, steps: 5_000, iterations: 10_000 } as const;

export const NO_FILES: RepositoryFiles = { read: () => undefined, list: () => [] };

/** A context for reading one runbook, and the problems reported to it. */
export function createContext(
  given: Partial<Pick<RunbookContext, 'inventory' | 'files' | 'variables' | 'args'>> = {},
  operations: number = LIMITS.operations,
): RunbookContext & { readonly problems: readonly RunbookProblem[] } {
  const problems: RunbookProblem[] = [];
  const reported = new Set<string>();
  let spent = 0;
  let depth = 0;
  return {
    inventory: given.inventory,
    files: given.files ?? NO_FILES,
    variables: given.variables ?? new Map(),
    args: given.args ?? [],
    problems,
    report(problem) {
      const key = `${problem.at.file}:${problem.at.start}:${problem.severity}:${problem.message}`;
      if (!reported.has(key)) problems.push(problem);
      reported.add(key);
    },
    spend(at, cost = 1) {
      spent += cost;
      if (spent > operations) throw new RunbookError(at, `the runbook expands to more than ${operations} operations`);
    },
    nested(at, read) {
      if (depth >= LIMITS.nesting) throw new RunbookError(at, `calls and includes are nested more than ${LIMITS.nesting} levels deep`);
      depth++;
      try {
        return read();
      } finally {
        depth--;
      }
    },
  };
}

/** Undefined if the runbook is invalid or exceeds a limit. */
export function unlessRefused<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch (error) {
    if (error instanceof RunbookError) return undefined;
    throw error;
  }
}
