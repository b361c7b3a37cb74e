/** Where the pods run once workloads have been scaled and rolled out. The scheduler's choice is unknown, so both extremes are tried. */
import { patched } from '../../kubernetes/patch.js';
import { RolloutScheduler, type WorkloadPlacer } from '../../kubernetes/scheduler/rollout-scheduler.js';
import type { Inventory, Pod } from '../../model/inventory.js';
import { lazy } from '../../model/memoize.js';
import type { ObjectEdit, Objects } from '../catalogue/patches/objects.js';
import type { Option, Room } from '../catalogue/patches/options.js';

/** `together`: a workload's new pods share one node wherever its constraints allow that. `apart`: each gets a node of its own. */
export const ARRANGEMENTS = ['together', 'apart'] as const;
export type Arrangement = (typeof ARRANGEMENTS)[number];

/** An old pod keeps its resources and counts for constraints, as it does while a rollout surges. */
const schedulerOf = (inventory: Inventory): RolloutScheduler => new RolloutScheduler(inventory, new Set(), []);

export function roomIn(inventory: Inventory): Room {
  const scheduler = lazy(() => schedulerOf(inventory));
  return (workload) => {
    const { eligible, fitting } = scheduler().begin(workload, false);
    return { eligible: eligible.length, fitting: fitting(workload.pods?.[0]?.volumeTopology).length };
  };
}

/** The node of each replica, with the running pods first. Undefined for an added pod that fits nowhere. */
function nodesOf(
  { workload, replicas, moves }: Option,
  placer: WorkloadPlacer,
  arrangement: Arrangement,
  turn: number,
): (string | undefined)[] {
  const pods = workload.pods!;
  const nodes = pods.map(({ node }) => node);
  const countOn = (node: string | undefined): number => nodes.filter((other) => other === node).length;
  const home = nodes.reduce((most, node) => (countOn(node) > countOn(most) ? node : most))!;
  const isTogether = arrangement === 'together' && moves !== 'spread';
  function emptiestOf(fitting: readonly string[]): string | undefined {
    const least = Math.min(...fitting.map(countOn));
    const emptiest = fitting.filter((node) => countOn(node) === least);
    return emptiest[turn % emptiest.length];
  }
  function destinationOf({ node, volumeTopology }: Pod): string | undefined {
    const fitting = placer.fitting(volumeTopology);
    if (isTogether) return node !== home && fitting.includes(home) ? home : undefined;
    const emptiest = emptiestOf(fitting);
    return countOn(emptiest) + 1 < countOn(node) ? emptiest : undefined;
  }
  const mayMove = moves !== 'nowhere' && !workload.volumes?.some(({ type }) => type === 'local');
  for (const [index, pod] of mayMove ? pods.entries() : []) {
    const node = destinationOf(pod);
    if (node !== undefined) placer.bind(node);
    nodes[index] = node ?? pod.node;
  }
  while (nodes.length < replicas) {
    const fitting = placer.fitting(undefined);
    const node = isTogether && fitting.includes(home) ? home : emptiestOf(fitting);
    if (node !== undefined) placer.bind(node);
    nodes.push(node);
  }
  return nodes;
}

function podEdits({ workload, change: { target } }: Option, nodes: readonly string[], objects: Objects): ObjectEdit[] {
  const pods = workload.pods!.map(({ name }) => objects.copiesOf({ kind: 'Pod', namespace: target.namespace, name }));
  return nodes.flatMap((nodeName, index): ObjectEdit[] => {
    const content = { spec: { nodeName } };
    if (index < pods.length) return nodeName === workload.pods![index]!.node ? [] : pods[index]!.map(({ place }) => ({ place, content }));
    const name = target.kind === 'StatefulSet' ? `${target.name}-${index}` : `${target.name}-added-${index}`;
    const own = { ...content, apiVersion: 'v1', kind: 'Pod', metadata: { name, uid: null }, status: { podIP: null, podIPs: null } };
    return pods[0]!.slice(0, 1).map(({ place, value }) => ({ place, content: patched(value, own), isNew: true }));
  });
}

export interface Placed {
  /** The patches of the options, and what the controllers then do to the pods. */
  readonly edits: readonly ObjectEdit[];
  /** The nodes of the workloads' pods, before and afterwards. */
  readonly nodes: ReadonlySet<string>;
  /** The options with a replica that fits nowhere. They have no edits. */
  readonly unplaced: readonly Option[];
}

export function place(inventory: Inventory, objects: Objects, options: readonly Option[], arrangement: Arrangement): Placed {
  const scheduler = schedulerOf(inventory);
  const placed = { edits: [] as ObjectEdit[], nodes: new Set<string>(), unplaced: [] as Option[] };
  for (const [turn, option] of options.entries()) {
    const { workload, change } = option;
    const nodes = nodesOf(option, scheduler.begin(workload, false), arrangement, turn);
    if (!nodes.every((node) => node !== undefined)) {
      placed.unplaced.push(option);
      continue;
    }
    for (const { content, isNew, ...name } of change.patches)
      for (const { place } of isNew ? objects.copiesOf(change.target).slice(0, 1) : objects.copiesOf(name))
        placed.edits.push({ place, content, isNew });
    // An autoscaler sets the replicas itself.
    for (const { place } of objects.copiesOf(change.target)) placed.edits.push({ place, content: { spec: { replicas: nodes.length } } });
    placed.edits.push(...podEdits(option, nodes, objects));
    for (const node of [...nodes, ...workload.pods!.map((pod) => pod.node!)]) placed.nodes.add(node);
  }
  return placed;
}
