/** Whether deleting objects deletes the data in persistent volumes (https://kubernetes.io/docs/concepts/storage/persistent-volumes/). */
import { nameOfEntity } from '../../kubernetes/dependencies/entity.js';
import { type EntityId } from '../../model/edge.js';
import { memoize } from '../../model/memoize.js';
import type { DataOutcome } from '../../model/merge.js';
import { type DesiredObject, keyOf } from '../../input/read/desired-object.js';
import { listAt, textAt } from '../../model/values.js';
import type { ClusterChange } from '../clusters.js';
import { deletionsOf } from './deletions.js';

export interface AffectedData {
  readonly outcome: DataOutcome;
  /** The claims and StatefulSets with that outcome. */
  readonly holders: readonly EntityId[];
}

/** The objects of the snapshot, by key. */
export const observedObjects = memoize(
  ({ snapshot }: ClusterChange): ReadonlyMap<string, DesiredObject> => new Map(snapshot?.objects.map((object) => [keyOf(object), object])),
);

const objectOf = (cluster: ClusterChange, key: string): unknown => (observedObjects(cluster).get(key) ?? cluster.base.get(key))?.value;

function outcomeOfClaim(claim: unknown, cluster: ClusterChange): DataOutcome {
  const volume = objectOf(cluster, `PersistentVolume ${textAt(claim, 'spec.volumeName')}`);
  const storageClass = cluster.base.get(`StorageClass ${textAt(claim, 'spec.storageClassName')}`)?.value;
  // A volume that was created by hand is retained by default, and a provisioned one deleted.
  if (volume) return (textAt(volume, 'spec.persistentVolumeReclaimPolicy') ?? 'Retain') === 'Retain' ? 'kept' : 'deleted';
  if (storageClass) return textAt(storageClass, 'reclaimPolicy') === 'Retain' ? 'kept' : 'deleted';
  return 'at-risk';
}

/** The claims of a StatefulSet outlive it, unless its retention policy says otherwise or their Namespace is deleted. */
function outcomesOf(id: EntityId, deleted: readonly EntityId[], cluster: ClusterChange): DataOutcome[] {
  const { kind, namespace } = nameOfEntity(id);
  if (kind === 'PersistentVolumeClaim') return [outcomeOfClaim(objectOf(cluster, id), cluster)];
  if (kind !== 'StatefulSet') return [];
  const set = cluster.base.get(id)?.value ?? objectOf(cluster, id);
  const deletesClaims =
    textAt(set, 'spec.persistentVolumeClaimRetentionPolicy.whenDeleted') === 'Delete' ||
    deleted.includes(`Namespace ${namespace}`) ||
    deletionsOf(cluster).gone.has(`Namespace ${namespace}`);
  return listAt(set, 'spec.volumeClaimTemplates').map((claim) => (deletesClaims ? outcomeOfClaim(claim, cluster) : 'kept'));
}

/** The worst outcome for the data of deleted objects. Undefined if none is known to have any. */
export function affectedData(deleted: readonly EntityId[], cluster: ClusterChange): AffectedData | undefined {
  return (['deleted', 'at-risk', 'kept'] as const)
    .map((outcome) => ({ outcome, holders: deleted.filter((id) => outcomesOf(id, deleted, cluster).includes(outcome)) }))
    .find(({ holders }) => holders.length > 0);
}
