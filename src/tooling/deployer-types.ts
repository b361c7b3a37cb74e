/**
 * Writes `src/gitops/validation/deployer-types.json` from files with the CustomResourceDefinitions of Argo CD and Flux. Only the names and
 * types of fields are kept. A later file replaces an API version of an earlier one. See docs/development/recipes.md.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { isRecord, listAt, recordOf, stringOf, textAt, valueAt } from '../model/values.js';
import { parseYaml } from '../source/yaml/parse.js';
import { root } from './paths.js';

const schemas = new Map(
  process.argv
    .slice(2)
    .flatMap((file) => parseYaml(file, readFileSync(file, 'utf8')).documents)
    .flatMap((definition) =>
      listAt(definition, 'spec.versions').map((version): [string, unknown] => [
        `${textAt(definition, 'spec.group')}/${textAt(version, 'name')} ${textAt(definition, 'spec.names.kind')}`,
        valueAt(version, 'schema.openAPIV3Schema.properties.spec'),
      ]),
    ),
);
if (schemas.size === 0) {
  console.error('usage: npm run schemas:deployers -- DEFINITIONS...');
  process.exit(2);
}

const indexes = new Map<string, number>();

function typeOf(schema: unknown): string | number {
  const { type, items, properties, additionalProperties } = recordOf(schema);
  if (type !== 'array' && type !== 'object') return stringOf(type);
  const fields = Object.entries(isRecord(additionalProperties) ? { '*': additionalProperties } : recordOf(properties));
  const row = JSON.stringify(type === 'array' ? [typeOf(items)] : Object.fromEntries(fields.map(([name, one]) => [name, typeOf(one)])));
  if (!indexes.has(row)) indexes.set(row, indexes.size);
  return indexes.get(row)!;
}

const specs = [...schemas.keys()].sort().map((kind) => `"${kind}":${JSON.stringify(typeOf(schemas.get(kind)))}`);
writeFileSync(
  join(root, 'src/gitops/validation/deployer-types.json'),
  `{"specs":{\n${specs.join(',\n')}\n},\n"types":[\n${[...indexes.keys()].join(',\n')}\n]}\n`,
);
