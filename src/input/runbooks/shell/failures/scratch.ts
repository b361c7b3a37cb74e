import { createContext } from '../../context.js';
import type { RunbookContext } from '../../runbook.js';
import { Provenance } from '../provenance.js';
import type { Session, State } from '../state.js';
import type { Fault } from './history.js';

/** What all replays of one runbook may cost together. It does not count against the limit of the runbook itself. */
const REPLAY_OPERATIONS = 150_000;

/** A context whose reports are dropped. Its limit is shared by all that use it. */
export const scratchContext = ({ inventory, files, variables, args, environment, vocabulary }: RunbookContext): RunbookContext =>
  createContext(
    { inventory, variables, args, environment, vocabulary, files: { ...files, read: files.peek ?? files.read } },
    REPLAY_OPERATIONS,
  );

/** A copy of a state in which nothing affects the reading of the runbook. */
export function scratchState(state: State, fault?: Fault): State {
  const original = state.session;
  const session: Session = {
    ...original,
    fault,
    context: { ...original.scratchContext(), invocations: [] },
    scripts: new Map(original.scripts),
    sites: fault ? original.sites : new Map(),
    visited: new Set(),
    provenance: fault ? new Provenance() : original.provenance,
    failedChecks: [],
    lookedUp: new Set(),
    foundUnset: new Set(),
    maybeSet: new Set(original.maybeSet),
    consumed: new WeakMap(),
    kubeconfig: {},
    ownPods: new Set(original.ownPods),
    absentLabels: new Set(),
    unknownLists: new Set(),
    emptyLoops: [],
    clusterPolls: new Map(original.clusterPolls),
  };
  return { ...state, session, variables: new Map(state.variables), stdout: '', observations: [], steps: [], problems: [] };
}
