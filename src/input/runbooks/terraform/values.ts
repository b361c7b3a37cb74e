/** The values of a resource. A nested block is a list of objects, and marks such as `after_unknown` have the shape of the values. */
import { fieldOf, hasContent, isEqual, isRecord, pathKeys, recordOf } from '../../../model/values.js';

export function withoutMarked(value: unknown, marks: unknown): unknown {
  if (marks === true) return undefined;
  if (!hasContent(marks)) return value;
  if (Array.isArray(value))
    return value.map((item, index) => withoutMarked(item, (marks as unknown[])[index])).filter((item) => item !== undefined);
  return isRecord(value)
    ? Object.fromEntries(Object.entries(value).map(([key, item]) => [key, withoutMarked(item, fieldOf(marks, key))]))
    : value;
}

/** Whether the attribute at a path, a part of it, or a block around it is marked. */
export function isMarked(marks: unknown, path: string): boolean {
  let current = [marks];
  for (const key of pathKeys(path)) current = current.flatMap((one) => (one === true ? true : fieldOf(one, key)));
  return hasContent(current);
}

/** The only block of a list. */
const blockOf = (value: unknown): unknown => (Array.isArray(value) && value.length === 1 && isRecord(value[0]) ? value[0] : undefined);

/** The provider's SDK does not tell null from an empty string, list or map, from false or from zero. */
const isEmpty = (value: unknown): boolean => (isRecord(value) ? Object.keys(value).length === 0 : !hasContent(value));

/** The paths of the attributes that differ, or become unknown. Maps are compared whole, so a path has only names from the schema. */
export function changedPaths(before: unknown, after: unknown, unknown: unknown): string[] {
  const keys = new Set([before, after, unknown].flatMap((one) => Object.keys(recordOf(one))));
  return [...keys].flatMap((key) => {
    const [old, next, marks] = [before, after, unknown].map((one) => fieldOf(one, key));
    if (marks !== true && blockOf(old) && blockOf(next))
      return changedPaths(blockOf(old), blockOf(next), blockOf(marks)).map((path) => `${key}.${path}`);
    return hasContent(marks) || !((isEmpty(old) && isEmpty(next)) || isEqual(old, next)) ? [key] : [];
  });
}

/** Whether a path is one of the space-separated attributes, or lies below one. */
export const isAmong = (path: string, attributes: string): boolean =>
  attributes.split(/\s+/).some((name) => path === name || path.startsWith(`${name}.`));
