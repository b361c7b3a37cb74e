import { formatDuration } from '../model/duration.js';
import { findNode, type Inventory, isControlPlane, type Workload } from '../model/inventory.js';
import { memoize } from '../model/memoize.js';
import { platformOf } from '../kubernetes/platforms/detect.js';
import { POD_START_TIME } from '../simulate/engine/timing.js';
import { type Limit, limitsOf, membersByNode } from '../simulate/plan/disruption-limits.js';
import { type WorkloadFacts, workloadFacts } from '../simulate/workload/facts.js';
import { isReadyBeforeServing } from '../simulate/workload/serving.js';
import { DRAIN_STEP, type StepDocument } from './plans.js';
import { buildPlacementCommands, buildPlacementSteps, surgeSteps, workloadsWithRemedy } from './preparation/commands.js';
import type { Remedy } from './preparation/remedies.js';

/** What is done to each node between its drain and its uncordon. */
export interface NodeMaintenance {
  readonly commands: readonly string[];
  readonly reboots: boolean;
  /** The version of Kubernetes to install, after the commands. */
  readonly upgradesTo?: string | undefined;
  /** The restarts, switchovers and waits for Jobs that precede each drain. */
  readonly remedies?: readonly Remedy[];
  /** The workloads whose evicted pods must be Ready before the work on the only control-plane node. */
  readonly awaitedOnServer?: readonly string[];
}

/** The node names of each wave, in order. */
export type WaveLayout = readonly (readonly string[])[];

export const isControlPlaneNode = (inventory: Inventory, name: string): boolean => isControlPlane(findNode(inventory, name)!);

/** The replicated workloads on each node that no budget protects. A budget does not help if pods are Ready before they listen. */
const unprotectedByNode = memoize((inventory: Inventory) =>
  membersByNode(
    limitsOf(inventory).filter(
      ({ isBudget, workload, nodes }) => workload && nodes.length > 1 && (!isBudget || isReadyBeforeServing(inventory, workload)),
    ),
  ),
);

/** The workloads with several replicas whose new pods may not listen yet when they are Ready. */
const findUnprobedWorkloads = memoize((inventory: Inventory): readonly WorkloadFacts[] =>
  workloadFacts(inventory).filter((facts) => facts.replicas > 1 && isReadyBeforeServing(inventory, facts)),
);

/** The pause before the next drain that lets pods without a readiness probe start, since their status does not show when they serve. */
const POD_STARTUP_PAUSE = { wait: formatDuration(POD_START_TIME.most) };

/** The name by which a generated plan step refers to a workload. Cluster DNS may have only a product name, without a namespace. */
const workloadReference = ({ dns, key, label, name, namespace }: WorkloadFacts): string =>
  dns ? (namespace === undefined ? name : label) : key;

/**
 * For each wave, the workloads without a budget that could have too many pods on its nodes. Pods that earlier waves evicted may be on any
 * node, whatever the simulated scheduler chose.
 */
export function findWorkloadsAtRisk(inventory: Inventory, layout: WaveLayout): string[][] {
  const members = unprotectedByNode(inventory);
  const moved = new Map<Limit, number>();
  return layout.map((wave) => {
    const countNodesInWave = (limit: Limit): number => wave.filter((node) => members.get(node)?.has(limit)).length;
    const exposed =
      wave.length === 1
        ? []
        : [...moved].filter(([limit, count]) => Math.min(wave.length, countNodesInWave(limit) + count) > Math.max(1, limit.allowed));
    for (const node of wave) for (const [limit, count] of members.get(node) ?? []) moved.set(limit, (moved.get(limit) ?? 0) + count);
    return exposed.map(([{ workload }]) => workloadReference(workload!));
  });
}

/** The steps after a drain, up to the uncordon. A control-plane node must also serve again before the next one stops. */
function workSteps(inventory: Inventory, work: NodeMaintenance, suffix: string, isOnServer: boolean, pauses: boolean): StepDocument[] {
  const { commands, reboots, upgradesTo: to, awaitedOnServer: awaited = [] } = work;
  const gate = ['node-ready', ...(isOnServer ? ['apiserver-ready', 'etcd-healthy'] : [])];
  const component = platformOf(inventory)?.bundlesKubelet ? 'kubernetes' : 'kubelet';
  const steps = [
    ...(isOnServer && awaited.length > 0 ? [{ id: `moved-${suffix}`, action: 'gate', gate: 'pods-ready', pods: awaited }] : []),
    ...commands.map((command, index) => ({ id: `work${commands.length > 1 ? index + 1 : ''}-${suffix}`, action: 'run', command })),
    ...(to === undefined ? [] : [{ id: `upgrade-${suffix}`, action: 'upgrade', component, to }]),
    ...(reboots ? [{ id: `reboot-${suffix}`, action: 'reboot', mode: 'graceful' }] : []),
  ];
  const uncordon = { id: `uncordon-${suffix}`, action: 'uncordon', gate: 'pods-ready', ...(pauses && POD_STARTUP_PAUSE) };
  return [...steps.slice(0, -1), { ...steps.at(-1)!, gate }, uncordon];
}

/** The waits, rolling restarts and pauses that protect the workloads that may have a pod on the nodes of a wave. */
interface WavePrecautions {
  /** The workloads that must be Ready after each drain. If any are given, the nodes must form one batch, and are drained in turn. */
  readonly waitsFor?: readonly string[];
  readonly surges?: readonly Workload[];
  /** Whether to pause after the nodes are uncordoned, so that pods without a readiness probe can start. */
  readonly pauses?: boolean;
}

/** The plan steps that drain, maintain and uncordon `nodes`, `batch` nodes at a time. */
export function batchSteps(
  inventory: Inventory,
  work: NodeMaintenance,
  suffix: string,
  nodes: readonly string[],
  batch: number,
  { waitsFor = [], surges = [], pauses = false }: WavePrecautions = {},
): StepDocument[] {
  const drain = { id: `drain-${suffix}`, ...DRAIN_STEP };
  const rest = workSteps(inventory, work, suffix, isControlPlaneNode(inventory, nodes[0]!), pauses);
  if (waitsFor.length === 0)
    return [{ id: `wave-${suffix}`, each: { nodes, batch }, steps: [...surgeSteps(surges, suffix), drain, ...rest] }];
  const isUnprobed = findUnprobedWorkloads(inventory).some((facts) => waitsFor.includes(workloadReference(facts)));
  const wait = { id: `wait-${suffix}`, action: 'gate', gate: 'pods-ready', pods: waitsFor, ...(isUnprobed && POD_STARTUP_PAUSE) };
  return [
    ...(surges.length > 0 ? surgeSteps(surges, suffix, nodes) : [{ id: `cordon-${suffix}`, action: 'cordon', nodes }]),
    { id: `drains-${suffix}`, each: { nodes, batch: 1 }, steps: [drain, wait] },
    { id: `wave-${suffix}`, each: { nodes, batch }, steps: rest },
  ];
}

/** Builds the plan steps for waves of nodes. Consecutive waves of one size and role share a loop. Step ids end in their wave numbers. */
export function buildWaveSteps(
  inventory: Inventory,
  work: NodeMaintenance,
  layout: WaveLayout,
  from = 0,
  to = layout.length,
): StepDocument[] {
  const { remedies = [] } = work;
  const exposed = findWorkloadsAtRisk(inventory, layout);
  const fixed = buildPlacementCommands(inventory, remedies, layout);
  const needsOwnSteps = (index: number): boolean =>
    exposed[index]!.length + fixed[index]!.switchovers.length + fixed[index]!.jobWaits.length > 0;
  const loopKey = (index: number): string =>
    needsOwnSteps(index) ? `${index}` : `${layout[index]!.length} ${isControlPlaneNode(inventory, layout[index]![0]!)}`;
  const waveByNode = new Map(layout.flatMap((nodes, index) => nodes.map((name): [string | undefined, number] => [name, index])));
  /** Whether a wave before index `end` evicts a pod of the workload. That pod may then be on the nodes of any later wave. */
  const isReachedBefore = (end: number, { pods = [] }: Pick<Workload, 'pods'> | WorkloadFacts): boolean =>
    pods.some(({ node }) => (waveByNode.get(node) ?? end) < end);
  const steps: StepDocument[] = [];
  for (let [first, next] = [from, from + 1]; first < to; next++) {
    if (next < to && loopKey(next) === loopKey(first)) continue;
    const suffix = next === first + 1 ? `${next}` : `${first + 1}-to-${next}`;
    const nodes = layout.slice(first, next).flat();
    const precautions = {
      waitsFor: exposed[first]!,
      surges: workloadsWithRemedy(remedies, 'surge').filter((one) => isReachedBefore(next, one)),
      pauses: first < layout.length - 1 && findUnprobedWorkloads(inventory).some((one) => isReachedBefore(next, one)),
    };
    steps.push(
      ...buildPlacementSteps(fixed[first]!, nodes, suffix),
      ...batchSteps(inventory, work, suffix, nodes, layout[first]!.length, precautions),
    );
    first = next;
  }
  return steps;
}

/** The index of the wave of an executed step, from an id such as `drain-2-to-4#3`. */
export function parseWaveIndex(id: string): number {
  const [, first, loop, batch = 1] = /-(\d+)(-to-\d+)?(?:#(\d+))?/.exec(id)!;
  return Number(first) - 1 + (loop ? Number(batch) - 1 : 0);
}
