/** The steps of a plan that maintains nodes in waves. */
import { formatDuration } from '../model/duration.js';
import { findNode, type Inventory, isControlPlane, type Workload } from '../model/inventory.js';
import { memoize } from '../model/memoize.js';
import { platformOf } from '../kubernetes/platforms/detect.js';
import { POD_START } from '../simulate/engine/timing.js';
import { type Limit, limitsOf, membersByNode } from '../simulate/plan/disruption-limits.js';
import { type WorkloadFacts, workloadFacts } from '../simulate/workload/facts.js';
import { isReadyBeforeServing } from '../simulate/workload/serving.js';
import { DRAIN, type StepDocument } from './plans.js';
import { fixedCommands, fixedSteps, surgeSteps, workloadsWith } from './preparation/commands.js';
import type { Remedy } from './preparation/remedies.js';

/** What is done to each node between its drain and its uncordon. */
export interface Work {
  readonly commands: readonly string[];
  readonly reboots: boolean;
  /** The version of Kubernetes that it installs, after the commands. */
  readonly upgradesTo?: string | undefined;
  /** What precedes each drain. */
  readonly remedies?: readonly Remedy[];
  /** The workloads whose evicted pods must be Ready before the work on the only control-plane node. */
  readonly awaitedOnServer?: readonly string[];
}

export type Layout = readonly (readonly string[])[];

export const isServer = (inventory: Inventory, name: string): boolean => isControlPlane(findNode(inventory, name)!);

/** A budget counts a pod without a readiness probe as available before it listens, and so protects nothing. */
const unprotectedByNode = memoize((inventory: Inventory) =>
  membersByNode(
    limitsOf(inventory).filter(
      ({ isBudget, workload, nodes }) => workload && nodes.length > 1 && (!isBudget || isReadyBeforeServing(inventory, workload)),
    ),
  ),
);

/** The workloads with several replicas whose new pods may not listen yet when they are Ready. */
const unprobedOf = memoize((inventory: Inventory): readonly WorkloadFacts[] =>
  workloadFacts(inventory).filter((facts) => facts.replicas > 1 && isReadyBeforeServing(inventory, facts)),
);

/** How long such a pod gets to start before the next drain, since no gate can tell. */
const UNPROBED_PAUSE = { wait: formatDuration(POD_START.most) };

/** How a step names a workload. Cluster DNS may be known only by its provider. */
const referenceOf = ({ dns, key, label, name, namespace }: WorkloadFacts): string => (dns ? (namespace === undefined ? name : label) : key);

/**
 * For each wave, the workloads without a budget that could have too many pods on its nodes. Pods that earlier waves evicted may be on any
 * node, whatever the simulated scheduler chose.
 */
export function exposedWorkloads(inventory: Inventory, layout: Layout): string[][] {
  const members = unprotectedByNode(inventory);
  const moved = new Map<Limit, number>();
  return layout.map((wave) => {
    const here = (limit: Limit): number => wave.filter((node) => members.get(node)?.has(limit)).length;
    const exposed =
      wave.length === 1
        ? []
        : [...moved].filter(([limit, count]) => Math.min(wave.length, here(limit) + count) > Math.max(1, limit.allowed));
    for (const node of wave) for (const [limit, count] of members.get(node) ?? []) moved.set(limit, (moved.get(limit) ?? 0) + count);
    return exposed.map(([{ workload }]) => referenceOf(workload!));
  });
}

/** A control-plane node must also serve again before the next one stops. */
function workSteps(inventory: Inventory, work: Work, suffix: string, isOnServer: boolean, pauses: boolean): StepDocument[] {
  const { commands, reboots, upgradesTo: to, awaitedOnServer: awaited = [] } = work;
  const gate = ['node-ready', ...(isOnServer ? ['apiserver-ready', 'etcd-healthy'] : [])];
  const component = platformOf(inventory)?.bundlesKubelet ? 'kubernetes' : 'kubelet';
  const steps = [
    ...(isOnServer && awaited.length > 0 ? [{ id: `moved-${suffix}`, action: 'gate', gate: 'pods-ready', pods: awaited }] : []),
    ...commands.map((command, index) => ({ id: `work${commands.length > 1 ? index + 1 : ''}-${suffix}`, action: 'run', command })),
    ...(to === undefined ? [] : [{ id: `upgrade-${suffix}`, action: 'upgrade', component, to }]),
    ...(reboots ? [{ id: `reboot-${suffix}`, action: 'reboot', mode: 'graceful' }] : []),
  ];
  const uncordon = { id: `uncordon-${suffix}`, action: 'uncordon', gate: 'pods-ready', ...(pauses && UNPROBED_PAUSE) };
  return [...steps.slice(0, -1), { ...steps.at(-1)!, gate }, uncordon];
}

/** What a wave does for the workloads that may have a pod on its nodes by then. */
interface Care {
  /** The nodes are drained in turn, with a wait for these workloads. That needs a single batch. */
  readonly waitsFor?: readonly string[];
  readonly surges?: readonly Workload[];
  /** A pause follows the wave. */
  readonly pauses?: boolean;
}

/** Maintains `nodes` in batches. */
export function batchSteps(
  inventory: Inventory,
  work: Work,
  suffix: string,
  nodes: readonly string[],
  batch: number,
  { waitsFor = [], surges = [], pauses = false }: Care = {},
): StepDocument[] {
  const drain = { id: `drain-${suffix}`, ...DRAIN };
  const rest = workSteps(inventory, work, suffix, isServer(inventory, nodes[0]!), pauses);
  if (waitsFor.length === 0)
    return [{ id: `wave-${suffix}`, each: { nodes, batch }, steps: [...surgeSteps(surges, suffix), drain, ...rest] }];
  const isUnprobed = unprobedOf(inventory).some((facts) => waitsFor.includes(referenceOf(facts)));
  const wait = { id: `wait-${suffix}`, action: 'gate', gate: 'pods-ready', pods: waitsFor, ...(isUnprobed && UNPROBED_PAUSE) };
  return [
    ...(surges.length > 0 ? surgeSteps(surges, suffix, nodes) : [{ id: `cordon-${suffix}`, action: 'cordon', nodes }]),
    { id: `drains-${suffix}`, each: { nodes, batch: 1 }, steps: [drain, wait] },
    { id: `wave-${suffix}`, each: { nodes, batch }, steps: rest },
  ];
}

/** Consecutive waves of one size and role share a loop. The ids of the steps end in the numbers of their waves. */
export function stepsOfWaves(inventory: Inventory, work: Work, layout: Layout, from = 0, to = layout.length): StepDocument[] {
  const { remedies = [] } = work;
  const exposed = exposedWorkloads(inventory, layout);
  const fixed = fixedCommands(inventory, remedies, layout);
  const isSpecial = (index: number): boolean =>
    exposed[index]!.length + fixed[index]!.switchovers.length + fixed[index]!.jobWaits.length > 0;
  const kindOf = (index: number): string =>
    isSpecial(index) ? `${index}` : `${layout[index]!.length} ${isServer(inventory, layout[index]![0]!)}`;
  const waveByNode = new Map(layout.flatMap((nodes, index) => nodes.map((name): [string | undefined, number] => [name, index])));
  /** Once a pod has been evicted, it may be on the nodes of any later wave. */
  const isReachedBefore = (end: number, { pods = [] }: Pick<Workload, 'pods'> | WorkloadFacts): boolean =>
    pods.some(({ node }) => (waveByNode.get(node) ?? end) < end);
  const steps: StepDocument[] = [];
  for (let [first, next] = [from, from + 1]; first < to; next++) {
    if (next < to && kindOf(next) === kindOf(first)) continue;
    const suffix = next === first + 1 ? `${next}` : `${first + 1}-to-${next}`;
    const nodes = layout.slice(first, next).flat();
    const care = {
      waitsFor: exposed[first]!,
      surges: workloadsWith(remedies, 'surge').filter((one) => isReachedBefore(next, one)),
      pauses: first < layout.length - 1 && unprobedOf(inventory).some((one) => isReachedBefore(next, one)),
    };
    steps.push(...fixedSteps(fixed[first]!, nodes, suffix), ...batchSteps(inventory, work, suffix, nodes, layout[first]!.length, care));
    first = next;
  }
  return steps;
}

/** The index of the wave to which an execution of these steps belongs. */
export function waveOf(id: string): number {
  const [, first, loop, batch = 1] = /-(\d+)(-to-\d+)?(?:#(\d+))?/.exec(id)!;
  return Number(first) - 1 + (loop ? Number(batch) - 1 : 0);
}
