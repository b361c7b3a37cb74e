/** The shape of the tables that say, for each text field of a kind, what it refers to and who follows it. */

/** A field that names another object. */
export interface Link {
  /** The path of the name below the spec, without list indices. */
  readonly path: string;
  /** As in the key of an object. Undefined if a field `kind` beside the name gives it. */
  readonly kind?: string;
  /** `stated`: a field `namespace` beside the name may give it. `none`: the kind has none. By default, it is that of the object itself. */
  readonly namespace?: 'stated' | 'none';
  /** The field beside the name that has a key of the ConfigMap or Secret, and its default. */
  readonly key?: { readonly field: string; readonly fallback?: string };
  /** The object works without its target, but loses something. */
  readonly isWeak?: true;
  /** The target is in the cluster that `kubeConfig` selects. */
  readonly isAtDestination?: true;
}

/** The other parts of the check that follow a reference. */
export type Follower = 'rendering' | 'graph' | 'scheduler' | 'validation' | 'pod' | 'health-checks' | 'projects';

/**
 * Paths are separated by blanks, and include all that is below them unless a longer path is listed too.
 * test/gitops/references/table.test.ts fails if a schema has a text field that its table lacks.
 */
export interface ReferenceTable {
  readonly links: readonly Link[];
  readonly followedBy: Readonly<Partial<Record<Follower, string>>>;
  /** By the reason. */
  readonly unfollowed: Readonly<Record<string, string>>;
  /** The fields that refer to nothing. */
  readonly plain: string;
}

/** Each of the names below each of the parents. */
export const below = (parents: string, names: string): string =>
  parents
    .split(/\s+/)
    .flatMap((parent) => names.split(/\s+/).map((name) => `${parent}.${name}`))
    .join(' ');

export const linksTo = (kind: string, paths: string, options: Omit<Link, 'path' | 'kind'> = {}): Link[] =>
  paths.split(/\s+/).map((path) => ({ path, kind, ...options }));
