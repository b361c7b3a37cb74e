/** How many members of a budget, a quorum or a workload may be down together. It ignores capacity, so only a simulation can confirm a batch. */
import { desiredHealthy } from '../../../kubernetes/disruption-budget.js';
import { sumOf } from '../../../model/collections.js';
import { type Inventory, isControlPlane, namesOfNode } from '../../../model/inventory.js';
import { qualifiedName } from '../../../model/resource.js';
import { dnsFacts, type WorkloadFacts, workloadFacts } from '../workload/facts.js';

/** At most `allowed` of these members may be down together. A node is listed once for each member on it. */
export interface Limit {
  /** A noun phrase, such as `PodDisruptionBudget shop/web`. */
  readonly name: string;
  readonly nodes: readonly string[];
  readonly allowed: number;
  readonly isBudget: boolean;
  /** Absent if the members are nodes. */
  readonly workload?: WorkloadFacts;
}

const minority = (members: number): number => Math.floor((members - 1) / 2);

function limitOf(workloads: readonly WorkloadFacts[]): Limit {
  const workload = workloads[0]!;
  const { budget, kind, namespace } = workload;
  const label = qualifiedName(workload);
  const replicas = sumOf(workloads, (one) => one.replicas);
  const nodes = workloads.flatMap((one) => one.pods.flatMap(({ node }) => node ?? []));
  const spare = budget ? replicas - (desiredHealthy(budget, replicas) ?? replicas) : replicas;
  // A budget that allows every pod to be down protects nothing.
  if (budget && spare < replicas) {
    const name = budget.name?.includes('/') || namespace === undefined ? budget.name : budget.name && `${namespace}/${budget.name}`;
    return {
      name: name ? `PodDisruptionBudget ${name}` : `the PodDisruptionBudget of ${label}`,
      nodes,
      allowed: spare,
      isBudget: true,
      workload,
    };
  }
  return kind === 'StatefulSet' && replicas > 2
    ? { name: `a majority of ${label}`, nodes, allowed: minority(replicas), isBudget: false, workload }
    : { name: `the replicas of ${label}`, nodes, allowed: replicas - 1, isBudget: false, workload };
}

export function limitsOf(inventory: Inventory): Limit[] {
  const servers = inventory.nodes.filter(isControlPlane).flatMap(namesOfNode);
  const workloads = [dnsFacts(inventory) ?? [], workloadFacts(inventory)]
    .flat()
    .filter(({ kind }) => kind !== 'DaemonSet' && kind !== 'Job');
  return [
    { name: 'the etcd quorum', nodes: servers, allowed: minority(servers.length), isBudget: false },
    ...[...Map.groupBy(workloads, (facts) => facts.budget ?? facts).values()].map(limitOf),
  ];
}

export type Members = ReadonlyMap<string, ReadonlyMap<Limit, number>>;

/** For each node, how many members of each limit it runs. */
export function membersByNode(limits: readonly Limit[]): Members {
  const byNode = new Map<string, Map<Limit, number>>();
  for (const limit of limits)
    for (const node of limit.nodes) {
      const members = byNode.getOrInsertComputed(node, () => new Map<Limit, number>());
      members.set(limit, (members.get(limit) ?? 0) + 1);
    }
  return byNode;
}

/** What the nodes of one batch use up. The members on a single node exceed no limit, because no batch can separate them. */
export interface Usage {
  readonly exceededBy: (node: string) => Limit | undefined;
  readonly add: (node: string) => void;
}

export function createUsage(members: Members): Usage {
  const down = new Map<Limit, number>();
  return {
    exceededBy(node) {
      for (const [limit, count] of members.get(node) ?? []) if (down.has(limit) && down.get(limit)! + count > limit.allowed) return limit;
      return undefined;
    },
    add(node) {
      for (const [limit, count] of members.get(node) ?? []) down.set(limit, (down.get(limit) ?? 0) + count);
    },
  };
}
