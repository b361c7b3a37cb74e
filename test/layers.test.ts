/** What each folder may import and may not do, as CONTRIBUTING explains: a regular expression is enough, because imports are never computed here. */
import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join, posix, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { register, registered } from '../src/model/registry.js';

const root = fileURLToPath(new URL('..', import.meta.url));

/** From the bottom up. A folder, or a file at the top of `src/`, imports only from the floors that precede its own. */
const FLOORS = [
  'generated',
  'model',
  'source',
  'kubernetes',
  'read decision procedure',
  'runbooks collect simulate',
  'load repair',
  'advice',
  'judge report',
  'compare browser',
  'check.ts review gitops',
  'maintenance',
  'gate',
  'platforms addons balancers',
  'registry',
  'project',
  'cli library.ts',
].map((floor) => floor.split(' '));
const floorOf = (layer: string): number => FLOORS.findIndex((floor) => floor.includes(layer));

const mayImport = (layer: string, other: string): boolean => layer === other || (floorOf(other) >= 0 && floorOf(other) < floorOf(layer));

/** Scripts that make files and are no part of the program: nothing may import them. */
const SCRIPTS = /^tooling\//;

/** A package -> the only places that may import it. */
const ONLY: readonly (readonly [RegExp, RegExp])[] = [
  [/^js-yaml(\/|$)/, /^source\//],
  [/^ajv(-formats)?(\/|$)/, /^read\/schema\/|^gitops\/validation\/constraints\.ts$/],
  [/^re2js$/, /^gitops\/validation\/constraints\.ts$|^kubernetes\/balancers\/linear-search\.ts$/],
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

/** Imports of a file that the tables above do not allow. */
export function strays(file: string, text: string): string[] {
  const layer = file.split('/')[0]!;
  return specifiersIn(text).filter((to) => {
    if (!to.startsWith('.')) return ONLY.some(([name, where]) => name.test(to) && !where.test(file)) || isUnknown(to);
    return !mayImport(layer, posix.join(dirname(file), to).replace(/\.js$/, '.ts').split('/')[0]!);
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
  const known = new Set(FLOORS.flat());
  assert.equal(
    [...new Set(sources.map((file) => file.split('/')[0]!))].filter((layer) => !known.has(layer)),
    [],
  );
});

layers('imports only what its layer may', () => {
  const found = sources.flatMap((file) => strays(file, readFileSync(join(root, 'src', file), 'utf8')).map((to) => `${file} -> ${to}`));
  assert.equal(found, []);
});

const importersOf = (target) =>
  sources.filter((file) =>
    specifiersIn(readFileSync(join(root, 'src', file), 'utf8')).some((to) => target.test(posix.join(dirname(file), to))),
  );

layers('only the registry imports the subjects', () => {
  const subject = /^(?:platforms|addons|balancers)\//;
  assert.equal(
    importersOf(subject).filter((file) => !subject.test(file)),
    ['plugins/registry/parts.ts', 'plugins/registry/traits.ts'],
  );
});

layers('every entry point imports the registry, and nothing else does', () => {
  const commands = readFileSync(join(root, 'src/cli/commands.ts'), 'utf8').match(/commands\/\w+(?=\.js'\))/g);
  const others = sources.filter((file) => /^(?:library|cli\/run)\.ts$|^project\/.*(?:-worker|render-chart)\.ts$|^registry\/all/.test(file));
  assert.equal(importersOf(/^registry\//), [...commands.map((name) => `cli/${name}.ts`), ...others].sort());
});

layers('every module below the registry loads before any subject is registered', async () => {
  const core = sources.filter((file) => floorOf(file.split('/')[0]) < floorOf('registry') && !/^browser\/|\.d\./.test(file));
  const contents = core.map((file, index) => `export * as module${index} from './src/${file}';`).join('\n');
  const options = { bundle: true, packages: 'external', format: 'esm', write: false } as const;
  const { outputFiles } = await build({ ...options, stdin: { contents, resolveDir: root } });
  const { status, stderr } = spawnSync(process.execPath, ['--input-type=module'], { cwd: root, input: outputFiles[0].text });
  assert.is(status, 0, String(stderr));
});

layers('the registry refuses to replace a list, and to read one that is missing', () => {
  assert.throws(() => register({ platforms: [] }), /platforms is already registered/);
  assert.throws(() => registered('absent'), /must import registry\/all/);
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
  assert.equal(strays('read/x.ts', `import { a } from '../simulate/simulate.js'`), ['../simulate/simulate.js']);
  assert.equal(strays('read/x.ts', `import '../registry/all.js'`), ['../registry/all.js']);
  assert.equal(strays('report/text.ts', `import { Box } from 'ink'`), ['ink']);
  assert.equal(strays('read/x.ts', `const fs = await import('node:fs')`), ['node:fs']);
  assert.equal(strays('model/x.ts', `export * from '../source/source.js'`), ['../source/source.js']);
  assert.equal(strays('model/x.ts', `import type { A } from '../kubernetes/selector.js'`), ['../kubernetes/selector.js']);
  assert.equal(strays('engine/judge/rule/rule.ts', `import { Environment } from '@marcbachmann/cel-js'`), ['@marcbachmann/cel-js']);
  assert.equal(strays('cli/x.ts', `import { build } from '../tooling/build.js'`), ['../tooling/build.js']);
  assert.equal(strays('read/x.ts', `import _ from 'lodash'`), ['lodash']);
  assert.equal(strays('read/x.ts', `import type { Place } from '../model/place.js'\nimport './y.js'`), []);
  assert.equal(words('read/x.ts', `const now = Date.now(); // console`), ['Date.now']);
  assert.equal(words('read/x.ts', `const x = { say: 'new Date() and console.log', at: new Date(text) };`), []);
  assert.equal(words('cli/x.ts', 'console.log(process.argv)'), []);
});

layers.run();
