/** Searches the permanent changes for a cluster. Each is verified by deciding the drains as `drainable` would on the changed input. */
import { quickResultOf } from '../../maintenance/drains.js';
import { cached } from '../../model/cached.js';
import type { Harm } from '../../model/decision.js';
import { namesOfNode, type Workload } from '../../model/inventory.js';
import type { NodeResult } from '../../model/maintenance.js';
import type { Patches } from '../../model/patches.js';
import { indexObjects, withObjectEdits } from '../../patches/objects.js';
import { searchPatches } from '../../patches/search.js';
import type { Bench, Drain } from '../../patches/trial.js';
import { assessorOf } from './assessor.js';
import { type Cluster, clusterIn } from './cluster.js';
import { canAffordThorough, thoroughDrains } from './drain-results.js';

/**
 * `results` are those of the drains that should become safe, all decided thoroughly or all quickly. Other nodes get the quick check: in a
 * large cluster, only those with a pod of a changed workload. Yields after each drain.
 */
export function findPatches(
  cluster: Cluster,
  results: readonly NodeResult[],
  isThorough: boolean,
  noted: readonly Workload[],
): Generator<void, Patches> {
  const { context, inventory } = cluster;
  const { parsed } = context.inputs;
  const known = new Map(results.map(({ name, harms }) => [name, harms]));
  const asked = new Set(known.keys());
  const others = inventory.nodes.flatMap(namesOfNode).filter((name) => !asked.has(name));
  const isSmall = canAffordThorough(inventory, others.length);

  function decideOn(version: Cluster): (drain: Drain) => readonly Harm[] {
    const assessor = assessorOf(version);
    const thorough = thoroughDrains(version, assessor);
    return ({ name, nodes }) => (isThorough && asked.has(name) ? thorough(nodes, false).result : quickResultOf(assessor, name)).harms;
  }

  const decideUnchanged = decideOn(cluster);
  const bench: Bench = {
    inventory,
    objects: indexObjects(parsed.filter(({ file }) => inventory.files.includes(file))),
    drains: results,
    bystanders: (nodes) => others.filter((name) => isSmall || nodes.has(name)).map((name) => ({ name, nodes: [name] })),
    harmsOf: (drain) => cached(known, drain.name, () => decideUnchanged(drain)),
    withEdits: (edits) =>
      decideOn(clusterIn({ ...context, inputs: { ...context.inputs, parsed: withObjectEdits(parsed, edits) } }, inventory.name)),
  };
  return searchPatches(bench, noted);
}
