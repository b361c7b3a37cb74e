/** The workloads without a budget that have all their pods on one node of a step. */
import { append } from '../../../model/collections.js';
import { type Inventory, isDns, isPinnedToNode, type Workload } from '../../../model/inventory.js';
import { memoize } from '../../../model/memoize.js';
import type { TimelineStep } from '../../../model/timeline.js';
import type { World } from '../relation.js';
import { groupOfWorkload, workloadsByKey } from './pod-groups.js';
import { likelyPods, locationsOf, nodesOfPods, targetOf, worstCasePods } from './pods.js';

export interface SingleNodeWorkload {
  readonly workload: Workload;
  readonly pods: number;
  /** Its pods were rescheduled, and may run on a node outside the step. */
  readonly isGuess: boolean;
}

function isCandidate(workload: Workload, { dns }: Inventory): boolean {
  return !workload.budget && workload.kind !== 'DaemonSet' && !isPinnedToNode(workload) && !(dns && isDns(workload, dns));
}

const listedByNode = memoize((inventory: Inventory): ReadonlyMap<string, readonly Workload[]> => {
  const byNode = new Map<string, Workload[]>();
  for (const workload of inventory.workloads) {
    const nodes = nodesOfPods(workload.pods);
    if (nodes?.length === 1) append(byNode, nodes[0]!, workload);
  }
  return byNode;
});

/** Only `withAllGuesses` visits the workloads that the likely scenario moves to other nodes. Undefined if workloads are missing. */
export function singleNodeWorkloads(world: World, execution: TimelineStep, withAllGuesses: boolean): SingleNodeWorkload[] | undefined {
  const { inventory } = world;
  if (inventory.workloads.length === 0) return inventory.unsaid?.has('workloads') ? undefined : [];
  const target = targetOf(execution, inventory);
  const { changed, changedOn } = locationsOf(world);
  const listed = target.names.flatMap((node) => listedByNode(inventory).get(node) ?? []);
  const keys = withAllGuesses ? changed : target.names.flatMap(changedOn);
  const moved = keys.flatMap((key) => workloadsByKey(inventory).get(key) ?? []);
  return [...new Set([...listed, ...moved])].flatMap((workload) => {
    if (!isCandidate(workload, inventory)) return [];
    const group = groupOfWorkload(inventory, workload);
    const pods = worstCasePods(world, [group], execution) ?? likelyPods(world, group, execution);
    const nodes = nodesOfPods(pods);
    if (nodes?.length !== 1 || !target.has(nodes[0])) return [];
    return { workload, pods: pods.length, isGuess: pods.some(({ isGuess }) => isGuess) };
  });
}
