import { type DesiredObject, isKind, kindOf, namespaceOf, objectKey } from '../../input/read/desired-object.js';
import { numberAt, recordAt, textAt, valueAt } from '../../model/values.js';

export interface ScaleRange {
  /** At least 1, unless `max` is 0: a workload that is scaled to zero while it is idle gets a pod when it is needed. */
  readonly min: number;
  readonly max: number;
  /** The autoscaler also starts a workload whose manifest has no replicas, which a HorizontalPodAutoscaler leaves alone. */
  readonly activates: boolean;
}

export const isPodAutoscaler = (object: DesiredObject): boolean =>
  isKind(object, 'autoscaling', 'HorizontalPodAutoscaler') || isKind(object, 'keda.sh', 'ScaledObject');

export function scaleTargetOf(autoscaler: DesiredObject): string {
  const target = valueAt(autoscaler.value, 'spec.scaleTargetRef');
  const kind = textAt(target, 'kind') ?? 'Deployment';
  return objectKey(kind === 'Rollout' ? 'Deployment' : kind, namespaceOf(autoscaler), textAt(target, 'name') ?? '');
}

/** KEDA's annotations: https://docs.openshift.com/rosa/nodes/cma/nodes-cma-autoscaling-custom-pausing.html, kedacore/keda#6800. */
function rangeOf(autoscaler: DesiredObject): ScaleRange {
  const { value } = autoscaler;
  const annotations = recordAt(value, 'metadata.annotations');
  const isKeda = kindOf(autoscaler) === 'ScaledObject';
  const pausedAt = String(annotations['autoscaling.keda.sh/paused-replicas']);
  if (isKeda && /^\d+$/.test(pausedAt)) return { min: Number(pausedAt), max: Number(pausedAt), activates: true };
  const min = numberAt(value, 'spec.minReplicas') ?? numberAt(value, 'spec.minReplicaCount') ?? 1;
  const max = numberAt(value, 'spec.maxReplicas') ?? numberAt(value, 'spec.maxReplicaCount') ?? Infinity;
  const isPaused = String(annotations['autoscaling.keda.sh/paused']) === 'true';
  return { min: Math.min(max, Math.max(min, 1)), max, activates: isKeda && !isPaused };
}

/** The bounds of each autoscaled workload, by its key. A later autoscaler replaces an earlier one. */
export const scaleRanges = (objects: readonly DesiredObject[]): Map<string, ScaleRange> =>
  new Map(objects.filter(isPodAutoscaler).map((object) => [scaleTargetOf(object), rangeOf(object)]));

export interface ScaleFacts {
  readonly observed: number | undefined;
  readonly range: ScaleRange | undefined;
  /** The previous manifest set the field, so an apply without it resets it to the default. */
  readonly wasDeclared: boolean;
}

/** The replica count after an apply, once any autoscaler has reacted. Undefined if it is unknown. */
export function replicasAfterApply({ value, partial }: DesiredObject, { observed, range, wasDeclared }: ScaleFacts): number | undefined {
  const declared = numberAt(value, 'spec.replicas');
  if (range && (declared !== 0 || range.activates)) return Math.min(range.max, Math.max(range.min, observed ?? declared ?? range.min));
  if (declared !== undefined) return Number.isInteger(declared) && declared >= 0 ? declared : observed;
  if (partial || valueAt(value, 'spec.replicas') !== undefined) return observed;
  return wasDeclared ? 1 : (observed ?? 1);
}
