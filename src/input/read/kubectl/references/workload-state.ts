/** What the pods of a workload refer to, and the facts that decide whether they come back as they were. */
import { DEFAULT_BACKOFF_LIMIT, type Job } from '../../../../kubernetes/job-failure.js';
import type { Mount } from '../../../../kubernetes/pod-data.js';
import type { WorkloadState } from '../../../../model/cluster-object.js';
import { known } from '../../draft.js';
import { child, childAt, children, childrenAt, type Cursor, integer, text } from '../../../../model/cursor.js';
import { electsLeader, leaderElectionOf } from '../../../../kubernetes/leader-election.js';
import { type Json, recordsOf, valueAt } from '../../../../model/values.js';
import { isOwnedByDeployment } from '../owner.js';
import { proportionalTargetsOf } from '../../../../kubernetes/addons/proportional-autoscaler.js';
import { DEFAULT_PROGRESS_DEADLINE } from '../../../../kubernetes/rolling-update.js';
import { containerFactsOf } from './containers.js';
import { cachePathsOf } from './cache-paths.js';
import type { DetailReader, Details } from './details.js';
import { annotationMentions, podMentions } from './mentions.js';
import { containerPorts, podReferences } from './pod-spec.js';
import { claimTemplateReferences } from './storage.js';
import { findResult } from '../../../../model/collections.js';
import { registered } from '../../../../model/registry.js';

export function podDetails(kind: string, object: Cursor | undefined, template: Cursor | undefined, namespace: string): Details {
  const spec = child(template, 'spec');
  if (!spec) return {};
  const state = workloadState(kind, object, spec);
  const { hostNetwork, dnsPolicy, restartPolicy } = spec.value;
  const usesDns = hostNetwork === true ? dnsPolicy === 'ClusterFirstWithHostNet' : dnsPolicy !== 'Default' && dnsPolicy !== 'None';
  const containers = recordsOf(spec.value.containers);
  const leaderElection = leaderElectionOf(containers);
  const scales = containers.flatMap((container) => proportionalTargetsOf(container, namespace));
  const addressLease = findResult(registered('balancerPods'), (balancer) => balancer.addressLease?.(spec));
  return {
    references: [...podReferences(spec, namespace), ...claimTemplateReferences(object)],
    mentions: [...podMentions(spec), ...annotationMentions(child(template, 'metadata'))],
    ports: containerPorts(spec),
    ...containerFactsOf(spec),
    ...(state && { state }),
    ...(hostNetwork === true && { hostNetwork }),
    ...((restartPolicy === 'Never' || restartPolicy === 'OnFailure') && { restartPolicy }),
    ...(!usesDns && { withoutClusterDns: true }),
    ...(leaderElection && { leaderElection }),
    ...(addressLease && { addressLease }),
    ...(scales.length > 0 && { scales }),
    ...(childrenAt(spec, 'containers.readinessProbe').some(connects) && { hasNetworkProbe: true }),
  };
}

const connects = ({ value: { httpGet, tcpSocket, grpc } }: Cursor): boolean => (httpGet ?? tcpSocket ?? grpc) != null;

/** Reads the pod template of a workload. */
export const templateDetails =
  (kind: string, template = 'spec.template'): DetailReader =>
  (object, namespace) =>
    podDetails(kind, object, childAt(object, template), namespace);

/** The ReplicaSets of a Deployment, and Jobs that have finished. */
export function isHistory(object: Json, kind: string): boolean {
  if (kind === 'ReplicaSet') return isOwnedByDeployment(object.metadata);
  const isFinal = ({ type, status }: Json): boolean => (type === 'Complete' || type === 'Failed') && status === 'True';
  return kind === 'Job' && recordsOf(valueAt(object, 'status.conditions')).some(isFinal);
}

/** `object` is the workload, or undefined if only a pod of it is known. */
function workloadState(kind: string, object: Cursor | undefined, podSpec: Cursor): WorkloadState | undefined {
  const mounts = mountsOf(kind, podSpec, object);
  const spec = child(object, 'spec');
  const deadline = integer(spec, 'progressDeadlineSeconds');
  const state = known<WorkloadState>({
    mounts: mounts.length > 0 ? mounts : undefined,
    job: kind === 'Job' ? jobOf(object, podSpec) : undefined,
    revision: kind === 'StatefulSet' ? text(child(object, 'status'), 'updateRevision') : undefined,
    partition: integer(childAt(spec, 'updateStrategy.rollingUpdate'), 'partition') || undefined,
    minReadySeconds: integer(spec, 'minReadySeconds') || undefined,
    progressDeadlineSeconds: deadline === DEFAULT_PROGRESS_DEADLINE ? undefined : deadline,
    paused: spec?.value.paused === true || undefined,
  });
  return Object.keys(state).length > 0 ? state : undefined;
}

/** Volumes that hold data. The others are filled again when a pod starts. */
const DATA_VOLUMES = ['emptyDir', 'hostPath', 'persistentVolumeClaim', 'ephemeral'] as const;

/**
 * Whether every container that writes to a volume declares it a cache, or elects a leader in a Deployment. A standby has to take over
 * without the leader's emptyDir, so nothing in it is the only copy. The members of a StatefulSet may elect the owner of their data.
 */
function isCache(kind: string, spec: Cursor, volume: string): boolean {
  const writes = children(spec, 'containers').flatMap((container) =>
    children(container, 'volumeMounts')
      .filter(({ value }) => value.name === volume && value.readOnly !== true)
      .map((mount) => ({ container: container.value, path: text(mount, 'mountPath') ?? '' })),
  );
  return (
    writes.length > 0 &&
    writes.every(
      ({ container, path }) =>
        (kind === 'Deployment' && electsLeader({ leaderElection: leaderElectionOf([container]) })) ||
        cachePathsOf(container).includes(path),
    )
  );
}

function mountsOf(kind: string, spec: Cursor, object: Cursor | undefined): Mount[] {
  const volumes = children(spec, 'volumes');
  const templates = childrenAt(object, 'spec.volumeClaimTemplates.metadata');
  if (volumes.length + templates.length === 0) return [];
  const mounts = childrenAt(spec, 'containers.volumeMounts');
  const initMounts = childrenAt(spec, 'initContainers.volumeMounts');
  const mountOf = (volume: string, type: Mount['type'], source?: Cursor): Mount => {
    const own = mounts.filter(({ value }) => value.name === volume);
    return known<Mount>({
      volume,
      type,
      // Older snapshots have no mounts at all.
      paths: mounts.length === 0 ? undefined : [...new Set(own.flatMap((mount) => text(mount, 'mountPath') ?? []))],
      readOnly: (own.length > 0 && own.every(({ value }) => value.readOnly === true)) || undefined,
      initialized: initMounts.some(({ value }) => value.name === volume && value.readOnly !== true) || undefined,
      memory: source?.value.medium === 'Memory' || undefined,
      cache: (type === 'emptyDir' && isCache(kind, spec, volume)) || undefined,
      hostPath: text(source, 'path'),
      claim: text(source, 'claimName'),
    });
  };
  return [
    ...volumes.flatMap((volume) => {
      const type = DATA_VOLUMES.find((key) => volume.value[key] != null);
      return type ? [mountOf(text(volume, 'name') ?? '', type, child(volume, type))] : [];
    }),
    ...templates.map((metadata) => mountOf(text(metadata, 'name') ?? '', 'persistentVolumeClaim')),
  ];
}

function jobOf(object: Cursor | undefined, podSpec: Cursor): Job {
  const restartPolicy = (['Never', 'OnFailure'] as const).find((policy) => policy === podSpec.value.restartPolicy);
  const spec = child(object, 'spec');
  if (!spec) return known<Job>({ restartPolicy });
  const perIndex = integer(spec, 'backoffLimitPerIndex');
  const rules = childrenAt(spec, 'podFailurePolicy.rules').flatMap((rule) => failureRuleOf(rule) ?? []);
  return known<Job>({
    restartPolicy,
    backoffLimit: integer(spec, 'backoffLimit') ?? (perIndex === undefined ? DEFAULT_BACKOFF_LIMIT : undefined),
    backoffLimitPerIndex: perIndex,
    failed: integer(child(object, 'status'), 'failed') ?? 0,
    activeDeadlineSeconds: integer(spec, 'activeDeadlineSeconds'),
    startTime: text(child(object, 'status'), 'startTime'),
    cronJob: text(
      childrenAt(object, 'metadata.ownerReferences').find(({ value }) => value.kind === 'CronJob'),
      'name',
    ),
    podFailurePolicy: rules,
  });
}

type FailureRule = NonNullable<Job['podFailurePolicy']>[number];

function failureRuleOf(rule: Cursor): FailureRule | undefined {
  const action = (['FailJob', 'FailIndex', 'Ignore', 'Count'] as const).find((word) => word === rule.value.action);
  if (!action) return undefined;
  const conditions = children(rule, 'onPodConditions').filter(({ value }) => (value.status ?? 'True') === 'True');
  const exit = child(rule, 'onExitCodes')?.value;
  const codes = Array.isArray(exit?.values) ? exit.values.filter((code): code is number => Number.isInteger(code)) : undefined;
  return known<FailureRule>({
    action,
    onPodConditions: conditions.length > 0 ? conditions.flatMap((condition) => text(condition, 'type') ?? []) : undefined,
    onExitCodes: codes && { operator: exit!.operator === 'NotIn' ? 'NotIn' : 'In', values: codes },
  });
}
