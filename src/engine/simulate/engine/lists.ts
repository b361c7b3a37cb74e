/** Removes an item, keeping the order, and returns whether it was there. Unlike `splice`, it allocates nothing. */
export function removeInPlace<T>(list: T[], item: T): boolean {
  let at = list.indexOf(item);
  if (at < 0) return false;
  for (; at < list.length - 1; at++) list[at] = list[at + 1]!;
  list.pop();
  return true;
}

/** The list without the items, in the same order. Returns the list itself if it contains none of them. */
export function withoutItems<T>(list: readonly T[], items: Iterable<T>): readonly T[] {
  let left: T[] | undefined;
  for (const item of items) while ((left ?? list).includes(item)) removeInPlace((left ??= [...list]), item);
  return left ?? list;
}
