/** Where pods run when a step begins. Every relation that tests the nodes of pods against a step asks here. */
import { hasTrait } from '../../../model/actions.js';
import type { Inventory } from '../../../model/inventory.js';
import { memoize } from '../../../model/memoize.js';
import { namesOfPart, type NodePart, NodeSet } from '../../../model/node-set.js';
import type { TimelineStep } from '../../../model/timeline.js';
import { type PodLocations, type Stay, NO_MOVES } from '../../simulate/pods/pod-locations.js';
import { simulateWithPods } from '../../simulate/pods/step-pods.js';
import type { Row, World } from '../relation.js';
import type { PodGroup } from './pod-groups.js';
import { ofBatch } from './targets.js';

/** The distinct nodes that pods run on. Undefined if the pods, or the node of any, are unknown. */
export function nodesOfPods(pods: readonly { readonly node?: string | undefined }[] | undefined): string[] | undefined {
  const nodes = pods?.map(({ node }) => node);
  return nodes?.every((node) => node !== undefined) ? [...new Set(nodes)] : undefined;
}

/** The `pods` of a row whose only field about them is `nodes`. */
export const withMovingNodes = (groups: () => readonly PodGroup[]): NonNullable<Row['pods']> => ({ groups, valuesOf: nodesField });

const nodesField = (pods: readonly LocatedPod[]): Row['values'] => ({ nodes: nodesOfPods(pods) });

/** Stands for a node that is not among those of the step, and whose name is not known. */
export const ANOTHER_NODE = '(another node)';

export interface LocatedPod extends Pick<Stay, 'listed' | 'isNew' | 'node' | 'choice'> {
  /** The pod is counted on a node of the step, but the scheduler may have chosen another. */
  readonly isGuess?: boolean;
}

const mayMovePods = ({ action }: TimelineStep): boolean => hasTrait(action, 'affectsNodePods') || hasTrait(action, 'targetsWorkload');

const simulatedLocations = memoize(
  ({ inventory, plan, timeline }: World): PodLocations =>
    timeline.steps.slice(0, -1).some(mayMovePods) ? simulateWithPods(inventory, plan).locations : NO_MOVES,
);

/** Takes one more run if the caller of the rules has not followed the pods. */
export const locationsOf = (world: World): PodLocations => world.podLocations ?? simulatedLocations(world.whole ?? world);

const asListed = ({ pods = [] }: PodGroup): LocatedPod[] => pods.map((listed) => ({ listed, isNew: false, node: listed.node }));

/** The pods of some groups in the likely scenario. Undefined if they are still those of the input, or if the input does not list them. */
export function changedPods(world: World, groups: readonly PodGroup[], { id }: TimelineStep): readonly LocatedPod[] | undefined {
  const { podsAt } = locationsOf(world);
  const stays = groups.map(({ key, pods }) => pods && podsAt(key, id));
  if (stays.every((own) => own === undefined)) return undefined;
  return groups.flatMap((group, index) => {
    const all: readonly LocatedPod[] = stays[index] ?? asListed(group);
    return group.selects ? all.filter(({ listed }) => !listed || group.selects!(listed)) : all;
  });
}

/** The pods of a group in the likely scenario. */
export const likelyPods = (world: World, group: PodGroup, execution: TimelineStep): readonly LocatedPod[] =>
  changedPods(world, [group], execution) ?? asListed(group);

/** Those pods of the input that no earlier step has deleted. */
export const remainingPods = (world: World, group: PodGroup, execution: TimelineStep): NonNullable<PodGroup['pods']> =>
  likelyPods(world, group, execution).flatMap(({ listed, isNew }) => (isNew ? [] : listed!));

/** The nodes that a step disrupts. */
export interface Target {
  readonly names: readonly string[];
  readonly has: (node: string | undefined) => boolean;
}

export function targetOfParts(parts: readonly NodePart[], inventory: Inventory): Target {
  const nodes = new NodeSet(parts);
  return { names: parts.flatMap(namesOfPart), has: (node) => node !== undefined && nodes.hasName(inventory, node) };
}

export const targetOf = ofBatch(targetOfParts);

/** Whether a pod of a group may run on a node of the target. */
export function mayHavePodOn(
  world: World,
  group: PodGroup,
  execution: TimelineStep,
  target: Target = targetOf(execution, world.inventory),
): boolean {
  const { mayRunOn } = locationsOf(world);
  const mayBeThere = (pod: LocatedPod): boolean => target.names.some((node) => mayRunOn(pod, node, execution.id));
  return likelyPods(world, group, execution).some((pod) => target.has(pod.node) || (pod.choice !== undefined && mayBeThere(pod)));
}

/** Large groups are truncated. */
export const allNodeNames = memoize(({ nodes }: Inventory): readonly string[] =>
  nodes.flatMap(({ name, count }) => namesOfPart({ entry: name, ...(count !== undefined && { first: 1, last: count }) })),
);

/**
 * The pods when a step begins, in the worst case for that step: a rescheduled pod counts on its nodes if it may run there. The scheduler
 * spreads replicas, so such a pod gets a node without another replica. A drain gets at most one such pod, because the simulation has a
 * scenario for replicas that meet in one drained batch. Undefined if the pods are still those of the input.
 */
export function worstCasePods(
  world: World,
  groups: readonly PodGroup[],
  execution: TimelineStep,
  target: Target = targetOf(execution, world.inventory),
): readonly LocatedPod[] | undefined {
  const pods = changedPods(world, groups, execution);
  if (!pods) return undefined;
  const { mayRunOn } = locationsOf(world);
  const occupied = new Set(pods.map(({ node }) => node).filter(target.has));

  function nodeInTarget(pod: LocatedPod): string | undefined {
    if (target.has(pod.node)) return pod.node;
    if (execution.action === 'drain' && occupied.size > 0) return undefined;
    return target.names.find((node) => !occupied.has(node) && mayRunOn(pod, node, execution.id));
  }

  return pods.map((pod): LocatedPod => {
    const node = pod.choice && nodeInTarget(pod);
    if (node === undefined) return pod.isNew && pod.node === undefined ? { ...pod, node: ANOTHER_NODE } : pod;
    occupied.add(node);
    const isGuess = allNodeNames(world.inventory).some((other) => !target.has(other) && mayRunOn(pod, other, execution.id));
    return { ...pod, node, isGuess };
  });
}
