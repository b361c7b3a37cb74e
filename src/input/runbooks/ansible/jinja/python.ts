/** How Jinja and Python sort, flatten and round. */
import { compare } from './operators.js';
import { isUnknown, memberOf, numberOf, textOf } from './values.js';
import { isList } from '../../../../model/values.js';

export const attributeOf = (value: unknown, path: unknown): unknown =>
  path == null ? value : textOf(path).split('.').reduce(memberOf, value);

/** What Jinja compares of an item. Case is ignored by default. */
export function sortKey(item: unknown, caseSensitive: unknown, attribute: unknown): unknown {
  const key = attributeOf(item, attribute);
  return typeof key === 'string' && !caseSensitive ? key.toLowerCase() : key;
}

/** Undefined if a key is missing, as for a list of attributes. */
export function sort(items: readonly unknown[], [reverse, caseSensitive, attribute]: readonly unknown[]): unknown[] | undefined {
  const keyed = items.map((item) => ({ item, key: sortKey(item, caseSensitive, attribute) }));
  if (keyed.some(({ key }) => isUnknown(key))) return undefined;
  return keyed.sort((a, b) => compare(a.key, b.key) * (reverse ? -1 : 1)).map(({ item }) => item);
}

export function flatten(items: readonly unknown[], levels: number, skipsNulls: unknown): unknown[] {
  const kept = skipsNulls ? items.filter((item) => item !== null && item !== 'None' && item !== 'null') : items;
  return kept.flatMap((item) => (isList(item) && levels >= 1 ? flatten(item, levels - 1, skipsNulls) : [item]));
}

/** Undefined for what Python cannot convert. */
export function floatOf(value: unknown): number | undefined {
  if (typeof value === 'boolean' || typeof value === 'number') return Number(value);
  return /^[-+]?(?:\d+(?:\.\d*)?|\.\d+)(?:e[-+]?\d+)?$/i.test(textOf(value).trim()) ? numberOf(value) : undefined;
}

/** Python rounds a half to the even neighbour. */
export function round(value: number, method: unknown): number | undefined {
  if (method === 'ceil' || method === 'floor') return Math[method](value);
  if (method !== 'common') return undefined;
  return Math.abs(value % 1) === 0.5 ? 2 * Math.round(value / 2) : Math.round(value);
}
