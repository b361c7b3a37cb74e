import { hasTrait } from '../../../model/actions.js';
import { distributionOn, isAllOfKubernetes } from '../../../kubernetes/platforms/components.js';
import { crossesMinor, restartsContainers } from '../../../kubernetes/container-hash.js';
import { countOf, findNode, type Inventory, type Node } from '../../../model/inventory.js';
import { NodeSet, sizeOfMembers } from '../../../model/node-set.js';
import { type Place, placeOf } from '../../../model/place.js';
import type { ActionStep } from '../../../model/plan.js';
import type { TimelineStep } from '../../../model/timeline.js';
import { platformOfVersion } from '../../../kubernetes/platforms/detect.js';
import { relation, type Row, type World } from '../relation.js';
import { isEverywhere, partsOf } from '../facts/targets.js';
import { groupOfDns, groupOfWorkload } from '../facts/pod-groups.js';
import { mayHavePodOn, nodesOfPods } from '../facts/pods.js';

const fields = {
  step: { type: 'string', what: "the step's id" },
  from: { type: 'string', what: 'the version that the kubelets have now', fact: 'kubeletVersion' },
  to: { type: 'string', what: 'the target version', fact: 'to' },
  nodes: { type: 'int', what: 'how many nodes the step upgrades from this version' },
  crossesMinor: { type: 'bool', what: 'whether the minor version changes', fact: 'kubeletVersion' },
  restartsContainers: {
    type: 'bool',
    what: 'whether this upgrade is known to restart every container',
    fact: 'kubeletVersion',
  },
  drained: {
    type: 'bool',
    what: 'whether the nodes were drained, rebooted or replaced earlier, or have no evictable pods',
  },
  bundled: { type: 'bool', what: 'whether the kubelet is a part of k3s or RKE2' },
} as const;

export const kubeletUpgrade = relation({
  name: 'kubeletUpgrade',
  what: 'A step that upgrades kubelets in place: one row for each version that they have now.',
  example: 'kubeletUpgrade.crossesMinor && !kubeletUpgrade.drained',
  fields,
  rows(world) {
    const { inventory, timeline, whole } = world;
    const upgrades = timeline.steps.filter(({ action, step }) => action === 'upgrade' && upgradesKubelets(step));
    const cleared = clearedBefore(upgrades, (whole ?? { timeline }).timeline.steps, inventory);
    return [...new Set(upgrades.map(({ step }) => step))].flatMap((step): Row<typeof fields>[] => {
      const executions = upgrades.filter((execution) => execution.step === step);
      const versions = versionsOf(executions, inventory);
      const drained = executions.every((execution) => cleared.has(execution));
      return [...versions].map(([from, { place, count }]) => ({
        values: {
          step: step.id,
          from,
          to: step.to,
          nodes: count,
          crossesMinor: crossesMinor(from, step.to),
          restartsContainers: restartsContainers(from, step.to),
          drained: drained || executions.every((execution) => hasNoEvictablePods(execution, world)),
          bundled: platformOfVersion(from)?.bundlesKubelet === true,
        },
        place: placeOf(step, 'action'),
        places: { from: place, crossesMinor: place, restartsContainers: place, to: placeOf(step, 'to') },
        of: step.id,
        steps: [step.id],
      }));
    });
  },
});

/** The kubelet versions on the targeted nodes, each with its first location and node count. */
function versionsOf(executions: readonly TimelineStep[], inventory: Inventory): Map<string | undefined, { place: Place; count: number }> {
  const found = new Map<string | undefined, { place: Place; count: number }>();
  const add = (node: Node, count: number) => {
    const own = found.get(node.kubeletVersion);
    if (own) own.count += count;
    else found.set(node.kubeletVersion, { place: placeOf(node, 'kubeletVersion'), count });
  };
  if (executions.some(isEverywhere)) for (const node of inventory.nodes) add(node, countOf(node));
  else {
    const nodes = new NodeSet(executions.flatMap((execution) => partsOf(execution, inventory)));
    for (const entry of nodes.entries()) {
      const node = findNode(inventory, entry);
      if (node) add(node, sizeOfMembers(nodes.of(entry)));
    }
  }
  return found;
}

/** A cluster upgrade includes kubelets only if it names nodes, as with kubeadm. k3s and RKE2 embed the kubelet. */
const upgradesKubelets = ({ component, nodes }: ActionStep): boolean =>
  component === 'kubelet' || distributionOn(component) !== undefined || (isAllOfKubernetes(component) && nodes !== undefined);

/** The upgrades from all of whose nodes earlier executions have removed the pods, together or in turn. */
function clearedBefore(upgrades: readonly TimelineStep[], all: readonly TimelineStep[], inventory: Inventory): ReadonlySet<TimelineStep> {
  if (upgrades.length === 0) return new Set();
  const removals = all.filter(({ action }) => hasTrait(action, 'hostReturns') || action === 'drain').sort((a, b) => b.from - a.from);
  const nodes = new NodeSet();
  const isCleared = (upgrade: TimelineStep): boolean => {
    while ((removals.at(-1)?.from ?? Infinity) <= upgrade.from) nodes.add(partsOf(removals.pop()!, inventory));
    return upgrade.nodeCount > 0 && nodes.hasAll(partsOf(upgrade, inventory));
  };
  return new Set(upgrades.toSorted((a, b) => a.from - b.from).filter(isCleared));
}

/** Whether the targeted nodes are known to run only DaemonSet and static pods. */
function hasNoEvictablePods(execution: TimelineStep, world: World): boolean {
  const { inventory } = world;
  if (isEverywhere(execution) || inventory.workloads.length === 0) return false;
  const groups = inventory.workloads.filter(({ kind }) => kind !== 'DaemonSet').map((workload) => groupOfWorkload(inventory, workload));
  if (inventory.dns) groups.push(groupOfDns(inventory));
  return groups.every((group) => nodesOfPods(group.pods) !== undefined && !mayHavePodOn(world, group, execution));
}
