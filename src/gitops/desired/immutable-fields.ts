/** The fields that the API server does not let an update change. test/lab/rejections.test.ts checks every row against a real one. */
import { amountOf } from '../../kubernetes/quantity.js';
import { parseBase64 } from '../../model/base64.js';
import { type DesiredObject, keyOf, kindOf } from '../../input/read/desired-object.js';
import { isEqual, isRecord, type Json, listAt, omit, pick, recordAt, recordOf, textAt, valueAt } from '../../model/values.js';

export interface ImmutableField {
  readonly kinds: readonly string[];
  readonly path: string;
  /** The upstream validation. */
  readonly source: string;
  /** What the server stores for a declared value. */
  readonly stored?: (value: unknown, object: Json) => unknown;
  /** Narrows the changes that are refused. It gets the stored values and the two objects. */
  readonly refuses?: (before: unknown, after: unknown, objects: readonly [Json, Json]) => boolean;
  /** What is wrong, if not that the field is immutable. */
  readonly reason?: string;
}

const validation = (group: string): string =>
  `https://github.com/kubernetes/kubernetes/blob/master/pkg/apis/${group}/validation/validation.go`;
const CRD = 'https://github.com/kubernetes/apiextensions-apiserver/blob/master/pkg/apis/apiextensions/validation/validation.go';

type Options = Pick<ImmutableField, 'stored' | 'refuses' | 'reason'>;

const fields = (group: string, kinds: string, paths: string, options: Options = {}): ImmutableField[] =>
  paths
    .split(' ')
    .map((path) => ({ kinds: kinds.split(' '), path, source: group === 'apiextensions' ? CRD : validation(group), ...options }));

const byDefault = (fallback: unknown): Options => ({ stored: (value) => value ?? fallback });
/** The cluster fills in the field, so only two declared values can be compared. */
const ASSIGNED: Options = { refuses: (before, after) => before !== undefined && after !== undefined };
const WHILE_IMMUTABLE: Options = { refuses: (_, __, [old]) => old.immutable === true };

const storageOf = (claim: unknown): number | undefined => amountOf('storage', valueAt(claim, 'spec.resources.requests.storage'));

const claimTemplate = (claim: unknown): unknown => ({
  ...pick(recordAt(claim, 'metadata'), ['name', 'labels', 'annotations']),
  ...pick(recordAt(claim, 'spec'), ['accessModes', 'storageClassName', 'selector', 'dataSource']),
  volumeMode: textAt(claim, 'spec.volumeMode') ?? 'Filesystem',
  storage: storageOf(claim),
});

const containersIn = (spec: unknown): Json[] =>
  ['initContainers', 'containers']
    .flatMap((key) => listAt(spec, key))
    .map((container) => pick(recordOf(container), ['name', 'image', 'command', 'args', 'env', 'envFrom', 'volumeMounts', 'resources']));

/** Leaves out what only spells out a default, as far as a template commonly does. */
const jobTemplate = (template: unknown): unknown => ({
  ...pick(recordAt(template, 'metadata'), ['labels', 'annotations']),
  ...pick(recordAt(template, 'spec'), ['restartPolicy', 'serviceAccountName', 'volumes', 'securityContext']),
  containers: containersIn(valueAt(template, 'spec')),
});

/** Only the images and a few fields that are not compared here can change in a pod. A volume or a service account may be injected. */
const podSpec = (spec: unknown): unknown => ({
  ...pick(recordOf(spec), ['hostname', 'subdomain', 'nodeSelector', 'volumes', 'securityContext']),
  restartPolicy: textAt(spec, 'restartPolicy') ?? 'Always',
  containers: containersIn(spec).map((container) => omit(container, ['image'])),
});

const hasType = (objects: readonly Json[], type: string): boolean[] => objects.map((service) => textAt(service, 'spec.type') === type);
/** An address that was assigned is never None. */
const changesClusterIP: Options['refuses'] = (before, after, objects) =>
  !hasType(objects, 'ExternalName').includes(true) && after !== undefined && (before !== undefined || after === 'None');

/** `stringData` is merged into `data`. Encrypted values cannot be compared. */
function secretData(_: unknown, secret: Json): unknown {
  const decode = (value: unknown): unknown =>
    /^(?:[\w+/]{4})*(?:[\w+/]{2}==|[\w+/]{3}=)?$/.test(String(value)) ? base64(String(value)) : value;
  const decoded = Object.entries(recordAt(secret, 'data')).map(([key, value]) => [key, decode(value)]);
  return { ...Object.fromEntries(decoded), ...recordAt(secret, 'stringData') };
}
const base64 = (text: string): string => parseBase64(text.replaceAll('_', '/'));

export const IMMUTABLE_FIELDS: readonly ImmutableField[] = [
  ...fields('apps', 'Deployment DaemonSet ReplicaSet StatefulSet', 'spec.selector', ASSIGNED),
  ...fields('apps', 'StatefulSet', 'spec.serviceName'),
  ...fields('apps', 'StatefulSet', 'spec.podManagementPolicy', byDefault('OrderedReady')),
  ...fields('apps', 'StatefulSet', 'spec.volumeClaimTemplates', { stored: (claims) => listAt(claims, '').map(claimTemplate) }),
  ...fields('batch', 'Job', 'spec.template', { stored: jobTemplate }),
  ...fields('batch', 'Job', 'spec.completionMode', byDefault('NonIndexed')),
  ...fields('batch', 'Job', 'spec.podFailurePolicy'),
  ...fields('core', 'Pod', 'spec', { stored: podSpec, reason: 'is immutable, apart from its images' }),
  ...fields('core', 'Service', 'spec.clusterIP', { refuses: changesClusterIP }),
  ...fields('core', 'Service', 'spec.loadBalancerClass', {
    refuses: (before, after, objects) => before !== undefined && after !== undefined && !hasType(objects, 'LoadBalancer').includes(false),
  }),
  ...fields('core', 'PersistentVolumeClaim', 'spec.accessModes spec.selector'),
  ...fields('core', 'PersistentVolumeClaim', 'spec.storageClassName spec.volumeName spec.dataSourceRef spec.dataSource.name', ASSIGNED),
  ...fields('core', 'PersistentVolumeClaim', 'spec.resources.requests.storage', {
    stored: (_, claim) => storageOf(claim),
    refuses: (before, after) => Number(after) < Number(before),
    reason: 'cannot be lowered',
  }),
  ...fields('core', 'PersistentVolumeClaim PersistentVolume', 'spec.volumeMode', byDefault('Filesystem')),
  ...fields('core', 'PersistentVolume', 'spec.nfs.server spec.nfs.path spec.hostPath.path spec.local.path'),
  ...fields('core', 'PersistentVolume', 'spec.csi.driver spec.csi.volumeHandle spec.csi.volumeAttributes spec.csi.nodeStageSecretRef'),
  ...fields('core', 'PersistentVolume', 'spec.nodeAffinity', {
    refuses: (before) => before !== undefined && !/beta\./.test(JSON.stringify(before)),
  }),
  ...fields('core', 'Secret', 'type', byDefault('Opaque')),
  ...fields('core', 'Secret', 'data', {
    stored: secretData,
    refuses: (_, __, [old, now]) => old.immutable === true && !old.sops && !now.sops,
  }),
  ...fields('core', 'ConfigMap', 'data binaryData', WHILE_IMMUTABLE),
  ...fields('core', 'ConfigMap Secret', 'immutable', WHILE_IMMUTABLE),
  ...fields('rbac', 'RoleBinding ClusterRoleBinding', 'roleRef.kind roleRef.name'),
  ...fields('storage', 'StorageClass', 'provisioner parameters'),
  ...fields('storage', 'StorageClass', 'reclaimPolicy', byDefault('Delete')),
  ...fields('storage', 'StorageClass', 'volumeBindingMode', byDefault('Immediate')),
  ...fields('storage', 'CSIDriver', 'spec.attachRequired', byDefault(true)),
  ...fields('scheduling', 'PriorityClass', 'value', byDefault(0)),
  ...fields('scheduling', 'PriorityClass', 'preemptionPolicy', byDefault('PreemptLowerPriority')),
  ...fields('networking', 'IngressClass', 'spec.controller'),
  ...fields('node', 'RuntimeClass', 'handler'),
  ...fields('apiextensions', 'CustomResourceDefinition', 'spec.scope'),
];

/** The API does not tell an empty list or map from an absent one. */
function withoutEmpty(value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value ?? undefined;
  const entries = Object.entries(value).flatMap(([key, item]) => {
    const kept = withoutEmpty(item);
    return kept === undefined ? [] : [[key, kept] as const];
  });
  if (entries.length === 0) return undefined;
  return isRecord(value) ? Object.fromEntries(entries) : entries.map(([, item]) => item);
}

const storedValue = ({ path, stored }: ImmutableField, object: Json): unknown => {
  const declared = valueAt(object, path) === '' ? undefined : valueAt(object, path);
  return withoutEmpty(stored ? stored(declared, object) : declared);
};

/**
 * The first immutable field that an update changes. `observed` is the object in a snapshot: if it has the new value already, as when a
 * refused change is reverted, nothing changes. Values with unresolved variables are not compared.
 */
export function changedImmutableField(old: DesiredObject, now: DesiredObject, observed?: DesiredObject): ImmutableField | undefined {
  const kind = kindOf(now);
  if (old.partial || now.partial || kindOf(old) !== kind || !keyOf(now).startsWith(`${kind} `)) return undefined;
  return IMMUTABLE_FIELDS.find((field) => {
    if (!field.kinds.includes(kind)) return false;
    const [before, after] = [storedValue(field, old.value), storedValue(field, now.value)];
    if (isEqual(before, after) || !(field.refuses?.(before, after, [old.value, now.value]) ?? true)) return false;
    const variables = (value: unknown): string => String(JSON.stringify([value]).match(/\$\{[^}]*\}/g));
    if (variables(before) !== variables(after)) return false;
    return valueAt(observed?.value, field.path) === undefined || !isEqual(storedValue(field, observed!.value), after);
  });
}
