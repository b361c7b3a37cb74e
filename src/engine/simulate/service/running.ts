import { append } from '../../../model/collections.js';
import type { Inventory } from '../../../model/inventory.js';
import { memoize } from '../../../model/memoize.js';
import type { ScenarioChoices } from '../engine/choices.js';
import type { Population } from '../nodes/population.js';
import { isBoundToOneNode } from '../scheduler/single-node.js';
import type { EndpointHealth, PodSet } from '../workload/pod-set.js';
import { watchSelectedEndpoints } from './selected-endpoints.js';
import type { EndpointsView, RunningService } from './services.js';
import type { ServiceFacts } from './service-facts.js';

/** `all` must be in the order of the population's workloads. */
export const createRunningServices = (
  population: Population,
  all: readonly PodSet[],
  choices: ScenarioChoices,
): readonly RunningService[] =>
  workloadIndexes(population).map((indexes, service) => {
    const facts = population.services[service]!;
    const sets = indexes.map((index) => all[index]!);
    return { facts, sets, selected: facts.selections && watchSelections(facts, sets, choices) };
  });

function watchSelections(facts: ServiceFacts, sets: readonly PodSet[], choices: ScenarioChoices): RunningService['selected'] {
  const primaries = sets.filter((set) => !facts.selections!.get(set.facts.key)?.isStandby);
  const isRoleVacant = (): boolean => primaries.every((set) => set.listed().length === 0);
  return new Map(
    sets.flatMap((set) => {
      const selection = facts.selections!.get(set.facts.key);
      return selection ? [[set, watchSelectedEndpoints(facts, set, selection, choices, isRoleVacant)] as const] : [];
    }),
  );
}

const workloadIndexes = memoize(({ services, workloads }: Population): readonly (readonly number[])[] => {
  const byKey = Map.groupBy(workloads.keys(), (index) => workloads[index]!.key);
  return services.map(({ behind }) => [...new Set(behind)].flatMap((key) => byKey.get(key) ?? []).sort((a, b) => a - b));
});

export const servicesOf = memoize((services: readonly RunningService[]): ReadonlyMap<PodSet, readonly RunningService[]> => {
  const bySet = new Map<PodSet, RunningService[]>();
  for (const service of services) for (const set of service.sets) append(bySet, set, service);
  return bySet;
});

/**
 * Marks an outage that no plan avoids: the Service's only pod is evicted, or can run on only one node. A pod that goes down with
 * its host and is still an endpoint could have been moved first.
 */
export function markSinglePodImpact(service: RunningService, inventory: Inventory): { readonly alone?: true } {
  const { sets, selected } = service;
  const pods = sets.reduce((sum, set) => sum + (selected?.get(set)?.size ?? set.replicas), 0);
  // Replicas that are bound to one node are away for longer than replicas that only share one, which is an error.
  if (pods > 1) return {};
  const isEvicted = pods === 1 && sets.every((set) => endpointsAmong(service, set, set.listed()).length === 0);
  return isEvicted || sets.every(({ facts }) => isBoundToOneNode(inventory, facts)) ? { alone: true } : {};
}

export const currentEndpointsView = (sets: readonly PodSet[]): EndpointsView => new Map(sets.map((set) => [set, set.listed()]));

/** Those of a set's endpoints that belong to a Service. */
const endpointsAmong = ({ selected }: RunningService, set: PodSet, addresses: readonly string[]): readonly string[] =>
  selected?.get(set)?.among(addresses) ?? addresses;

export function evaluateEndpoints(service: RunningService, view: EndpointsView): EndpointHealth {
  const { sets, selected } = service;
  if (sets.length === 1 && !selected) return sets[0]!.endpointHealth(view.get(sets[0]!) ?? []);
  const known = sets
    .map((set) => ({ set, addresses: endpointsAmong(service, set, view.get(set) ?? []) }))
    .filter(({ addresses }) => addresses.length > 0);
  const total = known.reduce((sum, { addresses }) => sum + addresses.length, 0);
  if (total === 0) return { fraction: 1, causes: sets.flatMap((set) => selected?.get(set)?.causes() ?? set.endpointHealth([]).causes) };
  const verdicts = known.map(({ set, addresses }) => ({ size: addresses.length, verdict: set.endpointHealth(addresses) }));
  return {
    fraction: verdicts.reduce((sum, { size, verdict }) => sum + verdict.fraction * size, 0) / total,
    causes: verdicts.flatMap(({ verdict }) => verdict.causes),
  };
}
