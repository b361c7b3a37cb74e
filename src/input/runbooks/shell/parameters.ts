/** Parameter expansion: `${name}`, `${list[@]}`, `${name:-default}`, `${name#prefix}` and the like. */
import { lookUp } from '../../../model/values.js';
import { hasUnknown, quoteWord, type Syntax, unknownNames, unknownValue } from '../../../source/shell.js';
import { markVariable } from '../secrets.js';
import { attempt, giveUp, known } from '../text/evaluation.js';
import { fromGlob, regexFor } from '../text/patterns.js';
import { calculateText } from './arithmetic.js';
import { expandsUnset } from './early-ends.js';
import { staysBehind } from './remote-variables.js';
import { addressInTable } from './lookups.js';
import { isRecordLine } from './records.js';
import { spender, type State, UNKNOWN_OUTPUT } from './state.js';
import { entriesOf, givenValue, mayBeEmpty, scalarOf, setVariable, unsetValue, valueOf } from './variables.js';
import { isOtherValue, noteEnvironment, noteTested } from './environment.js';

export interface Expander {
  readonly text: (word: Syntax.Word) => string;
  readonly glob: (word: Syntax.Word) => string;
  readonly words: (word: Syntax.Word) => string[];
}

type Parameter = Pick<Syntax.ParameterExpansionPart, 'parameter'> & Partial<Syntax.ParameterExpansionPart>;

export function keyOf(state: State, name: string, index: string): string {
  if (state.associative.has(name)) return index;
  const position = calculateText(state, index);
  if (position === undefined) return [index, scalarOf(state, index.trim()) ?? ''].find(hasUnknown) ?? UNKNOWN_OUTPUT;
  return `${position < 0 ? entriesOf(valueOf(state, name)).size + position : position}`;
}

/** A list stands for separate words, as in `"$@"`. */
export function expandParameter(state: State, part: Parameter, expand: Expander): string | readonly string[] {
  const { parameter, prefix, index, operation } = part;
  if (operation?.type === 'Names') return [...state.variables.keys()].filter((key) => key.startsWith(parameter)).sort();
  const array = prefix === '!' && !index ? /^(\w+)\[@\]$/.exec(scalarOf(state, parameter) ?? '')?.[1] : undefined;
  if (array !== undefined) return [...entriesOf(valueOf(state, array)).values()];
  const selector = index?.text ?? parameter;
  const isList = selector === '@' || selector === '*';
  const name = prefix === '!' && !isList ? (scalarOf(state, parameter) ?? parameter) : parameter;
  if (hasUnknown(name)) return unknownValue(unknownNames(name)[0]!);
  const value = (index && !state.variables.has(name) && givenValue(state, name, new Map())) || valueOf(state, name);
  if (value === undefined && name !== parameter) state.session.lookedUp.add(name);
  const entries = entriesOf(value);
  const key = index && !isList ? keyOf(state, name, expand.text(index)) : '0';
  let items = isList ? [...(prefix === '!' ? entries.keys() : entries.values())] : [entries.get(key) ?? []].flat();
  // An unknown item may be many, so its index is unknown too.
  if (state.session.paths && isList && prefix === '!' && [...entries.values()].some(mayBeEmpty)) return [UNKNOWN_OUTPUT];
  const missing = hasUnknown(key) ? key : items.length === 0 ? ([...entries.keys()].find(hasUnknown) ?? entries.get('0') ?? '') : '';
  if (hasUnknown(missing)) items = [addressInTable(state, name, key) ?? unknownValue(unknownNames(missing)[0] ?? name)];
  if (operation?.type === 'Default') {
    const isSet = operation.operator.startsWith(':') ? items.join('') !== '' : items.length > 0;
    const kind = operation.operator.at(-1);
    if (value === undefined && kind === '+') noteDefault(state, name, '');
    if (kind === '+') noteTested(state);
    if (kind === '+' && isSet && mayBeEmpty(items.join('')) && !isOtherValue(state, items.join(''))) return items.join('');
    if (kind === '+' && isList) return isSet ? expand.words(operation.operand) : [];
    if (kind === '+') return isSet ? expand.text(operation.operand) : '';
    // With fixed branches, a variable that the script has left empty is no input that the caller forgot.
    if (!isSet && kind === '?' && state.variables.has(name) && state.session.chosen.size > 0)
      state.jump ??= { kind: 'exit', levels: 1, at: state.at, cause: { clause: `${name} is empty`, advice: 'give it a value' } };
    if (!isSet) items = [kind === '?' ? unknownValue(name) : expand.text(operation.operand)];
    if (value === undefined && kind !== '?') noteDefault(state, name, items[0]!);
    if (value === undefined && state.isTested && items[0] === '') state.session.foundUnset.add(name);
    if (!isSet && kind === '=') setVariable(state, name, items[0]!);
  } else if (value === undefined) {
    if (!isList) expandsUnset(state, name);
    items = [staysBehind(state, name) ? '' : unsetValue(state, name)].filter(Boolean);
  }
  if (prefix === '#') return items.find(hasUnknown) ?? `${isList ? items.length : (items[0]?.length ?? 0)}`;
  if (operation && operation.type !== 'Default') {
    const before = items;
    items = attempt(() =>
      operation.type === 'Slice' && isList
        ? slice(state, index ? before : ['', ...before], operation, expand)
        : before.map((item) => transform(state, cutsRecord(state, item, operation) ? item : known(item), operation, expand)),
    ) ?? [unknownValue(unknownNames(before.join())[0] ?? 'output')];
  }
  return selector === '@' ? items : items.join(isList ? (scalarOf(state, 'IFS') ?? ' ').slice(0, 1) : '');
}

/** A variable or an argument that the caller of the script could have set. */
function noteDefault(state: State, name: string, value: string): void {
  const isOfFunction = state.shadowed.has(name) || (state.caller !== undefined && /^\d/.test(name));
  if (isOfFunction || !/^\w+$/.test(name)) return;
  markVariable(state.session.context, name, value);
  const assignment = `${/^\d/.test(name) ? '$' : ''}${name}=${value === '' ? "''" : quoteWord(value)}`;
  state.session.provenance.add([{ kind: 'default', assignment }]);
  noteEnvironment(state, name, value);
}

/** As in `${entry%%|*}`. */
const cutsRecord = (state: State, value: string, operation: Syntax.ParameterOperation): boolean =>
  operation.type === 'Remove' &&
  hasUnknown(value) &&
  /^\*\\?[ ,|;:=]$|^\\?[ ,|;:=]\*$/.test(operation.operand.text) &&
  isRecordLine(state, value);

function slice(state: State, items: readonly string[], { offset, length }: Syntax.ParameterSliceOperation, expand: Expander): string[] {
  const number = (word: Syntax.Word): number => calculateText(state, expand.text(word)) ?? giveUp();
  return items.slice(number(offset)).slice(0, length && number(length));
}

function transform(state: State, value: string, operation: Syntax.ParameterOperation, expand: Expander): string {
  switch (operation.type) {
    case 'Slice':
      return slice(state, value.split(''), operation, expand).join('');
    case 'Remove':
      return remove(state, value, operation.operator, expand.glob(operation.operand));
    case 'Replace': {
      const glob = fromGlob(expand.glob(operation.pattern));
      const pattern = lookUp({ '/#': `^${glob}`, '/%': `${glob}$` }, operation.operator) ?? glob;
      const replacement = expand.text(operation.replacement);
      spender(state)((value.length * replacement.length) / 200);
      return pattern === ''
        ? value
        : value.replace(regexFor(pattern, value, spender(state), operation.operator === '//' ? 'g' : ''), () => replacement);
    }
    case 'CaseModification': {
      const changed = operation.operator.startsWith('^') ? value.toUpperCase() : value.toLowerCase();
      return operation.operator.length === 2 ? changed : changed.slice(0, 1) + value.slice(1);
    }
    case 'Transform':
      return operation.operand.text === 'Q' ? quoteWord(value) : giveUp();
    case 'Default':
    case 'Names':
    case 'Unknown':
      return giveUp();
  }
}

function remove(state: State, value: string, operator: string, glob: string): string {
  const isPrefix = operator.startsWith('#');
  // The cost of a match on the whole value bounds that of each attempt.
  const pattern = regexFor(`^${fromGlob(glob)}$`, value, (cost) => spender(state)(cost * (1 + value.length / 10)));
  for (let tried = 0; tried <= value.length; tried++) {
    const length = operator.length === 2 ? value.length - tried : tried;
    const cut = isPrefix ? length : value.length - length;
    const [head, tail] = [value.slice(0, cut), value.slice(cut)];
    if (pattern.test(isPrefix ? head : tail)) return isPrefix ? tail : head;
  }
  return value;
}
