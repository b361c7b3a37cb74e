import { BUILT_IN_SPECS, type VersionKind, type VersionSpecs, type VersionTable } from '../../generated/versions.js';
import type { Inventory } from '../../model/inventory.js';
import { memoize } from '../../model/memoize.js';

/** The version data that applies to a cluster. Its identity and that of its lists are stable, so both can be keys for `memoize`. */
export interface VersionTables {
  /** The `spec` of every table of a kind: the built-in ones in the order of their paths, then the user's. */
  of<Kind extends VersionKind>(kind: Kind): readonly VersionSpecs[Kind][];
}

function tablesFrom(load: (kind: VersionKind) => readonly unknown[]): VersionTables {
  const loaded = new Map<VersionKind, readonly unknown[]>();
  return {
    of: <Kind extends VersionKind>(kind: Kind) => loaded.getOrInsertComputed(kind, () => load(kind)) as readonly VersionSpecs[Kind][],
  };
}

/** The tables of `versions/`. Use `versionTablesOf` wherever there is a cluster. */
export const BUILT_IN_TABLES = tablesFrom((kind) => JSON.parse(BUILT_IN_SPECS[kind]) as unknown[]);

const withBuiltIn = memoize((own: readonly VersionTable[]) =>
  tablesFrom((kind) => [...BUILT_IN_TABLES.of(kind), ...own.filter((table) => table.kind === kind).map(({ spec }) => spec)]),
);

/** The built-in tables and the user's tables for this cluster. */
export const versionTablesOf = ({ versionTables }: Pick<Inventory, 'versionTables'>): VersionTables =>
  versionTables ? withBuiltIn(versionTables) : BUILT_IN_TABLES;
