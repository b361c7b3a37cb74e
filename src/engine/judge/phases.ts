import { withEdit } from '../../model/cluster-edit.js';
import { applySet } from '../../model/configure.js';
import type { Inventory, Node } from '../../model/inventory.js';
import { everyMember, type Members, overlap, union, without } from '../../model/node-set.js';
import type { TimelineStep } from '../../model/timeline.js';
import { serversOf } from './facts/api-path.js';
import type { World } from './relation.js';
import { isClusterUpgrade } from './facts/upgrades.js';
import { isEverywhere, nodeSetOf } from './facts/targets.js';

/**
 * Splits the plan into phases, each with the inventory as earlier edits and `configure` and `upgrade` steps have left it. A phase holds the
 * executions that start in it, and all impacts. After an upgrade, a new phase starts only at the next step on an API server, so that the
 * number of phases does not grow with the number of batches.
 */
export function phasesOf(world: World): readonly World[] {
  const worlds: World[] = [];
  let { inventory } = world;
  const changedBy = inventoryUpdater();
  let pending: TimelineStep[] = [];
  let steps: TimelineStep[] = [];
  const close = () => {
    if (steps.length > 0 || worlds.length === 0) worlds.push({ ...world, whole: world, inventory, timeline: { ...world.timeline, steps } });
    inventory = pending.reduce(changedBy, inventory);
    pending = [];
    steps = [];
  };
  for (const execution of world.timeline.steps.toSorted((a, b) => a.from - b.from)) {
    const startsPhase = () =>
      (execution.action === 'upgrade' && isClusterUpgrade(execution, world.inventory)) ||
      pending.some(({ action, step }) => action === 'configure' || step.edit) ||
      serversOf(execution, world.inventory).length > 0;
    if (pending.length > 0 && execution.action !== 'configure' && startsPhase()) close();
    if (execution.loadBalancers) {
      close();
      inventory = { ...inventory, loadBalancers: execution.loadBalancers };
    }
    if (changesInventory(execution)) pending.push(execution);
    steps.push(execution);
  }
  close();
  return worlds;
}

const FIELDS: Readonly<Record<string, 'kubeletVersion' | 'kubeProxyVersion'>> = {
  kubelet: 'kubeletVersion',
  'kube-proxy': 'kubeProxyVersion',
};

function changesInventory({ step: { action, set, instance, component, to, edit } }: TimelineStep): boolean {
  if (edit) return true;
  return action === 'configure'
    ? set !== undefined && instance === undefined
    : action === 'upgrade' && to !== undefined && (component === 'etcd' || Object.hasOwn(FIELDS, component ?? ''));
}

/** Applies executions to an inventory. A node group keeps its old version, the riskier one, until all its members are upgraded. */
function inventoryUpdater(): (inventory: Inventory, execution: TimelineStep) => Inventory {
  const done = new Map<string, Map<string, Members>>();
  /** Records that `members` now run `to`, and returns whether the whole entry does. */
  function recordUpgrade(node: Node, field: string, to: string, members: Members): boolean {
    const key = `${node.name}\0${field}`;
    const versions = done.get(key) ?? new Map<string, Members>();
    done.set(key, versions);
    for (const [other, had] of versions) if (other !== to) versions.set(other, without(had, members));
    const has = union(versions.get(to) ?? [], members);
    versions.set(to, has);
    return without(everyMember(node), has).length === 0;
  }
  return (inventory, execution) => {
    const { action, set, component, to, at, edit } = execution.step;
    if (edit) return withEdit(inventory, edit);
    if (action === 'configure') return applySet(inventory, set ?? {}, at).inventory;
    if (component === 'etcd') {
      if (!inventory.etcd) return inventory;
      const members = inventory.etcd.members?.map((member) => ({ ...member, version: to! }));
      return { ...inventory, etcd: { ...inventory.etcd, version: to!, ...(members && { members }) } };
    }
    const field = FIELDS[component ?? '']!;
    const place = { file: at.file, pointer: `${at.pointer}/to` };
    const nodes = isEverywhere(execution) ? undefined : nodeSetOf(execution, inventory);
    const upgraded = (node: Node): Node => {
      const members = nodes ? overlap(everyMember(node), nodes.of(node.name)) : everyMember(node);
      if (members.length === 0 || !recordUpgrade(node, field, to!, members)) return node;
      return { ...node, [field]: to!, at: { ...node.at, fields: { ...node.at.fields, [field]: place } } };
    };
    return { ...inventory, nodes: inventory.nodes.map(upgraded) };
  };
}
