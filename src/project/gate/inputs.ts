/** The files of a gate: its snapshots, and the facts that the API does not have. */
import { dirname, parse, resolve } from 'node:path';
import { type ClusterState, clusterStateOf } from '../../gate/state.js';
import type { Finding } from '../../model/finding.js';
import type { Fragment, Parsed } from '../../read/fragment.js';
import { Remarks } from '../../model/remarks.js';
import { cursorOf } from '../../model/cursor.js';
import { isSnapshot, snapshotErrors } from '../../read/kubectl/snapshot.js';
import { readFile } from '../../load/documents.js';
import { parseInput } from '../../read/parse.js';
import type { Sources } from '../../report/reporter.js';
import { locator } from '../../source/location.js';
import type { Configuration } from '../config/settings.js';
import { configuredInventories } from '../discovery/ad-hoc-plans.js';
import { type DiscoveredInputs, discoverInputs } from '../discovery/discover.js';
import { canonicalPath, normalizePath, readTextFile, STDIN, walk } from '../discovery/files.js';
import { readLargeDump } from '../discovery/large-dump/read.js';
import { CommandError } from '../errors.js';
import type { Progress } from '../progress.js';

/** A snapshot, for the simulation and for the comparison. */
export interface Observation {
  readonly parsed: Parsed;
  readonly state: ClusterState;
}

export function errorWith(message: string, findings: readonly Finding[], locate: Sources['locate']): CommandError {
  const lines = findings.map(({ evidence, message: text }) => {
    const { file, line, column } = locate(evidence[0].place);
    return `${file}:${line}:${column}: ${text}`;
  });
  return new CommandError(message, lines.join('\n'));
}

/** Throws a CommandError unless the file is a valid snapshot. Another dump does not show whether its lists are complete. */
export function observationOf(parsed: Parsed): Observation {
  const { file, source, documents, problems } = parsed;
  const [snapshot] = documents;
  if (problems.length === 0 && (documents.length !== 1 || !isSnapshot(snapshot)))
    throw new CommandError(`${file} is not a snapshot`, 'create one with premortem collect');
  const errors = isSnapshot(snapshot) ? snapshotErrors(cursorOf(snapshot, { file, pointer: '/0', remarks: new Remarks() })) : [];
  if (!isSnapshot(snapshot) || problems.length + errors.length > 0)
    throw errorWith(`cannot read the snapshot ${file}`, [...problems, ...errors], locator(new Map([[file, source]])));
  return { parsed, state: clusterStateOf(file, snapshot) };
}

export function loadSnapshot(path: string, progress: Progress): Observation {
  const file = path === '-' ? STDIN : normalizePath(path);
  const content = readLargeDump(file, progress) ?? readTextFile(file);
  if (typeof content === 'string') return observationOf(parseInput({ file, text: content }));
  if ('why' in content) throw new CommandError(`cannot read ${file}: ${content.why}`);
  return observationOf(content);
}

export const NO_FACTS: DiscoveredInputs = { parsed: [], problems: [], unrecognizedFiles: [], inventory: undefined, asked: new Set() };

const hasLiveObjects = ({ authority, nodes, pods, workloads, budgets, services, webhooks, resources }: Fragment): boolean =>
  authority === 'dumped' &&
  [nodes, pods, workloads, budgets, services, webhooks, resources].some((list) => list !== undefined && list.length > 0);

export const isLiveDump = (parsed: Parsed): boolean => parsed.documents.some(isSnapshot) || readFile(parsed).fragments.some(hasLiveObjects);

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
  const filter = { skips: (file: string) => own.has(canonicalPath(file)), parse: parseInput, walk, mayBeEmpty: true };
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

export const severalClusters = (names: readonly string[]): CommandError =>
  new CommandError(`the files describe several clusters: ${names.join(', ')}`, 'name the files of this cluster with --inventory');
