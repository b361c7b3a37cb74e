/** The ways in which objects that were not rendered may relate to a given one. */
import { type DesiredObject, kindOf, nameOf, namespaceOf } from './desired/object.js';
import { isRecord, recordOf, textAt, valueAt } from '../model/values.js';
import type { BuildSources } from './render/build-sources.js';

export type Relation = (sources: BuildSources) => boolean;

const CLUSTER_SCOPED = /^(?:Cluster\w+|\w+Class|PersistentVolume|APIService|\w+WebhookConfiguration)$/;
/** A selector that can match a pod without naming one of its labels. */
const OPEN_SELECTOR = /(?:[sS]elector|matchLabels)\W*\{\s*\}|matchExpressions|NetworkPolicy|ResourceQuota|LimitRange/;
const REFERENCE = /(?:name|Ref|service|serviceAccount|host)$/i;
/** The `name` of an item of these lists refers to no other object. */
const LOCAL_NAMES = new Set(['containers', 'initContainers', 'env', 'ports', 'volumes', 'volumeMounts']);
const HOST = /(?<=\/\/|@)[a-z][\w-]*|\b[a-z][\w-]{0,62}(?=\.[\w-]{1,63}\.svc|:\d{2})/g;

const textsIn = (labels: unknown): string[] => Object.values(recordOf(labels)).filter((value) => typeof value === 'string');

/** The names in fields that refer to objects, and the host names in any text. */
function referencesIn(value: unknown, key: string, parent: string): string[] {
  if (Array.isArray(value)) return value.flatMap((item) => referencesIn(item, key, parent));
  if (isRecord(value)) return Object.entries(value).flatMap(([name, item]) => (name === 'metadata' ? [] : referencesIn(item, name, key)));
  if (typeof value !== 'string' || key === 'image') return [];
  return REFERENCE.test(key) && !(key === 'name' && LOCAL_NAMES.has(parent)) ? [value] : (value.match(HOST) ?? []);
}

/** What may refer to the object or select it, what it may select and, if asked for, what it refers to. */
export function relationsOf(object: DesiredObject, followsReferences: boolean): Relation[] {
  const [kind, name, namespace] = [kindOf(object), nameOf(object), namespaceOf(object)];
  const { value } = object;
  if (kind === 'Namespace') return [(sources) => sources.mentions(name)];
  if (kind === 'CustomResourceDefinition') return [(sources) => sources.mentions(textAt(value, 'spec.names.kind') ?? name)];
  const isAnywhere = CLUSTER_SCOPED.test(kind) || namespace === 'default' || namespace === '';
  const isNearby: Relation = (sources) => isAnywhere || sources.mentions(namespace);
  const labels = textsIn(valueAt(value, 'spec.template.metadata.labels'));
  const selector = valueAt(value, 'spec.selector') ?? valueAt(value, 'spec.podSelector');
  const selected = textsIn(valueAt(selector, 'matchLabels') ?? selector);
  const references = followsReferences ? [...new Set(referencesIn(value, '', ''))] : [];
  const isConnected: Relation = (sources) =>
    [name, ...labels, ...references].some((word) => sources.mentions(word)) ||
    (labels.length > 0 && sources.matches(OPEN_SELECTOR)) ||
    (selector !== undefined && selected.every((word) => sources.mentions(word))) ||
    kind === 'NetworkPolicy';
  return [
    (sources) => isNearby(sources) && isConnected(sources),
    (sources) => sources.declares(namespace, 'Namespace') || references.some((word) => sources.declares(word)),
  ];
}
