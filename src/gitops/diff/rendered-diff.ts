/** The rendered diff of a cluster, by object and field, without credentials, chart labels and checksums. */
import { uniqueBy } from '../../model/collections.js';
import type { FieldDiff, ObjectDiff } from '../../model/merge.js';
import { isRecord, listAt, lookUp, omit, recordAt, recordOf } from '../../model/values.js';
import type { ClusterChange } from '../clusters.js';
import { changedFields, childrenOf, type FieldPath, fieldText } from '../desired/changed-fields.js';
import { kindOf, nameOf, namespaceOf } from '../../input/read/desired-object.js';
import { replacedKey } from '../generated-names.js';
import { nameIn, storedSides } from '../merge/sides.js';
import { maskFor } from './mask.js';
import { noiseOf } from './noise.js';
import { type Secrecy, secrecyOf } from './secrecy.js';
import type { DeployedObject } from '../delivery.js';
import { maskDifferences } from '../disclosure/control.js';
import type { Disclosure } from '../disclosure/disclosure.js';

interface Field {
  readonly value: unknown;
  readonly secrecy: Secrecy;
}

const childOf = (value: unknown, key: string): unknown => (isRecord(value) ? lookUp(value, key) : childrenOf(value)?.get(key));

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

/** Masks a part of an object. The part is at `path`, and has this secrecy. */
type MaskPart = (object: DeployedObject, path: FieldPath, part: Field) => unknown;

/** Keys can be private too. */
function mapTexts(value: unknown, replace: (text: string) => string): unknown {
  if (Array.isArray(value)) return value.map((item) => mapTexts(item, replace));
  if (isRecord(value)) return Object.fromEntries(Object.entries(value).map(([key, item]) => [replace(key), mapTexts(item, replace)]));
  return typeof value === 'string' ? replace(value) : value;
}

function changedFieldsOf(cluster: ClusterChange, keys: readonly [old: string, now: string], mask: MaskPart): FieldDiff[] {
  const stored = [storedSides(cluster, keys[0])[0], storedSides(cluster, keys[1])[1]];
  const objects = [cluster.base.get(keys[0])!, cluster.head.get(keys[1])!];
  // A default is shown as it is written. The two fields of a Secret's data are one.
  const sides = keys[0].startsWith('Secret ') ? stored : objects.map(({ value }) => value);
  const paths = changedFields(stored[0], stored[1]).flatMap((path) =>
    noiseOf(path) || path[0] === 'sops' ? [] : [shownPath(path, sides[0], sides[1])],
  );
  return uniqueBy(paths, JSON.stringify).map((path) => {
    const [before, after] = sides.map((side, index) => mask(objects[index]!, path, fieldAt(side, path)));
    return { path: fieldText(path), ...(before !== undefined && { before }), ...(after !== undefined && { after }) };
  });
}

/** The fields of an added or removed object, without those that its name tells, and without the schema of a definition. */
function wholeFields(object: DeployedObject, side: 'before' | 'after', mask: MaskPart): FieldDiff[] {
  const { value } = object;
  const versions = listAt(value, 'spec.versions').map((version) => omit(recordOf(version), ['schema']));
  const own = {
    ...omit(value, ['status', 'sops']),
    metadata: omit(recordAt(value, 'metadata'), ['name', 'namespace', 'creationTimestamp']),
    ...(kindOf({ value }) === 'CustomResourceDefinition' && { spec: { ...recordAt(value, 'spec'), versions } }),
  };
  return Object.entries(recordOf(mask(object, [], { value: own, secrecy: 'none' })))
    .filter(([path, item]) => path !== 'kind' && item !== undefined && !(path === 'metadata' && Object.keys(recordOf(item)).length === 0))
    .map(([path, item]) => ({ path, [side]: item }));
}

/** Leaves out what was only derived from chart values, and what the base may have had in a part that was not rendered. */
export function renderedDiff(cluster: ClusterChange, { controlOf, maskText }: Disclosure): ObjectDiff[] {
  const { base, head, changed, maybeOld } = cluster;
  const keys = changed.filter((key) => !maybeOld.has(key) && !base.get(key)?.partial && !head.get(key)?.partial);
  if (keys.length === 0) return [];
  const shown = new Set(keys.flatMap((key) => [key, replacedKey(cluster, key)]));
  const all = [...base, ...head];
  const sources = all.filter(
    ([key, { value }]) => (shown.has(key) || value.kind === 'Secret') && value.kind !== 'CustomResourceDefinition',
  );
  const maskCredentials = maskFor(
    sources.map(([, { value }]) => value),
    new Set(all.flatMap(([, object]) => [nameOf(object), namespaceOf(object)])),
  );
  const mask: MaskPart = (object, path, { value, secrecy }) => {
    const agreed = maskDifferences(withoutNoise(value, path), fieldAt(controlOf(object), path).value);
    return mapTexts(maskCredentials(agreed, secrecy), maskText);
  };
  const replaced = new Set(keys.map((key) => replacedKey(cluster, key)));
  return keys.flatMap((key): ObjectDiff[] => {
    if (replaced.has(key)) return [];
    const oldKey = replacedKey(cluster, key) ?? key;
    const [old, now, object] = [base.get(oldKey), head.get(key), nameIn(cluster, key)];
    if (!old) return [{ object, change: 'added', fields: wholeFields(now!, 'after', mask) }];
    if (!now) return [{ object, change: 'removed', fields: wholeFields(old, 'before', mask) }];
    const fields = changedFieldsOf(cluster, [oldKey, key], mask);
    return fields.length === 0 ? [] : [{ object, change: 'changed', fields }];
  });
}
