/** A generator of kustomize ends the name of a ConfigMap or Secret in a digest of its content, so an edit replaces the object. */
import { memoize } from '../model/memoize.js';
import type { ClusterChange } from './clusters.js';

/** The digest has ten hexadecimal digits, with g, h, k, m and t for 0, 1, 3, a and e: `encode` in kustomize `api/hasher/hasher.go`. */
export const withoutDigest = (key: string): string => key.replace(/^((?:ConfigMap|Secret) .*)-[24-9bcdfghkmt]{10}$/, '$1');

export const hasDigest = (key: string): boolean => withoutDigest(key) !== key;

/** The old key by the new one. */
const predecessors = memoize(({ base, changed, removals }: ClusterChange): ReadonlyMap<string, string> => {
  const removed = Map.groupBy([...removals.keys()].filter(hasDigest), withoutDigest);
  const added = changed.filter((key) => !base.has(key) && hasDigest(key));
  return new Map(
    added.flatMap((key) => {
      const old = removed.get(withoutDigest(key))?.shift();
      return old === undefined ? [] : [[key, old]];
    }),
  );
});

/** The key of the removed object that an added one takes the place of. */
export const replacedKey = (cluster: ClusterChange, key: string): string | undefined => predecessors(cluster).get(key);

export const isReplaced = (cluster: ClusterChange, key: string): boolean =>
  predecessors(cluster)
    .values()
    .some((old) => old === key);
