/** The built-in rules, loaded from their folder once for all the test files of a process. */
import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { loadRules } from '../../../src/engine/judge/rule/load.js';

export const folder = fileURLToPath(new URL('../../../rules', import.meta.url));

export const catalogueTexts = readdirSync(folder, { recursive: true, encoding: 'utf8' })
  .map((name) => name.split(sep).join('/'))
  .filter((name) => name.endsWith('/rule.yaml'))
  .sort()
  .map((name) => ({ id: dirname(name), file: `rules/${name}`, text: readFileSync(join(folder, name), 'utf8') }));

export const { rules: catalogueRules, problems: catalogueProblems } = loadRules(catalogueTexts);
