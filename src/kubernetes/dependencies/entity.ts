/** The things that can be relied on, and how they are named. */
import type { EntityId, EntityName } from '../../model/edge.js';
import type { Service, Workload } from '../../model/inventory.js';
import type { Place } from '../../model/place.js';

export interface Entity extends EntityName {
  readonly id: EntityId;
  /** False only if the input lists all objects of the kind. Undefined if it is referred to and the input does not say. */
  readonly exists: boolean | undefined;
  readonly place?: Place;
}

export const entityId = (kind: string, namespace: string | undefined, name: string): EntityId =>
  namespace === undefined ? `${kind} ${name}` : `${kind} ${namespace}/${name}`;

/** Kinds whose names can contain a slash. */
const WITH_SLASH: ReadonlySet<string> = new Set(['NodeLabel', 'Address', 'LoadBalancer', 'Component', 'Registry', 'HostMount']);

export function nameOfEntity(id: EntityId): EntityName {
  const kind = id.slice(0, id.indexOf(' '));
  const path = id.slice(kind.length + 1);
  const slash = WITH_SLASH.has(kind) ? -1 : path.indexOf('/');
  return slash < 0 ? { kind, name: path } : { kind, namespace: path.slice(0, slash), name: path.slice(slash + 1) };
}

export const workloadId = ({ kind = 'Workload', namespace = 'default', name }: Workload): EntityId => entityId(kind, namespace, name);
export const serviceId = ({ namespace = 'default', name }: Pick<Service, 'namespace' | 'name'>): EntityId =>
  entityId('Service', namespace, name);
export const nodeId = (name: string): EntityId => `Node ${name}`;
export const addressId = (host: string): EntityId => `Address ${host}`;

/** The API servers, and the cluster's DNS, each as a whole. */
export const API: EntityId = 'Component kube-apiserver';
export const DNS: EntityId = 'Component cluster-dns';

/** Whether an API group is added by a CustomResourceDefinition. Gateway API is, but its kinds are named like built-in ones. */
export const isCustomGroup = (group: string): boolean => group.includes('.') && !group.endsWith('.k8s.io');

/** The kind of an object as it appears in an `EntityId`. */
export const entityKind = (group: string, kind: string): string => (isCustomGroup(group) ? `${kind}.${group}` : kind);
