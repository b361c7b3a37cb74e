/** Builds the chunks of the command line. The commands and the workers share chunks, and each report format is a bundle of its own. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { parse } from 'node:path';
import { type BuildOptions, build, type Plugin, transform } from 'esbuild';
import { embedded } from './embedded.js';
import { LAZY_MODULES, lazyModules } from './lazy-modules.js';
import { dynamicImports, findSource } from './paths.js';
import { COMMON_JS_BANNER, screensAsModule, withoutDevtools } from './screens.js';

const COMMANDS = findSource('commands.ts', 'cli');
const REPORTERS = findSource('reporters.ts', 'report');
/** Worker entry points, by the chunk name that `startThread` is given. */
const WORKERS = {
  'fleet-worker': findSource('fleet-worker.ts'),
  'background-worker': findSource('background-worker.ts'),
  'editor-worker': findSource('editor-worker.ts'),
  'node-worker': findSource('node-worker.ts'),
};

/** Keeps commands, formats and large embedded data out of the chunk that imports them on demand. */
const onDemand: Plugin = {
  name: 'on-demand',
  setup(bundle) {
    const chunk = (name: string) => ({ path: `./${name}.cjs`, external: true });
    const names = [COMMANDS, REPORTERS].flatMap(dynamicImports).map((file) => parse(file).name);
    // A narrow filter matters: every match is a round trip from esbuild to this process.
    bundle.onResolve({ filter: new RegExp(`/(${names.join('|')})\\.js$`) }, ({ path, importer, kind }) => {
      if (kind !== 'dynamic-import') return undefined;
      if (importer === COMMANDS) return chunk(parse(path).name);
      return importer === REPORTERS ? chunk(`format-${parse(path).name}`) : undefined;
    });
    bundle.onResolve({ filter: /^premortem:(page|examples)$/ }, ({ path, kind }) =>
      kind === 'dynamic-import' ? chunk(path.replace('premortem:', '')) : undefined,
    );
  },
};

const LANGUAGE_SERVER = 'vscode-languageserver/node';

/** This package requires an ES module, which a shared chunk cannot do. */
const withoutLanguageServer: Plugin = {
  name: 'without-language-server',
  setup(bundle) {
    bundle.onResolve({ filter: new RegExp(`^${LANGUAGE_SERVER}$`) }, () => ({ path: './language-server.cjs', external: true }));
  },
};

/** A format or screen that is bundled on its own has its own copy of the core, so that its entry point must register the traits again. */
const withTraits: Plugin = {
  name: 'with-traits',
  setup(bundle) {
    bundle.onLoad({ filter: /report[\\/]formats[\\/]|mount\.tsx$/ }, ({ path }) => ({
      contents: `import ${JSON.stringify(findSource('traits.ts', 'plugins'))};${readFileSync(path, 'utf8')}`,
      loader: 'default',
    }));
  },
};

/** Identifiers are not shortened, so that the stack of a crash has the names of the source. */
export const COMPACT = { minifyWhitespace: true, minifySyntax: true } as const;

/** `import()` becomes `require()`, so that every chunk goes through the chunk loader. */
const COMMON_JS = { format: 'cjs', platform: 'node', target: 'node26', ...COMPACT, supported: { 'dynamic-import': false } } as const;

const byName = (files: readonly string[], prefix = ''): Record<string, string> =>
  Object.fromEntries(files.map((file) => [prefix + parse(file).name, file]));

/**
 * Escapes what esbuild leaves unescaped: regular expressions and `String.raw` templates, which must therefore be patterns too.
 * One character outside ASCII makes a chunk about four times slower to decode, and doubles its size in memory.
 */
const toAscii = (code: string): string => code.replace(/[^\0-\x7f]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`);

async function buildSelfContained(options: BuildOptions): Promise<void> {
  const { outputFiles } = await build({ ...options, ...COMMON_JS, write: false });
  for (const { path, text } of outputFiles) writeFileSync(path, path.endsWith('.cjs') ? toAscii(text) : text);
}

const CHUNK_IMPORT = /import(?:\{([^}]*)\}from)?("\.\/[^"]+");/gy;
const EXPORTS = /export\{([^}]*)\};(?=\s*(?:\/\*![^]*)?$)/;

/**
 * Lets chunks pass each other plain values. esbuild's own conversion keeps bindings live, with two getters for each of some thousand
 * exports and a lookup for each use. No export is ever reassigned, unless esbuild has deferred the evaluation of its module.
 */
function withPlainBindings(code: string): string {
  if (code.includes('__esm')) throw new Error('a shared chunk has a deferred module: do not require() an ES module');
  const asRequire = (_: string, names = '', path: string): string => `const{${names.replaceAll(' as ', ':')}}=require(${path});`;
  const asAssignment = (_: string, names: string): string =>
    `module.exports={__esModule:true,${names.replace(/([\w$]+) as ([\w$]+)/g, '$2:$1')}};`;
  return code.replace(CHUNK_IMPORT, asRequire).replace(EXPORTS, asAssignment);
}

/** esbuild can only split ES modules, and only scripts have a bytecode cache, so the output is converted. */
async function buildShared(options: BuildOptions): Promise<void> {
  const { outputFiles } = await build({ ...options, write: false, splitting: true, chunkNames: '[name]-[hash]' });
  const asScript = async (text: string): Promise<string> => toAscii((await transform(withPlainBindings(text), COMMON_JS)).code);
  await Promise.all(outputFiles.map(async ({ path, text }) => writeFileSync(path, path.endsWith('.cjs') ? await asScript(text) : text)));
}

export async function buildChunks(common: BuildOptions, outdir: string): Promise<void> {
  const commands = byName(dynamicImports(COMMANDS));
  const plugins = [onDemand, withTraits, embedded, lazyModules('chunks')];
  const options = { ...common, outdir, outExtension: { '.js': '.cjs' }, plugins };
  const selfContained = {
    run: findSource('run.ts', 'cli'),
    thread: findSource('thread.ts'),
    ...byName(dynamicImports(REPORTERS), 'format-'),
    page: 'premortem:page',
    examples: 'premortem:examples',
    'language-server': LANGUAGE_SERVER,
    ...LAZY_MODULES,
  };
  mkdirSync(outdir, { recursive: true });
  await Promise.all([
    buildSelfContained({ ...options, entryPoints: selfContained, plugins: [...plugins, screensAsModule] }),
    build({
      ...common,
      outdir,
      entryPoints: [findSource('mount.tsx')],
      plugins: [...plugins, withoutDevtools],
      banner: { js: COMMON_JS_BANNER },
    }),
    buildShared({ ...options, entryPoints: { ...commands, ...WORKERS }, plugins: [...plugins, screensAsModule, withoutLanguageServer] }),
  ]);
}
