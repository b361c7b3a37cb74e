/** What is gone after a merge: the pruned objects, and what Kubernetes and controllers delete with them. */
import type { Edge } from '../../model/edge.js';
import type { EntityId } from '../../model/edge.js';
import { graphOf } from '../../kubernetes/dependencies/graph.js';
import { memoize } from '../../model/memoize.js';
import type { ClusterChange } from '../clusters.js';
import { sidesOf } from './sides.js';

export interface Deletion {
  /** The key of the manifest whose removal or edit causes it. */
  readonly cause: string;
  /** Set if the repository still declares it: the edge to the Namespace or CustomResourceDefinition that takes it along. */
  readonly despite?: Edge;
}

export interface Deletions {
  readonly gone: ReadonlyMap<EntityId, Deletion>;
  /** Generated objects that stay, but lose the manifest that kept them up to date, with its key. */
  readonly abandoned: ReadonlyMap<EntityId, string>;
}

/** Whether `from` cannot exist without `to`, even if a manifest still declares it. */
export const isContainment = ({ type, via }: Edge): boolean =>
  (type === 'owner' && via === 'namespace') || (type === 'api-extension' && via === 'kind');

export const deletionsOf = memoize((cluster: ClusterChange): Deletions => {
  const { before, after } = sidesOf(cluster);
  const gone = new Map<EntityId, Deletion>();
  const abandoned = new Map<EntityId, string>();
  const keepsChildren = (key: string): boolean => !cluster.head.has(key) && cluster.deployers.base.get(key)?.cascades === false;
  for (const [id, { key, leavesIt }] of before.providers) {
    if (after.providers.has(id) || (id.startsWith('Release ') && keepsChildren(key))) continue;
    if (leavesIt) abandoned.set(id, key);
    else gone.set(id, { cause: key });
  }
  if (gone.size === 0 || !before.inventory) return { gone, abandoned };
  const { neededBy } = graphOf(before.inventory);
  for (const [id, { cause }] of gone) {
    if (keepsChildren(before.providers.get(id)?.key ?? id)) continue;
    for (const edge of neededBy.get(id) ?? []) {
      if (gone.has(edge.from) || edge.optional || edge.basis !== 'stated') continue;
      const provider = after.providers.get(edge.from);
      if (!isContainment(edge) && (edge.type !== 'owner' || provider)) continue;
      gone.set(edge.from, { cause, ...(provider && isContainment(edge) && !cluster.removals.has(provider.key) && { despite: edge }) });
    }
  }
  return { gone, abandoned };
});
