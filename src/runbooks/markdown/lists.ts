/** Runs of neighboring items. A new one begins where `starts` holds. */
export function splitBefore<T>(items: readonly T[], starts: (item: T, previous: T) => boolean): T[][] {
  const runs: T[][] = [];
  for (const [index, item] of items.entries())
    if (index === 0 || starts(item, items[index - 1]!)) runs.push([item]);
    else runs.at(-1)!.push(item);
  return runs;
}

/** The items before the first one that ends them. */
export function upTo<T>(items: readonly T[], ends: (item: T, index: number) => boolean): T[] {
  const end = items.findIndex(ends);
  return items.slice(0, end < 0 ? undefined : end);
}
