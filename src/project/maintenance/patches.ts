/** Searches the permanent changes for a cluster. Each is verified by deciding the drains as `drainable` would on the changed input. */
import type { Harm } from '../../model/decision.js';
import { namesOfNode, type Workload } from '../../model/inventory.js';
import { cached, memoize } from '../../model/memoize.js';
import type { DrainHarm, ForGood, Patches } from '../../model/patches.js';
import { indexObjects, type Objects, withObjectEdits } from '../../advice/catalogue/patches/objects.js';
import { searchPatches } from '../../advice/cluster/search.js';
import type { Bench, Drain, DrainJudge } from '../../advice/cluster/trial.js';
import { type Cluster, clusterIn } from './cluster.js';
import { canAffordThorough, drainHarms } from './drain-results.js';

export const objectsOfCluster = memoize(({ context, inventory }: Cluster): Objects => {
  const files = new Set(inventory.files);
  return indexObjects(context.inputs.parsed.filter(({ file }) => files.has(file)));
});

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
): Generator<void, Patches> {
  const { context, inventory } = cluster;
  const { parsed } = context.inputs;
  const known = new Map(results.map(({ name, harms }) => [`${isThorough} ${name}`, harms]));
  const all = inventory.nodes.flatMap(namesOfNode);
  const isSmall = canAffordThorough(inventory, all.length);

  function decideOn(version: Cluster): DrainJudge {
    const harmsOf = drainHarms(version);
    return ({ nodes }, thoroughly) => harmsOf(nodes, thoroughly);
  }

  const decideUnchanged = decideOn(cluster);
  const bench: Bench = {
    inventory,
    objects: objectsOfCluster(cluster),
    drains: results,
    isThorough,
    bystanders: (nodes) => all.filter((name) => isSmall || nodes.has(name)).map((name) => ({ name, nodes: [name] })),
    harmsOf: (drain, thoroughly) => cached(known, `${thoroughly} ${drain.name}`, () => decideUnchanged(drain, thoroughly)),
    withEdits: (edits) =>
      decideOn(clusterIn({ ...context, inputs: { ...context.inputs, parsed: withObjectEdits(parsed, edits) } }, inventory.name)),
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
