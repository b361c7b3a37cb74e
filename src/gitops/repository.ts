import type { Inventory } from '../model/inventory.js';
import { textAt } from '../model/values.js';
import type { DesiredObject } from '../input/read/desired-object.js';
import type { Fragment } from '../input/read/fragment.js';
import { destinationOf } from './deployer-kinds.js';
import type { Tree } from './tree.js';

/** The observed state of one cluster: dumps, an inventory, or both. */
export interface Snapshot {
  readonly inventory: Inventory;
  /** The file that lists its nodes. */
  readonly file: string;
  readonly fragments: readonly Fragment[];
  readonly objects: readonly DesiredObject[];
}

/** Whether it has objects that were read from the cluster. An inventory that was written by hand does not show what else exists there. */
export const isDumped = (snapshot: Snapshot | undefined): boolean =>
  snapshot !== undefined && snapshot.fragments.some(({ format }) => format === 'kubectl');

/** One state of a repository, divided into what was observed and what is desired. */
export interface Repository {
  readonly tree: Tree;
  readonly hasDrills: boolean;
  readonly snapshots: readonly Snapshot[];
  /** Files that must not be read as observed facts. */
  readonly withheld: ReadonlySet<string>;
  /** Plans, snapshots, rules and configuration. */
  readonly ownFiles: ReadonlySet<string>;
}

/** The target of manifests that belong to every cluster. */
export const SHARED = '';
/** The target of a Flux or Argo CD installation whose path does not name a cluster. */
export const UNNAMED = 'default';

/** The target that a deployer in `host` deploys to. */
export function targetOfDeployer(object: DesiredObject, host: string): string {
  const { selector, isListed } = object.registered ?? {};
  const installation = host === UNNAMED || host === SHARED ? '' : ` of ${host}`;
  if (selector) return `every cluster${installation} with ${selector}`;
  // Several installations may list a cluster, although only one of them has it.
  if (isListed && destinationOf(object) !== undefined) return destinationOf(object) + installation;
  return destinationOf(object) ?? textAt(object.value, 'spec.kubeConfig.secretRef.name')?.replace(/-kubeconfig$/, '') ?? host;
}

/** The name that a snapshot of a target's cluster would have. */
export const clusterOfTarget = (target: string): string => target.replace(/^(\S+) of .*/, '$1');
