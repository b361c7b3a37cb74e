import { allowsNoEviction, isUncountable, oneEvictionLimit, type Selected } from '../../../kubernetes/disruption-budget.js';
import { exactDuration } from '../../../model/duration.js';
import type { Budget, Inventory } from '../../../model/inventory.js';
import { type Place, placeOf } from '../../../model/place.js';
import { actionsOf, type ActionStep } from '../../../model/plan.js';
import { formatBudget } from '../../../simulate/drain/disruption-budget.js';
import { dnsFacts, workloadFacts, type WorkloadFacts } from '../../../simulate/workload/facts.js';
import { relaxingObstacle } from '../obstacles.js';
import { scalableAmong, unlessReverted, workloadBehind } from '../scaling.js';
import { affectedPodNodes } from '../../../simulate/workload/affected-nodes.js';
import {
  type MitigationCandidate,
  insertedStep,
  formatStepIds,
  type Proposer,
  type MitigationContext,
  replaceSteps,
  propose,
} from '../mitigation.js';
import {
  asParallelStep,
  workloadMitigation,
  groupedMitigations,
  formatWorkloadNames,
  workloadOwners,
  scaleStepId,
} from '../workload-groups.js';
import { installationsByWorkload } from '../../../kubernetes/addons/installations.js';
import { isOperatorBudget } from '../../../kubernetes/addons/unknown-operators.js';
import { groupBy } from '../../../model/collections.js';

type Guarded = WorkloadFacts & { readonly budget: Budget };

const isGuarded = (facts: WorkloadFacts | undefined): facts is Guarded => facts?.budget !== undefined;

/**
 * The workloads whose budget blocks a drain, and those that would block it next: they allow no eviction even with all pods Ready, on nodes
 * that the blocked plan does not reach.
 */
export function blockingWorkloads({ inventory, plan, impacts }: MitigationContext): Guarded[] {
  const causes = impacts.flatMap(({ kind, covered, cause }) => (kind === 'drain-blocked' && !covered ? cause : []));
  const guarded = [dnsFacts(inventory), ...workloadFacts(inventory)].filter(isGuarded);
  const keyOf = ({ file, pointer }: Place): string => `${file}\n${pointer}`;
  const blamed = new Set(causes.map(({ place }) => keyOf(place)));
  const reported = new Set(guarded.filter(({ budget }) => blamed.has(keyOf(placeOf(budget)))));
  if (reported.size === 0) return [];
  const taken = affectedPodNodes(inventory, plan);
  const selected = selectedBy(guarded);
  const holds = ({ budget, pods }: Guarded): boolean =>
    allowsNoEviction(budget, selected.get(budget)!) && pods.some(({ node }) => node !== undefined && taken.has(node));
  const isManaged = ({ key, budget }: Guarded): boolean =>
    isOperatorBudget(inventory, budget) || installationsByWorkload(inventory).has(key);
  return guarded.filter((facts) => !isManaged(facts) && (reported.has(facts) || holds(facts)));
}

const selectedBy = (guarded: readonly Guarded[]): ReadonlyMap<Budget, readonly Selected[]> => groupBy(guarded, ({ budget }) => budget);

const drains = ({ plan }: MitigationContext): ActionStep[] => actionsOf(plan.steps).filter(({ action }) => action === 'drain');

/**
 * Scales to one pod above `minAvailable`. This does not help with `maxUnavailable` or a percentage, where the required number grows with
 * the replicas (kubernetes `pkg/controller/disruption`).
 */
export const scaleFirst: Proposer = (situation) => {
  const { inventory, plan } = situation;
  const first = plan.steps[0];
  if (!first) return [];
  const scalable = scalableAmong(
    inventory,
    blockingWorkloads(situation).filter(({ budget: { minAvailable } }) => typeof minAvailable === 'number' && minAvailable >= 1),
  );
  const more = (workloads: readonly Guarded[]): MitigationCandidate => {
    const scale = workloads.map((facts) =>
      insertedStep(first, {
        id: scaleStepId(facts, workloads),
        action: 'scale',
        workload: facts.label,
        replicas: Math.max(facts.budget.minAvailable as number, facts.replicas) + 1,
        duration: exactDuration(60_000),
      }),
    );
    const one = workloads.length === 1;
    const names = formatWorkloadNames(workloads);
    const now = one ? `scale ${names} to ${scale[0]!.replicas}` : `add one replica to ${names}`;
    return {
      change: `${now} before ${first.id}`,
      now,
      kind: 'step' as const,
      inventory,
      plan: { ...plan, steps: [asParallelStep('more-pods', scale), ...plan.steps] },
      cost: `needs spare capacity for ${one ? 'one pod' : `${workloads.length} pods`}; scale back afterwards`,
    };
  };
  return groupedMitigations(scalable).map((workloads) => workloadMitigation(workloads, (some) => unlessReverted(more(some), some)));
};

/** Relaxes budgets to allow one eviction. Single-replica workloads are proposed separately, because evicting their pod is an outage. */
export const relaxBudget: Proposer = (situation) => {
  const selected = selectedBy([dnsFacts(situation.inventory), ...workloadFacts(situation.inventory)].filter(isGuarded));
  const isCountable = ({ budget }: Guarded) => !isUncountable(budget, selected.get(budget)!);
  const mayRelax = (facts: Guarded): boolean => {
    const workload = workloadBehind(situation.inventory, facts);
    return !workload || relaxingObstacle(situation.inventory, workload) === undefined;
  };
  const all = blockingWorkloads(situation)
    .filter(mayRelax)
    .filter((facts) => !isCountable(facts) || typeof facts.budget.maxUnavailable !== 'number' || facts.budget.maxUnavailable < 1);
  const several = ({ replicas }: Guarded): boolean => replicas > 1;
  const relax = (workloads: readonly Guarded[]): MitigationCandidate => {
    const one = workloads.length === 1;
    const relaxed = new Map(
      workloads.map((facts): [Budget, Budget] => {
        const { minAvailable: _minAvailable, maxUnavailable: _maxUnavailable, ...rest } = facts.budget;
        return [facts.budget, { ...rest, ...oneEvictionLimit(facts.budget, selected.get(facts.budget)!) }];
      }),
    );
    return {
      change: `relax the disruption ${one ? 'budget' : 'budgets'} of ${formatWorkloadNames(workloads)} to allow one eviction${one ? '' : ' each'} during the change (${formatBudget(relaxed.get(workloads[0]!.budget))}${one ? ` instead of ${formatBudget(workloads[0]!.budget)}` : ''})`,
      kind: 'setting' as const,
      ...workloadOwners(workloads),
      inventory: withBudgets(situation.inventory, relaxed),
      plan: situation.plan,
      cost: one
        ? `${formatWorkloadNames(workloads)} may have fewer available pods than its owner requires`
        : 'these workloads may have fewer available pods than their owners require',
    };
  };
  return [...groupedMitigations(all.filter(several)), ...groupedMitigations(all.filter((facts) => !several(facts)))].map((workloads) =>
    workloadMitigation(workloads, relax),
  );
};

function withBudgets(inventory: Inventory, relaxed: ReadonlyMap<Budget, Budget>): Inventory {
  const { dns } = inventory;
  const own = <Holder extends { readonly budget?: Budget }>(holder: Holder): Holder => {
    const budget = holder.budget && relaxed.get(holder.budget);
    return budget ? { ...holder, budget } : holder;
  };
  return { ...inventory, ...(dns && { dns: own(dns) }), workloads: inventory.workloads.map(own) };
}

/** A timeout ends a blocked drain, but does not evict the pod. */
export const drainTimeout: Proposer = (situation) => {
  const endless = drains(situation).filter(({ flags }) => typeof flags?.timeout !== 'string');
  if (endless.length === 0 || blockingWorkloads(situation).length === 0) return [];
  return propose(situation, {
    change: `set --timeout=10m on ${formatStepIds(endless.map(({ id }) => id))}`,
    kind: 'setting',
    plan: replaceSteps(situation.plan, endless, (step) => [{ ...step, flags: { ...step.flags, timeout: '10m' } }]),
    cost: 'the drain then fails without evicting the pod, and you must decide whether to continue',
  });
};
