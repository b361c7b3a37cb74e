/** The label selectors in a manifest, with the kinds that they can select. */
import { type DesiredObject, kindOf } from '../../input/read/desired-object.js';
import { isSelectorString, matchesLabelSelector, matchesSelectorString } from '../../kubernetes/selector.js';
import { type LabelSelector } from '../../model/cluster-object.js';
import { type LabelMap } from '../../model/cluster-object.js';
import { findResult } from '../../model/collections.js';
import { memoize } from '../../model/memoize.js';
import { isList, isRecord, type Json, omit, recordOf, recordsOf, stringOf, textsAt } from '../../model/values.js';
import { podEntryOf } from '../references/links.js';

export interface Selector {
  /** Without list indices. */
  readonly path: string;
  /** Undefined if the kind that it selects is not known. */
  readonly kind: string | undefined;
  readonly matches: (labels: LabelMap) => boolean;
}

/** What selectors select, by the end of their path. The project's own list, of the names that the APIs of Kubernetes established. */
const TARGETS: readonly (readonly [kind: string, path: RegExp])[] = [
  ['Namespace', /namespaceSelectors?$|namespaces\.selector$/i],
  ['Node', /nodeSelectors?$/i],
  [
    'Pod',
    /(?:pod|endpoint|workload)Selectors?$|(?:from|to)Endpoints$|(?:pod(?:Anti)?Affinity|topologySpreadConstraints)\..*labelSelector$/i,
  ],
  ['Service', /serviceSelectors?$|^ServiceMonitor\.spec\.selector$/i],
  ['Pod', /^(?:PodMonitor|PodDisruptionBudget|Service)\.spec\.selector$/],
  ['PersistentVolume', /^PersistentVolumeClaim\.spec\.selector$/],
  ['ClusterRole', /clusterRoleSelectors$/],
];

const labelsOf = (value: unknown): LabelMap =>
  Object.fromEntries(Object.entries(recordOf(value)).map(([key, text]) => [key, String(text)]));

export const labelsOfObject = ({ value }: DesiredObject): LabelMap => labelsOf(recordOf(value.metadata).labels);

function matcherOf(value: unknown, isNamedSelector: boolean): Selector['matches'] | undefined {
  if (typeof value === 'string')
    return isNamedSelector && isSelectorString(value) ? (labels) => matchesSelectorString(labels, value) : undefined;
  if (!isRecord(value)) return undefined;
  const isStructured = 'matchLabels' in value || 'matchExpressions' in value;
  if (!isStructured && !(isNamedSelector && Object.values(value).every((item) => typeof item === 'string'))) return undefined;
  const matchExpressions = recordsOf(value.matchExpressions).map((one) => ({
    key: stringOf(one.key),
    operator: stringOf(one.operator),
    values: textsAt(one, 'values'),
  }));
  const selector = { matchLabels: labelsOf(isStructured ? value.matchLabels : value), matchExpressions } as LabelSelector;
  return (labels) => matchesLabelSelector(labels, selector);
}

function selectorsBelow(value: unknown, path: string): Selector[] {
  if (isList(value)) return value.flatMap((item) => selectorsBelow(item, path));
  const matches = matcherOf(value, /selectors?$/i.test(path));
  if (matches) return [{ path, matches, kind: findResult(TARGETS, ([kind, pattern]) => (pattern.test(path) ? kind : undefined)) }];
  return Object.entries(recordOf(value)).flatMap(([key, child]) => selectorsBelow(child, `${path}.${key}`));
}

const selectorsInValue = memoize((value: Json): readonly Selector[] => {
  const kind = kindOf({ value });
  if (kind === 'CustomResourceDefinition' || kind === 'Node' || podEntryOf({ value })) return [];
  return selectorsBelow(omit(value, ['metadata', 'status']), kind).filter((selector) => selector.kind !== 'Pod');
});

/** Those of pods are left out: other checks follow them, and they never look at the labels of a manifest itself. */
export const selectorsIn = ({ value }: DesiredObject): readonly Selector[] => selectorsInValue(value);
