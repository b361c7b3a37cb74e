/** The rendered diff of a cluster, by object and field, without credentials, chart labels and checksums. */
import { uniqueBy } from '../../model/group-by.js';
import type { FieldDiff, ObjectDiff } from '../../model/merge.js';
import { isRecord, type Json, listAt, recordAt, recordOf } from '../../model/values.js';
import type { ClusterChange } from '../clusters.js';
import { changedFields, childrenOf, type FieldPath, fieldText } from '../desired/changed-fields.js';
import { kindOf, nameOf, namespaceOf } from '../desired/object.js';
import { omit } from '../desired/values.js';
import { replacedKey } from '../generated-names.js';
import { nameIn } from '../merge/sides.js';
import { storedSides } from '../merge/stored-changes.js';
import { type Mask, maskFor } from './mask.js';
import { noiseOf } from './noise.js';
import { type Secrecy, secrecyOf } from './secrecy.js';

interface Field {
  readonly value: unknown;
  readonly secrecy: Secrecy;
}

const childOf = (value: unknown, key: string): unknown =>
  isRecord(value) ? (Object.hasOwn(value, key) ? value[key] : undefined) : childrenOf(value)?.get(key);

const fieldAt = (root: unknown, path: FieldPath): Field =>
  path.reduce<Field>(
    ({ value, secrecy }, key) => ({ value: childOf(value, key), secrecy: isRecord(value) ? secrecyOf(value, key, secrecy) : secrecy }),
    { value: root, secrecy: 'none' },
  );

function withoutNoise(value: unknown, path: FieldPath): unknown {
  if (Array.isArray(value)) return value.map((item) => withoutNoise(item, []));
  if (!isRecord(value)) return value;
  const entries = Object.entries(value).filter(([key]) => !noiseOf([...path, key]));
  return Object.fromEntries(entries.map(([key, item]) => [key, withoutNoise(item, [...path.slice(-1), key])]));
}

/**
 * The part of a changed field's path that is shown as one field: up to the first value that a side lacks or that changes its type, or
 * to a list whose items have no names and cannot be paired.
 */
function shownPath(path: FieldPath, old: unknown, now: unknown): FieldPath {
  for (const [index, key] of path.entries()) {
    const isUnpaired = /^\[\d+\]$/.test(key) && listAt(old, '').length !== listAt(now, '').length;
    const isComparable = Array.isArray(old) ? Array.isArray(now) : isRecord(old) && isRecord(now);
    if (isUnpaired || !isComparable) return path.slice(0, index);
    [old, now] = [childOf(old, key), childOf(now, key)];
  }
  return path;
}

function changedFieldsOf(cluster: ClusterChange, keys: readonly [old: string, now: string], mask: Mask): FieldDiff[] {
  const stored = [storedSides(cluster, keys[0])[0], storedSides(cluster, keys[1])[1]];
  // A default is shown as it is written. The two fields of a Secret's data are one.
  const sides = [cluster.base, cluster.head].map((side, index) =>
    keys[0].startsWith('Secret ') ? stored[index] : side.get(keys[index]!)!.value,
  );
  const paths = changedFields(stored[0], stored[1]).flatMap((path) =>
    noiseOf(path) || path[0] === 'sops' ? [] : [shownPath(path, sides[0], sides[1])],
  );
  return uniqueBy(paths, JSON.stringify).map((path) => {
    const [before, after] = sides.map((side) => fieldAt(side, path)).map(({ value, secrecy }) => mask(withoutNoise(value, path), secrecy));
    return { path: fieldText(path), ...(before !== undefined && { before }), ...(after !== undefined && { after }) };
  });
}

/** The fields of an added or removed object, without those that its name tells, and without the schema of a definition. */
function wholeFields(value: Json, side: 'before' | 'after', mask: Mask): FieldDiff[] {
  const versions = listAt(value, 'spec.versions').map((version) => omit(recordOf(version), ['schema']));
  const own = {
    ...omit(value, ['status', 'sops']),
    metadata: omit(recordAt(value, 'metadata'), ['name', 'namespace', 'creationTimestamp']),
    ...(kindOf({ value }) === 'CustomResourceDefinition' && { spec: { ...recordAt(value, 'spec'), versions } }),
  };
  return Object.entries(recordOf(mask(withoutNoise(own, []), 'none')))
    .filter(([path, item]) => path !== 'kind' && item !== undefined && !(path === 'metadata' && Object.keys(recordOf(item)).length === 0))
    .map(([path, item]) => ({ path, [side]: item }));
}

/** Leaves out what was only derived from chart values, and what the base may have had in a part that was not rendered. */
export function renderedDiff(cluster: ClusterChange): ObjectDiff[] {
  const { base, head, changed, maybeOld } = cluster;
  const keys = changed.filter((key) => !maybeOld.has(key) && !base.get(key)?.partial && !head.get(key)?.partial);
  if (keys.length === 0) return [];
  const shown = new Set(keys.flatMap((key) => [key, replacedKey(cluster, key)]));
  const all = [...base, ...head];
  const sources = all.filter(
    ([key, { value }]) => (shown.has(key) || value.kind === 'Secret') && value.kind !== 'CustomResourceDefinition',
  );
  const mask = maskFor(
    sources.map(([, { value }]) => value),
    new Set(all.flatMap(([, object]) => [nameOf(object), namespaceOf(object)])),
  );
  const replaced = new Set(keys.map((key) => replacedKey(cluster, key)));
  return keys.flatMap((key): ObjectDiff[] => {
    if (replaced.has(key)) return [];
    const oldKey = replacedKey(cluster, key) ?? key;
    const [old, now, object] = [base.get(oldKey), head.get(key), nameIn(cluster, key)];
    if (!old) return [{ object, change: 'added', fields: wholeFields(now!.value, 'after', mask) }];
    if (!now) return [{ object, change: 'removed', fields: wholeFields(old.value, 'before', mask) }];
    const fields = changedFieldsOf(cluster, [oldKey, key], mask);
    return fields.length === 0 ? [] : [{ object, change: 'changed', fields }];
  });
}
