/** How an object of any kind refers to a node. */
import { type Json, recordsOf, stringOf, textAt, valueAt } from '../../model/values.js';

/** The key under which a snapshot stores the name of the node that an object refers to. */
export const STORED_NODE = 'premortem.dev/node';

/** The fields in which custom resources commonly name a node. The project's own list. */
export const NODE_FIELDS: readonly string[] = ['spec', 'status'].flatMap((part) =>
  ['nodeName', 'nodeID', 'node', 'nodeRef.name'].map((field) => `${part}.${field}`),
);

/** Whether the name of a kind, such as `CiliumNode` or `NodeNetworkState`, suggests one object for each node. */
export const isKindForNodes = (kind: string): boolean => /Node(?![a-z])/.test(kind);

/** The node that owns an object. */
export const owningNode = (object: Json): string | undefined =>
  stringOf(recordsOf(valueAt(object, 'metadata.ownerReferences')).find(({ kind }) => kind === 'Node')?.name) || undefined;

/** The names by which an object may refer to a node: its owner, its fields and its label. They need not be those of nodes. */
export const nodesNamedBy = (object: Json): string[] =>
  [
    owningNode(object),
    ...[`[${STORED_NODE}]`, ...NODE_FIELDS, 'metadata.labels[kubernetes.io/hostname]'].map((path) => textAt(object, path)),
  ].flatMap((name) => name ?? []);
