import type { Rule } from '../../engine/judge/rule/rule.js';
import { judgeManifests } from '../../engine/judge/manifests/judge.js';
import type { Finding } from '../../model/finding.js';
import type { Applied } from '../desired/apply.js';
import type { Inventory, Workload } from '../../model/inventory.js';
import { isDns, mayBeDns } from '../../input/read/join/dns.js';
import { joinFragments } from '../../input/read/join/join.js';

/** Without a snapshot, a DNS server in another namespace may succeed a deleted one. The deletion is then only a doubt. */
function dnsWorkloadsOf({ workloads, nodes }: Inventory, deleted: readonly Workload[]): Workload[] {
  const hasSuccessor = nodes.length === 0 && workloads.some((one) => !isDns(one) && mayBeDns(one) && one.replicas !== 0);
  return [...workloads, ...(hasSuccessor ? [] : deleted)].filter(isDns);
}

/**
 * What is wrong with the manifests of one side, without a plan. `declaredVersion` is the Kubernetes version that the repository declares.
 */
export function manifestHazards(applied: Applied, declaredVersion: string | undefined, rules: readonly Rule[]): Finding[] {
  const deletedWorkloads = applied.deletions.map(({ workload }) => ({ ...workload, replicas: 0 }));
  const previous = {
    workloads: applied.replaced.flatMap(({ workloads = [] }) => workloads),
    services: applied.replaced.flatMap(({ services = [] }) => services),
    budgets: applied.replaced.flatMap(({ budgets = [] }) => budgets),
  };
  return joinFragments(applied.fragments).inventories.flatMap((inventory) =>
    judgeManifests(rules, {
      inventory,
      kubernetesVersion: inventory.kubernetesVersion ?? declaredVersion,
      budgets: applied.fragments.flatMap(({ budgets = [] }) => budgets),
      rollouts: applied.rollouts,
      deletedWorkloads,
      dnsWorkloads: dnsWorkloadsOf(inventory, deletedWorkloads),
      previous,
    }),
  );
}
