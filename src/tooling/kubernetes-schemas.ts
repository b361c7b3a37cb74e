/**
 * Writes `src/gitops/validation/kubernetes-schemas.json` from the OpenAPI v3 documents of the API server that kubectl is configured for.
 * It keeps the stable versions of the built-in kinds, without descriptions and without `status`, which an apply ignores.
 */
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { isRecord, type Json, listAt, pick, recordAt, recordOf, textAt } from '../model/values.js';
import { root } from './paths.js';

const STABLE = /^(?:api|apis\/(?:\w+|[\w.]+\.k8s\.io))\/v\d+$/;
const ANYTHING = { 'x-kubernetes-preserve-unknown-fields': true };
/** Types that have their own JSON decoding. */
const SPECIAL: Readonly<Record<string, Json>> = {
  'api.resource.Quantity': { format: 'quantity' },
  'util.intstr.IntOrString': { 'x-kubernetes-int-or-string': true, format: 'int32' },
};

const get = (path: string): Json => JSON.parse(execFileSync('kubectl', ['get', '--raw', path], { encoding: 'utf8', maxBuffer: Infinity }));
const nameOf = (id: string): string => id.split('.').slice(-3).join('.').replace('core.v1.', '').replace('.v1.', '.');

const paths = Object.keys(recordAt(get('/openapi/v3'), 'paths')).filter((path) => STABLE.test(path));
const documents = paths.map((path) => get(`/openapi/v3/${path}`));
const upstream = new Map(documents.flatMap((document) => Object.entries(recordAt(document, 'components.schemas'))));
const definitions = new Map<string, Json>();

function reference(id: string): Json {
  const [name, schema] = [nameOf(id), recordOf(upstream.get(id))];
  if (!schema.properties) return SPECIAL[name] ?? (schema.type === 'string' ? compact(schema) : ANYTHING);
  if (!definitions.has(name)) {
    // A definition may refer to itself.
    definitions.set(name, {});
    definitions.set(name, compact(schema));
  }
  return { $ref: name };
}

function compact(schema: Json): Json {
  const target = textAt(listAt(schema, 'allOf')[0] ?? schema, '$ref');
  if (target !== undefined) return reference(target.slice(target.lastIndexOf('/') + 1));
  const { properties, items, additionalProperties } = schema;
  const field = (name: string, one: unknown): Json =>
    name === 'status' && schema['x-kubernetes-group-version-kind'] ? ANYTHING : compact(recordOf(one));
  return {
    ...pick(schema, ['type', 'format', 'enum', 'required', 'x-kubernetes-list-map-keys']),
    ...(schema['x-kubernetes-list-type'] === 'set' && { 'x-kubernetes-list-type': 'set' }),
    ...(typeof schema.default === 'string' && schema.default !== '' && { default: schema.default }),
    ...(isRecord(properties) && {
      properties: Object.fromEntries(Object.entries(properties).map(([name, one]) => [name, field(name, one)])),
    }),
    ...(isRecord(items) && { items: compact(items) }),
    ...(isRecord(additionalProperties) && { additionalProperties: compact(additionalProperties) }),
  };
}

const kinds = documents
  .flatMap((document) => Object.entries(recordAt(document, 'paths')))
  .filter(([path, operations]) => path.endsWith('/{name}') && recordOf(operations).patch)
  .map(([path, operations]): [string, Json] => {
    const { group, version, kind } = recordAt(operations, 'patch.x-kubernetes-group-version-kind') as Record<string, string>;
    const id = textAt(operations, 'put.requestBody.content[*/*].schema.$ref')!.split('/').at(-1)!;
    return [`${group ? `${group}/` : ''}${version} ${kind}`, { ...reference(id), namespaced: path.includes('{namespace}') }];
  });

const rows = (entries: readonly (readonly [string, Json])[]): string =>
  entries
    .toSorted(([a], [b]) => (a < b ? -1 : 1))
    .map(([name, value]) => `${JSON.stringify(name)}:${JSON.stringify(value)}`)
    .join(',\n');
const { major, minor } = get('/version') as Record<string, string>;
writeFileSync(
  join(root, 'src/gitops/validation/kubernetes-schemas.json'),
  `{"version":"${major}.${minor}",\n"kinds":{\n${rows(kinds)}\n},\n"definitions":{\n${rows([...definitions])}\n}}\n`,
);
