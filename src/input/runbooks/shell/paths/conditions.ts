/** Conditions on variables. A command is read once for each value that its paths have given a variable. */
import { assign, FAILURE, QUERY, STATUS, SUCCESS } from '../../../../model/procedure.js';
import { hasUnknown, showUnknown, type Syntax, unknownNames, unknownValue } from '../../../../source/shell.js';
import { type Executable, scoped, type State, type Status, textOf } from '../state.js';
import { entriesOf, mayBeEmpty, valueOf } from '../variables.js';
import { hasOpenEnd, isArgument } from './arguments.js';
import { alternativesOf, branch } from './joins.js';
import { emit, notesOf, PIPE_STATUS, setStatus } from './recording.js';

type Run = (state: State) => Status;

/** The variables that a piece of script reads. In arithmetic they have no `$`. */
export function namesIn(text: string): string[] {
  const expanded = text.matchAll(/\$\{?[#!]?([A-Za-z_]\w*|[\d?])/g).map(([, name]) => name!);
  const computed = text.matchAll(/\(\((.*?)\)\)/gs).flatMap(([, expression]) => expression!.match(/\b[A-Za-z_]\w*/g) ?? []);
  return [...new Set([...expanded, ...computed])];
}

export const valueText = (state: State, name: string): string | undefined => {
  const value = valueOf(state, name);
  return value === undefined ? undefined : [...entriesOf(value).values()].join(' ');
};

/** The variable by which the checker knows a value. An argument stands for what was passed. */
export function subjectOf(state: State, name: string): string {
  const value = valueText(state, name) ?? '';
  const [source = name] = mayBeEmpty(value) ? unknownNames(value) : [];
  return /^\d/.test(name) || isArgument(source) ? source : name;
}

/** Notes that a condition depends on these variables, and says whether the operator sets them all. */
export function consult(state: State, subjects: readonly string[]): boolean {
  const notes = notesOf(state);
  const isChoice = !subjects.some((subject) => notes.facts.has(subject) || subject === STATUS || subject === PIPE_STATUS);
  if (!isChoice) notes.factReads++;
  return isChoice;
}

function knownValuesOf(state: State, name: string): readonly string[] | undefined {
  if (name === STATUS) return state.status === undefined ? [SUCCESS, FAILURE] : undefined;
  if (name === PIPE_STATUS) return hasUnknown(entriesOf(state.variables.get(name)).get('0') ?? '') ? [SUCCESS, FAILURE] : undefined;
  const values = alternativesOf(state, name);
  return values?.some(mayBeEmpty) ? undefined : values;
}

function runWith(state: State, name: string, value: string, run: Run): Status {
  if (name === STATUS) state.status = Number(value);
  else state.variables.set(name, value);
  return run(state);
}

/** More variables stay unknown in one command. The project's own limit. */
const MAX_BOUND = 3;

/** Reads something for each combination of the values that the variables of its text may have. */
export function forEachValue(state: State, text: string, run: Run, left = MAX_BOUND): Status {
  const name = left > 0 ? namesIn(text).find((one) => knownValuesOf(state, one)) : undefined;
  if (name === undefined) return run(state);
  const isChoice = consult(state, [name]);
  const next: Run = (arm) => forEachValue(arm, text, run, left - 1);
  const ways = knownValuesOf(state, name)!.map((value) => ({ values: [value], run: (arm: State) => runWith(arm, name, value, next) }));
  return branch(state, { on: name, isChoice }, !isChoice, ways);
}

/** The environment may set a variable that the script has not. */
export function isOpen(state: State, name: string, text: string): boolean {
  const value = valueText(state, name);
  if (value !== undefined) return hasUnknown(value);
  return !/^\d/.test(name) && (!state.script.assigned.has(name) || (/^[A-Z]/.test(name) && text.includes(`{${name}:-`)));
}

/** Stands for every value that a condition does not name. */
export const OTHER = '987654';

/** A few values do not show the result of an inequality, and arithmetic may assign. */
const NEEDS_ALL_VALUES = /\s-[gl][te]\s|[<>%]|\(\(.*(?:[^=!]=[^=]|\+\+|--)/;

/** The status of a test if an open variable has a value. */
function statusWith(state: State, name: string, value: string, run: Run): Status {
  state.session.context.spend(state.at, state.variables.size / 50);
  const index = Number(name) - 1;
  const padding = Array.from({ length: Math.max(0, index + 1 - state.args.length) }, () => OTHER);
  const changed =
    index >= 0 ? { args: [...state.args, ...padding].with(index, value) } : { variables: new Map(state.variables).set(name, value) };
  return scoped(state, { ...changed, recording: undefined }, () => run(state));
}

/** The status of a test whatever these variables hold, if the rest of it decides. */
function statusWithUnknown(state: State, names: readonly string[], run: Run): Status {
  const variables = new Map(state.variables);
  for (const name of names) variables.set(name, unknownValue(name));
  return scoped(state, { variables, recording: undefined }, () => run(state));
}

/** Records a test of one open variable by the values that decide it. False if its words do not show them. */
function testByValue(state: State, name: string, text: string, run: Run): boolean {
  const words = text.replaceAll(/\$\{?\w+(?::?-)?/g, ' ').match(/[\w.-]+/g) ?? [];
  const constants = namesIn(text).flatMap((other) => (other === name ? [] : (valueText(state, other) ?? [])));
  const values = [...new Set(['', '0', '1', ...words, ...constants])];
  const otherwise = statusWith(state, name, OTHER, run);
  const decisive = values
    .map((value) => ({ value, status: statusWith(state, name, value, run) }))
    .filter(({ status }) => status !== otherwise);
  if (otherwise === undefined || decisive.length === 0) return false;
  const on = subjectOf(state, name);
  const arms = [...decisive, { value: undefined, status: otherwise }].map(({ value, status }) => ({ value, parts: [setStatus(status)] }));
  emit(state, { kind: 'branch', on, isChoice: consult(state, [on]), arms });
  return true;
}

/** Two equal questions get the same answer, until a loop asks again. */
export function emitQuestion(state: State, question: string, isChoice: boolean): void {
  const on = QUERY + showUnknown(question);
  if (!isChoice) notesOf(state).factReads++;
  emit(state, { kind: 'branch', on, isChoice, arms: [SUCCESS, FAILURE].map((value) => ({ value, parts: [assign(STATUS, value)] })) });
}

const SUBSTITUTES = /\$\((?!\()|`/;
const TESTS_FILE = /(?:\[|test|!|&&|\|\||-[ao])\s+-[a-mo-y]\s/;

const NAMES_EXIT_CODE = /(?:=|-eq|-ne)\s*["']?(?:[2-9]|[1-9]\d+)\b/;

/** `FAILURE` stands for every exit code but 0, so it may be the one that a test names. */
function holdsFailure(state: State, name: string): boolean {
  if (name === STATUS) return String(state.status) === FAILURE;
  return (name === PIPE_STATUS || notesOf(state).facts.has(name)) && valueText(state, name) === FAILURE;
}

/** Reads `case` for each exit code that it names, if its word is the status of a failure. */
export function forEachExitCode(state: State, { word, items }: Syntax.Case, run: Run): Status {
  const name = namesIn(textOf(state, word)).find((one) => holdsFailure(state, one));
  const codes = items.flatMap(({ pattern }) => pattern.map(({ value }) => value).find((value) => Number(value) > 1) ?? []);
  if (name === undefined || codes.length === 0) return run(state);
  const ways = [FAILURE, ...codes].map((code) => ({ run: (arm: State) => runWith(arm, name, code, run) }));
  return branch(state, {}, true, ways);
}

/** `[`, `[[` and `((`. */
export function followTest(state: State, node: Executable, run: Run): Status {
  const text = textOf(state, node);
  const names = namesIn(text);
  const open = names.filter((name) => isOpen(state, name, text));
  const isPlain = !SUBSTITUTES.test(text) && !TESTS_FILE.test(text);
  if (isPlain) notesOf(state).comparisons.push(names);
  const isSettable = !NEEDS_ALL_VALUES.test(text) && !(text.includes('$#') && hasOpenEnd(state.args));
  if (isPlain && isSettable && open.length === 1 && testByValue(state, open[0]!, text, run)) return undefined;
  const isOfExitCode = NAMES_EXIT_CODE.test(text) && names.some((name) => holdsFailure(state, name));
  const result = run(state);
  const own = isOfExitCode ? undefined : result;
  // A default hides no path.
  const unset = open.filter((name) => valueOf(state, name) === undefined);
  const status = unset.length === 0 || (isPlain && own !== undefined && own === statusWithUnknown(state, unset, run)) ? own : undefined;
  const readsInput = open.length > 0 || text.includes('$#');
  const isChoice =
    isPlain &&
    readsInput &&
    consult(
      state,
      names.map((name) => subjectOf(state, name)),
    );
  const question = [text, state.login, ...names.map((name) => valueText(state, name))].join(' ');
  if (status === undefined && !SUBSTITUTES.test(text)) emitQuestion(state, question, isChoice);
  else emit(state, setStatus(status));
  if (status === undefined && !isChoice) notesOf(state).factReads++;
  return status;
}

/** The variable of `case`, if its word is nothing else. */
export function subjectOfWord(state: State, word: string): string | undefined {
  const name = /^"?\$\{?(\w+)(?::?-[^}]*)?\}?"?$/.exec(word)?.[1];
  return name === undefined ? undefined : subjectOf(state, name);
}

/** Runs `case` with an unknown value for each variable of its word that the environment may set. */
export function withOpenDefaults(state: State, word: string, run: Run): Status {
  for (const name of namesIn(word))
    if (valueOf(state, name) === undefined && isOpen(state, name, word)) state.variables.set(name, unknownValue(name));
  return run(state);
}
