/** The order for maintaining nodes: which are left out, the waves of the workers, and then the control plane. */
import { tolerateOptions } from '../../advice/tolerations.js';
import type { PodLocations } from '../../engine/simulate/pods/pod-locations.js';
import { isCordoned } from '../../kubernetes/scheduler/filters/node-unschedulable.js';
import { sumOf } from '../../model/collections.js';
import { counts, type Harm } from '../../model/decision.js';
import { HOLD_REMEDIES } from '../../model/impacts/holds.js';
import { findNode, type Inventory, isControlPlaneNode } from '../../model/inventory.js';
import type { LeftOut, Order } from '../../model/maintenance.js';
import type { TimelineStep } from '../../model/timeline.js';
import { worded } from '../../model/wording.js';
import type { NodeMaintenance } from '../../model/work.js';
import type { Run } from '../../engine/simulate/engine/run.js';
import { membersByNode } from '../../engine/simulate/plan/disruption-limits.js';
import type { ClusterWithPolicy } from '../cluster-with-policy.js';
import { forecastWaves } from './forecast-waves.js';
import { rankNodes, waveLimit } from './choose-wave.js';
import type { GeneratedPlan } from '../plans.js';
import { runSerialTrial, createNewHarmTest, limitsUnderPolicy, type WavesTrial, createWavesSimulator } from './trials.js';
import type { QuickOutcome } from '../what-if.js';
import { harmsOfDrain, splitSerialHarms } from './unavoidable.js';
import { findWorkloadsAtRisk, type WaveLayout } from './wave-steps.js';

export interface OrderRequest {
  readonly nodes: readonly string[];
  readonly work: NodeMaintenance;
  readonly maxWave: number | undefined;
  readonly onProgress: (stage: string) => void;
}

/** Leaves out a node that is NotReady or cordoned, because the plan would end by uncordoning it. */
export function excludeIfOutOfService(inventory: Inventory, name: string): LeftOut[] {
  const node = findNode(inventory, name)!;
  if (node.ready === false) return [{ node: name, reason: 'it is NotReady', remedy: 'Repair or remove the node first.' }];
  return isCordoned(node) ? [{ node: name, reason: 'it is cordoned already', remedy: 'Uncordon it if it should take part.' }] : [];
}

const ASK_OWNER_ADVICE = 'Ask the owner of the workload';

function suggestRemedy(harm: Harm): string {
  const { kind, result, hasUnmanagedPod, heldBy } = harm;
  if (heldBy) return HOLD_REMEDIES[heldBy]!;
  const accept = tolerateOptions([harm]).map((option) => ` To accept the loss, add ${option}`);
  if (result === 'data loss')
    return `Wait until the Job has finished, as --prepare does, or move the data, before the node is drained.${accept.join('')}`;
  if (kind === 'drain-blocked') return `${ASK_OWNER_ADVICE} to relax the budget, or to bring up another Ready replica on another node.`;
  if (hasUnmanagedPod)
    return `${ASK_OWNER_ADVICE} to delete the pod, or to put it under a controller. premortem review can accept its deletion.`;
  return kind === 'drain-failed'
    ? `${ASK_OWNER_ADVICE} to move its pods off the node.`
    : 'Check that the work does not cause this, and that the pods can start on another node.';
}

/**
 * Whether an effect of a node's drain keeps the node out of the plan: certain data loss, endless downtime, or a blocked drain, even an
 * ignored one. The loss of a pod's data refuses the whole order instead, and so does a rule's error, which is no fault of one node.
 */
function preventsNodeMaintenance({ result, accepted, lasts, isPossible, isPodData, kind }: Harm): boolean {
  if (isPossible || isPodData || kind === 'rule') return false;
  const isEndless = result === 'downtime' && lasts === null && kind !== 'protected-pod';
  return isEndless || result === 'data loss' || (accepted?.result ?? result) === 'blocked';
}

/** The drains of a run with one node at a time, each with the downtime, data loss or blocks that begin before the next drain. */
function harmsByDrain({ run, decide }: QuickOutcome): { readonly drain: TimelineStep; readonly harms: readonly Harm[] }[] {
  const drains = run.steps.filter(({ action }) => action === 'drain');
  return drains.map((drain, index) => ({ drain, harms: decide(drain.from, drains[index + 1]?.from).harms }));
}

interface SerialBaseline {
  readonly nodes: readonly string[];
  readonly leftOut: readonly LeftOut[];
  readonly duration: number;
  readonly byNode: ReadonlyMap<string, readonly Harm[]>;
}

/** Simulates maintaining one node at a time, as the baseline for larger waves. Leaves out the nodes that cannot be maintained. */
function simulateSerialOrder(assessor: ClusterWithPolicy, { nodes: selected, work, onProgress }: OrderRequest): SerialBaseline {
  const { inventory } = assessor;
  const leftOut = selected.flatMap((name) => excludeIfOutOfService(inventory, name));
  for (;;) {
    const excluded = new Set(leftOut.map(({ node }) => node));
    const nodes = selected.filter((name) => !excluded.has(name));
    if (nodes.length === 0) return { nodes, leftOut, duration: 0, byNode: new Map() };
    onProgress(`simulating ${nodes.length} nodes, one at a time`);
    const trial = runSerialTrial(assessor, work, nodes);
    const drains = harmsByDrain(trial);
    const { stuck, end } = trial.run;
    const exclusions = drains.flatMap(({ drain, harms }, index): LeftOut[] => {
      const [node, harm] = [drain.nodes[0]!, harms.find(preventsNodeMaintenance)];
      if (harm) return [{ node, reason: harm.message, remedy: suggestRemedy(harm) }];
      const isStuck = stuck && index === drains.length - 1;
      return isStuck ? [{ node, reason: `afterwards, ${worded(stuck.why).message}`, remedy: `See premortem drainable ${node}.` }] : [];
    });
    if (exclusions.length === 0)
      return { nodes, leftOut, duration: end, byNode: new Map(drains.map(({ drain, harms }) => [drain.nodes[0]!, harms])) };
    leftOut.push(...exclusions);
  }
}

/** Up to this many nodes, each drain is also simulated separately, so that pods from earlier drains do not affect a node's rank. */
const MAX_NODES_SIMULATED_SEPARATELY = 10;

/** One loss of data outweighs any number of outages when nodes are ranked. */
const COSTS: Partial<Record<Harm['result'], number>> = { 'data loss': 1e6, downtime: 1 };

function costsOf(assessor: ClusterWithPolicy, nodes: readonly string[], { byNode }: SerialBaseline): Map<string, number> {
  const harmsOf = (node: string): readonly Harm[] =>
    nodes.length > MAX_NODES_SIMULATED_SEPARATELY ? (byNode.get(node) ?? []) : harmsOfDrain(assessor, node);
  return new Map(nodes.map((node) => [node, sumOf(harmsOf(node), ({ result }) => COSTS[result] ?? 0)]));
}

/** The generated plan for all waves, with its simulation in the most likely scenario, which `lint` reuses. */
export interface SimulatedPlan {
  readonly generated: GeneratedPlan;
  readonly run: Run;
  readonly podLocations: PodLocations;
}

export type SimulatedOrder = Order & { readonly simulated?: SimulatedPlan };

/** Chooses the waves. The returned function simulates them, with the work of the request or with further precautions. */
export function findOrder(assessor: ClusterWithPolicy, request: OrderRequest): (work: NodeMaintenance) => SimulatedOrder {
  const { inventory } = assessor;
  const baseline = simulateSerialOrder(assessor, request);
  const { leftOut, duration: takesOneAtATime } = baseline;
  if (baseline.nodes.length === 0)
    return () => ({ waves: [], takes: 0, takesOneAtATime, limitedBy: [], unavoidable: [], alsoOneAtATime: [], leftOut });
  const workers = baseline.nodes.filter((name) => !isControlPlaneNode(inventory, name));
  const servers = baseline.nodes.filter((name) => isControlPlaneNode(inventory, name)).map((name) => [name]);
  const [members, costs] = [membersByNode(limitsUnderPolicy(assessor)), costsOf(assessor, workers, baseline)];
  const isNew = createNewHarmTest([...baseline.byNode.values()].flat());
  const simulate = createWavesSimulator(assessor, request.work, baseline.nodes, isNew);
  let last: WavesTrial | undefined;
  const { layout: ofWorkers, limitedBy } = forecastWaves({
    nodes: rankNodes(workers, members, (node) => costs.get(node)!),
    members,
    limitAfter: (done) => waveLimit(inventory, done, request.maxWave),
    simulate(waves) {
      request.onProgress(`simulating ${waves.length} waves`);
      // Releases the previous simulation, which is large, so that it can be garbage-collected during the next one.
      last = undefined;
      // Once all workers have a wave, the control-plane nodes are simulated too, so that the last run is the result.
      last = simulate(waves.flat().length === workers.length ? [...waves, ...servers] : waves);
      return last.regressions;
    },
  });
  const layout: WaveLayout = [...ofWorkers, ...servers];
  const exposed = findWorkloadsAtRisk(inventory, layout);
  return (work) => {
    const { starts, decide, run, podLocations, generated } =
      (work === request.work && last) || createWavesSimulator(assessor, work, baseline.nodes, isNew)(layout);
    last = undefined;
    return {
      waves: layout.map((nodes, index) => ({
        nodes,
        isControlPlane: index >= ofWorkers.length,
        takes: starts[index + 1]! - starts[index]!,
        ...decide(starts[index], index === layout.length - 1 ? undefined : starts[index + 1]),
        waitsFor: exposed[index]!,
      })),
      simulated: { generated, run, podLocations },
      takes: run.end,
      takesOneAtATime,
      limitedBy: ofWorkers.length > 2 ? limitedBy : [],
      ...splitSerialHarms(
        assessor,
        baseline.nodes,
        decide().harms.filter((harm) => counts(harm) || !isNew(harm)),
      ),
      leftOut,
    };
  };
}
