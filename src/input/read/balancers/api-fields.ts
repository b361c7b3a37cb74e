/** Reads the JSON of load balancer APIs. Unlike in a Kubernetes object, numbers and strings stand for each other, and a name for an object. */
import { below } from '../../../model/place.js';
import { fieldOf, isRecord, type Json } from '../../../model/values.js';
import type { Given } from '../fragment.js';

/** A JSON object and its location. */
export type ApiObject = Given<Json>;

/** A text or a number as text; undefined for anything else. */
export function textOf({ value, place }: ApiObject, key: string): Given<string> | undefined {
  const found = fieldOf(value, key);
  if (typeof found !== 'string' && typeof found !== 'number') return undefined;
  return { value: String(found).trim(), place: below(place, key) };
}

/** An integer, which may be written as a string. */
export function numberOf(json: ApiObject, key: string): Given<number> | undefined {
  const found = textOf(json, key);
  return found && /^\d+$/.test(found.value) ? { value: Number(found.value), place: found.place } : undefined;
}

/** The objects in a list, or in its `items` (an expanded subcollection). Undefined if the response only links to it. */
export function objectsIn({ value, place }: ApiObject, key: string): ApiObject[] | undefined {
  const found = fieldOf(value, key);
  const items = isRecord(found) ? found['items'] : found;
  if (!Array.isArray(items)) return undefined;
  const base = isRecord(found) ? below(below(place, key), 'items') : below(place, key);
  return items.flatMap((item: unknown, index) =>
    isRecord(item)
      ? [{ value: item, place: below(base, index) }]
      : typeof item === 'string'
        ? [{ value: { name: item }, place: below(base, index) }]
        : [],
  );
}
