/** The git generator of an ApplicationSet. */
import { posix } from 'node:path';
import { memoize } from '../../../model/memoize.js';
import { isRecord, type Json, listAt, textAt, valueAt } from '../../../model/values.js';
import { matchesGlob } from '../../../source/paths.js';
import type { Tree } from '../../tree.js';
import type { RenderContext } from '../context.js';

export const foldersOf = memoize(({ files }: Tree): readonly string[] => {
  const folders = new Set<string>();
  for (const file of files) for (let folder = posix.dirname(file); folder !== '.'; folder = posix.dirname(folder)) folders.add(folder);
  return [...folders];
});

const included = (paths: readonly string[], entries: readonly unknown[]): string[] =>
  paths.filter((path) => {
    const matching = entries.filter((entry) => matchesGlob(path, textAt(entry, 'path') ?? ''));
    return matching.length > 0 && !matching.some((entry) => valueAt(entry, 'exclude') === true);
  });

function pathParameters(path: string): Json {
  const name = posix.basename(path);
  return {
    path,
    'path.path': path,
    'path.basename': name,
    'path.basenameNormalized': name.toLowerCase().replace(/[^a-z\d.-]/g, '-'),
    ...Object.fromEntries(path.split('/').map((segment, index) => [`path[${index}]`, segment])),
  };
}

const fileParameters = ({ tree, used }: RenderContext, entries: readonly unknown[]): Json[] =>
  included(tree.files, entries).flatMap((file) => {
    used.add(file);
    const own = { ...pathParameters(posix.dirname(file)), 'path.filename': posix.basename(file) };
    return tree
      .parsed(file)
      .documents.flat()
      .filter(isRecord)
      .map((content) => ({ ...content, ...own }));
  });

/** Undefined if a path has a parameter without a value. */
export function gitParameters(context: RenderContext, options: unknown): Json[] | undefined {
  const [directories, files, prefix] = [listAt(options, 'directories'), listAt(options, 'files'), textAt(options, 'pathParamPrefix')];
  if (JSON.stringify([directories, files]).includes('{{')) return undefined;
  const sets = directories.length > 0 ? included(foldersOf(context.tree), directories).map(pathParameters) : fileParameters(context, files);
  return sets.map((parameters) =>
    Object.fromEntries(Object.entries(parameters).map(([key, item]) => [prefix && /^path\b/.test(key) ? `${prefix}.${key}` : key, item])),
  );
}
