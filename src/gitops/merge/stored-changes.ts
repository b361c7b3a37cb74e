/** The changes of a cluster as the API server sees them: a default that is spelled out, or a quantity in another unit, is none. */
import { memoize } from '../../model/memoize.js';
import { type Json, numberAt, recordAt } from '../../model/values.js';
import type { ClusterChange } from '../clusters.js';
import { changedFields, type FieldPath } from '../desired/changed-fields.js';
import type { DesiredObject } from '../../read/desired-object.js';
import { scaleRanges } from '../desired/replicas.js';
import { storedForm } from '../stored/stored-form.js';

const autoscaled = memoize(({ head, snapshot }: ClusterChange) => scaleRanges([...(snapshot?.objects ?? []), ...head.values()]));

/** Declaring the replicas of an autoscaled workload resets them, even to the default. */
function storedIn(cluster: ClusterChange, key: string, { value }: DesiredObject): Json {
  const [stored, replicas] = [storedForm(value), numberAt(value, 'spec.replicas')];
  return replicas === 1 && autoscaled(cluster).has(key) ? { ...stored, spec: { ...recordAt(stored, 'spec'), replicas } } : stored;
}

/** The stored form of an object on both sides. Undefined for a side that lacks it. */
export function storedSides(cluster: ClusterChange, key: string): readonly [Json | undefined, Json | undefined] {
  const [old, now] = [cluster.base.get(key), cluster.head.get(key)];
  return [old && storedIn(cluster, key, old), now && storedIn(cluster, key, now)];
}

export const storedChanges = (cluster: ClusterChange, key: string): FieldPath[] => changedFields(...storedSides(cluster, key));
