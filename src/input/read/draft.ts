import type { Basis, Origin, Place } from '../../model/place.js';
import { definedFields } from '../../model/values.js';
import type { Given } from './fragment.js';

/** Collects the origins of a model object's fields while it is built. */
export interface Draft {
  readonly place: Place;
  readonly fields: Record<string, Place>;
  readonly basis: Record<string, Basis>;
}

export const draft = (place: Place): Draft => ({ place, fields: {}, basis: {} });

/** Returns a fact's value and records its origin. An unknown fact returns undefined and records nothing. */
export function take<T, V = T>(
  to: Draft,
  field: string,
  fact: Given<T> | undefined,
  as: (value: T) => V | undefined = (value) => value as unknown as V,
): V | undefined {
  const value = fact && as(fact.value);
  if (fact === undefined || value === undefined) return undefined;
  to.fields[field] = fact.place;
  if (fact.basis !== undefined) to.basis[field] = fact.basis;
  return value;
}

export function origin({ place, fields, basis }: Draft): Origin {
  return {
    file: place.file,
    pointer: place.pointer,
    ...(Object.keys(fields).length > 0 && { fields }),
    ...(Object.keys(basis).length > 0 && { basis }),
  };
}

/** An object without the fields that are unknown. */
export const known = <T extends object>(fields: { [K in keyof T]: T[K] | undefined }): T => definedFields(fields) as T;

export const unlessEmpty = <T>(items: T[]): T[] | undefined => (items.length > 0 ? items : undefined);
