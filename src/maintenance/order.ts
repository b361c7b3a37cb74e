/** The quickest safe order for maintaining nodes: which are left out, the waves of the workers, and then the control plane. */
import { tolerateOptions } from '../decision/advice.js';
import { isCordoned } from '../kubernetes/scheduler/filters/node-unschedulable.js';
import { compareNames } from '../model/compare-text.js';
import type { Harm } from '../model/decision.js';
import { sumOf } from '../model/collections.js';
import { HOLD_REMEDIES } from '../model/impacts/holds.js';
import { findNode, type Inventory } from '../model/inventory.js';
import type { LeftOut, Order } from '../model/maintenance.js';
import type { TimelineStep } from '../model/timeline.js';
import { worded } from '../model/wording.js';
import type { Run } from '../simulate/engine/run.js';
import { type Members, membersByNode } from '../simulate/plan/disruption-limits.js';
import type { ClusterWithPolicy } from './assessor.js';
import { summarizeQuickDrain } from './drains.js';
import type { GeneratedPlan } from './plans.js';
import { runSerialTrial, createNewHarmTest, limitsUnderPolicy, type PlanTrial, type WavesTrial, createWavesSimulator } from './trials.js';
import { splitSerialHarms } from './unavoidable.js';
import { type WaveSearch, searchWaves } from './wave-search.js';
import { findWorkloadsAtRisk, isControlPlaneNode, type WaveLayout, type NodeMaintenance } from './wave-steps.js';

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
  const { kind, result, message, heldBy } = harm;
  if (heldBy) return HOLD_REMEDIES[heldBy]!;
  const accept = tolerateOptions([harm]).map((option) => ` To accept the loss, add ${option}`);
  if (result === 'data loss')
    return `Wait until the Job has finished, as --prepare does, or move the data, before the node is drained.${accept.join('')}`;
  if (kind === 'drain-blocked') return `${ASK_OWNER_ADVICE} to relax the budget, or to bring up another Ready replica on another node.`;
  if (message.includes('--force')) return `${ASK_OWNER_ADVICE} to delete the pod, or to put it under a controller.`;
  return kind === 'drain-failed'
    ? `${ASK_OWNER_ADVICE} to move its pods off the node.`
    : 'Check that the work does not cause this, and that the pods can start on another node.';
}

/**
 * Whether an effect of a node's drain keeps the node out of the plan: certain data loss, endless downtime, or a blocked drain, even an
 * ignored one. The loss of an emptyDir, which may be a cache, does not. Nor does a rule's error, which is no fault of one node.
 */
function preventsNodeMaintenance({ result, accepted, lasts, isPossible, kind }: Harm): boolean {
  if (isPossible || kind === 'rule') return false;
  const isEndless = result === 'downtime' && lasts === null && kind !== 'protected-pod';
  return isEndless || result === 'data loss' || (accepted?.result ?? result) === 'blocked';
}

/** The drains of a run with one node at a time, each with the downtime, data loss or blocks that begin before the next drain. */
function harmsByDrain({ run, decide }: PlanTrial): { readonly drain: TimelineStep; readonly harms: readonly Harm[] }[] {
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

/** Sorts nodes to choose the one to maintain first. That node should run pods, to test the patch, but few that users would miss. */
function rankForFirstWave(assessor: ClusterWithPolicy, nodes: readonly string[], { byNode }: SerialBaseline, members: Members): string[] {
  const harmsOf = (node: string): readonly Harm[] =>
    nodes.length > MAX_NODES_SIMULATED_SEPARATELY ? (byNode.get(node) ?? []) : summarizeQuickDrain(assessor, node).harms;
  const harms = new Map(nodes.map((node) => [node, harmsOf(node)]));
  const compareHarmCounts = (a: string, b: string, result: Harm['result']): number =>
    sumOf(harms.get(a)!, (harm) => Number(harm.result === result)) - sumOf(harms.get(b)!, (harm) => Number(harm.result === result));
  return nodes.toSorted(
    (a, b) =>
      Number(members.has(b)) - Number(members.has(a)) ||
      compareHarmCounts(a, b, 'data loss') ||
      compareHarmCounts(a, b, 'downtime') ||
      compareNames(a, b),
  );
}

/** The inputs of the search that groups worker nodes into waves, with the result of maintaining one node at a time as a baseline. */
interface PreparedSearch extends Omit<WaveSearch, 'onObstacle'> {
  readonly baseline: SerialBaseline;
  readonly isNew: (harm: Harm) => boolean;
  /** Simulates maintaining the given waves of nodes. Unlike `WaveSearch.simulate`, accepts control-plane nodes and returns the full result. */
  readonly simulate: (layout: WaveLayout) => WavesTrial;
}

export function prepareSearch(assessor: ClusterWithPolicy, request: OrderRequest): PreparedSearch {
  const { inventory } = assessor;
  const baseline = simulateSerialOrder(assessor, request);
  const members = membersByNode(limitsUnderPolicy(assessor));
  const workers = baseline.nodes.filter((name) => !isControlPlaneNode(inventory, name));
  const isNew = createNewHarmTest([...baseline.byNode.values()].flat());
  const simulate = createWavesSimulator(assessor, request.work, baseline.nodes, isNew);
  return {
    baseline,
    isNew,
    members,
    nodes: rankForFirstWave(assessor, workers, baseline, members),
    maxWave: request.maxWave ?? workers.length,
    simulate,
  };
}

/** The generated plan for all waves, with its simulation in the most likely scenario, which `lint` reuses. */
export interface SimulatedPlan {
  readonly generated: GeneratedPlan;
  readonly run: Run;
}

export function findOrder(assessor: ClusterWithPolicy, request: OrderRequest): Order & { readonly simulated?: SimulatedPlan } {
  const { inventory } = assessor;
  const { baseline, isNew, ...prepared } = prepareSearch(assessor, request);
  const { leftOut, duration: takesOneAtATime } = baseline;
  const servers = baseline.nodes.filter((name) => isControlPlaneNode(inventory, name)).map((name) => [name]);
  const obstacles = new Map<string, number>();
  let tried = 0;
  let last: { readonly layout: WaveLayout; readonly trial: WavesTrial } | undefined;
  const search: WaveSearch = {
    ...prepared,
    onObstacle: (name) => void obstacles.set(name, (obstacles.get(name) ?? 0) + 1),
    simulate(layout) {
      request.onProgress(`trying order ${++tried}: ${layout.length} waves`);
      // Once all workers have a wave, the control-plane nodes are simulated too, so that the run can be reused as the final result.
      const isComplete = layout.flat().length === prepared.nodes.length;
      // Releases the previous simulation, which is large, so that it can be garbage-collected during the next one.
      last = undefined;
      last = { layout, trial: prepared.simulate(isComplete ? [...layout, ...servers] : layout) };
      return last.trial;
    },
  };
  const workers = search.nodes.length > 0 ? searchWaves(search) : [];
  const layout = [...workers, ...servers];
  if (layout.length === 0) return { waves: [], takes: 0, takesOneAtATime, limitedBy: [], unavoidable: [], alsoOneAtATime: [], leftOut };
  const { starts, decide, run, generated } = last?.layout === workers ? last.trial : prepared.simulate(layout);
  const exposed = findWorkloadsAtRisk(inventory, layout);
  const isCapped = workers.some(({ length }) => length === request.maxWave);
  const limits = [...obstacles].sort(([, a], [, b]) => b - a).map(([name]) => name);
  return {
    waves: layout.map((nodes, index) => ({
      nodes,
      isControlPlane: index >= workers.length,
      takes: starts[index + 1]! - starts[index]!,
      ...decide(starts[index], index === layout.length - 1 ? undefined : starts[index + 1]),
      waitsFor: exposed[index]!,
    })),
    simulated: { generated, run },
    takes: run.end,
    takesOneAtATime,
    limitedBy: workers.length > 2 ? [...(isCapped ? ['--max-wave'] : []), ...limits] : [],
    ...splitSerialHarms(
      assessor,
      baseline.nodes,
      decide().harms.filter((harm) => !isNew(harm)),
    ),
    leftOut,
  };
}
