/** Orders by UTF-16 code units, so that the order does not depend on the locale. */
export const compareText = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);

/** Puts `worker-2` before `worker-10`. */
export const compareNames = (a: string, b: string): number => a.length - b.length || compareText(a, b);

/** Compares the numbers in two texts one by one, so that `1.9.2` is before `1.10`. All other characters are ignored. */
export function compareNumbersIn(a: string, b: string): number {
  const numbersIn = (text: string): number[] => text.match(/\d+/g)?.map(Number) ?? [];
  const left = numbersIn(a);
  const right = numbersIn(b);
  const index = left.findIndex((number, at) => number !== right[at]);
  return index < 0 ? left.length - right.length : left[index]! - (right[index] ?? -1);
}
