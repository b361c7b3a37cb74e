import { conflictingHostPort } from '../../../kubernetes/host-ports.js';
import type { Budget, Inventory } from '../../../model/inventory.js';
import { cached } from '../../../model/memoize.js';
import type { Population } from '../nodes/population.js';
import { createFreeResources } from '../scheduler/state/free-resources.js';
import { usesTerminatingEndpoints } from '../service/terminating.js';
import { dnsFacts, type WorkloadFacts, workloadFacts } from './facts.js';
import { IndexedPodSet, type PodSetHooks } from './indexed-pod-set.js';
import type { PodSet, Workloads } from './pod-set.js';
import { fallbackTimeOf } from './serving.js';
import { countWork } from '../../../model/work-counters.js';
import { sumOf } from '../../../model/collections.js';

/** The initial pod sets of a run. `inventory` returns the current one. */
export function createWorkloads(facts: readonly WorkloadFacts[], population: Population, inventory: () => Inventory): Workloads {
  const hosting = new Map<string, Set<PodSet>>();
  const recordHost = (set: PodSet, host: string): void => void cached(hosting, host, () => new Set()).add(set);
  const changes: PodSet[] = [];
  const initial = inventory();
  const freeResources = createFreeResources(population);
  // A workload with several budgets has its own copy of the first, so those budgets are matched by name.
  const named = new Set(
    facts.flatMap((own) => (own.budget?.others ? [own.budget.name, ...own.budget.others].map((name) => `${own.namespace}/${name}`) : [])),
  );
  const byBudget = new Map<Budget | string, PodSet[]>();
  const peersOf = ({ budget, dns, namespace }: WorkloadFacts): PodSet[] => {
    if (!budget || dns) return [];
    const name = `${namespace}/${budget.name}`;
    return cached(byBudget, named.has(name) ? name : budget, (): PodSet[] => []);
  };
  const hooks: PodSetHooks = {
    fallsBack: (own) => usesTerminatingEndpoints(inventory()) && (own.dns || fallbackTimeOf(initial, own) > 0),
    hostOf: ({ node = '' }) => population.hosts.get(node)?.name,
    moved: freeResources.account,
    changed: (set) => void changes.push(set),
  };
  const sets = facts.map((own) => new IndexedPodSet(own, peersOf(own), hooks));
  const podCount = sumOf(facts, ({ pods }) => pods.length);
  countWork('pods set up', podCount);
  const withPorts = sets.filter((set) => set.facts.hostPorts);
  for (const set of withPorts)
    set.hostPortConflicts = withPorts.filter((other) => other !== set && conflictingHostPort(set.facts.hostPorts, other.facts.hostPorts));
  for (const set of sets) for (const name of set.facts.budget?.others ?? []) byBudget.get(`${set.facts.namespace}/${name}`)?.push(set);
  for (const set of sets) for (const { node = '' } of set.facts.pods) if (population.hosts.has(node)) recordHost(set, node);
  return {
    dns: sets.find((set) => set.facts.dns),
    sets,
    freeResources,
    changes,
    on: (host) => [...(hosting.get(host) ?? [])],
    hasRunOn: (set, host) => hosting.get(host)?.has(set) ?? false,
    budgetExempt: new Set(),
    reloadBudgets(next) {
      const budgets = new Map([...workloadFacts(next), ...[dnsFacts(next) ?? []].flat()].map(({ key, budget }) => [key, budget]));
      for (const set of sets) {
        const { key } = set.facts;
        if (budgets.has(key) && budgets.get(key) !== set.budget) set.setBudget(budgets.get(key));
      }
    },
    recordHost,
  };
}
