/** The objects without which a pod cannot be created or started. */
import { placeBelow, type Reference } from '../../model/cluster-object.js';
import type { Inventory, Workload } from '../../model/inventory.js';
import { memoize } from '../../model/memoize.js';
import type { Place } from '../../model/place.js';
import { entityId, nameOfEntity, workloadId } from './entity.js';
import { type EntityId } from '../../model/edge.js';

export interface StartReference {
  readonly workload: Workload;
  readonly target: EntityId;
  readonly via: string;
  readonly place: Place;
}

/** The kubelet reads these whenever it starts a pod. Admission and the scheduler check the other kinds, and only for a new pod. */
export const isReadByKubelet = (id: EntityId): boolean => /^(?:ConfigMap|Secret|ServiceAccount) /.test(id);

/** A StorageClass is needed only for a new claim. */
const isRequired = ({ type, optional, target }: Reference): boolean =>
  !optional && (type === 'reference' || (type === 'storage' && target.startsWith('PersistentVolumeClaim ')));

/** The required references of pod templates to the objects that `isWanted`. */
export function startReferencesTo(inventory: Inventory, isWanted: (id: EntityId) => boolean): StartReference[] {
  const found: StartReference[] = [];
  for (const workload of inventory.objects ? inventory.workloads : []) {
    const object = inventory.objects!.get(workloadId(workload));
    for (const reference of object?.references ?? []) {
      const { target, via, pointer } = reference;
      if (isRequired(reference) && isWanted(target)) found.push({ workload, target, via, place: placeBelow(object!, pointer) });
    }
  }
  return found;
}

/** Objects that Kubernetes always creates. A dump that has one is taken to list all of that kind, or all in that namespace. */
const ALWAYS_PRESENT: Readonly<Record<string, string>> = {
  ConfigMap: 'kube-root-ca.crt',
  ServiceAccount: 'default',
  PriorityClass: 'system-cluster-critical',
};

function isMissing({ objects, listedKinds }: Inventory, id: EntityId): boolean {
  if (objects!.has(id)) return false;
  const { kind, namespace, name } = nameOfEntity(id);
  // The API server creates the system priority classes itself.
  if (kind === 'PriorityClass' && name.startsWith('system-')) return false;
  return !!listedKinds?.has(kind) || (kind in ALWAYS_PRESENT && objects!.has(entityId(kind, namespace, ALWAYS_PRESENT[kind]!)));
}

/** The references to objects that are known not to exist. */
export const missingReferencesOf = memoize((inventory: Inventory): readonly StartReference[] =>
  startReferencesTo(inventory, (id) => isMissing(inventory, id)),
);

/** Whether a controller creates the object again after its deletion, as for the Secret of a Certificate. */
export function isGenerated({ objects }: Inventory, id: EntityId): boolean {
  const { kind, name } = nameOfEntity(id);
  if (ALWAYS_PRESENT[kind] === name || objects?.get(id)?.references.some(({ via }) => via === 'ownerReferences')) return true;
  const generates = ({ target, reverse, type }: Reference): boolean => target === id && reverse === true && type === 'owner';
  return [...(objects?.values() ?? [])].some(({ references }) => references.some(generates));
}
