/** What was deleted or scaled to zero is short of no replica or endpoint, but may leave something behind that still needs it. */
import { lazy } from '../../../model/memoize.js';
import { recordsOf } from '../../../model/values.js';
import { isSystemNamespace } from '../../../kubernetes/platforms/detect.js';
import type { ClusterState, ListedObject } from '../state.js';
import { type Comparison, type Difference, differenceOf } from './difference.js';
import { countReady, endpointsByService, selectedPods } from './endpoints.js';
import { groupsOf, readyPods } from './pod-groups.js';

/** A HorizontalPodAutoscaler whose target has no replicas, as under KEDA, reports this (kubernetes `pkg/controller/podautoscaler/horizontal.go`). */
const hasIdleAutoscaler = ({ namespace }: ListedObject, { objects }: ClusterState): boolean =>
  objects('HorizontalPodAutoscaler.autoscaling').some(
    (one) => one.namespace === namespace && recordsOf(one.status.conditions).some(({ reason }) => reason === 'ScalingDisabled'),
  );

/** A Service that the pods of this owner served, and that selects no pod now. */
const abandonedService = (id: string, { before, now }: Comparison): ListedObject | undefined =>
  now
    .objects('Service')
    .find(
      (service) =>
        countReady(endpointsByService(before).get(service.id)) > 0 &&
        selectedPods(service, before).some(({ owner }) => owner.id === id) &&
        selectedPods(service, now).length === 0,
    );

export function stoppedWorkloads(comparison: Comparison): Difference[] {
  const { before, now, next } = comparison;
  return [...groupsOf(before).values()].flatMap((earlier) => {
    const { id, kind, workload } = earlier;
    const group = groupsOf(now).get(id);
    const isDeleted = !group?.workload;
    if (!workload || (!isDeleted && (group.desired !== 0 || kind === 'DaemonSet')) || readyPods(earlier) === 0) return [];
    if (recordsOf(workload.metadata.ownerReferences).length > 0) return [];
    const isSystem = isSystemNamespace(workload.namespace ?? '');
    const service = abandonedService(id, comparison);
    if (!service && !(isSystem && kind === 'DaemonSet')) return [];
    const effect = service ? `${service.id} has no endpoint left` : 'its pods were a part of the system on each node';
    // Applications are often scaled to zero on purpose, until the last node is done.
    const whenScaled = hasIdleAutoscaler(workload, now) ? 'scaled-down' : isSystem || next === undefined ? 'blocks' : 'listed';
    const predicate = `was ${isDeleted ? 'deleted' : 'scaled to zero'}, and ${effect}`;
    return differenceOf('reference', group?.workload ?? workload, 'stopped', predicate, isDeleted ? 'blocks' : whenScaled);
  });
}

/** A Service that had endpoints is gone, although their workload still runs and no other Service selects its pods. */
export function deletedServices({ before, now }: Comparison): Difference[] {
  const deleted = before.objects('Service').filter((service) => now.lists('Service') && !now.find(service));
  const served = lazy(() => new Set(now.objects('Service').flatMap((service) => selectedPods(service, now))));
  return deleted.flatMap((service) => {
    if (countReady(endpointsByService(before).get(service.id)) === 0 || recordsOf(service.metadata.ownerReferences).length > 0) return [];
    const pods = selectedPods(service, now).filter(({ owner }) => groupsOf(now).get(owner.id)?.desired);
    if (pods.length === 0 || pods.some((pod) => served().has(pod))) return [];
    return differenceOf(
      'reference',
      service,
      'stopped',
      `was deleted, but ${pods[0]!.owner.id} still runs and has no other Service`,
      'blocks',
    );
  });
}
