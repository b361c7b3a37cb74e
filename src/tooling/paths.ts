import { readdirSync, readFileSync, utimesSync } from 'node:fs';
import { basename, dirname, join, sep } from 'node:path';
import { fileURLToPath } from 'node:url';

export const root = fileURLToPath(new URL('../..', import.meta.url));

/** The absolute paths of all files below a folder, sorted. */
export const filesBelow = (folder: string): string[] =>
  readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name))
    .sort();

const sources = filesBelow(join(root, 'src'));

/** The file with this name at any depth of a folder of `src/`. If there are several, it is the one nearest to the top. */
export function findSource(name: string, folder = '.'): string {
  const depth = (file: string): number => file.split(sep).length;
  const [first, second] = sources
    .filter((file) => basename(file) === name && file.startsWith(join(root, 'src', folder) + sep))
    .sort((a, b) => depth(a) - depth(b));
  if (first === undefined) throw new Error(`entry point ${name} not found in ${join('src', folder)}`);
  if (second !== undefined && depth(first) === depth(second)) throw new Error(`ambiguous entry point: ${first} or ${second}`);
  return first;
}

/** The source files that a file loads with `import()`. */
export const dynamicImports = (file: string): string[] =>
  [...readFileSync(file, 'utf8').matchAll(/import\('(\.[^']+)\.js'\)/g)].map(([, path]) => join(dirname(file), `${path}.ts`));

/** Dates an output to the start of this process, so that a source that changed during the build counts as newer. */
export const dateToStart = (file: string | URL): void => utimesSync(file, new Date(), new Date(performance.timeOrigin));
