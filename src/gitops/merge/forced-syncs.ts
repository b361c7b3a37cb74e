/** A sync of an Argo CD Application applies all of its objects, so it also recreates unchanged ones that have Force and Replace. */
import { memoize } from '../../model/memoize.js';
import { textsAt } from '../../model/values.js';
import type { ClusterChange } from '../clusters.js';
import { updateMethod } from '../policies.js';
import { storedChanges } from './sides.js';

/** The Applications that become out of sync, without those that apply only what differs (argoproj/argo-cd `controller/sync.go`). */
const fullySynced = memoize((cluster: ClusterChange): ReadonlySet<string> => {
  const ids = cluster.changed.flatMap((key) => {
    const { id } = (cluster.head.get(key) ?? cluster.base.get(key))!.delivery.deployer;
    const { kind, object } = cluster.deployers.head.get(id) ?? {};
    const isSelective = textsAt(object?.value, 'spec.syncPolicy.syncOptions').includes('ApplyOutOfSyncOnly=true');
    return kind === 'Application' && !isSelective && !cluster.maybeOld.has(key) && storedChanges(cluster, key).length > 0 ? [id] : [];
  });
  return new Set(ids);
});

/** Whether the merge makes its deployer apply an object of the head. */
export const isSynced = (cluster: ClusterChange, key: string): boolean =>
  fullySynced(cluster).has(cluster.head.get(key)!.delivery.deployer.id) || storedChanges(cluster, key).length > 0;

/** The objects that such a sync deletes and creates again. */
export const forcedKeys = (cluster: ClusterChange): string[] =>
  [...cluster.head].flatMap(([key, now]) => {
    const old = fullySynced(cluster).has(now.delivery.deployer.id) && !cluster.removals.has(key) && cluster.base.get(key);
    return old && updateMethod(old, now) === 'force-replace' ? [key] : [];
  });
