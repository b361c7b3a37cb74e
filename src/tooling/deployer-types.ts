/**
 * Updates `src/gitops/validation/deployer-types.json` from files with the CustomResourceDefinitions of Argo CD and Flux. Only the names and
 * types of fields are kept. A later file replaces an API version of an earlier one. See docs/development/recipes.md.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import table from '../gitops/validation/deployer-types.json' with { type: 'json' };
import { textAt } from '../model/values.js';
import { parseYaml } from '../source/yaml/parse.js';
import { root } from './paths.js';
import { withDefinitions } from './type-table.js';
import { fail } from './fail.js';

const definitions = process.argv
  .slice(2)
  .flatMap((file) => parseYaml(file, readFileSync(file, 'utf8')).documents)
  .filter((document) => textAt(document, 'kind') === 'CustomResourceDefinition');
if (definitions.length === 0) fail('usage: npm run schemas:deployers -- DEFINITIONS...');

const updated = withDefinitions(table, definitions);
const specs = Object.entries(updated.specs).map(([kind, type]) => `"${kind}":${JSON.stringify(type)}`);
const types = updated.types.map((row) => JSON.stringify(row));
writeFileSync(
  join(root, 'src/gitops/validation/deployer-types.json'),
  `{"specs":{\n${specs.join(',\n')}\n},\n"types":[\n${types.join(',\n')}\n]}\n`,
);
