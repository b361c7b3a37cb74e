/** Reads the files, configuration and rules of the one cluster that a command answers for. */
import { type Cluster, clusterIn } from '../../maintenance/cluster.js';
import type { Parsed } from '../../input/read/fragment.js';
import { withLastingFacts } from '../../input/read/native/lasting-facts.js';
import { holdsVersionTables } from '../../input/read/version-tables.js';
import { loadConfiguration } from '../config/settings.js';
import { configuredInventories } from '../discovery/ad-hoc-plans.js';
import type { DiscoveredInputs } from '../../input/load/discovered-inputs.js';
import { discoverInputs } from '../discovery/discover.js';
import { discoverFacts } from './gate-inputs.js';
import type { RunOptions } from '../../model/options.js';
import type { Progress } from '../../model/progress.js';
import { loadRuleset } from '../rules/ruleset.js';
import { withToday } from '../system/today.js';
import { namedClusterPaths } from '../discovery/inventories.js';
import { refuseNamedPlans } from '../discovery/unused-files.js';

/**
 * With a live `snapshot`, the paths only add what the API does not have. `discovered` are the files of the paths, if they have been read.
 * Throws a CommandError unless there is one valid cluster.
 */
export async function openCluster(
  paths: readonly string[],
  options: RunOptions,
  progress: Progress,
  snapshot?: Parsed,
  discovered?: DiscoveredInputs,
): Promise<Cluster> {
  const config = loadConfiguration(options.config);
  const given = namedClusterPaths(paths, options.inventory);
  const named = given.length > 0 ? given : configuredInventories(config);
  const found = discovered ?? (snapshot ? discoverFacts(named, [], config, progress) : discoverInputs(named, undefined, config, progress));
  if (!discovered) refuseNamedPlans(paths, found.parsed, 'this command reads only a cluster');
  const parsed = [
    ...(snapshot ? [{ ...snapshot, versionFiles: found.parsed.filter(holdsVersionTables) }] : []),
    ...found.parsed.filter(({ runbook }) => !runbook),
  ].map((one): Parsed => ({ ...one, factsOnly: true }));
  const ruleset = await loadRuleset(parsed.flatMap(({ file }) => config.of(file).rules));
  const inputs = { ...found, parsed, inventory: undefined };
  return clusterIn({ paths, options: withToday(options), config, ruleset, inputs }, undefined);
}

/** The files that add to the live cluster during a maintenance. `skipped` are the paths of its snapshots and its forecast. */
export function factsOfMaintenance(
  paths: readonly string[],
  options: RunOptions,
  skipped: readonly string[],
  progress: Progress,
): DiscoveredInputs {
  const facts = discoverFacts(namedClusterPaths(paths, options.inventory), skipped, loadConfiguration(options.config), progress);
  return { ...facts, parsed: facts.parsed.map(withLastingFacts) };
}
