import { plainHarm } from '../engine/decision/harms.js';
import { workloadOfPod } from '../engine/decision/pod-harms.js';
import { isCordoned } from '../kubernetes/scheduler/filters/node-unschedulable.js';
import { uniqueBy } from '../model/collections.js';
import { type Declaration, declaredName } from '../model/declaration.js';
import { originOf } from '../model/declared-inventory.js';
import { countPods, findNode, type Inventory, nodesIn } from '../model/inventory.js';
import type { EndedJob, NodeResult } from '../model/maintenance.js';
import { memoize } from '../model/memoize.js';
import type { ActionStep, Plan } from '../model/plan.js';
import type { Timeline } from '../model/timeline.js';
import { runToCompletion } from '../engine/simulate/explore/work.js';
import type { ClusterWithPolicy } from './cluster-with-policy.js';
import { DRAIN_STEP, drainsFile, loadPlan, planText, type StepDocument } from './plans.js';
import { type Answer, type Depth, type Outcome, underPolicy, whatIf } from './what-if.js';
import { volumesToConfirm } from '../advice/unconfirmed-volumes.js';

/** A plan with one drain step, which is parsed once and reused for every node. */
const readDrainTemplate = memoize((inventory: Inventory): Plan => {
  const text = planText('drain', [{ id: 'drain', ...DRAIN_STEP, nodes: { labels: {} } }]);
  return loadPlan(inventory, text, drainsFile(inventory)).plan;
});

/** A plan that drains these nodes at once. */
export function planDrain(inventory: Inventory, names: readonly string[]): Plan {
  const template = readDrainTemplate(inventory);
  return { ...template, name: `drain-${names[0]}`, steps: [{ ...(template.steps[0] as ActionStep), nodes: { names: [...names] } }] };
}

/** Every scenario and every rule cost time for each node and each pod of the cluster. The project's own limit on their product. */
const MAX_THOROUGH = 60_000;

export const canAffordThorough = (inventory: Inventory, drains: number): boolean => drains * countPods(inventory) <= MAX_THOROUGH;

/** The cost of a drain that is not simulated thoroughly hardly grows with the cluster. */
const drainDepth = (isThorough: boolean): Depth => ({
  ...(isThorough ? { scenarios: 'all', pods: true } : { scenarios: 'facts' }),
  looksBehindBlocks: true,
});

export const isSmallCluster = memoize((inventory: Inventory): boolean => canAffordThorough(inventory, nodesIn(inventory)));

/** A policy does not change the simulation, and `review` asks again after each choice. */
const keptAnswers = memoize((_: Inventory) => memoize((_rules: ClusterWithPolicy['rules']) => new Map<string, Answer>()));
const MAX_KEPT_ANSWERS = 200;

/** A drain can preempt a pod on another node, so data that is declared to be at risk counts everywhere. */
function declarationsFor({ declarations = [], workloads }: Inventory, nodes: readonly string[]): readonly Declaration[] {
  if (declarations.length === 0) return declarations;
  const drained = new Set(workloads.filter(({ pods }) => pods?.some(({ node }) => nodes.includes(node!)) ?? true).map(declaredName));
  return declarations.filter(({ workload, losesData }) => losesData || drained.has(workload));
}

/** The plan keeps the name and file of the plain drain, so that the user's baselines and ignore entries still match. */
function planAfter(inventory: Inventory, nodes: readonly string[], before: readonly StepDocument[]): Plan {
  const plain = planDrain(inventory, nodes);
  if (before.length === 0) return plain;
  const text = planText('drain', [...before, { id: 'drain', ...DRAIN_STEP, nodes }]);
  return { ...loadPlan(inventory, text, drainsFile(inventory)).plan, name: plain.name };
}

/** The steps in `before` precede the drain. */
export function outcomeOfDrain(
  cluster: ClusterWithPolicy,
  nodes: readonly string[],
  isThorough: boolean,
  before: readonly StepDocument[] = [],
): Outcome {
  const { inventory, rules, today, seed } = cluster;
  function ask(): Answer {
    const {
      run: _run,
      podLocations: _locations,
      ...answer
    } = runToCompletion(whatIf(cluster, planAfter(inventory, nodes, before), drainDepth(isThorough)));
    return answer;
  }
  if (!isThorough && !isSmallCluster(inventory)) return underPolicy(cluster, ask());
  const known = keptAnswers(originOf(inventory))(rules);
  if (known.size > MAX_KEPT_ANSWERS) known.clear();
  const key = JSON.stringify([nodes, isThorough, before, today, seed, declarationsFor(inventory, nodes)]);
  return underPolicy(cluster, known.getOrInsertComputed(key, ask));
}

function findEndedJobs(inventory: Inventory, { pods = [] }: Timeline): EndedJob[] {
  const jobs = pods
    .flatMap((step) => step.pods.filter(({ loses }) => loses !== undefined))
    .flatMap((pod): EndedJob[] => {
      const workload = workloadOfPod(inventory, pod);
      return workload?.kind === 'Job' ? [{ name: pod.workload, startTime: workload.job?.startTime }] : [];
    });
  return uniqueBy(jobs, ({ name }) => name);
}

/** The result that `drainable` reports for `nodes`. The outcome must be that of `outcomeOfDrain`. */
export function summarizeDrain(inventory: Inventory, nodes: readonly string[], { timeline, decide }: Outcome): NodeResult {
  const { result, harms } = decide();
  const cordoned = nodes.filter((name) => isCordoned(findNode(inventory, name)!));
  const neverEnds = harms.some((harm) => (harm.accepted ?? harm).result === 'blocked' && harm.kind !== 'rule' && !harm.isPossible);
  return {
    name: nodes.join(', '),
    nodes,
    result,
    harms: [...harms, ...cordoned.map((name) => plainHarm('safe', 'rule', name, `${name} is cordoned already`))],
    pods: timeline.pods?.flatMap(({ pods }) => pods).length ?? 0,
    takes: neverEnds ? null : timeline.duration.likely,
    jobs: findEndedJobs(inventory, timeline),
    unconfirmedVolumes: volumesToConfirm(inventory, nodes, harms),
  };
}
