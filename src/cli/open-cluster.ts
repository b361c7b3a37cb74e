/** Opens the one cluster of a command that answers without a plan, from files or with `--live`. */
import { withRequests } from '../input/collect/requests.js';
import { collectedResources } from '../input/collect/resources.js';
import { snapshotParts } from '../input/collect/snapshot.js';
import { resourceRequestsOf } from '../engine/judge/rule/requests.js';
import { settings } from '../project/config/settings.js';
import type { DiscoveredInputs } from '../input/load/discovered-inputs.js';
import { inputPaths } from '../project/discovery/discover.js';
import { normalizePath, readTextFile } from '../project/discovery/files.js';
import { observationOf } from '../maintenance/gate/observation.js';
import { type Cluster, hasPlacedPods, hintForMissing, refuseOversized, refuseUnknownWorkloads } from '../maintenance/cluster.js';
import { factsOfMaintenance, openCluster } from '../project/maintenance/open-cluster.js';
import type { Progress } from '../model/progress.js';
import { loadRuleset } from '../project/rules/ruleset.js';
import type { Parsed } from '../input/read/fragment.js';
import { isSnapshot } from '../input/read/kubectl/snapshot.js';
import { parseInput } from '../input/read/parse.js';
import { escape } from '../model/escape.js';
import { collectSnapshot } from './collect/cluster.js';
import { kubectlFor, type KubectlTarget } from './collect/kubectl.js';
import type { Values } from './command.js';
import { CommandError } from '../model/command-error.js';
import { optionsOf } from './flags/options.js';
import { outputTargets } from './flags/targets.js';
import { printRuleProblems, refuseOverwriting } from './output.js';
import { printToStderr } from './terminal/streams.js';

export interface ClusterValues extends Values, KubectlTarget {
  readonly live?: boolean;
  /** A snapshot that stands for the live cluster. */
  readonly current?: string;
  readonly 'helm-releases'?: boolean;
}

/** What a command needs: the pods with their nodes, or the versions and configurations of all components. */
type Need = 'pods' | 'versions' | 'both';

const LIVE_FILE = '<cluster>';

/** The snapshot gets the name of the live cluster, so that the same configuration applies, wherever the file is. */
export function storedSnapshot(path: string): Parsed {
  const text = readTextFile(normalizePath(path));
  if (typeof text !== 'string') throw new CommandError(`cannot read ${path}: ${text.why}`);
  const parsed = parseInput({ file: LIVE_FILE, text });
  // Only an invalid file is read a second time, for errors with its own name.
  return parsed.problems.length === 0 && isSnapshot(parsed.documents[0]) ? parsed : observationOf(parseInput({ file: path, text })).parsed;
}

async function liveSnapshot(values: ClusterValues, progress: Progress, need: Need): Promise<Parsed> {
  const { rules } = await loadRuleset(settings(values.config).rules);
  const scope = { kubelets: () => need !== 'pods', secretNames: false, metrics: need !== 'pods', helmReleases: values['helm-releases'] };
  const snapshot = await collectSnapshot(
    kubectlFor(values),
    withRequests(collectedResources(), resourceRequestsOf(rules)),
    scope,
    progress,
  );
  return parseInput({ file: LIVE_FILE, text: snapshotParts(snapshot).join('') });
}

/** Prints the warnings about the input. Throws a CommandError if it is invalid. */
export async function openFromArguments(
  paths: readonly string[],
  values: ClusterValues,
  progress: Progress,
  need: Need,
  discovered?: DiscoveredInputs,
): Promise<Cluster> {
  const { live, current } = values;
  const unused = live ? undefined : (['context', 'kubeconfig', 'helm-releases'] as const).find((name) => values[name] !== undefined);
  if (unused) throw new CommandError(`--${unused} needs --live`);
  const snapshot = live ? await liveSnapshot(values, progress, need) : current === undefined ? undefined : storedSnapshot(current);
  const options = optionsOf(values);
  const facts = current === undefined ? undefined : factsOfMaintenance(paths, options, [current], progress);
  const cluster = await openCluster(paths, options, progress, snapshot, snapshot ? facts : discovered);
  refuseUnknownWorkloads(cluster.inventory, '--scalable', options.scalable);
  const { context, inventory, warnings, sources } = cluster;
  progress.end();
  if (need !== 'versions') refuseOversized(cluster);
  if (need !== 'versions' && !hasPlacedPods(inventory))
    throw new CommandError('the input has no pods with their nodes', hintForMissing('pods', context.inputs.parsed));
  if (printRuleProblems(context.ruleset.problems) !== 0) throw new CommandError('a custom rule is invalid');
  for (const { output } of outputTargets(values))
    refuseOverwriting(output, [...inputPaths(context.inputs.parsed, context.config), current ?? []].flat());
  // `upgradable` has them among its findings.
  for (const { message, evidence } of need === 'versions' ? [] : warnings) {
    const { file, line, column } = sources.locate(evidence[0].place);
    printToStderr(`${escape(`${file}:${line}:${column}: warning: ${message}`)}\n`);
  }
  return cluster;
}
