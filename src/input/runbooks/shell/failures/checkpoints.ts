/** The states from which replays start, so that a replay need not repeat all that precedes its failure in a long script. */
import { unlessRefused } from '../../context.js';
import { runStatements } from '../processes.js';
import type { State } from '../state.js';
import { type Event, type Fault, nextPosition } from './history.js';
import { scratchState } from './scratch.js';

/** The state of a script before one of its top-level statements. */
export interface Checkpoint {
  readonly state: State;
  readonly statement: number;
}

/** The least number of events between two checkpoints. A shorter script is replayed from its start. */
const SPACING = 24;

/** A fault that never occurs. The script runs as it does in any replay before the failure. */
const noFault = (event: Event): Fault => ({ event: { ...event, position: -1 }, horizon: Infinity, belongsToRetry: () => false });

/** A copy that a replay may change. Unlike a scratch state, it remembers what the script has seen so far. */
export function resumedState(state: State, fault: Fault): State {
  const copy = scratchState(state, fault);
  if (!state.session.fault) return copy;
  const { kubeconfig, unknownLists } = state.session;
  const session = { ...copy.session, kubeconfig: { ...kubeconfig }, unknownLists: new Set(unknownLists) };
  return { ...copy, session, stdout: state.stdout, observations: [...state.observations] };
}

/** Runs the script once more, as far as the last of `events`. The first checkpoint is `start`. */
export function checkpointsOf(start: State, events: readonly Event[]): Checkpoint[] {
  const checkpoints: Checkpoint[] = [{ state: start, statement: 0 }];
  const last = events.at(-1);
  if (!last || last.position < nextPosition(start) + SPACING) return checkpoints;
  const fault = noFault(last);
  const state = scratchState(start, fault);
  unlessRefused(() => {
    for (const [index, statement] of start.script.statements.slice(0, -1).entries()) {
      runStatements(state, [statement]);
      if (state.jump || nextPosition(state) > last.position) return;
      const isDue = nextPosition(state) >= nextPosition(checkpoints.at(-1)!.state) + SPACING;
      // A job refers to the steps before it, which a checkpoint does not keep.
      if (isDue && state.jobs.length === 0) checkpoints.push({ state: resumedState(state, fault), statement: index + 1 });
    }
  });
  return checkpoints;
}

/** The latest checkpoint before an event. */
export const checkpointBefore = (checkpoints: readonly Checkpoint[], { position }: Event): Checkpoint =>
  checkpoints.findLast(({ state }) => nextPosition(state) <= position) ?? checkpoints[0]!;
