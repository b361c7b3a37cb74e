/** Adds positions to the accessors of model/values.ts, and reports values of the wrong type. An absent cursor has no fields. */
import { isRecord, type Json, pathKeys, stringOf } from './values.js';
import { type Place, token, type Origin } from './place.js';
import { identified } from './wording.js';
import { evidence, type Remarks } from './remarks.js';
import { memoize } from './memoize.js';

/** A mapping of a dump with its position. Places are computed on demand, because a dump has hundreds of thousands of mappings. */
export interface Cursor {
  readonly value: Json;
  readonly parent: Cursor | undefined;
  /** The key in the parent, and the index if that key holds a list, or else -1. */
  readonly key: string;
  readonly index: number;
  readonly base: CursorDocument;
}

/** The document that contains a mapping. */
export interface CursorDocument {
  readonly file: string;
  readonly pointer: string;
  /** The document is embedded in a scalar, like YAML in a ConfigMap. All of its fields are located at that scalar. */
  readonly embedded?: true;
  readonly remarks: Pick<Remarks, 'add'>;
}

export const cursorOf = (value: Json, base: CursorDocument): Cursor => ({ value, parent: undefined, key: '', index: -1, base });

const UNREPORTED_DOCUMENT: CursorDocument = { file: '', pointer: '', remarks: { add: () => undefined } };

/** A cursor that reports nothing, for an object whose errors another reader reports. Its pointers are relative to the object. */
export const quietCursor = (value: Json): Cursor => cursorOf(value, UNREPORTED_DOCUMENT);

export function pointerOf(cursor: Cursor, below?: string): string {
  if (cursor.base.embedded) return cursor.base.pointer;
  const own = cursor.parent ? `${pointerOf(cursor.parent)}/${stepOf(cursor)}` : cursor.base.pointer;
  return below === undefined ? own : `${own}/${below}`;
}

/** The JSON Pointer of a mapping relative to its parent: `spec`, `taints/0`. */
export const stepOf = ({ key, index }: Cursor): string => (index < 0 ? token(key) : `${token(key)}/${index}`);

export const placeAt = (cursor: Cursor, below?: string): Place => ({ file: cursor.base.file, pointer: pointerOf(cursor, below) });

/** The origin of a model object that is read from a mapping. `fields` locates its fields. */
export const originOf = (cursor: Cursor, fields: NonNullable<Origin['fields']>): Origin => ({
  file: cursor.base.file,
  pointer: pointerOf(cursor),
  fields,
});

/** Reads a field without the checks of `fieldOf`, for speed: the value is a mapping, and keys are constants or its own. */
const field = (cursor: Cursor | undefined, key: string): unknown => cursor?.value[key] ?? undefined;

/** The value of a string field. Undefined if it is absent, null or empty, or has another type, which is reported. */
export function text(cursor: Cursor | undefined, key: string): string | undefined {
  const value = field(cursor, key);
  if (typeof value === 'string') return value === '' ? undefined : value;
  return reportInvalidValue(cursor, key, value, 'text');
}

export function integer(cursor: Cursor | undefined, key: string): number | undefined {
  const value = field(cursor, key);
  return typeof value === 'number' && Number.isInteger(value) ? value : reportInvalidValue(cursor, key, value, 'a whole number');
}

/** A field of the API's type IntOrString, such as a port. Other types are not reported. */
export function intOrString(cursor: Cursor | undefined, key: string): number | string | undefined {
  const value = field(cursor, key);
  return typeof value === 'number' ? value : stringOf(value) || undefined;
}

export function flag(cursor: Cursor | undefined, key: string): boolean | undefined {
  const value = field(cursor, key);
  if (typeof value === 'boolean') return value;
  // kubectl reads the booleans of YAML 1.1.
  if (typeof value === 'string' && /^(?:y|yes|on|n|no|off)$/i.test(value)) return /^(?:y|on)/i.test(value);
  return reportInvalidValue(cursor, key, value, 'true or false');
}

export function child(parent: Cursor | undefined, key: string): Cursor | undefined {
  const value = field(parent, key);
  return isRecord(value) ? { value, parent, key, index: -1, base: parent!.base } : reportInvalidValue(parent, key, value, 'a mapping');
}

export const childAt = (parent: Cursor | undefined, path: string): Cursor | undefined => pathKeys(path).reduce(child, parent);

/** The items of a list field. Empty if it is absent or null. */
export function list(cursor: Cursor | undefined, key: string): readonly unknown[] {
  const value = field(cursor, key);
  return Array.isArray(value) ? value : (reportInvalidValue(cursor, key, value, 'a list') ?? []);
}

/** The mappings of a list, or those of them that pass a test. Anything else in the list is reported. */
export function children(parent: Cursor | undefined, key: string, passes?: (value: Json) => boolean): Cursor[] {
  const found: Cursor[] = [];
  const values = list(parent, key);
  for (let index = 0; index < values.length; index++) {
    const value = values[index];
    if (!isRecord(value)) {
      if (value !== null) reportMismatch(parent!, key, `${token(key)}/${index}`, value, 'a mapping');
    } else if (!passes || passes(value)) found.push({ value, parent, key, index, base: parent!.base });
  }
  return found;
}

/** All mappings at a path. As in `valuesAt`, a list contributes each of its items. */
export function childrenAt(parent: Cursor | undefined, path: string): Cursor[] {
  const found: Cursor[] = [];
  collectChildren(parent, pathKeys(path), 0, found);
  return found;
}

function collectChildren(cursor: Cursor | undefined, keys: readonly string[], depth: number, found: Cursor[]): void {
  if (!cursor) return;
  const key = keys[depth];
  if (key === undefined) found.push(cursor);
  else if (Array.isArray(cursor.value[key])) for (const item of children(cursor, key)) collectChildren(item, keys, depth + 1, found);
  else collectChildren(child(cursor, key), keys, depth + 1, found);
}

/** The strings in a list field. Other items are reported. */
export function texts(cursor: Cursor | undefined, key: string): string[] {
  return list(cursor, key).filter(
    (value, index): value is string =>
      typeof value === 'string' || reportMismatch(cursor!, key, `${token(key)}/${index}`, value, 'text') !== undefined,
  );
}

/** The strings in a list field, with their pointers. Other items are skipped. */
export const locatedTexts = (cursor: Cursor | undefined, key: string): { readonly value: string; readonly pointer: string }[] =>
  list(cursor, key).flatMap((value, index) => (typeof value === 'string' ? { value, pointer: pointerOf(cursor!, `${key}/${index}`) } : []));

/** A map of strings, such as labels. It is copied only to leave out values of other types, which are reported. */
export function strings(cursor: Cursor | undefined, key: string): Record<string, string> | undefined {
  const below = child(cursor, key);
  if (!below) return undefined;
  const { value } = below;
  let hasOnlyStrings = true;
  for (const name in value) if (typeof value[name] !== 'string') hasOnlyStrings = false;
  if (hasOnlyStrings) return value as Record<string, string>;
  const entries = Object.entries(value).filter(([name, entry]) => entry === '' || text(below, name) !== undefined);
  return Object.fromEntries(entries) as Record<string, string>;
}

/** The value of an enumerated field. Any other value is reported. */
export function word<T extends string>(cursor: Cursor | undefined, key: string, words: readonly T[]): T | undefined {
  const value = text(cursor, key);
  if (value === undefined || words.includes(value as T)) return value as T | undefined;
  return reportInvalidValue(cursor, key, value, `one of ${words.join(', ')}`);
}

/** Reports a value of the wrong type, unless it is absent. The field is then treated as unknown. */
export const reportInvalidValue = (cursor: Cursor | undefined, key: string, value: unknown, expected: string): undefined =>
  value === undefined || !cursor ? undefined : reportMismatch(cursor, key, token(key), value, expected);

/** The invalid fields of a document that were reported already, since several readers may read the same field. */
const reportedFields = memoize((_: CursorDocument) => new Set<string>());

/** Reports a value of the wrong type. `below` is its pointer relative to the cursor: `key`, or an item of that list. */
function reportMismatch(cursor: Cursor, key: string, below: string, value: unknown, expected: string): undefined {
  if (cursor.base === UNREPORTED_DOCUMENT) return undefined;
  const [path, place, reported] = [fieldPath(cursor, key), placeAt(cursor, below), reportedFields(cursor.base)];
  if (reported.has(`${place.pointer} ${path}`)) return undefined;
  reported.add(`${place.pointer} ${path}`);
  const shown =
    typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean'
      ? JSON.stringify(value).slice(0, 60)
      : Array.isArray(value)
        ? 'a list'
        : 'a mapping';
  // The released fingerprint calls null a mapping.
  const actual = value === null ? 'null' : shown;
  cursor.base.remarks.add({
    rule: 'input/schema',
    severity: 'warning',
    key: `${path} ${expected}`,
    doubt: {},
    message: identified(`${path} should be ${expected}, not ${actual}: treated as unknown`, 'wrong-field-type', path, expected, shown),
    evidence: [evidence(place, `expected ${expected}`)],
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
