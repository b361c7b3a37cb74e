/** What the proposals that add replicas to a plan have in common. */
import { type Inventory, isDns, type Workload } from '../../model/inventory.js';
import type { WorkloadFacts } from '../../engine/simulate/workload/facts.js';
import { workloadOfFacts } from '../../engine/simulate/workload/serving.js';
import type { MitigationCandidate } from './mitigation.js';
import { describeScaleReverter, replicaObstacle } from '../../kubernetes/software/obstacles.js';
import { workloadOwners } from './workload-groups.js';

/** Undefined for a cluster DNS that the inventory describes without a workload. */
export const workloadBehind = (inventory: Inventory, facts: WorkloadFacts): Workload | undefined =>
  facts.dns ? inventory.workloads.find((one) => isDns(one, inventory.dns!)) : workloadOfFacts(inventory, facts);

/** The workloads that may each get one more replica, all at the same time. */
export function scalableAmong<Facts extends WorkloadFacts>(inventory: Inventory, all: readonly Facts[]): Facts[] {
  const added: Workload[] = [];
  return all.filter((facts) => {
    const workload = workloadBehind(inventory, facts);
    return workload ? replicaObstacle(inventory, workload, added) === undefined && added.push(workload) > 0 : facts.dns;
  });
}

/** If something would undo `kubectl scale`, the proposal says where to set the replicas, and gets neither a command nor a step. */
export function unlessReverted(candidate: MitigationCandidate, scaled: readonly WorkloadFacts[]): MitigationCandidate {
  const { inventory } = candidate;
  const [reverter, ...others] = new Set(
    scaled.flatMap((facts) => workloadBehind(inventory, facts) ?? []).flatMap((one) => describeScaleReverter(inventory, one) ?? []),
  );
  const cost = others.length === 0 ? reverter : `${reverter}; premortem fix says where to set the other replicas`;
  return cost === undefined ? candidate : { ...candidate, ...workloadOwners(scaled), cost, isReverted: true };
}
