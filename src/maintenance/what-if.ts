/** What happens if some nodes go? `drainable`, `waves`, `fix`, `review` and the gate all ask here, each with a plan for its nodes. */
import { findingsBehindBlock, type JudgedPair, judgePair, judgeTimeline, reportsHarms, withMoreFindings } from '../check.js';
import { withBlockedWorkloads } from '../engine/decision/blocked-workloads.js';
import { decide, type Findings } from '../engine/decision/decide.js';
import type { Rule } from '../engine/judge/rule/rule.js';
import type { PodLocations } from '../engine/simulate/pods/pod-locations.js';
import type { Decision, Harm } from '../model/decision.js';
import { memoize } from '../model/memoize.js';
import type { Plan } from '../model/plan.js';
import type { Timeline } from '../model/timeline.js';
import { varyOneFactAtATime } from '../engine/simulate/engine/choices.js';
import type { Run } from '../engine/simulate/engine/run.js';
import { runToCompletion, type SimulationTask } from '../engine/simulate/explore/work.js';
import { likelyTimeline } from '../engine/simulate/likely-timeline.js';
import type { Population } from '../engine/simulate/nodes/population.js';
import { simulateWithPods } from '../engine/simulate/pods/step-pods.js';
import type { ClusterWithPolicy, ClusterWithRules } from './cluster-with-policy.js';
import { type EarlierSteps, judgeAfter } from './earlier-steps.js';

/** Likely durations, and only the rules that report what the simulation predicts. */
interface Quick {
  /** `facts` adds one scenario for each other value of an unknown fact. */
  readonly scenarios: 'likely' | 'facts';
  /** The nodes and workloads of a longer plan that begins with this one, so that both place their pods in the same way. */
  readonly population?: Population | undefined;
}

/** Every scenario and every rule, as in `lint`. */
interface Thorough {
  readonly scenarios: 'all';
  /** See `Options.pods`. */
  readonly pods?: boolean;
  readonly podLocations?: PodLocations | undefined;
  readonly withAdvice?: boolean;
  /** The most scenarios to simulate, for a question that is no verdict. */
  readonly runs?: number | undefined;
  readonly after?: EarlierSteps | undefined;
}

export type Depth = (Quick | Thorough) & { readonly looksBehindBlocks?: true };

/** A quick answer has the run of its likely scenario. */
export type Answer = JudgedPair & { readonly run?: Run; readonly podLocations?: PodLocations };

const harmRules = memoize((rules: readonly Rule[]) => rules.filter(reportsHarms));

/** Simulates a plan, and applies the rules. */
export function* whatIf(cluster: ClusterWithRules, plan: Plan, depth: Depth): SimulationTask<Answer> {
  const answer = yield* asWritten(cluster, plan, depth);
  return depth.looksBehindBlocks ? withMoreFindings(answer, findingsBehindBlock(cluster.inventory, answer, cluster.rules)) : answer;
}

function* asWritten(cluster: ClusterWithRules, plan: Plan, depth: Depth): SimulationTask<Answer> {
  const { inventory, rules, today, seed } = cluster;
  if (depth.scenarios === 'all') {
    const { pods, withAdvice = false, after, runs, podLocations } = depth;
    const options = {
      today,
      seed,
      runs,
      podLocations,
      changes: withAdvice,
      skipsHiddenHarms: true as const,
      ...(pods !== undefined && { pods }),
    };
    return yield* after ? judgeAfter(after, { plan, inventory }, rules, options) : judgePair({ plan, inventory }, rules, options);
  }
  const watched = simulateWithPods(inventory, plan, depth.population && { ...depth.population, steps: plan.steps });
  const variations = depth.scenarios === 'facts' ? varyOneFactAtATime(watched.run.asked) : [];
  const others = yield variations.map((picks) => ({ inventory, plan, scenario: { picks, bias: 'likely' as const } }));
  const timeline = likelyTimeline(plan, watched, others);
  const judged = judgeTimeline(harmRules(rules), {
    inventory,
    plan,
    timeline,
    podLocations: watched.locations,
    ...(today !== undefined && { today }),
  });
  return { plan, timeline, judged, run: watched.run, podLocations: watched.locations };
}

export interface Outcome {
  readonly timeline: Timeline;
  /** After the user's policy has been applied. */
  readonly findings: Findings;
  /** The decision about the harms that begin between two times, by default in the whole simulation. */
  readonly decide: (from?: number, to?: number) => Decision;
}

export type QuickOutcome = Outcome & { readonly run: Run; readonly podLocations: PodLocations };

/** The answer of `whatIf` under the user's policy, computed on this thread. */
export function outcomeOf(cluster: ClusterWithPolicy, plan: Plan, depth: Quick): QuickOutcome;
export function outcomeOf(cluster: ClusterWithPolicy, plan: Plan, depth: Depth): Outcome;
export function outcomeOf(cluster: ClusterWithPolicy, plan: Plan, depth: Depth): Outcome {
  return underPolicy(cluster, runToCompletion(whatIf(cluster, plan, depth)));
}

export function underPolicy(cluster: ClusterWithPolicy, { timeline, judged, run, podLocations }: Answer): Outcome {
  const findings = cluster.applyPolicy(timeline, judged.findings);
  return {
    timeline,
    findings,
    ...(run && { run, podLocations }),
    decide: (from = 0, to = Number.POSITIVE_INFINITY) => decide(findings, timeline, (time) => time >= from && time < to),
  };
}

/** The harms of a plan, with one entry for each workload that blocks a drain. Needs the pods of the timeline. */
export const harmsByWorkload = (outcome: Outcome): Harm[] => withBlockedWorkloads(outcome.decide().harms, outcome.timeline);
