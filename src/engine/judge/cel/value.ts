import { type Bound, type Fact, factOf, type FieldType, type FieldValue, type UnusableFact } from '../relation.js';
import type { Worded } from '../../../model/wording.js';

/** A value that could not be computed, with the reasons. */
export interface Unknown {
  readonly unknown: readonly Fact[];
  /** Errors in the expression itself, such as a division by zero. */
  readonly errors: readonly string[];
  readonly unusable: readonly UnusableFact[];
  /** For an unknown version, its lower bound. */
  readonly least?: string;
}

/** A value of an expression. CEL's int is a BigInt, its double a number. */
export type Value = boolean | bigint | number | string | readonly Value[] | Bound | Unknown;

export function isUnknown(value: Value): value is Unknown {
  return typeof value === 'object' && 'unknown' in value;
}

export function mergeUnknowns(values: readonly Value[]): Unknown {
  const unknowns = values.filter(isUnknown);
  return {
    unknown: unknowns.flatMap(({ unknown }) => unknown),
    errors: unknowns.flatMap(({ errors: texts }) => texts),
    unusable: unknowns.flatMap(({ unusable: texts }) => texts),
  };
}

/** The result of an invalid operation, which is an error in the rule. */
export const evaluationError = (text: string): Unknown => ({ unknown: [], errors: [text], unusable: [] });

/** The result of a function for malformed or unrecognized input, which is not an error in the rule. */
export const unusableFact = ({ message, identity }: Required<Worded>, remedy?: string, topic = identity): Unknown => ({
  unknown: [],
  errors: [],
  unusable: [{ text: message, identity, topic, ...(remedy !== undefined && { remedy }) }],
});

/** Reads a field as a CEL value. An undefined field becomes an `Unknown` that names the missing fact. */
export function fieldOf(bound: Bound, field: string): Value {
  const value = (bound.row.values as Readonly<Record<string, FieldValue | undefined>>)[field];
  if (value === undefined) {
    const reason = bound.row.unusable?.[field];
    if (reason) return { unknown: [], errors: [], unusable: [reason] };
    const least = bound.row.least?.[field];
    return { unknown: [factOf(bound, field)], errors: [], unusable: [], ...(least !== undefined && { least }) };
  }
  return toValue(value, bound.relation.fields[field]!.type);
}

function toValue(value: FieldValue, type: FieldType): Value {
  if (type === 'int' && typeof value === 'number')
    return Number.isSafeInteger(value) ? BigInt(value) : evaluationError(`${value} is not a whole number`);
  return value as Value;
}

/** Three-valued equality (Kleene): lists are equal where all their elements are; int and double compare by value. */
export function equal(a: Value, b: Value): boolean | Unknown {
  if (isUnknown(a) || isUnknown(b)) return mergeUnknowns([a, b]);
  if (Array.isArray(a) && Array.isArray(b)) {
    if (a.length !== b.length) return false;
    const pairs = a.map((item: Value, i) => equal(item, b[i] as Value));
    if (pairs.includes(false)) return false;
    return pairs.some(isUnknown) ? mergeUnknowns(pairs) : true;
  }
  if (typeof a === 'bigint' && typeof b === 'number') return Number(a) === b;
  if (typeof a === 'number' && typeof b === 'bigint') return a === Number(b);
  return a === b;
}

export function print(value: Value): string {
  if (isUnknown(value)) return 'unknown';
  if (Array.isArray(value)) return value.map((item: Value) => print(item)).join(', ');
  if (typeof value === 'number') return String(Math.round(value * 1000) / 1000);
  if (typeof value === 'object') return (value as Bound).row.of ?? (value as Bound).relation.name;
  return String(value);
}
