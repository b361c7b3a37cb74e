/** Plans that need no file: the commands of `--run` and the drills of `--drill`. */
import { dirname, join } from 'node:path';
import type { Configuration } from '../../engine/policy/settings.js';
import { CommandError, quoted } from '../../model/command-error.js';
import type { DesiredState } from '../gitops/desired-state.js';
import type { Progress } from '../../model/progress.js';
import { describesCluster, type DiscoveredInputs, isLiveDump } from '../../input/load/discovered-inputs.js';
import { factsByFolder, isDrillFile, loadDrill, uniquePlans } from './drills.js';
import { canonicalPath, normalizePath } from './files.js';
import { discoverInputs } from './discover.js';
import type { Finding } from '../../model/finding.js';
import { type Inventory, findNode, isControlPlane, namesOfNode } from '../../model/inventory.js';
import { COMMANDS_FILE, COMMANDS_PLAN } from '../../model/plan.js';
import type { Parsed } from '../../input/read/fragment.js';
import { API_VERSION, isNative } from '../../input/read/native/kind.js';
import { read } from '../../input/load/read.js';
import { hasClusterData, readFile } from '../../input/load/documents.js';
import { clustersOf } from '../../input/read/join/clusters.js';
import { parseInput } from '../../input/read/parse.js';
import { glob, isGlob } from './glob.js';
import type { AdHocPlans } from '../../model/options.js';
import { localRenderers } from './local-charts.js';
import { repositoryFiles } from './repository-files.js';
import { refuseNamedPlans, withUnusedFiles } from './unused-files.js';

/** Replaces the discovered plans by the requested ones, for every cluster. Throws if one of them would be simulated on no cluster. */
export function withAdHocPlans(discovered: DiscoveredInputs, { run = [], drill = [] }: AdHocPlans): DiscoveredInputs {
  if (run.some((command) => command.trim() === '')) throw new CommandError('--run needs a value: COMMAND');
  const drillFiles = new Set(drill.filter(isDrillFile).map(canonicalPath));
  const facts = discovered.parsed.map((file): Parsed => ({ ...file, factsOnly: true }));
  const clusters = clustersIn(facts.filter(({ file }) => discovered.inventory?.includes(file) ?? true));
  if (clusters.length === 0) {
    // An invalid inventory is reported at its own lines.
    if (read(facts).invalid) return { ...discovered, parsed: facts };
    throw new CommandError(
      `no cluster to simulate on${discovered.problems[0] ? `: ${discovered.problems[0].message}` : ''}`,
      'run premortem collect first, or give the path of an inventory or a dump',
    );
  }
  const drills = [...new Set(drill)].map((name) => drillPlans(name, clusters));
  const commands = run.length > 0 ? clusters.map((cluster) => commandPlan(run, cluster)) : [];
  return {
    ...discovered,
    parsed: [
      ...facts.filter(({ file }) => !drillFiles.has(canonicalPath(file))),
      ...uniquePlans([...commands, ...drills.flatMap(({ plans }) => plans)]),
    ],
    // Each of these plans names the files of its cluster.
    inventory: undefined,
    notes: [...(discovered.notes ?? []), ...drills.flatMap(({ skipped }) => skipped)],
  };
}

/** All files are read together, as for a plan beside them, unless several folders have nodes: then each folder is a cluster. */
function clustersIn(files: readonly Parsed[]): readonly Inventory[] {
  const inventories = fleetIn(files) ?? read(files.filter(hasClusterData)).inventories;
  return inventories.filter((inventory) => describesCluster(inventory, files));
}

/** The inventories of each folder, if the files describe several clusters with nodes. */
function fleetIn(files: readonly Parsed[]): readonly Inventory[] | undefined {
  const groups = factsByFolder(files);
  if (groups.length < 2) return undefined;
  const clusters = groups.flatMap((group) => clustersOf(group.flatMap((one) => readFile(one).fragments)));
  const withNodes = clusters.filter(({ fragments }) => fragments.some(({ nodes }) => nodes?.length));
  if (withNodes.length < 2) return undefined;
  const inventories = groups.flatMap((group) => read(group).inventories);
  return isOneCluster(inventories, files) ? undefined : inventories;
}

/** Whether an inventory in one folder only adds facts to the nodes of the dump in another. */
function isOneCluster(inventories: readonly Inventory[], files: readonly Parsed[]): boolean {
  const withNodes = inventories.filter(({ nodes }) => nodes.length > 0);
  if (withNodes.length !== 2) return false;
  const isDumped = (inventory: Inventory): boolean => files.some((one) => inventory.files.includes(one.file) && isLiveDump(one));
  const dumped = withNodes.find(isDumped);
  const written = withNodes.find((inventory) => !isDumped(inventory));
  if (!dumped || !written || written.kubernetesVersion !== undefined || written.nodes.some(isControlPlane)) return false;
  return written.nodes.flatMap(namesOfNode).every((name) => findNode(dumped, name));
}

/** One step per command. The plan is placed beside the inventory, so that the same configuration applies to both. */
function commandPlan(commands: readonly string[], cluster: Inventory): Parsed {
  const text = [
    `apiVersion: ${API_VERSION}`,
    'kind: ChangePlan',
    `metadata: { name: ${COMMANDS_PLAN} }`,
    'spec:',
    '  steps:',
    ...commands.map((command) => `    - action: run\n      command: ${JSON.stringify(command)}`),
    '',
  ].join('\n');
  const file = normalizePath(join(dirname(cluster.at.file), COMMANDS_FILE));
  return {
    ...parseInput({ file, text }),
    inventory: [...cluster.files],
    repository: repositoryFiles(COMMANDS_FILE),
    ...localRenderers(COMMANDS_FILE),
  };
}

/** A drill for each cluster that it applies to, and a note for each other cluster. */
function drillPlans(name: string, clusters: readonly Inventory[]): { plans: Parsed[]; skipped: Finding[] } {
  const plans: Parsed[] = [];
  const skipped: Finding[] = [];
  for (const cluster of clusters) {
    const loaded = loadDrill({ value: name, folder: '.', place: { file: cluster.at.file, pointer: cluster.at.pointer } }, cluster);
    if ('rule' in loaded) skipped.push(loaded);
    else plans.push(loaded);
  }
  const [first] = plans;
  if (!first) throw new CommandError(skipped[0]!.message);
  if (first.problems.length === 0 && !first.documents.some((document) => isNative(document, 'Drill')))
    throw new CommandError(`${quoted(name)} contains no document of kind Drill`);
  return { plans, skipped };
}

/**
 * The inputs of a run with `--run` or `--drill`. The cluster comes from the command line, else the configuration, else the
 * working directory.
 */
export function discoverAdHocInputs(
  paths: readonly string[],
  options: AdHocPlans & { readonly inventory?: readonly string[] | undefined },
  config: Configuration,
  progress: Progress,
  desired?: DesiredState,
): DiscoveredInputs {
  const discovered =
    paths.length > 0
      ? discoverInputs(paths, options.inventory, config, progress, undefined, desired)
      : discoverInputs(options.inventory ?? configuredInventories(config), undefined, config, progress, undefined, desired);
  refuseNamedPlans(
    paths.filter((path) => !options.drill?.includes(path)),
    discovered.parsed,
    '--run and --drill replace all plans',
  );
  const inputs = withAdHocPlans(desired?.overlay(discovered) ?? discovered, options);
  return desired || options.inventory || inputs.notes?.some(({ rule }) => rule === 'input/drill') ? inputs : withUnusedFiles(inputs);
}

/** The paths under `inventory` in the configuration of the working directory. */
export function configuredInventories(config: Configuration): string[] {
  return (config.of('.').inventory ?? []).flatMap(({ value }) => {
    const matches = isGlob(value) ? glob(value) : [];
    // A pattern without matches is kept, so that it is reported as missing.
    return matches.length > 0 ? matches : [value || '.'];
  });
}
