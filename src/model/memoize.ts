/** Caches a function's result by the identity of its argument, for as long as that object lives. */
export function memoize<K extends object, V>(compute: (key: K) => V): (key: K) => V {
  const known = new WeakMap<K, V>();
  return (key) => known.get(key) ?? known.getOrInsertComputed(key, compute);
}

/** Like `memoize` for a function of more arguments. Results are told apart by the second argument, or by `keyOf`. */
export function memoizePerKey<K extends object, Args extends unknown[], V>(
  compute: (owner: K, ...args: Args) => V,
  keyOf?: (...args: NoInfer<Args>) => unknown,
): (owner: K, ...args: Args) => V {
  const resultsOf = memoize((_owner: K) => new Map<unknown, V>());
  return (owner, ...args) => {
    const [results, key] = [resultsOf(owner), keyOf ? keyOf(...args) : args[0]];
    return results.get(key) ?? results.getOrInsertComputed(key, () => compute(owner, ...args));
  };
}

interface Branch<V> {
  next?: WeakMap<object, Branch<V>>;
  result?: { readonly value: V };
}

/** Caches a function's result by the identities of the items of a list, for as long as all of them live. */
export function memoizeByItems<Item extends object, V>(compute: (items: readonly Item[]) => V): (items: readonly Item[]) => V {
  const root: Branch<V> = {};
  return (items) => {
    let branch = root;
    for (const item of items) branch = (branch.next ??= new WeakMap()).getOrInsertComputed(item, () => ({}));
    branch.result ??= { value: compute(items) };
    return branch.result.value;
  };
}

/** Computes a value on first use and caches it. */
export function lazy<V extends object | string>(make: () => V): () => V {
  let made: V | undefined;
  return () => (made ??= make());
}

/** What one cache of `memoizeRecent` may hold, so that a process that serves an editor does not grow. The project's own limit. */
const MAX_CHARACTERS = 4_000_000;

/** Caches the results for the last few strings. Suits values that thousands of nodes repeat. */
export function memoizeRecent<V>(compute: (text: string) => V, limit = 64): (text: string) => V {
  const known = new Map<string, V>();
  let characters = 0;
  return (text) => {
    let value = known.get(text);
    if (value === undefined) {
      if (known.size >= limit || characters > MAX_CHARACTERS) {
        known.clear();
        characters = 0;
      }
      characters += text.length;
      known.set(text, (value = compute(text)));
    }
    return value;
  };
}

const setOf = memoize((items: readonly unknown[]): ReadonlySet<unknown> => new Set(items));

/** `items.includes(item)` in constant time, for a list that does not change and is searched often. */
export const contains = <Item>(items: readonly Item[], item: Item): boolean => setOf(items).has(item);
