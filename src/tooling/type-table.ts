/** The table of field types in `deployer-types.json`, in which equal types share a row. */
import type table from '../gitops/validation/deployer-types.json';
import { isRecord, listAt, recordOf, stringOf, textAt, valueAt } from '../model/values.js';

type TypeTable = typeof table;
type Row<T> = [T] | Readonly<Record<string, T>>;

/** A type that contains the types of its items or fields, instead of their indexes. */
type NestedType = string | { readonly row: Row<NestedType> };

const mapRow = <A, B>(row: Row<A>, convert: (type: A) => B): Row<B> =>
  Array.isArray(row) ? [convert(row[0])] : Object.fromEntries(Object.entries(row).map(([name, type]) => [name, convert(type)]));

/** Adds or replaces the API versions of these CustomResourceDefinitions. The others stay, because clusters still use earlier releases. */
export function withDefinitions({ specs, types }: TypeTable, definitions: readonly unknown[]): TypeTable {
  const expand = (type: string | number): NestedType => (typeof type === 'string' ? type : { row: mapRow(types[type]!, expand) });
  const known = Object.entries(specs).map(([kind, type]) => [kind, expand(type)] as const);
  return tableOf(new Map([...known, ...definitions.flatMap(specsOf)]));
}

const specsOf = (definition: unknown): [string, NestedType][] =>
  listAt(definition, 'spec.versions').map((version) => [
    `${textAt(definition, 'spec.group')}/${textAt(version, 'name')} ${textAt(definition, 'spec.names.kind')}`,
    typeOf(valueAt(version, 'schema.openAPIV3Schema.properties.spec')),
  ]);

function typeOf(schema: unknown): NestedType {
  const { type, items, properties, additionalProperties } = recordOf(schema);
  if (type === 'array') return { row: [typeOf(items)] };
  if (type !== 'object') return stringOf(type);
  return { row: mapRow(isRecord(additionalProperties) ? { '*': additionalProperties } : recordOf(properties), typeOf) };
}

function tableOf(specs: ReadonlyMap<string, NestedType>): TypeTable {
  const types: Row<string | number>[] = [];
  const indexes = new Map<string, number>();
  function store(type: NestedType): string | number {
    if (typeof type === 'string') return type;
    const row = mapRow(type.row, store);
    return indexes.getOrInsertComputed(JSON.stringify(row), () => types.push(row) - 1);
  }
  const kinds = [...specs.keys()].sort();
  return { specs: Object.fromEntries(kinds.map((kind) => [kind, store(specs.get(kind)!)])), types };
}
