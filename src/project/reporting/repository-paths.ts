import { realpathSync } from 'node:fs';
import { isAbsolute, join, relative } from 'node:path';
import { COMMANDS_FILE } from '../../model/plan.js';
import { unlessThrows } from '../../model/values.js';
import type { Sources } from '../../report/reporter.js';
import type { Location } from '../../source/source.js';
import { repositoryOf } from '../changes/git.js';
import { STDIN, normalizePath } from '../discovery/files.js';

/** Formats whose consumers resolve paths from the repository root. */
const FROM_ROOT: readonly string[] = ['sarif', 'github', 'gitlab'];

/** For formats that a CI platform reads, makes paths relative to the repository's root: the one that the runner names, else git's. */
export function withRepositoryPaths(format: string, sources: Sources): Sources {
  if (!FROM_ROOT.includes(format)) return sources;
  const here = below(process.env['GITHUB_WORKSPACE'] || process.env['CI_PROJECT_DIR']) ?? below(repositoryOf('.'));
  if (here === undefined || here === '') return sources;
  const known = new Map<string, string>();
  const fromRoot = (location: Location): Location => {
    if (isAbsolute(location.file) || location.file === STDIN || location.file === COMMANDS_FILE) return location;
    const file = normalizePath(join(here, location.file));
    known.set(file, location.file);
    return { ...location, file };
  };
  const { repairs, spot } = sources;
  return {
    locate: (place) => fromRoot(sources.locate(place)),
    line: (file, n) => sources.line(known.get(file) ?? file, n),
    ...(spot && { spot: (evidence) => fromRoot(spot(evidence)) }),
    ...(repairs && { repairs: (...change) => repairs(...change).map((one) => ({ ...one, location: fromRoot(one.location) })) }),
  };
}

/** The working directory relative to `root`. Undefined if it is outside `root`. */
function below(root: string | undefined): string | undefined {
  if (root === undefined || root === '') return undefined;
  const path = unlessThrows(() => relative(realpathSync(root), realpathSync('.')));
  return path && (path.startsWith('..') || isAbsolute(path) ? undefined : path);
}
