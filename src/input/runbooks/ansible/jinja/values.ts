/** Jinja values: plain data, undefined variables, and strings that contain values known only at run time. */
import { isList, lookUp } from '../../../../model/values.js';
import { hasUnknown, replaceUnknown, unknownNames, unknownValue } from '../../../../source/shell.js';
import { LIMITS } from '../../context.js';

export type Mapping = Readonly<Record<string, unknown>>;

/** An undefined variable or attribute. Using it gives an unknown value, because the user may define it when running the playbook. */
export class Missing {
  readonly name: string;

  constructor(name: string) {
    this.name = name;
  }
}

/** A mapping whose keys cannot be listed, such as the facts of a host. */
export class OpenMapping {
  readonly name: string;
  readonly get: (key: string) => unknown;

  constructor(name: string, get: (key: string) => unknown) {
    this.name = name;
    this.get = get;
  }
}

/** A list that is known to have only items of `candidates`, in their order. It is an unknown value wherever that does not help. */
export class Selection {
  readonly name: string;
  readonly candidates: readonly unknown[];

  constructor(name: string, candidates: readonly unknown[]) {
    this.name = name;
    this.candidates = candidates;
  }
}

const isOpaque = (value: unknown): value is Missing | OpenMapping | Selection =>
  value instanceof Missing || value instanceof OpenMapping || value instanceof Selection;
export const isMapping = (value: unknown): value is Mapping =>
  typeof value === 'object' && value !== null && !isList(value) && !isOpaque(value);
export const isUnknown = (value: unknown): boolean => isOpaque(value) || (typeof value === 'string' && hasUnknown(value));
export const isWhollyUnknown = (value: unknown): boolean => isUnknown(value) && replaceUnknown(textOf(value), () => '') === '';
export const containsUnknown = (value: unknown): boolean => hasUnknown(textOf(value));
export const numberOf = (value: unknown): number => Number(textOf(value));
export const mappingOf = (value: unknown): Mapping => (isMapping(value) ? value : {});
export const listOf = (value: unknown): readonly unknown[] => (isList(value) ? value : value == null ? [] : [value]);
export const wordSet = (words: string): ReadonlySet<string> => new Set(words.trim().split(/\s+/));

/** A mapping whose other keys have unknown values. */
export const partlyKnown = (name: string, known: Mapping): OpenMapping =>
  new OpenMapping(name, (key) => lookUp(known, key) ?? unknownValue(name));

/** The items of a list or of a comma-separated string. */
export const namesOf = (value: unknown): string[] =>
  listOf(value)
    .flatMap((item) => textOf(item).split(','))
    .flatMap((name) => name.trim() || []);

/** An unknown value, named after the first unknown part of `cause`. */
export const unknownFrom = (cause: unknown): string => unknownValue(unknownNames(textOf(cause))[0] ?? 'expression');

/** What a `for` loop iterates over. */
export const itemsOf = (value: unknown): readonly unknown[] =>
  isMapping(value) ? Object.keys(value) : typeof value === 'string' ? value.split('') : listOf(value);

/** Throws a RangeError, which refuses the playbook, before a value becomes too large. */
export function checkSize(size: number): void {
  if (size > LIMITS.characters) throw new RangeError('value too large');
}

export function textOf(value: unknown): string {
  if (isOpaque(value)) return unknownValue(value.name);
  if (typeof value === 'boolean') return value ? 'True' : 'False';
  if (typeof value !== 'object' || value === null) return String(value ?? '');
  let size = 0;
  return JSON.stringify(value, (key, item: unknown) => {
    size += 4 + key.length + (typeof item === 'string' ? item.length : 0);
    checkSize(size);
    return isOpaque(item) ? textOf(item) : item;
  });
}

/** Python's truth value; undefined if it is unknown. */
export function truthOf(value: unknown): boolean | undefined {
  if (isUnknown(value)) return undefined;
  return typeof value === 'object' ? itemsOf(value).length > 0 : Boolean(value);
}

/** Ansible's conversion of options and of the `bool` filter. */
export const isYes = (value: unknown): boolean => /^(?:true|yes|on|1)$/i.test(textOf(value));

export function memberOf(value: unknown, key: unknown): unknown {
  if (value instanceof Missing) return value;
  if (isUnknown(key)) return unknownFrom(key);
  const name = textOf(key);
  if (value instanceof OpenMapping) return value.get(name);
  if (isUnknown(value)) return unknownFrom(value);
  const member = isMapping(value) ? lookUp(value, name) : /^-?\d+$/.test(name) ? itemsOf(value).at(Number(name)) : undefined;
  return member === undefined ? new Missing(name) : member;
}

/** A mapping whose values are computed on first use. */
export function lazyMapping(keys: Iterable<string>, compute: (key: string) => unknown): Mapping {
  const mapping = {};
  for (const key of keys) {
    let value: unknown;
    Object.defineProperty(mapping, key, { enumerable: true, configurable: true, get: () => (value ??= compute(key)) });
  }
  return mapping;
}

/** The items that a list may have; undefined for any other value. */
export const candidatesOf = (value: unknown): readonly unknown[] | undefined =>
  value instanceof Selection ? value.candidates : isList(value) ? value : undefined;

/** Some of `candidates`, named after the first unknown part of `cause`. */
export const someOf = (candidates: readonly unknown[], cause: unknown): Selection =>
  new Selection(unknownNames(textOf(cause))[0] ?? 'expression', candidates);

function hasAll(items: readonly unknown[], others: readonly unknown[]): boolean {
  const texts = new Set(items.map(textOf));
  return others.every((item) => texts.has(textOf(item)));
}

/** One of two values, depending on `cause`. Of two lists, the longer one gives the candidates if it has every item of the other. */
export function either(a: unknown, b: unknown, cause: unknown): unknown {
  if (typeof a === typeof b && !containsUnknown([a, b]) && textOf(a) === textOf(b)) return a;
  const [first, second] = [candidatesOf(a), candidatesOf(b)];
  const longer = first && second && (hasAll(first, second) ? first : hasAll(second, first) && second);
  return longer ? someOf(longer, cause) : unknownFrom(cause);
}
