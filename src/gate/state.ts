/** A snapshot as the gate compares it. The inventory is of no use here, because it leaves out most of the status. */
import { type Json, recordOf, stringOf } from '../model/values.js';
import { groupBy } from '../model/group-by.js';
import type { Place } from '../model/place.js';
import { qualifiedKind } from '../model/resource.js';
import { groupOf } from '../read/kubectl/objects.js';
import { type NodeState, nodeStateOf } from './node-state.js';
import { type PodState, podStateOf } from './pod-state.js';

export interface ListedObject {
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
  /** `kind` is `Kind` or `Kind.group`. */
  readonly objects: (kind: string) => readonly ListedObject[];
  readonly nodes: ReadonlyMap<string, NodeState>;
  /** Without those that have finished or are terminating. */
  readonly pods: readonly PodState[];
}

/** Reads a valid snapshot that is the first document of its file. */
export function clusterStateOf(file: string, snapshot: Json): ClusterState {
  const listed = (snapshot.items as readonly unknown[]).map((item, index): ListedObject => {
    const content = recordOf(item);
    const metadata = recordOf(content.metadata);
    return {
      name: stringOf(metadata.name),
      namespace: stringOf(metadata.namespace) || undefined,
      metadata,
      spec: recordOf(content.spec),
      status: recordOf(content.status),
      content,
      place: { file, pointer: `/0/items/${index}` },
    };
  });
  const byKind = groupBy(listed, ({ content }) =>
    qualifiedKind({ group: groupOf(stringOf(content.apiVersion)), kind: stringOf(content.kind) }),
  );
  const objects = (kind: string): readonly ListedObject[] => byKind.get(kind) ?? [];
  const nodes = new Map(objects('Node').map((node) => [node.name, nodeStateOf(node)]));
  return {
    file,
    time: Date.parse(stringOf(snapshot.collectedAt)),
    sources: recordOf(snapshot.sources),
    snapshot,
    objects,
    nodes,
    pods: objects('Pod').flatMap((pod) => podStateOf(pod, nodes) ?? []),
  };
}

/** Why two states cannot be of one cluster, if so. The namespace kube-system keeps its uid for the life of a cluster. */
export function differenceOfClusters(one: ClusterState, other: ClusterState): string | undefined {
  const [uid, otherUid] = [one, other].map(({ objects }) => objects('Namespace').find(({ name }) => name === 'kube-system')?.metadata.uid);
  if (uid !== undefined && otherUid !== undefined) return uid === otherUid ? undefined : 'their kube-system namespaces have different uids';
  const isShared = [...one.nodes.values()].some((node) => other.nodes.get(node.name)?.uid === node.uid);
  return isShared ? undefined : 'they have no node in common';
}
