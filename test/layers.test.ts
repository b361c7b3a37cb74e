/** What each folder may import and may not do, as CONTRIBUTING explains: a regular expression is enough, because imports are never computed here. */
import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join, posix, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';

const root = fileURLToPath(new URL('..', import.meta.url));

/** Folder (or file at the top of `src/`) -> what of ours it may import besides itself. */
const MAY: Record<string, readonly string[]> = {
  generated: ['platforms', 'addons', 'balancers'],
  model: ['kubernetes'],
  kubernetes: ['model'],
  source: ['model/place'],
  addons: ['model', 'source', 'read', 'runbooks'],
  platforms: ['model', 'source', 'read', 'runbooks', 'gitops', 'procedure', 'addons'],
  balancers: ['model', 'source', 'read', 'simulate'],
  gitops: ['addons/autoscaler', 'model', 'source', 'read', 'judge', 'compare', 'report/text/phrases'],
  read: ['runbooks', 'balancers', 'addons', 'model', 'source'],
  runbooks: ['gitops', 'read', 'addons', 'model', 'source'],
  procedure: ['model'],
  simulate: ['balancers', 'procedure', 'addons', 'model'],
  judge: ['gitops', 'addons', 'model', 'source'],
  repair: ['procedure', 'model', 'source', 'simulate', 'check.ts'],
  report: ['procedure', 'model', 'source'],
  browser: ['report/chart/ticks', 'report/text/phrases'],
  compare: ['model', 'source', 'report'],
  review: ['procedure', 'model', 'source', 'report', 'check.ts', 'repair'],
  gate: ['addons', 'collect', 'model', 'source', 'read', 'judge', 'simulate', 'report', 'check.ts'],
  'check.ts': ['read', 'simulate', 'judge', 'model', 'source/source'],
  'library.ts': ['project', 'compare', 'report', 'check.ts', 'read', 'judge', 'model', 'source'],
  project: [
    'gate',
    'procedure',
    'collect',
    'model',
    'source',
    'read',
    'runbooks',
    'gitops',
    'balancers',
    'simulate',
    'judge',
    'repair',
    'report',
    'compare',
    'review',
    'check.ts',
  ],
  collect: ['balancers', 'addons', 'model', 'read', 'source'],
  cli: [
    'runbooks',
    'gitops',
    'balancers',
    'gate',
    'collect',
    'project',
    'model',
    'source',
    'read',
    'simulate',
    'judge',
    'repair',
    'report',
    'compare',
    'review',
    'check.ts',
  ],
};

/** Scripts that make files and are no part of the program: nothing may import them. */
const SCRIPTS = /^tooling\//;

/** A package -> the only places that may import it. */
const ONLY: readonly (readonly [RegExp, RegExp])[] = [
  [/^js-yaml(\/|$)/, /^source\//],
  [/^ajv(-formats)?(\/|$)/, /^read\/schema\//],
  [/^@marcbachmann\/cel-js$/, /^judge\/cel\/expression\.ts$/],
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

/** Imports of a file that the tables above do not allow. */
export function strays(file: string, text: string): string[] {
  const layer = file.split('/')[0]!;
  const specifiers = [...text.matchAll(/(?<![-'\w])(?:from|import)\s*\(?\s*(['"])([^'"\n]+)\1/g)].map((match) => match[2]!);
  return specifiers.filter((to) => {
    if (!to.startsWith('.')) return ONLY.some(([name, where]) => name.test(to) && !where.test(file)) || isUnknown(to);
    const target = posix.join(dirname(file), to).replace(/\.js$/, '');
    if (SCRIPTS.test(`${target}.ts`)) return true;
    const into = target.includes('/') ? target.split('/')[0]! : `${target}.ts`;
    if (into === layer || into === 'generated') return false;
    if ((into === 'kubernetes' || into === 'platforms') && layer !== 'model' && MAY[layer]?.includes('model')) return false;
    return !(MAY[layer] ?? []).some((allowed) => allowed === into || allowed === target);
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
  assert.equal(strays('judge/rule/rule.ts', `import { Environment } from '@marcbachmann/cel-js'`), ['@marcbachmann/cel-js']);
  assert.equal(strays('cli/x.ts', `import { build } from '../tooling/build.js'`), ['../tooling/build.js']);
  assert.equal(strays('read/x.ts', `import _ from 'lodash'`), ['lodash']);
  assert.equal(strays('read/x.ts', `import type { Place } from '../model/place.js'\nimport './y.js'`), []);
  assert.equal(words('read/x.ts', `const now = Date.now(); // console`), ['Date.now']);
  assert.equal(words('read/x.ts', `const x = { say: 'new Date() and console.log', at: new Date(text) };`), []);
  assert.equal(words('cli/x.ts', 'console.log(process.argv)'), []);
});

layers.run();
