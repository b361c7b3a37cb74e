import { existsSync, statSync } from 'node:fs';
import { basename, dirname, resolve } from 'node:path';
import { firstOf } from '../../model/list.js';
import type { Settings } from '../../engine/policy/settings.js';
import { isUserFile } from '../../input/load/discovered-inputs.js';
import { canonicalPath, normalizePath } from '../discovery/files.js';
import { type Analysis, analyzeProject, type AnalysisHooks } from '../analyze.js';
import { type Checkout, checkOutRevision } from './checkout.js';
import { type AnalyzedSide, missingInputLookup, unreadableFiles } from './sides.js';
import type { LoadedSide } from './unchanged-pairs.js';
import type { Progress } from '../../model/progress.js';
import type { ProjectOptions } from '../../model/options.js';

/** Where one side of a comparison is read. */
export type SideLocation = Pick<Checkout, 'folder' | 'remarks' | 'remove'> & Partial<Checkout> & { readonly paths: readonly string[] };

/** Reads one side without simulating or applying rules. */
export async function readSide(where: SideLocation, options: ProjectOptions, progress: Progress, hooks: AnalysisHooks = {}) {
  let pairs: LoadedSide['pairs'] = [];
  const read = (all: LoadedSide['pairs']) => {
    pairs = all;
    return [];
  };
  const first = await analyzeSide(where, options, progress, { ...hooks, selectPairs: read });
  return { ...first, pairs };
}

/** Runs a function with another working directory. */
export function inFolder<T>(folder: string, run: () => T): T {
  const previous = process.cwd();
  process.chdir(folder);
  try {
    return run();
  } finally {
    process.chdir(previous);
  }
}

/** Analyzes one side from its own folder, so that files have the same names on both sides. */
export async function analyzeSide(
  where: SideLocation,
  options: ProjectOptions,
  progress: Progress,
  hooks: AnalysisHooks = {},
): Promise<Omit<AnalyzedSide, 'declares'>> {
  const here = process.cwd();
  try {
    process.chdir(where.folder);
    const result = await analyzeProject(
      where.paths,
      options.config === undefined ? options : { ...options, config: configFrom(options.config, where, here) },
      progress,
      { ...hooks, mitigations: false, diagnoses: 'of-files', assumesClusters: true, root: where.root },
    );
    const settings = new Map<string, Settings>();
    const settingsOf = (file: string): Settings =>
      settings.getOrInsertComputed(file, () => inFolder(where.folder, () => result.configuration.of(file)));
    return { ...result, unread: unreadableFiles(result), lacks: missingInputLookup(result), settingsOf };
  } finally {
    process.chdir(here);
  }
}

/** Reports the files that a revision lacks, for which the current version was read. */
export function untrackedFileRemarks(
  { folder, root }: SideLocation,
  word: string,
  { parsed, configuration, baselines }: Analysis,
): string[] {
  if (root === undefined) return [];
  const files = [...parsed, ...configuration.parsed(), ...baselines].map(({ file }) => file).filter(isUserFile);
  const borrowed = [...new Set(files)].filter((file) => !canonicalPath(resolve(folder, file)).startsWith(`${normalizePath(root)}/`)).sort();
  if (borrowed.length === 0) return [];
  const isOne = borrowed.length === 1;
  return [`${firstOf(borrowed, 3)} ${isOne ? 'is' : 'are'} not under ${word}: used as ${isOne ? 'it is' : 'they are'} now.`];
}

/** Takes a named configuration from the side if it exists there, or else from the working directory. */
export const configFrom = (named: string, { folder }: SideLocation, here: string): string =>
  existsSync(resolve(folder, named)) ? named : resolve(here, named);

/** Locates a folder, file or revision. `asHere`: it will be compared with the working tree. */
export function locateSide(word: string, asHere: boolean): SideLocation {
  const stay = () => undefined;
  if (existsSync(word)) {
    if (statSync(word).isDirectory()) return { folder: resolve(word), paths: [], remarks: [], remove: stay };
    return { folder: resolve(dirname(word)), paths: [basename(word)], remarks: [], remove: stay };
  }
  return { ...checkOutRevision(word, asHere), paths: [] };
}
