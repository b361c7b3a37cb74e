/** Lists whose items are chosen at run time from known candidates. */
import { isList } from '../../../model/values.js';
import { unknownNames } from '../../../source/shell.js';
import { containsUnknown, Selection, textOf, unknownFrom } from './values.js';

/** The items that a list may have; undefined for any other value. */
export const candidatesOf = (value: unknown): readonly unknown[] | undefined =>
  value instanceof Selection ? value.candidates : isList(value) ? value : undefined;

/** Some of `candidates`, named after the first unknown part of `cause`. */
export const someOf = (candidates: readonly unknown[], cause: unknown): Selection =>
  new Selection(unknownNames(textOf(cause))[0] ?? 'expression', candidates);

function hasAll(items: readonly unknown[], others: readonly unknown[]): boolean {
  const texts = new Set(items.map(textOf));
  return others.every((item) => texts.has(textOf(item)));
}

/** One of two values, depending on `cause`. Of two lists, the longer one gives the candidates if it has every item of the other. */
export function either(a: unknown, b: unknown, cause: unknown): unknown {
  if (typeof a === typeof b && !containsUnknown([a, b]) && textOf(a) === textOf(b)) return a;
  const [first, second] = [candidatesOf(a), candidatesOf(b)];
  const longer = first && second && (hasAll(first, second) ? first : hasAll(second, first) && second);
  return longer ? someOf(longer, cause) : unknownFrom(cause);
}
