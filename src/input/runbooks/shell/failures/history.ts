/** The commands that a script has run on its way to a state, and the failure that a replay injects among them. */
import type { Consequence, FailureSite, RunbookStep, FileSpan } from '../../runbook.js';
import type { Discarded } from '../joins.js';
import type { Executable, Script, State } from '../state.js';

/** A node of the syntax tree that is being executed. */
export interface Frame {
  readonly node: Executable;
  readonly script: Script;
  readonly processDepth: number;
  readonly parent: Frame | undefined;
  /** The jumps that may skip the rest of this node. */
  possibleJumps?: readonly PossibleJump[];
  /** The branches that are not simulated, and that jump to the end of this node. */
  arrivals?: readonly Discarded[];
}

/** The jump of a branch that is not simulated. `at` is its condition. */
export interface PossibleJump {
  readonly at: FileSpan;
  readonly advice: string;
  readonly target: Frame;
  readonly skipped: RunbookStep[];
}

/** One command that has added steps. */
export interface Event {
  readonly steps: readonly RunbookStep[];
  /** Absent if its failure is not simulated. */
  readonly site: FailureSite | undefined;
  readonly iteration: string;
  /** It runs beside the background job that has failed. */
  readonly isConcurrent: boolean;
  /** The number of events before it. */
  readonly position: number;
  readonly previous: Event | undefined;
}

/** What a replay is asked to do. */
export interface Fault {
  readonly event: Event;
  /** Whether a command may be part of another attempt at the failed one. */
  readonly belongsToRetry: (event: Event) => boolean;
  /** The later commands that fail too. */
  readonly spreadsTo?: (event: Event) => boolean;
  /** The position at which the replay has seen enough. */
  readonly horizon: number;
}

/** The progress of an injected failure. */
export interface Failure {
  readonly attempts: number;
  readonly lastAttempt: Event;
  /** The script's clock at the start of the first attempt. */
  readonly since: number;
  /** How long all attempts took. */
  readonly seconds: number;
  /** A pause between the attempts has an unknown length. */
  readonly hasUnknownLength?: boolean;
  /** The script has moved on, so the command works again. */
  readonly isOver?: boolean;
  /** The conditions that a polling loop has waited for in vain. */
  readonly unmet?: State['fails'];
  /** The background job in which it happened. */
  readonly job?: { readonly id: number; readonly status: State['status']; readonly isRunning: boolean };
}

/** Ends a replay before the script ends: at its horizon, or with a known consequence. */
export class ReplayEnd extends Error {
  readonly state: State;
  readonly consequence: Consequence | undefined;

  constructor(state: State, consequence?: Consequence) {
    super();
    this.state = state;
    this.consequence = consequence;
  }
}

export const nextPosition = ({ history }: State): number => (history ? history.position + 1 : 0);

/** Adds a command to the history. */
export function record(state: State, steps: readonly RunbookStep[], site?: FailureSite): void {
  const { failure, iteration, history: previous } = state;
  const isConcurrent = failure?.job?.isRunning ?? false;
  state.history = { steps, site, iteration, isConcurrent, position: nextPosition(state), previous };
  const { fault } = state.session;
  if (!fault || !failure) return;
  if (!failure.isOver && !fault.belongsToRetry(state.history)) state.failure = { ...failure, isOver: true };
  const repeated = failure.lastAttempt.position - fault.event.position;
  if (state.history.position - repeated > fault.horizon && !state.isTentative && !state.fails) throw new ReplayEnd(state);
}

/** The events up to the latest one, in order, from a position on. */
export function eventsFrom(latest: Event | undefined, position: number): Event[] {
  const events: Event[] = [];
  for (let event = latest; event && event.position >= position; event = event.previous) events.push(event);
  return events.reverse();
}

/** A shorter script may be a remote command, in which the names of nodes shift the offsets. */
const SHORT_SCRIPT = 2000;
const placeOf = ({ node, script: { text } }: Frame): number =>
  text.length < SHORT_SCRIPT ? text.slice(0, node.pos).split(' ').length : node.pos;

/** The calls that lead to the current command. */
export function callPath(state: Pick<State, 'frame'>): number[] {
  const places: number[] = [];
  for (let { frame } = state; frame; frame = frame.parent) if (frame.node.type === 'Command') places.push(placeOf(frame));
  return places;
}

const LOOPS: ReadonlySet<unknown> = new Set(['For', 'Select', 'ArithmeticFor', 'While']);

export const isLoop = ({ node }: Frame): boolean => LOOPS.has(node.type);

/** The number of loops around a frame, also in its callers. */
export function loopDepth(from: Frame | undefined): number {
  let depth = 0;
  for (let frame = from; frame; frame = frame.parent) if (isLoop(frame)) depth++;
  return depth;
}
