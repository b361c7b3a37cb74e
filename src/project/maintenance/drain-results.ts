/** The decision about one drain in all scenarios and by all rules, and how many such decisions are affordable. */
import { judgePair } from '../../check.js';
import { isManifestRule } from '../../gitops/relations/judge.js';
import { drainOf, nodeResultOf } from '../../maintenance/drains.js';
import type { Inventory } from '../../model/inventory.js';
import type { NodeDetail, NodeResult } from '../../model/maintenance.js';
import { runToCompletion } from '../../simulate/explore/work.js';
import { countPods } from '../workers/run-work.js';
import type { ClusterAssessor } from './assessor.js';
import type { Cluster } from './cluster.js';

/** Every scenario and every rule cost time for each node and each pod of the cluster. The project's own limit on their product. */
const MAX_THOROUGH = 60_000;

export const canAffordThorough = (inventory: Inventory, drains: number): boolean => drains * countPods(inventory) <= MAX_THOROUGH;

type Thorough = (nodes: readonly string[], withAdvice: boolean) => { readonly result: NodeResult; readonly detail: NodeDetail };

export function thoroughDrains({ context, inventory }: Cluster, assessor: ClusterAssessor): Thorough {
  const { today, seed } = context.options;
  const rules = context.ruleset.rules.filter((rule) => !isManifestRule(rule));
  return (nodes, withAdvice) => {
    const pair = { plan: drainOf(inventory, nodes), inventory };
    const { timeline, judged } = runToCompletion(judgePair(pair, rules, { today, seed, changes: withAdvice, pods: true }));
    const findings = assessor.applyPolicy(timeline, judged.findings);
    return { result: nodeResultOf(inventory, nodes, timeline, findings), detail: { findings: findings.findings, timeline } };
  };
}
