/** Common Jinja and Ansible filters, and Python methods. Undefined stands for an unknown result. */
import { uniqueBy } from '../../../../model/collections.js';
import { isList, jsonOrUndefined, lookUp } from '../../../../model/values.js';
import { parseYaml } from '../../../../source/yaml/parse.js';
import { negate } from '../../text/evaluation.js';
import { lookup } from '../lookups.js';
import { jsonQuery } from './json-query.js';
import { applyTest, compare, compareVersions, keyOf } from './operators.js';
import { type Filters, join, ON_TEXT } from './text-filters.js';
import {
  candidatesOf,
  checkSize,
  containsUnknown,
  either,
  isMapping,
  isUnknown,
  isWhollyUnknown,
  isYes,
  itemsOf,
  lazyMapping,
  listOf,
  type Mapping,
  mappingOf,
  memberOf,
  Missing,
  numberOf,
  Selection,
  someOf,
  textOf,
  truthOf,
  wordSet,
} from './values.js';

const attributeOf = (value: unknown, path: unknown): unknown =>
  path === undefined ? value : textOf(path).split('.').reduce(memberOf, value);
const unique = (items: readonly unknown[]): unknown[] => uniqueBy(items, (item) => keyOf(item));

function select(items: readonly unknown[], wanted: boolean, [path, test = 'truthy', ...args]: readonly unknown[]): unknown {
  const results = items.map((item) => applyTest(textOf(test), attributeOf(item, path), args, {}));
  const kept = items.filter((_, index) => results[index] !== !wanted);
  return results.includes(undefined) ? someOf(kept, [args, attributeOf(items[results.indexOf(undefined)], path)]) : kept;
}

function filterByMembership(items: readonly unknown[], others: unknown, wanted: boolean): unknown[] {
  const keys = new Set(itemsOf(others).map(keyOf));
  return unique(items).filter((item) => keys.has(keyOf(item)) === wanted);
}

function combine(mappings: readonly Mapping[], recursive: boolean): Mapping {
  return lazyMapping(mappings.flatMap(Object.keys), (key) => {
    const values = mappings.filter((mapping) => Object.hasOwn(mapping, key)).map((mapping) => mapping[key]);
    return recursive && values.every(isMapping) ? combine(values, true) : values.at(-1);
  });
}

/** Undefined unless the text is one valid document. */
export function fromYaml(text: string): unknown {
  const { documents, problems } = parseYaml('', text);
  return problems.length === 0 && documents.length === 1 ? documents[0] : undefined;
}

/** These need every item to be known. */
const ON_KNOWN_ITEMS: Filters<readonly unknown[]> = {
  unique,
  union: (items, [others]) => unique(items.concat(itemsOf(others))),
  intersect: (items, [others]) => filterByMembership(items, others, true),
  difference: (items, [others]) => filterByMembership(items, others, false),
  symmetric_difference: (items, [others]) => [
    ...filterByMembership(items, others, false),
    ...filterByMembership(itemsOf(others), items, false),
  ],
  version_sort: (items) => items.toSorted(compareVersions),
  min: (items) => items.toSorted(compare)[0],
  max: (items) => items.toSorted(compare).at(-1),
  index: (items, [item]) => items.indexOf(item),
  flatten: (items, [depth], { levels }) => items.flat(numberOf(depth ?? levels ?? Infinity) as 1),
  sort: (items, [descending], { attribute, reverse }) =>
    items.toSorted((a, b) => compare(attributeOf(a, attribute), attributeOf(b, attribute)) * (descending || reverse ? -1 : 1)),
};

const ON_ITEMS: Filters<readonly unknown[]> = {
  list: (items) => items,
  length: (items) => items.length,
  first: (items) => memberOf(items, 0),
  last: (items) => memberOf(items, -1),
  zip: (items, others) =>
    items
      .slice(0, Math.min(...others.map((other) => itemsOf(other).length)))
      .map((item, index) => [item, ...others.map((other) => memberOf(other, index))]),
  product: (items, others) => lookup('nested', [items, ...others]),
  subelements: (items, [key]) => lookup('subelements', [items, key]),
  shuffle: (items) => someOf(items, undefined),
  reverse: (items) => items.toReversed(),
  join: (items, [separator]) => join(items, textOf(separator)),
  batch: (items, [size]) => items.flatMap((_, index) => (index % numberOf(size) === 0 ? [items.slice(index, index + numberOf(size))] : [])),
  select: (items, args) => select(items, true, [undefined, ...args]),
  reject: (items, args) => select(items, false, [undefined, ...args]),
  selectattr: (items, args) => select(items, true, args),
  rejectattr: (items, args) => select(items, false, args),
  items2dict: (items, _, { key_name: key = 'key', value_name: value = 'value' }) =>
    Object.fromEntries(items.map((item) => [textOf(memberOf(item, key)), memberOf(item, value)])),
  map(items, [filter, ...args], options) {
    let size = 0;
    const mapped = items.map((item) => {
      const result = filter === undefined ? attributeOf(item, options['attribute']) : applyFilter(textOf(filter), item, args, options);
      if (typeof result === 'string' || isList(result)) checkSize((size += result.length));
      return result;
    });
    return mapped.includes(undefined) ? undefined : mapped;
  },
};

const ON_KNOWN: Filters<unknown> = {
  bool: isYes,
  int: (value) => (value === true ? 1 : Math.trunc(numberOf(value)) || 0),
  float: (value) => numberOf(value) || 0,
  abs: (value) => Math.abs(numberOf(value)),
  round: (value, [digits, method]) =>
    digits ? undefined : Math[method === 'ceil' || method === 'floor' ? method : 'round'](numberOf(value)),
  items: (value) => Object.entries(mappingOf(value)),
  dictsort: (value, args) => (args.length > 0 ? undefined : Object.entries(mappingOf(value)).sort(([a], [b]) => compare(a, b))),
  values: (value) => Object.values(mappingOf(value)),
  dict2items: (mapping, _, { key_name: keyName = 'key', value_name: valueName = 'value' }) =>
    Object.entries(mappingOf(mapping)).map(([key, value]) => ({ [textOf(keyName)]: key, [textOf(valueName)]: value })),
};

const ON_ANY: Filters<unknown> = {
  default: (value, [fallback = '', orFalse], { boolean }) =>
    value instanceof Missing || ((orFalse || boolean) && truthOf(value) === false) ? fallback : value,
  json_query: (value, [query]) => (isUnknown(query) ? undefined : jsonQuery(value, query)),
  from_yaml: (value) => (isWhollyUnknown(value) ? undefined : fromYaml(textOf(value))),
  from_json: (value) => jsonOrUndefined(textOf(value)),
  mandatory: (value) => value,
  string: textOf,
  quote: (value) => quote(textOf(value)),
  ternary: (value, [yes, no]) => (isUnknown(value) ? either(yes, no, value) : truthOf(value) ? yes : no),
  extract: (key, [container, path]) => [key, ...listOf(path)].reduce(memberOf, container),
  get: (value, [key, fallback = null]) => applyFilter('default', memberOf(value, key), [fallback], {}),
  combine(value, others, { recursive }) {
    const mappings = [value, ...others].flat();
    return mappings.every(isMapping) ? combine(mappings, recursive === true) : undefined;
  },
};

const ALIASES: Readonly<Record<string, string>> = { d: 'default', count: 'length', keys: 'list', strip: 'trim', to_json: 'string' };

/** Whether a filter expects a list as its operand (position 0) or as an argument. `length`, `index` and `reverse` are also used on strings. */
export const takesList = (name: string, position: number): boolean =>
  position === 0
    ? !/^(?:length|index|reverse)$/.test(name) && (lookUp(ON_ITEMS, name) ?? lookUp(ON_KNOWN_ITEMS, name)) !== undefined
    : /^(?:union|intersect|(?:symmetric_)?difference|zip|product)$/.test(name);

/** Quotes a shell word. Unknown values in it stay unknown values. */
export const quote = (word: string): string => (/^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", `'"'"'`)}'`);

/** Filters whose result for a part of a list is a part of their result for the whole list. */
const KEEPS_CANDIDATES = wordSet(
  'list sort unique reverse shuffle map flatten select reject selectattr rejectattr union intersect difference',
);

/** Undefined unless a list is filtered, and either it or the criterion is known only at run time. */
function selected(name: string, value: unknown, args: readonly unknown[], options: Mapping): unknown {
  const items = candidatesOf(value);
  // A list that is joined by these is a host pattern.
  if (name === 'join' && value instanceof Selection && /^[,:]$/.test(textOf(args[0]))) return value;
  if (!items || !KEEPS_CANDIDATES.has(name)) return undefined;
  if (/^(?:difference|intersect)$/.test(name) && containsUnknown(args)) return someOf(items, args);
  if (!(value instanceof Selection) && !(name === 'union' && args[0] instanceof Selection))
    return /^(?:select|reject)/.test(name) && args.some(isUnknown) ? ON_ITEMS[name]!(items, args, options) : undefined;
  const result = candidatesOf(applyFilter(name, items, name === 'union' ? [candidatesOf(args[0]) ?? args[0]] : args, options));
  return result && someOf(result, [value instanceof Selection ? value : args]);
}

export function applyFilter(written: string, value: unknown, args: readonly unknown[], options: Mapping): unknown {
  if (written.startsWith('is not ')) return negate(applyTest(written.slice(7), value, args, options));
  if (written.startsWith('is ')) return applyTest(written.slice(3), value, args, options);
  const name = lookUp(ALIASES, written) ?? written;
  if (lookUp(ON_ANY, name)) return ON_ANY[name]!(value, args, options);
  const selection = selected(name, value, args, options);
  if (selection) return selection;
  if (isUnknown(value) || args.some(isUnknown)) return undefined;
  if (lookUp(ON_TEXT, name)) return args.some(isList) ? undefined : ON_TEXT[name]!(textOf(value), args.map(textOf), options);
  if (lookUp(ON_KNOWN_ITEMS, name))
    return containsUnknown([itemsOf(value), args]) ? undefined : ON_KNOWN_ITEMS[name]!(itemsOf(value), args, options);
  return lookUp(ON_ITEMS, name)?.(itemsOf(value), args, options) ?? lookUp(ON_KNOWN, name)?.(value, args, options);
}
