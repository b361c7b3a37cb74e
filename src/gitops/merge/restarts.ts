/** The effect of a changed pod template: how many pods restart, and how many at a time. */
import { serviceName } from '../../engine/judge/manifests/service.js';
import { desiredHealthy } from '../../kubernetes/disruption-budget.js';
import { workloadsById } from '../../kubernetes/dependencies/objects.js';
import { type RolloutPace, rolloutPace } from '../../kubernetes/rolling-update.js';
import { workloadsBehind } from '../../kubernetes/service-endpoints.js';
import type { Finding } from '../../model/finding.js';
import { isDns, type Workload } from '../../model/inventory.js';
import { placeOf } from '../../model/place.js';
import { identified } from '../../model/wording.js';
import { factsOf } from '../desired/apply.js';
import { type DesiredObject, isWorkload, kindOf } from '../../input/read/desired-object.js';
import { isEqual, numberAt, valueAt } from '../../model/values.js';
import { problem } from '../../input/read/explain/problem.js';
import { isDns as isDnsByName } from '../../input/read/join/dns.js';
import { plural } from '../../model/list.js';
import type { ClusterChange } from '../clusters.js';
import { comparedTemplate, storedForm } from '../stored/stored-form.js';
import type { Outcome } from './outcome.js';
import { sidesOf } from './sides.js';

export interface Restart {
  readonly key: string;
  readonly workload: Workload;
  /** Undefined for a DaemonSet without a snapshot. */
  readonly replicas: number | undefined;
  readonly pace: RolloutPace;
  /** Whether the change also edits how pods are replaced. */
  readonly editsStrategy: boolean;
}

/** Stands for the unknown number of nodes, so that a percentage keeps its meaning. */
const SOME_NODES = 100;

const partitionOf = ({ value }: DesiredObject): number => numberAt(value, 'spec.updateStrategy.rollingUpdate.partition') ?? 0;

const differ = (old: DesiredObject, now: DesiredObject, ...paths: string[]): boolean =>
  paths.some((path) => !isEqual(valueAt(storedForm(old.value), path), valueAt(storedForm(now.value), path)));

export const hasNewTemplate = (old: DesiredObject, now: DesiredObject): boolean =>
  !isEqual(comparedTemplate(old.value), comparedTemplate(now.value));

/** Undefined if the pods stay, or if Argo Rollouts replaces them in steps of its own. `isRecreated`: the workload is deleted first. */
export function restartOf(cluster: ClusterChange, key: string, isRecreated: boolean): Restart | undefined {
  const [old, now] = [cluster.base.get(key)!, cluster.head.get(key)!];
  const isResumed = valueAt(old.value, 'spec.paused') === true && valueAt(now.value, 'spec.paused') !== true;
  const replacesAll = isRecreated || isResumed || hasNewTemplate(old, now);
  const released = partitionOf(old) - partitionOf(now);
  if (!isWorkload(now) || (kindOf(now) === 'Rollout' && !isRecreated) || !(replacesAll || released > 0)) return undefined;
  const { inventory } = sidesOf(cluster).after;
  const workload = (inventory && workloadsById(inventory).get(key)) ?? factsOf(now)[0]?.workloads?.[0];
  if (!workload) return undefined;
  const replicas = workload.replicas ?? workload.pods?.length;
  // A lower partition releases the pods that waited for a template which was merged earlier.
  const reached = Math.min(replicas ?? SOME_NODES, replacesAll ? Infinity : partitionOf(old));
  const pace = rolloutPace(isRecreated ? { strategy: { type: 'Recreate' } } : workload, reached);
  return { key, workload, replicas, pace, editsStrategy: differ(old, now, 'spec.strategy', 'spec.updateStrategy') };
}

/** The `maxUnavailable` of a StatefulSet, if it would stop more pods than are simulated. A feature gate decides whether it applies. */
export function gatedLimit(object: DesiredObject): string | undefined {
  const limit = valueAt(object.value, 'spec.updateStrategy.rollingUpdate.maxUnavailable') ?? 1;
  return kindOf(object) === 'StatefulSet' && limit !== 1 ? `maxUnavailable: ${String(limit)}` : undefined;
}

function describePace({ workload, replicas, pace: { pods, unavailable, surge } }: Restart): string {
  if (pods === 0) return replicas === 0 ? 'it has no pods' : `its pods keep the old template (${whyNotRolled(workload)})`;
  const count = replicas === undefined ? (workload.kind === 'DaemonSet' ? 'the pod on each node' : 'every pod') : plural(pods, 'pod');
  if (unavailable === 0)
    return `${count}, ${replicas === undefined ? 'each' : `${surge} at a time, each`} stopped after its replacement is Ready`;
  if (unavailable === pods) return pods === 1 ? `${count}, stopped before its replacement starts` : `${count}, all at once`;
  return `${count}, ${replicas === undefined ? (workload.strategy?.maxUnavailable ?? (surge > 0 ? '25%' : 1)) : unavailable} unavailable at a time`;
}

const whyNotRolled = ({ paused, partition, kind }: Workload): string =>
  paused ? 'paused' : partition ? `partition ${partition}` : kind === 'ReplicaSet' ? 'a ReplicaSet' : 'OnDelete';

export function restartOutcome(restart: Restart, cluster: ClusterChange, changes: readonly string[]): Outcome {
  const { key, replicas, pace } = restart;
  return {
    effect: {
      action: pace.pods > 0 ? 'restart' : 'update',
      object: key,
      details: [describePace(restart), ...changes],
      ...(replicas !== undefined && pace.pods > 0 && { pods: pace.pods, unavailable: pace.unavailable }),
    },
    findings: outageFindings(restart, cluster),
  };
}

/** A single pod cannot be restarted without a gap unless it surges, so that is left to the summary. */
function outageFindings({ key, workload, replicas = SOME_NODES, pace, editsStrategy }: Restart, cluster: ClusterChange): Finding[] {
  const { inventory } = sidesOf(cluster).after;
  const remaining = replicas - pace.unavailable;
  const required = (workload.budget && desiredHealthy(workload.budget, replicas)) ?? 0;
  if (!inventory || replicas < 2 || (remaining > 0 && !(editsStrategy && remaining < required && pace.unavailable > 1))) return [];
  const service = inventory.services.find((one) => {
    const backends = workloadsBehind(one, inventory.workloads);
    return backends.length === 1 && backends[0] === workload;
  });
  const servesDns = inventory.dns ? isDns(workload, inventory.dns) : isDnsByName(workload);
  const effects = [
    ...(remaining === 0 && service ? [`Service ${serviceName(service)} has no endpoints until a new pod is Ready`] : []),
    ...(remaining === 0 && !service && servesDns ? ['DNS lookups fail until a new pod is Ready'] : []),
    ...(remaining === 0 && editsStrategy && workload.kind === 'DaemonSet' ? ['no node has a Ready pod meanwhile'] : []),
    ...(remaining < required ? ['its PodDisruptionBudget does not limit a rollout'] : []),
  ];
  if (effects.length === 0) return [];
  const pods = remaining === 0 ? 'all of its pods' : `${pace.unavailable} of ${replicas} pods`;
  const message = identified(`the rollout of ${key} stops ${pods} at once: ${effects.join(', and ')}`, 'disruptive-rollout', key);
  return [problem('manifest/rollout-outage', placeOf(workload, 'strategy'), message, 'stops too many pods', 'warning')];
}
