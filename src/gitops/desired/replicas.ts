import { type DesiredObject, isKind, namespaceOf, objectKey } from '../../input/read/desired-object.js';
import { numberAt, textAt, valueAt } from '../../model/values.js';

export interface ScaleRange {
  readonly min: number;
  readonly max: number;
}

export const isPodAutoscaler = (object: DesiredObject): boolean =>
  isKind(object, 'autoscaling', 'HorizontalPodAutoscaler') || isKind(object, 'keda.sh', 'ScaledObject');

export function scaleTargetOf(autoscaler: DesiredObject): string {
  const target = valueAt(autoscaler.value, 'spec.scaleTargetRef');
  const kind = textAt(target, 'kind') ?? 'Deployment';
  return objectKey(kind === 'Rollout' ? 'Deployment' : kind, namespaceOf(autoscaler), textAt(target, 'name') ?? '');
}

/** The bounds of each autoscaled workload, by its key. A later autoscaler replaces an earlier one. */
export function scaleRanges(objects: readonly DesiredObject[]): Map<string, ScaleRange> {
  const rangeOf = ({ value }: DesiredObject): ScaleRange => ({
    min: numberAt(value, 'spec.minReplicas') ?? numberAt(value, 'spec.minReplicaCount') ?? 1,
    max: numberAt(value, 'spec.maxReplicas') ?? numberAt(value, 'spec.maxReplicaCount') ?? Infinity,
  });
  return new Map(objects.filter(isPodAutoscaler).map((object) => [scaleTargetOf(object), rangeOf(object)]));
}

export interface ScaleFacts {
  readonly observed: number | undefined;
  readonly range: ScaleRange | undefined;
  /** The previous manifest set the field, so an apply without it resets it to the default. */
  readonly wasDeclared: boolean;
}

/** The replica count after an apply, once any autoscaler has reacted. Undefined if it is unknown. */
export function replicasAfterApply({ value, partial }: DesiredObject, { observed, range, wasDeclared }: ScaleFacts): number | undefined {
  const declared = numberAt(value, 'spec.replicas');
  // An HPA leaves a workload with zero replicas alone.
  if (range && declared !== 0) return Math.min(range.max, Math.max(range.min, observed ?? declared ?? range.min));
  if (declared !== undefined) return Number.isInteger(declared) && declared >= 0 ? declared : observed;
  if (partial || valueAt(value, 'spec.replicas') !== undefined) return observed;
  return wasDeclared ? 1 : (observed ?? 1);
}
