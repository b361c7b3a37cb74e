/** What each folder may import and may not do, as CONTRIBUTING explains: a regular expression is enough, because imports are never computed here. */
import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join, posix, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';

const root = fileURLToPath(new URL('..', import.meta.url));

/** What each folder, or file at the top of `src/`, may import besides itself and `generated/`: whole folders, or single modules. */
const MAY: Record<string, string> = {
  generated: 'platforms addons balancers',
  model: '',
  source: 'model/place',
  kubernetes: 'model platforms/detect platforms/names platforms/registry platforms/rollouts balancers/registry',
  platforms: 'model kubernetes source read runbooks gitops procedure/command procedure/node-commands balancers/registry',
  addons: 'model kubernetes source read runbooks platforms/detect',
  balancers: 'model kubernetes/versions source read',
  read: 'model kubernetes source platforms addons balancers runbooks',
  runbooks: 'model kubernetes source platforms addons balancers/registry read gitops/desired/object gitops/versions/sources',
  gitops:
    'model kubernetes source platforms addons/autoscaler addons/registry read judge compare report/text/phrases runbooks/documents runbooks/runbook runbooks/terraform/outcomes runbooks/terraform/plan runbooks/terraform/values',
  collect: 'model kubernetes source addons/health addons/registry read',
  procedure: 'model kubernetes/versions platforms balancers/registry balancers/vendor',
  simulate: 'model kubernetes platforms addons balancers procedure',
  judge:
    'model decision/pod-harms kubernetes source platforms addons balancers/registry gitops/relations/cluster gitops/relations/relations',
  decision: 'model kubernetes',
  recheck: 'model decision simulate',
  'check.ts': 'model source/source read simulate judge recheck',
  report: 'model decision kubernetes source platforms/components platforms/names balancers/registry procedure',
  browser: 'report/chart/ticks report/text/phrases',
  compare: 'model source/source report',
  repair: 'model source balancers/registry balancers/vendor procedure simulate',
  review: 'model decision kubernetes source report repair',
  gate: 'model source/secrets/find kubernetes platforms/detect platforms/rollouts addons read collect simulate judge check.ts report',
  maintenance:
    'model kubernetes addons/registry platforms/detect platforms/rollouts read runbooks/commands/resolve/resolve simulate decision repair/write',
  patches: `model kubernetes decision read addons/registry addons/unknown-operators gitops/desired/scheduler gitops/validation/formats repair
    source/yaml/write`,
  project: `model source platforms/detect platforms/names balancers/detect balancers/registry read runbooks gitops collect procedure simulate judge check.ts
    decision report compare repair review gate maintenance patches kubernetes`,
  'library.ts': 'model source read judge check.ts compare project',
  cli: 'model kubernetes source read runbooks collect simulate judge decision check.ts report compare review gate project',
};
const permissionsOf = (layer: string): string[] => MAY[layer]?.match(/\S+/g) ?? [];

/** Scripts that make files and are no part of the program: nothing may import them. */
const SCRIPTS = /^tooling\//;

/** A package -> the only places that may import it. */
const ONLY: readonly (readonly [RegExp, RegExp])[] = [
  [/^js-yaml(\/|$)/, /^source\//],
  [/^ajv(-formats)?(\/|$)/, /^read\/schema\/|^gitops\/validation\/constraints\.ts$/],
  [/^re2js$/, /^gitops\/validation\/constraints\.ts$/],
  [/^@marcbachmann\/cel-js$/, /^judge\/cel\/expression\.ts$|^gitops\/validation\/rules\.ts$/],
  [/^(react|ink)(\/|$)/, /^review\//],
  [/^diff$/, /^(repair|report|compare)\//],
  [/^@huggingface\/jinja$/, /ansible\/jinja\/parse/],
  [/^unbash$/, /^source\/shell/],
  [/^micromark/, /markdown\/micromark/],
  [/^(@e965\/xlsx|fflate)$/, /tables\/workbook\//],
  [/^ignore$/, /(git|source)-ignore\.ts$/],
  [/^string-width$/, /^report\//],
  [/^sarif$/, /^report\/formats\/sarif/],
  [/^d3-\w+$/, /^browser\//],
  [/^premortem:/, /^(cli\/|project\/|library\.ts$)/],
  [/^node:(path|crypto)$/, /^(cli|project|gitops)\//],
  [/^node:(?!path$|crypto$)/, /^(cli|project)\//],
];

/** What nothing below `cli/` may touch, so that the same input gives the same bytes and no text escapes the reporters. */
const FORBIDDEN: readonly (readonly [RegExp, string])[] = [
  [/\bDate\.now\b/, 'Date.now'],
  [/\bnew Date\(\s*\)|(?<!new )\bDate\(\s*\)/, 'new Date()'],
  [/\bMath\.random\b/, 'Math.random'],
  [/(?<![.\w])console\s*[.[]/, 'console'],
  [/(?<![.\w])process\.[a-z]/, 'process'],
  [/\bglobalThis\b/, 'globalThis'],
  [/(?<![.\w])performance\.[a-z]/, 'performance'],
  [/(?<![.\w])(setTimeout|setInterval|setImmediate|queueMicrotask)\(/, 'timers'],
];

function list(folder: string, pattern: RegExp): string[] {
  const names = readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' });
  return names
    .map((name) => name.split(sep).join('/'))
    .filter((name) => pattern.test(name))
    .sort();
}

const specifiersIn = (text: string): string[] =>
  [...text.matchAll(/(?<![-'\w])(?:from|import)\s*\(?\s*(['"])([^'"\n]+)\1/g)].map((match) => match[2]!);

/** The names under which `MAY` can allow a relative import. */
function namesOf(file: string, to: string): [folder: string, module: string] {
  const target = posix.join(dirname(file), to).replace(/\.js$/, '');
  return [target.includes('/') ? target.split('/')[0]! : `${target}.ts`, target];
}

/** Imports of a file that the tables above do not allow. */
export function strays(file: string, text: string): string[] {
  const layer = file.split('/')[0]!;
  return specifiersIn(text).filter((to) => {
    if (!to.startsWith('.')) return ONLY.some(([name, where]) => name.test(to) && !where.test(file)) || isUnknown(to);
    const names = namesOf(file, to);
    return ![layer, 'generated', ...permissionsOf(layer)].some((allowed) => names.includes(allowed));
  });
}

const isUnknown = (name: string) => !ONLY.some(([known]) => known.test(name));

/** Words in the code of a file (comments and quoted text left out) that its layer may not use. */
export function words(file: string, text: string): string[] {
  if (file.startsWith('cli/') || file.startsWith('project/')) return [];
  const code = text
    .replace(/'(?:[^'\\\n]|\\.)*'|"(?:[^"\\\n]|\\.)*"/g, "''")
    .replace(/\/\*[\s\S]*?\*\//g, '')
    .replace(/(^|[^:\\])\/\/.*$/gm, '$1');
  return FORBIDDEN.filter(([pattern]) => pattern.test(code)).map(([, name]) => name);
}

const layers = suite('layers');
const sources = list('src', /\.tsx?$/).filter((file) => !SCRIPTS.test(file));
const tests = list('test', /\.test\.tsx?$/);

layers('looks at the whole tree', () => {
  assert.ok(sources.length > 50, `${sources.length} source files`);
  assert.ok(tests.length > 10, `${tests.length} test files`);
  for (const folder of ['model', 'source', 'read', 'simulate', 'judge', 'report', 'compare', 'cli']) {
    assert.ok(
      sources.some((file) => file.startsWith(`${folder}/`)),
      folder,
    );
  }
});

layers('every folder is in the table', () => {
  const known = new Set(Object.keys(MAY));
  assert.equal(
    [...new Set(sources.map((file) => file.split('/')[0]!))].filter((layer) => !known.has(layer)),
    [],
  );
});

layers('imports only what its layer may', () => {
  const found = sources.flatMap((file) => strays(file, readFileSync(join(root, 'src', file), 'utf8')).map((to) => `${file} -> ${to}`));
  assert.equal(found, []);
});

layers('every permission is needed', () => {
  const used = new Set(
    sources.flatMap((file) =>
      specifiersIn(readFileSync(join(root, 'src', file), 'utf8'))
        .filter((to) => to.startsWith('.'))
        .flatMap((to) => namesOf(file, to).map((name) => `${file.split('/')[0]} -> ${name}`)),
    ),
  );
  const permissions = Object.keys(MAY).flatMap((layer) => permissionsOf(layer).map((name) => `${layer} -> ${name}`));
  assert.equal(
    permissions.filter((permission) => !used.has(permission)),
    [],
  );
});

layers('no clock, chance, console or process below cli/', () => {
  const found = sources.flatMap((file) => words(file, readFileSync(join(root, 'src', file), 'utf8')).map((word) => `${file}: ${word}`));
  assert.equal(found, []);
});

layers('every test file runs its suites and none keeps others from running', () => {
  for (const file of tests) {
    const text = readFileSync(join(root, 'test', file), 'utf8');
    assert.match(text, /\.run\(\);\s*$/, `${file} does not end with .run()`);
    assert.not.match(text, /^\w+\.only\(/m, `${file} has an .only()`);
  }
});

layers('catches what it should', () => {
  assert.equal(strays('judge/x.ts', `import { a } from '../simulate/simulate.js'`), ['../simulate/simulate.js']);
  assert.equal(strays('report/text.ts', `import { Box } from 'ink'`), ['ink']);
  assert.equal(strays('read/x.ts', `const fs = await import('node:fs')`), ['node:fs']);
  assert.equal(strays('model/x.ts', `export * from '../source/source.js'`), ['../source/source.js']);
  assert.equal(strays('model/x.ts', `import type { A } from '../kubernetes/selector.js'`), ['../kubernetes/selector.js']);
  assert.equal(strays('judge/rule/rule.ts', `import { Environment } from '@marcbachmann/cel-js'`), ['@marcbachmann/cel-js']);
  assert.equal(strays('cli/x.ts', `import { build } from '../tooling/build.js'`), ['../tooling/build.js']);
  assert.equal(strays('read/x.ts', `import _ from 'lodash'`), ['lodash']);
  assert.equal(strays('read/x.ts', `import type { Place } from '../model/place.js'\nimport './y.js'`), []);
  assert.equal(words('read/x.ts', `const now = Date.now(); // console`), ['Date.now']);
  assert.equal(words('read/x.ts', `const x = { say: 'new Date() and console.log', at: new Date(text) };`), []);
  assert.equal(words('cli/x.ts', 'console.log(process.argv)'), []);
});

layers.run();
