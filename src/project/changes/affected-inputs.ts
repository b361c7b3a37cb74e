import { existsSync, readdirSync, statSync } from 'node:fs';
import { basename, dirname, isAbsolute } from 'node:path';
import { read } from '../../input/load/read.js';
import { mayUseAsInventory } from '../../input/load/inventory-files.js';
import { isRecognized } from '../../input/load/documents.js';
import { parseInput } from '../../input/read/parse.js';
import { holdsVersionTables } from '../../input/read/version-tables.js';
import type { Configuration } from '../../engine/policy/settings.js';
import { filesOfUnknownWork } from '../../model/finding.js';
import { relativeToCwd, canonicalPath, isInputName } from '../discovery/files.js';
import { drillFiles, inventoriesByFolder } from '../discovery/drills.js';
import type { DiscoveredInputs } from '../../input/load/discovered-inputs.js';
import { type ChangeSet, readFilesBefore } from './git.js';

/**
 * Keeps only the inputs that a change affects: changed documents, and plans whose file or inventory changed, with all their facts. A change
 * to a configuration, baseline, version table or custom rule affects everything. Read errors near an affected plan or a deleted file are kept, so that
 * they cannot hide a finding.
 */
export function affectedInputs(gathered: DiscoveredInputs, configuration: Configuration, since: ChangeSet): DiscoveredInputs {
  const changed = since.files;
  const settings = configuration.all();
  const folders = settings.flatMap(({ rules }) => rules);
  const isChanged = changedFileMatcher(changed);
  const general =
    configuration.parsed().some(({ file }) => isChanged(file)) ||
    gathered.parsed.some((one) => holdsVersionTables(one) && isChanged(one.file)) ||
    changed.some(
      (file) =>
        /(?:^|\/)premortem(?:\.ya?ml|-baseline\.json)$/.test(file) ||
        folders.some((folder) => file.startsWith(`${folder}/`)) ||
        settings.some(({ baseline }) => baseline?.value === file) ||
        settings.flatMap(drillFiles).includes(file),
    );
  if (general) return gathered;
  const { parsed, inventory } = gathered;
  const gone = removedInputs(gathered, since);
  const here = new Set(parsed.map(({ file }) => file).filter(isChanged));
  const affectedFolders = new Set<string>();
  const touch = (file: string) => {
    here.add(file);
    affectedFolders.add(dirname(file));
  };
  const isTouched = (own: readonly string[]) =>
    own.some((one) => isChanged(one) || gone.some((file) => isBelow(file, dirname(relativeToCwd(one)))));
  // A changed plan only refers to its inventory, so the inventory's drills and suppressions are not part of the change.
  const requested = new Set(here);
  for (const { files } of inventoriesByFolder(gathered))
    if (isTouched(files))
      for (const file of files) {
        touch(file);
        requested.add(file);
      }
  const { pairs, findings } = read(parsed, inventory === undefined ? {} : { inventory });
  for (const { plan, inventory: cluster } of pairs) {
    const included = parsed.find(({ file }) => file === plan.at.file)?.runbook?.included.keys() ?? [];
    const own = [plan.at.file, ...included, ...cluster.files];
    if (!isTouched(own) && !filesOfUnknownWork(findings, plan.name).some(isChanged)) continue;
    for (const file of own) touch(file);
    requested.add(plan.at.file);
  }
  // A runbook that a changed include has made invalid is in no pair.
  for (const document of parsed)
    if ([...(document.runbook?.included.keys() ?? [])].some(isChanged))
      for (const { file } of parsed) if (file === document.file || mayUseAsInventory(document, file)) touch(file);
  if (inventory === undefined)
    for (const document of parsed.filter((one) => gone.some((file) => mayUseAsInventory({ ...one, file: relativeToCwd(one.file) }, file))))
      for (const { file } of parsed) if (file === document.file || mayUseAsInventory(document, file)) touch(file);
  const kept = parsed.filter(
    ({ file, problems }) => here.has(file) || (problems.length > 0 && [...affectedFolders].some((home) => isBelow(file, home))),
  );
  const names = new Set(kept.map(({ file }) => file));
  const configured = new Set(
    kept.flatMap((one) => (one.inventory ? (configuration.of(one.file).inventory ?? []) : []).map(({ place }) => keyOf(place))),
  );
  return {
    ...gathered,
    parsed: kept,
    problems: gathered.problems.filter(
      ({ evidence: [{ place }] }) =>
        names.has(place.file) ||
        configured.has(keyOf(place)) ||
        isChanged(place.file) ||
        gone.some((file) => isBelow(file, relativeToCwd(place.file))) ||
        [...affectedFolders].some((home) => isBelow(place.file, home)),
    ),
    asked: new Set([...gathered.asked].filter((file) => names.has(file) && requested.has(file))),
    notes: (gathered.notes ?? []).filter(
      ({ doubt, evidence: [{ place }] }) =>
        isChanged(place.file) || (doubt && [...affectedFolders].some((home) => isBelow(place.file, home))),
    ),
  };
}

/** Whether a file changed, under any path, or is below a changed symlink or submodule. */
export function changedFileMatcher(changed: readonly string[]): (file: string) => boolean {
  const names = new Set(changed);
  const same = new Set(changed.map(canonicalPath));
  const behind = (path: string): boolean => names.has(path) || (dirname(path) !== path && behind(dirname(path)));
  return (file) => behind(relativeToCwd(file)) || same.has(canonicalPath(file));
}

/** An empty folder is a submodule that is not checked out. */
const isEmpty = (path: string): boolean => statSync(path).isDirectory() && readdirSync(path).length === 0;

/** Changed files that were inputs and no longer are: deleted, in a missing submodule, moved out of reach, or no longer recognized. */
export function removedInputs({ parsed }: Pick<DiscoveredInputs, 'parsed'>, change: ChangeSet): string[] {
  const { files } = change;
  const read = new Set(parsed.map(({ file }) => canonicalPath(file)));
  const here = new Set(files.filter((file) => existsSync(file) && !isEmpty(file)));
  const left = [...here].filter((file) => isInputName(basename(file)) && !read.has(canonicalPath(file)));
  const held = new Set(
    [...readFilesBefore(change, left)].flatMap(([file, text]) => (isRecognized(parseInput({ file, text })) ? file : [])),
  );
  return files.filter((file) => !here.has(file) || held.has(file));
}

const keyOf = ({ file, pointer }: { readonly file: string; readonly pointer: string }): string => JSON.stringify([file, pointer]);

const isBelow = (file: string, folder: string): boolean =>
  folder === '.' || folder === '' ? !file.startsWith('../') && !isAbsolute(file) : file.startsWith(`${folder}/`);
