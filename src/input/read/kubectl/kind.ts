import type { FieldDeclarations, GroupKind } from '../../../model/resource.js';
import type { Json } from '../../../model/values.js';
import type { FieldMap } from '../../../kubernetes/kept-fields.js';
import type { Draft } from './draft.js';
import type { KubeObject } from './objects.js';
import type { DetailReader } from './references/details.js';

/** How the objects of one kind are collected and read. Groups reuse names: Longhorn has a kind Node. */
export interface Kind extends GroupKind {
  /** The group of its beta versions. */
  readonly formerGroup?: string;

  /** With it, `collect` lists the kind, and the role in docs/reference/snapshots.md must allow that. */
  readonly plural?: string;
  /** What is kept besides metadata. Without it, only objects that were written through a removed API version are kept. */
  readonly fields?: FieldMap;
  /** Of the other fields that these declare, the names are kept. */
  readonly declaredFields?: FieldDeclarations;
  /** Only these objects are kept. */
  readonly when?: ((object: Json) => boolean) | undefined;
  /** Not every cluster serves it: a custom resource, or an API that was added or removed. */
  readonly optional?: true;
  /** The role of an earlier version forbids it, so failing to list it is only a note. Implies `optional`. */
  readonly supplementary?: true;

  /** Reads an object into the inventory. */
  readonly read?: (object: KubeObject, draft: Draft) => void;
  /** The list of the inventory that is known to be empty if a snapshot has no object of any of its kinds. */
  readonly list?: 'services' | 'workloads' | 'budgets' | 'webhooks';

  /** Reads what the dependency graph needs of an object. */
  readonly details?: DetailReader;
  readonly clusterScoped?: true;
  /** An object that a complete list lacks does not exist. */
  readonly provesAbsence?: boolean;
  /** Its details have addresses that other objects may mention. */
  readonly hasAddresses?: true;
}
