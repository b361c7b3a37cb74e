/**
 * Schemas for objects of Argo CD and Flux whose definitions the repository lacks. The installed release is unknown, and releases add fields
 * and allowed values. So only the types of known fields are checked, which an API version keeps.
 */
import { lookUp } from '../../model/values.js';
import table from './deployer-types.json' with { type: 'json' };
import { asResource, type Schema } from './schema.js';

const ANYTHING: Schema = { 'x-kubernetes-preserve-unknown-fields': true, nullable: true };
const expanded = new Map<number, Schema>();

function schemaOf(type: string | number): Schema {
  if (typeof type === 'string') return type === '' ? ANYTHING : { ...ANYTHING, type };
  return expanded.getOrInsertComputed(type, () => {
    const row = table.types[type]!;
    if (Array.isArray(row)) return { ...ANYTHING, type: 'array', items: schemaOf(row[0]) };
    const { '*': additionalProperties, ...properties } = Object.fromEntries(
      Object.entries(row).map(([name, one]) => [name, schemaOf(one)]),
    );
    return { ...ANYTHING, type: 'object', properties, additionalProperties };
  });
}

export function deployerSchema(apiVersion: string, kind: string): Schema | undefined {
  const type = lookUp(table.specs, `${apiVersion} ${kind}`);
  return type === undefined ? undefined : asResource({ ...ANYTHING, properties: { spec: schemaOf(type) } });
}
