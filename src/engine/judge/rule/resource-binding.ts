import { token } from '../../../model/place.js';
import { isSecretKind } from '../../../model/resource.js';
import { isRecord, type Json, pathKeys } from '../../../model/values.js';
import { didYouMean } from '../../../source/nearest.js';
import type { FieldType } from '../relation.js';
import { typedValue } from './resource-relation.js';

/** A message, and a JSON Pointer below the binding. */
type BindingError = readonly [message: string, pointer: string];

const TYPES: readonly FieldType[] = ['string', 'int', 'double', 'bool', 'list<string>'];
const PATH = /^[\w-]+(?:\.[\w-]+|\[[\w./-]+\])*$/;

const matches = (value: unknown, pattern: RegExp): value is string => typeof value === 'string' && pattern.test(value);

function* unknownKeys(mapping: Json, known: readonly string[], pointer: string): Generator<BindingError> {
  for (const key of Object.keys(mapping))
    if (!known.includes(key)) yield [`unknown field "${key}"${didYouMean(key, known)}`, `${pointer}/${token(key)}`];
}

function hasType(value: unknown, type: FieldType): boolean {
  if (type === 'list<string>') return Array.isArray(value) && value.every((item) => typeof item === 'string');
  return typedValue({ value }, { path: 'value', type }) === value;
}

function* fieldErrors(name: string, field: unknown): Generator<BindingError> {
  const pointer = `/fields/${token(name)}`;
  if (!/^[a-z][A-Za-z0-9]*$/.test(name))
    yield [`invalid name "${name}": use letters and digits, and start with a lowercase letter`, pointer];
  if (!isRecord(field)) return yield ['a field must be a mapping, such as { path: spec.instances, type: int }', pointer];
  yield* unknownKeys(field, ['path', 'type', 'default'], pointer);
  if (!matches(field.path, PATH) || pathKeys(field.path).some((key) => /^\d+$/.test(key) || key in Object.prototype))
    yield ['"path" must be keys without list indexes, such as spec.instances or metadata.labels[example.com/tier]', `${pointer}/path`];
  const type = TYPES.find((candidate) => candidate === (field.type ?? 'string'));
  if (!type) yield [`"type" must be one of ${TYPES.join(', ')}`, `${pointer}/type`];
  else if (field.default !== undefined && !hasType(field.default, type)) yield [`"default" must be of type ${type}`, `${pointer}/default`];
}

/** Everything that keeps a mapping from being a `ResourceBinding`. */
export function* resourceBindingErrors(binding: Json): Generator<BindingError> {
  const { group, kind, fields = {}, optional = false } = binding;
  yield* unknownKeys(binding, ['group', 'kind', 'fields', 'optional'], '');
  if (!matches(group, /^(?!v\d+(?:\.|$))(?:[a-z0-9-]+(?:\.[a-z0-9-]+)*)?$/))
    yield ['"group" must be an API group without a version, or "" for the core group', '/group'];
  else if (!matches(kind, /^[A-Z][A-Za-z0-9]*$/)) yield ['"kind" must be a kind, such as Cluster', '/kind'];
  else if (isSecretKind({ group, kind })) yield ['rules cannot bind Secrets', '/kind'];
  if (typeof optional !== 'boolean') yield ['"optional" must be true or false', '/optional'];
  if (!isRecord(fields)) return yield ['"fields" must map names to fields', '/fields'];
  for (const [name, field] of Object.entries(fields)) yield* fieldErrors(name, field);
}
