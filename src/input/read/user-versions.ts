/** Gives each cluster the version tables of the user that apply to it. */
import type { VersionTable } from '../../generated/versions.js';
import { type VersionTables, versionTablesOf } from '../../kubernetes/versions/tables.js';
import type { Inventory } from '../../model/inventory.js';
import { memoize, memoizeByItems } from '../../model/memoize.js';
import type { Parsed } from './fragment.js';
import { holdsVersionTables, validTablesIn } from './version-tables.js';

export interface UserVersions {
  /** The files with tables that only other files refer to. */
  readonly referenced: readonly Parsed[];
  /** The tables of all clusters together. */
  readonly all: VersionTables;
  /** Adds the tables of some files, such as its own or a plan's. Returns the same object if they add none. */
  readonly apply: (inventory: Inventory, files: readonly string[]) => Inventory;
}

/** The same tables give the same object, so that a dump is converted once for them. */
const combined = memoizeByItems((versionTables: readonly VersionTable[]) => versionTablesOf({ versionTables }));

/** Without `Parsed.versionFiles`, every table applies to every cluster. Undefined if there are no tables. */
export function userVersionsOf(files: readonly Parsed[]): UserVersions | undefined {
  const isScoped = files.some(({ versionFiles }) => versionFiles);
  const given = files.filter(holdsVersionTables);
  const sources = isScoped ? files.flatMap(({ versionFiles = [] }) => versionFiles) : given;
  const byName = new Map(sources.map((parsed) => [parsed.file, parsed]));
  if (byName.size === 0) return undefined;
  const tablesIn = new Map([...byName].map(([file, parsed]) => [file, validTablesIn(parsed)]));
  const tablesFor = new Map(files.map(({ file, versionFiles = isScoped ? [] : given }) => [file, versionFiles]));
  const variantsOf = memoize((_: Inventory) => new Map<string, Inventory>());
  return {
    referenced: [...byName.values()].filter(({ file }) => !tablesFor.has(file)),
    all: combined([...tablesIn.values()].flat()),
    apply(inventory, names) {
      const own: readonly VersionTable[] = inventory.versionTables ?? [];
      const added = [...new Set(names.flatMap((name) => tablesFor.get(name) ?? []).map(({ file }) => file))].filter((file) =>
        tablesIn.get(file)!.some((table) => !own.includes(table)),
      );
      if (added.length === 0) return inventory;
      return variantsOf(inventory).getOrInsertComputed(added.join('\n'), () => ({
        ...inventory,
        versionTables: [...own, ...added.flatMap((file) => tablesIn.get(file)!)],
      }));
    },
  };
}
