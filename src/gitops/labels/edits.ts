/** Judges an edit of the labels of an object by what selects or reads them. */
import { type DesiredObject, keyOf, kindOf } from '../../input/read/desired-object.js';
import type { LabelMap } from '../../model/cluster-object.js';
import { memoize } from '../../model/memoize.js';
import { isEqual, omit, pick, recordAt, textAt } from '../../model/values.js';
import type { ClusterChange } from '../clusters.js';
import type { FieldPath } from '../desired/changed-fields.js';
import { shortName } from '../merge/sides.js';
import { mayBeRead } from './readers.js';
import { labelsOfObject, type Selector, selectorsIn } from './selectors.js';

interface Selection extends Selector {
  readonly holder: DesiredObject;
}

const selectionsOf = memoize((cluster: ClusterChange): Record<'base' | 'head', Selection[]> => {
  const undeclared = (cluster.snapshot?.objects ?? []).filter(
    (object) => !cluster.base.has(keyOf(object)) && !cluster.head.has(keyOf(object)),
  );
  const on = (side: 'base' | 'head'): Selection[] =>
    [...cluster[side].values(), ...undeclared].flatMap((holder) => selectorsIn(holder).map((selector) => ({ ...selector, holder })));
  return { base: on('base'), head: on('head') };
});

const canSelect = ({ kind }: Selector, object: DesiredObject): boolean => kind === undefined || kind === kindOf(object);

/** Whether the edit of one field is that of a label which nothing selects or reads. */
export function isIdleLabel(cluster: ClusterChange, key: string, [section, field, label]: FieldPath): boolean {
  if (section !== 'metadata' || field !== 'labels' || label === undefined) return false;
  const now = cluster.head.get(key)!;
  const before = labelsOfObject(cluster.base.get(key)!);
  const after = labelsOfObject(now);
  // The other labels are taken from either side, because a selector may need several that change together.
  const withLabelOf = (others: LabelMap, own: LabelMap): LabelMap => ({ ...omit(others, [label]), ...pick(own, [label]) }) as LabelMap;
  const dependsOnIt = ({ matches }: Selector): boolean =>
    [before, after].some((others) => matches(withLabelOf(others, before)) !== matches(withLabelOf(others, after)));
  return !selectionsOf(cluster).head.some((one) => canSelect(one, now) && dependsOnIt(one)) && !mayBeRead(label, cluster);
}

/** Whether a selector probably means something else: the pods that it also matches, or the objects of its own namespace. */
function meansOthers({ holder, kind, matches }: Selection, object: DesiredObject, { base }: ClusterChange): boolean {
  const [own, other] = [holder, object].map(({ value }) => textAt(value, 'metadata.namespace'));
  const isElsewhere = keyOf(object).includes('/') && own !== undefined && other !== undefined && own !== other;
  if (isElsewhere && !/namespaceSelector/i.test(JSON.stringify(holder.value))) return true;
  const podLabels = [...base.values()].map(({ value }) => recordAt(value, 'spec.template.metadata.labels') as LabelMap);
  return kind === undefined && podLabels.some((labels) => Object.keys(labels).length > 0 && matches(labels));
}

/** Says what no longer selects an object because its labels change. */
export function lostSelection(cluster: ClusterChange, key: string): string | undefined {
  const old = cluster.base.get(key);
  const now = cluster.head.get(key);
  if (!old || !now) return undefined;
  const before = labelsOfObject(old);
  const after = labelsOfObject(now);
  if (isEqual(before, after)) return undefined;
  const { base, head } = selectionsOf(cluster);
  const lost = base.find((one) => {
    if (!canSelect(one, now) || !one.matches(before) || one.matches(after) || keyOf(one.holder) === key) return false;
    const successors = head.filter(({ holder, path }) => path === one.path && keyOf(holder) === keyOf(one.holder));
    return successors.length > 0 && !successors.some(({ matches }) => matches(after)) && !meansOthers(one, now, cluster);
  });
  return lost && `${kindOf(now)}: it loses a label by which ${shortName(keyOf(lost.holder))} selects it`;
}
