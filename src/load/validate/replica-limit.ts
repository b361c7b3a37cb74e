import type { Finding } from '../../model/finding.js';
import type { Inventory } from '../../model/inventory.js';
import { type Place, placeOf } from '../../model/place.js';
import { actionsOf, type Plan } from '../../model/plan.js';
import { identified } from '../../model/wording.js';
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
export const replicaLimitProblems = (plan: Plan, { dns, workloads }: Inventory): Finding[] => [
  ...workloads.flatMap((one) => (one.kind === 'DaemonSet' ? [] : checkReplicas(one.name, one.replicas, () => placeOf(one, 'replicas')))),
  ...(dns?.workload === undefined || !workloads.some(({ replicas }) => replicas === dns.replicas)
    ? checkReplicas('cluster DNS', dns?.replicas, () => placeOf(dns!, 'replicas'))
    : []),
  ...actionsOf(plan.steps).flatMap((step) => checkReplicas(step.workload ?? step.id, step.replicas, () => placeOf(step, 'replicas'))),
];
