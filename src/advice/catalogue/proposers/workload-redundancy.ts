import { exactDuration } from '../../../model/duration.js';
import { groupBy } from '../../../model/collections.js';
import { feltRank } from '../../../model/impacts/audience.js';
import type { Action, Step } from '../../../model/plan.js';
import { type Budget, type Inventory, workloadPath } from '../../../model/inventory.js';
import { affectedServices } from '../../../simulate/service/affected-services.js';
import { dnsFacts, workloadFacts, type WorkloadFacts } from '../../../simulate/workload/facts.js';
import { scalableAmong, unlessReverted } from '../scaling.js';
import {
  stepsCausing,
  type MitigationCandidate,
  insertedStep,
  type Proposer,
  type MitigationContext,
  HOST_STOPPING_ACTIONS,
} from '../mitigation.js';
import {
  asParallelStep,
  workloadMitigation,
  groupedMitigations,
  formatWorkloadNames,
  workloadOwners,
  scaleStepId,
} from '../workload-groups.js';

/** The workloads, including cluster DNS, whose Service loses all pods to these actions, the most widely felt first. */
function fullyDownWorkloads(situation: MitigationContext, actions: ReadonlySet<Action>): readonly WorkloadFacts[] {
  const { inventory, impacts } = situation;
  if (stepsCausing(situation, ['service-unreachable', 'dns-resolution'], actions).length === 0) return [];
  const gone = impacts.filter(({ worst, covered }) => worst.fraction === 1 && !covered);
  const byTarget = groupBy(
    gone.filter(({ kind }) => kind === 'service-unreachable'),
    ({ target }) => target,
  );
  const known = new Map(workloadFacts(inventory).map((facts) => [facts.key, facts]));
  const behind = affectedServices(inventory, workloadFacts(inventory))
    .filter(({ key, selections }) => byTarget.has(key) && !selections)
    .sort((a, b) => feltRank(byTarget.get(a.key)!) - feltRank(byTarget.get(b.key)!))
    .flatMap((service) => service.behind);
  const dns = gone.some(({ kind }) => kind === 'dns-resolution') ? dnsFacts(inventory) : undefined;
  return [...(dns ? [dns] : []), ...[...new Set(behind)].flatMap((key) => known.get(key) ?? [])];
}

const DRAINS: ReadonlySet<Action> = new Set<Action>(['drain']);
const TAKES_AWAY: ReadonlySet<Action> = new Set<Action>([...DRAINS, ...HOST_STOPPING_ACTIONS]);

const isSingle = ({ pods, replicas }: WorkloadFacts): boolean => pods.length === 1 && replicas === 1;

const lacksBudget = ({ budget, replicas, pods }: WorkloadFacts): boolean => budget === undefined && replicas > 1 && pods.length > 1;

const scaleToTwo = ({ dns }: Inventory, first: Step, workloads: readonly WorkloadFacts[]): Step =>
  asParallelStep(
    'second-pods',
    workloads.map((facts) =>
      insertedStep(first, {
        id: scaleStepId(facts, workloads),
        action: 'scale',
        workload: facts.dns ? (dns?.workload ?? dns?.provider ?? 'coredns') : facts.label,
        replicas: 2,
        duration: exactDuration(60_000),
        gates: ['pods-ready'],
      }),
    ),
  );

/** Adds a second replica to single-replica workloads before their pod is moved. */
export const addSecondReplica: Proposer = (situation) => {
  const { inventory, plan } = situation;
  const first = plan.steps[0];
  if (!first) return [];
  const second = (workloads: readonly WorkloadFacts[]): MitigationCandidate => {
    const own = workloads[0]!.dns;
    const one = workloads.length === 1;
    const now = one ? `scale ${formatWorkloadNames(workloads)} to 2` : `add a second replica to ${formatWorkloadNames(workloads)}`;
    return {
      change: `${now} before ${first.id}`,
      now,
      kind: 'step' as const,
      ...(!own && workloadOwners(workloads)),
      inventory,
      plan: { ...plan, steps: [scaleToTwo(inventory, first, workloads), ...plan.steps] },
      cost: `needs spare capacity for ${one ? 'one pod' : `${workloads.length} pods`}; scale back afterwards`,
    };
  };
  return groupedMitigations(scalableAmong(inventory, fullyDownWorkloads(situation, TAKES_AWAY).filter(isSingle))).map((workloads) =>
    workloadMitigation(workloads, (some) => unlessReverted(second(some), some)),
  );
};

/** Both are needed: a second pod alone may be drained together with the first, and a budget alone does not protect a single pod. */
export const addReplicaAndBudget: Proposer = (situation) => {
  const { inventory, plan } = situation;
  const first = plan.steps[0];
  const unguarded = fullyDownWorkloads(situation, DRAINS).filter(({ dns, budget }) => !dns && budget === undefined);
  const doubled = new Set(scalableAmong(inventory, unguarded.filter(isSingle)));
  const affected = unguarded.filter((facts) => lacksBudget(facts) || doubled.has(facts));
  if (!first || doubled.size === 0) return [];
  const guarded = (workloads: readonly WorkloadFacts[]): MitigationCandidate => {
    const single = workloads.filter(isSingle);
    const room = single.length === 0 ? '' : `needs spare capacity for ${single.length === 1 ? 'one pod' : `${single.length} pods`}; `;
    const budgets = `a PodDisruptionBudget (maxUnavailable 1) for ${formatWorkloadNames(workloads)}`;
    const replicas = single.length === 0 ? '' : `, and a second replica for ${formatWorkloadNames(single)},`;
    return {
      change: `configure ${single.length === workloads.length ? `at least two replicas and ${budgets}` : budgets + replicas} before ${first.id}`,
      kind: 'step',
      ...workloadOwners(workloads),
      inventory: withBudgets(inventory, workloads),
      plan: single.length === 0 ? plan : { ...plan, steps: [scaleToTwo(inventory, first, single), ...plan.steps] },
      cost: `${room}future drains wait for these pods`,
    };
  };
  return [workloadMitigation(affected, (some) => unlessReverted(guarded(some), some.filter(isSingle)))];
};

/** With a budget, the Eviction API evicts the next pod only when the previous one's replacement is Ready. */
export const addDisruptionBudget: Proposer = (situation) => {
  const budget = (workloads: readonly WorkloadFacts[]): MitigationCandidate => ({
    change: `add a PodDisruptionBudget for ${workloads.length === 1 ? '' : 'each of '}${formatWorkloadNames(workloads)} (maxUnavailable 1)`,
    kind: 'setting' as const,
    ...(!workloads[0]!.dns && workloadOwners(workloads)),
    inventory: withBudgets(situation.inventory, workloads),
    plan: situation.plan,
    cost: `future drains wait for ${workloads.length === 1 ? 'its' : 'their'} pods`,
  });
  return groupedMitigations(fullyDownWorkloads(situation, DRAINS).filter(lacksBudget)).map((workloads) =>
    workloadMitigation(workloads, budget),
  );
};

function withBudgets(inventory: Inventory, workloads: readonly WorkloadFacts[]): Inventory {
  const budgets = new Map(workloads.map(({ key, place }): [string, Budget] => [key, { maxUnavailable: 1, at: place }]));
  const dns = workloads.find((facts) => facts.dns);
  if (dns) return { ...inventory, dns: { ...inventory.dns!, budget: budgets.get(dns.key)! } };
  return {
    ...inventory,
    workloads: inventory.workloads.map((workload) => {
      const budget = budgets.get(workloadPath(workload));
      return budget ? { ...workload, budget } : workload;
    }),
  };
}
