/** The files of a gate: its snapshots, and the facts that the API does not have. */
import { dirname, parse, resolve } from 'node:path';
import type { Parsed } from '../../input/read/fragment.js';
import { isSnapshot } from '../../input/read/kubectl/snapshot.js';
import { parseInput } from '../../input/read/parse.js';
import type { Configuration } from '../../engine/policy/settings.js';
import { configuredInventories } from '../discovery/ad-hoc-plans.js';
import { type DiscoveredInputs, NO_FACTS, isLiveDump } from '../../input/load/discovered-inputs.js';
import { discoverInputs } from '../discovery/discover.js';
import { canonicalPath, normalizePath, readTextFile, STDIN } from '../discovery/files.js';
import { readLargeDump } from '../discovery/large-dump/read.js';
import { CommandError, severalClusters } from '../../model/command-error.js';
import type { Progress } from '../../model/progress.js';
import { type Observation, observationOf } from '../../maintenance/gate/observation.js';

export function loadSnapshot(path: string, progress: Progress): Observation {
  const file = path === '-' ? STDIN : normalizePath(path);
  const content = readLargeDump(file, progress) ?? readTextFile(file);
  if (typeof content === 'string') return observationOf(parseInput({ file, text: content }));
  if ('why' in content) throw new CommandError(`cannot read ${file}: ${content.why}`);
  return observationOf(content);
}

/**
 * The files from the paths, else the configuration, else the working directory, as for `lint --run`. Dumps and manifests of API objects are
 * left out, because the gate observes those itself.
 */
export function discoverFacts(
  paths: readonly string[],
  snapshots: readonly string[],
  config: Configuration,
  progress: Progress,
): DiscoveredInputs {
  const named = paths.length > 0 ? paths : configuredInventories(config);
  // A container often starts in the root directory.
  if (named.length === 0 && parse(resolve()).base === '') return NO_FACTS;
  const own = new Set(snapshots.map(canonicalPath));
  const filter = { skips: (file: string) => own.has(canonicalPath(file)), mayBeEmpty: true };
  const found = discoverInputs(named, undefined, config, progress, undefined, filter);
  const files = found.parsed.map((one): Parsed => ({ ...one, factsOnly: true }));
  const dumps = files.filter(isLiveDump);
  const parsed = files.filter((one) => !dumps.includes(one) && !one.runbook);
  const clusters = new Set(
    [...dumps.filter(({ documents }) => documents.some(isSnapshot)).map(({ file }) => file), ...snapshots].map((file) =>
      resolve(dirname(file)),
    ),
  );
  const folders = [...new Set(parsed.map(({ file }) => dirname(file)))].filter((folder) => folder !== '.' && clusters.has(resolve(folder)));
  if (folders.length > 1) throw severalClusters(folders);
  return { ...found, parsed };
}
