import { dirname } from 'node:path';
import { identified } from '../../model/wording.js';
import type { Parsed } from '../../input/read/fragment.js';
import { inventoryReferences } from '../../input/load/inventory-files.js';
import { holdsVersionTables, isVersionTable } from '../../input/read/version-tables.js';
import { folderOf, matchesPath, resolve } from '../../source/paths.js';
import type { Configuration, Entry } from '../../engine/policy/settings.js';
import { fileProblem } from './file-problem.js';
import { canonicalPath, STDIN } from './files.js';
import { glob, isGlob } from './glob.js';
import type { Loader } from './loader.js';

const folderPath = (file: string): string => canonicalPath(dirname(file));
const isWithin = (folder: string, top: string): boolean => `${folder}/`.startsWith(top.endsWith('/') ? top : `${top}/`);

/** Loads the tables that an entry of `versions` names. */
function loadEntry({ value, place }: Entry, { take, parsed, problems }: Loader): Parsed[] {
  const reported = problems.length;
  const names = new Set((isGlob(value) ? glob(value) : [value || '.']).flatMap((path) => take(path, place, true)));
  // A file that cannot be parsed is reported at its own lines.
  const tables = parsed.filter((one) => names.has(one.file) && (holdsVersionTables(one) || one.problems.length > 0));
  if (tables.length === 0 && problems.length === reported)
    problems.push(fileProblem(place.file, identified(`${value} holds no version table`, 'versions/no-table', value), place));
  return tables;
}

/** The nearest folder, from a table's own upwards, that holds other input. */
function scopeOf(table: Parsed, inputFolders: readonly string[]): string {
  let folder = folderPath(table.file);
  const holdsInput = (top: string): boolean => inputFolders.some((one) => isWithin(one, top));
  while (!holdsInput(folder) && dirname(folder) !== folder) folder = dirname(folder);
  return folder;
}

/**
 * Loads the version tables that configurations list, and notes on each input which tables apply to it: those that its configuration lists,
 * that it names as inventory, or that are among `paths`. Any other table applies to the inputs in and below its folder.
 */
export function withVersionFiles(loader: Loader, configuration: Configuration, paths: readonly string[]): readonly Parsed[] {
  const byEntry = new Map<string, Parsed[]>();
  const listedFor = ({ file }: Pick<Parsed, 'file'>): Parsed[] =>
    (configuration.of(file).versions ?? []).flatMap((entry) =>
      byEntry.getOrInsertComputed(JSON.stringify(entry.place), () => loadEntry(entry, loader)),
    );
  const inputs = loader.parsed.filter((one) => one.runbook !== undefined || !one.documents.every(isVersionTable));
  const listed = new Map(inputs.map((input) => [input, listedFor(input)]));
  // A cluster that is read live has no file.
  if (inputs.length === 0) listedFor({ file: '.' });
  const tables = loader.parsed.filter(holdsVersionTables);
  if (tables.length === 0) return loader.parsed;

  const named = new Set(paths.map((path) => canonicalPath(path === '-' ? STDIN : path)));
  const everywhere = tables.filter((table) => !listed.has(table) && named.has(canonicalPath(table.file)));
  const configured = new Set([...byEntry.values()].flat());
  const folders = inputs.map(({ file }) => folderPath(file));
  const scopes = new Map(tables.filter((table) => !configured.has(table)).map((table) => [table, scopeOf(table, folders)]));
  const appliesTo = (input: Parsed, table: Parsed): boolean =>
    table === input ||
    (scopes.has(table) && isWithin(folderPath(input.file), scopes.get(table)!)) ||
    inventoryReferences(input).some(({ value }) => matchesPath(table.file, resolve(folderOf(input.file), value)));
  return loader.parsed.map((input) => {
    const own = listed.get(input);
    if (!own) return input;
    return { ...input, versionFiles: [...new Set([...own, ...tables.filter((table) => appliesTo(input, table)), ...everywhere])] };
  });
}
