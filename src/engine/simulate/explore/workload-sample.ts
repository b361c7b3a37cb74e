import { schedulingProfile } from '../scheduler/constrained-workloads.js';
import { hasVoters } from '../workload/serving.js';
import { missingGatesOf } from '../../../kubernetes/readiness-gates.js';
import { POD_START_TIME } from '../engine/timing.js';
import { memoize, memoizePerKey } from '../../../model/memoize.js';
import type { Plan } from '../../../model/plan.js';
import type { Population } from '../nodes/population.js';
import type { ServiceFacts } from '../service/service-facts.js';
import type { WorkloadFacts } from '../workload/facts.js';
import { startRisksOf } from '../workload/start-risks.js';
import { coreWorkloads, restrictToWorkloads, servicesByWorkload } from '../nodes/slice.js';

/**
 * The workloads of a reduced run; all nodes take part. `core`: cluster DNS, webhook backends, add-ons, and workloads that the plan names or
 * whose placement is unknown. `sample`: those and representatives of all others. `timing`: the sample and, for each node, the workloads
 * that decide how long its maintenance takes. A list: the core and the workloads with these keys.
 */
export type WorkloadSubset = 'core' | 'sample' | 'timing' | readonly string[];

/** How many of each group of similar workloads the sample keeps, and the count from which replica counts are alike. Our own choices. */
const WORKLOADS_PER_PROFILE = 2;
const MANY_REPLICAS = 4;

/** The pods on nodes that are simulated individually, except those of DaemonSets. */
export const countMovablePods = memoize(({ workloads, hosts }: Population): number => {
  const movable = workloads.filter(({ kind }) => kind !== 'DaemonSet');
  return movable.reduce((sum, { pods }) => sum + pods.filter(({ node }) => hosts.has(node ?? '')).length, 0);
});

/** The simulated cluster with only a subset of its workloads. The pods of the others stay where they are and keep their resources. */
export const reducePopulation = memoizePerKey(
  (population: Population, plan: Plan, subset: WorkloadSubset): Population =>
    restrictToWorkloads(population, [...coreWorkloads(population, plan), ...selectExtraWorkloads(population, subset)]),
  (_plan, subset) => String(subset),
);

function selectExtraWorkloads(population: Population, subset: WorkloadSubset): readonly WorkloadFacts[] {
  if (subset === 'core') return [];
  if (subset === 'sample') return selectRepresentatives(population);
  if (subset === 'timing') return [...selectRepresentatives(population), ...slowestOnEachNode(population)];
  const keys = new Set(subset);
  return population.workloads.filter(({ key }) => keys.has(key));
}

/** The workloads that decide each node's maintenance time: the longest preStop hook, the longest grace period, and a DaemonSet. */
function slowestOnEachNode({ workloads }: Population): readonly WorkloadFacts[] {
  const movable = workloads.filter(({ kind }) => kind !== 'DaemonSet');
  const longestFirst = (timeOf: (facts: WorkloadFacts) => number): WorkloadFacts[] =>
    movable.toSorted((a, b) => timeOf(b) - timeOf(a) || a.pods.length - b.pods.length);
  return [
    longestFirst(({ preStopSeconds = 0 }) => preStopSeconds),
    longestFirst(({ grace }) => grace),
    workloads.filter(({ kind }) => kind === 'DaemonSet'),
  ].flatMap(firstOnEachNode);
}

function firstOnEachNode(workloads: readonly WorkloadFacts[]): WorkloadFacts[] {
  const covered = new Set<string | undefined>();
  return workloads.filter(({ pods }) => {
    const before = covered.size;
    for (const { node } of pods) covered.add(node);
    return covered.size > before;
  });
}

const selectRepresentatives = memoize((population: Population): readonly WorkloadFacts[] => {
  const counts = new Map<string, number>();
  return population.workloads.filter((facts) => {
    const services = servicesByWorkload(population.services).get(facts.key) ?? [];
    if (facts.kind === 'DaemonSet' && services.length === 0 && !startRisksOf(population.inventory).has(facts.key)) return false;
    const profile = workloadSimilarityKey(facts, services, population);
    counts.set(profile, (counts.get(profile) ?? 0) + 1);
    return counts.get(profile)! <= WORKLOADS_PER_PROFILE;
  });
});

/** The workload fields that are not compared verbatim when grouping similar workloads: names, and what `workloadSimilarityKey` summarizes. */
const SUMMARIZED_FIELDS: ReadonlySet<string> = new Set(
  'key label name namespace namespaceLabels scheduling labels pods replicas requests volumes images admission observedStart'.split(' '),
);

/** A key that is equal for workloads that react to a disruption in the same way. */
function workloadSimilarityKey(facts: WorkloadFacts, services: readonly ServiceFacts[], { hosts, inventory }: Population): string {
  const { budget, pods, replicas } = facts;
  const spare = typeof budget?.minAvailable === 'number' ? replicas - budget.minAvailable : 0;
  const summary = [
    [replicas, spare, new Set(pods.map(({ node }) => node)).size].map((count) => Math.min(count, MANY_REPLICAS)),
    [pods.some(({ ready }) => ready === false), pods.some(({ node }) => hosts.get(node ?? '')?.controlPlane)],
    [Object.keys(facts.requests ?? {}), [...new Set(facts.volumes?.map(({ type }) => type))]],
    services.map(({ udp, local, selections }) => [udp, local, selections?.get(facts.key)?.successor]),
    schedulingProfile(inventory, facts),
    missingGatesOf(inventory).has(facts.key),
    startRisksOf(inventory).get(facts.key),
    [hasVoters(inventory, facts), Math.ceil((facts.observedStart?.longest ?? 0) / POD_START_TIME.most)],
  ];
  return JSON.stringify(summary) + anonymizedSettingsOf(facts);
}

/** The same for all variants of a plan. */
const anonymizedSettingsOf = memoize((facts: WorkloadFacts): string => {
  const ownNames = [facts.key, facts.label, facts.name, facts.namespace, facts.budget?.name, ...Object.values(facts.labels ?? {})];
  const settings = Object.entries(facts).filter(([field, value]) => value !== undefined && !SUMMARIZED_FIELDS.has(field));
  return settings.map(([field, value]) => ` ${field}=${anonymizeSetting(value, ownNames)}`).join('');
});

/** A setting as text, without source positions and without the names by which a workload refers to itself. */
function anonymizeSetting(value: unknown, ownNames: readonly unknown[]): string {
  if (typeof value !== 'object' || value === null) return ownNames.includes(value) ? '*' : String(value);
  if ('pointer' in value) return '';
  const entries = Object.entries(value instanceof Set || value instanceof Map ? [...value] : value);
  return `{${entries.map(([key, inner]) => `${key}:${anonymizeSetting(inner, ownNames)}`).join()}}`;
}
