/** The git generator of an ApplicationSet: argoproj/argo-cd `applicationset/generators/git.go`. */
import { posix } from 'node:path';
import { memoize } from '../../../model/memoize.js';
import { isEqual, isRecord, type Json, listAt, textAt, valueAt } from '../../../model/values.js';
import { isDocument } from '../../../source/file-names.js';
import { matchesGlob } from '../../../source/glob.js';
import { asYaml11 } from '../../../source/yaml/yaml-1-1.js';
import type { Tree } from '../../tree.js';
import { RenderError } from '../tools.js';
import type { Expansion } from './expand.js';
import { NotExpanded } from './parameters.js';
import { matchesDirectory, matchesPathspec } from './patterns.js';

export const foldersOf = memoize(({ files }: Tree): readonly string[] => {
  const folders = new Set<string>();
  for (const file of files) for (let folder = posix.dirname(file); folder !== '.'; folder = posix.dirname(folder)) folders.add(folder);
  return [...folders];
});

const included = (paths: readonly string[], entries: readonly unknown[], matches: typeof matchesGlob): string[] =>
  paths.filter((path) => {
    const matching = entries.filter((entry) => matches(path, textAt(entry, 'path') ?? ''));
    return matching.length > 0 && !matching.some((entry) => valueAt(entry, 'exclude') === true);
  });

/** The flag, the variable and the key in `docs/operator-manual/applicationset/Generators-Git-File-Globbing.md`. */
const NEW_GLOBBING = /^[^#\n]*enable.new.git.file.globbing(?:\W+(?:value\W+)?true|(?<=-globbing)(?!=))/im;

const enablesNewGlobbing = memoize((tree: Tree): boolean =>
  tree.files.some((file) => isDocument(file) && NEW_GLOBBING.test(tree.text(file) ?? '')),
);

function includedFiles(tree: Tree, entries: readonly unknown[]): string[] {
  const [greedy, strict] = [included(tree.files, entries, matchesPathspec), included(tree.files, entries, matchesGlob)];
  const hasAlternatives = entries.some((entry) => /[[{]/.test(textAt(entry, 'path') ?? ''));
  if (isEqual(greedy, strict) && !hasAlternatives) return greedy;
  if (enablesNewGlobbing(tree)) {
    if (hasAlternatives) throw new NotExpanded('has a file pattern with brackets or braces, which is not supported');
    return strict;
  }
  if (greedy.length === 0) throw new NotExpanded('has a file pattern that finds nothing, unless the new file globbing is enabled');
  return greedy;
}

const normalized = (name: string): string =>
  name
    .toLowerCase()
    .replace(/[^a-z\d.-]/gu, '-')
    .slice(0, 253)
    .replace(/^[.-]+|[.-]+$/g, '');

function pathParameters(isGo: boolean, prefix: string | undefined, path: string, filename?: string): Json {
  const [basename, segments] = [posix.basename(path), path.split('/')];
  const names = {
    basename,
    basenameNormalized: normalized(basename),
    ...(filename && { filename, filenameNormalized: normalized(filename) }),
  };
  const nested = { path: { path, segments, ...names } };
  if (isGo) return prefix ? { [prefix]: nested } : nested;
  const key = prefix ? `${prefix}.path` : 'path';
  return {
    [key]: path,
    ...Object.fromEntries(Object.entries(names).map(([name, value]) => [`${key}.${name}`, value])),
    ...Object.fromEntries(segments.map((segment, index) => [`${key}[${index}]`, segment])),
  };
}

/** Only the first document counts, and an empty file is one set. */
function setsIn(tree: Tree, file: string): Json[] {
  const { documents, problems, source } = tree.parsed(file);
  if (!/^\s*(?!---)[^\s#]/m.test(source.text)) return [{}];
  if (problems.length > 0 || documents.length === 0) throw new NotExpanded(`reads ${file}, which cannot be parsed`);
  const sets = [asYaml11(documents[0] ?? {}, '/0', source)].flat();
  if (!sets.every(isRecord)) throw new RenderError(`${file} is neither a mapping nor a list of mappings`);
  return sets;
}

export function gitParameters({ context: { tree, used }, isGo }: Expansion, options: unknown): Json[] {
  const [directories, files, prefix] = [listAt(options, 'directories'), listAt(options, 'files'), textAt(options, 'pathParamPrefix')];
  if (JSON.stringify([directories, files]).includes('{{')) throw new NotExpanded('has a path pattern with a parameter that is not known');
  if (directories.length > 0) {
    // Hidden folders are skipped by default: `GetGitDirectories` in `reposerver/repository/repository.go`.
    const visible = foldersOf(tree).filter((folder) => !/(?:^|\/)\./.test(folder));
    return included(visible, directories, matchesDirectory).map((path) => pathParameters(isGo, prefix, path));
  }
  const found = includedFiles(tree, files);
  for (const file of found) used.add(file);
  return found.flatMap((file) =>
    setsIn(tree, file).map((content) => ({ ...content, ...pathParameters(isGo, prefix, posix.dirname(file), posix.basename(file)) })),
  );
}
