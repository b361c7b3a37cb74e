/** Functions and operators, as in https://jqlang.org/manual/. Any other makes the output unknown. */
import { encodeBase64 } from '../../../../model/base64.js';
import { isRecord } from '../../../../model/values.js';
import { compare, giveUp, known, type Spend } from '../evaluation.js';
import { asText, fieldOf, itemsOf } from '../fields.js';
import { regexFor } from '../patterns.js';

export interface JqScope {
  readonly variables: ReadonlyMap<string, unknown>;
  readonly environment: (name: string) => string;
  readonly spend: Spend;
  /** `fieldOf` for Kubernetes objects, which lack most fields, and a plain look-up for other data. */
  readonly field: typeof fieldOf;
}
export type Query = (input: unknown, scope: JqScope) => unknown[];
type Builtin = (input: unknown, args: readonly Query[], scope: JqScope) => unknown[];

export const isTrue = (value: unknown): boolean => known(value) !== null && value !== false;
/** Kubernetes objects have no null values: there, null marks a field that is known to be absent. */
const hasNull = (input: unknown, key: string, field: JqScope['field']): boolean =>
  field !== fieldOf && isRecord(input) && Object.hasOwn(input, key);
export const string = (value: unknown): string => (typeof value === 'string' ? known(value) : giveUp());
const typeOf = (value: unknown): string => (known(value) === null ? 'null' : Array.isArray(value) ? 'array' : typeof value);
const TYPE_ORDER = ['null', 'boolean', 'number', 'string', 'array', 'object'];

function order(left: unknown, right: unknown): number {
  const byType = TYPE_ORDER.indexOf(typeOf(left)) - TYPE_ORDER.indexOf(typeOf(right));
  if (byType !== 0) return byType;
  if (typeof left === 'number') return left - Number(right);
  if (Array.isArray(left) && Array.isArray(right))
    return left.map((item, index) => (index < right.length ? order(item, right[index]) : 1)).find(Boolean) ?? left.length - right.length;
  const [a, b] = [known(asText(left)), known(asText(right))];
  return Number(a > b) - Number(a < b);
}

export function operate(left: unknown, operator: string, right: unknown): unknown {
  if (!/^[-+*/%]$/.test(operator)) return compare(order(left, right), operator, 0);
  if (typeof left === 'number' && typeof right === 'number')
    return { '+': left + right, '-': left - right, '*': left * right, '/': left / right, '%': left % right }[operator];
  if (Array.isArray(left) && Array.isArray(right) && operator === '-')
    return left.filter((item) => right.every((other) => order(item, other) !== 0));
  if (operator !== '+') giveUp();
  if (left === null || right === null) return left ?? right;
  if (Array.isArray(left) && Array.isArray(right)) return left.concat(right);
  if (isRecord(left) && isRecord(right)) return { ...left, ...right };
  return typeof left === 'string' && typeof right === 'string' ? left + right : giveUp();
}

function contains(whole: unknown, part: unknown): boolean {
  if (typeOf(whole) !== typeOf(part)) giveUp();
  if (Array.isArray(part))
    return part.every((wanted) => itemsOf(whole).some((item) => typeOf(item) === typeOf(wanted) && contains(item, wanted)));
  return typeof part === 'string' ? string(whole).includes(known(part)) : isRecord(part) ? giveUp() : order(whole, part) === 0;
}

export const identity: Query = (input) => [input];
const plain =
  (apply: (input: unknown) => unknown): Builtin =>
  (input, args) => [args.length === 0 ? apply(input) : giveUp()];
const withValues =
  (count: number, apply: (input: unknown, values: unknown[], scope: JqScope) => unknown): Builtin =>
  (input, args, scope) => {
    const values = args.flatMap((arg) => arg(input, scope));
    return [args.length === count && values.length === count ? apply(input, values, scope) : giveUp()];
  };
const onStrings = (apply: (text: string, argument: string, scope: JqScope) => unknown): Builtin =>
  withValues(1, (input, [argument], scope) => apply(string(input), string(argument), scope));
const substitute = (flags: string): Builtin =>
  withValues(2, (input, [pattern, replacement], { spend }) =>
    string(input).replace(regexFor(string(pattern), string(input), spend, flags), () => string(replacement)),
  );
const quantifier =
  (method: 'some' | 'every'): Builtin =>
  (input, args, scope) => {
    const items = args.length === 2 ? args[0]!(input, scope) : itemsOf(input);
    return [items.flatMap((item) => (args.at(-1) ?? identity)(item, scope))[method](isTrue)];
  };
/** Sorts by a key, and passes on the runs of items whose keys are equal. */
const grouped =
  (apply: (groups: unknown[][]) => unknown): Builtin =>
  (input, [keyOf = identity], scope) => {
    const keyed = itemsOf(input).map((item) => ({ item, key: keyOf(item, scope) }));
    const groups: unknown[][] = [];
    keyed.sort((a, b) => order(a.key, b.key));
    for (const [index, { item, key }] of keyed.entries()) {
      if (index === 0 || order(keyed[index - 1]!.key, key) !== 0) groups.push([]);
      groups.at(-1)!.push(item);
    }
    return [apply(groups)];
  };
const end =
  (index: 0 | -1): Builtin =>
  (input, [generator], scope) =>
    generator ? generator(input, scope).slice(index, index + 1 || undefined) : [itemsOf(input).at(index) ?? null];

const keysOf = (input: unknown): unknown[] => (Array.isArray(input) ? [...input.keys()] : isRecord(input) ? Object.keys(input) : giveUp());
const joined = (input: unknown, separator: string): string =>
  itemsOf(input)
    .map((item) => asText(item ?? ''))
    .join(separator);
const sorted = grouped((groups) => groups.flat());
const unique = grouped((groups) => groups.map(([item]) => item));

export const BUILTINS: Readonly<Record<string, Builtin>> = {
  true: () => [true],
  false: () => [false],
  null: () => [null],
  empty: () => [],
  not: plain((input) => !isTrue(input)),
  type: plain((input) => typeOf(input)),
  values: (input) => (known(input) === null ? [] : [input]),
  select: (input, [condition = giveUp()], scope) =>
    condition(input, scope)
      .filter(isTrue)
      .map(() => input),
  map: (input, [query = giveUp()], scope) => [itemsOf(input).flatMap((item) => query(item, scope))],
  any: quantifier('some'),
  all: quantifier('every'),
  first: end(0),
  last: end(-1),
  has: withValues(1, (input, [key], { field }) => known(field(input, string(key))) !== null || hasNull(input, string(key), field)),
  contains: withValues(1, (input, [part]) => contains(input, part)),
  index: withValues(1, (input, [part]) => {
    if (Array.isArray(part)) giveUp();
    const index = Array.isArray(input) ? input.findIndex((item) => order(item, part) === 0) : string(input).indexOf(string(part));
    return index < 0 ? null : index;
  }),
  length: plain((input) => (typeof input === 'string' ? string(input).length : itemsOf(input).length)),
  keys: plain((input) => keysOf(input).sort(order)),
  keys_unsorted: plain(keysOf),
  to_entries: plain((input) => keysOf(input).map((key) => ({ key, value: (input as Record<string, unknown>)[String(key)] }))),
  sort: sorted,
  sort_by: sorted,
  unique,
  unique_by: unique,
  group_by: grouped((groups) => groups),
  min: grouped((groups) => groups[0]?.[0] ?? null),
  max: grouped((groups) => groups.at(-1)?.[0] ?? null),
  reverse: plain((input) => (typeof input === 'string' ? giveUp() : itemsOf(input).reverse())),
  flatten: plain((input) => itemsOf(input).flat(100)),
  add: plain((input) => itemsOf(input).reduce((sum, item) => operate(sum, '+', item), null)),
  join: withValues(1, (input, [separator]) => joined(input, string(separator))),
  '@tsv': plain((input) => joined(input, '\t')),
  '@csv': plain((input) =>
    itemsOf(input)
      .map((item) => JSON.stringify(item ?? undefined))
      .join(),
  ),
  '@base64': plain((input) => encodeBase64(asText(input))),
  IN: (input, [source = giveUp(), more], scope) => [more ? giveUp() : source(input, scope).some((item) => order(item, input) === 0)],
  tostring: plain(asText),
  tonumber: plain((input) => (/^-?\d+$/.test(asText(input)) ? Number(input) : giveUp())),
  ascii_downcase: plain((input) => string(input).replaceAll(/[A-Z]/g, (letter) => letter.toLowerCase())),
  downcase: plain((input) => string(input).toLowerCase()),
  startswith: onStrings((text, part) => text.startsWith(part)),
  endswith: onStrings((text, part) => text.endsWith(part)),
  ltrimstr: onStrings((text, part) => (text.startsWith(part) ? text.slice(part.length) : text)),
  rtrimstr: onStrings((text, part) => (text.endsWith(part) ? text.slice(0, text.length - part.length) : text)),
  split: onStrings((text, separator) => (text === '' ? [] : text.split(separator))),
  test: (input, args, scope) =>
    withValues(args.length, (text, [pattern, flags = '']) => {
      const given = /^i?$/.test(string(flags)) ? string(flags) : giveUp();
      return regexFor(string(pattern), string(text), scope.spend, given).test(string(text));
    })(input, args, scope),
  sub: substitute(''),
  gsub: substitute('g'),
};
