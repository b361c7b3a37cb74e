/** Searches the permanent changes for a cluster. Each is verified by deciding the drains as `drainable` would on the changed input. */
import type { Harm } from '../../model/decision.js';
import { namesOfNode, type Workload } from '../../model/inventory.js';
import type { DrainHarm, ForGood, Patches } from '../../model/patches.js';
import { type FoundPatches, searchPatches } from '../../advice/cluster/search.js';
import type { Bench, Drain, DrainJudge } from '../../advice/cluster/trial.js';
import { type Cluster } from '../cluster.js';
import { isSmallCluster, outcomeOfDrain } from '../drains.js';
import { harmsByWorkload } from '../what-if.js';
import { assessorOf } from '../assessor.js';
import { editedCluster, objectsOfCluster } from './edited-cluster.js';

export type DecidedDrain = Drain & { readonly harms: readonly Harm[] };

/**
 * `results` are those of the drains that should become safe, all decided thoroughly or all quickly. Other nodes get the quick check: in a
 * large cluster, only those with a pod of a changed workload. Yields after each drain.
 */
export function findPatches(
  cluster: Cluster,
  results: readonly DecidedDrain[],
  isThorough: boolean,
  noted: readonly Workload[],
  mayPatch: Bench['mayPatch'] = () => true,
): Generator<void, FoundPatches> {
  const { inventory } = cluster;
  const known = new Map(results.map(({ name, harms }) => [`${isThorough} ${name}`, harms]));
  const all = inventory.nodes.flatMap(namesOfNode);
  const isSmall = isSmallCluster(inventory);

  function decideOn(version: Cluster): DrainJudge {
    return ({ nodes }, thoroughly) => harmsByWorkload(outcomeOfDrain(assessorOf(version), nodes, thoroughly));
  }

  const decideUnchanged = decideOn(cluster);
  const bench: Bench = {
    inventory,
    objects: objectsOfCluster(cluster),
    drains: results,
    isThorough,
    bystanders: (nodes) => all.filter((name) => isSmall || nodes.has(name)).map((name) => ({ name, nodes: [name] })),
    harmsOf: (drain, thoroughly) => known.getOrInsertComputed(`${thoroughly} ${drain.name}`, () => decideUnchanged(drain, thoroughly)),
    withEdits: (edits, namespaces) => decideOn(editedCluster(cluster, edits, namespaces)),
    mayPatch,
  };
  return searchPatches(bench, noted);
}

/** What the patches mean for the drain with this name. */
export function forGoodOf({ changes, remaining, resolved }: Patches, name: string): ForGood {
  const concerns = ({ drains }: DrainHarm): boolean => drains.includes(name);
  return {
    changes: changes.filter(({ removes }) => removes.some(concerns)),
    remaining: remaining.filter(concerns),
    resolved: resolved.get(name) ?? [],
  };
}
