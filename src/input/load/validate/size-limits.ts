import type { Finding } from '../../../model/finding.js';
import { countOf, type Inventory, nodesIn, MOST_POD_HOSTS } from '../../../model/inventory.js';
import { type Place, placeOf } from '../../../model/place.js';
import { actionsOf, type Plan } from '../../../model/plan.js';
import { identified } from '../../../model/wording.js';
import { problem } from '../../read/explain/problem.js';

/** The most pods that a cluster supports (https://kubernetes.io/docs/setup/best-practices/cluster-large/). */
export const MAX_REPLICAS = 150_000;

function checkReplicas(owner: string, replicas: number | undefined, place: () => Place): Finding[] {
  if (replicas === undefined || replicas <= MAX_REPLICAS) return [];
  const [count, limit] = [replicas, MAX_REPLICAS].map((number) => number.toLocaleString('en-US'));
  const message = `${owner} cannot be simulated with ${count} replicas: the limit is ${limit}`;
  return [problem('input/schema', place(), identified(message, 'too-many-replicas', owner), 'too many replicas')];
}

/** Reports replica counts that are too large to simulate pod by pod. DaemonSets are exempt, since their count is that of the nodes. */
export const replicaLimitProblems = (plan: Pick<Plan, 'steps'>, { dns, workloads }: Inventory): Finding[] => [
  ...workloads.flatMap((one) => (one.kind === 'DaemonSet' ? [] : checkReplicas(one.name, one.replicas, () => placeOf(one, 'replicas')))),
  ...(dns?.workload === undefined || !workloads.some(({ replicas }) => replicas === dns.replicas)
    ? checkReplicas('cluster DNS', dns?.replicas, () => placeOf(dns!, 'replicas'))
    : []),
  ...actionsOf(plan.steps).flatMap((step) => checkReplicas(step.workload ?? step.id, step.replicas, () => placeOf(step, 'replicas'))),
];

/** Reports a cluster with more nodes than can be simulated individually, at its largest group. */
export function nodeLimitProblems(inventory: Inventory): Finding[] {
  if (nodesIn(inventory) <= MOST_POD_HOSTS) return [];
  const largest = inventory.nodes.reduce((most, node) => (countOf(node) > countOf(most) ? node : most));
  const [count, limit] = [nodesIn(inventory), MOST_POD_HOSTS].map((number) => number.toLocaleString('en-US'));
  const message = `${count} nodes cannot be decided one by one: the limit is ${limit}`;
  return [problem('input/schema', placeOf(largest, 'count'), identified(message, 'size/too-many-nodes'), 'too many nodes')];
}
