import { hasLabels } from '../../../kubernetes/selector.js';
import { findNode, type Inventory, isControlPlane, type Node, type Workload } from '../../../model/inventory.js';
import { placeOf } from '../../../model/place.js';
import type { ActionStep } from '../../../model/plan.js';
import { qualifiedName } from '../../../model/resource.js';
import type { PoolRollout } from '../../../model/rollout.js';
import type { TimelineStep } from '../../../model/timeline.js';
import { relation, type Row, type World } from '../relation.js';
import { POD_START_TIME } from '../../simulate/engine/timing.js';
import { groupOfWorkload } from '../facts/pod-groups.js';
import { type Target, targetOfParts, worstCasePods } from '../facts/pods.js';
import { partNamed } from '../../../model/node-set.js';

const fields = {
  step: { type: 'string', what: 'id of the step that updates the pool' },
  workload: { type: 'string', what: 'the workload, as namespace/name' },
  poolSize: { type: 'int', what: 'the number of nodes in the pool' },
  poolZones: { type: 'int', what: 'the number of zones in which the pool can create nodes; 0 if unknown' },
  nodes: { type: 'int', what: 'the number of nodes that run its pods' },
  mayShareBatch: {
    type: 'bool',
    what: 'whether the order of nodes decides if this and concurrent updates disrupt all those nodes at once',
  },
  withinPool: { type: 'bool', what: 'whether all those nodes are in the pool, and it is updated in several batches' },
  slowStart: { type: 'string', what: 'why its pods may take long to recover; empty if nothing suggests that' },
  budgeted: { type: 'bool', what: 'whether it has a PodDisruptionBudget that the update respects' },
  volumeZones: { type: 'list<string>', what: 'the zones of its zonal volumes in which only this pool has nodes for it' },
} as const;

interface Update {
  readonly step: ActionStep;
  readonly pool: PoolRollout;
  readonly includes: (node: string) => boolean;
  readonly target: Target;
  /** The first execution of the update, before which none of its nodes is drained. */
  readonly first: TimelineStep;
  readonly from: number;
  readonly to: number;
}

export const poolWorkload = relation({
  name: 'poolWorkload',
  what: 'A workload, other than a DaemonSet, with pods in a node pool that a platform updates.',
  example: 'poolWorkload.mayShareBatch && !poolWorkload.budgeted',
  fields,
  rows(world) {
    const { inventory, timeline } = world.whole ?? world;
    const updates = updatesOf(inventory, timeline.steps);
    return updates.flatMap((update) => {
      const concurrent = updates.filter((other) => other === update || (other.from < update.to && update.from < other.to));
      return inventory.workloads.flatMap((workload) => rowOf(world.whole ?? world, workload, update, concurrent) ?? []);
    });
  },
});

function updatesOf(inventory: Inventory, executions: readonly TimelineStep[]): Update[] {
  const spans = new Map<ActionStep, Pick<Update, 'from' | 'to'>>();
  for (const { step, action, from, to } of executions)
    if (step.pool && (action === 'replace' || action === 'reboot')) spans.set(step, { from: spans.get(step)?.from ?? from, to });
  return [...spans].map(([step, span]) => {
    const members = new Set(step.pool!.nodes);
    const includes = (node: string): boolean => members.has(node) || members.has(findNode(inventory, node)?.name ?? '');
    const parts = [...members].map((name) => partNamed(inventory, name));
    const first = executions.find((execution) => execution.step.pool?.id === step.pool!.id)!;
    return { step, pool: step.pool!, includes, target: targetOfParts(parts, inventory), first, ...span };
  });
}

function rowOf(world: World, workload: Workload, update: Update, concurrent: readonly Update[]): Row<typeof fields> | undefined {
  if (workload.kind === 'DaemonSet') return undefined;
  const { inventory } = world;
  const { pool, step, first, target } = update;
  const pods = worstCasePods(world, [groupOfWorkload(inventory, workload)], first, target) ?? workload.pods;
  const nodes = [...new Set(pods?.flatMap(({ node }) => node ?? []))];
  if (!nodes.some(update.includes)) return undefined;
  return {
    values: {
      step: pool.id,
      workload: qualifiedName(workload),
      poolSize: pool.size,
      poolZones: pool.zones.length,
      nodes: nodes.length,
      mayShareBatch: pool.batch < pool.size && fitOneBatch(nodes, concurrent),
      withinPool: pool.batch < pool.size && nodes.every(update.includes),
      slowStart: slowStartOf(inventory, workload, nodes, pool),
      budgeted: pool.respectBudgets && (workload.budget ?? workload.roleBudgets) !== undefined,
      volumeZones: volumeZonesOf(inventory, workload, update, nodes),
    },
    place: placeOf(step, 'action'),
    places: { workload: placeOf(workload) },
    of: pool.id,
  };
}

const DATA_VOLUMES: ReadonlySet<string> = new Set(['persistentVolumeClaim', 'local', 'zonal']);

function slowStartOf(
  inventory: Inventory,
  { kind, volumes, pods = [], observedStart }: Workload,
  nodes: readonly string[],
  { pause }: PoolRollout,
): string {
  // A quick start in the dump may have found its image on the node, so it says nothing about a slow one.
  if (observedStart && observedStart.longest > POD_START_TIME.most && observedStart.longest <= pause) return '';
  if (findNode(inventory, nodes[0]!)?.labels?.['kubernetes.io/os'] === 'windows') return 'Windows images are slow to pull on a new node';
  const mayVote = kind === 'StatefulSet' && pods.length >= 3 && volumes?.some(({ type }) => DATA_VOLUMES.has(type));
  return mayVote ? 'a stateful cluster may lose its quorum while a member recovers' : '';
}

const fitOneBatch = (nodes: readonly string[], updates: readonly Update[]): boolean =>
  nodes.every((node) => updates.some(({ includes }) => includes(node))) &&
  updates.every(({ includes, pool }) => nodes.filter(includes).length <= pool.batch);

function volumeZonesOf(inventory: Inventory, workload: Workload, { includes }: Update, nodes: readonly string[]): string[] {
  if (!workload.volumes?.some(({ type }) => type === 'zonal')) return [];
  const zones = new Set(nodes.filter(includes).flatMap((name) => findNode(inventory, name)?.zone ?? []));
  const isAlternative = (node: Node): boolean =>
    !includes(node.name) && !isControlPlane(node) && !node.taints?.length && hasLabels(node.labels, workload.nodeSelector);
  return [...zones].filter((zone) => !inventory.nodes.some((node) => node.zone === zone && isAlternative(node)));
}
