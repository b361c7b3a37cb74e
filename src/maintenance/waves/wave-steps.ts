/** The plan that simulates waves. It mirrors the steps that the script runs, which are in `kubernetes/procedure/waves/steps.ts`. */
import { workDocuments } from '../../input/runbooks/plan/work-documents.js';
import { installationsSeenByGate } from '../../kubernetes/addons/recovery.js';
import { platformOf } from '../../kubernetes/platforms/detect.js';
import { hasManualWork } from '../../kubernetes/procedure/waves/steps.js';
import { formatDuration } from '../../model/duration.js';
import { SETTLE_TIME } from '../../model/gate-command.js';
import { type Inventory, isControlPlaneNode, namesOfNode, type Workload } from '../../model/inventory.js';
import { memoize, memoizePerKey } from '../../model/memoize.js';
import { actionsOf } from '../../model/plan.js';
import { type NodeMaintenance, stopsHost, type WorkCommand } from '../../model/work.js';
import { API_SERVER_STOP_TIME, stopApiServer } from '../../kubernetes/procedure/api-server.js';
import { platformCommandsFor } from '../../kubernetes/procedure/platform.js';
import { namesOfLeftBalancers } from '../../kubernetes/procedure/waves/balancers.js';
import { recoveryChecks } from '../../kubernetes/procedure/waves/precautions.js';
import { buildPlacementCommands, workloadsWithRemedy } from '../../kubernetes/procedure/waves/preparation.js';
import { POD_START_TIME } from '../../engine/simulate/engine/timing.js';
import { type Limit, limitsOf, membersByNode } from '../../engine/simulate/plan/disruption-limits.js';
import { type WorkloadFacts, workloadFacts } from '../../engine/simulate/workload/facts.js';
import { isReadyBeforeServing } from '../../engine/simulate/workload/serving.js';
import { DRAIN_STEP, loadPlan, planText, type StepDocument } from '../plans.js';
import { buildPlacementSteps, surgeSteps, toRunSteps } from '../preparation/steps.js';
import { joiningSteps, leavingSteps } from './balancer-steps.js';

/** The node names of each wave, in order. */
export type WaveLayout = readonly (readonly string[])[];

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

/** Steps that so many nodes of a wave take at the same time. */
interface Phase {
  readonly steps: readonly StepDocument[];
  readonly atOnce: number;
}

const showsStop = memoizePerKey((inventory: Inventory, command: string): boolean => {
  const each = { nodes: namesOfNode(inventory.nodes[0]!).slice(0, 1) };
  const { plan } = loadPlan(inventory, planText('waves', [{ each, steps: [{ action: 'run', command }] }]));
  return actionsOf(plan.steps).some(({ action }) => action === 'reboot' || action === 'shutdown' || action === 'replace');
});

/** The phases of each part of the work. A control-plane node must also serve again before the next one stops. */
function workPhases(inventory: Inventory, work: NodeMaintenance, suffix: string, isOnServer: boolean): Phase[] {
  const { commands, reboots, upgradesTo: to, localJobs = 1 } = work;
  const component = platformOf(inventory)?.bundlesKubelet ? 'kubernetes' : 'kubelet';
  const onNodes = hasManualWork(inventory, work) ? 1 : Infinity;
  const parts = commands.map((command, index): Phase & Pick<WorkCommand, 'reboot'> => {
    const documents = workDocuments(command, stopsHost(command) && showsStop(inventory, command.text));
    const steps = documents.map((one, n) => ({
      id: `${n > 0 ? 'restart' : 'work'}${commands.length > 1 ? index + 1 : ''}-${suffix}`,
      ...one,
    }));
    const atOnce = command.onlyReboots ? Infinity : command.place === 'local' ? Math.min(localJobs, onNodes) : onNodes;
    return { steps, reboot: command.reboot, atOnce };
  });
  if (to !== undefined)
    parts.push({ steps: [{ id: `upgrade-${suffix}`, action: 'upgrade', component, to }], reboot: 'never', atOnce: onNodes });
  // No input shows how a host shuts down, so the reboot has no `mode`.
  if (reboots) parts.push({ steps: [{ id: `reboot-${suffix}`, action: 'reboot' }], reboot: 'certain', atOnce: Infinity });
  const stop = isOnServer && work.stopsApiServer ? stopApiServer(platformCommandsFor(inventory)).map(({ text }) => text) : [];
  return parts.flatMap(({ steps, reboot, atOnce }, index): Phase[] => {
    const last = steps.at(-1)!;
    const gate = [
      ...(last['action'] === 'run' && (reboot === 'certain' || reboot === 'possible') ? ['node-rebooted'] : []),
      ...(index < parts.length - 1 ? [] : ['node-ready', ...(isOnServer ? ['apiserver-ready', 'etcd-healthy'] : [])]),
    ];
    const before = stopsHost({ reboot }) ? toRunSteps(`stop${index + 1}.`, suffix, stop) : [];
    // The last of several commands waits until the process has exited.
    if (before.length > 1) before.push({ ...before.pop(), duration: formatDuration(API_SERVER_STOP_TIME), affects: {} });
    const [opening, closing] = [[...before, ...steps.slice(0, -1)], { ...last, ...(gate.length > 0 && { gate }) }];
    // The reboots overlap even if their commands run in turn.
    const overlapping = stopsHost({ reboot }) ? Math.max(atOnce, onNodes) : atOnce;
    return [
      { steps: opening, atOnce },
      { steps: [closing], atOnce: overlapping },
    ].filter((phase) => phase.steps.length > 0);
  });
}

/** The steps of the work on a worker, without the drain and the waits around them. */
export const workSteps = (inventory: Inventory, work: NodeMaintenance): StepDocument[] =>
  workPhases(inventory, work, '1', false).flatMap(({ steps }) => steps);

/** The uncordon, with what the gate waits for before the next wave. Its settle time also lets pods without a readiness probe start. */
function uncordonStep(inventory: Inventory, work: NodeMaintenance, suffix: string): StepDocument {
  const checks = new Set([
    ...installationsSeenByGate(inventory).map(({ recovery }) => recovery.command),
    ...recoveryChecks(inventory, work),
  ]);
  const gate = ['pods-ready', ...[...checks].map((command) => ({ command }))];
  return { id: `uncordon-${suffix}`, action: 'uncordon', gate, wait: formatDuration(SETTLE_TIME) };
}

/** What protects the workloads that may have a pod on the nodes of a wave. */
interface WavePrecautions {
  /** The workloads that must be Ready after each drain. */
  readonly waitsFor?: readonly string[];
  readonly surges?: readonly Workload[];
}

/** The plan steps that drain, maintain and uncordon `nodes`: either one node at a time, or as one wave. */
export function batchSteps(
  inventory: Inventory,
  work: NodeMaintenance,
  suffix: string,
  nodes: readonly string[],
  batch: number,
  { waitsFor = [], surges = [] }: WavePrecautions = {},
): StepDocument[] {
  const isOnServer = isControlPlaneNode(inventory, nodes[0]!);
  const pods = isOnServer ? (work.awaitedOnServer ?? []) : waitsFor;
  const isUnprobed = findUnprobedWorkloads(inventory).some((facts) => waitsFor.includes(workloadReference(facts)));
  const wait = {
    id: `${isOnServer ? 'moved' : 'wait'}-${suffix}`,
    action: 'gate',
    gate: 'pods-ready',
    pods,
    ...(isUnprobed && POD_STARTUP_PAUSE),
  };
  const phases: Phase[] = [
    { steps: leavingSteps(inventory, work, suffix, nodes), atOnce: batch },
    { steps: [{ id: `drain-${suffix}`, ...DRAIN_STEP }, ...(pods.length > 0 ? [wait] : [])], atOnce: 1 },
    ...workPhases(inventory, work, suffix, isOnServer),
    { steps: joiningSteps(inventory, work, suffix, nodes), atOnce: batch },
    { steps: [uncordonStep(inventory, work, suffix)], atOnce: batch },
  ].filter(({ steps }) => steps.length > 0);
  if (batch === 1 || work.isSimultaneous)
    return [
      { id: `wave-${suffix}`, each: { nodes, batch }, steps: [...surgeSteps(surges, suffix), ...phases.flatMap(({ steps }) => steps)] },
    ];
  return [
    ...(surges.length > 0 ? surgeSteps(surges, suffix, nodes) : [{ id: `cordon-${suffix}`, action: 'cordon', nodes }]),
    ...phases.map(({ steps, atOnce }, index) => ({
      id: `wave-${suffix}.${index + 1}`,
      each: { nodes, batch: Math.min(batch, atOnce) },
      steps,
    })),
  ];
}

/** Builds the plan steps for waves of nodes. Consecutive waves of one node with the same role share a loop. Step ids end in their wave numbers. */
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
    layout[index]!.length > 1 || fixed[index]!.switchovers.length + fixed[index]!.afterCordon.length > 0;
  const balancersOf = (index: number): string => namesOfLeftBalancers(inventory, work, layout[index]!).join();
  const loopKey = (index: number): string =>
    needsOwnSteps(index) ? `${index}` : `${isControlPlaneNode(inventory, layout[index]![0]!)} ${balancersOf(index)}`;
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
  const [, first, loop, batch = 1] = /-(\d+)(-to-\d+)?[^#]*(?:#(\d+))?/.exec(id)!;
  return Number(first) - 1 + (loop ? Number(batch) - 1 : 0);
}
