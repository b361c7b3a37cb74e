import { constraintsAmong, membersOf, repellingTerms, type ResolvedTerm } from '../../../kubernetes/scheduler/constraints.js';
import type { PodTemplate } from '../../../kubernetes/scheduler/framework.js';
import type { Inventory } from '../../../model/inventory.js';
import { memoize } from '../../../model/memoize.js';
import type { Population } from '../nodes/population.js';
import { dnsFacts, type WorkloadFacts, workloadFacts } from '../workload/facts.js';
import { hasGroupNodes } from './group-nodes.js';

/** Every workload whose pods the scheduler counts, whether or not the plan affects it. */
export const allWorkloads = memoize((inventory: Inventory): readonly WorkloadFacts[] => {
  const dns = dnsFacts(inventory);
  return dns ? [dns, ...workloadFacts(inventory)] : workloadFacts(inventory);
});

/** The workloads whose placement depends on other pods or on volumes. They need every node to be simulated individually. */
export const constrainedWorkloads = memoize((inventory: Inventory): ReadonlySet<WorkloadFacts> => {
  const workloads = allWorkloads(inventory);
  const hasConstraints = (facts: WorkloadFacts): boolean =>
    facts.scheduling !== undefined || repellingTerms(workloads).has(facts) || facts.pods.some(({ volumeTopology }) => volumeTopology);
  return new Set(workloads.filter((facts) => facts.kind !== 'DaemonSet' && hasConstraints(facts)));
});

/** The same for one workload, which a step may have edited. */
export const isConstrained = (inventory: Inventory, facts: WorkloadFacts): boolean =>
  facts.editedIn
    ? [...constrainedWorkloads(facts.editedIn)].some(({ key }) => key === facts.key)
    : constrainedWorkloads(inventory).has(facts);

/** Whether a workload has such constraints, and the filters apply them in full. */
export const areConstraintsSimulated = (population: Population, facts: WorkloadFacts): boolean =>
  !hasGroupNodes(population) && isConstrained(population.inventory, facts);

/** The shape of a workload's constraints, without the names of the workloads that they select. */
export function schedulingProfile(inventory: Inventory, facts: WorkloadFacts): unknown {
  if (!constrainedWorkloads(inventory).has(facts)) return undefined;
  const { affinity, antiAffinity, repelledBy, spread } = constraintsAmong(allWorkloads(inventory))(facts);
  const shapeOf = ({ topologyKey, selected }: ResolvedTerm): unknown => [
    topologyKey,
    Math.min(selected.length, 2),
    membersOf(selected).has(facts),
  ];
  return [
    [affinity, antiAffinity, repelledBy, spread].map((terms) => terms.map(shapeOf)),
    spread.map(({ maxSkew, minDomains, nodeAffinityPolicy, nodeTaintsPolicy }) => [
      maxSkew,
      minDomains,
      nodeAffinityPolicy,
      nodeTaintsPolicy,
    ]),
  ];
}

/** The workloads with a constraint on another workload, and those that it selects. */
export const coupledWorkloads = memoize((inventory: Inventory): ReadonlySet<PodTemplate> => {
  const groups = new Set<readonly PodTemplate[]>();
  for (const facts of constrainedWorkloads(inventory)) {
    const { affinity, antiAffinity, spread } = constraintsAmong(allWorkloads(inventory))(facts);
    for (const { selected } of [...affinity, ...antiAffinity, ...spread])
      if (selected.some((other) => other !== facts)) groups.add(selected).add([facts]);
  }
  return new Set([...groups].flat());
});
