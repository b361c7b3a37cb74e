import type { Requirement } from '../../model/cluster-object.js';
import { type Range } from '../../model/duration.js';
import type { Inventory, Pod, Workload } from '../../model/inventory.js';
import { memoize } from '../../model/memoize.js';
import { type GroupKind, qualifiedName, type Resource, resourcesOf } from '../../model/resource.js';
import { type Json, scalarAt, textAt, valuesAt } from '../../model/values.js';
import type { ClusterView, Member, Outage, DisruptionReason } from './addon.js';
import type { Symptom } from './health.js';

/** How long a restarted replica takes to sync its data once Ready. It depends on the amount of data, so this is our own estimate. */
export const RESYNC_TIME: Range = { least: 10_000, likely: 60_000, most: 30 * 60_000 };
/** How long a drain is assumed to wait for data to be copied. The report states this assumption. */
export const ASSUMED_RESYNC_WAIT_MS = 120_000;

/** The time until a lost replica's data has been copied to other pods, if the copying starts after `delay`. */
export const resyncTimeAfterDelay = (delay: number): Range => ({
  least: delay + RESYNC_TIME.least,
  likely: delay + RESYNC_TIME.likely,
  most: delay + RESYNC_TIME.most,
});

export const membersOf = (workloads: readonly Workload[], includes: (pod: Pod) => boolean = () => true): Member[] =>
  workloads.flatMap((workload) => (workload.pods ?? []).filter(includes).map(({ name, node }) => ({ workload, pod: name, node })));

export interface WorkloadGroup {
  readonly name: string;
  readonly namespace: string | undefined;
  readonly workloads: readonly Workload[];
}

/** Groups workloads by namespace and by the name of their installation. Workloads without such a name are left out. */
export function groupWorkloads(inventory: Inventory, nameOf: (workload: Workload) => string | undefined): WorkloadGroup[] {
  const groups = Map.groupBy(inventory.workloads.filter(nameOf), (workload) => `${workload.namespace}/${nameOf(workload)}`);
  return [...groups.values()].map((workloads) => ({ name: nameOf(workloads[0]!)!, namespace: workloads[0]!.namespace, workloads }));
}

const indexResourcesByName = memoize(
  (resources: readonly Resource[]) => new Map(resources.map((resource) => [qualifiedName(resource), resource])),
);

export const findResource = (inventory: Inventory, kind: GroupKind, namespace: string | undefined, name: string): Resource | undefined =>
  indexResourcesByName(resourcesOf(inventory, kind)).get(qualifiedName({ namespace, name }));

export const resourcesIn = (inventory: Inventory, kind: GroupKind, namespace: string | undefined): Resource[] =>
  resourcesOf(inventory, kind).filter((resource) => resource.namespace === namespace);

/** Reads an item of `matchExpressions`. */
export const requirementOf = (term: unknown): Requirement => ({
  key: textAt(term, 'key') ?? '',
  operator: textAt(term, 'operator') ?? '',
  values: valuesAt(term, 'values').map(String),
});

/** Data that is spread over failure domains. */
export interface Redundancy {
  readonly target: string;
  /** How many failure domains may be down or out of sync while the data stays available. */
  readonly tolerates: number;
  readonly reason: DisruptionReason;
  /** The failure domain of a member. Undefined if the member holds none of the data. */
  readonly domainOf: (member: Member) => string | undefined;
  /** Set if the replication settings are defaults that the data may not follow. */
  readonly isAssumed?: boolean;
}

export const majorityOf = (voters: number): number => Math.floor(voters / 2) + 1;

/** An outage while fewer than `needed` voters run. A voter that is catching up counts as running. */
export function quorumOutages(
  { outOfSync }: ClusterView,
  voters: readonly Member[],
  needed: number,
  target: string,
  reason: DisruptionReason,
): Outage[] {
  const members = voters.filter((voter) => outOfSync.get(voter) === 'down');
  const isLost = members.length > 0 && voters.length - members.length < needed;
  return isLost ? [{ kind: 'data-unavailable', target, reason, members, isPossible: false }] : [];
}

export const mostCertainOutage = (outages: readonly Outage[]): Outage[] =>
  outages.toSorted((a, b) => Number(a.isPossible) - Number(b.isPossible)).slice(0, 1);

/** An outage if more domains are down or catching up than the data tolerates. */
export function redundancyOutages({ outOfSync }: ClusterView, { target, tolerates, reason, domainOf, isAssumed }: Redundancy): Outage[] {
  const members = [...outOfSync.keys()].filter((member) => domainOf(member) !== undefined);
  const down = new Set(members.filter((member) => outOfSync.get(member) === 'down').map(domainOf)).size;
  if (down === 0 || new Set(members.map(domainOf)).size <= tolerates) return [];
  return [{ kind: 'data-unavailable', target, reason, members, isPossible: isAssumed === true || down <= tolerates }];
}

/** Reports the status field at `path` as unhealthy if its value is in `bad`, which is ordered from the mildest to the worst. */
export const statusFieldSymptom = (object: Json, path: string, bad: readonly string[], verb: string): Symptom[] => {
  const value = scalarAt(object, path) ?? '';
  return bad.includes(value) ? [{ key: path, degree: bad.indexOf(value) + 1, text: `${verb} ${value}` }] : [];
};
