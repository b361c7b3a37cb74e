/** What draining one node, or several together, would do to the cluster as it is. */
import { withBlockedWorkloads } from '../decision/blocked-workloads.js';
import { decide, type Findings } from '../decision/decide.js';
import { plainHarm } from '../decision/harms.js';
import { workloadOfPod } from '../decision/pod-harms.js';
import { isCordoned } from '../kubernetes/scheduler/filters/node-unschedulable.js';
import { compareNames } from '../model/compare-text.js';
import { type Harm, rankOf } from '../model/decision.js';
import { uniqueBy } from '../model/collections.js';
import { findNode, type Inventory } from '../model/inventory.js';
import type { EndedJob, NodeResult } from '../model/maintenance.js';
import { memoize } from '../model/memoize.js';
import type { ActionStep, Plan } from '../model/plan.js';
import type { Timeline } from '../model/timeline.js';
import { varyOneFactAtATime } from '../simulate/engine/choices.js';
import { simulateRun } from '../simulate/engine/run.js';
import { likelyTimeline } from '../simulate/likely-timeline.js';
import { buildDrainPopulation } from '../simulate/nodes/build-population.js';
import { simulateWithPods } from '../simulate/pods/step-pods.js';
import type { ClusterWithPolicy } from './assessor.js';
import { DRAIN_STEP, drainsFile, loadPlan, planText } from './plans.js';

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

export interface JudgedPlan {
  readonly timeline: Timeline;
  /** The findings of the simulated plan, after the user's policy has been applied. */
  readonly findings: Findings;
}

/** The downtime, data loss and blocked drains of a plan, with one entry for each workload that blocks a drain. Needs `timeline.pods`. */
export const harmsByWorkload = ({ timeline, findings }: JudgedPlan): Harm[] =>
  withBlockedWorkloads(decide(findings, timeline).harms, timeline);

function findEndedJobs(inventory: Inventory, { pods = [] }: Timeline): EndedJob[] {
  const jobs = pods
    .flatMap((step) => step.pods.filter(({ loses }) => loses !== undefined))
    .flatMap((pod): EndedJob[] => {
      const workload = workloadOfPod(inventory, pod);
      return workload?.kind === 'Job' ? [{ name: pod.workload, startTime: workload.job?.startTime }] : [];
    });
  return uniqueBy(jobs, ({ name }) => name);
}

/** The result that `drainable` reports for `nodes`. `timeline` must come from the plan of `planDrain`, and include pods. */
export function summarizeDrain(inventory: Inventory, nodes: readonly string[], timeline: Timeline, findings: Findings): NodeResult {
  const { result, harms } = decide(findings, timeline);
  const cordoned = nodes.filter((name) => isCordoned(findNode(inventory, name)!));
  const neverEnds = harms.some((harm) => (harm.accepted ?? harm).result === 'blocked' && harm.kind !== 'rule' && !harm.isPossible);
  return {
    name: nodes.join(', '),
    nodes,
    result,
    harms: [...harms, ...cordoned.map((name) => plainHarm('safe', 'rule', name, `${name} is cordoned already`))],
    pods: timeline.pods?.[0]?.pods.length ?? 0,
    takes: neverEnds ? null : timeline.duration.likely,
    jobs: findEndedJobs(inventory, timeline),
  };
}

/** Judges a node's drain with likely durations, varying one unknown fact at a time. The cost hardly grows with the cluster. */
export function simulateQuickDrain({ inventory, findingsOf }: ClusterWithPolicy, name: string): JudgedPlan {
  const plan = planDrain(inventory, [name]);
  const population = buildDrainPopulation(inventory, plan, name);
  const watched = simulateWithPods(inventory, plan, population);
  const others = varyOneFactAtATime(watched.run.asked).map((picks) => simulateRun(inventory, plan, { picks, bias: 'likely' }, population));
  const timeline = likelyTimeline(plan, watched, others);
  return { timeline, findings: findingsOf(plan, timeline) };
}

export function summarizeQuickDrain(assessor: ClusterWithPolicy, name: string): NodeResult {
  const { timeline, findings } = simulateQuickDrain(assessor, name);
  return summarizeDrain(assessor.inventory, [name], timeline, findings);
}

const worstDowntime = ({ harms: [worst] }: NodeResult): number =>
  worst?.result === 'downtime' ? (worst.lasts ?? Number.MAX_SAFE_INTEGER) : 0;
const rankByAnyHarm = ({ harms }: NodeResult): number => Number(harms.length > 0);

export const worstNodeFirst = (a: NodeResult, b: NodeResult): number =>
  rankOf(a) - rankOf(b) || worstDowntime(b) - worstDowntime(a) || rankByAnyHarm(b) - rankByAnyHarm(a) || compareNames(a.name, b.name);
