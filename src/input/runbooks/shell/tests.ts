/** `test`, `[` and `[[`. A result is undefined if it is known only at run time. */
import { lookUp } from '../../../model/values.js';
import { hasUnknown, replaceUnknown, type Syntax, unknownValue } from '../../../source/shell.js';
import { hostHasFile } from '../cluster/host.js';
import { resolveHost } from '../hosts.js';
import { attempt, compare, known, negate } from '../text/evaluation.js';
import { matchesShellGlob, regexFor } from '../text/patterns.js';
import { escapeRegex } from '../../../model/regex.js';
import { integerOf } from './arithmetic.js';
import { expandPattern, expandText } from './expand.js';
import { readFile } from './script.js';
import { viewOf } from './observations.js';
import { report, spender, type State } from './state.js';
import { arrayOf, entriesOf, mayBeEmpty, valueOf } from './variables.js';
import { isOtherValue, noteCompared, noteEnvironment, noteNumbers, wordOfGlob, wordsOfRegex } from './environment.js';

type Truth = boolean | undefined;

const LOCAL_HOST = unknownValue('HOSTNAME');
const NUMERIC = { '-eq': '==', '-ne': '!=', '-lt': '<', '-le': '<=', '-gt': '>', '-ge': '>=' };

export const anyOf = (truths: readonly Truth[]): Truth => (truths.includes(true) ? true : truths.includes(undefined) ? undefined : false);
const allOf = (truths: readonly Truth[]): Truth => negate(anyOf(truths.map(negate)));

function isSet(state: State, reference: string): Truth {
  const [name = '', key] = reference.split(/[[\]]/);
  if (valueOf(state, name) === undefined) noteEnvironment(state, name, '');
  if (isOtherValue(state, entriesOf(valueOf(state, name)).get('0') ?? '')) return true;
  if (hasUnknown(reference) || [...entriesOf(valueOf(state, name)).values()].some(mayBeEmpty)) return undefined;
  return key === undefined || key === '@' ? entriesOf(valueOf(state, name)).size > 0 : entriesOf(valueOf(state, name)).has(key);
}

/** A script that asks whether a node from its list is the local host is assumed to run elsewhere. */
function isOtherHost(state: State, left: string, right: string): boolean {
  const other = left === LOCAL_HOST ? right : right === LOCAL_HOST ? left : undefined;
  if (other === undefined || !resolveHost(state.session.context.inventory, other)) return false;
  if (state.script.text.includes(other) && !state.caller && !/\bssh\b/.test(state.script.text)) return false;
  report(state, 'info', 'the script is assumed not to run on a node', 'otherwise name that node with --var HOSTNAME=NODE');
  return true;
}

/** The script of `waves` records in this file what it would start again. Those entries are not simulated, so the file stays empty. */
const isRecordOfAbort = ({ functions }: State, path: string): boolean => path.endsWith('/on-abort') && functions.has('steps_on_abort');

function unary(state: State, operator: string, operand: string): Truth {
  if (operator === '-z') return negate(unary(state, '-n', operand));
  if (operator === '-n') return operand !== '' && (replaceUnknown(operand, () => '') !== '' || isOtherValue(state, operand) || undefined);
  if (operator === '-v') return isSet(state, operand);
  if (operand === '' || (operator === '-s' && isRecordOfAbort(state, operand))) return false;
  const hasRole = state.hosts?.length === 1 && !state.session.paths;
  const byRole = hasRole && /^-[defrs]$/.test(operator) ? hostHasFile(viewOf(state), state.hosts![0]!, operand) : undefined;
  if (byRole !== undefined) return byRole;
  // A file that is not in the repository may still exist where the script runs.
  return /^-[efrsx]$/.test(operator) && readFile(state, operand) ? true : undefined;
}

const differsFromOther = (state: State, value: string, word: string): boolean =>
  isOtherValue(state, value.replace(/^\w/, '')) && !hasUnknown(word);

function binary(state: State, left: string, operator: string, right: string): Truth {
  if (/^[=!]?=$/.test(operator)) {
    noteCompared(state, left, [right]);
    noteCompared(state, right, [left]);
    if (differsFromOther(state, left, right) || differsFromOther(state, right, left)) return operator === '!=';
  }
  if (right === '' && /^[=!]?=$/.test(operator)) return unary(state, operator === '!=' ? '-n' : '-z', left);
  if (/^[=!]?=$/.test(operator) && isOtherHost(state, left, right)) return operator === '!=';
  const numeric = lookUp(NUMERIC, operator);
  if (!numeric) return attempt(() => compare(known(left), operator === '=' ? '==' : operator, known(right)));
  const [a, b] = [integerOf(state, left), integerOf(state, right)];
  if (a === undefined || b === undefined) return undefined;
  const holds = compare(a, numeric, b);
  noteNumbers(state, (present, value) => {
    if (Number(present) === a) return compare(value, numeric, b) !== holds;
    return Number(present) === b && compare(a, numeric, value) !== holds;
  });
  return holds;
}

export function testWords(state: State, words: readonly string[]): Truth {
  const [first = '', second = '', third = ''] = words;
  if (words.length > 100 || (words.length > 3 && words.includes('('))) return undefined;
  for (const [operator, combine] of [
    ['-o', anyOf],
    ['-a', allOf],
  ] as const) {
    const at = words.indexOf(operator, 1);
    if (at > 0 && at < words.length - 1) return combine([testWords(state, words.slice(0, at)), testWords(state, words.slice(at + 1))]);
  }
  if (words.length <= 1) return unary(state, '-n', first);
  if (first === '!') return negate(testWords(state, words.slice(1)));
  if (words.length === 2) return /^-\w$/.test(first) || hasUnknown(first) ? unary(state, first, second) : false;
  // Unlike `[[`, `test` fails if an operand of a numeric comparison is empty.
  if (words.length === 3 && lookUp(NUMERIC, second) && (first === '' || third === '')) return false;
  return words.length === 3 ? binary(state, first, second, third) : undefined;
}

export function matchesPattern(state: State, subject: string, pattern: Syntax.Word): Truth {
  const glob = expandPattern(state, pattern);
  noteCompared(state, subject, [wordOfGlob(glob)]);
  noteCompared(state, wordOfGlob(glob), [subject]);
  if (differsFromOther(state, subject, glob)) return glob === '*' || glob === '?*';
  if (isOtherValue(state, glob) && !hasUnknown(subject)) return false;
  if (isOtherHost(state, subject, glob.replaceAll('\\', ''))) return false;
  return glob === '' ? unary(state, '-z', subject) : attempt(() => matchesShellGlob(subject, glob, spender(state)));
}

function matchesRegex(state: State, subject: string, pattern: Syntax.Word): Truth {
  const regex = expandPattern(state, pattern, escapeRegex);
  noteCompared(state, subject, wordsOfRegex(regex));
  if (isOtherValue(state, subject) && /^[\w^$()|[\]]+$/.test(regex)) return false;
  const match = attempt(() => regexFor(regex, known(subject), spender(state)).exec(subject));
  if (match) state.variables.set('BASH_REMATCH', arrayOf(match.map((group) => group ?? '')));
  else state.variables.delete('BASH_REMATCH');
  return match === undefined ? undefined : match !== null;
}

export function testExpression(state: State, expression: Syntax.TestExpression): Truth {
  switch (expression.type) {
    case 'TestGroup':
      return testExpression(state, expression.expression);
    case 'TestNot':
      return expression.negations.reduce(negate, testExpression(state, expression.operand));
    case 'TestLogical':
      return (expression.operator === '&&' ? allOf : anyOf)(expression.operands.map((operand) => testExpression(state, operand)));
    case 'TestUnary':
      return unary(state, expression.operator, expandText(state, expression.operand));
    case 'TestBinary': {
      const { operator, right } = expression;
      const left = expandText(state, expression.left);
      if (operator === '=~') return matchesRegex(state, left, right);
      if (operator === '=' || operator === '==') return matchesPattern(state, left, right);
      return operator === '!=' ? negate(matchesPattern(state, left, right)) : binary(state, left, operator, expandText(state, right));
    }
  }
}
