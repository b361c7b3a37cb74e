/** Expressions of POSIX awk, on integers and strings. */
import { lookUp } from '../../../../model/values.js';
import { compare, giveUp, known, type Spend, splitWords, type Tokens, unescape } from '../evaluation.js';
import { regexFor } from '../patterns.js';
import { printfOnce } from '../printf.js';

export type Value = string | number;

export interface Machine {
  /** The whole line comes first. */
  fields: string[];
  readonly variables: Map<string, Value>;
  readonly arrays: Map<string, Map<string, Value>>;
  readonly spend: Spend;
  output: string;
  status: number;
  jump: string | undefined;
}

export interface Expression {
  (machine: Machine): Value;
  /** Of a variable, an element or a field. */
  assign?: (machine: Machine, value: Value) => void;
  /** Of a regular expression literal. */
  pattern?: string;
}

export const isTrue = (value: Value): boolean => Boolean(known(value)) && value !== '0';
const numberOf = (value: Value): number => Number.parseFloat(String(known(value))) || 0;
const patternOf = (expression: Expression, machine: Machine): string => expression.pattern ?? String(expression(machine));
const matches = (text: Value, pattern: string, { spend }: Machine): number =>
  Number(regexFor(pattern, String(text), spend).test(String(text)));

export function arrayOf({ arrays }: Machine, name: string): Map<string, Value> {
  if (!arrays.has(name)) arrays.set(name, new Map());
  return arrays.get(name)!;
}

function split(text: string, separator: string, { spend }: Machine): string[] {
  if (separator === ' ' || text === '') return splitWords(text);
  return text.split(separator.length === 1 ? separator : regexFor(separator, text, spend));
}

export function setLine(machine: Machine, line: string): void {
  machine.fields = [line, ...split(line, String(machine.variables.get('FS')), machine)];
  machine.variables.set('NF', machine.fields.length - 1);
}

function field(index: Expression): Expression {
  const assign = (machine: Machine, value: Value): void => {
    const position = numberOf(index(machine));
    if (position === 0) return setLine(machine, String(value));
    if (!(position in machine.fields)) giveUp();
    machine.fields[position] = String(value);
    machine.fields[0] = machine.fields.slice(1).join(String(machine.variables.get('OFS')));
  };
  return Object.assign((machine: Machine) => machine.fields[numberOf(index(machine))] ?? '', { assign });
}

function variable(name: string, key: Expression | undefined): Expression {
  const table = (machine: Machine): Map<string, Value> => (key ? arrayOf(machine, name) : machine.variables);
  const keyOf = (machine: Machine): string => (key ? String(known(key(machine))) : name);
  const assign = (machine: Machine, value: Value): void => {
    machine.spend(String(value).length / 200);
    table(machine).set(keyOf(machine), value);
  };
  const read = (machine: Machine): Value => {
    const [values, own] = [table(machine), keyOf(machine)];
    // Reading an element creates it.
    if (key && !values.has(own)) values.set(own, '');
    return values.get(own) ?? '';
  };
  return Object.assign(read, { assign });
}

const LINE = field(() => 0);
const FUNCTIONS: Readonly<Record<string, (values: readonly string[], spend: Spend) => Value>> = {
  length: ([text = '']) => text.length,
  tolower: ([text = '']) => text.toLowerCase(),
  toupper: ([text = '']) => text.toUpperCase(),
  int: ([text = '']) => Math.trunc(numberOf(text)),
  index: ([text = '', part = '']) => text.indexOf(part) + 1,
  substr: ([text = '', start = '1', length]) =>
    text.slice(Math.max(0, numberOf(start) - 1)).slice(0, length ? numberOf(length) : undefined),
  sprintf: ([format = '', ...values], spend) => printfOnce(format, values, spend),
};

function call(name: string, tokens: Tokens): Expression {
  const args = [expression(tokens)];
  tokens.accept(',');
  const array = name === 'split' ? tokens.next() : '';
  while (!tokens.accept(')')) if (!tokens.accept(',')) args.push(expression(tokens));
  if (name === 'split')
    return (machine) => {
      const parts = split(String(known(args[0]!(machine))), patternOf(args[1] ?? variable('FS', undefined), machine), machine);
      machine.arrays.set(array, new Map(parts.map((part, index) => [`${index + 1}`, part])));
      return parts.length;
    };
  if (name === 'sub' || name === 'gsub') {
    const [pattern, replacement = giveUp(), target = LINE] = args;
    return (machine) => {
      const text = String(target(machine));
      const regex = regexFor(patternOf(pattern!, machine), text, machine.spend, name === 'gsub' ? 'g' : '');
      const template = String(replacement(machine));
      let count = 0;
      machine.spend((text.length * template.length) / 200);
      const replaced = text.replace(regex, (match) => (++count, template.replaceAll(/\\?&/g, (mark) => (mark === '&' ? match : '&'))));
      if (count > 0) (target.assign ?? giveUp())(machine, replaced);
      return count;
    };
  }
  const apply = lookUp(FUNCTIONS, name) ?? giveUp();
  return (machine) =>
    apply(
      args.map((arg) => String(known(arg(machine)))),
      machine.spend,
    );
}

export function until(tokens: Tokens, closing: string): Expression {
  const inner = expression(tokens);
  tokens.expect(closing);
  return inner;
}

function primary(tokens: Tokens): Expression {
  const token = tokens.next();
  if (token === '(') return until(tokens, ')');
  if (token === '$') return field(primary(tokens));
  if (/^"./.test(token)) return () => unescape(token.slice(1, -1));
  if (/^\/.+\/$/.test(token)) {
    const pattern = token.slice(1, -1);
    return Object.assign((machine: Machine) => matches(LINE(machine), pattern, machine), { pattern });
  }
  if (/^\d+$/.test(token)) return () => Number(token);
  if (token.endsWith('(')) return call(token.slice(0, -1), tokens);
  if (!/^[A-Za-z_]/.test(token) || /^(?:getline|length|ENVIRON|FILENAME|ARG[CV]|R[ST]|function|delete|do|print|system)$/.test(token))
    giveUp();
  return variable(token, tokens.accept('[') ? until(tokens, ']') : undefined);
}

function increment(target: Expression, operator: string, isPrefix: boolean): Expression {
  const assign = target.assign ?? giveUp();
  return (machine) => {
    const before = numberOf(target(machine));
    const after = before + (operator === '++' ? 1 : -1);
    assign(machine, after);
    return isPrefix ? after : before;
  };
}

function unary(tokens: Tokens): Expression {
  const prefix = tokens.accept('!', '-', '++', '--');
  const operand = prefix ? unary(tokens) : primary(tokens);
  if (prefix === '!') return (machine) => Number(!isTrue(operand(machine)));
  if (prefix === '-') return (machine) => -numberOf(operand(machine));
  const step = prefix ?? tokens.accept('++', '--');
  return step ? increment(operand, step, prefix !== undefined) : operand;
}

function calculate(left: Value, operator: string, right: Value): number {
  const [a, b] = [numberOf(left), numberOf(right)];
  const result = lookUp({ '+': a + b, '-': a - b, '*': a * b, '%': a % b }, operator);
  return Number.isSafeInteger(result) ? result! : giveUp();
}

function combine(left: Expression, operator: string, right: Expression): Expression {
  return (machine) => {
    const first = left(machine);
    if (operator === '') return `${first}${right(machine)}`;
    if (operator === '&&') return Number(isTrue(first) && isTrue(right(machine)));
    if (operator === '||') return Number(isTrue(first) || isTrue(right(machine)));
    if (operator.endsWith('~')) return Number(matches(known(first), patternOf(right, machine), machine) === Number(operator === '~'));
    const second = right(machine);
    if (/^[-+*%]$/.test(operator)) return calculate(first, operator, second);
    // A variable that is not set is both empty and zero.
    const isNumeric = [first, second].every(
      (value) => /^-?\d+(?:\.\d+)?$/.test(`${known(value)}`) || (value === '' && typeof first !== typeof second),
    );
    return Number(isNumeric ? compare(Number(first), operator, Number(second)) : compare(String(first), operator, String(second)));
  };
}

/** From the loosest binding to the tightest. The empty operator is concatenation. */
const OPERATORS = [['||'], ['&&'], ['in'], ['~', '!~'], ['==', '!=', '<', '<=', '>', '>='], [''], ['+', '-'], ['*', '%']];
/** In the list of `print`, `>` redirects the output. */
export const CONCATENATION = 5;

export function binary(tokens: Tokens, level: number): Expression {
  const operators = OPERATORS[level];
  if (!operators) return unary(tokens);
  let left = binary(tokens, level + 1);
  if (level === CONCATENATION) while (/^(?!(?:in|else)$)["$\w(]/.test(tokens.peek())) left = combine(left, '', binary(tokens, level + 1));
  else if (operators[0] !== 'in') while (operators.includes(tokens.peek())) left = combine(left, tokens.next(), binary(tokens, level + 1));
  else if (tokens.accept('in')) {
    const array = tokens.next();
    return (machine) => Number(arrayOf(machine, array).has(String(known(left(machine)))));
  }
  return left;
}

export function expression(tokens: Tokens): Expression {
  const left = binary(tokens, 0);
  if (tokens.accept('?')) {
    const [consequent, alternative] = [until(tokens, ':'), expression(tokens)];
    return (machine) => (isTrue(left(machine)) ? consequent : alternative)(machine);
  }
  const operator = tokens.accept('=', '+=', '-=');
  if (!operator) return left;
  const [assign, right] = [left.assign ?? giveUp(), expression(tokens)];
  return (machine) => {
    const value = operator === '=' ? right(machine) : calculate(left(machine), operator[0]!, right(machine));
    assign(machine, value);
    return value;
  };
}
