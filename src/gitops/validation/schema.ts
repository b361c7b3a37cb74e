/** The structural schemas of Kubernetes: the subset of OpenAPI v3 that its built-in kinds and custom resources are described in. */
import { fieldOf, recordOf } from '../../model/values.js';
import table from './kubernetes-schemas.json' with { type: 'json' };

/** The schema of a custom resource comes from a pull request, so no keyword is known to have its proper type. */
export type Schema = Readonly<Record<string, unknown>>;

export const SCHEMA_VERSION: string = table.version;
export const BUILT_IN_KINDS: typeof table.kinds = table.kinds;

/** Follows a reference to a built-in definition. */
export const resolve = (schema: Schema): Schema =>
  typeof schema.$ref === 'string' ? recordOf(fieldOf(table.definitions, schema.$ref)) : schema;

const STRING = { type: 'string' };
/** The fields that every object has, whatever its schema says. */
const IDENTITY = { apiVersion: STRING, kind: STRING, metadata: { $ref: 'meta.ObjectMeta' } };

export const asResource = (schema: Schema): Schema => ({ ...schema, properties: { ...recordOf(schema.properties), ...IDENTITY } });

export const propertiesOf = (schema: Schema): Schema =>
  recordOf((schema['x-kubernetes-embedded-resource'] === true ? asResource(schema) : schema).properties);

/** The schema of one entry of a mapping. Undefined if it has none. */
export function entrySchema(schema: Schema, key: string): Schema | undefined {
  const found = fieldOf(propertiesOf(schema), key) ?? schema.additionalProperties;
  return found === true ? { 'x-kubernetes-preserve-unknown-fields': true } : found ? recordOf(found) : undefined;
}
