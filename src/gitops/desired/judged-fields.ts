/** The fields whose change is judged, or known to be harmless. A change of any other field is named as not judged. */
import { generatedSecretsOf } from '../../kubernetes/linked-kinds.js';
import { isEqual, isRecord, type Json } from '../../model/values.js';
import type { FieldPath } from './changed-fields.js';
import { type DesiredObject, isWorkload, keyOf } from '../../input/read/desired-object.js';

/** `snapshot`: judged only with a snapshot. */
type Verdict = 'judged' | 'snapshot' | 'harmless';

const WORKLOADS = 'Deployment StatefulSet DaemonSet ReplicaSet';
const BATCH = 'Job CronJob';
const ROUTES = 'HTTPRoute GRPCRoute TLSRoute TCPRoute UDPRoute';
const WEBHOOKS = 'ValidatingWebhookConfiguration MutatingWebhookConfiguration';

/** The labels that a chart puts on each object and pod template. Only a selector could give them an effect. */
const chartLabels = (metadata: string): string =>
  ['helm.sh/chart', 'chart', 'app.kubernetes.io/version', 'app.kubernetes.io/managed-by', 'app.kubernetes.io/part-of']
    .map((name) => `${metadata}.labels.${name}`)
    .join(' ');

/**
 * A field is judged only if some value of it fails: test/gitops/judged-fields.test.ts has such an edit for each entry.
 *
 * Kinds (`*` for all), a verdict, and paths that include everything below them. `POD` is the pod spec, `CONTAINER` any container in it,
 * `[]` any list item and `*` any text.
 */
export const FIELDS: readonly (readonly [kinds: string, verdict: Verdict, paths: string])[] = [
  ['*', 'judged', 'apiVersion'],
  [
    '*',
    'harmless',
    `status metadata.creationTimestamp metadata.annotations.kubernetes.io/description metadata.annotations.kubernetes.io/change-cause
     ${chartLabels('metadata')}`,
  ],
  ['Job', 'harmless', chartLabels('spec.template.metadata')],
  ['CronJob', 'harmless', `${chartLabels('spec.jobTemplate.metadata')} ${chartLabels('spec.jobTemplate.spec.template.metadata')}`],
  [
    WORKLOADS,
    'judged',
    `spec.replicas spec.selector spec.strategy.type spec.strategy.rollingUpdate spec.updateStrategy spec.paused spec.serviceName
     spec.podManagementPolicy spec.volumeClaimTemplates spec.template.metadata.labels
     spec.template.metadata.annotations.checksum* spec.template.metadata.annotations.kubectl.kubernetes.io/restartedAt
     CONTAINER.ports[].name CONTAINER.ports[].containerPort CONTAINER.ports[].protocol`,
  ],
  [
    `${WORKLOADS} ${BATCH}`,
    'judged',
    `CONTAINER.name CONTAINER.image CONTAINER.envFrom[].*Ref CONTAINER.env[].valueFrom.*KeyRef POD.imagePullSecrets POD.volumes[].name
     POD.volumes[].configMap.name POD.volumes[].secret.secretName`,
  ],
  [
    WORKLOADS,
    'snapshot',
    `CONTAINER.resources.requests CONTAINER.ports[].hostPort POD.nodeSelector POD.affinity POD.tolerations POD.topologySpreadConstraints
     POD.terminationGracePeriodSeconds`,
  ],
  [
    WORKLOADS,
    'harmless',
    'metadata.labels spec.revisionHistoryLimit spec.progressDeadlineSeconds spec.template.metadata.creationTimestamp',
  ],
  ['CronJob', 'harmless', 'metadata.labels spec.successfulJobsHistoryLimit spec.failedJobsHistoryLimit'],
  ['Service', 'judged', 'spec.selector spec.clusterIP spec.ports[].name spec.ports[].port spec.ports[].targetPort spec.ports[].protocol'],
  ['PodDisruptionBudget', 'judged', 'spec.selector spec.minAvailable spec.maxUnavailable'],
  ['PodDisruptionBudget', 'snapshot', 'spec.unhealthyPodEvictionPolicy'],
  ['HorizontalPodAutoscaler', 'judged', 'spec.scaleTargetRef spec.minReplicas spec.maxReplicas'],
  ['ScaledObject.keda.sh', 'judged', 'spec.scaleTargetRef spec.minReplicaCount spec.maxReplicaCount'],
  ['PodDisruptionBudget HorizontalPodAutoscaler', 'harmless', 'metadata.labels'],
  ['Ingress', 'judged', 'spec.rules[].http.paths[].backend.service spec.defaultBackend.service'],
  [ROUTES, 'judged', 'spec.rules[].backendRefs[].name spec.rules[].backendRefs[].port'],
  [WEBHOOKS, 'judged', 'webhooks[].name webhooks[].failurePolicy webhooks[].clientConfig.service.name'],
  [WEBHOOKS, 'snapshot', 'webhooks[].rules webhooks[].namespaceSelector webhooks[].objectSelector'],
  [
    'MachineHealthCheck.cluster.x-k8s.io',
    'snapshot',
    `spec.unhealthyConditions[].timeout spec.nodeStartupTimeout
     spec.checks.unhealthyNodeConditions[].timeoutSeconds spec.checks.nodeStartupTimeoutSeconds`,
  ],
];

/** Kinds that do nothing until something uses them, or whose effect is simulated. Creating or deleting one is judged as a whole. */
export const WHOLE = new Set(
  `${WORKLOADS} Service PodDisruptionBudget HorizontalPodAutoscaler ScaledObject.keda.sh ${WEBHOOKS} Namespace ServiceAccount
   PersistentVolumeClaim CustomResourceDefinition MachineHealthCheck.cluster.x-k8s.io`.split(/\s+/),
);
/** Kinds whose content is not read, but whose users the dependency graph knows. */
export const DELETABLE = new Set('ConfigMap Secret PriorityClass RuntimeClass'.split(' '));

/** Matches the text of a path, with `[]` for each list item. */
export function patternOf(paths: string): RegExp {
  const alternatives = paths.split(/\s+/).map((path) =>
    path
      .replace('CONTAINER', 'POD.(?:initC|c)ontainers[]')
      .replace('POD', 'spec.(?:jobTemplate.spec.)?template.spec')
      .replace(/[.[\]]/g, '\\$&')
      .replaceAll('*', '.*'),
  );
  return new RegExp(`^(?:${alternatives.join('|')})(?:$|[.[])`);
}

const TABLE = FIELDS.map(([kinds, verdict, paths]) => ({ kinds: kinds.split(' '), verdict, pattern: patternOf(paths) }));

/** The kind as it appears in the object's key. */
const qualifiedKind = (object: Pick<DesiredObject, 'value'>): string => keyOf(object).split(' ')[0]!;

function verdictOf(object: Pick<DesiredObject, 'value'>, path: FieldPath): Verdict | undefined {
  const kind = qualifiedKind(object);
  const text = path.map((key) => (key.startsWith('[') ? '[]' : `.${key}`)).join('');
  return TABLE.find(({ kinds, pattern }) => (kinds[0] === '*' || kinds.includes(kind)) && pattern.test(text.slice(1)))?.verdict;
}

/** An object without its harmless fields, so that two versions which differ only in those are equal. */
export function withoutHarmlessFields(value: Json): Json {
  const keep = (parent: Json, path: FieldPath): Json =>
    Object.fromEntries(
      Object.entries(parent).flatMap(([key, child]) => {
        if (verdictOf({ value }, [...path, key]) === 'harmless') return [];
        const kept = isRecord(child) ? keep(child, [...path, key]) : child;
        const isEmptyMetadata = /^(?:metadata|labels|annotations)$/.test(key) && isEqual(kept ?? {}, {});
        return isEmptyMetadata ? [] : [[key, kept]];
      }),
    );
  return keep(value, []);
}

/** The changed fields that were not judged, those that a snapshot would have decided, and those that were judged. */
export function unjudgedFields(
  now: DesiredObject,
  changed: readonly FieldPath[],
): Record<'unknown' | 'needSnapshot' | 'judged', FieldPath[]> {
  const fields = changed.map((path) => ({ path, verdict: verdictOf(now, path) }));
  const having = (wanted: Verdict | undefined): FieldPath[] => fields.flatMap(({ path, verdict }) => (verdict === wanted ? [path] : []));
  return { unknown: having(undefined), needSnapshot: having('snapshot'), judged: having('judged') };
}

/** Deleting a custom resource whose Secrets are known is judged as deleting those. */
export function isJudgedAsWhole(object: DesiredObject, action: 'create' | 'delete'): boolean {
  if (isWorkload(object) || WHOLE.has(qualifiedKind(object))) return true;
  const secrets = generatedSecretsOf(object.value) ?? [];
  return action === 'delete' && (DELETABLE.has(qualifiedKind(object)) || (secrets.length > 0 && !secrets.some(({ outlives }) => outlives)));
}
