/** One cluster before and after a merge, both laid over the same snapshot, so that only the manifests differ. */
import type { EntityId } from '../../model/edge.js';
import type { Inventory } from '../../model/inventory.js';
import { memoize } from '../../model/memoize.js';
import { type Json, numberAt, recordAt } from '../../model/values.js';
import type { ClusterChange } from '../clusters.js';
import { type Applied, applyManifests, factsOf, type Manifests } from '../desired/apply.js';
import { type DesiredObject, kindOf } from '../../input/read/desired-object.js';
import { changedFields, type FieldPath } from '../desired/changed-fields.js';
import { isPodAutoscaler, scaleRanges } from '../desired/replicas.js';
import { hasUnresolvedVariables } from '../desired/variables.js';
import { replacedKey } from '../generated-names.js';
import { joinFragments } from '../../input/read/join/join.js';
import type { Snapshot } from '../repository.js';
import { storedForm } from '../stored/stored-form.js';

/** What is applied on one side. Objects with unresolved variables are left out. */
export function manifestsOf(cluster: ClusterChange, side: 'base' | 'head', snapshot: Snapshot | undefined): Manifests {
  const unknown = new Set([...cluster[side]].filter(([, object]) => hasUnresolvedVariables(object)).map(([key]) => key));
  const known = (all: Manifests['objects']): Manifests['objects'] => new Map([...all].filter(([key]) => !unknown.has(key)));
  return {
    objects: known(cluster[side]),
    previous: known(cluster.base),
    replaced: side === 'head' ? cluster.changed.flatMap((key) => (unknown.has(key) ? [] : (cluster.base.get(key) ?? []))) : [],
    autoscalers: snapshot?.objects.filter(isPodAutoscaler) ?? [],
  };
}

/** The manifest that declares or generates an entity. */
export interface Provider {
  readonly key: string;
  readonly object: DesiredObject;
  /** The entity stays when the manifest is deleted, as the Secret of a Certificate does. */
  readonly leavesIt: boolean;
}

export interface MergeSide {
  readonly objects: ClusterChange['head'];
  readonly applied: Applied;
  /** Undefined if neither manifests nor a snapshot state anything. */
  readonly inventory: Inventory | undefined;
  readonly providers: ReadonlyMap<EntityId, Provider>;
}

function providersOf(objects: MergeSide['objects']): MergeSide['providers'] {
  const providers = new Map<EntityId, Provider>();
  for (const [key, object] of objects)
    for (const { id, references } of factsOf(object).flatMap((fragment) => fragment.objects ?? [])) {
      providers.set(id, { key, object, leavesIt: false });
      for (const { type, reverse, target, optional = false } of references)
        if (type === 'owner' && reverse && !providers.has(target)) providers.set(target, { key, object, leavesIt: optional });
    }
  return providers;
}

export const sidesOf = memoize((cluster: ClusterChange): Record<'before' | 'after', MergeSide> => {
  const sideOf = (side: 'base' | 'head'): MergeSide => {
    const applied = applyManifests(cluster.snapshot?.fragments ?? [], manifestsOf(cluster, side, cluster.snapshot));
    const objects = cluster[side];
    return { objects, applied, inventory: joinFragments(applied.fragments).inventories[0], providers: providersOf(objects) };
  };
  return { before: sideOf('base'), after: sideOf('head') };
});

/** `HelmRelease shop/db` for `HelmRelease.helm.toolkit.fluxcd.io shop/db`. */
export const shortName = (id: string): string => id.replace(/^(\w+)\.\S+ /, '$1 ');

/** The name of a declared object for the reader, with the kind that its manifest has. */
export const nameIn = ({ base, head }: ClusterChange, key: string): string =>
  key.replace(/^\S+/, () => kindOf((head.get(key) ?? base.get(key))!));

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

/** The changes of a cluster as the API server sees them: a default that is spelled out, or a quantity in another unit, is none. */
export const storedChanges = (cluster: ClusterChange, key: string): FieldPath[] => changedFields(...storedSides(cluster, key));

/** The changes of a generated object that takes the place of another, apart from its name. */
export function generatedChanges(cluster: ClusterChange, key: string): FieldPath[] {
  const [old] = storedSides(cluster, replacedKey(cluster, key)!);
  const [, now] = storedSides(cluster, key);
  return changedFields(old, now).filter((path) => path.join('.') !== 'metadata.name');
}
