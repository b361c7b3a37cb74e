/** Adds the runbooks of the folders that the arguments name. */
import { realpathSync, statSync } from 'node:fs';
import { LIMITS } from '../../input/runbooks/context.js';
import { basename, join, sep } from 'node:path';
import type { Configuration, Settings } from '../../engine/policy/settings.js';
import { hasClusterData, isRecognized } from '../../input/load/documents.js';
import type { Parsed } from '../../input/read/fragment.js';
import type { Finding } from '../../model/finding.js';
import { canonicalPath, hasRunbookName, isHiddenIn, normalizePath } from './files.js';
import { findRunbooks, type FoundPlan, type FoundRunbooks, notLintedNote, type Scan } from './found-runbooks.js';
import type { InputFilter, Loader } from './loader.js';
import { indexedFiles, type StoredFiles } from '../changes/stored-files.js';
import { hasPlan } from './named-files.js';
import { loadRunbook } from './runbooks.js';
import { repositoryFiles } from './repository-files.js';

/** A character has at most four bytes, so a larger file exceeds the limit of a runbook. */
const isSmall = (file: string): boolean => (statSync(file, { throwIfNoEntry: false })?.size ?? 0) <= 4 * LIMITS.characters;

/** Reads the files that may be runbooks. */
export function runbookTexts(folder: string): Scan['read'] {
  const repository = repositoryFiles(join(folder, 'any'));
  return (file) => (isSmall(file) ? repository.read(file) : undefined);
}

/** The possible runbooks that git tracks below a folder, and that a walk skips because they are hidden. */
export function hiddenRunbooks(folder: string, stored: StoredFiles | undefined = indexedFiles(folder)): string[] {
  const real = realpathSync(folder);
  const below = [...(stored?.keys() ?? [])].filter((file) => file.startsWith(real + sep)).map((file) => file.slice(real.length + 1));
  return below
    .filter((file) => hasRunbookName(basename(file)) && isHiddenIn('.', file) && !file.split(sep).includes('node_modules'))
    .map((file) => normalizePath(join(folder, file)));
}

/**
 * `before` gives a file's settings before a change, so that a change cannot take its own runbook out of the check. Hidden folders often
 * hold finished plans, so those are only named.
 */
export function runbookFinder(before?: (file: string) => Settings, stored?: StoredFiles): NonNullable<InputFilter['findRunbooks']> {
  return (folder: string, visible: readonly string[], config: Configuration, hasHidden: boolean): FoundRunbooks => {
    const listsPlans = (file: string): boolean => config.of(file).listsPlans === true && (before?.(file).listsPlans ?? true);
    // Starting git would slow every run.
    const files = hasHidden ? [...visible, ...hiddenRunbooks(folder, stored)] : visible;
    const { plans, others } = findRunbooks({ folder, files, read: runbookTexts(folder), listsPlans }, config);
    const hidden = plans.filter(({ file }) => isHiddenIn(folder, file));
    return { plans: plans.filter((plan) => !hidden.includes(plan)), others: [...others, ...hidden.map(({ file }) => file)] };
  };
}

/** It keeps its includes, so that a change to one of them is seen before the runbook is read for its cluster. */
function openFound({ file, text, included }: FoundPlan, config: Configuration): Parsed {
  const parsed = loadRunbook(file, text, true, config)!;
  return { ...parsed, runbook: { ...parsed.runbook!, included: new Map(included) }, isFound: true };
}

/**
 * Appends the runbooks of each folder to its files in `byArgument`, and returns a note for each one that is not linted. A folder that only
 * supplies the cluster for the plans of another argument is not searched.
 */
export function addFolderRunbooks(
  paths: readonly string[],
  byArgument: readonly string[][],
  loader: Loader,
  config: Configuration,
  find: NonNullable<InputFilter['findRunbooks']>,
): Finding[] {
  const opened = (file: string): Parsed | undefined => loader.known.get(canonicalPath(file));
  const has = (files: readonly string[], test: (file: Parsed) => boolean): boolean =>
    files.flatMap((file) => opened(file) ?? []).some(test);
  const isUnread = (file: string): boolean => {
    const parsed = opened(file);
    return !parsed || (!parsed.runbook && !isRecognized(parsed));
  };
  const folders = paths.flatMap((path, index) => (loader.folders.has(path) ? { path, files: byArgument[index]! } : []));
  const clusters = folders.filter(({ files }) => has(files, hasClusterData) && !has(files, hasPlan));

  function search({ path, files }: (typeof folders)[number]): Finding[] {
    const walked = loader.folders.get(path)!;
    const candidates = walked.files.filter((file) => hasRunbookName(basename(file)) && isUnread(file));
    const { plans, others } = find(path, candidates, config, walked.hasHidden);
    for (const plan of plans) loader.addRunbook(openFound(plan, config));
    files.push(...plans.map(({ file }) => file).filter((file) => !files.includes(file)));
    return others.filter(isUnread).map(notLintedNote);
  }

  const notes = folders.filter((folder) => !clusters.includes(folder)).flatMap(search);
  return has(byArgument.flat(), hasPlan) ? notes : [...notes, ...clusters.flatMap(search)];
}
