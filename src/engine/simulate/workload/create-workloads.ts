import { POD_FACTS } from '../../../input/read/kubectl/pod-facts.js';
import { workloadKey } from '../../../kubernetes/dependencies/start-dependency.js';
import { conflictingHostPort } from '../../../kubernetes/host-ports.js';
import type { WorkloadEdit } from '../../../model/cluster-edit.js';
import type { Budget, Inventory } from '../../../model/inventory.js';
import type { Population } from '../nodes/population.js';
import { allWorkloads } from '../scheduler/constrained-workloads.js';
import { createFreeResources } from '../scheduler/state/free-resources.js';
import { usesTerminatingEndpoints } from '../service/terminating.js';
import { dnsFacts, type WorkloadFacts, workloadFacts, editedFacts } from './facts.js';
import { IndexedPodSet, type PodSetHooks } from './indexed-pod-set.js';
import type { PodSet, Workloads } from './pod-set.js';
import { fallbackTimeOf } from './serving.js';
import { countWork } from '../../../model/work-counters.js';
import { sumOf } from '../../../model/collections.js';
import { pick } from '../../../model/values.js';

const UNNAMED_REVISION = 'unnamed';

/** A workload with several budgets has its own copy of the first, and so has an edited one. Those budgets are matched by name. */
function linkBudgetPeers(sets: readonly IndexedPodSet[], isEdited: boolean): void {
  const named = new Set(
    sets.flatMap(({ budget, facts }) =>
      budget?.others ? [budget.name, ...budget.others].map((name) => `${facts.namespace}/${name}`) : [],
    ),
  );
  const byBudget = new Map<Budget | string, PodSet[]>();
  function peersOf({ budget, facts }: PodSet): PodSet[] {
    if (!budget || facts.dns) return [];
    const name = `${facts.namespace}/${budget.name}`;
    const isNamed = named.has(name) || (isEdited && budget.name !== undefined);
    return byBudget.getOrInsertComputed(isNamed ? name : budget, (): PodSet[] => []);
  }
  for (const set of sets) {
    const peers = peersOf(set);
    peers.push(set);
    set.budgetPeers = peers;
  }
  for (const set of sets) for (const name of set.budget?.others ?? []) byBudget.get(`${set.facts.namespace}/${name}`)?.push(set);
}

function linkHostPorts(sets: readonly IndexedPodSet[]): void {
  const withPorts = sets.filter((set) => set.facts.hostPorts);
  for (const set of withPorts)
    set.hostPortConflicts = withPorts.filter((other) => other !== set && conflictingHostPort(set.facts.hostPorts, other.facts.hostPorts));
}

/** A paused Deployment creates no ReplicaSet for a new template (kubernetes `pkg/controller/deployment/sync.go`, sync). */
function applyWorkloadEdit(set: IndexedPodSet, facts: WorkloadFacts, hasNewTemplate: boolean, revision: string | undefined): void {
  set.hasPausedTemplate = facts.paused === true && (hasNewTemplate || set.hasPausedTemplate);
  if (facts.paused) set.revise({ ...set.facts, ...pick(facts, ['paused', 'budget', 'roleBudgets', 'strategy']) }, undefined, false);
  else set.revise(facts, hasNewTemplate ? (revision ?? UNNAMED_REVISION) : undefined, revision === undefined);
}

/** The initial pod sets of a run. `inventory` returns the current one. */
export function createWorkloads(facts: readonly WorkloadFacts[], population: Population, inventory: () => Inventory): Workloads {
  const hosting = new Map<string, Set<PodSet>>();
  const recordHost = (set: PodSet, host: string): void => void hosting.getOrInsertComputed(host, () => new Set()).add(set);
  const changes: PodSet[] = [];
  const initial = inventory();
  const freeResources = createFreeResources(population);
  const hooks: PodSetHooks = {
    fallsBack: (own) => usesTerminatingEndpoints(inventory()) && (own.dns || fallbackTimeOf(initial, own) > 0),
    hostOf: ({ node = '' }) => population.hosts.get(node)?.name,
    moved: freeResources.account,
    changed: (set) => void changes.push(set),
  };
  const sets = facts.map((own) => new IndexedPodSet(own, hooks));
  const podCount = sumOf(facts, ({ pods }) => pods.length);
  countWork('pods set up', podCount);
  linkBudgetPeers(sets, false);
  linkHostPorts(sets);
  const appliedEdits = new Set<WorkloadEdit>();
  let templates: readonly WorkloadFacts[] | undefined;
  for (const set of sets) for (const { node = '' } of set.facts.pods) if (population.hosts.has(node)) recordHost(set, node);
  return {
    dns: sets.find((set) => set.facts.dns),
    sets,
    freeResources,
    changes,
    on: (host) => [...(hosting.get(host) ?? [])],
    hasRunOn: (set, host) => hosting.get(host)?.has(set) ?? false,
    budgetExempt: new Set(),
    templates: () => templates ?? allWorkloads(initial),
    applyEdit(edit, next, keepsTemplates) {
      for (const one of edit.workloads) {
        const set = sets.find(({ facts: { key } }) => key === workloadKey(next, one.workload));
        if (!set) continue;
        // A loop applies the same template again.
        const isKept = appliedEdits.has(one) || (one.mayKeepTemplate && keepsTemplates());
        const hasNewTemplate = !isKept && (one.hasNewTemplate || one.fields.some((field) => field in POD_FACTS));
        appliedEdits.add(one);
        applyWorkloadEdit(set, editedFacts(next)(set.facts), hasNewTemplate, one.revision);
        set.setBudget(set.facts.budget);
      }
      const revised = sets.flatMap((set) => (set.facts.editedIn ? set.facts : []));
      templates = [...new Map([...allWorkloads(initial), ...revised].map((own) => [own.key, own])).values()];
      linkBudgetPeers(sets, true);
      linkHostPorts(sets);
    },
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
