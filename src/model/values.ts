/**
 * Reads parsed YAML or JSON of any shape. What is absent, null or of another type is undefined or empty, and is not reported: a `Cursor`
 * adds positions and reports. A path is keys joined with dots, and a key with dots stands in brackets: `spec.config[min.insync.replicas]`.
 */
import { memoizeRecent } from './memoize.js';

/** A parsed mapping, such as a Kubernetes object. */
export type Json = Readonly<Record<string, unknown>>;

export const isRecord = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

export const isList = (value: unknown): value is readonly unknown[] => Array.isArray(value);

/** The value if it is a mapping, otherwise an empty mapping. */
export const recordOf = (value: unknown): Json => (isRecord(value) ? value : {});

/** The mappings in a list; none if the value is not a list. */
export const recordsOf = (value: unknown): Json[] => (Array.isArray(value) ? value.filter(isRecord) : []);

/** The value if it is a string, otherwise the empty string. */
export const stringOf = (value: unknown): string => (typeof value === 'string' ? value : '');

/** Whether a value holds more than the zero values of Go, which mean the same as an absent field. */
export const hasContent = (value: unknown): boolean =>
  typeof value === 'object' && value !== null ? Object.values(value).some(hasContent) : Boolean(value);

/** The value of one key of a mapping. Inherited properties such as `constructor` are not keys. */
export const fieldOf = (parent: unknown, key: string): unknown =>
  isRecord(parent) && Object.hasOwn(parent, key) ? (parent[key] ?? undefined) : undefined;

/** Like `fieldOf` for a table of a known type, except that null stays null. */
export const lookUp = <T>(table: Readonly<Record<string, T>>, key: string): T | undefined =>
  Object.hasOwn(table, key) ? table[key] : undefined;

/** The value below a sequence of keys and list indices, such as the tokens of a JSON Pointer. */
export const valueAtKeys = (root: unknown, keys: readonly (string | number)[]): unknown =>
  keys.reduce((parent, key) => (isList(parent) && Object.hasOwn(parent, key) ? parent[Number(key)] : fieldOf(parent, String(key))), root);

/** The source has a few hundred constant paths. The limit bounds the memory for those from input. */
const MAX_CACHED_PATHS = 1000;

export const pathKeys = memoizeRecent((path): readonly string[] => path.match(/(?<=\[)[^\]]+|[^.[\]]+/g) ?? [], MAX_CACHED_PATHS);

export function valueAt(root: unknown, path: string): unknown {
  let value = root;
  for (const key of pathKeys(path)) value = fieldOf(value, key);
  return value ?? undefined;
}

/** A string that is not empty. */
export const textAt = (root: unknown, path: string): string | undefined => stringOf(valueAt(root, path)) || undefined;

/** A number. The string `"3"` is not one. */
export function numberAt(root: unknown, path: string): number | undefined {
  const value = valueAt(root, path);
  return typeof value === 'number' ? value : undefined;
}

export const recordAt = (root: unknown, path: string): Json => recordOf(valueAt(root, path));

export function listAt(root: unknown, path: string): readonly unknown[] {
  const value = valueAt(root, path);
  return Array.isArray(value) ? value : [];
}

export const textsAt = (root: unknown, path: string): string[] => listAt(root, path).filter((item) => typeof item === 'string');

/** All values at a path. A list on the way, or at its end, contributes each of its items. */
export function valuesAt(root: unknown, path: string): unknown[] {
  const found: unknown[] = [];
  collectValues(root, pathKeys(path), 0, found);
  return found;
}

function collectValues(value: unknown, keys: readonly string[], depth: number, found: unknown[]): void {
  if (depth === keys.length) return void found.push(value);
  const below = fieldOf(value, keys[depth]!);
  if (Array.isArray(below)) for (const item of below) collectValues(item, keys, depth + 1, found);
  else if (below !== undefined) collectValues(below, keys, depth + 1, found);
}

/** The first of `valuesAt` as text, if it is a scalar: for int-or-string fields and booleans, and where `""` differs from absent. */
export function scalarAt(root: unknown, path: string): string | undefined {
  const [value] = valuesAt(root, path);
  return value === undefined || typeof value === 'object' ? undefined : String(value);
}

/** A number that may be written as a string, as in the free-form settings of Kafka and Ceph. */
export function numericAt(root: unknown, path: string): number | undefined {
  const text = scalarAt(root, path)?.trim();
  return text && Number.isFinite(Number(text)) ? Number(text) : undefined;
}

export type Mutable<T> = { -readonly [K in keyof T]: T[K] };

export const jsonOrUndefined = (text: string): unknown => unlessThrows(() => JSON.parse(text));

/** The result of a parser or a system call, or undefined if that call throws. With `expected`, other errors pass through. */
export function unlessThrows<T>(call: () => T, expected?: Error | (new (...args: never[]) => Error)): T | undefined {
  try {
    return call();
  } catch (error) {
    if (!expected || (typeof expected === 'function' ? error instanceof expected : error === expected)) return undefined;
    throw error;
  }
}

/** Makes the fields that may be undefined optional. */
type DefinedFields<T> = { [K in keyof T as undefined extends T[K] ? never : K]: T[K] } & { [K in keyof T]?: Exclude<T[K], undefined> };

/** Leaves out the fields that are undefined, so that they stay unknown and override nothing. */
export function definedFields<const T extends object>(fields: T): DefinedFields<T> {
  const result: Partial<T> = {};
  for (const key in fields) if (fields[key] !== undefined) result[key] = fields[key];
  return result as DefinedFields<T>;
}

export function pick<T extends object, K extends keyof T>(object: T, keys: readonly K[]): DefinedFields<Partial<Pick<T, K>>> {
  return Object.fromEntries(keys.filter((key) => object[key] != null).map((key) => [key, object[key]])) as never;
}

export function omit<T extends object, K extends keyof T>(object: T, keys: readonly K[]): Omit<T, K> {
  return Object.fromEntries(Object.entries(object).filter(([key]) => !keys.includes(key as K))) as Omit<T, K>;
}

/** Whether two JSON values are equal. Key order is irrelevant, and so is a key whose value is undefined. */
export function isEqual(a: unknown, b: unknown): boolean {
  if (Object.is(a, b)) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false;
  for (const key in a) if (!isEqual((a as Json)[key], (b as Json)[key])) return false;
  for (const key in b) if (!Object.hasOwn(a, key) && (b as Json)[key] !== undefined) return false;
  return true;
}
