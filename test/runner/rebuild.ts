/** Brings `src/generated/` and `dist/` up to date for the tests. Both builds date their output to the moment at which they started. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { build } from 'esbuild';
import { writeIndexes } from '../../src/tooling/indexes.js';
import { type BundledFile, root } from './bundle.js';
import { footprintFiles } from '../../src/tooling/footprint-tables.js';

/** Processes that share a checkout hold this lock while they build. */
export const BUILD_LOCK = join(root, '.tmp/build-lock');

const GENERATOR = 'src/tooling/generate.ts';
const TABLE_COMPILER = 'src/tooling/version-tables.ts';
const MANIFESTS = ['package.json', 'package-lock.json', 'tsconfig.json'];
/** The helper that runs the command line, and needs no more of `dist/`. */
const COMMAND_LINE = 'cli/premortem.ts';

const stat = (path: string) => statSync(resolve(root, path), { throwIfNoEntry: false });

/** A folder and everything in it. Folders count, because deleting a file changes only its folder. */
const tree = (folder: string): string[] => [
  folder,
  ...readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' }).map((name) => join(folder, name)),
];

/** Inputs are judged by their status change time, which also moves when a file is replaced by an older one. */
export function isStale(outputs: readonly string[], inputs: readonly string[]): boolean {
  const builtAt = Math.min(...outputs.map((path) => stat(path)?.mtimeMs ?? 0));
  return inputs.some((path) => (stat(path)?.ctimeMs ?? Infinity) >= builtAt);
}

async function runTool(...args: string[]): Promise<void> {
  const [status] = await once(spawn(process.execPath, ['--import', 'tsx', ...args], { cwd: root, stdio: 'inherit' }), 'exit');
  if (status !== 0) throw new Error(`${args[0]} failed`);
}

export async function regenerateIfStale(): Promise<void> {
  writeIndexes();
  const options = { bundle: true, packages: 'external', format: 'esm', write: false, metafile: true } as const;
  const { metafile } = await build({ ...options, absWorkingDir: root, entryPoints: [GENERATOR] });
  const sources = Object.keys(metafile.inputs).map((input) => input.replace(/ with \{.*$/, ''));
  const generated = ['documents.ts', 'validators.js', 'maintain.ts', 'footprints.ts'].map((name) => `src/generated/${name}`);
  if (isStale(generated, [...MANIFESTS, ...sources, ...footprintFiles(), ...tree('src/kubernetes/procedure/waves')]))
    await runTool(GENERATOR);
  const tables = [TABLE_COMPILER, 'src/input/read/version-checks.ts', 'src/generated/validators.js', ...tree('versions')];
  if (isStale(['src/generated/versions.ts'], tables)) await runTool(TABLE_COMPILER);
}

const textOf = (name: string) => readFileSync(join(root, 'test', name), 'utf8');

/** What of `dist/` a file needs: all, if it or one of its helpers names the folder; the command line, if they run it. */
export function buildNeededBy({ imports }: BundledFile): 'all' | 'cli' | undefined {
  const texts = [...imports].filter((name) => name !== COMMAND_LINE).map(textOf);
  if (texts.some((text) => /(?<!ajv\/)\bdist['"`/]/.test(text))) return 'all';
  return texts.some((text) => /^import [^;]*(\*|\bpremortem\b|\bentry\b)[^;]* from '.*\/premortem\.js'/m.test(text)) ? 'cli' : undefined;
}

export async function rebuildIfStale(needs: ReadonlySet<ReturnType<typeof buildNeededBy>>): Promise<void> {
  if (!needs.has('all') && !needs.has('cli')) return;
  const outputs = needs.has('all') ? ['dist/cli.cjs', 'dist/library.mjs'] : ['dist/cli.cjs'];
  if (isStale(outputs, [...MANIFESTS, ...tree('src'), ...tree('rules')]))
    await runTool('src/tooling/build.ts', ...(needs.has('all') ? [] : ['--cli-only']));
}
