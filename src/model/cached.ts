/** The entry of a map, computed on first use. */
export function cached<K, V>(map: Map<K, V>, key: K, compute: () => V): V {
  const known = map.get(key);
  if (known !== undefined || map.has(key)) return known!;
  const value = compute();
  map.set(key, value);
  return value;
}
