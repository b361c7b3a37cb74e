import { resolve } from 'node:path';
import type { Configuration, Settings } from '../../engine/policy/settings.js';

export interface BaseConfiguration {
  /** The settings for a file, whether or not it exists. */
  readonly settingsOf: (file: string) => Settings;
  readonly folder: string;
}

/**
 * Applies the rules, severities, thresholds, locks, drills and inventories of the base configuration to the current documents.
 * Suppressions stay current because they are deliberate, and so do tolerations and the baseline, whose growth is reported.
 */
export function withBaseConfiguration(now: Configuration, { settingsOf, folder }: BaseConfiguration): Configuration {
  const known = new Map<Settings, Map<Settings, Settings>>();
  const of = (path: string): Settings => {
    const file = now.pathOf(path);
    const [was, is] = [settingsOf(file), now.of(file)];
    const same = known.get(was) ?? new Map<Settings, Settings>();
    known.set(was, same);
    const { file: _, ...terms } = was;
    const { cases, ignores, tolerations, baseline } = is;
    const settings = same.get(is) ?? {
      ...terms,
      rules: was.rules.map((one) => resolve(folder, one)),
      drills: was.drills.map((one) => ({ ...one, home: folder })),
      cases,
      ignores,
      tolerations,
      declarations: is.declarations ?? [],
      baseline,
      ...(is.file !== undefined && { file: is.file }),
    };
    same.set(is, settings);
    return settings;
  };
  return { ...now, of, all: () => [...known.values()].flatMap((same) => [...same.values()]) };
}
