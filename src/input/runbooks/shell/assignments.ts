import { hasUnknown, type Syntax, unknownValue } from '../../../source/shell.js';
import { markVariable } from '../secrets.js';
import { expandText, expandWords } from './expand.js';
import { matchingFiles } from './globs.js';
import { identifiesNode, lookedUpNode, rememberMachine } from './lookups.js';
import { keyOf } from './parameters.js';
import { print, type State, type Status, type Value } from './state.js';
import { namedAfterList } from './unknowns.js';
import { entriesOf, givenValue, REFERENCE, scalarOf, setVariable, valueOf } from './variables.js';

export const DECLARATIONS: ReadonlySet<string> = new Set(['local', 'declare', 'typeset', 'export', 'readonly']);

/** A value that the reader is meant to replace. */
const PLACEHOLDER = /^<(?!none>|nil>|unknown>)[a-z][\w -]*>$/i;

function assignedValue(state: State, { name, value, index, append }: Syntax.Assignment): Value {
  if (value.type === 'Word' && !index) return (append ? (scalarOf(state, name) ?? '') : '') + expandText(state, value);
  const entries = new Map(append || index ? entriesOf(valueOf(state, name)) : []);
  if (value.type === 'Word') {
    const key = keyOf(state, name, expandText(state, index!));
    return entries.set(key, (append ? (entries.get(key) ?? '') : '') + expandText(state, value));
  }
  let next = [...entries.keys()].reduce((last, key) => Math.max(last, Number(key)), -1) + 1;
  for (const element of value.elements) {
    const [, key, item = ''] = (element.text.startsWith('[') && /^\[["']?(.*?)["']?\]=(.*)$/s.exec(expandText(state, element))) || [];
    if (key !== undefined) entries.set(key, item);
    else for (const word of matchingFiles(state, element)) entries.set(`${next++}`, word);
  }
  return entries;
}

export function assign(state: State, assignment: Syntax.Assignment): void {
  const { name, text } = assignment;
  const written = assignedValue(state, assignment);
  const computed = typeof written === 'string' && PLACEHOLDER.test(written) && text.includes(written) ? unknownValue(name) : written;
  if (typeof computed === 'string') rememberMachine(state, name, computed, text);
  const value =
    typeof computed === 'string' && hasUnknown(computed)
      ? (lookedUpNode(state, name, computed, text) ?? namedAfterList(state, name, computed, text, identifiesNode(name)))
      : computed;
  markVariable(state.session.context, name, value, text);
  // `--var` replaces the initial value of a global variable, unless that is derived from the variable itself.
  const isInitial = !state.variables.has(name) && !state.shadowed.has(name) && !text.includes(`$${name}`) && !text.includes(`\${${name}`);
  setVariable(state, name, (isInitial ? givenValue(state, name, value) : undefined) ?? value);
}

/** Outside a declaration, `name=value` replaces only the first element of an array. */
export function assignInPlace(state: State, assignment: Syntax.Assignment): void {
  const before = state.variables.get(assignment.name);
  assign(state, assignment);
  const after = state.variables.get(assignment.name);
  if (typeof before === 'object' && before.size > 1 && typeof after === 'string')
    state.variables.set(assignment.name, new Map(before).set('0', after));
}

/** A name reference is a copy, which is copied back when the function returns. */
function refer(state: State, name: string): void {
  const target = scalarOf(state, name) ?? '';
  setVariable(state, name, valueOf(state, target) ?? new Map());
  if (state.associative.has(target)) state.associative = new Set(state.associative).add(name);
  state.shadowed = new Map(state.shadowed).set(REFERENCE + name, target);
}

/** `local`, `declare`, `export` and `readonly`. */
export function declare(state: State, builtin: string, args: readonly Syntax.CommandArgument[]): Status {
  const flags = args.map(({ text }) => (text.startsWith('-') ? text : '')).join('');
  const isLocal = state.caller !== undefined && builtin !== 'export' && builtin !== 'readonly' && !flags.includes('g');
  const introduce = (name: string): void => {
    if (flags.includes('A')) state.associative = new Set(state.associative).add(name);
    if (isLocal && !state.shadowed.has(name)) state.shadowed = new Map(state.shadowed).set(name, state.variables.get(name));
  };
  if (/^-[fF]$/.test(flags) && state.isTested && expandWords(state, args).some((word) => word !== flags && !state.functions.has(word)))
    return undefined;
  // Functions are known to every shell that the script starts, so their definitions need not be passed on.
  if (/[fFp]/.test(flags)) return flags === '-f' && builtin !== 'export' ? print(state, ':\n') : 0;
  for (const arg of args.filter(({ text }) => !text.startsWith('-'))) {
    if (arg.type === 'Assignment') {
      introduce(arg.name);
      assign(state, arg);
      if (flags.includes('n')) refer(state, arg.name);
      continue;
    }
    for (const [name = '', ...value] of expandWords(state, [arg]).map((word) => word.split('='))) {
      introduce(name);
      if (value.length > 0) setVariable(state, name, value.join('='));
      else if (isLocal || (/a/i.test(flags) && !state.variables.has(name))) setVariable(state, name, new Map());
    }
  }
  return 0;
}
