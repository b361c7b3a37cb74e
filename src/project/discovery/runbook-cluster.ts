/** Finds the cluster of each runbook for which nothing names one. docs/reference/inputs.md states the order. */
import { dirname, isAbsolute, relative, resolve } from 'node:path';
import { hasNodes } from '../../input/load/discovered-inputs.js';
import { mayUseAsInventory } from '../../input/load/inventory-files.js';
import type { Parsed } from '../../input/read/fragment.js';
import type { Finding } from '../../model/finding.js';
import { firstOf } from '../../model/list.js';
import { identified } from '../../model/wording.js';
import { clusterFolderOf } from './bundles.js';
import { describesCluster, isOwnFormat, isTestData, mayDescribeCluster } from './cluster-files.js';
import { fileNote } from './file-problem.js';
import { canonicalPath, normalizePath, STDIN } from './files.js';
import type { Loader } from './loader.js';
import { hasPlan, type NamedFiles } from './named-files.js';
import { isWithin, rootOf } from './repository-files.js';

/** The folders above that of a runbook, nearest first. They end with its repository, or with an argument that is larger. */
function foldersAbove(plan: string, { folders, isComparison }: Loader): string[] {
  const own = dirname(plan);
  const root = relative(canonicalPath(own), isComparison ? canonicalPath('.') : rootOf(plan));
  const tops = [resolve(own, root), ...folders.keys()];
  const above: string[] = [];
  for (let here = resolve(own); here !== dirname(here) && tops.some((top) => isWithin(top, dirname(here))); here = dirname(here))
    above.push(normalizePath(isAbsolute(plan) ? dirname(here) : relative('.', dirname(here))));
  return above;
}

/**
 * The files that show the clusters around a runbook: that of the nearest folder above it, or else those below the nearest folder that has
 * any. Two are enough to leave the choice to the user, so a fleet is not read as a whole.
 */
function clustersAround(plan: string, loader: Loader, candidatesIn: (folder: string) => readonly string[]): string[] {
  const above = foldersAbove(plan, loader);
  if (above.length === 0) return [];
  const candidates = candidatesIn(above.at(-1)!).filter((file) => !isTestData(plan, file));
  const isCluster = (file: string): boolean => {
    const parsed = loader.openFacts(file);
    return parsed !== undefined && !parsed.runbook && describesCluster(plan, parsed);
  };
  for (const folder of above) {
    const own = candidates.find((file) => relative(folder, clusterFolderOf(file)) === '' && isCluster(file));
    if (own) return [own];
  }
  const outermostFirst = candidates.toSorted((a, b) => resolve(clusterFolderOf(a)).length - resolve(clusterFolderOf(b)).length);
  for (const folder of above) {
    const below = outermostFirst.filter((file) => isWithin(folder, file));
    const first = below.find(isCluster);
    if (first) return [first, below.find((file) => !isWithin(clusterFolderOf(first), file) && isCluster(file)) ?? []].flat();
  }
  return [];
}

function unusedClusterNote(plan: string, file: string): Finding {
  const text = `${file} is not used as the cluster of ${plan}, because it looks like test data or an example`;
  const message = identified(`${text}: name it on the command line to use it`, 'files/stray', file, plan);
  return fileNote('input/ignored', { file: plan, pointer: '' }, message, 'nothing names the file');
}

function severalClustersNote(plan: string, files: readonly string[]): Finding {
  const text = `${plan} may be for several clusters, such as ${firstOf(files, files.length)}, so none is used`;
  const message = identified(`${text}: name one on the command line, or under inventory in premortem.yaml`, 'files/several-clusters', plan);
  return fileNote('input/ignored', { file: plan, pointer: '' }, message, 'nothing names its cluster');
}

function removeFrom<T>(items: T[], isRemoved: (item: T) => boolean): void {
  const kept = items.filter((item) => !isRemoved(item));
  items.length = 0;
  for (const item of kept) items.push(item);
}

/**
 * Gives each runbook the files of its cluster, and marks those that have none. Manifests and configurations count only beside a snapshot, a
 * dump or an inventory. The loader forgets the files that nothing uses. `asked` are the files of the arguments. Returns a note for each
 * cluster that is left out.
 */
export function findRunbookClusters(loader: Loader, named: NamedFiles, asked: ReadonlySet<string>): Finding[] {
  const { parsed, unrecognized } = loader;
  const notes: Finding[] = [];
  const strays = new Set<string>();
  const loaded = (): Parsed[] => [...parsed, ...unrecognized];
  const earlier = new Set(loaded().map(({ file }) => file));
  const namedFiles = named.groups.flat();
  const unnamed = (): Parsed[] => loaded().filter((one) => !one.runbook && !namedFiles.includes(one));
  const listings = new Map<string, readonly string[]>();
  const candidatesIn = (folder: string) => listings.getOrInsertComputed(folder, () => loader.list(folder).filter(mayDescribeCluster));
  const taken = new Map<string, unknown>();

  function filesOf(folder: string): Parsed[] {
    taken.getOrInsertComputed(folder, () => loader.take(folder, undefined, true));
    return unnamed().filter(({ file }) => isWithin(folder, file));
  }

  for (const [index, plan] of parsed.entries()) {
    if (!plan.runbook || plan.inventory || plan.commandLine?.replaces) continue;
    const isUsable = ({ file }: Parsed): boolean => !isTestData(plan.file, file);
    const beside = unnamed().filter(({ file }) => mayUseAsInventory(plan, file));
    const isBeside = beside.some((one) => isUsable(one) && describesCluster(plan.file, one));
    const around = isBeside || plan.file === STDIN ? [] : clustersAround(plan.file, loader, candidatesIn);
    const found = (isBeside ? beside : around.length === 1 ? filesOf(clusterFolderOf(around[0]!)) : []).filter(isUsable);
    const leftOut = beside.filter((one) => !found.includes(one));
    for (const { file } of leftOut) strays.add(file);
    const files = [plan, ...found, ...namedFiles.filter(({ file }) => mayUseAsInventory(plan, file))].map(({ file }) => file);
    if (leftOut.length > 0 || around.length === 1) parsed[index] = { ...plan, inventory: files };
    if (found.length === 0 && namedFiles.length === 0) parsed[index] = { ...parsed[index]!, lacksCluster: true };
    const cluster = leftOut.find((one) => isOwnFormat(one) || (one.problems.length === 0 && hasNodes(one)));
    if (cluster) notes.push(unusedClusterNote(plan.file, cluster.file));
    if (around.length > 1) notes.push(severalClustersNote(plan.file, around));
  }
  const plans = parsed.filter(hasPlan);
  const isUnused = (file: string): boolean =>
    (strays.has(file) || !earlier.has(file)) && !plans.some((plan) => plan.file === file || mayUseAsInventory(plan, file));
  removeFrom(parsed, ({ file }) => isUnused(file) && !asked.has(file));
  removeFrom(unrecognized, ({ file }) => isUnused(file));
  return notes;
}
