import { isUncountable, desiredHealthy, expectedPodCount } from '../../../kubernetes/disruption-budget.js';
import type { Inventory, Pod, Budget } from '../../../model/inventory.js';
import { placeOf } from '../../../model/place.js';
import { relation } from '../relation.js';
import { nodesOfPods } from '../facts/pods.js';
import { groupBy } from '../../../model/collections.js';
import { memoize } from '../../../model/memoize.js';

export const budget = relation({
  name: 'budget',
  what: 'A PodDisruptionBudget and the workload that it protects.',
  example: 'budget.disruptionsAllowed == 0',
  fields: {
    workload: { type: 'string', what: 'the workload, as namespace/name' },
    replicas: { type: 'int', what: 'how many pods the workload should have', fact: 'replicas' },
    ready: { type: 'int', what: 'how many of its listed pods are ready; unknown if they are not listed', fact: 'pods' },
    minAvailable: { type: 'int', what: 'the required number of available pods, with percentages resolved', fact: 'budget' },
    disruptionsAllowed: { type: 'int', what: 'how many pods can currently be evicted', fact: 'pods' },
    whenUnhealthy: {
      type: 'string',
      what: 'unhealthyPodEvictionPolicy; defaults to IfHealthyBudget',
      words: ['IfHealthyBudget', 'AlwaysAllow'],
    },
    nodes: { type: 'list<string>', what: 'names of the nodes that its pods run on', fact: 'pods' },
  },
  rows: ({ inventory }) => {
    const workloads = protectedWorkloads(inventory);
    // A budget counts the pods of every workload that it selects.
    const byBudget = groupBy(workloads, (one) => one.budget);
    return workloads.map(({ name, replicas: given, pods, budget: own }) => {
      const replicas = given ?? pods?.length;
      const ready = readyOf(pods);
      const sharing = byBudget.get(own)!;
      const selected = sharing.map((one) => ({ kind: one.kind, replicas: one.replicas ?? one.pods?.length }));
      const least = desiredHealthy(own, expectedPodCount(own, selected));
      const left = sum(sharing.map((one) => readyOf(one.pods)));
      const spare = left === undefined || least === undefined ? undefined : Math.max(0, left - least);
      return {
        values: {
          workload: name,
          replicas,
          ready,
          minAvailable: least,
          disruptionsAllowed: isUncountable(own, selected) ? 0 : spare,
          whenUnhealthy: own.unhealthyPodEvictionPolicy ?? 'IfHealthyBudget',
          nodes: nodesOfPods(pods),
        },
        place: placeOf(own),
        of: name,
      };
    });
  },
});

const readyOf = (pods: readonly Pod[] | undefined): number | undefined => pods?.filter((pod) => pod.ready !== false).length;
/** Unknown if any term is. */
const sum = (numbers: readonly (number | undefined)[]): number | undefined =>
  numbers.reduce((total, one) => (total === undefined || one === undefined ? undefined : total + one), 0);

export interface ProtectedWorkload {
  readonly name: string;
  readonly kind: string | undefined;
  readonly replicas: number | undefined;
  readonly pods: readonly Pod[] | undefined;
  readonly budget: Budget;
}

/** The workloads with a disruption budget, and the cluster's DNS where it has one. */
export const protectedWorkloads = memoize((inventory: Inventory): readonly ProtectedWorkload[] => {
  const workloads = inventory.workloads.flatMap(({ name, namespace, kind, replicas, pods, budget: own }): ProtectedWorkload[] =>
    own ? [{ name: namespace === undefined ? name : `${namespace}/${name}`, kind, replicas, pods, budget: own }] : [],
  );
  const { dns } = inventory;
  if (!dns?.budget || workloads.some(({ budget: own }) => own === dns.budget)) return workloads;
  const { workload, provider, replicas, pods } = dns;
  return [...workloads, { name: workload ?? provider ?? 'dns', kind: workload?.split('/')[1], replicas, pods, budget: dns.budget }];
});
