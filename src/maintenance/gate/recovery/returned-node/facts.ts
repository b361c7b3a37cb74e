/** The annotations and status of an object as a flat mapping, so that objects of any kind can be compared. */
import { OWN_ANNOTATIONS } from '../../../../input/collect/node-details.js';
import { isConditionsKey } from '../../../../input/collect/plain-values.js';
import { memoize } from '../../../../model/memoize.js';
import { isRecord, type Json, jsonOrUndefined, recordAt, recordOf, recordsOf, stringOf } from '../../../../model/values.js';

export interface Fact {
  /** An `item` is a named item of a list, or an entry with conditions of its own, such as a disk. */
  readonly form: 'value' | 'item' | 'condition';
  /** Such as `status.runtimeHandlers[runsc]`. That of a condition is the path of what it is about, and its type. */
  readonly path: string;
  /** The last key of the path, or the type of a condition. */
  readonly key: string;
  /** A scalar or a list of scalars as text, or the status of a condition. Empty for an item. */
  readonly value: string;
  /** The path of the closest item around it. */
  readonly item: string | undefined;
  readonly condition?: Json;
}

/** By path. */
export type Facts = ReadonlyMap<string, Fact>;

/** How the path of an annotation starts. */
export const ANNOTATION = 'the annotation ';

/** An annotation may hold JSON. */
const decoded = (value: unknown): unknown => (typeof value === 'string' && /^[[{]/.test(value) && jsonOrUndefined(value)) || value;

function flatten(encoded: unknown, path: string, key: string, item: string | undefined): Fact[] {
  const value = decoded(encoded);
  if (value === undefined || value === null) return [];
  if (isRecord(value))
    return Object.keys(value).some(isConditionsKey) ? flattenItem(value, path, key, item) : flattenFields(value, path, item);
  if (!Array.isArray(value) || !value.some(isRecord)) return [{ form: 'value', path, key, value: String(value), item }];
  return recordsOf(value).flatMap((one, index) =>
    typeof one.name === 'string'
      ? flattenItem(one, `${path}[${one.name}]`, key, item)
      : flattenFields(one, `${path}[${stringOf(one.type) || index}]`, item),
  );
}

const flattenItem = (fields: Json, path: string, key: string, item: string | undefined): Fact[] => [
  { form: 'item', path, key, value: '', item },
  ...flattenFields(fields, path, path),
];

const flattenFields = (fields: Json, path: string, item: string | undefined): Fact[] =>
  Object.entries(fields).flatMap(([key, value]) => {
    if (!isConditionsKey(key) || typeof value !== 'object') return flatten(value, `${path}.${key}`, key, item);
    return recordsOf(Object.values(value ?? {})).map((condition): Fact => {
      const type = stringOf(condition.type);
      return { form: 'condition', path: `${path} ${type}`, key: type, value: stringOf(condition.status), item, condition };
    });
  });

/** Other checks judge these fields of every status, and those of a node. */
const JUDGED = ['conditions', 'phase', 'observedGeneration'];
const JUDGED_OF_NODE = [...JUDGED, 'addresses', 'allocatable', 'capacity', 'nodeInfo', 'images', 'volumesInUse', 'volumesAttached'];

/** The facts of an object that no other check judges. Only a node's annotations count. */
export const factsOf = memoize((content: Json): Facts => {
  const isNode = content.kind === 'Node' && content.apiVersion === 'v1';
  const annotations = Object.entries(isNode ? recordAt(content, 'metadata.annotations') : {})
    .filter(([key]) => !key.startsWith(OWN_ANNOTATIONS))
    .flatMap(([key, value]) => flatten(value, ANNOTATION + key, key, undefined));
  const status = Object.entries(recordOf(content.status)).filter(([key]) => !(isNode ? JUDGED_OF_NODE : JUDGED).includes(key));
  return new Map([...annotations, ...flattenFields(Object.fromEntries(status), 'status', undefined)].map((fact) => [fact.path, fact]));
});
