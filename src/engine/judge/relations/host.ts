import { hasTrait, modeOf } from '../../../model/actions.js';
import { milliseconds } from '../../../model/duration.js';
import { findNode, type Inventory, isControlPlane, type Node } from '../../../model/inventory.js';
import { memoize } from '../../../model/memoize.js';
import { kubeletGates } from './component.js';
import { nameOfPart, namesOfPart, type NodePart, NodeSet, partNamed, sizeOfPart } from '../../../model/node-set.js';
import { oldestBySkew } from '../../../kubernetes/skew-policy.js';
import { placeOf } from '../../../model/place.js';
import type { TimelineStep } from '../../../model/timeline.js';
import { EFFECT_TAGS } from '../../../model/effects.js';
import { commandsOf, effectsOf } from '../facts/commands.js';
import { withOsDefaults } from '../facts/os-defaults.js';
import { emptiesNodes } from '../facts/empties-nodes.js';
import { placesOf, relation, type Row, type World } from '../relation.js';
import { partsOf } from '../facts/targets.js';
import { groupOfWorkload, workloadsByKey } from '../facts/pod-groups.js';
import { locationsOf, mayHavePodOn, targetOfParts } from '../facts/pods.js';

const fields = {
  step: { type: 'string', what: "the step's id" },
  action: { type: 'string', what: 'what the step does' },
  node: { type: 'string', what: 'name of the first of them' },
  count: { type: 'int', what: 'the number of nodes' },
  nodes: { type: 'list<string>', what: 'the node names, with groups expanded' },
  controlPlane: { type: 'bool', what: 'whether they run the control plane' },
  drained: { type: 'bool', what: 'whether each was drained before and not uncordoned since' },
  busy: {
    type: 'bool',
    what: 'whether any may have listed pods other than DaemonSet pods, or their replacements, when it stops',
    fact: 'workloads',
  },
  boots: { type: 'bool', what: 'whether each is rebooted, or shut down and started by a later step' },
  outage: { type: 'double', what: 'the likely downtime of each, in seconds' },
  at: { type: 'double', what: 'when the first of them stops, likely, in seconds after the start of the plan' },
  ranBefore: { type: 'list<string>', what: 'commands of run steps that have ended by then' },
  effectsBefore: { type: 'list<string>', what: 'the effects of those commands', words: EFFECT_TAGS },
  mode: { type: 'string', what: 'how they are stopped', words: ['graceful', 'abrupt'] },
  kubeletVersion: { type: 'string', what: "the kubelet's version" },
  kubeletGates: { type: 'list<string>', what: 'feature gates of the kubelet that are set, as Name=true', fact: 'kubelet/flags' },
  shutdownGracePeriod: {
    type: 'double',
    what: 'time that pods get when the node shuts down, in seconds',
    fact: 'kubelet/shutdownGracePeriod',
  },
  swapAtBoot: { type: 'bool', what: 'whether swap is enabled at boot', fact: 'swapAtBoot' },
  unattendedUpgrades: { type: 'bool', what: 'whether unattended upgrades are enabled', fact: 'unattendedUpgrades' },
  failSwapOn: { type: 'bool', what: 'whether the kubelet refuses to start with swap enabled; defaults to true' },
  rotateCertificates: { type: 'bool', what: 'whether kubelet client certificate rotation is enabled', fact: 'kubelet/rotateCertificates' },
} as const;

export const host = relation({
  name: 'host',
  momentary: true,
  what: 'Nodes that a step stops (reboot, shutdown, replace, remove) or cuts off (disconnect). Nodes with equal fields share one row across batches.',
  example: 'host.swapAtBoot && host.failSwapOn',
  fields,
  rows(world) {
    const { inventory, timeline } = world;
    const commands = commandsOf(world);
    const effects = effectsOf(world);
    const { steps } = (world.whole ?? world).timeline;
    const started = startsAfter(steps, inventory);
    const groups = new Map<
      string,
      {
        row: Row<typeof fields>;
        names: Set<string>;
        nodes: string[];
        count: number;
        executions: Set<string>;
        planStep: string;
        busyTests: (() => boolean)[];
      }
    >();
    const drained = new NodeSet();
    const least = { kubeletVersion: oldestBySkew(inventory)?.onNodes };
    const own = new Set(timeline.steps);
    for (const execution of steps) {
      const emptied = emptiesNodes(execution.step);
      if (emptied === true) drained.add(partsOf(execution, inventory));
      if (emptied === false) drained.remove(partsOf(execution, inventory));
      if (!hasTrait(execution.action, 'stopsHost') || !own.has(execution)) continue;
      const earlier = { ranBefore: commands.before(execution.from), effectsBefore: effects.before(execution.from) };
      const startedLater = execution.action === 'shutdown' ? started(execution) : undefined;
      const stepKey = `${execution.step.at.file}${execution.step.at.pointer}\0${JSON.stringify([outageOf(execution), earlier])}`;
      const parts = partsOf(execution, inventory);
      const allDrained = drained.hasAll(parts);
      for (const part of parts) {
        const entry = findNode(inventory, part.entry);
        if (!entry) continue;
        const node = withOsDefaults(entry, inventory);
        const name = nameOfPart(part);
        const isDrained = allDrained || drained.has(part);
        const wasBusy = busyNodes(inventory)?.hasSome(part);
        const isBusy = (): boolean => isBusyAt(world, execution, part, isDrained);
        // Few rules ask about the pods of a drained host, so these are only followed on demand.
        const busyKey = wasBusy !== undefined && !isDrained && isBusy();
        const boots = startedLater ? startedLater.hasSome(part) : execution.action === 'reboot';
        // Equal nodes share a row, which keeps large clusters cheap.
        const key = `${stepKey}\0${isDrained}\0${wasBusy}\0${busyKey}\0${boots}\0${nodeKey(node)}`;
        let group = groups.get(key);
        if (!group) {
          const row = rowOf(execution, name, node, isDrained, earlier, boots);
          groups.set(
            key,
            (group = { row, names: new Set(), nodes: [], count: 0, executions: new Set(), planStep: execution.step.id, busyTests: [] }),
          );
        }
        group.busyTests.push(isBusy);
        group.executions.add(execution.id);
        if (group.names.has(name)) continue;
        group.names.add(name);
        group.count += sizeOfPart(part);
        group.nodes.push(...namesOfPart(part));
      }
    }
    return [...groups.values()].map(({ row, nodes, count, executions, planStep, busyTests }) => ({
      ...row,
      least,
      // A row that spans several batches refers to the plan step.
      values: {
        ...row.values,
        count,
        nodes,
        ...(executions.size > 1 && { step: planStep }),
        get busy() {
          return busyNodes(inventory) && busyTests.some((test) => test());
        },
      },
      count,
      steps: [...executions],
    }));
  },
});

/** A key over the node's own fields in a row. */
function nodeKey(node: Node): string {
  const { kubelet } = node;
  const own = kubelet && JSON.stringify([kubeletGates(node), graceOf(kubelet), kubelet.failSwapOn ?? true, kubelet.rotateCertificates]);
  return `${isControlPlane(node)}\0${node.kubeletVersion}\0${node.swapAtBoot}\0${node.unattendedUpgrades}\0${own ?? DEFAULT_KUBELET_KEY}`;
}
const DEFAULT_KUBELET_KEY = JSON.stringify([undefined, undefined, true, undefined]);

const graceOf = ({ shutdownGracePeriod }: NonNullable<Node['kubelet']>): number | undefined =>
  shutdownGracePeriod === undefined ? undefined : (milliseconds(shutdownGracePeriod) ?? 0) / 1000;

/** The downtime of each host in seconds. An execution may span several batches and the waits between them. */
const outageOf = ({ from, to, rounds = 1, step }: TimelineStep): number =>
  (to - from - (rounds - 1) * (step.wait?.likely ?? 0)) / rounds / 1000;

function rowOf(
  execution: TimelineStep,
  name: string,
  node: Node,
  drained: boolean,
  earlier: Record<'ranBefore' | 'effectsBefore', readonly string[]>,
  boots: boolean,
): Row<typeof fields> {
  const { id, step, from } = execution;
  const { kubelet } = node;
  const ofKubelet = (field: string) => placeOf(node, kubelet ? `kubelet/${field}` : 'kubelet');
  return {
    values: {
      step: id,
      action: step.action,
      node: name,
      count: 1,
      nodes: [name],
      controlPlane: isControlPlane(node),
      drained,
      busy: undefined,
      boots,
      outage: outageOf(execution),
      at: from / 1000,
      ...earlier,
      mode: modeOf(step),
      kubeletVersion: node.kubeletVersion,
      kubeletGates: kubeletGates(node),
      shutdownGracePeriod: kubelet && graceOf(kubelet),
      swapAtBoot: node.swapAtBoot,
      unattendedUpgrades: node.unattendedUpgrades,
      failSwapOn: kubelet?.failSwapOn ?? true,
      rotateCertificates: kubelet?.rotateCertificates,
    },
    place: placeOf(step, 'action'),
    places: {
      node: placeOf(node, 'name'),
      ...placesOf(node, ['kubeletVersion', 'swapAtBoot', 'unattendedUpgrades']),
      shutdownGracePeriod: ofKubelet('shutdownGracePeriod'),
      failSwapOn: ofKubelet('failSwapOn'),
      rotateCertificates: ofKubelet('rotateCertificates'),
    },
    of: node.name,
    steps: [id],
  };
}

/** The nodes that `start` steps boot during or after an execution. */
const startsAfter = (steps: readonly TimelineStep[], inventory: Inventory) => {
  const starts = steps.filter(({ action }) => action === 'start');
  return ({ from }: TimelineStep): NodeSet =>
    new NodeSet(starts.filter((one) => one.from >= from).flatMap((one) => partsOf(one, inventory)));
};

/** The nodes on which the input lists pods of these workloads that a drain would evict. */
function nodesOfEvictable(workloads: Inventory['workloads'], inventory: Inventory): NodeSet {
  const names = new Set<string>();
  for (const { kind, pods = [] } of workloads)
    if (kind !== 'DaemonSet') for (const { node } of pods) if (node !== undefined) names.add(node);
  return new NodeSet([...names].map((name) => partNamed(inventory, name)));
}

/** Before the plan. Undefined if workloads are missing. */
const busyNodes = memoize((inventory: Inventory): NodeSet | undefined =>
  inventory.unsaid?.has('workloads') ? undefined : nodesOfEvictable(inventory.workloads, inventory),
);

/** The nodes of the workloads whose pods the plan never moves. */
const alwaysBusyNodes = memoize((world: World): NodeSet => {
  const { inventory } = world;
  const changed = new Set(locationsOf(world).changed);
  const unchanged = inventory.workloads.filter((workload) => !changed.has(groupOfWorkload(inventory, workload).key));
  return nodesOfEvictable(unchanged, inventory);
});

function isBusyAt(world: World, execution: TimelineStep, part: NodePart, isDrained: boolean): boolean {
  if (alwaysBusyNodes(world.whole ?? world).hasSome(part)) return true;
  const { inventory } = world;
  const { changed, changedOn } = locationsOf(world);
  const target = targetOfParts([part], inventory);
  const mayBeThere = (key: string): boolean =>
    mayHavePodOn(world, { key, pods: workloadsByKey(inventory).get(key)?.pods }, execution, target);
  return target.names.flatMap(changedOn).some(mayBeThere) || (!isDrained && changed.some(mayBeThere));
}
