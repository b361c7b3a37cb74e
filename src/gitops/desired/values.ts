/** Merges, edits and compares parsed YAML, such as Helm values. */
import { isRecord, type Json, listAt, recordAt, recordOf } from '../../model/values.js';

/** Merges like Helm values: mappings key by key, while lists and scalars are replaced. */
export function mergeValues(base: Json, override: Json): Json {
  const merged = new Map(Object.entries(base));
  for (const [key, value] of Object.entries(override)) {
    const previous = merged.get(key);
    merged.set(key, isRecord(previous) && isRecord(value) ? mergeValues(previous, value) : value);
  }
  return Object.fromEntries(merged);
}

export function mapStrings(value: unknown, replace: (text: string) => unknown): unknown {
  if (typeof value === 'string') return replace(value);
  if (Array.isArray(value)) return value.map((item) => mapStrings(item, replace));
  if (!isRecord(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, mapStrings(item, replace)]));
}

/** The integer or boolean that unquoted text stands for, else the text. */
export const scalarOf = (text: string): unknown => (/^(?:0|[1-9]\d{0,14}|true|false)$/.test(text) ? JSON.parse(text) : text);

/** Sets a value as `helm --set` does, with a path such as `tolerations[0].key` or `nodeSelector.kubernetes\.io/os`. */
export function setValue(values: Json, path: string, value: unknown): Json {
  const set = (parent: unknown, [step, ...rest]: readonly string[]): unknown => {
    if (step === undefined) return value;
    if (step.startsWith('[')) {
      const items = [...listAt(parent, '')];
      const index = Number(step.slice(1, -1));
      items[index] = set(items[index], rest);
      return items;
    }
    const [record, key] = [recordOf(parent), step.replaceAll('\\', '')];
    return { ...record, [key]: set(record[key], rest) };
  };
  return recordAt(set(values, path.match(/\[\d{1,3}\]|(?:\\.|[^.[\\])+/g) ?? []), '');
}

export interface ValueChange {
  readonly path: readonly string[];
  readonly before: unknown;
  readonly after: unknown;
}

/** The scalars that were added, changed or removed. Key order is irrelevant. */
export function changedValues(before: unknown, after: unknown, path: readonly string[] = []): ValueChange[] {
  if (Object.is(before, after)) return [];
  const [old, now] = [childrenOf(before), childrenOf(after)];
  if (!old && !now) return [{ path, before, after }];
  const keys = new Set([...Object.keys(now ?? {}), ...Object.keys(old ?? {})]);
  if (keys.size === 0) return old && now ? [] : [{ path, before, after }];
  return [...keys].flatMap((key) => changedValues(old?.[key], now?.[key], [...path, key]));
}

const childrenOf = (value: unknown): Json | undefined => (typeof value === 'object' && value !== null ? (value as Json) : undefined);

/** The keys and scalars of plain data. */
export function textsIn(data: unknown, found = new Set<string>()): Set<string> {
  if (typeof data === 'string' || typeof data === 'number') return found.add(String(data));
  if (typeof data !== 'object' || data === null) return found;
  for (const item of Array.isArray(data) ? data : Object.entries(data).flat()) textsIn(item, found);
  return found;
}
