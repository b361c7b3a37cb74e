/** The files that a runbook may include. */
import { existsSync, readdirSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { dirname, isAbsolute, join, relative, resolve, sep } from 'node:path';
import type { RepositoryFiles } from '../../input/runbooks/runbook.js';
import { digestOf } from '../../model/digest.js';
import { isWorkbookName } from '../../source/sheets.js';
import { mirroredFolder } from '../changes/checkout-root.js';
import { canonicalPath, readTextFile, type Unreadable } from './files.js';

export function isWithin(folder: string, path: string): boolean {
  const below = relative(folder, path);
  return !isAbsolute(below) && below.split(sep).every((name) => name !== '..' && name !== '.git');
}

/** The enclosing git repository; without one, the working directory if it contains the file, else the folder of the file. */
export function rootOf(file: string): string {
  const folder = canonicalPath(dirname(file));
  for (let above = folder; dirname(above) !== above; above = dirname(above)) if (existsSync(join(above, '.git'))) return above;
  const here = canonicalPath('.');
  return dirname(here) !== here && isWithin(here, folder) ? here : folder;
}

const digestOfFile = (path: string): string | undefined => (statSync(path).isFile() ? digestOf(readFileSync(path)) : undefined);

/** Symbolic links are resolved first, so that none leads out of the repository. */
export function repositoryFiles(runbook: string): RepositoryFiles {
  const here = process.cwd();
  const root = rootOf(runbook);
  // A checkout has links to the ignored files of the working tree.
  const roots = [root, mirroredFolder(root) ?? root];
  const texts = new Map<string, string | undefined>();
  const undecodable = new Map<string, Unreadable['undecodable']>();
  const digests = new Map<string, string | undefined>();
  const listings = new Map<string, readonly string[]>();
  function access<T>(path: string, use: (real: string) => T): T | undefined {
    try {
      if (!existsSync(resolve(here, path))) return undefined;
      const real = realpathSync(resolve(here, path));
      return roots.some((one) => isWithin(one, real)) ? use(real) : undefined;
    } catch {
      return undefined;
    }
  }
  return {
    read(file) {
      if (!texts.has(file)) {
        // A workbook has no text to include, but must be found when `plans:` names it.
        const textOf = (real: string): ReturnType<typeof readTextFile> => (isWorkbookName(file) ? '' : readTextFile(real));
        const content = access(file, (real) => (statSync(real).isFile() ? textOf(real) : undefined));
        const text = typeof content === 'string' ? content : content?.undecodable?.text;
        if (typeof content === 'object') undecodable.set(file, content.undecodable);
        texts.set(file, text?.includes('\0') ? undefined : text);
      }
      return texts.get(file);
    },
    undecodable: (file) => undecodable.get(file),
    digest: (file) => digests.getOrInsertComputed(file, () => access(file, digestOfFile)),
    list: (folder) =>
      listings.getOrInsertComputed(folder, () =>
        (access(folder, (real) => readdirSync(real).sort()) ?? []).flatMap(
          (name) => access(join(folder, name), (real) => (statSync(real).isDirectory() ? `${name}/` : name)) ?? [],
        ),
      ),
  };
}
