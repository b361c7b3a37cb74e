/** Jinja's binary operators and tests. Undefined stands for an unknown result. */
import { isList, lookUp } from '../../../../model/values.js';
import { negate } from '../../text/evaluation.js';
import { boundedRegex } from './regex.js';
import { ON_TEXT, regexFlags } from './text-filters.js';
import {
  candidatesOf,
  containsUnknown,
  isMapping,
  isUnknown,
  isWhollyUnknown,
  itemsOf,
  listOf,
  type Mapping,
  memberOf,
  Missing,
  numberOf,
  OpenMapping,
  Selection,
  someOf,
  textOf,
  truthOf,
} from './values.js';
import { bindArguments, TEST_SIGNATURES } from './signatures.js';

const ARITHMETIC: Readonly<Record<string, (left: number, right: number) => number>> = {
  '+': (left, right) => left + right,
  '-': (left, right) => left - right,
  '*': (left, right) => left * right,
  '/': (left, right) => left / right,
  '//': (left, right) => Math.floor(left / right),
  '%': (left, right) => ((left % right) + right) % right,
  '**': (left, right) => left ** right,
};
/** The signs of a difference that satisfy each comparison. */
const SIGNS: Readonly<Record<string, readonly number[]>> = { '<': [-1], '<=': [-1, 0], '>': [1], '>=': [0, 1], '==': [0], '!=': [-1, 1] };
const ALIASES: Readonly<Record<string, string>> = {
  eq: '==',
  equalto: '==',
  sameas: '==',
  '=': '==',
  ne: '!=',
  lt: '<',
  le: '<=',
  gt: '>',
  ge: '>=',
};

export function compare(left: unknown, right: unknown): number {
  if (typeof left === 'number' && typeof right === 'number') return Math.sign(left - right);
  if (isList(left) && isList(right))
    return (
      left
        .slice(0, right.length)
        .map((item, index) => compare(item, right[index]))
        .find(Boolean) ?? Math.sign(left.length - right.length)
    );
  return Number(textOf(left) > textOf(right)) - Number(textOf(left) < textOf(right));
}

/** Equal values have equal keys. */
export const keyOf = (value: unknown): string => textOf([typeof value === 'boolean' ? Number(value) : value]);

function contains(container: unknown, item: unknown): boolean | undefined {
  if (container instanceof Selection) return contains(container.candidates, item) === false ? false : undefined;
  if (container instanceof OpenMapping && !containsUnknown(item)) return applyTest('defined', container.get(textOf(item)), [], {});
  if (isUnknown(container) || containsUnknown(item)) return undefined;
  if (typeof container === 'string') return container.includes(textOf(item));
  const items = itemsOf(container);
  if (typeof item === 'string' ? items.includes(item) : items.map(keyOf).includes(keyOf(item))) return true;
  return items.some(containsUnknown) ? undefined : false;
}

function holds(operator: string, left: unknown, right: unknown): boolean | undefined {
  if (operator === 'in') return contains(right, left);
  if (operator === 'not in') return negate(contains(right, left));
  if (containsUnknown(left) || containsUnknown(right)) return undefined;
  if (operator === '==' || operator === '!=') return (keyOf(left) === keyOf(right)) === (operator === '==');
  return typeof left === typeof right ? lookUp(SIGNS, operator)?.includes(compare(left, right)) : undefined;
}

export function applyOperator(operator: string, left: unknown, right: unknown): unknown {
  if (operator === '~' || (operator === '+' && typeof left === 'string' && typeof right === 'string')) return textOf(left) + textOf(right);
  if (operator === '+' && isList(left) && isList(right)) return left.concat(right);
  const [first, second] = [candidatesOf(left), candidatesOf(right)];
  if (operator === '+' && first && second) return someOf(first.concat(second), isList(left) ? right : left);
  if (operator === '%' && typeof left === 'string' && !isUnknown(left)) return ON_TEXT['format']!(left, listOf(right).map(textOf), {});
  const calculate = lookUp(ARITHMETIC, operator);
  if (!calculate) return holds(operator, left, right);
  const result = typeof left === 'number' && typeof right === 'number' ? calculate(left, right) : undefined;
  return Number.isFinite(result) ? result : undefined;
}

export function compareVersions(left: unknown, right: unknown): number {
  const partsOf = (version: unknown): unknown[] =>
    (textOf(version).match(/\d+|[a-z]+/gi) ?? []).map((part) => (/\d/.test(part) ? Number(part) : part));
  const [ours, theirs] = [partsOf(left), partsOf(right)];
  return ours.map((part, index) => compare(part, theirs[index])).find(Boolean) ?? Math.sign(ours.length - theirs.length);
}

/** Only loose versions are compared. The other schemes agree with that order for versions of three numbers. */
function testVersion(value: unknown, [other, written = '==', strict, scheme]: readonly unknown[]): boolean | undefined {
  const isLoose = !strict && (scheme ?? 'loose') === 'loose';
  if (!isLoose && ![value, other].every((version) => /^\d+\.\d+\.\d+$/.test(textOf(version)))) return undefined;
  const operator = textOf(written);
  return lookUp(SIGNS, lookUp(ALIASES, operator) ?? operator)?.includes(compareVersions(value, other));
}

export function applyTest(name: string, value: unknown, positional: readonly unknown[], named: Mapping): boolean | undefined {
  const args = bindArguments(TEST_SIGNATURES, name, positional, named)?.args;
  if (!args) return undefined;
  const [first, second, third] = args;
  if (name === 'undefined') return negate(applyTest('defined', value, [], {}));
  if (name === 'defined') return typeof value === 'string' && isWhollyUnknown(value) ? undefined : !(value instanceof Missing);
  if (/^(?:changed|failed|skipped)$/.test(name)) return truthOf(memberOf(value, name));
  if (/^(?:succeeded|success|successful)$/.test(name)) return negate(truthOf(memberOf(value, 'failed')));
  if (isUnknown(value) || args.some(isUnknown)) return undefined;
  switch (name) {
    case 'none':
      return value === null;
    case 'true':
    case 'false':
      return value === (name === 'true');
    case 'truthy':
      return truthOf(value);
    case 'falsy':
      return !truthOf(value);
    case 'string':
    case 'number':
    case 'boolean':
      return typeof value === name;
    case 'mapping':
      return isMapping(value);
    case 'iterable':
    case 'sequence':
      return isList(value) || isMapping(value) || typeof value === 'string';
    case 'even':
    case 'odd':
      return Math.abs(numberOf(value) % 2) === Number(name === 'odd');
    case 'divisibleby':
      return numberOf(value) % numberOf(first) === 0;
    case 'any':
    case 'all':
      return containsUnknown(value) ? undefined : itemsOf(value)[name === 'any' ? 'some' : 'every'](truthOf);
    case 'subset':
      return containsUnknown([value, first]) ? undefined : itemsOf(value).every((item) => contains(first, item));
    case 'superset':
      return applyTest('subset', first, [value], {});
    case 'contains':
      return contains(value, first);
    case 'match':
    case 'search':
    case 'regex': {
      const flags = `${name === 'match' ? 'y' : ''}${regexFlags(second, third)}`;
      return boundedRegex(textOf(first), textOf(value), flags)?.test(textOf(value));
    }
    case 'version':
    case 'version_compare':
      return testVersion(value, args);
    default:
      return holds(lookUp(ALIASES, name) ?? name, value, first);
  }
}
