/** Tolerant access to the fields of an object. What has the wrong type is skipped: the readers of each kind report it. */
import { memoizeRecent } from '../../../model/memoize.js';
import { isRecord, type Json } from '../../../model/values.js';

/** A mapping and its JSON Pointer below the object. */
export interface Field {
  readonly value: Json;
  readonly pointer: string;
}

const keysOf = memoizeRecent((path) => path.split('.'));

/** The mappings at a dotted path. A list on the way contributes each of its items. */
export function fieldsAt(parent: Field, path: string): Field[] {
  const found: Field[] = [];
  descend(parent.value, parent.pointer, keysOf(path), 0, found);
  return found;
}

function descend(value: unknown, pointer: string, keys: readonly string[], depth: number, found: Field[]): void {
  if (!isRecord(value)) return;
  const key = keys[depth];
  if (key === undefined) return void found.push({ value, pointer });
  const below = value[key];
  if (Array.isArray(below))
    for (const [index, item] of below.entries()) descend(item, `${pointer}/${key}/${index}`, keys, depth + 1, found);
  else if (below !== undefined) descend(below, `${pointer}/${key}`, keys, depth + 1, found);
}

export const fieldAt = (parent: Field, path: string): Field | undefined => fieldsAt(parent, path)[0];

export function textOf(field: Field | undefined, key: string): string | undefined {
  const value = field?.value[key];
  return typeof value === 'string' && value !== '' ? value : undefined;
}

export function numberOf(field: Field | undefined, key: string): number | undefined {
  const value = field?.value[key];
  return Number.isInteger(value) ? (value as number) : undefined;
}

/** A port, which is a number or a name. */
export const portOf = (field: Field | undefined, key: string): number | string | undefined => numberOf(field, key) ?? textOf(field, key);

/** The strings of a list, with their pointers. */
export function textsOf(field: Field | undefined, key: string): { readonly text: string; readonly pointer: string }[] {
  const values = field?.value[key];
  if (!Array.isArray(values)) return [];
  return values.flatMap((text: unknown, index) => (typeof text === 'string' ? { text, pointer: `${field!.pointer}/${key}/${index}` } : []));
}
