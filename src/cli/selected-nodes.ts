/** Tells the nodes among the arguments of `drainable` and `waves` from the paths. */
import { existsSync } from 'node:fs';
import { findNode } from '../model/inventory.js';
import type { DiscoveredInputs } from '../input/load/discovered-inputs.js';
import { type Cluster, selectNodes } from '../maintenance/cluster.js';
import type { Progress } from '../model/progress.js';
import { checkSelector, nodeNameOf } from './node-name.js';
import { type ClusterValues, openFromArguments } from './open-cluster.js';

export interface SelectionValues extends ClusterValues {
  readonly selector?: string;
  /** The version that `waves` upgrades to. */
  readonly to?: string;
}

export interface Selection {
  readonly cluster: Cluster;
  readonly nodes: readonly string[];
  /** Those among them that were given by name. */
  readonly named: readonly string[];
}

export const isPath = (word: string): boolean => word === '-' || /[/\\*]|\.(?:json|ya?ml)$/.test(nodeNameOf(word)) || existsSync(word);

/** Throws a CommandError if the input is invalid. */
export async function selectFromArguments(
  words: readonly string[],
  values: SelectionValues,
  progress: Progress,
  discovered?: DiscoveredInputs,
): Promise<Selection> {
  const { selector, to } = values;
  checkSelector(selector);
  const cluster = await openFromArguments(words.filter(isPath), values, progress, to === undefined ? 'pods' : 'both', discovered);
  const { inventory } = cluster;
  // A folder may have the name of a node, and then it stands for both.
  const names = words.filter((word) => !isPath(word) || findNode(inventory, nodeNameOf(word))).map(nodeNameOf);
  return {
    cluster,
    nodes: selectNodes(inventory, names, selector),
    named: names.length > 0 ? selectNodes(inventory, names, undefined) : [],
  };
}
