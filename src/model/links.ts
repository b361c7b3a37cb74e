/** The rows that say which field of a kind names which other object, and which Secrets an object generates. */
import type { GroupKind } from './resource.js';
import type { Json } from './values.js';

/** A field that names another object. */
export interface Link {
  /** The path of the name below the spec, without list indices. */
  readonly path: string;
  /** As in the key of an object. Undefined if the fields `kind` and `group` beside the name give it. */
  readonly kind?: string;
  /** The fields `kind` and `group` beside the name choose among several kinds. `default`: without them, it is that of this row. */
  readonly choice?: 'default' | 'explicit';
  /** `stated`: a field `namespace` beside the name may give it. `none`: the kind has none. By default, it is that of the object itself. */
  readonly namespace?: 'stated' | 'none';
  /** The field beside the name that has a key of the ConfigMap or Secret, and its default. */
  readonly key?: { readonly field: string; readonly fallback?: string };
  /** A name that is valid without an object. */
  readonly builtIn?: string;
  /** The object works without its target, but loses something. */
  readonly isWeak?: true;
  /** The target is in the cluster that `kubeConfig` selects. */
  readonly isAtDestination?: true;
}

/** A Secret that a controller creates in the namespace of its custom resource. */
export interface GeneratedSecret {
  readonly name: string;
  /** Undefined if the manifest does not show all of them. */
  readonly keys?: readonly string[] | undefined;
  /** It stays when the custom resource is deleted. */
  readonly outlives?: boolean;
}

/** A custom resource whose controller creates nothing that others could name, apart from its `secrets`. */
export interface LinkedKind extends GroupKind {
  readonly clusterScoped?: true;
  readonly links?: readonly Link[];
  /** Returns undefined if the manifest does not show what is generated. */
  readonly secrets?: (spec: Json, name: string) => readonly GeneratedSecret[] | undefined;
  /** The word by which any annotation or setting can name such an object. */
  readonly alias?: (namespace: string, name: string) => string;
  /** A new object does nothing until another one names it. */
  readonly isInert?: true;
}

/** Each of the names below each of the parents. */
export const below = (parents: string, names: string): string =>
  parents
    .split(/\s+/)
    .flatMap((parent) => names.split(/\s+/).map((name) => `${parent}.${name}`))
    .join(' ');

export const linksTo = (kind: string, paths: string, options: Omit<Link, 'path' | 'kind'> = {}): Link[] =>
  paths.split(/\s+/).map((path) => ({ path, kind, ...options }));
