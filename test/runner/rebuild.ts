/** Brings `src/generated/` and `dist/` up to date for the tests. Both builds date their output to the moment at which they started. */
import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { build } from 'esbuild';
import { writeIndexes } from '../../src/tooling/indexes.js';
import { type BundledFile, root } from './bundle.js';

const GENERATOR = 'src/tooling/generate.ts';
const MANIFESTS = ['package.json', 'package-lock.json', 'tsconfig.json'];
/** The helper that runs the command line, and needs no more of `dist/`. */
const COMMAND_LINE = 'cli/premortem.ts';

const stat = (path: string) => statSync(join(root, path), { throwIfNoEntry: false });

/** A folder and everything in it. Folders count, because deleting a file changes only its folder. */
const tree = (folder: string): string[] => [
  folder,
  ...readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' }).map((name) => join(folder, name)),
];

/** Inputs are judged by their status change time, which also moves when a file is replaced by an older one. */
function isStale(outputs: readonly string[], inputs: readonly string[]): boolean {
  const builtAt = Math.min(...outputs.map((path) => stat(path)?.mtimeMs ?? 0));
  return inputs.some((path) => (stat(path)?.ctimeMs ?? Infinity) >= builtAt);
}

const runTool = (...args: string[]) => execFileSync(process.execPath, ['--import', 'tsx', ...args], { cwd: root, stdio: 'inherit' });

export async function regenerateIfStale(): Promise<void> {
  writeIndexes();
  const options = { bundle: true, packages: 'external', format: 'esm', write: false, metafile: true } as const;
  const { metafile } = await build({ ...options, absWorkingDir: root, entryPoints: [GENERATOR] });
  const sources = Object.keys(metafile.inputs).map((input) => input.replace(/ with \{.*$/, ''));
  if (isStale(['src/generated/documents.ts', 'src/generated/validators.js'], [...MANIFESTS, ...sources])) runTool(GENERATOR);
}

/** Builds everything if one of the files, or a helper of theirs, names `dist`. Builds only the command line if they just run it. */
export function rebuildIfStale(files: readonly BundledFile[]): void {
  const modules = new Set(files.flatMap(({ imports }) => [...imports]));
  const runsCommandLine = modules.delete(COMMAND_LINE);
  const namesDist = [...modules].some((name) => /(?<!ajv\/)\bdist['"`/]/.test(readFileSync(join(root, 'test', name), 'utf8')));
  if (!runsCommandLine && !namesDist) return;
  const outputs = namesDist ? ['dist/cli.cjs', 'dist/library.mjs'] : ['dist/cli.cjs'];
  if (isStale(outputs, [...MANIFESTS, ...tree('src'), ...tree('rules')]))
    runTool('src/tooling/build.ts', ...(namesDist ? [] : ['--cli-only']));
}
