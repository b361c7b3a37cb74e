/** What each folder may import and may not do, as CONTRIBUTING explains: a regular expression is enough, because imports are never computed here. */
import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join, posix, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { register, registered } from '../../src/model/registry.js';

const root = fileURLToPath(new URL('../..', import.meta.url));

/**
 * From the bottom up, for `src/` and for the folders whose parts are ordered too. A part imports only from the floors that precede its own.
 * `.` stands for all parts of a folder that are not named.
 */
const FLOORS = {
  '': [
    'generated',
    'model',
    'source',
    'kubernetes',
    'input',
    'engine',
    'advice',
    'report',
    'review gitops',
    'check.ts',
    'maintenance',
    'plugins',
    'project',
    'cli library.ts',
  ],
  kubernetes: ['.', 'procedure'],
  input: ['read', 'runbooks collect', 'load'],
  engine: ['checker', 'decision simulate', 'judge', 'policy'],
  advice: ['repair', '.'],
  report: ['.', 'compare browser'],
  maintenance: ['.', 'preparation gate upgrade', 'drainable waves', 'fix'],
  plugins: ['platforms addons balancers', 'registry'],
};

/** The name under which a part of a folder is listed, and its floor. */
function placeOf(folder: string, part: string) {
  const floors = (FLOORS[folder] ?? ['.']).map((floor) => floor.split(' '));
  const name = floors.flat().includes(part) ? part : '.';
  return { name, floor: floors.findIndex((floor) => floor.includes(name)) };
}

function mayImport(file: string, target: string): boolean {
  const [from, to] = [file.split('/'), target.split('/')];
  const [own, other] = [from, to].map(([top, part]) => (from[0] === to[0] ? placeOf(top, part) : placeOf('', top)));
  return other.floor >= 0 && (own.name === other.name || other.floor < own.floor);
}

/** Scripts that make files and are no part of the program: nothing may import them. */
const SCRIPTS = /^tooling\//;

/** A package -> the only places that may import it. */
const ONLY: readonly (readonly [RegExp, RegExp])[] = [
  [/^js-yaml(\/|$)/, /^source\//],
  [/^ajv(-formats)?(\/|$)/, /^input\/read\/schema\/|^gitops\/validation\/constraints\.ts$/],
  [/^re2js$/, /^gitops\/validation\/constraints\.ts$|^kubernetes\/balancers\/linear-search\.ts$/],
  [/^@marcbachmann\/cel-js$/, /^engine\/judge\/cel\/expression\.ts$|^gitops\/validation\/rules\.ts$/],
  [/^(react|ink)(\/|$)/, /^review\//],
  [/^vscode-languageserver/, /^cli\/(lsp\/|commands\/lsp\.ts$)/],
  [/^diff$/, /^(advice\/repair|report|project\/system\/encoding)\//],
  [/^@huggingface\/jinja$/, /ansible\/jinja\/parse/],
  [/^unbash$/, /^source\/shell/],
  [/^immutable-json-patch$/, /objects\/changes\.ts$/],
  [/^micromark/, /markdown\/micromark/],
  [/^(@e965\/xlsx|fflate)$/, /tables\/workbook\//],
  [/^ignore$/, /(git|source)-ignore\.ts$/],
  [/^@exodus\/bytes\//, /^project\/system\/encoding\//],
  [/^ipaddr\.js$/, /(ip-range|join\/addresses)\.ts$/],
  [/^string-width$/, /^report\//],
  [/^sarif$/, /^report\/formats\/sarif/],
  [/^d3-\w+$/, /^report\/browser\//],
  [/^premortem:/, /^(cli\/|project\/|library\.ts$)/],
  [/^node:(path|crypto)$/, /^(cli|project|gitops)\//],
  [/^@noble\/hashes\//, /^model\/digest/],
  [/^node:(?!path$|crypto$)/, /^(cli|project)\//],
];

/** What nothing below `cli/` may touch, so that the same input gives the same bytes and no text escapes the reporters. */
const FORBIDDEN: readonly (readonly [RegExp, string])[] = [
  [/\bDate\.now\b/, 'Date.now'],
  [/\bnew Date\(\s*\)|(?<!new )\bDate\(\s*\)/, 'new Date()'],
  [/\bTemporal\.Now\b/, 'Temporal.Now'],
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
  [...text.matchAll(/(?<![-.'\w])(?:from|import)\s*\(?\s*(['"])([^'"\n]+)\1/g)].map((match) => match[2]!);

/** Imports of a file that the tables above do not allow. */
export function strays(file: string, text: string): string[] {
  return specifiersIn(text).filter((to) => {
    if (!to.startsWith('.')) return ONLY.some(([name, where]) => name.test(to) && !where.test(file)) || isUnknown(to);
    return !mayImport(file, posix.join(dirname(file), to).replace(/\.js$/, '.ts'));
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
  for (const folder of ['model', 'source', 'input', 'engine', 'report', 'maintenance', 'cli']) {
    assert.ok(
      sources.some((file) => file.startsWith(`${folder}/`)),
      folder,
    );
  }
});

layers('every folder is in the table, and src/ has at most 15', () => {
  const isListed = ([top, part]) => placeOf('', top).floor >= 0 && placeOf(top, part).floor >= 0;
  assert.equal(
    sources.filter((file) => !isListed(file.split('/'))),
    [],
  );
  assert.ok(readdirSync(join(root, 'src'), { withFileTypes: true }).filter((entry) => entry.isDirectory()).length <= 15);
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
  const subject = /^plugins\/(?:platforms|addons|balancers)\//;
  assert.equal(
    importersOf(subject).filter((file) => !subject.test(file)),
    ['plugins/registry/parts.ts', 'plugins/registry/traits.ts'],
  );
});

layers('every entry point imports the registry, and nothing else does', () => {
  const commands = readFileSync(join(root, 'src/cli/commands.ts'), 'utf8').match(/commands\/\w+(?=\.js'\))/g);
  const others = sources.filter((file) =>
    /^(?:library|cli\/run)\.ts$|^project\/.*(?:-worker|render-chart|editor\/checker)\.ts$|^plugins\/registry\/all/.test(file),
  );
  assert.equal(importersOf(/^plugins\/registry\//), [...commands.map((name) => `cli/${name}.ts`), ...others].sort());
});

layers('every module below the registry loads before any subject is registered', async () => {
  const core = sources.filter(
    (file) => mayImport('plugins/registry/all.ts', file) && !/^(?:report\/browser|plugins\/registry)\/|\.d\./.test(file),
  );
  const contents = core.map((file, index) => `export * as module${index} from './src/${file}';`).join('\n');
  const options = { bundle: true, packages: 'external', format: 'esm', write: false } as const;
  const { outputFiles } = await build({ ...options, stdin: { contents, resolveDir: root } });
  const { status, stderr } = spawnSync(process.execPath, ['--input-type=module'], { cwd: root, input: outputFiles[0].text });
  assert.is(status, 0, String(stderr));
});

layers('no command masks its own output', () => {
  const textOf = (file) => readFileSync(join(root, 'src', file), 'utf8');
  assert.equal(
    importersOf(/^report\/masking\/secrets/).filter((file) => /^(?:cli|review)\//.test(file)),
    [],
  );
  assert.equal(
    sources.filter((file) => file.startsWith('cli/') && /\bmask(?:Report)?\(/.test(textOf(file))),
    [],
  );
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
  for (const [file, target] of [
    ['input/read/x.ts', '../../engine/simulate/simulate.js'],
    ['input/read/x.ts', '../load/read.js'],
    ['input/read/x.ts', '../../plugins/registry/all.js'],
    ['input/read/x.ts', 'node:fs'],
    ['input/read/x.ts', 'lodash'],
    ['engine/policy/x.ts', '../../project/config/settings.js'],
    ['engine/decision/x.ts', '../simulate/simulate.js'],
    ['engine/judge/rule/rule.ts', '@marcbachmann/cel-js'],
    ['maintenance/x.ts', './waves/waves.js'],
    ['report/text.ts', 'ink'],
    ['model/x.ts', '../source/source.js'],
    ['cli/x.ts', '../tooling/build.js'],
  ])
    for (const text of [
      `import type { A } from '${target}'`,
      `import '${target}'`,
      `await import('${target}')`,
      `export * from '${target}'`,
    ])
      assert.equal(strays(file, text), [target]);
  assert.equal(strays('input/read/x.ts', `import type { Place } from '../../model/place.js'\nimport './y.js'`), []);
  assert.equal(words('read/x.ts', `const now = Date.now(); // console`), ['Date.now']);
  assert.equal(words('read/x.ts', `const x = { say: 'new Date() and console.log', at: new Date(text) };`), []);
  assert.equal(words('cli/x.ts', 'console.log(process.argv)'), []);
});

layers.run();
