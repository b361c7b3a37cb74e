/** The fields that the API server does not let an update change. test/lab/rejections.test.ts checks every row against a real one. */
import { amountOf } from '../../kubernetes/quantity.js';
import { parseBase64 } from '../../model/base64.js';
import { type DesiredObject, keyOf, kindOf } from '../../input/read/desired-object.js';
import { isEqual, isRecord, type Json, listAt, omit, pick, recordOf, textAt, valueAt } from '../../model/values.js';
import { decodedForm } from '../stored/decoded-form.js';
import { refusesJobTemplate, refusesPodSpec } from './pod-updates.js';
import { setValue } from './values.js';

export interface ImmutableField {
  readonly kinds: readonly string[];
  readonly path: string;
  /** The upstream validation. */
  readonly source: string;
  /** What the server compares, if not the value in decoded form. */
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
    .split(/\s+/)
    .map((path) => ({ kinds: kinds.split(' '), path, source: group === 'apiextensions' ? CRD : validation(group), ...options }));

const byDefault = (fallback: unknown): Options => ({ stored: (value) => value ?? fallback });
/** The cluster fills in the field, so only two declared values can be compared. */
const ASSIGNED: Options = { refuses: (before, after) => before !== undefined && after !== undefined };
const WHILE_IMMUTABLE: Options = { refuses: (_, __, [old]) => old.immutable === true };

const storageOf = (claim: unknown): number | undefined => amountOf('storage', valueAt(claim, 'spec.resources.requests.storage'));

/** A Job with neither count has one completion (`SetDefaults_Job`). */
const completionsOf: Options['stored'] = (count, job) => count ?? (valueAt(job, 'spec.parallelism') === undefined ? 1 : undefined);

/** The completions of an indexed Job can change together with its parallelism. A default stays if neither side declares a count. */
const changesCompletions: Options['refuses'] = (_, after, [old, now]) =>
  textAt(now, 'spec.completionMode') === 'Indexed'
    ? after !== (valueAt(now, 'spec.parallelism') ?? 1)
    : [old, now].some((job) => valueAt(job, 'spec.completions') !== undefined);

const BESIDE_SOURCE =
  'accessModes capacity claimRef mountOptions nodeAffinity persistentVolumeReclaimPolicy storageClassName volumeAttributesClassName volumeMode';

/** These have their own rows, so that a snapshot which keeps only part of a volume source can show a revert. */
const VOLUME_FIELDS = `spec.nfs.server spec.nfs.path spec.hostPath.path spec.local.path
  spec.csi.driver spec.csi.volumeHandle spec.csi.volumeAttributes spec.csi.nodeStageSecretRef`;

/** The secret for expansion can be added to a CSI volume. */
function restOfVolumeSource(spec: unknown): Json {
  const source: Json = { spec: omit(recordOf(spec), BESIDE_SOURCE.split(' ')) };
  const excluded = [...VOLUME_FIELDS.split(/\s+/), 'spec.csi.controllerExpandSecretRef'];
  return excluded.reduce((rest, path) => setValue(rest, path, null), source);
}

const hasType = (objects: readonly Json[], type: string): boolean[] => objects.map((service) => textAt(service, 'spec.type') === type);
/** An address that was assigned is never None. */
const changesClusterIP: Options['refuses'] = (before, after, objects) =>
  !hasType(objects, 'ExternalName').includes(true) && after !== undefined && (before !== undefined || after === 'None');

/** Decodes base64, which would hide variables. */
function secretData(data: unknown): unknown {
  const decode = (value: unknown): unknown =>
    /^(?:[\w+/]{4})*(?:[\w+/]{2}==|[\w+/]{3}=)?$/.test(String(value)) ? base64(String(value)) : value;
  return Object.fromEntries(Object.entries(recordOf(data)).map(([key, value]) => [key, decode(value)]));
}
const base64 = (text: string): string => parseBase64(text.replaceAll('_', '/'));

export const IMMUTABLE_FIELDS: readonly ImmutableField[] = [
  ...fields('apps', 'Deployment DaemonSet ReplicaSet StatefulSet', 'spec.selector', ASSIGNED),
  ...fields('apps', 'StatefulSet', 'spec.serviceName'),
  ...fields('apps', 'StatefulSet', 'spec.podManagementPolicy'),
  ...fields('apps', 'StatefulSet', 'spec.volumeClaimTemplates', {
    stored: (claims) => listAt(claims, '').map((claim) => pick(recordOf(claim), ['metadata', 'spec'])),
  }),
  ...fields('batch', 'Job', 'spec.template', {
    refuses: (before, after, [old]) => refusesJobTemplate(before, after, valueAt(old, 'spec.suspend') === true),
  }),
  ...fields('batch', 'Job', 'spec.completionMode spec.podFailurePolicy spec.successPolicy spec.backoffLimitPerIndex spec.managedBy'),
  ...fields('batch', 'Job', 'spec.completions', { stored: completionsOf, refuses: changesCompletions }),
  ...fields('core', 'Pod', 'spec', { refuses: refusesPodSpec, reason: 'is immutable, apart from its images' }),
  ...fields('core', 'Service', 'spec.clusterIP', { refuses: changesClusterIP }),
  ...fields('core', 'Service', 'spec.loadBalancerClass', {
    refuses: (before, after, objects) => before !== undefined && after !== undefined && !hasType(objects, 'LoadBalancer').includes(false),
  }),
  ...fields('core', 'PersistentVolumeClaim', 'spec.accessModes spec.selector spec.resources.limits'),
  ...fields('core', 'PersistentVolumeClaim', 'spec.storageClassName', { refuses: (before) => before !== undefined }),
  ...fields('core', 'PersistentVolumeClaim', 'spec.volumeName spec.dataSourceRef spec.dataSource.name spec.dataSource', ASSIGNED),
  ...fields('core', 'PersistentVolumeClaim', 'spec.resources.requests.storage', {
    stored: (_, claim) => storageOf(claim),
    refuses: (before, after) => Number(after) < Number(before),
    reason: 'cannot be lowered',
  }),
  ...fields('core', 'PersistentVolumeClaim PersistentVolume', 'spec.volumeMode'),
  ...fields('core', 'PersistentVolume', VOLUME_FIELDS),
  ...fields('core', 'PersistentVolume', 'spec.nodeAffinity', {
    refuses: (before) => before !== undefined && !/beta\./.test(JSON.stringify(before)),
  }),
  ...fields('core', 'PersistentVolume', 'spec', { stored: restOfVolumeSource, reason: 'has an immutable volume source' }),
  ...fields('core', 'Secret', 'type'),
  ...fields('core', 'Secret', 'data', {
    stored: secretData,
    // Encrypted values cannot be compared.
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

function storedValue({ path, stored }: ImmutableField, object: Json): unknown {
  const decoded = decodedForm(object);
  return stored ? stored(valueAt(decoded, path), decoded) : valueAt(decoded, path);
}

const variablesIn = (value: unknown): string => String(JSON.stringify([value]).match(/\$\{[^}]*\}/g));

/** `after`, with the earlier value of each part whose variables differ, because such a part may resolve to that value. */
function withoutUnresolvedChanges(before: unknown, after: unknown): unknown {
  if (variablesIn(before) === variablesIn(after)) return after;
  if (Array.isArray(before) && Array.isArray(after) && before.length === after.length)
    return after.map((item, index) => withoutUnresolvedChanges(before[index], item));
  if (!isRecord(before) || !isRecord(after)) return before;
  if (variablesIn(Object.keys(before)) !== variablesIn(Object.keys(after))) return before;
  const entries = Object.keys({ ...before, ...after }).map((key) => [key, withoutUnresolvedChanges(before[key], after[key])]);
  return Object.fromEntries(entries.filter(([, value]) => value !== undefined));
}

/**
 * The first immutable field that an update changes. `observed` is the object in a snapshot: if it has the new value already, as when a
 * refused change is reverted, nothing changes. Values with unresolved variables are not compared.
 */
export function changedImmutableField(old: DesiredObject, now: DesiredObject, observed?: DesiredObject): ImmutableField | undefined {
  const kind = kindOf(now);
  if (old.partial || now.partial || kindOf(old) !== kind || !keyOf(now).startsWith(`${kind} `)) return undefined;
  return IMMUTABLE_FIELDS.find((field) => {
    if (!field.kinds.includes(kind)) return false;
    const before = storedValue(field, old.value);
    const after = withoutUnresolvedChanges(before, storedValue(field, now.value));
    if (isEqual(before, after) || !(field.refuses?.(before, after, [old.value, now.value]) ?? true)) return false;
    return valueAt(observed?.value, field.path) === undefined || !isEqual(storedValue(field, observed!.value), after);
  });
}
