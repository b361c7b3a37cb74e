/** What a reading of all paths keeps beside the state of the shell, and the places at which the interpreter hands over to it. */
import { assign, FAILURE, onStatus, type Part, STATUS, SUCCESS } from '../../../../model/procedure.js';
import type { SimpleCommand } from '../../../../source/shell.js';
import type { RunbookStep } from '../../runbook.js';
import type { Output } from '../../text/evaluation.js';
import type { Executable, State, Status } from '../state.js';

export type JumpKind = NonNullable<State['jump']>['kind'];

export interface OpenBlock {
  /** The jump that leaves it. No command of a script ends a list. */
  readonly ends: JumpKind | 'list';
  /** The states with which jumps reach its end. */
  readonly arrivals: State[];
  /** `set -e` may leave it. */
  mayFail: boolean;
}

/** Of one path. A copy of the state that only tries something has none. */
export interface Recording {
  readonly parts: Part[];
  /** The outermost first. The index of a block is its label. */
  readonly blocks: readonly OpenBlock[];
  /** The values that the paths so far have given each variable that is unknown for that reason. */
  readonly alternatives: ReadonlyMap<string, readonly string[]>;
  /** The operator decides all conditions around the current command. */
  readonly isChosen: boolean;
  /** The unknown values that stand for the current item of a loop. */
  readonly items: readonly string[];
  /** The command is part of the condition of a loop. */
  readonly isInClause?: boolean;
  /** The parts only show what a loop does, and are not kept. */
  readonly isSurvey?: boolean;
  /** On the path on which a polling loop gives up: the label of that loop. No jump leaves it with success. */
  readonly givesUpFrom?: number | undefined;
}

/** Of all paths, in the order of the text. */
export interface Notes {
  /** The variables that depend on the cluster or on a host. The operator sets all others. */
  readonly facts: Set<string>;
  /** The variables that may tell whether a step has failed, in a way that is not followed. */
  readonly outcomes: Set<string>;
  /** The variables that begin empty. */
  readonly unset: Set<string>;
  /** What a command gets for a variable that the operator may set. */
  readonly defaults: Map<string, string>;
  /** The expressions that kubectl or ssh has been given for a node. */
  readonly nodes: Set<string>;
  /** `fresh`: the value is no copy of another. `counted`: it is computed by arithmetic. */
  readonly assignments: { readonly name: string; readonly isFresh: boolean; readonly isCounted: boolean }[];
  /** The variables of each comparison. */
  readonly comparisons: (readonly string[])[];
  /** Each test for the equality of two words: its variable for the checker, the values that it compares, and the items of its loops. */
  readonly selections: { readonly name: string; readonly operands: readonly string[]; readonly items: readonly string[] }[];
  /** The nodes that queries have named. */
  readonly watched: string[];
  /** How often a fact has been read, and a program has been called. */
  factReads: number;
  calls: number;
  isCordoned: boolean;
  /** A sourced file is missing, so an unknown name may be a function that exits. */
  lacksLibrary: boolean;
}

type Run = (state: State) => Status;

/** `run` is what the interpreter would do. */
export interface PathReader {
  readonly notes: Notes;
  readonly execute: (state: State, node: Executable, run: Run) => Status;
  readonly explore: (state: State, branches: readonly (Run & { readonly patterns?: readonly string[] })[]) => Status;
  readonly inBlock: (state: State, ends: JumpKind, run: () => Status) => Status;
  readonly call: (state: State, command: SimpleCommand, run: (command: SimpleCommand) => Status) => Status;
  readonly query: (state: State, program: string, args: readonly string[]) => Output | undefined;
  readonly runProgram: (state: State, command: SimpleCommand) => Status;
  readonly addSteps: (state: State, steps: readonly RunbookStep[], canFail?: boolean) => void;
  readonly assigned: (state: State, name: string) => void;
  readonly fanOut: (state: State, items: readonly unknown[], limit: string | undefined, run: (index: number) => Status) => Status;
}

export const notesOf = ({ session }: State): Notes => session.paths!.notes;

export function emit({ recording }: State, ...parts: readonly Part[]): void {
  recording?.parts.push(...parts);
}

export const statusValue = (status: Status): string | undefined => (status === undefined ? undefined : status === 0 ? SUCCESS : FAILURE);

export const setStatus = (status: Status): Part => assign(STATUS, statusValue(status));

/** The recording of a branch or a child process. */
export const continued = ({ recording }: State, changes: Partial<Recording> = {}): Recording | undefined =>
  recording && { ...recording, parts: [], ...changes };

/** Runs something, and returns its parts instead of recording them. */
export function partsOf(state: State, run: () => unknown): Part[] {
  const { parts } = state.recording!;
  const { length } = parts;
  run();
  state.session.context.spend(state.at, (parts.length - length) / 20);
  return parts.splice(length);
}

/** Records what a child process has done. */
export const adopt = (state: State, child: State): void => emit(state, ...(child.recording?.parts ?? []));

export function withRecording<T>(state: State, changes: Partial<Recording>, run: () => T): T {
  const before = state.recording!;
  state.recording = { ...before, ...changes };
  const result = run();
  state.recording = { ...before, alternatives: state.recording.alternatives };
  return result;
}

/** The status of the first command of a pipeline. */
export const PIPE_STATUS = 'PIPESTATUS';

/** Call it after each command of a pipeline. With `pipefail`, a failure stays the status. */
export function notePiped(state: State, index: number, isLast: boolean): void {
  const failure = `|${state.processDepth}`;
  const copy = (name: string, copies: string): Part => ({ kind: 'assignment', name, copies });
  if (index === 0) emit(state, copy(PIPE_STATUS, STATUS));
  if (!state.options.has('pipefail')) return;
  if (index > 0) emit(state, onStatus([copy(STATUS, failure)], []));
  if (!isLast) emit(state, copy(failure, STATUS));
}

/** Runs the body of a function, a script or a process, which a jump may leave. */
export const inCall = (state: State, ends: JumpKind, run: () => Status): Status =>
  state.recording ? state.session.paths!.inBlock(state, ends, run) : run();

const savedStatus = ({ recording }: State): string => `${STATUS}${recording?.blocks.length}`;

/** Runs a trap, which leaves the status as it was unless it exits. */
export function keepingStatus(state: State, run: () => Status): Status {
  const name = savedStatus(state);
  emit(state, { kind: 'assignment', name, copies: STATUS });
  const body = (): Status => {
    const status = run();
    if (!state.jump) emit(state, { kind: 'assignment', name: STATUS, copies: name });
    return status;
  };
  return inCall(state, 'exit', body);
}
