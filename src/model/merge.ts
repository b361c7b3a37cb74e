/** What merging a change of manifests does to a cluster. Only `ObjectDiff` holds values other than names, images and versions. */

/** From the most to the least drastic. `skip`: the repository changes and the cluster does not. */
export const MERGE_ACTIONS = ['reject', 'delete', 'replace', 'restart', 'update', 'create', 'skip'] as const;

export type MergeAction = (typeof MERGE_ACTIONS)[number];

/** What becomes of the data in persistent volumes. `at-risk`: their reclaim policy, or whether there are any, is unknown. */
export type DataOutcome = 'deleted' | 'at-risk' | 'kept';

export interface ObjectEffect {
  readonly action: MergeAction;
  /** Such as `Deployment shop/web`, or `Release shop/db` for a Helm release. */
  readonly object: string;
  /** Clauses for the reader. */
  readonly details: readonly string[];
  /** The pods that restart, and how many may be unavailable at a time. Absent if their number is unknown. */
  readonly pods?: number;
  readonly unavailable?: number;
  /** The objects that are deleted with it. */
  readonly cascades?: readonly string[];
  readonly data?: DataOutcome;
  /** It depends on something that the manifests do not show, such as which of two controllers is faster. */
  readonly uncertain?: true;
  /** Only chart labels or checksums change. */
  readonly incidental?: true;
}

/** A changed deployment or source whose objects are not known on one side. */
export interface UnknownEffect {
  /** Such as `HelmRelease shop/db`, or a folder. */
  readonly subject: string;
  readonly reason: string;
}

/** A field of the rendered diff. Its values are masked, so they may be equal. One is absent if the field is added or removed. */
export interface FieldDiff {
  /** Such as `spec.template.spec.containers[web].image`. */
  readonly path: string;
  readonly before?: unknown;
  readonly after?: unknown;
}

export interface ObjectDiff {
  readonly object: string;
  readonly change: 'added' | 'changed' | 'removed';
  readonly fields: readonly FieldDiff[];
}

export interface MergeEffect {
  readonly cluster: string;
  /** The nodes that a new version reaches, and then the objects in the order of `MERGE_ACTIONS`. */
  readonly objects: readonly ObjectEffect[];
  readonly unknown?: readonly UnknownEffect[];
  /** The rendered diff, without chart labels and checksums. */
  readonly diff?: readonly ObjectDiff[];
}
