import { existsSync } from 'node:fs';
import { isPlan } from '../../input/load/documents.js';
import type { Parsed } from '../../input/read/fragment.js';
import type { Settings } from '../../engine/policy/settings.js';
import { glob, isGlob } from './glob.js';

/** The default inventories that a change removed from the settings and that still exist, relative to the working directory. */
export function removedInventories(before: Settings | undefined, now: Settings): readonly string[] {
  if (!before?.inventory) return [];
  const named = new Set(now.inventory?.map(({ value }) => value));
  return before.inventory.map(({ value }) => value).filter((value) => !named.has(value) && exists(value));
}

/** The files of the arguments that contain no plan: in `lint plans/drain.yaml bundle/`, the cluster for a plan with none beside it. */
export function namedFacts(byArgument: readonly (readonly string[])[], parsed: readonly Parsed[]): string[] {
  const plans = new Set(parsed.filter(({ documents }) => documents.some(isPlan)).map(({ file }) => file));
  return byArgument.filter((files) => !files.some((file) => plans.has(file))).flat();
}

const exists = (path: string): boolean => (isGlob(path) ? glob(path).length > 0 : existsSync(path));
