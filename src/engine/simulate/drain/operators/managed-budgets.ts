import type { World } from '../../engine/world.js';
import type { PodSet } from '../../workload/pod-set.js';
import { SWITCHOVER_KINDS } from './switchover.js';

/** The built-in kinds of Kubernetes and OpenShift. Their controllers do not change budgets. */
const CONTROLLERS: ReadonlySet<string> = new Set([
  'CronJob',
  'DaemonSet',
  'Deployment',
  'DeploymentConfig',
  'Job',
  'Pod',
  'ReplicaSet',
  'ReplicationController',
  'StatefulSet',
]);

/**
 * Whether an operator allows evictions that its own budget blocks. Most react to a drain: Longhorn deletes the budget once the node has no
 * attached volume or last replica (https://longhorn.io/docs/archives/1.5.6/volumes-and-nodes/maintenance), and KubeVirt migrates the
 * machine (https://docs.openshift.com/container-platform/4.6/virt/node_maintenance/virt-node-maintenance.html). Operators that switch over
 * (`switchover.ts`) cannot help a single pod.
 */
export function operatorAllowsEviction({ choices, workloads }: World, set: PodSet): boolean {
  const { kind, label, place } = set.facts;
  if (kind === undefined || CONTROLLERS.has(kind) || SWITCHOVER_KINDS.has(kind)) return false;
  const allows =
    choices.fact({
      key: `budgets of ${kind}`,
      options: ['yes', 'no'],
      what: `whether the operator of ${label} (${kind}) allows evictions during a drain`,
      clauses: ['allows', 'does not allow'].map((verb) => `the operator of ${label} (${kind}) ${verb} evictions during a drain`),
      place,
    }) === 0;
  if (allows) for (const one of set.budgetPeers) workloads.budgetExempt.add(one);
  return allows;
}
