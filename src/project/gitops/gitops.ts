/** The entry points of the GitOps check, for `diff` and for `lint --gitops`. */
import type { Difference } from '../../report/compare/difference.js';
import type { Finding } from '../../model/finding.js';
import { uniqueBy } from '../../model/collections.js';
import { firstOf } from '../../model/list.js';
import { identityOf } from '../../engine/judge/findings/fingerprint.js';
import { versionBumps } from '../../gitops/bumps/bumps.js';
import { clusterVersions, scopeOfBumps } from '../../gitops/bumps/clusters.js';
import { declaredSides } from '../../gitops/bumps/declared.js';
import { changedSince } from '../changes/git.js';
import { findJobEdits, repeatInBase } from '../changes/job-edits.js';
import { configFrom, inFolder, locateSide, type SideLocation } from '../changes/load-side.js';
import { loadConfiguration } from '../config/settings.js';
import { relativeToCwd } from '../discovery/files.js';
import type { GitOpsSettings, LintOptions, ProjectOptions } from '../../model/options.js';
import { isDumped, type Repository } from '../../gitops/repository.js';
import { CommandError } from '../../model/command-error.js';
import { sampleRemarks } from '../../gitops/samples.js';
import { attribute } from './attribution.js';
import { compareRepositories, type RenderScope, type RepositoryChange } from '../../gitops/change.js';
import { desiredState, type DesiredState, withMoreFindings } from './desired-state.js';
import { cachingParser, type Parser } from '../../gitops/parser.js';
import { openRepository } from './repository.js';
import { lendSnapshots } from './shared-snapshot.js';
import { strayDumpRemarks, strayDumps, withoutFiles } from './stray-dumps.js';
import { InstalledTools } from './tools.js';
import { FolderTree } from './tree.js';
import { type Unjudged, unjudgedFiles, unjudgedFindings, unjudgedRemarks } from '../../gitops/unjudged.js';
import { indexedFiles } from '../changes/stored-files.js';
import { createViews, type Views } from '../../gitops/disclosure/publication.js';
import type { Progress } from '../../model/progress.js';
import { hiddenRunbooks } from '../discovery/folder-runbooks.js';
import { findRunbooks } from '../discovery/found-runbooks.js';
import { changedRunbooks, finderOf, type RunbookSearch } from './changed-runbooks.js';

export interface GitOpsDiff {
  readonly change: RepositoryChange;
  readonly base: DesiredState;
  readonly head: DesiredState;
  readonly views: Views;
  /** The snapshot files of the clusters whose manifests changed. */
  readonly changedSnapshots: ReadonlySet<string>;
  readonly unjudged: readonly Unjudged[];
  /** The doubts for the unjudged edits that concern more than an application. */
  readonly doubtsAbout: (edits: readonly Unjudged[]) => Finding[];
  readonly remarks: readonly string[];
  /** Describes the change by its objects, and moves new and worse findings to the edited lines. */
  readonly attribute: (difference: Difference) => Difference;
}

/** Both scopes give the same new, worse and resolved findings. */
export function prepareDiff(
  base: SideLocation,
  head: SideLocation,
  options: ProjectOptions,
  scope: 'reached' | 'all' = 'reached',
  progress?: Progress,
): GitOpsDiff {
  const parse = cachingParser();
  const [committed, edited] = [openSide(base, options, parse), openSide(head, options, parse)];
  const original = lendSnapshots(base, committed, edited) ? openSide(base, options, parse) : committed;
  const stray = options.inventory?.length ? [] : strayDumps(original, edited);
  const before = withoutFiles(original, stray);
  const after = withoutFiles(edited, stray);
  // A change cannot take its own files out of the check.
  const clusters = uniqueBy([...before.settings.clusters, ...after.settings.clusters], JSON.stringify);
  const exclude = before.settings.exclude.filter((pattern) => after.settings.exclude.includes(pattern));
  const listsPaths = before.settings.clusters.some(({ paths }) => paths.length > 0);
  const settings = { exclude, clusters: listsPaths ? clusters : clusters.map((cluster) => ({ ...cluster, paths: [] })) };
  const tools = new InstalledTools(options, progress);
  const compare = (wanted: RenderScope, eager: ReadonlySet<string>) => {
    const change = compareRepositories(before, after, settings, tools, wanted, eager);
    const declared = declaredSides(change);
    return { change, declared, derived: versionBumps(change, declared) };
  };
  const first = compare(scope === 'all' ? scope : new Set(), new Set());
  const { bumps, sources, testedTargets } = first.derived;
  const hasPostponed = first.change.head.deployments.postponed.size > 0;
  const needsClusters = scope !== 'all' && sources.length > 0 && (tools.allowRemote || hasPostponed);
  const wider = needsClusters ? scopeOfBumps(bumps, first.declared.head, first.change) : new Set<string>();
  const needsMore = needsClusters || (hasPostponed && testedTargets.size > 0);
  const { change, declared, derived } = needsMore ? compare(wider, testedTargets) : first;
  const versions = clusterVersions(change, declared.base);
  const bumped = new Set(derived.sources.map(({ file }) => file));
  const runbooks = changedRunbooks(change, { base: before, head: after });
  const linted = new Set([...runbooks.base, ...runbooks.head].flatMap(({ file, included }) => [file, ...included.keys()]));
  const unread = [...unjudgedFiles(change), ...runbooks.unlinted];
  const unjudged = [...derived.unjudged, ...unread.filter(({ file }) => !bumped.has(file) && !linted.has(file))];
  const baseState = desiredState(change, 'base', versions);
  const { state, views } = closing(tools, () => ({
    state: desiredState(change, 'head', versions, derived),
    views: createViews(change, derived.bumps),
  }));
  shareBuilds(tools, views, options);
  const doubtsAbout: GitOpsDiff['doubtsAbout'] = (edits) =>
    unjudgedFindings(
      edits.filter(({ isOfApplication }) => !isOfApplication),
      change,
      views.local.mask,
    );
  return {
    change,
    base: { ...baseState, findRunbooks: finderOf(runbooks.base) },
    head: { ...withMoreFindings(state, doubtsAbout(unjudged)), findRunbooks: finderOf(runbooks.head) },

    doubtsAbout,
    views,
    changedSnapshots: new Set(change.clusters.flatMap(({ changed, snapshot }) => (snapshot && changed.length > 0 ? [snapshot.file] : []))),
    unjudged,
    remarks: [
      ...derived.remarks,
      ...guessedSnapshotRemarks(change),
      ...snapshotRemarks(change),
      ...inventoryRemarks(change),
      ...sampleRemarks(change),
      ...strayDumpRemarks(stray),
      ...unjudgedRemarks(unjudged),
    ],
    attribute: (difference) => attribute(change, difference),
  };
}

/** Other jobs may read a result only if git stores all that was read for it. */
function shareBuilds(tools: InstalledTools, { published }: Views, { showUncommitted }: ProjectOptions): void {
  if (!published && !showUncommitted) tools.shareBuilds();
}

/** The check of overrides and the views render again. */
function closing<T>(tools: InstalledTools, use: () => T): T {
  try {
    return use();
  } finally {
    tools.close();
  }
}

/** The manifests of the working directory. With `changedSince`, only the hazards in them that are new since then. */
export function prepareLint(
  paths: readonly string[],
  options: LintOptions,
  progress?: Progress,
  parse = cachingParser(),
): DesiredState & { readonly views: Views } {
  if (paths.includes('-')) throw new CommandError('--gitops cannot read standard input', 'save the manifests in a file');
  const here = { ...locateSide('.', true), paths };
  if (options.changedSince === undefined) {
    const repository = openSide(here, options, parse);
    const tools = new InstalledTools(options, progress);
    const state = compareRepositories(repository, repository, repository.settings, tools, 'all', new Set());
    const views = closing(tools, () => createViews(state, []));
    shareBuilds(tools, views, options);
    return { ...desiredState(state, 'head', clusterVersions(state, declaredSides(state).head)), views };
  }
  const revision = locateSide(changedSince(options.changedSince).base, true);
  try {
    const edits = options.committedOnly && findJobEdits(revision);
    if (edits) repeatInBase(edits, revision);
    const { base, head, views, change, unjudged } = prepareDiff(
      { ...revision, paths: paths.map((path) => relativeToCwd(path)) },
      here,
      options,
      'reached',
      progress,
    );
    const ofApplications = unjudged.filter(({ isOfApplication }) => isOfApplication);
    const notes = unjudgedFindings(ofApplications, change, views.local.mask);
    const identity = (finding: Finding): string => finding.severity + identityOf(finding);
    const findings: DesiredState['findings'] = (rules) => {
      const known = new Set(base.findings(rules).map(identity));
      return [...head.findings(rules).filter((finding) => !known.has(identity(finding))), ...notes];
    };
    return { ...head, extraPlans: () => [], findings, views };
  } finally {
    revision.remove();
  }
}

type OpenedSide = Repository & RunbookSearch & { readonly settings: GitOpsSettings };

function openSide(side: SideLocation, options: ProjectOptions, parse: Parser): OpenedSide {
  const named = options.config === undefined ? undefined : configFrom(options.config, side, process.cwd());
  side.complete?.();
  return inFolder(side.folder, () => {
    const config = loadConfiguration(named, side.root);
    const tracked = side.stored ?? indexedFiles(side.folder);
    const stored = options.showUncommitted ? undefined : tracked;
    const tree = new FolderTree(side.folder, side.paths.map(relativeToCwd), parse, stored, side.workingTree);
    return {
      settings: config.of('.').gitops ?? { clusters: [], exclude: [] },
      listsPlans: (file) => inFolder(side.folder, () => config.of(file).listsPlans === true),
      hiddenRunbooks: () => (side.paths.length > 0 ? [] : inFolder(side.folder, () => hiddenRunbooks('.', tracked))),
      findRunbooks: (scan) => inFolder(side.folder, () => findRunbooks(scan, config)),
      ...openRepository(tree, side.paths, options.inventory, config),
    };
  });
}

const guessedSnapshotRemarks = ({ clusters }: RepositoryChange): string[] =>
  clusters.flatMap(({ name, guessedTarget, changed, snapshot }) =>
    guessedTarget === undefined || changed.length === 0
      ? []
      : [
          `The ${isDumped(snapshot) ? 'snapshot' : 'inventory'} ${name} is assumed to be of ${guessedTarget}: set gitops.clusters in premortem.yaml if it is not.`,
        ],
  );

function snapshotRemarks({ clusters, head }: RepositoryChange): string[] {
  const names = clusters.filter(({ changed, snapshot }) => changed.length > 0 && !snapshot).map(({ name }) => name);
  if (names.length === 0) return [];
  if (head.snapshots.length === 0)
    return ['Only the manifests were checked: a snapshot (premortem collect) would add scheduling, capacity, drains and outages.'];
  return [
    `No snapshot matches ${firstOf(names, 5)}, so only the manifests were checked: set gitops.clusters in premortem.yaml to simulate drains and outages.`,
  ];
}

function inventoryRemarks({ clusters }: RepositoryChange): string[] {
  const names = clusters.filter(({ changed, snapshot }) => changed.length > 0 && snapshot && !isDumped(snapshot)).map(({ name }) => name);
  if (names.length === 0) return [];
  return [
    `Only the manifests and the inventory of ${firstOf(names, 5)} were checked: a snapshot (premortem collect) would add the namespaces, workloads and Services that exist there.`,
  ];
}
