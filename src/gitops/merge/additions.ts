/** The edits that take nothing away, and so leave no doubt although nothing simulates them. */
import { type DesiredObject, kindOf, namespaceOf } from '../../input/read/desired-object.js';
import { amountOf } from '../../kubernetes/quantity.js';
import { isEqual, listAt, lookUp, recordAt, textAt, textsAt, valueAt } from '../../model/values.js';
import type { ClusterChange } from '../clusters.js';
import { childrenOf, type FieldPath, fieldText } from '../desired/changed-fields.js';
import { isIdleLabel } from '../labels/edits.js';
import { isHarmlessCorefile } from './dns-needs.js';
import { storedChanges } from './sides.js';
import { observedObjects } from './volumes.js';
import { isWidenedSchema } from './widened-schemas.js';

interface Edit {
  readonly cluster: ClusterChange;
  readonly key: string;
  readonly old: DesiredObject;
  readonly now: DesiredObject;
}

/** Returns the test of one changed field. */
type Additions = (edit: Edit) => (path: FieldPath) => boolean;

const keepsItems = ({ old, now }: Edit, path: string): boolean =>
  listAt(old.value, path).every((item) => listAt(now.value, path).some((other) => isEqual(item, other)));

/** The version of the tool that wrote the definition. */
const GENERATOR_VERSION = 'metadata.annotations.controller-gen.kubebuilder.io/version';

const ofDefinition: Additions = (edit) => {
  const versions = [edit.old, edit.now].map(({ value }) => childrenOf(valueAt(value, 'spec.versions')));
  const widened = [...(versions[0]?.keys() ?? [])].filter((name) => {
    const [before, after] = versions.map((own) => valueAt(own?.get(name), 'schema.openAPIV3Schema'));
    return isWidenedSchema(before, after);
  });
  return (path) => {
    const text = fieldText(path);
    if (/^spec\.names\.(?:shortNames|categories)$/.test(text)) return keepsItems(edit, text);
    const [, field, version = '', part = ''] = path;
    return (
      text === GENERATOR_VERSION ||
      (field === 'versions' && widened.includes(version) && /^(?:schema|additionalPrinterColumns)$/.test(part))
    );
  };
};

const STORAGE = 'spec.resources.requests.storage';

function limitsStorage(object: DesiredObject): boolean {
  if (kindOf(object) === 'ResourceQuota')
    return Object.keys(recordAt(object.value, 'spec.hard')).some((name) => name.endsWith('requests.storage'));
  return (
    kindOf(object) === 'LimitRange' &&
    listAt(object.value, 'spec.limits').some((limit) => textAt(limit, 'type') === 'PersistentVolumeClaim')
  );
}

/** A claim may grow if its class allows that (https://kubernetes.io/docs/concepts/storage/persistent-volumes/#expanding-persistent-volumes-claims). */
function mayGrow({ cluster, key, old, now }: Edit): boolean {
  const observed = observedObjects(cluster);
  const name = textAt(now.value, 'spec.storageClassName') ?? textAt(observed.get(key)?.value, 'spec.storageClassName');
  const storageClass = name === undefined ? undefined : (cluster.head.get(`StorageClass ${name}`) ?? observed.get(`StorageClass ${name}`));
  const [before, after] = [old, now].map(({ value }) => amountOf('storage', valueAt(value, STORAGE)));
  const isLimited = [...cluster.head.values(), ...observed.values()].some(
    (one) => limitsStorage(one) && namespaceOf(one) === namespaceOf(now),
  );
  return valueAt(storageClass?.value, 'allowVolumeExpansion') === true && Number(after) > Number(before) && !isLimited;
}

const RULE_LISTS = ['apiGroups', 'resources', 'nonResourceURLs', 'verbs'];

/** Each rule must stay within one new rule, or be split only by its resources. */
function keepsPermissions({ old, now }: Edit): boolean {
  const covers = (wider: unknown, rule: unknown): boolean => {
    const has = (field: string): boolean =>
      textsAt(rule, field).every((word) => textsAt(wider, field).some((own) => own === word || own === '*'));
    const names = textsAt(wider, 'resourceNames');
    const wanted = textsAt(rule, 'resourceNames');
    return RULE_LISTS.every(has) && (names.length === 0 || (wanted.length > 0 && wanted.every((name) => names.includes(name))));
  };
  const byResource = (rule: unknown): unknown[] => {
    const resources = textsAt(rule, 'resources');
    return resources.length === 0 ? [rule] : resources.map((resource) => ({ ...recordAt(rule, ''), resources: [resource] }));
  };
  const rules = listAt(old.value, 'rules').flatMap(byResource);
  return rules.length > 0 && rules.every((rule) => listAt(now.value, 'rules').some((wider) => covers(wider, rule)));
}

/** The additions of one field, with all that is below it. */
const below =
  (field: string, isAddition: (edit: Edit) => boolean): Additions =>
  (edit) => {
    const holds = isAddition(edit);
    return (path) => holds && (path[0] === field || fieldText(path) === field);
  };

const ofRole = below('rules', keepsPermissions);
const ofBinding = below('subjects', (edit) => listAt(edit.old.value, 'subjects').length > 0 && keepsItems(edit, 'subjects'));

/** By the kind in the key of the object. */
const ADDITIONS: Readonly<Record<string, Additions>> = {
  CustomResourceDefinition: ofDefinition,
  PersistentVolumeClaim: below(STORAGE, mayGrow),
  StorageClass: below('allowVolumeExpansion', ({ now }) => now.value.allowVolumeExpansion === true),
  Role: ofRole,
  ClusterRole: ofRole,
  RoleBinding: ofBinding,
  ClusterRoleBinding: ofBinding,
};

/** The changed fields of an object that both sides have, without those whose edit is known to take nothing away. */
export function changesBeyondAdditions(cluster: ClusterChange, key: string): FieldPath[] {
  const old = cluster.base.get(key)!;
  const now = cluster.head.get(key)!;
  const isAddition = lookUp(ADDITIONS, key.split(' ')[0]!)?.({ cluster, key, old, now });
  return storedChanges(cluster, key).filter(
    (path) => !isAddition?.(path) && !isHarmlessCorefile(old, now, path) && !isIdleLabel(cluster, key, path),
  );
}
