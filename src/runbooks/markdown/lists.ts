/** The items before the first one that ends them. */
export function upTo<T>(items: readonly T[], ends: (item: T, index: number) => boolean): T[] {
  const end = items.findIndex(ends);
  return items.slice(0, end < 0 ? undefined : end);
}
