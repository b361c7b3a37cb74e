/** Finds included files and roles. */
import { matchesGlob } from '../../../source/glob.js';
import { hasUnknown, replaceUnknown } from '../../../source/shell.js';
import type { FileSpan } from '../runbook.js';
import { joinPath } from './documents.js';
import { type Environment, render } from './jinja/evaluate.js';
import { textOf } from './jinja/values.js';
import { ALTERNATIVE } from './lookups.js';
import { dirName, baseName } from '../../../source/paths.js';
import type { TaskScope } from './state.js';

/** The file that a name refers to. For a name with an unknown part, every file that it may refer to. */
export function findFiles(
  name: string,
  kind: 'tasks' | 'vars' | 'files' | 'templates',
  { batch, roles }: TaskScope,
  at: FileSpan,
): string[] {
  const { files } = batch.run.context;
  const inRoles = roles.toReversed().flatMap((role) => [joinPath(role, kind), role]);
  const beside = [dirName(at.file)];
  const folders = [
    ...(kind === 'tasks' ? [...beside, ...inRoles] : [...inRoles, ...beside]),
    joinPath(batch.folder, kind),
    batch.folder,
    '.',
  ];
  const existing = (path: string): string[] => {
    if (!hasUnknown(path)) return files.read(path) === undefined ? [] : [path];
    const pattern = replaceUnknown(baseName(path), () => '*');
    // Files that the including file or the role's main file names elsewhere have another purpose.
    const including = [at.file, joinPath(dirName(path), 'main.yml'), joinPath(dirName(path), 'main.yaml')]
      .map((file) => files.read(file) ?? '')
      .join('\n');
    const names = files
      .list(dirName(path))
      .filter(
        (entry) => /[^*]/.test(pattern) && matchesGlob(entry, pattern) && !entry.startsWith('main.') && !including.includes(`: ${entry}`),
      );
    return names.map((entry) => joinPath(dirName(path), entry)).filter((file) => file !== at.file);
  };
  const found = new Set<string>();
  for (const candidate of name.split(ALTERNATIVE)) {
    const searched = hasUnknown(candidate) ? folders.slice(0, roles.length > 0 ? 1 : 2) : folders;
    const matches = searched.map((folder) => existing(joinPath(folder, candidate))).find((paths) => paths.length > 0) ?? [];
    for (const file of matches) found.add(file);
    if (matches.length > 0 && !hasUnknown(candidate)) break;
  }
  return [...found];
}

/** The `file` and `fileglob` lookups. Undefined unless every term finds a file: it may exist only outside the repository. */
export function fileLookup(plugin: 'file' | 'fileglob', terms: readonly string[], scope: TaskScope, at: FileSpan): string[] | undefined {
  const { files } = scope.batch.run.context;
  const matching = (term: string): string[] => {
    if (plugin === 'file') return findFiles(term, 'files', scope, at).map((file) => files.read(file)!.trimEnd());
    const parents = [...scope.roles.slice(-1), scope.batch.folder].flatMap((parent) => [joinPath(parent, 'files'), parent]);
    const inFolder = (folder: string): string[] =>
      files.list(folder).flatMap((name) => (!name.endsWith('/') && matchesGlob(name, baseName(term)) ? joinPath(folder, name) : []));
    return [...parents, '.'].map((parent) => inFolder(joinPath(parent, dirName(term)))).find((found) => found.length > 0) ?? [];
  };
  const found = terms.map(matching);
  return found.some((matches) => matches.length === 0) ? undefined : found.flat();
}

export function findRole(name: string, { batch, roles }: TaskScope): string | undefined {
  const folders = [
    joinPath(batch.folder, 'roles'),
    ...batch.run.roleFolders,
    ...roles.map(dirName),
    batch.folder,
    '.',
    joinPath(batch.folder, '../roles'),
  ];
  const [, namespace, collection, role] = /^(\w+)\.(\w+)\.(\w+)$/.exec(name) ?? [];
  const inCollection = role
    ? batch.run.collectionFolders.map((folder) => joinPath(folder, `${namespace}/${collection}/roles/${role}`))
    : [];
  const inFolders = (candidate: string): string[] => folders.map((folder) => joinPath(folder, candidate));
  return [...inFolders(name), ...inCollection, ...(role ? inFolders(role) : [])].find((path) =>
    batch.run.context.files.list(path).some((entry) => /^(?:tasks|meta|defaults|vars|handlers)\/$/.test(entry)),
  );
}

/** Undefined unless every template is in the repository. */
export function templateLookup(terms: readonly string[], scope: TaskScope, at: FileSpan, environment: Environment): string[] | undefined {
  const { context } = scope.batch.run;
  const texts = terms.flatMap((term) => findFiles(term, 'templates', scope, at).map((file) => context.files.read(file)!));
  return texts.length === terms.length ? texts.map((text) => context.nested(at, () => textOf(render(text, environment)))) : undefined;
}
