/** Where the pods of the likely scenario run when each step begins. */
import { append } from '../../../model/collections.js';
import type { Inventory, Pod } from '../../../model/inventory.js';
import type { TimelineStep } from '../../../model/timeline.js';
import { type Choice, type Clearance, createNodeTest } from './possible-nodes.js';

/** The time that one pod spends on a node. A pod that is down with its node stays there until it is replaced. */
export interface Stay {
  /** The pod of the input that it is or replaces. Undefined after a scale-up. */
  readonly listed: Pod | undefined;
  /** The plan has created this pod. */
  readonly isNew: boolean;
  /** Undefined for a node without a name: an added one, or one of several equivalent ones. */
  readonly node: string | undefined;
  /** Set if the scheduler chose the node. */
  readonly choice?: Choice | undefined;
  /** The positions of the first step that finds it there, and of the first that no longer does. */
  from: number;
  to: number;
}

/** Steps are given by their ids, and workloads by the keys of their facts. */
export interface PodLocations {
  /** Undefined if the pods are still those of the input. */
  readonly podsAt: (workload: string, step: string) => readonly Stay[] | undefined;
  /** Whether a pod may run on a node, whichever nodes the scheduler has chosen. */
  readonly mayRunOn: (pod: Pick<Stay, 'node' | 'choice'>, node: string, step: string) => boolean;
  /** The workloads whose pods change during the plan. */
  readonly changed: readonly string[];
  /** Those of them that have a pod on a node at some time. */
  readonly changedOn: (node: string) => readonly string[];
}

export const NO_MOVES: PodLocations = {
  podsAt: () => undefined,
  mayRunOn: (pod, node) => pod.node === node,
  changed: [],
  changedOn: () => [],
};

/** `steps` are in the order in which they began. The result does not refer to the world of the run. */
export function indexLocations(
  inventory: Inventory,
  steps: readonly TimelineStep[],
  stays: ReadonlyMap<string, readonly Stay[]>,
  clearances: readonly Clearance[],
): PodLocations {
  const positions = new Map(steps.map(({ id }, position) => [id, position]));
  const positionOf = (step: string): number => positions.get(step) ?? 0;
  const isPossible = createNodeTest(inventory, clearances);
  const byNode = new Map<string | undefined, string[]>();
  for (const [workload, own] of stays) {
    for (const node of new Set(own.map((stay) => stay.node))) append(byNode, node, workload);
  }
  return {
    podsAt(workload, step) {
      const position = positionOf(step);
      const own = stays.get(workload);
      const hasChanged = own?.some(({ isNew, from, to }) => (isNew ? from : to) <= position);
      return hasChanged ? own!.filter(({ from, to }) => from <= position && position < to) : undefined;
    },
    mayRunOn: (pod, node, step) => pod.node === node || (pod.choice !== undefined && isPossible(pod.choice, node, positionOf(step))),
    changed: [...stays.keys()],
    changedOn: (node) => byNode.get(node) ?? [],
  };
}
