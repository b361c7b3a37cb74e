/** The replicas and the budget that keep a workload available. `proposers/redundancy.ts` writes them as steps, and `patches/` as manifests. */
import { allowsNoEviction, isUncountable, oneEvictionLimit, type Selected } from '../../kubernetes/disruption-budget.js';
import { sumOf } from '../../model/collections.js';
import type { Budget } from '../../model/inventory.js';

export type BudgetLimit = Pick<Budget, 'minAvailable' | 'maxUnavailable'>;

export interface Replicated extends Selected {
  readonly replicas: number;
  readonly budget: Budget | undefined;
  /** The other workloads that the budget selects. */
  readonly others: readonly Selected[];
}

/** What a workload has afterwards. With `limit`, its budget is relaxed, or added if it has none. */
export interface Redundancy {
  readonly replicas: number;
  readonly limit?: BudgetLimit;
}

/** Undefined if the entry does not apply. `obstacles.ts` says whether the workload may be changed. */
export type RedundancyEntry = (workload: Replicated) => Redundancy | undefined;

const selectedWith = ({ kind, others }: Replicated, replicas: number): Selected[] => [{ kind, replicas }, ...others];

/** Whether the budget refuses every eviction, even with a second replica and all replicas Ready. */
export const isTooStrict = (workload: Replicated): boolean =>
  workload.budget !== undefined && allowsNoEviction(workload.budget, selectedWith(workload, Math.max(2, workload.replicas)));

export const secondReplica: RedundancyEntry = ({ replicas }) => (replicas === 1 ? { replicas: 2 } : undefined);

/** With a budget, the Eviction API evicts the next pod only when the previous one's replacement is Ready. */
export const newBudget: RedundancyEntry = ({ replicas, budget }) =>
  budget || replicas < 2 ? undefined : { replicas, limit: { maxUnavailable: 1 } };

/** With `maxUnavailable` or a percentage, the required number would grow with the replicas (kubernetes `pkg/controller/disruption`). */
export const replicaAboveBudget: RedundancyEntry = ({ replicas, budget, others }) => {
  const [required, selected] = [budget?.minAvailable, replicas + sumOf(others, (one) => one.replicas ?? 0)];
  return typeof required === 'number' && required >= 1 && required <= selected ? { replicas: replicas + 1 } : undefined;
};

/** A budget that allows one eviction. */
export const relaxedBudget: RedundancyEntry = (workload) => {
  const { replicas, budget } = workload;
  const selected = selectedWith(workload, replicas);
  if (!budget || (!isUncountable(budget, selected) && typeof budget.maxUnavailable === 'number' && budget.maxUnavailable >= 1))
    return undefined;
  return { replicas, limit: oneEvictionLimit(budget, selected) };
};

/** No budget protects a single pod, and a second pod alone may be drained together with the first. */
export const withSecondReplica =
  (entry: RedundancyEntry): RedundancyEntry =>
  (workload) =>
    entry({ ...workload, ...secondReplica(workload) });
