import { fieldOf, listAt, stringOf } from '../../../model/values.js';
import { children, type Cursor, text } from '../../../model/cursor.js';

export interface Owner {
  readonly kind: string;
  readonly name: string;
}

/** The owner that recreates an object: its controller, else its first owner reference. */
export function ownerOf(metadata: Cursor): Owner | undefined {
  const references = children(metadata, 'ownerReferences');
  const reference = references.find((candidate) => candidate.value.controller === true) ?? references[0];
  const [kind, name] = [text(reference, 'kind'), text(reference, 'name')];
  return kind === undefined || name === undefined ? undefined : { kind, name };
}

/**
 * The workload of a pod. A Deployment's ReplicaSet is named after it and the pod-template-hash, so the Deployment is known without the
 * ReplicaSet (https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#pod-template-hash-label).
 */
export function podOwnerOf(metadata: Cursor): Owner | undefined {
  const owner = ownerOf(metadata);
  // The kind Pod stands for a pod without a controller, which a drain refuses to evict.
  if (owner?.kind === 'Pod' && hasController(metadata)) return { ...owner, kind: 'ControllerPod' };
  const hash = stringOf(fieldOf(metadata.value.labels, 'pod-template-hash'));
  if (owner?.kind !== 'ReplicaSet' || !hash || !owner.name.endsWith(`-${hash}`)) return owner;
  return { kind: 'Deployment', name: owner.name.slice(0, -hash.length - 1) };
}

/** The API server requires an apiVersion, so a reference without one has been trimmed, and may have lost `controller` too. */
const isController = (reference: unknown): boolean =>
  (fieldOf(reference, 'controller') ?? fieldOf(reference, 'apiVersion') === undefined) === true;

const controllerOf = (metadata: Cursor): unknown => listAt(metadata.value, 'ownerReferences').find(isController);

/** kubectl drain needs --force for a pod without a controller, whatever its other owners (kubernetes/kubectl `pkg/drain/filters.go`). */
export const hasController = (metadata: Cursor): boolean => controllerOf(metadata) !== undefined;

/** The API group of an object's controller, unless Kubernetes has served its own workloads in that group. */
export function customGroupOf(metadata: Cursor): string | undefined {
  const [group, version] = stringOf(fieldOf(controllerOf(metadata), 'apiVersion')).split('/');
  return version === undefined || group === 'apps' || group === 'extensions' || group === 'batch' ? undefined : group;
}

/**
 * The mirror of a static Pod has annotations that say so (https://kubernetes.io/docs/reference/labels-annotations-taints/). In a dump
 * without annotations, it is recognized by its node, which is its controller and the end of its name.
 */
export function isStaticPod(metadata: Cursor, owner: Owner | undefined): boolean {
  const { annotations, name } = metadata.value;
  if (fieldOf(annotations, 'kubernetes.io/config.mirror') != null || fieldOf(annotations, 'kubernetes.io/config.source') === 'file')
    return true;
  return (
    owner?.kind === 'Node' &&
    customGroupOf(metadata) === undefined &&
    (hasController(metadata) || stringOf(name).endsWith(`-${owner.name}`))
  );
}

export const isOwnedByDeployment = (metadata: unknown): boolean =>
  listAt(metadata, 'ownerReferences').some((owner) => fieldOf(owner, 'kind') === 'Deployment');
