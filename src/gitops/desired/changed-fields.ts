/** The fields in which two versions of an object differ, without their values. */
import { plural } from '../../model/list.js';
import { isEqual, isRecord, textAt } from '../../model/values.js';

/** Keys, and list items as `[name]` or `[index]`. */
export type FieldPath = readonly string[];

/** The fields of a mapping, or the items of a list of mappings, by their key in a path. */
export function childrenOf(value: unknown): Map<string, unknown> | undefined {
  if (isRecord(value)) return new Map(Object.entries(value));
  if (!Array.isArray(value) || !value.every(isRecord)) return undefined;
  const names = value.map((item) => textAt(item, 'name'));
  const isNamed = !names.includes(undefined) && new Set(names).size === names.length;
  return new Map(value.map((item, index) => [`[${isNamed ? names[index] : index}]`, item]));
}

/** Items with a name are paired by it, so an insertion changes only one. A list of scalars is one field. */
export function changedFields(before: unknown, after: unknown, path: FieldPath = []): FieldPath[] {
  if (isEqual(before ?? undefined, after ?? undefined)) return [];
  const [old, now] = [childrenOf(before), childrenOf(after)];
  const keys = new Set([...(now?.keys() ?? []), ...(old?.keys() ?? [])]);
  const fields = [...keys].flatMap((key) => changedFields(old?.get(key), now?.get(key), [...path, key]));
  return fields.length > 0 ? fields : [path];
}

export const fieldText = (path: FieldPath): string => path.join('.').replaceAll('.[', '[');

/** A long path is cut after this many keys, or fewer below a container. */
const SHOWN_KEYS = 3;

/** Short names for the reader, each once: `containers[web].env[MODE]` for anything in that variable. */
export function fieldNames(paths: readonly FieldPath[]): string[] {
  const shorten = (path: FieldPath): FieldPath => {
    const pod = path.findIndex((key, index) => key === 'spec' && path[index - 1] === 'template' && index < path.length - 1);
    const own = path.slice(pod + 1);
    let keys = 0;
    return own.filter((key) => (key.startsWith('[') ? keys : ++keys) <= (pod < 0 ? SHOWN_KEYS : SHOWN_KEYS - 1));
  };
  // Items are paired by name, so one whose name differs was added or removed as a whole.
  const wholeItems = new Set(
    paths.flatMap((path) => (path.at(-1) === 'name' && /^\[\D/.test(path.at(-2) ?? '') ? [fieldText(path.slice(0, -1))] : [])),
  );
  const upToItem = (path: FieldPath): FieldPath => {
    const end = path.findIndex((key, index) => key.startsWith('[') && wholeItems.has(fieldText(path.slice(0, index + 1))));
    return end < 0 ? path : path.slice(0, end + 1);
  };
  return [...new Set(paths.map((path) => fieldText(shorten(upToItem(path)))))];
}

/** For a message: the first field, and the number of the others. The rendered diff has them all. */
export function describeFields(paths: readonly FieldPath[]): string {
  const [first = '', ...others] = fieldNames(paths);
  return others.length === 0 ? first : `${first} and ${plural(others.length, 'other field')}`;
}
