import { isManifestRule } from '../engine/judge/manifests/judge.js';
import { toleratesAnyDowntime, tolerationsFor } from '../engine/policy/acceptances/tolerations.js';
import { memoize } from '../model/memoize.js';
import type { ClusterWithPolicy } from './cluster-with-policy.js';
import { planDrain } from './drains.js';
import { namesOfNode } from '../model/inventory.js';
import { podDoubts } from '../input/load/validate/pod-doubts.js';
import { applyPolicy } from '../engine/policy/apply-policy.js';
import type { Cluster } from './cluster.js';

const rulesForPlans = memoize((rules: ClusterWithPolicy['rules']) => rules.filter((rule) => !isManifestRule(rule)));

export const assessorOf = memoize(({ context, inventory, doubts: ofInput, policy }: Cluster): ClusterWithPolicy => {
  const { ruleset, options, config } = context;
  const everyDrain = planDrain(inventory, inventory.nodes.flatMap(namesOfNode));
  const doubts = [...ofInput, ...podDoubts(everyDrain, inventory)];
  const tolerations = tolerationsFor(inventory, config.of(everyDrain.at.file), policy);
  const apply: ClusterWithPolicy['applyPolicy'] = (timeline, findings) => {
    // As in `lint`, the warnings about a plan's constraints have its name in their fingerprints.
    const about = { plan: timeline.plan, cluster: timeline.cluster };
    const own = doubts.map((doubt) => (ofInput.includes(doubt) ? doubt : { ...doubt, ...about }));
    const report = { findings: [...own, ...findings], timelines: [timeline] };
    return applyPolicy(report, [], policy, { pairs: [{ inventory }], isGenerated: true });
  };
  return {
    inventory,
    rules: rulesForPlans(ruleset.rules),
    today: options.today,
    seed: options.seed,
    applyPolicy: apply,
    toleratesAnyDowntime: (workload) => toleratesAnyDowntime(workload, tolerations),
  };
});
