import type { Inventory } from '../model/inventory.js';
import type { Fragment } from '../read/fragment.js';
import type { DesiredObject } from '../read/desired-object.js';
import type { Tree } from './tree.js';

/** Which manifests belong to which cluster. Paths are relative to the working directory. */
export interface GitOpsSettings {
  readonly clusters: readonly { readonly name: string; readonly paths: readonly string[]; readonly inventory: readonly string[] }[];
  readonly exclude: readonly string[];
}

/** The observed state of one cluster: dumps, an inventory, or both. */
export interface Snapshot {
  readonly inventory: Inventory;
  /** The file that lists its nodes. */
  readonly file: string;
  readonly fragments: readonly Fragment[];
  readonly objects: readonly DesiredObject[];
}

/** One state of a repository, divided into what was observed and what is desired. */
export interface Repository {
  readonly tree: Tree;
  readonly hasPlans: boolean;
  readonly snapshots: readonly Snapshot[];
  /** Files that must not be read as observed facts. */
  readonly withheld: ReadonlySet<string>;
  /** Plans, snapshots, rules and configuration. */
  readonly ownFiles: ReadonlySet<string>;
}
