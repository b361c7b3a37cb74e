/** Says which `--var` supplies an unknown value, and fills in those that have no variable. */
import { hasUnknown, replaceUnknown, unknownNames, unknownValue } from '../../../source/shell.js';
import { varOption } from '../missing-variables.js';
import { lineOf } from './input-names.js';
import type { Advice, State } from './state.js';
import { entriesOf, givenValue, isAnonymous, scalarOf, setVariable, valueOf } from './variables.js';

/** The name under which `--var` supplies the output that the current line uses without assigning it. */
export function outputName(state: State): string | undefined {
  const line = lineOf(state, state.at);
  return line === undefined ? undefined : `OUTPUT_${line}`;
}

export function givenOutput(state: State, text: string): string | undefined {
  const { variables } = state.session.context;
  if (!hasUnknown(text) || ![...variables.keys()].some((name) => name.startsWith('OUTPUT_'))) return undefined;
  const given = givenValue(state, outputName(state) ?? '', '');
  return typeof given !== 'string' ? undefined : replaceUnknown(text, (name) => (isAnonymous(name) ? given : unknownValue(name)));
}

const assignmentsOf = (names: readonly string[], values?: ReadonlyMap<string, string>): string[] =>
  [...new Set(names)].map((name) => `${name}=${values?.get(name) ?? 'VALUE'}`);

export const varOptions = (names: readonly string[]): string => assignmentsOf(names).map(varOption).join(' ');

/** Advice to supply variables without which something is not simulated. `wording` receives their options, which may be empty. */
export function askFor(
  names: readonly string[],
  wording: (options: string) => string,
  values?: ReadonlyMap<string, string>,
): Exclude<Advice, string> {
  const missingVariables = assignmentsOf(names, values);
  return { advice: wording(missingVariables.map(varOption).join(' ')), missingVariables };
}

export const NAME_THE_HOST: Advice = { advice: 'name that node with --var HOSTNAME=NODE', missingVariables: ['HOSTNAME=NODE'] };

/** `isNode`: the text is the node that a command acts on. */
export const variableAdvice = (state: State, text: string, isNode = false): Advice =>
  askFor(
    unknownNames(text).flatMap((name) => (isAnonymous(name) ? (outputName(state) ?? []) : name)),
    (options) => `${options && `pass ${options}, or `}describe the line in a premortem: comment`,
    isNode ? state.session.sampleValues : undefined,
  );

/** The variables that a piece of script refers to, with their values. */
export function referencesIn(state: State, text: string): { name: string; value: string | undefined }[] {
  state.session.context.spend(state.at, text.length / 200);
  return [...text.matchAll(/\$\{?[#!]?([A-Za-z_]\w*|\d)/g)].map(([, name = '']) => {
    const value = valueOf(state, name);
    return { name, value: value === undefined ? undefined : [...entriesOf(value).values()].join(' ') };
  });
}

/** The variables that would decide an unknown condition. */
export const unknownInputs = (state: State, condition: string): string[] =>
  referencesIn(state, condition)
    .flatMap(({ name, value }) => (value === undefined && !state.script.assigned.has(name) ? name : unknownNames(value ?? '')))
    .filter((name) => !isAnonymous(name));

/** The global variables and arguments that a condition has found empty. */
export const emptyInputs = (state: State, condition: string): string[] =>
  referencesIn(state, condition)
    .filter(({ name, value }) => !value && !state.shadowed.has(name) && !(state.caller && /^\d/.test(name)))
    .map(({ name }) => name);

/** Sets the variable of a loop. */
export function setItem(state: State, name: string, item: string): void {
  setVariable(state, name, item);
  if (hasUnknown(item)) for (const list of unknownNames(scalarOf(state, name) ?? '')) state.session.unknownLists.add(list);
}

/** What is computed from an item of an unknown list is named after the list, because one `--var` cannot serve every item. */
export function namedAfterList(state: State, name: string, value: string, text: string, isNode: boolean): string {
  const { unknownLists, context } = state.session;
  if (context.variables.has(name)) return value;
  const isLocalName = !state.hosts && /(?:\$\(|`)(?:hostname|uname -n)(?: -[sf])? *\|/.test(text);
  const list = isLocalName ? 'HOSTNAME' : unknownInputs(state, text).find((input) => unknownLists.has(input));
  if (list !== undefined && isNode && !isLocalName) state.session.sampleValues.set(list, 'NODE,NODE');
  return list === undefined ? value : replaceUnknown(value, (source) => unknownValue(isAnonymous(source) ? list : source));
}
