import type { PodAffinityTermDocument as Term } from '../../generated/documents.js';
import { memoize } from '../../model/memoize.js';
import { labelValue, matchesLabelSelector, requirementsOf } from '../selector.js';
import { type Requirement } from '../../model/cluster-object.js';
import type { PodTemplate } from './framework.js';

/** Labels that a controller adds to the pods of one revision. No other workload has the same values. */
export const REVISION_LABELS: ReadonlySet<string> = new Set(['pod-template-hash', 'controller-revision-hash']);
export const NAMESPACE_NAME = 'kubernetes.io/metadata.name';

export const isPerRevision = ({ matchLabelKeys = [] }: Term): boolean => matchLabelKeys.some((key) => REVISION_LABELS.has(key));

/** The group that consists of one workload. */
export const onlyItself = memoize((workload: PodTemplate): readonly PodTemplate[] => [workload]);

const ANY_NAMESPACE = '*';
const namespaceOf = ({ namespace }: PodTemplate): string => namespace ?? 'default';

/** Workloads by `namespace`, `namespace key` and `namespace key=value`. */
const indexOf = memoize((workloads: readonly PodTemplate[]) => {
  const index = new Map<string, PodTemplate[]>();
  for (const workload of workloads) {
    const suffixes = ['', ...Object.entries(workload.labels ?? {}).flatMap(([key, value]) => [` ${key}`, ` ${key}=${value}`])];
    for (const scope of [ANY_NAMESPACE, namespaceOf(workload)])
      for (const suffix of suffixes) index.getOrInsertComputed(scope + suffix, (): PodTemplate[] => []).push(workload);
  }
  return index;
});

/** The workloads in a scope that meet the most selective requirement. */
function candidatesIn(workloads: readonly PodTemplate[], scope: string, requirements: readonly Requirement[]): PodTemplate[] {
  const lookUp = (suffix: string): PodTemplate[] => indexOf(workloads).get(scope + suffix) ?? [];
  const size = (lists: PodTemplate[][]): number => lists.reduce((sum, { length }) => sum + length, 0);
  let fewest = [lookUp('')];
  for (const { key, operator, values = [] } of requirements) {
    if (operator !== 'In' && operator !== 'Exists') continue;
    const lists = operator === 'In' ? values.map((value) => lookUp(` ${key}=${value}`)) : [lookUp(` ${key}`)];
    if (size(lists) < size(fewest)) fewest = lists;
  }
  return fewest.flat();
}

function requirementsFor({ labels = {} }: PodTemplate, term: Term): Requirement[] {
  const fromOwnLabels = (operator: string, keys: readonly string[] = []): Requirement[] =>
    keys.filter((key) => labelValue(labels, key) !== undefined).map((key) => ({ key, operator, values: [labels[key]!] }));
  return [
    ...requirementsOf(term.labelSelector ?? {}),
    ...fromOwnLabels('In', term.matchLabelKeys),
    ...fromOwnLabels('NotIn', term.mismatchLabelKeys),
  ];
}

const selections = memoize((_workloads: readonly PodTemplate[]) => new Map<string, readonly PodTemplate[]>());

/** The workloads whose pods a term of `owner` selects. Equal terms give the same array, so that they share their counts. */
export function selectWorkloads(workloads: readonly PodTemplate[], owner: PodTemplate, term: Term): readonly PodTemplate[] {
  const { labelSelector, namespaceSelector } = term;
  if (!labelSelector) return [];
  const matchExpressions = requirementsFor(owner, term);
  const namespaces = term.namespaces?.length ? term.namespaces : namespaceSelector ? [] : [namespaceOf(owner)];
  const inNamespace = (other: PodTemplate): boolean =>
    namespaces.includes(namespaceOf(other)) ||
    (!!namespaceSelector && matchesLabelSelector({ ...other.namespaceLabels, [NAMESPACE_NAME]: namespaceOf(other) }, namespaceSelector));
  const matches = (other: PodTemplate): boolean => inNamespace(other) && matchesLabelSelector(other.labels ?? {}, { matchExpressions });
  if (isPerRevision(term)) return matches(owner) ? onlyItself(owner) : [];
  return selections(workloads).getOrInsertComputed(JSON.stringify([namespaces, namespaceSelector, matchExpressions]), () => {
    const scopes = namespaceSelector ? [ANY_NAMESPACE] : namespaces;
    return [...new Set(scopes.flatMap((scope) => candidatesIn(workloads, scope, matchExpressions)))].filter(matches);
  });
}
