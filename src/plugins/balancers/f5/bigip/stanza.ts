import { isRecord, lookUp } from '../../../../model/values.js';
import { below, type Place } from '../../../../model/place.js';
import type { ApiObject } from '../../../../input/read/balancers/api-fields.js';
import type { Given } from '../../../../input/read/fragment.js';
import { monitorRule } from './names.js';
import type { MonitorRule } from './objects.js';

/** Any value that is not a block becomes an empty one. */
export const blockOf = (value: unknown, place: Place): ApiObject => ({ value: isRecord(value) ? value : {}, place });

/** A property's text. Undefined if it is absent or a block. */
export function text(block: ApiObject, name: string): Given<string> | undefined {
  const found = lookUp(block.value, name);
  return typeof found === 'string' ? { value: found, place: below(block.place, name) } : undefined;
}

/** A property's value as a non-negative integer. */
export function number(block: ApiObject, name: string): Given<number> | undefined {
  const found = text(block, name);
  return found && /^\d+$/.test(found.value) ? { value: Number(found.value), place: found.place } : undefined;
}

/** The location of a property's name, if it is present. */
export const has = (block: ApiObject, name: string): Place | undefined =>
  lookUp(block.value, name) === undefined ? undefined : { ...below(block.place, name), key: true };

/** The entries of a block in order. A bare word is an entry without properties. */
export function entries(block: ApiObject, name: string): { readonly name: string; readonly block: ApiObject }[] {
  const found = lookUp(block.value, name);
  const base = below(block.place, name);
  if (Array.isArray(found))
    return found.map((key: unknown, index) => ({ name: String(key), block: blockOf(undefined, below(base, index)) }));
  return isRecord(found) ? Object.keys(found).map((key) => ({ name: key, block: blockOf(found[key], below(base, key)) })) : [];
}

/** The monitor rule of a pool, member or node. Undefined if it is inherited. */
export function monitor(block: ApiObject, property: string): Given<MonitorRule | 'none'> | undefined {
  const found = text(block, property);
  const rule = found && monitorRule(found.value);
  return rule === undefined ? undefined : { value: rule, place: found!.place };
}
