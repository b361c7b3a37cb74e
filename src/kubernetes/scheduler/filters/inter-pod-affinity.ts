import type { NamedNode } from '../../../model/inventory.js';
import { constraintsAmong, membersOf, type ResolvedTerm } from '../constraints.js';
import type { ClusterView, Filter, IncomingPod } from '../framework.js';
import { domainOf, lacksLabel, topologyOf } from '../topology.js';

const AFFINITY = ["node(s) didn't match pod affinity rules"];
const ANTI_AFFINITY = ["node(s) didn't match pod anti-affinity rules"];
const EXISTING_ANTI_AFFINITY = ["node(s) didn't satisfy existing pods anti-affinity rules"];

interface Occupancy {
  readonly key: string;
  readonly domains: ReadonlyMap<string, number>;
}

function occupancyOf(terms: readonly ResolvedTerm[], pod: IncomingPod, { nodes, countPods }: ClusterView): Occupancy[] {
  return terms
    .filter(({ perRevision }) => !(perRevision && pod.isNewRevision))
    .map(({ topologyKey: key, selected }) => ({ key, domains: countPods(pod.template, selected, topologyOf(nodes, key)).boundByDomain }));
}

/** Undefined if the node is in no known domain. */
function isOccupied({ key, domains }: Occupancy, node: NamedNode): boolean | undefined {
  const domain = domainOf(node, key);
  return domain === undefined ? undefined : domains.has(domain);
}

/**
 * Applies the pod's required affinity and anti-affinity, and the anti-affinity of running pods. Terminating pods count
 * (kubernetes `pkg/scheduler/framework/plugins/interpodaffinity/filtering.go`).
 */
export const InterPodAffinity: Filter = {
  kind: 'topology',
  prepare: (pod, cluster) => {
    const { affinity, antiAffinity, repelledBy } = constraintsAmong(cluster.workloads)(pod.template);
    if (affinity.length + antiAffinity.length + repelledBy.length === 0) return undefined;
    const required = occupancyOf(affinity, pod, cluster);
    const avoided = occupancyOf(antiAffinity, pod, cluster);
    const forbidden = occupancyOf(repelledBy, pod, cluster);
    // The first pod of a group with affinity to itself may start in any domain.
    const isFirst =
      required.every(({ domains }) => domains.size === 0) && affinity.every(({ selected }) => membersOf(selected).has(pod.template));
    return (node) => {
      if (required.some((term) => lacksLabel(node, term.key) || (!isFirst && isOccupied(term, node) === false))) return AFFINITY;
      if (avoided.some((term) => isOccupied(term, node))) return ANTI_AFFINITY;
      return forbidden.some((term) => isOccupied(term, node)) ? EXISTING_ANTI_AFFINITY : undefined;
    };
  },
};

/** The nodes to which pod affinity restricts a pod, if there are at most `limit`. It saves a search of the whole cluster. */
export function affinityCandidates(pod: IncomingPod, cluster: ClusterView, limit: number): string[] | undefined {
  for (const { key, domains } of occupancyOf(constraintsAmong(cluster.workloads)(pod.template).affinity, pod, cluster)) {
    const { domainByNode, nodesByDomain } = topologyOf(cluster.nodes, key);
    if (domains.size === 0 || domains.size > limit || domainByNode.size < cluster.nodes.length) continue;
    const lists = [...domains.keys()].map((domain) => nodesByDomain.get(domain)!);
    if (lists.reduce((sum, { length }) => sum + length, 0) <= limit) return lists.flat();
  }
  return undefined;
}
