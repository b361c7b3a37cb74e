/** The decision about one drain in all scenarios and by all rules, and how many such decisions are affordable. */
import { judgePair } from '../../check.js';
import { isManifestRule } from '../../judge/manifests/judge.js';
import { planDrain, harmsByWorkload, type JudgedPlan, simulateQuickDrain } from '../../maintenance/drains.js';
import type { Harm } from '../../model/decision.js';
import type { Inventory } from '../../model/inventory.js';
import type { Plan } from '../../model/plan.js';
import { runToCompletion } from '../../simulate/explore/work.js';
import { countPods } from '../workers/run-work.js';
import { assessorOf, type ClusterAssessor } from './assessor.js';
import type { Cluster } from './cluster.js';

/** Every scenario and every rule cost time for each node and each pod of the cluster. The project's own limit on their product. */
const MAX_THOROUGH = 60_000;

export const canAffordThorough = (inventory: Inventory, drains: number): boolean => drains * countPods(inventory) <= MAX_THOROUGH;

/** Returns a function that simulates a plan with its pods, and `withAdvice` also its mitigations. */
export function thoroughJudge({ context, inventory }: Cluster, assessor: ClusterAssessor): (plan: Plan, withAdvice: boolean) => JudgedPlan {
  const { today, seed } = context.options;
  const rules = context.ruleset.rules.filter((rule) => !isManifestRule(rule));
  return (plan, changes) => {
    const { timeline, judged } = runToCompletion(judgePair({ plan, inventory }, rules, { today, seed, changes, pods: true }));
    return { timeline, findings: assessor.applyPolicy(timeline, judged.findings) };
  };
}

/** Returns a function that gives the harms of a drain, one for each blocked workload. The quick check takes only one node. */
export function drainHarms(cluster: Cluster): (nodes: readonly string[], isThorough: boolean) => Harm[] {
  const assessor = assessorOf(cluster);
  const judge = thoroughJudge(cluster, assessor);
  return (nodes, isThorough) =>
    harmsByWorkload(isThorough ? judge(planDrain(cluster.inventory, nodes), false) : simulateQuickDrain(assessor, nodes[0]!));
}
