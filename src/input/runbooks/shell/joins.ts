/** Joins the states in which the branches of an unknown condition end. A value that differs between them becomes unknown. */
import { hasUnknown, unknownValue } from '../../../source/shell.js';
import type { Frame } from './failures/history.js';
import { type Choice, fileEntry } from './provenance.js';
import { type State, UNKNOWN_OUTPUT, type Value } from './state.js';
import { arrayOf, entriesOf, givenValue, setVariable } from './variables.js';

/** The state of a branch that is not simulated. */
export interface Discarded {
  readonly state: State;
  readonly choice: Choice;
  /** The variables before the condition. */
  readonly before: State['variables'];
}

/** The shell sets these for each command or job. */
const TRANSIENT: ReadonlySet<string> = new Set(['!', 'PIPESTATUS']);

function isSameValue(one: Value | undefined, other: Value | undefined): boolean {
  if (typeof one !== 'object' || typeof other !== 'object') return one === other;
  return one === other || (one.size === other.size && [...one].every(([key, item]) => other.get(key) === item));
}

/** What both arrays hold under the same key stays known. Arrays with other keys are an unknown list. */
function unknownOf(name: string, one: Value | undefined, other: Value | undefined): Value {
  const unknown = unknownValue(name);
  if (typeof one !== 'object' && typeof other !== 'object') return unknown;
  const others = entriesOf(other);
  const entries = [...entriesOf(one)];
  const hasSameKeys = entries.length === others.size && entries.every(([key]) => others.has(key));
  return hasSameKeys ? new Map(entries.map(([key, item]) => [key, others.get(key) === item ? item : unknown])) : arrayOf([unknown]);
}

/** `--var` settles the value, unless the script has already taken it for the value before the condition. */
function joinedValue(taken: State, { state: other, before }: Discarded, name: string): Value {
  const { variables: given } = taken.session.context;
  const unknown = unknownOf(name, taken.variables.get(name), other.variables.get(name));
  const isAssignedByBoth = taken.variables.has(name) && other.variables.has(name);
  const isAnswer = isAssignedByBoth && before.get(name) !== given.get(name);
  return (isAnswer ? givenValue(taken, name, unknown) : undefined) ?? unknown;
}

function joinVariables(taken: State, discarded: Discarded, isLocal: (name: string) => boolean): void {
  const { state: other, choice } = discarded;
  const { provenance } = taken.session;
  for (const name of new Set([...taken.variables.keys(), ...other.variables.keys()])) {
    const own = taken.variables.get(name);
    const others = other.variables.get(name);
    if (isSameValue(own, others) || TRANSIENT.has(name) || isLocal(name)) continue;
    const joined = joinedValue(taken, discarded, name);
    taken.variables.set(name, joined);
    provenance.store(name, joined, [...provenance.sourcesOf(name, own), ...provenance.sourcesOf(name, others), choice]);
  }
}

function joinFiles(taken: State, { state: other, choice }: Discarded): void {
  if (taken.written === other.written) return;
  const written = new Map(taken.written);
  for (const path of new Set([...written.keys(), ...other.written.keys()])) {
    if (written.get(path) === other.written.get(path) || path.startsWith('/dev/fd/')) continue;
    written.set(path, `${UNKNOWN_OUTPUT}\n`);
    taken.session.provenance.store(...fileEntry(path), [choice]);
  }
  taken.written = written;
}

/** The output from `start` on. */
function joinOutput(taken: State, { state: other, choice }: Discarded, start: number): void {
  if (taken.stdout.slice(start) === other.stdout) return;
  taken.stdout = `${taken.stdout.slice(0, start)}${UNKNOWN_OUTPUT}\n`;
  const { provenance } = taken.session;
  provenance.inStatement(() => {
    provenance.add([choice]);
    provenance.notePrinted();
  });
}

/** For a branch that ends at the same place as the simulated one. */
export function join(taken: State, discarded: Discarded): void {
  const { state: other } = discarded;
  if (other.status !== taken.status) taken.status = undefined;
  joinVariables(taken, discarded, (name) => other.shadowed.has(name) && !taken.variables.has(name));
  joinFiles(taken, discarded);
  joinOutput(taken, discarded, 0);
  // Each option ends the script at more failures, and so only protects.
  if (other.options !== taken.options) taken.options = new Set([...taken.options].filter((option) => other.options.has(option)));
}

/** Call it when a frame ends, for the branches that have jumped to its end. Its output starts at `start`. */
export function joinJumps(state: State, { arrivals = [] }: Frame, start: number): void {
  for (const discarded of arrivals) {
    const { jump, shadowed, status, stdout } = discarded.state;
    const isReturn = jump?.kind === 'return';
    joinVariables(state, discarded, (name) => isReturn && shadowed.has(name));
    joinFiles(state, discarded);
    // A function that fails without output has no result.
    if (!(isReturn && status && stdout === '')) joinOutput(state, discarded, start);
  }
}

/** For a loop whose number of iterations is unknown. What it has assigned may have any number of values. */
export function forgetAssignments(state: State, before: State['variables']): void {
  for (const [name, value] of state.variables) {
    const isKnown = ![...entriesOf(value).values()].some(hasUnknown);
    if (isKnown && !TRANSIENT.has(name) && !isSameValue(value, before.get(name)))
      setVariable(state, name, unknownOf(name, value, before.get(name)));
  }
}

const isSameList = (one: readonly string[], other: readonly string[]): boolean =>
  one.length === other.length && one.every((item, index) => other[index] === item);

/** Whether two states differ in something that has no unknown form. */
export function cannotBeJoined(one: State, other: State): boolean {
  const traps = (state: State): string[] => [state.exitTrap, state.errorTrap, state.signalTrap].map((trap) => trap?.text ?? '');
  const jobs = (state: State): string[] => state.jobs.map(({ id, awaited }) => `${id} ${awaited}`);
  const definesOther = ({ functions }: State, { functions: others }: State): boolean =>
    functions !== others && [...functions].some(([name, { body }]) => others.get(name)?.body !== body);
  return (
    !isSameList(one.args, other.args) ||
    !isSameList(traps(one), traps(other)) ||
    !isSameList(jobs(one), jobs(other)) ||
    !isSameList(one.hosts ?? [], other.hosts ?? []) ||
    one.directory !== other.directory ||
    definesOther(one, other) ||
    definesOther(other, one)
  );
}

/** The first known value that a branch assigns, as a clause. */
export function assignedClause(before: State, { variables }: State): string | undefined {
  const isNew = ([name, value]: [string, Value]): boolean => before.variables.get(name) !== value && /^[A-Za-z_]/.test(name);
  const [name, value] = [...variables].find(isNew) ?? [];
  return typeof value === 'string' && !hasUnknown(value) ? `if ${name} is ${value.trim() || 'empty'}` : undefined;
}
