import { lazyRegex } from '../../../model/regex.js';
import { nodeApiClients } from '../../../kubernetes/platforms/names.js';
import { hasUnknown, replaceUnknown, unknownValue } from '../../../source/shell.js';
import { markVariable } from '../secrets.js';
import { inputName, listItems } from './input-names.js';
import { isRecordLine } from './records.js';
import { absolutePath } from './script.js';
import { hostName, spender, type State, UNKNOWN_OUTPUT, type Value } from './state.js';
import { UNKNOWN_FIELD } from '../text/fields.js';
import { noteEnvironment } from './environment.js';
import { argumentAt, hasOpenEnd } from './paths/arguments.js';

/** Among the shadowed variables, precedes the name of a reference. Its value is the name of the target. */
export const REFERENCE = '&';

export const arrayOf = (items: readonly string[]): Value => new Map(items.map((item, index) => [`${index}`, item]));
export const entriesOf = (value: Value | undefined): ReadonlyMap<string, string> =>
  typeof value === 'string' ? new Map([['0', value]]) : (value ?? new Map());

/** Whether a text is unknown as a whole. */
export const mayBeEmpty = (text: string): boolean => text !== '' && replaceUnknown(text, () => '') === '';

/** Undefined if the variable is not set. */
export function valueOf(state: State, name: string): Value | undefined {
  const value = storedValue(state, name);
  state.session.provenance.recall(name, value);
  return value;
}

function storedValue(state: State, name: string): Value | undefined {
  if (/^[1-9]\d*$/.test(name)) return argumentAt(state.args, Number(name));
  switch (name) {
    case '@':
    case '*':
      return arrayOf(state.args);
    case '#':
      return hasOpenEnd(state.args) ? unknownValue('arguments') : `${state.args.length}`;
    case '?':
      return state.status?.toString() ?? UNKNOWN_OUTPUT;
    case 'SECONDS':
      return `${Math.floor(state.seconds)}`;
    case 'PWD':
      return absolutePath(state.directory);
    case 'BASH_SOURCE':
      return absolutePath(state.at.file);
    default:
      return state.variables.get(name) ?? (name === 'HOSTNAME' ? hostName(state) : inheritedValue(state, name));
  }
}

function inheritedValue(state: State, name: string): string | undefined {
  const { variables, environment } = state.session.context;
  const assumed = environment?.values.get(name);
  if (assumed === undefined) return variables.get(name);
  state.session.provenance.add([{ kind: 'environment', name, value: assumed }]);
  return assumed;
}

export function scalarOf(state: State, name: string): string | undefined {
  const value = valueOf(state, name);
  return typeof value === 'object' ? value.get('0') : value;
}

const programPattern = lazyRegex`^(KUBECTL|OC|${() => nodeApiClients().map((name) => name.toUpperCase())}|SSH)(?:_BIN|_BINARY|_CMD|_COMMAND|_PATH)?$`;
export const OPTIONAL = /(?:^|_)(?:OPTS?|OPTIONS|ARGS|FLAGS|SUDO|DRY_?RUN|DEBUG|VERBOSE|TRACE)$/i;

/**
 * A variable that is not set is empty if it is the script's own, and unknown if it comes from the environment.
 * If its name suggests a value, that is simulated, and a step that uses it is a doubt.
 */
export function unsetValue(state: State, name: string): string {
  const isEmpty = /^\d+$/.test(name)
    ? state.caller !== undefined || state.isTested || state.session.context.args.length > 0
    : state.script.assigned.has(name);
  if (isEmpty) {
    noteEnvironment(state, name, '');
    return '';
  }
  const assumed = programPattern().exec(name)?.[1]?.toLowerCase() ?? (OPTIONAL.test(name) ? '' : undefined);
  if (assumed === undefined || isInCondition(state)) return unknownValue(name);
  const message = `${name} is not set, and is assumed to be ${assumed || 'empty'}`;
  const advice = `pass --var ${name}=VALUE`;
  const doubt = { at: state.at, severity: 'warning', message, advice, missingVariables: [`${name}=VALUE`] } as const;
  state.session.provenance.add([{ kind: 'assumption', doubt }]);
  return assumed;
}

function isInCondition({ frame }: State): boolean {
  const node = frame?.node;
  return (
    node?.type === 'TestCommand' || node?.type === 'Case' || (node?.type === 'Command' && /^(?:test|\[)$/.test(node.name?.value ?? ''))
  );
}

/** Whether an unknown value is not yet named after a variable. */
export const isAnonymous = (name: string): boolean => name === 'output' || name === 'lines' || name === '_';

/** Output that lacks only some fields can still be filtered. */
function isOpaque(state: State, text: string): boolean {
  if (!hasUnknown(text)) return false;
  const rest = text.replaceAll(UNKNOWN_FIELD, '');
  return hasUnknown(rest) || !(/[\s{]/.test(rest.trim()) || isRecordLine(state, rest.trim()));
}

/** The name under which `--var` replaces these items of a variable. */
export const inputFor = (state: State, name: string, items: readonly string[]): string =>
  items.some((item) => item.includes(UNKNOWN_OUTPUT)) && !state.session.sampleValues.get(name)?.startsWith('$')
    ? inputName(state, name)
    : name;

/** Sets a variable. An unknown value is taken from `--var`, or else named after the variable so that messages can ask for it. */
export function setVariable(state: State, name: string, value: Value): void {
  markVariable(state.session.context, name, value);
  if (typeof value !== 'string') spender(state)(value.size / 10);
  const stored = [...entriesOf(value).values()].some((item) => isOpaque(state, item)) ? givenOrNamed(state, name, value) : value;
  state.variables.set(name, stored);
  state.session.provenance.store(name, stored);
  if (state.recording) state.session.paths!.assigned(state, name);
}

function givenOrNamed(state: State, name: string, value: Value): Value {
  const input = inputFor(state, name, [...entriesOf(value).values()]);
  const given = givenValue(state, input, value);
  const rename = (item: string): string =>
    replaceUnknown(item, (source) => unknownValue(isAnonymous(source) || /^\d+$/.test(source) ? input : source));
  const renamed = typeof value === 'string' ? rename(value) : new Map([...value].map(([key, item]) => [key, rename(item)]));
  return given ?? renamed;
}

/** The value from `--var`, as an array if it replaces one. It may refer to other variables as `${name}`. */
export function givenValue(state: State, name: string, replaced: Value): Value | undefined {
  const given = state.session.context.variables
    .get(name)
    ?.replaceAll(/\$\{(\w+)\}/g, (_, other: string) => scalarOf(state, other) ?? unknownValue(other));
  return given === undefined || typeof replaced === 'string' ? given : arrayOf(listItems(given));
}

/** Splits text into fields at the characters of `IFS`. Separators at either end yield an empty field. */
export function splitFields(text: string, separators = ' \t\n'): string[] {
  if (separators === '') return [text];
  const set = `[${separators.slice(0, 32).replaceAll(/[\\\]^-]/g, '\\$&')}]`;
  return text.split(new RegExp(/\s/.test(separators) ? `${set}+` : set));
}

/** Runs something with variables that are set only for it. */
export function withEnvironment<T>(state: State, environment: Readonly<Record<string, string>>, run: () => T): T {
  const before = Object.keys(environment).map((name) => [name, state.variables.get(name)] as const);
  for (const [name] of before) state.variables.set(name, environment[name]!);
  const result = run();
  for (const [name, value] of before) {
    if (value === undefined) state.variables.delete(name);
    else state.variables.set(name, value);
  }
  return result;
}
