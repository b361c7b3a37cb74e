import type { LabelMap } from '../model/cluster-object.js';
import { append, groupBy } from '../model/group-by.js';
import { memoize } from '../model/memoize.js';
import { cached } from '../model/cached.js';
import { hasLabels } from './selector.js';

interface Labelled {
  readonly namespace?: string | undefined;
  readonly labels?: LabelMap | undefined;
}

const byNamespace = memoize((objects: readonly Labelled[]) => groupBy(objects, ({ namespace = 'default' }) => namespace));

const byLabel = memoize((objects: readonly Labelled[]) => {
  const index = new Map<string, Map<string, Labelled[]>>();
  const newValues = (): Map<string, Labelled[]> => new Map();
  for (const object of objects) for (const key in object.labels) append(cached(index, key, newValues), object.labels[key]!, object);
  return index;
});

/** The objects of a namespace that have all the labels, in their order. The list is indexed on first use and must not change afterwards. */
export function findByLabels<T extends Labelled>(objects: readonly T[], namespace: string | undefined, labels: LabelMap | undefined): T[] {
  const all = byNamespace(objects).get(namespace ?? 'default');
  if (!all) return [];
  let fewest: readonly Labelled[] = all;
  for (const key in labels) {
    const candidates = byLabel(all).get(key)?.get(labels[key]!);
    if (!candidates) return [];
    if (candidates.length < fewest.length) fewest = candidates;
  }
  return fewest.filter((object) => hasLabels(object.labels, labels)) as T[];
}
