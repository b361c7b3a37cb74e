/** The `premortem:` modules: the checked rules, their examples, the host script, and the script and style of the HTML report. */
import { readFileSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import type { Plugin } from 'esbuild';
import '../plugins/registry/all.js';
import { prepare } from '../engine/judge/rule/prepare.js';
import { hostScript } from './host-script.js';
import { page } from './page.js';
import { filesBelow, root } from './paths.js';

const folder = join(root, 'rules');
const names = filesBelow(folder)
  .filter((file) => file.endsWith('.yaml'))
  .map((file) => relative(folder, file).replaceAll(sep, '/'))
  .sort();
const isRule = (name: string): boolean => name.endsWith('/rule.yaml');
const textOf = (name: string): string => readFileSync(join(folder, name), 'utf8');

/** Rules are parsed and type-checked here instead of at every start. An invalid rule fails the build. */
function preparedRules(): unknown {
  const { prepared, problems } = prepare(
    names.filter(isRule).map((name) => ({ id: name.replace(/\/rule\.yaml$/, ''), file: `rules/${name}`, text: textOf(name) })),
  );
  for (const { location, message } of problems) console.error(`${location.file}:${location.line}:${location.column}: ${message}`);
  if (problems.length > 0) process.exit(1);
  return prepared;
}

const MODULES: Readonly<Record<string, unknown>> = {
  'premortem:rules': preparedRules(),
  'premortem:examples': Object.fromEntries(names.filter((name) => !isRule(name)).map((name) => [name, textOf(name)])),
  'premortem:host-script': hostScript(),
  'premortem:page': await page(),
};

export const embedded: Plugin = {
  name: 'embedded',
  setup(bundle) {
    bundle.onResolve({ filter: /^premortem:/ }, ({ path }) => (path in MODULES ? { path, namespace: 'premortem' } : undefined));
    // CommonJS, because the module may be a chunk by itself. JSON loads faster than a literal of this size.
    bundle.onLoad({ filter: /./, namespace: 'premortem' }, ({ path }) => ({
      contents: `module.exports=JSON.parse(${JSON.stringify(JSON.stringify(MODULES[path]))})`,
    }));
  },
};
