import { fieldOf, listAt, stringOf } from '../../model/values.js';
import { children, type Cursor, text } from './cursor.js';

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
  const hash = stringOf(fieldOf(metadata.value.labels, 'pod-template-hash'));
  if (owner?.kind !== 'ReplicaSet' || !hash || !owner.name.endsWith(`-${hash}`)) return owner;
  return { kind: 'Deployment', name: owner.name.slice(0, -hash.length - 1) };
}

/**
 * The mirror of a static Pod is owned by its node, and records its source in an annotation
 * (https://kubernetes.io/docs/reference/labels-annotations-taints/#kubernetes-io-config-source).
 */
export const isStaticPod = (metadata: Cursor, owner: Owner | undefined): boolean =>
  owner?.kind === 'Node' || fieldOf(metadata.value.annotations, 'kubernetes.io/config.source') === 'file';

export const isOwnedByDeployment = (metadata: unknown): boolean =>
  listAt(metadata, 'ownerReferences').some((owner) => fieldOf(owner, 'kind') === 'Deployment');
