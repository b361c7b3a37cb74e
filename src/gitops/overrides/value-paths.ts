/** Reads, edits and locates single values of a release. */
import { type Place, token, tokens } from '../../model/place.js';
import { fieldOf, isEqual, isRecord, type Json, omit, recordOf, valueAtKeys } from '../../model/values.js';
import { isDocument } from '../../source/file-names.js';
import { isApiObject } from '../../input/read/desired-object.js';
import type { Release } from '../render/context.js';
import type { Tree } from '../tree.js';

export type Path = readonly string[];

/** The paths of the scalars and lists, which Helm replaces as a whole. */
export const leavesOf = (values: Json): Path[] =>
  Object.entries(values).flatMap(([key, value]) => (isRecord(value) ? leavesOf(value).map((path) => [key, ...path]) : [[key]]));

/** A copy with one value replaced, or removed if `value` is undefined. */
export function withValue(values: Json, [key, ...rest]: Path, value: unknown): Json {
  if (value === undefined && fieldOf(values, key!) === undefined) return values;
  if (rest.length > 0) return { ...values, [key!]: withValue(recordOf(values[key!]), rest, value) };
  return value === undefined ? omit(values, [key!]) : { ...values, [key!]: value };
}

/** The fields in which Flux, Argo CD and kustomize take values as a mapping. */
const VALUES_FIELD = /^values(?:Object|Inline)?$/;

function valuesWithin(value: unknown, pointer: string): { readonly values: unknown; readonly pointer: string }[] {
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, item]: [string, unknown]) =>
    VALUES_FIELD.test(key) ? [{ values: item, pointer: `${pointer}/${key}` }] : valuesWithin(item, `${pointer}/${token(key)}`),
  );
}

/** Where a value is written: in the object of the release, in a patch of it or in a values file. Undefined if it is inside a string. */
export function placeOfValue(tree: Tree, { place, inputs, patches = [], chart }: Release, path: Path, value: unknown): Place | undefined {
  const files = [...(typeof chart === 'string' ? [`${chart}/values.yaml`.replace(/^\.\//, '')] : []), ...inputs, ...patches];
  const documentsOf = (file: string) =>
    (isDocument(file) ? tree.parsed(file).documents : []).map((document, index) => ({ file, document, index }));
  const own = documentsOf(place.file).filter(({ index }) => String(index) === tokens(place.pointer)[0]);
  const candidates = [...files.filter((file) => file !== place.file).flatMap(documentsOf), ...own].flatMap(({ file, document, index }) =>
    [...(isApiObject(document) ? [] : [{ values: document, pointer: `/${index}` }]), ...valuesWithin(document, `/${index}`)]
      .map(({ values, pointer }) => ({
        found: valueAtKeys(values, path),
        place: { file, pointer: [pointer, ...path.map(token)].join('/') },
      }))
      .filter(({ found }) => found !== undefined),
  );
  return (candidates.findLast(({ found }) => isEqual(found, value)) ?? candidates.at(-1))?.place;
}
