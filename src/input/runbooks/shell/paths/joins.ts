/** Where paths meet. A variable in which they differ becomes unknown, and keeps the values that it may have. */
import { type Arm, type Branch, type Part } from '../../../../model/procedure.js';
import { hasUnknown, unknownValue } from '../../../../source/shell.js';
import { fork, type State, type Status, UNKNOWN_OUTPUT, type Value } from '../state.js';
import { arrayOf, entriesOf, mayBeEmpty } from '../variables.js';
import { continued, emit, type JumpKind, notesOf, type OpenBlock, partsOf, withRecording } from './recording.js';

/** Each costs a reading of every command that uses the variable. The project's own limit. */
const MAX_ALTERNATIVES = 4;

const textOf = (value: Value | undefined): string => [...entriesOf(value).values()].join(' ');

/** Undefined unless the variable is unknown because paths have met. */
export const alternativesOf = ({ variables, recording }: State, name: string): readonly string[] | undefined =>
  variables.get(name) === unknownValue(name) ? recording?.alternatives.get(name) : undefined;

/** A number such as a timeout selects no path. */
const isQuantity = (value: string): boolean => Number(value) > 1;

/** Gives a variable several values. */
export function widen(state: State, name: string, values: readonly string[]): void {
  const known = values.filter((value) => !mayBeEmpty(value));
  const usual = known.find((value) => value !== '') ?? known[0];
  if (known.length === 1 && values.length > 1 && isQuantity(usual!)) return void state.variables.set(name, usual!);
  if (usual !== undefined) notesOf(state).defaults.set(name, usual);
  const kept = values.length > MAX_ALTERNATIVES ? [unknownValue(name)] : values;
  state.variables.set(name, unknownValue(name));
  state.recording = { ...state.recording!, alternatives: new Map(state.recording!.alternatives).set(name, kept) };
}

function joinVariable(state: State, name: string, paths: readonly State[]): void {
  const values = paths.map(({ variables }) => variables.get(name));
  const texts = paths.flatMap((path, index) => alternativesOf(path, name) ?? textOf(values[index]));
  const distinct = [...new Set(texts)];
  if (values.includes(undefined)) notesOf(state).unset.add(name);
  if (distinct.length === 1) state.variables.set(name, values.find((value) => value !== undefined)!);
  else widen(state, name, distinct);
  if (distinct.length > 1 && values.some((value) => typeof value === 'object' && value.size > 0))
    state.variables.set(name, arrayOf([unknownValue(name)]));
}

/** Makes `state` the join of some paths. It may be one of them. */
export function meet(state: State, given: readonly State[]): void {
  const paths = given.map((path) => (path === state ? { ...path, variables: new Map(path.variables) } : path));
  const [first, ...others] = paths as [State, ...State[]];
  const richest = <K extends 'functions' | 'written' | 'shadowed'>(key: K): State[K] =>
    paths.reduce((most, path) => (path[key].size > most[key].size ? path : most))[key];
  const { args, hosts, directory, associative, descriptors, buffers, logins } = first;
  Object.assign(state, { args, hosts, directory, associative, descriptors, buffers, logins, variables: new Map(first.variables) });
  Object.assign(state, { functions: richest('functions'), written: richest('written'), shadowed: richest('shadowed'), jump: undefined });
  state.recording = { ...state.recording!, alternatives: first.recording!.alternatives };
  state.exitTrap = paths.find(({ exitTrap }) => exitTrap)?.exitTrap;
  state.errorTrap = paths.find(({ errorTrap }) => errorTrap)?.errorTrap;
  state.options = new Set([...first.options].filter((option) => others.every(({ options }) => options.has(option))));
  state.status = others.every(({ status }) => status === first.status) ? first.status : undefined;
  if (others.length === 0) return;
  state.session.context.spend(state.at, (paths.length * first.variables.size) / 20);
  for (const name of new Set(paths.flatMap(({ variables }) => [...variables.keys()]))) {
    const isSame = (path: State): boolean =>
      path.variables.get(name) === first.variables.get(name) && alternativesOf(path, name) === alternativesOf(first, name);
    if (!others.every(isSame)) joinVariable(state, name, paths);
  }
}

export interface Way {
  /** The values of the variable for which it is taken. Without any, it is taken for all others. */
  readonly values?: readonly string[] | undefined;
  readonly run: (state: State) => Status;
}

/** What the arms print. One that fails has no result. */
function outputOf(arms: readonly State[]): string {
  const outputs = new Set(arms.filter(({ jump, status }) => !(jump && status)).map(({ stdout }) => stdout));
  return outputs.size > 1 ? `${UNKNOWN_OUTPUT}\n` : [...outputs].join();
}

/** Reads every arm, and goes on from those that do not jump. `isFact`: the operator does not decide the condition. */
export function branch(state: State, subject: Pick<Branch, 'on' | 'isChoice'>, isFact: boolean, ways: readonly Way[]): Status {
  const notes = notesOf(state);
  const { factReads } = notes;
  let mostReads = factReads;
  const outcomes = ways.map(({ run }) => {
    notes.factReads = factReads;
    const arm = fork(state, { recording: continued(state, { isChosen: state.recording!.isChosen && !isFact }) });
    arm.status = run(arm);
    recordJump(arm);
    mostReads = Math.max(mostReads, notes.factReads);
    return arm;
  });
  notes.factReads = mostReads;
  const arms = ways.flatMap(({ values = [undefined] }, index) =>
    values.map((value): Arm => ({ value, parts: outcomes[index]!.recording!.parts })),
  );
  emit(state, { kind: 'branch', ...subject, arms });
  state.stdout += outputOf(outcomes);
  const going = outcomes.filter(({ jump }) => !jump);
  meet(state, going.length > 0 ? going : outcomes.slice(0, 1));
  if (going.length === 0) endPath(state);
  return state.status;
}

/** The label of the block that a jump ends. None leaves its process. */
export function labelOf({ recording }: State, kind: JumpKind, levels = 1): number {
  const { blocks } = recording!;
  const process = blocks.findLastIndex(({ ends }) => ends === 'exit');
  const labels = [...blocks.keys()].filter((label) => label > process && blocks[label]!.ends === kind);
  return labels.at(-levels) ?? labels[0] ?? process;
}

/** No path passes it. */
export const NEVER: Part = { kind: 'repeat', body: [] };

const recorded = new WeakSet<object>();

export const isRecorded = (jump: State['jump']): boolean => jump !== undefined && recorded.has(jump);

/** Records the jump of the state, unless it has been recorded. */
export function recordJump(state: State): void {
  const { jump, recording } = state;
  if (!jump || recorded.has(jump)) return;
  recorded.add(jump);
  const label = labelOf(state, jump.kind, jump.kind === 'break' || jump.kind === 'continue' ? jump.levels : 1);
  if (state.status === 0 && label <= (recording!.givesUpFrom ?? -1)) return emit(state, NEVER);
  recording!.blocks[label]!.arrivals.push(fork(state, { recording }));
  emit(state, { kind: 'jump', label });
}

export function leave(state: State, kind: JumpKind, status: Status): Status {
  state.status = status;
  state.jump = { kind, levels: 1, at: state.at };
  recordJump(state);
  return status;
}

/** No path goes on from here. */
export function endPath(state: State): void {
  state.jump = { kind: 'exit', levels: 1, at: state.at };
  recorded.add(state.jump);
}

export function inBlock(state: State, ends: JumpKind, run: () => Status): Status {
  const { blocks } = state.recording!;
  const block: OpenBlock = { ends, arrivals: [], mayFail: false };
  const label = blocks.length;
  const body = withRecording(state, { blocks: [...blocks, block] }, () =>
    partsOf(state, () => {
      state.status = run();
      recordJump(state);
    }),
  );
  if (state.jump) endPath(state);
  if (block.arrivals.length > 0) meet(state, state.jump ? block.arrivals : [state, ...block.arrivals]);
  if (block.mayFail && state.status === 0) state.status = undefined;
  if (ends === 'exit') state.jump = undefined;
  const isTarget = block.mayFail || block.arrivals.length > 0;
  emit(state, ...(isTarget ? [{ kind: 'block', label, body } as const] : body));
  return state.status;
}

/** Records a block that no command of the script can leave. `run` gets its label. */
export function inList(state: State, run: (label: number) => void): void {
  const { blocks } = state.recording!;
  const label = blocks.length;
  const block: OpenBlock = { ends: 'list', arrivals: [], mayFail: false };
  const body = withRecording(state, { blocks: [...blocks, block] }, () => partsOf(state, () => run(label)));
  emit(state, { kind: 'block', label, body });
}

export const isKnown = (value: string | undefined): value is string => value !== undefined && !hasUnknown(value);
