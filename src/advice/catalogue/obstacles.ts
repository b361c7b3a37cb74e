/** Whether a rolling restart may move a Deployment off a cordoned node. Placement and capacity are left to the simulation. */
import { workloadId } from '../../kubernetes/dependencies/entity.js';
import { dataEmptyDirOf, sharesVolume } from '../../kubernetes/pod-data.js';
import { exhaustedQuota } from '../../kubernetes/quotas.js';
import { startsBeforeStopping } from '../../kubernetes/rolling-update.js';
import { servingOf } from '../../kubernetes/serving.js';
import type { Inventory, Workload } from '../../model/inventory.js';

function hasUnfinishedRollout({ pods = [], replicas }: Workload): boolean {
  const running = pods.filter(({ terminating }) => !terminating);
  return running.length !== replicas || new Set(running.map(({ labels }) => labels?.['pod-template-hash'])).size > 1;
}

/**
 * Why a rolling restart before a drain is unsafe or useless, as words that follow the workload's name. A workload is assumed to tolerate an
 * extra pod if its own strategy runs one at every release
 * (https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#max-surge).
 */
export function surgeObstacle(inventory: Inventory, workload: Workload): string | undefined {
  const { kind = 'workload', managedBy, pods = [], replicas = 1 } = workload;
  const object = inventory.objects?.get(workloadId(workload));
  const serving = servingOf(inventory, workload);
  if (kind !== 'Deployment') return 'is not a Deployment';
  if (object ? object.fromPod : workload.strategy === undefined) return 'has a strategy that the input does not show';
  if (workload.scalable === false) return 'may not run twice';
  if (workload.paused) return 'is paused, and resuming it would deploy its template';
  if (!startsBeforeStopping(workload, replicas)) return 'has a strategy that stops the old pod first';
  if (managedBy !== undefined) return `is managed by a ${managedBy}, which may undo a restart`;
  if (sharesVolume(workload) || workload.attachedVolume) return 'has a volume that two pods should not share';
  if (dataEmptyDirOf(workload)) return 'keeps data in an emptyDir, which a restart loses';
  if (pods.some(({ protectedBy }) => protectedBy)) return 'asks not to be disrupted';
  if (hasUnfinishedRollout(workload)) return 'is in the middle of a rollout, which a restart would continue';
  if (pods.some(({ ready, terminating }) => ready === false && !terminating)) return 'has a pod that is not Ready';
  if (serving?.lacksProbe && workload.hasContainerStatuses) return 'has no readinessProbe, so its old pod would stop too early';
  if (serving?.services.some(({ internalTrafficPolicy }) => internalTrafficPolicy === 'Local')) return 'serves only the nodes that run it';
  const quota = exhaustedQuota(inventory, workload);
  return quota && `has no room for another pod in the ResourceQuota ${quota.name}`;
}
