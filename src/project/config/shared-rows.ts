import type { Configuration, Settings } from '../../engine/policy/settings.js';
import { describeRow } from '../../model/command-row.js';

/** A change cannot excuse itself with a row of `commands`, so only those apply that its base has too. */
export function withSharedRows(now: Configuration, baseSettings: (file: string) => Settings): Configuration {
  const known = new Map<Settings, Map<string, Settings>>();
  function of(path: string): Settings {
    const settings = now.of(path);
    const { commands: all = [] } = settings;
    const earlier = new Set(all.length > 0 ? baseSettings(now.pathOf(path)).commands?.map(describeRow) : []);
    const commands = all.filter((row) => earlier.has(describeRow(row)));
    const same = known.getOrInsertComputed(settings, () => new Map());
    return same.getOrInsert(commands.map(describeRow).join('\n'), commands.length === all.length ? settings : { ...settings, commands });
  }
  return { ...now, of, all: () => [...known.values()].flatMap((same) => [...same.values()]) };
}
