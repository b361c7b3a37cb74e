/** Decides the plans of `drainable` and `waves` under the policy that was loaded with their cluster. */
import { judgeTimeline, reportsHarms } from '../../check.js';
import type { Findings } from '../../decision/decide.js';
import { toleratesAnyDowntime } from '../../decision/tolerate.js';
import type { ClusterWithPolicy } from '../../maintenance/assessor.js';
import { planDrain } from '../../maintenance/drains.js';
import type { Finding } from '../../model/finding.js';
import { namesOfNode } from '../../model/inventory.js';
import type { Timeline } from '../../model/timeline.js';
import { addonFieldProblems } from '../../load/validate/addon-fields.js';
import { unsimulatedConstraints } from '../../load/validate/scheduling.js';
import { relativeToCwd } from '../config/settings.js';
import { applyPolicy, tolerationsFor } from '../policy/apply-policy.js';
import type { Cluster } from './cluster.js';

export interface ClusterAssessor extends ClusterWithPolicy {
  /** Applies the policy to the findings of any rules, and to what the input leaves in doubt. */
  readonly applyPolicy: (timeline: Timeline, findings: readonly Finding[]) => Findings;
}

export function assessorOf({ context, inventory, doubts: ofInput, policy }: Cluster): ClusterAssessor {
  const { ruleset, options, config } = context;
  const everyDrain = planDrain(inventory, inventory.nodes.flatMap(namesOfNode));
  const doubts = [...ofInput, ...unsimulatedConstraints(everyDrain, inventory), ...addonFieldProblems(everyDrain, inventory)];
  const rules = ruleset.rules.filter(reportsHarms);
  const tolerations = tolerationsFor(inventory, config.of(relativeToCwd(everyDrain.at.file)), policy);
  const apply: ClusterAssessor['applyPolicy'] = (timeline, findings) => {
    // As in `lint`, the warnings about a plan's constraints have its name in their fingerprints.
    const about = { plan: timeline.plan, cluster: timeline.cluster };
    const own = doubts.map((doubt) => (ofInput.includes(doubt) ? doubt : { ...doubt, ...about }));
    const report = { findings: [...own, ...findings], timelines: [timeline] };
    return applyPolicy(report, [], policy, { inventories: [inventory], isGenerated: true });
  };
  return {
    inventory,
    applyPolicy: apply,
    findingsOf: (plan, timeline) => apply(timeline, judgeTimeline(rules, { inventory, plan, timeline, today: options.today }).findings),
    toleratesAnyDowntime: (workload) => toleratesAnyDowntime(workload, tolerations),
  };
}
