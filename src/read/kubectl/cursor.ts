import { fieldOf, isRecord, type Json } from '../../model/values.js';
import { type Place, token } from '../../model/place.js';
import { identified } from '../../model/wording.js';
import { evidence, type Remarks } from '../join/remarks.js';

/** A mapping of a dump with its position. Places are computed on demand, because a dump has hundreds of thousands of mappings. */
export interface Cursor {
  readonly value: Json;
  readonly parent: Cursor | undefined;
  /** The key in the parent, and the index if that key holds a list, or else -1. */
  readonly key: string;
  readonly index: number;
  readonly base: Base;
}

/** The document that contains a mapping. */
export interface Base {
  readonly file: string;
  readonly pointer: string;
  /** The document is embedded in a scalar, like YAML in a ConfigMap. All of its fields are located at that scalar. */
  readonly embedded?: true;
  readonly remarks: Remarks;
}

/** The cursor of a whole document. */
export const cursorOf = (value: Json, base: Base): Cursor => ({ value, parent: undefined, key: '', index: -1, base });

/** The JSON Pointer of a mapping, or of something below it. */
export function pointerOf(cursor: Cursor, below?: string): string {
  if (cursor.base.embedded) return cursor.base.pointer;
  const own = cursor.parent ? `${pointerOf(cursor.parent)}/${stepOf(cursor)}` : cursor.base.pointer;
  return below === undefined ? own : `${own}/${below}`;
}

/** The JSON Pointer of a mapping relative to its parent: `spec`, `taints/0`. */
export const stepOf = ({ key, index }: Cursor): string => (index < 0 ? token(key) : `${token(key)}/${index}`);

export const placeAt = (cursor: Cursor, below?: string): Place => ({ file: cursor.base.file, pointer: pointerOf(cursor, below) });

/** The value of a string field. Undefined if it is absent, null or empty, or has another type, which is reported. */
export function text(cursor: Cursor, key: string): string | undefined {
  const value = fieldOf(cursor.value, key);
  if (typeof value === 'string') return value === '' ? undefined : value;
  return value === undefined ? undefined : reportInvalidValue(cursor, key, value, 'text');
}

export function integer(cursor: Cursor, key: string): number | undefined {
  const value = fieldOf(cursor.value, key);
  if (typeof value === 'number' && Number.isInteger(value)) return value;
  return value === undefined ? undefined : reportInvalidValue(cursor, key, value, 'a whole number');
}

export function flag(cursor: Cursor, key: string): boolean | undefined {
  const value = fieldOf(cursor.value, key);
  if (typeof value === 'boolean') return value;
  // kubectl reads the booleans of YAML 1.1.
  if (typeof value === 'string' && /^(?:y|yes|on|n|no|off)$/i.test(value)) return /^(?:y|on)/i.test(value);
  return value === undefined ? undefined : reportInvalidValue(cursor, key, value, 'true or false');
}

export function child(cursor: Cursor, key: string): Cursor | undefined {
  const value = fieldOf(cursor.value, key);
  if (isRecord(value)) return { value, parent: cursor, key, index: -1, base: cursor.base };
  return value === undefined ? undefined : reportInvalidValue(cursor, key, value, 'a mapping');
}

/** The items of a list field. Empty if it is absent or null. */
export function list(cursor: Cursor, key: string): readonly unknown[] {
  const value = fieldOf(cursor.value, key);
  if (Array.isArray(value)) return value;
  return value === undefined ? [] : (reportInvalidValue(cursor, key, value, 'a list') ?? []);
}

/** The mappings of a list; anything else in it is reported. */
export function children(cursor: Cursor, key: string): Cursor[] {
  const result: Cursor[] = [];
  list(cursor, key).forEach((value, index) => {
    if (isRecord(value)) result.push({ value, parent: cursor, key, index, base: cursor.base });
    else if (value !== null) reportMismatch(cursor, key, `${token(key)}/${index}`, value, 'a mapping');
  });
  return result;
}

/** Cursors for the mappings of a list that pass the test. Items that are no mappings are reported. */
export function childrenWhere(cursor: Cursor, key: string, passes: (value: Json) => boolean): { child: Cursor; index: number }[] {
  const passed: { child: Cursor; index: number }[] = [];
  const values = list(cursor, key);
  for (let index = 0; index < values.length; index++) {
    const value = values[index];
    if (!isRecord(value)) {
      if (value !== null) reportMismatch(cursor, key, `${token(key)}/${index}`, value, 'a mapping');
    } else if (passes(value)) passed.push({ child: { value, parent: cursor, key, index, base: cursor.base }, index });
  }
  return passed;
}

/** The strings in a list field. Other items are reported. */
export function texts(cursor: Cursor, key: string): string[] {
  return list(cursor, key).filter(
    (value, index): value is string =>
      typeof value === 'string' || reportMismatch(cursor, key, `${token(key)}/${index}`, value, 'text') !== undefined,
  );
}

/** A map of strings, such as labels. It is copied only to leave out values of other types, which are reported. */
export function strings(cursor: Cursor, key: string): Record<string, string> | undefined {
  const value = child(cursor, key)?.value;
  if (!value) return undefined;
  let plain = true;
  for (const name in value) if (typeof value[name] !== 'string') plain = false;
  if (plain) return value as Record<string, string>;
  const below = child(cursor, key)!;
  const entries = Object.entries(value).filter(
    ([name, entry]) => typeof entry === 'string' || (entry !== null && reportInvalidValue(below, name, entry, 'text') !== undefined),
  );
  return Object.fromEntries(entries) as Record<string, string>;
}

/** The value of an enumerated field. Any other value is reported. */
export function word<T extends string>(cursor: Cursor, key: string, words: readonly T[]): T | undefined {
  const value = text(cursor, key);
  if (value === undefined || words.includes(value as T)) return value as T | undefined;
  return reportInvalidValue(cursor, key, value, `one of ${words.join(', ')}`);
}

/** Reports a value of the wrong type. The field is then treated as unknown. */
export const reportInvalidValue = (cursor: Cursor, key: string, value: unknown, expected: string): undefined =>
  reportMismatch(cursor, key, token(key), value, expected);

/** `below` is the pointer of the value relative to the cursor: `key`, or an item of the list under it. */
function reportMismatch(cursor: Cursor, key: string, below: string, value: unknown, expected: string): undefined {
  const path = fieldPath(cursor, key);
  const shown =
    typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean'
      ? JSON.stringify(value).slice(0, 60)
      : Array.isArray(value)
        ? 'a list'
        : 'a mapping';
  cursor.base.remarks.add({
    rule: 'input/schema',
    severity: 'warning',
    key: `${path} ${expected}`,
    message: identified(`${path} should be ${expected}, not ${shown}: treated as unknown`, 'wrong-field-type', path, expected, shown),
    evidence: [evidence(placeAt(cursor, below), `expected ${expected}`)],
  });
  return undefined;
}

/** The dotted path of a field, without list indices: `status.nodeInfo.kubeletVersion`. */
function fieldPath(cursor: Cursor, key: string): string {
  const steps: string[] = [key];
  for (let at: Cursor | undefined = cursor; at?.parent; at = at.parent) steps.unshift(stepOf(at));
  return steps
    .join('/')
    .split('/')
    .filter((step) => !/^\d+$/.test(step) && step !== 'items')
    .map((step) => step.replaceAll('~1', '/').replaceAll('~0', '~'))
    .join('.');
}
