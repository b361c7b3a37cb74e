import { registered } from '../../../model/registry.js';
import type { Workload } from '../../../model/inventory.js';
import {
  child,
  childAt,
  children,
  type Cursor,
  integer,
  intOrString,
  originOf,
  placeAt,
  strings,
  text,
  word,
} from '../../../model/cursor.js';
import { lazy } from '../../../model/memoize.js';
import { definedFields, textAt } from '../../../model/values.js';
import { manifestOf } from './admission.js';
import type { Draft } from './draft.js';
import { imageOf } from './image.js';
import { NAME_FIELDS, type NamedObject, withName } from './objects.js';
import { ownerOf } from './owner.js';
import { POINTERS_IN_WORKLOAD, readPodFacts } from './pod-facts.js';
import { flagsOf, KUBE_PROXY_ENV } from './static-pods.js';
import { known } from '../draft.js';
import { POD_SPEC } from './allow-lists/pod-spec.js';
import { CLAIM_SPEC } from './allow-lists/volumes.js';
import { templateMetadata } from './allow-lists/metadata.js';
import { isHistory, templateDetails } from './references/workload-state.js';
import type { Kind } from './kind.js';
import { type FieldMap, whole } from '../../../kubernetes/kept-fields.js';

const FIELDS = {
  ...NAME_FIELDS,
  kind: 'kind',
  replicas: 'spec/replicas',
  labels: 'spec/template/metadata/labels',
  strategy: 'spec/strategy',
  managedBy: 'metadata/ownerReferences',
  podManagementPolicy: 'spec/podManagementPolicy',
  ...POINTERS_IN_WORKLOAD,
} as const;
const DAEMON_FIELDS = { ...FIELDS, replicas: 'status/desiredNumberScheduled' } as const;

/** Reads a Deployment, DaemonSet, StatefulSet or ReplicaSet. A ReplicaSet that a Deployment owns is only a revision of that. */
function readWorkload({ cursor, kind, name, metadata }: NamedObject, draft: Draft): void {
  const owner = ownerOf(metadata);
  const namespace = text(metadata, 'namespace') ?? 'default';
  const spec = child(cursor, 'spec');
  if (kind === 'ReplicaSet' && owner?.kind === 'Deployment') return readRevision(spec, namespace, owner.name, draft);
  const template = child(spec, 'template');
  const labels = strings(child(template, 'metadata'), 'labels');
  const pod = child(template, 'spec');
  const replicas = replicasOf(kind, cursor, spec);
  const readyReplicas = readyReplicasOf(child(cursor, 'status'));
  const strategy = strategyOf(spec);
  const policy = word(spec, 'podManagementPolicy', ['OrderedReady', 'Parallel']);
  const claims = kind === 'StatefulSet' ? children(spec, 'volumeClaimTemplates') : [];
  const facts = pod && readPodFacts(pod, labels);
  if (pod && kind === 'DaemonSet') for (const { read } of registered('balancerPods')) read(pod, draft);
  const workload: Workload = {
    name,
    namespace,
    kind,
    ...definedFields({ replicas, readyReplicas, labels, strategy }),
    ...(owner && { managedBy: owner.kind }),
    ...(policy && { podManagementPolicy: policy }),
    ...facts,
    ...(claims.length > 0 && {
      volumes: [...(facts?.volumes ?? []), { type: 'persistentVolumeClaim' }, ...(claims.some(isOnNode) ? [{ type: 'local' }] : [])],
    }),
    at: originOf(cursor, kind === 'DaemonSet' ? DAEMON_FIELDS : FIELDS),
  };
  draft.workloads.push(workload);
  if (kind === 'DaemonSet' && pod && isKubeProxy(workload)) readKubeProxy(pod, draft);
}

function readRevision(spec: Cursor | undefined, namespace: string, deployment: string, draft: Draft): void {
  if (spec?.value.replicas === 0) return;
  const hash = textAt(spec?.value, 'template.metadata.labels.pod-template-hash');
  const pod = childAt(spec, 'template.spec');
  if (pod && hash !== undefined) draft.revisions.push({ namespace, deployment, hash, admission: manifestOf(pod) });
}

/**
 * The usual names of StorageClasses with node-local volumes: that of rancher/local-path-provisioner (`deploy/local-path-storage.yaml`),
 * which is k3s' default, and that of https://kubernetes.io/docs/concepts/storage/storage-classes/#local.
 */
const LOCAL_CLASSES: ReadonlySet<string> = new Set(['local-path', 'local-storage']);

const isOnNode = (claim: Cursor): boolean => LOCAL_CLASSES.has(text(child(claim, 'spec'), 'storageClassName') ?? '');

type Strategy = NonNullable<Workload['strategy']>;

/** How a rollout replaces pods: Deployments call it `strategy`, StatefulSets and DaemonSets `updateStrategy`. */
function strategyOf(spec: Cursor | undefined): Strategy | undefined {
  const own = child(spec, 'strategy') ?? child(spec, 'updateStrategy');
  const rolling = child(own, 'rollingUpdate');
  // Manifests often leave out the default type.
  const type = text(own, 'type') ?? (rolling && 'RollingUpdate');
  if (type !== 'RollingUpdate' && type !== 'Recreate' && type !== 'OnDelete') return undefined;
  return known<Strategy>({ type, maxSurge: intOrString(rolling, 'maxSurge'), maxUnavailable: intOrString(rolling, 'maxUnavailable') });
}

/** A server always sets `replicas`. In a manifest without it, the count is unknown: an autoscaler is as likely as the default of 1. */
const replicasOf = (kind: string, cursor: Cursor, spec: Cursor | undefined): number | undefined =>
  kind === 'DaemonSet' ? integer(child(cursor, 'status'), 'desiredNumberScheduled') : integer(spec, 'replicas');

/** A status omits counts of zero. Without `observedGeneration`, no controller has written it. */
const readyReplicasOf = (status: Cursor | undefined): number | undefined =>
  integer(status, 'readyReplicas') ?? integer(status, 'numberReady') ?? (integer(status, 'observedGeneration') ? 0 : undefined);

/** Windows nodes have a DaemonSet of their own, which says nothing of the others. */
const isKubeProxy = ({ name, namespace, nodeSelector }: Workload): boolean =>
  namespace === 'kube-system' && /^kube-proxy(?!-?windows)/.test(name) && nodeSelector?.['kubernetes.io/os'] !== 'windows';

function readKubeProxy(pod: Cursor, draft: Draft): void {
  const container = children(pod, 'containers').find((candidate) =>
    /kube-proxy/.test(String(candidate.value.image ?? candidate.value.name)),
  );
  const image = text(container, 'image');
  const version = image === undefined ? undefined : imageOf(image).version;
  if (version !== undefined) draft.once.kubeProxyVersion.push({ value: version, place: placeAt(container!, 'image') });
  if (!container || (container.value.command == null && container.value.args == null)) return;
  const environment = children(container, 'env').flatMap((one) => {
    const [name, value] = [text(one, 'name'), text(one, 'value')];
    return name !== undefined && value !== undefined && KUBE_PROXY_ENV.test(name) ? [[name, value] as const] : [];
  });
  draft.once.kubeProxyProcess.push({
    value: { flags: flagsOf(container), environment: Object.fromEntries(environment) },
    place: placeAt(container, container.value.command == null ? 'args' : 'command'),
    below: { environment: placeAt(container, 'env') },
  });
}

const templateFields = lazy((): FieldMap => ({ metadata: templateMetadata(), spec: POD_SPEC }));

export const workloadKinds = lazy(() =>
  ['Deployment', 'DaemonSet', 'StatefulSet', 'ReplicaSet'].map(
    (kind): Kind => ({
      group: 'apps',
      formerGroup: 'extensions',
      kind,
      plural: `${kind.toLowerCase()}s`,
      fields: {
        spec: {
          ...whole('replicas selector strategy updateStrategy podManagementPolicy minReadySeconds progressDeadlineSeconds ordinals paused'),
          template: templateFields(),
          volumeClaimTemplates: { metadata: whole('name'), spec: CLAIM_SPEC },
        },
        status: whole('replicas readyReplicas desiredNumberScheduled numberReady updateRevision observedGeneration'),
      },
      read: withName(readWorkload),
      list: 'workloads',
      details: templateDetails(kind),
      // The graph leaves out the ReplicaSets of Deployments.
      provesAbsence: kind !== 'ReplicaSet',
    }),
  ),
);

const jobSpecFields = lazy(
  (): FieldMap => ({ ...whole('backoffLimit backoffLimitPerIndex podFailurePolicy activeDeadlineSeconds'), template: templateFields() }),
);

export const jobKind = lazy(
  (): Kind => ({
    group: 'batch',
    kind: 'Job',
    plural: 'jobs',
    fields: { spec: jobSpecFields(), status: whole('active failed startTime') },
    when: (job) => !isHistory(job, 'Job'),
    supplementary: true,
    details: templateDetails('Job'),
    provesAbsence: true,
  }),
);

export const cronJobKind = lazy(
  (): Kind => ({
    group: 'batch',
    kind: 'CronJob',
    plural: 'cronjobs',
    fields: { spec: { jobTemplate: { spec: jobSpecFields() } } },
    optional: true,
    details: templateDetails('CronJob', 'spec.jobTemplate.spec.template'),
  }),
);
