/** A snapshot as the gate compares it. The inventory is of no use here, because it leaves out most of the status. */
import { GATE_RESOURCES } from '../../input/collect/health.js';
import { collectedResources } from '../../input/collect/resources.js';
import type { Place } from '../../model/place.js';
import { qualifiedKind, qualifiedName } from '../../model/resource.js';
import { hasFeature, type SnapshotFeature } from '../../model/snapshot-features.js';
import { type Json, listAt, recordAt, recordOf, stringOf, textAt } from '../../model/values.js';
import { groupOf } from '../../input/read/kubectl/objects.js';
import { timeOf } from '../../input/read/kubectl/pod-start.js';
import { type NodeState, nodeStateOf } from './node-state.js';
import { type PodState, podStateOf } from './pod-state.js';

export interface ListedObject {
  /** `Kind` or `Kind.group`. */
  readonly kind: string;
  /** How messages name it: `Deployment shop/web`. */
  readonly id: string;
  readonly name: string;
  readonly namespace: string | undefined;
  readonly metadata: Json;
  readonly spec: Json;
  readonly status: Json;
  readonly content: Json;
  readonly place: Place;
}

export interface ClusterState {
  readonly file: string;
  /** When it was collected, in milliseconds since the epoch. */
  readonly time: number;
  /** The status of each request, by its name. */
  readonly sources: Json;
  readonly snapshot: Json;
  /** Whether `collect` has kept a group of fields. */
  readonly has: (feature: SnapshotFeature) => boolean;
  readonly all: readonly ListedObject[];
  /** `kind` is `Kind` or `Kind.group`. */
  readonly objects: (kind: string) => readonly ListedObject[];
  /** The object with the kind and name of one from any state. */
  readonly find: (object: Pick<ListedObject, 'kind' | 'id'>) => ListedObject | undefined;
  /** Whether it has every object of a kind, so that a missing one does not exist. */
  readonly lists: (kind: string) => boolean;
  readonly nodes: ReadonlyMap<string, NodeState>;
  /** Without those that have finished or are terminating. */
  readonly pods: readonly PodState[];
  readonly terminating: readonly PodState[];
}

export const DEFINITION = 'CustomResourceDefinition.apiextensions.k8s.io';

export const idOf = (kind: unknown, namespace: unknown, name: unknown): string =>
  `${stringOf(kind)} ${qualifiedName({ namespace: stringOf(namespace) || undefined, name: stringOf(name) })}`;

function listedObject(item: unknown, place: Place): ListedObject {
  const content = recordOf(item);
  const metadata = recordOf(content.metadata);
  return {
    kind: qualifiedKind({ group: groupOf(stringOf(content.apiVersion)), kind: stringOf(content.kind) }),
    id: idOf(content.kind, metadata.namespace, metadata.name),
    name: stringOf(metadata.name),
    namespace: stringOf(metadata.namespace) || undefined,
    metadata,
    spec: recordOf(content.spec),
    status: recordOf(content.status),
    content,
    place,
  };
}

/** Reads a valid snapshot that is the first document of its file. */
export function clusterStateOf(file: string, snapshot: Json): ClusterState {
  const all = ['items', 'health.items'].flatMap((path) => {
    const list = `/0/${path.replace('.', '/')}`;
    return listAt(snapshot, path).map((item, index) => listedObject(item, { file, pointer: `${list}/${index}` }));
  });
  const byKind = Map.groupBy(all, ({ kind }) => kind);
  const objects = (kind: string): readonly ListedObject[] => byKind.get(kind) ?? [];
  const indexes = new Map<string, ReadonlyMap<string, ListedObject>>();
  const sources = { ...recordOf(snapshot.sources), ...recordAt(snapshot, 'health.sources') };
  const sourceOfKind = new Map([
    ...objects(DEFINITION).map(({ name, spec }) => [`${textAt(spec, 'names.kind')}.${textAt(spec, 'group')}`, name] as const),
    ...[...collectedResources(), ...GATE_RESOURCES].map((resource) => [qualifiedKind(resource), resource.name] as const),
  ]);
  const nodes = new Map(objects('Node').map((node) => [node.name, nodeStateOf(node)]));
  const unfinished = objects('Pod').flatMap((pod) => podStateOf(pod, nodes) ?? []);
  return {
    file,
    time: timeOf(snapshot.collectedAt),
    sources,
    snapshot,
    has: (feature) => hasFeature(snapshot, feature),
    all,
    objects,
    find: ({ kind, id }) => indexes.getOrInsertComputed(kind, () => new Map(objects(kind).map((object) => [object.id, object]))).get(id),
    lists: (kind) => byKind.has(kind) || ['collected', 'empty', 'not-served'].includes(stringOf(sources[sourceOfKind.get(kind) ?? ''])),
    nodes,
    pods: unfinished.filter(({ metadata }) => metadata.deletionTimestamp == null),
    terminating: unfinished.filter(({ metadata }) => metadata.deletionTimestamp != null),
  };
}

/** Why two states cannot be of one cluster, if so. The namespace kube-system keeps its uid for the life of a cluster. */
export function differenceOfClusters(one: ClusterState, other: ClusterState): string | undefined {
  const [uid, otherUid] = [one, other].map(({ objects }) => objects('Namespace').find(({ name }) => name === 'kube-system')?.metadata.uid);
  if (uid !== undefined && otherUid !== undefined) return uid === otherUid ? undefined : 'their kube-system namespaces have different uids';
  const isShared = [...one.nodes.values()].some((node) => other.nodes.get(node.name)?.uid === node.uid);
  return isShared ? undefined : 'they have no node in common';
}
