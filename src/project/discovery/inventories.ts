import { existsSync } from 'node:fs';
import type { Settings } from '../../engine/policy/settings.js';
import { glob, isGlob } from './glob.js';
import { matchesPath } from '../../source/paths.js';
import { canonicalPath } from './files.js';

/** The default inventories that a change removed from the settings and that still exist, relative to the working directory. */
export function removedInventories(before: Settings | undefined, now: Settings): readonly string[] {
  if (!before?.inventory) return [];
  const named = new Set(now.inventory?.map(({ value }) => value));
  return before.inventory.map(({ value }) => value).filter((value) => !named.has(value) && exists(value));
}

/** The paths on the command line that describe a cluster. `--inventory` selects within a folder that is also named. */
export const namedClusterPaths = (paths: readonly string[], inventory: readonly string[] = []): string[] => [
  ...inventory,
  ...paths.filter((path) => !inventory.some((selected) => matchesPath(canonicalPath(selected), canonicalPath(path)))),
];

const exists = (path: string): boolean => (isGlob(path) ? glob(path).length > 0 : existsSync(path));
