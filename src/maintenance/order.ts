/** The quickest safe order for maintaining nodes: which are left out, the waves of the workers, and then the control plane. */
import { tolerateOptions } from '../decision/advice.js';
import { isCordoned } from '../kubernetes/scheduler/filters/node-unschedulable.js';
import { compareNames } from '../model/compare-text.js';
import type { Harm } from '../model/decision.js';
import { HOLD_REMEDIES } from '../model/impacts/holds.js';
import { findNode, type Inventory } from '../model/inventory.js';
import type { LeftOut, Order } from '../model/maintenance.js';
import { sumOf } from '../model/sum.js';
import type { TimelineStep } from '../model/timeline.js';
import { worded } from '../model/wording.js';
import type { Run } from '../simulate/engine/run.js';
import { type Members, membersByNode } from '../simulate/plan/disruption-limits.js';
import type { Assessor } from './assessor.js';
import { summarizeQuickDrain } from './drains.js';
import type { GeneratedPlan } from './plans.js';
import { runSerialTrial, createNewHarmTest, limitsUnderPolicy, type Trial, type WavesTrial, createWavesSimulator } from './trials.js';
import { splitSerialHarms } from './unavoidable.js';
import { type Search, searchWaves } from './wave-search.js';
import { findWorkloadsAtRisk, isControlPlaneNode, type WaveLayout, type NodeWork } from './wave-steps.js';

export interface OrderRequest {
  readonly nodes: readonly string[];
  readonly work: NodeWork;
  readonly maxWave: number | undefined;
  readonly onProgress: (stage: string) => void;
}

/** Leaves out a node that is NotReady or cordoned, because the plan would end by uncordoning it. */
export function excludeIfOutOfService(inventory: Inventory, name: string): LeftOut[] {
  const node = findNode(inventory, name)!;
  if (node.ready === false) return [{ node: name, reason: 'it is NotReady', remedy: 'Repair or remove the node first.' }];
  return isCordoned(node) ? [{ node: name, reason: 'it is cordoned already', remedy: 'Uncordon it if it should take part.' }] : [];
}

const ASK_OWNER = 'Ask the owner of the workload';

function suggestRemedy(harm: Harm): string {
  const { kind, result, message, heldBy } = harm;
  if (heldBy) return HOLD_REMEDIES[heldBy]!;
  const accept = tolerateOptions([harm]).map((option) => ` To accept the loss, add ${option}`);
  if (result === 'data loss')
    return `Wait until the Job has finished, as --prepare does, or move the data, before the node is drained.${accept.join('')}`;
  if (kind === 'drain-blocked') return `${ASK_OWNER} to relax the budget, or to bring up another Ready replica on another node.`;
  if (message.includes('--force')) return `${ASK_OWNER} to delete the pod, or to put it under a controller.`;
  return kind === 'drain-failed'
    ? `${ASK_OWNER} to move its pods off the node.`
    : 'Check that the work does not cause this, and that the pods can start on another node.';
}

/**
 * Whether a harm keeps a node out of the plan: it never ends, or loses data. The loss of an emptyDir is only possible, since it
 * may be a cache. Ignoring a blocked drain does not end it, and a rule's error is no fault of one node.
 */
function excludesNode({ result, accepted, lasts, isPossible, kind }: Harm): boolean {
  if (isPossible || kind === 'rule') return false;
  const isEndless = result === 'downtime' && lasts === null && kind !== 'protected-pod';
  return isEndless || result === 'data loss' || (accepted?.result ?? result) === 'blocked';
}

/** The drains of a run with one node at a time, each with the downtime, data loss or blocks that begin before the next drain. */
function harmsByDrain({ run, decide }: Trial): { readonly drain: TimelineStep; readonly harms: readonly Harm[] }[] {
  const drains = run.steps.filter(({ action }) => action === 'drain');
  return drains.map((drain, index) => ({ drain, harms: decide(drain.from, drains[index + 1]?.from).harms }));
}

interface SerialBaseline {
  readonly nodes: readonly string[];
  readonly leftOut: readonly LeftOut[];
  readonly duration: number;
  readonly byNode: ReadonlyMap<string, readonly Harm[]>;
}

/** The serial order of the nodes that can be maintained at all. */
function simulateSerialOrder(assessor: Assessor, { nodes: selected, work, onProgress }: OrderRequest): SerialBaseline {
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
      const [node, harm] = [drain.nodes[0]!, harms.find(excludesNode)];
      if (harm) return [{ node, reason: harm.message, remedy: suggestRemedy(harm) }];
      const isStuck = stuck && index === drains.length - 1;
      return isStuck ? [{ node, reason: `afterwards, ${worded(stuck.why).message}`, remedy: `See premortem drainable ${node}.` }] : [];
    });
    if (exclusions.length === 0)
      return { nodes, leftOut, duration: end, byNode: new Map(drains.map(({ drain, harms }) => [drain.nodes[0]!, harms])) };
    leftOut.push(...exclusions);
  }
}

/** Up to this many nodes, each is also drained on its own. The serial order blames a node for the pods that have moved there. */
const MAX_DRAINED_ALONE = 10;

/** Sorts nodes for the first wave. Its node should run pods, so that it proves the patch, but few that users would miss. */
function rankForFirstWave(assessor: Assessor, nodes: readonly string[], { byNode }: SerialBaseline, members: Members): string[] {
  const harmsOf = (node: string): readonly Harm[] =>
    nodes.length > MAX_DRAINED_ALONE ? (byNode.get(node) ?? []) : summarizeQuickDrain(assessor, node).harms;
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

/** What the search for the waves of the workers needs. */
interface PreparedSearch extends Omit<Search, 'onObstacle'> {
  readonly baseline: SerialBaseline;
  readonly isNew: (harm: Harm) => boolean;
  /** Unlike `Search.simulate`, accepts waves of control-plane nodes and returns the whole trial. */
  readonly simulate: (layout: WaveLayout) => WavesTrial;
}

export function prepareSearch(assessor: Assessor, request: OrderRequest): PreparedSearch {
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

/** The plan of the whole order with its likely run, which `lint` need not repeat. */
export interface SimulatedPlan {
  readonly generated: GeneratedPlan;
  readonly run: Run;
}

export function findOrder(assessor: Assessor, request: OrderRequest): Order & { readonly simulated?: SimulatedPlan } {
  const { inventory } = assessor;
  const { baseline, isNew, ...prepared } = prepareSearch(assessor, request);
  const { leftOut, duration: takesOneAtATime } = baseline;
  const servers = baseline.nodes.filter((name) => isControlPlaneNode(inventory, name)).map((name) => [name]);
  const obstacles = new Map<string, number>();
  let tried = 0;
  let last: { readonly layout: WaveLayout; readonly trial: WavesTrial } | undefined;
  const search: Search = {
    ...prepared,
    onObstacle: (name) => void obstacles.set(name, (obstacles.get(name) ?? 0) + 1),
    simulate(layout) {
      request.onProgress(`trying order ${++tried}: ${layout.length} waves`);
      // The complete order is simulated with its control plane, so that the run can be used for the result.
      const isComplete = layout.flat().length === prepared.nodes.length;
      // The world of the previous run is large, and must be collected during this one.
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
