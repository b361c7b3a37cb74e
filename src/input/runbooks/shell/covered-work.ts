/** Finds all that a piece of script may do, in any of its branches, by running it on a copy. */
import { memoize } from '../../../model/memoize.js';
import { keyOfWork, workOfProblems } from '../comment-scope.js';
import { createContext, unlessRefused } from '../context.js';
import type { CoveredWork, RunbookContext } from '../runbook.js';
import { scratchState } from './failures/scratch.js';
import { Provenance } from './provenance.js';
import type { State } from './state.js';

/** All copies of one reading share a limit, which is as high as that of the reading. */
const spenderFor = memoize((_context: RunbookContext) => createContext().spend);

/** A context that drops its reports, and adds the work that is read to a list. */
export function collectingContext(outer: RunbookContext, work: CoveredWork[]): ReturnType<typeof createContext> {
  const { inventory, files, variables, args, environment, vocabulary } = outer;
  const context = createContext({ inventory, files, variables, args, environment, vocabulary, noteWork: (one) => void work.push(one) });
  return { ...context, spend: outer.noteWork ? outer.spend : spenderFor(outer), nested: outer.nested };
}

/** Neither the traps of the script nor an injected failure belong to the piece. */
const ON_ITS_OWN = {
  exitTrap: undefined,
  errorTrap: undefined,
  signalTrap: undefined,
  failure: undefined,
  fails: undefined,
  isTentative: false,
  isTested: false,
  declaration: undefined,
  recording: undefined,
  listsCommands: false,
  jobs: [],
} as const;

export function coveredWork(state: State, run: (copy: State) => unknown): CoveredWork[] {
  const work: CoveredWork[] = [];
  const scratch = scratchState(state);
  const context = collectingContext(state.session.context, work);
  const fresh = { provenance: new Provenance(), harmlessRecoveries: new Set<string>(), chosen: new Map(), paths: undefined };
  const copy: State = { ...scratch, ...ON_ITS_OWN, session: { ...scratch.session, ...fresh, context } };
  const isRead = unlessRefused(() => {
    run(copy);
    return true;
  });
  if (!isRead) return [...work, { kind: 'simulated', key: keyOfWork(state.at, '') }];
  const errors = [...copy.problems, ...context.problems].filter(
    ({ severity, earlyEnd }: State['problems'][number]) => severity === 'error' && !earlyEnd,
  );
  return [...work, ...workOfProblems(errors, work)];
}
