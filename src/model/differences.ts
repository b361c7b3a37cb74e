import type { Inventory } from './inventory.js';
import { type Origin, token } from './place.js';
import { isRecord } from './values.js';

type Bag = Record<string, unknown>;

/** One changed value. */
export interface Difference {
  /** The object that contains it, and the path from there. */
  readonly owner: { readonly at: Origin };
  readonly path: readonly string[];
  readonly value: unknown;
  /** The path below the inventory's spec, with list items addressed by name, as in a `configure` step. */
  readonly name: string;
  /** For an item added to the list at `path`: that item. `value` is then the whole list. */
  readonly more?: { readonly item: Readonly<Record<string, unknown>> };
}

/** The fields in which two versions of an inventory differ. */
export function differences(before: Inventory, after: Inventory): Difference[] {
  const found: Difference[] = [];
  const walk = (old: unknown, next: unknown, owner: Difference['owner'], path: readonly string[], name: readonly string[]): void => {
    if (old === next) return;
    const difference = (): Difference => ({ owner, path, value: plain(next), name: name.map(token).join('/') });
    if (Array.isArray(old) && Array.isArray(next) && old.length === next.length && next.every(isRecord)) {
      for (const [i, item] of next.entries()) walk(old[i], item, owner, [...path, String(i)], [...name, nameOf(item) ?? String(i)]);
      return;
    }
    if (Array.isArray(old) && Array.isArray(next) && next.length > old.length && old.length > 0 && next.every(isLocated)) {
      walk(old, next.slice(0, old.length), owner, path, name);
      for (const item of next.slice(old.length)) {
        const more = { item: plain(item) as Readonly<Record<string, unknown>> };
        found.push({ ...difference(), more });
      }
      return;
    }
    if (isRecord(old) && isRecord(next)) {
      const removesKey = Object.keys(old).some((key) => key !== 'at' && old[key] !== undefined && next[key] === undefined);
      // A removed key cannot be set, so its parent is rewritten.
      if (path.length > 0 && removesKey) return void found.push(difference());
      const located = isLocated(next) ? (old as unknown as Difference['owner']) : undefined;
      for (const key of new Set([...Object.keys(old), ...Object.keys(next)])) {
        if (key === 'at') continue;
        if (located) walk(old[key], next[key], located, [key], [...name, key]);
        else walk(old[key], next[key], owner, [...path, key], [...name, key]);
      }
      return;
    }
    if (JSON.stringify(plain(old)) !== JSON.stringify(plain(next))) found.push(difference());
  };
  for (const key of Object.keys(after) as (keyof Inventory)[]) {
    if (!NOT_WRITTEN.has(key)) walk(before[key], after[key], before, [key], [key]);
  }
  return found;
}

const isLocated = (value: unknown): boolean => isRecord(value) && isRecord(value['at']) && 'pointer' in value['at'];

const NOT_WRITTEN: ReadonlySet<string> = new Set(['at', 'name', 'believed', 'files', 'unsaid', 'provenance']);

function nameOf(item: Bag): string | undefined {
  const { name, namespace, kind, node } = item;
  if (typeof name === 'string')
    return typeof namespace === 'string' ? [namespace, ...(typeof kind === 'string' ? [kind] : []), name].join('/') : name;
  return typeof node === 'string' ? node : undefined;
}

/** A value without its source positions. */
function plain(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(plain);
  if (!isRecord(value)) return value;
  return Object.fromEntries(Object.entries(value).flatMap(([key, inner]) => (key === 'at' ? [] : [[key, plain(inner)]])));
}
