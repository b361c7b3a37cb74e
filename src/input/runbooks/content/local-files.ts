/** The files of the repository that a command names, and those that these name in turn. */
import { uniqueBy } from '../../../model/collections.js';
import { memoizePerKey } from '../../../model/memoize.js';
import { lookUp } from '../../../model/values.js';
import { resolve, folderOf, baseName, matchesPath } from '../../../source/paths.js';
import { significantContent } from '../../../source/secrets/significant.js';
import type { RepositoryFiles } from '../runbook.js';

/** The files and folders that a program reads without being told. */
const DEFAULT_INPUTS: Readonly<Record<string, readonly string[]>> = {
  make: ['Makefile'],
  just: ['justfile'],
  helmfile: ['helmfile.yaml'],
  terraform: ['.'],
  tofu: ['.'],
  'ansible-playbook': ['./roles', './group_vars', './host_vars', './templates', './files'],
};

/** A folder that holds the plan also holds reports and notes, so only these of its files count. */
const DEFINITIONS = /\.(?:ya?ml|tf|tfvars|tpl)$/;
const OWN_FILES = /^premortem[.-]|\.answers\.yaml$|\.(?:log|tfstate)$/;
/** A symbolic link can make a folder endless. The project's own limit. */
const MAX_DEPTH = 8;

interface PlanFiles {
  readonly files: RepositoryFiles;
  readonly planFile: string;
}

export interface FileSearch extends PlanFiles {
  /** The plan and the snapshot of its cluster. */
  readonly inputs: ReadonlySet<string>;
}

function filesBelow(folder: string, files: RepositoryFiles, depth = 0): string[] {
  const names = depth > MAX_DEPTH ? [] : files.list(folder || '.').filter((name) => !/^(?:\..*|node_modules|__pycache__)\/$/.test(name));
  return names.flatMap((name) => (name.endsWith('/') ? filesBelow(resolve(folder, name), files, depth + 1) : resolve(folder, name)));
}

const contentOf = (file: string, files: RepositoryFiles): string | undefined => files.read(file) ?? files.digest?.(file);

function filesAt(path: string, { files, planFile }: PlanFiles): string[] {
  const folder = folderOf(path);
  if (baseName(path).includes('*')) {
    const siblings = files.list(folder || '.').map((name) => resolve(folder, name));
    return siblings.filter((file) => matchesPath(file, path));
  }
  if (contentOf(path, files) !== undefined) return [path];
  const holdsPlan = path === '' || planFile.startsWith(`${path}/`);
  return filesBelow(path, files).filter((file) => !holdsPlan || DEFINITIONS.test(file));
}

/** The paths in a text, each with the word before it. In a file, a plain word is a path only as an item of a list or as an import. */
function pathsIn(text: string, isFile: boolean): { readonly path: string; readonly option: string }[] {
  const words = text.match(/[\p{L}\d_./*+-]+/gu) ?? [];
  return words.flatMap((word, index) => {
    const option = words[index - 1] ?? '';
    const isImport = isFile && /^(?:import|from)$/.test(option);
    const isPath = isFile ? /\w\.\w|[\w.]\/\w/.test(word) || option === '-' : /\w/.test(word) || /^\.\/?$/.test(word);
    const defaults = isFile ? [] : (lookUp(DEFAULT_INPUTS, word) ?? []);
    const paths = [...(isPath ? [word] : []), ...(isImport ? [`${word.replaceAll('.', '/')}.py`] : []), ...defaults];
    return paths.map((path) => ({ path, option }));
  });
}

const distinctPaths = (text: string, isFile: boolean): ReturnType<typeof pathsIn> => uniqueBy(pathsIn(text, isFile), ({ path }) => path);

/** Many commands lead to the same files, such as a Makefile and all that it names. */
const pathsInFile = memoizePerKey((_files: RepositoryFiles, text: string) => distinctPaths(text, true));

/** Few words of a command name a file, so each folder is listed once instead of being asked for each word. A file system may ignore case. */
const entryNamesIn = memoizePerKey(
  (files: RepositoryFiles, folder: string): ReadonlySet<string> =>
    new Set(files.list(folder || '.').map((name) => name.replace(/\/$/, '').toLowerCase())),
);

/** A path on a host may be a copy of a local file, so its name alone is looked up too. */
function filesNamed(path: string, folders: readonly string[], search: PlanFiles): string[] {
  const spellings = path.startsWith('/') ? [path, `.${path}`] : [path];
  const isSameName = (file: string): boolean => contentOf(file, search.files) !== undefined;
  const entriesOf = (folder: string): ReadonlySet<string> => entryNamesIn(search.files, folder);
  const [first = ''] = path.toLowerCase().split('/');
  const isPlain = /^[^.*][^*]*$/.test(first) && !path.includes('..');
  for (const folder of folders) {
    if (isPlain && !entriesOf(folder).has(first)) continue;
    const found = spellings.flatMap((spelling) => filesAt(resolve(folder, spelling), search));
    if (found.length > 0) return found;
  }
  const name = baseName(path);
  const holders = folders.filter((folder) => entriesOf(folder).has(name.toLowerCase()));
  return holders.map((folder) => resolve(folder, name)).filter(isSameName);
}

/** Looks up paths in some folders. The tasks of a role share their folders and templates. */
const searchIn = memoizePerKey(
  (files: RepositoryFiles, planFile: string, folders: readonly string[]) => {
    const byPath = new Map<string, string[]>();
    return (path: string): string[] => byPath.getOrInsertComputed(path, () => filesNamed(path, folders, { files, planFile }));
  },
  (planFile, folders) => [planFile, ...folders].join('\n'),
);

const significantIn = memoizePerKey(
  (_files: RepositoryFiles, name: string, _file: string, text: string) => significantContent(name, text),
  (name, file, _text) => `${name}\n${file}`,
);

/** The significant content of each file. */
export function usedFiles(texts: readonly string[], folders: readonly string[], search: FileSearch): ReadonlyMap<string, string> {
  const found = new Map<string, string>();
  const pending = [{ text: texts.join('\n'), homes: folders, isFile: false }];
  for (const { text, homes, isFile } of pending) {
    const find = searchIn(search.files, search.planFile, [...new Set(homes)]);
    for (const { path, option } of isFile ? pathsInFile(search.files, text) : distinctPaths(text, false))
      for (const file of find(path)) {
        if (found.has(file) || search.inputs.has(file) || OWN_FILES.test(baseName(file))) continue;
        const written = search.files.read(file);
        // A digest in one word would be masked as a credential.
        const digest = (): string => search.files.digest?.(file)?.split('').join(' ') ?? '';
        const content = written === undefined ? digest() : significantIn(search.files, `${option} ${baseName(file)}`, file, written);
        found.set(file, content);
        pending.push({ text: content, homes: [folderOf(file), ...folders], isFile: true });
      }
  }
  return found;
}
