/** The evidence that something replaces a deleted pod. */
import { workloadPath, type Inventory, type Workload } from '../model/inventory.js';
import { lazy } from '../model/memoize.js';
import { registered } from '../model/registry.js';
import { installationsByWorkload } from './addons/installations.js';
import { workloadId } from './dependencies/entity.js';
import { hasCustomOwner, nodeHelpersOf } from './dependencies/node-helpers.js';
import { isEtcdCluster } from './pod-data.js';

const replicaKinds = lazy(() => [...registered('addons'), ...registered('platforms')].flatMap((subject) => subject.replicaKinds ?? []));

/** Batch schedulers have a kind Job with retry rules of their own. A custom StatefulSet or DaemonSet is taken to act like its namesake. */
function hasKnownKind(workload: Workload): boolean {
  const { kind, apiGroup } = workload;
  if (!hasCustomOwner(workload)) return kind !== 'Job' || apiGroup === undefined;
  // The members of an operator's etcd are simulated with their quorum and data.
  if (isEtcdCluster(workload) && (workload.pods?.length ?? 0) >= 3) return true;
  return kind === 'CronJob' || replicaKinds().some((known) => known.kind === kind && (apiGroup ?? known.group) === known.group);
}

/** Whether the pods have an owner, and nothing shows what that owner does when a pod is deleted. */
export function hasUnknownOwner(inventory: Inventory, workload: Workload): boolean {
  const { kind, recreated, pods } = workload;
  if (recreated || kind === 'Pod' || (hasKnownKind(workload) && !pods?.[0]?.unmanaged)) return false;
  return !installationsByWorkload(inventory).has(workloadPath(workload)) && !nodeHelpersOf(inventory).has(workload);
}

/**
 * Whether the pods run to completion, and no known controller retries them. For example, a deleted step fails its workflow unless the step
 * has a retry policy (argoproj/argo-workflows `docs/tolerating-pod-deletion.md`).
 */
export function runsOnce(inventory: Inventory, workload: Workload): boolean {
  const isOwnerless = workload.kind === 'Pod' && !workload.recreated;
  return (isOwnerless || hasUnknownOwner(inventory, workload)) && inventory.objects?.get(workloadId(workload))?.restartPolicy !== undefined;
}
