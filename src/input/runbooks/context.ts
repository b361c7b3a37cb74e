import { unlessThrows } from '../../model/values.js';
import { MAX_RUNBOOK_CHARACTERS } from '../../source/limits.js';
import {
  type FileSpan,
  type LineRole,
  type RepositoryFiles,
  type RunbookContext,
  RunbookError,
  type RunbookGuess,
  type RunbookProblem,
} from './runbook.js';
import { type Answer } from '../../model/reading.js';

/** Our own limits. The main ones are stated in docs/reference/inputs.md. */
export const LIMITS = {
  characters: MAX_RUNBOOK_CHARACTERS,
  operations: 500_000,
  nesting: 40,
  groups: 200,
  steps: 5_000,
  iterations: 10_000,
} as const;

export const NO_FILES: RepositoryFiles = { read: () => undefined, list: () => [] };

/** What a reader has recorded in its context. */
export interface Recorded {
  readonly problems: readonly RunbookProblem[];
  readonly guesses: readonly (RunbookGuess & { readonly answer: Answer | undefined })[];
  readonly skipped: readonly { readonly at: FileSpan; readonly reason: string }[];
  readonly commands: ReadonlyMap<string, FileSpan>;
  readonly roles: ReadonlyMap<string, readonly [FileSpan, LineRole]>;
}

/** A context for reading one runbook. `answerTo` looks up the user's answer to a guess. */
export function createContext(
  given: Partial<
    Pick<
      RunbookContext,
      | 'inventory'
      | 'files'
      | 'variables'
      | 'args'
      | 'secrets'
      | 'aliases'
      | 'trace'
      | 'listHosts'
      | 'isTrial'
      | 'readsAsMeant'
      | 'invocations'
      | 'noteWork'
      | 'environment'
      | 'vocabulary'
    >
  > & {
    readonly answerTo?: RunbookContext['guess'];
  } = {},
  operations: number = LIMITS.operations,
): RunbookContext & Recorded {
  const guesses: Recorded['guesses'][number][] = [];
  const skipped: Recorded['skipped'][number][] = [];
  const commands = new Map<string, FileSpan>();
  const roles = new Map<string, readonly [FileSpan, LineRole]>();
  const answers = new Map<string, Answer | undefined>();
  const problems: RunbookProblem[] = [];
  const reported = new Set<string>();
  let spent = 0;
  let depth = 0;
  return {
    inventory: given.inventory,
    isTrial: given.isTrial,
    readsAsMeant: given.readsAsMeant,
    files: given.files ?? NO_FILES,
    variables: given.variables ?? new Map(),
    args: given.args ?? [],
    secrets: given.secrets ?? new Set(),
    aliases: given.aliases ?? new Map(),
    environment: given.environment,
    vocabulary: given.vocabulary ?? { rows: [], uses: new Map() },
    trace: given.trace,
    noteWork: given.noteWork,
    listHosts: given.listHosts,
    invocations: given.invocations ?? [],
    inWords: [],
    otherInvocations: [],
    loops: [],
    defaults: new Set(),
    problems,
    guesses,
    skipped,
    commands,
    interpreted: (at) => void commands.set(`${at.start}:${at.file}`, at),
    roles,
    noteRole: (at, role) => void roles.set(`${at.start}:${role}:${at.file}`, [at, role]),
    guess(guess) {
      const key = `${guess.at.file}:${guess.at.start}:${guess.at.end}`;
      if (answers.has(key)) return answers.get(key);
      const answer = given.answerTo?.(guess);
      if (guess.isOptional && !answer) return undefined;
      answers.set(key, answer);
      guesses.push({ ...guess, answer });
      return answer;
    },
    skip: (at, reason) => void skipped.push({ at, reason }),
    report(problem) {
      const key = problem.recovery?.key ?? `${problem.at.file}:${problem.at.start}:${problem.severity}:${problem.message}`;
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
export const unlessRefused = <T>(read: () => T): T | undefined => unlessThrows(read, RunbookError);
