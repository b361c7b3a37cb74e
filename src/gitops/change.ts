import type { GitOpsSettings } from '../model/options.js';
import { mayBeRunbook } from './areas/runbooks.js';
import { neededDownloads } from './downloads.js';
import { type Repository, SHARED, type Snapshot } from './repository.js';
import { isDocument } from '../source/file-names.js';
import { type ClusterChange, clusterChanges } from './clusters.js';
import { type Deployments, type RenderPolicy, targetOfDeployment } from './deploy.js';
import { renderReached, type Simulated } from './reach.js';
import { isSnapshotOf, renderRepository } from './targets.js';
import type { Tools } from './render/tools.js';
import { editsRunbook, mayAffectCluster } from './infrastructure-files.js';
import { differs } from './tree.js';

export interface RenderedRepository extends Repository {
  readonly deployments: Deployments;
}

/** What a pull request changes. Without a base, `base` is `head` itself. */
export interface RepositoryChange {
  readonly base: RenderedRepository;
  readonly head: RenderedRepository;
  readonly settings: GitOpsSettings;
  readonly clusters: readonly ClusterChange[];
  /** Added, changed and deleted files that were rendered or may affect a cluster. */
  readonly changedFiles: ReadonlySet<string>;
}

/** A manifest that no longer parses is broken, even if it now looks like a template or like no manifest at all. */
function isDamaged(file: string, before: Repository, { tree }: Repository): boolean {
  if (
    tree.kind(file) !== 'file' ||
    before.tree.text(file) === tree.text(file) ||
    before.tree.role(file) !== 'manifest' ||
    tree.role(file) === 'encrypted'
  )
    return false;
  const { problems, source } = tree.parsed(file);
  return problems.length > 0 && /^\s*[^\s#-]/m.test(source.text);
}

/** Whether a change can alter the findings about objects that it does not reach. */
function needsEverything(before: Repository, after: Repository): boolean {
  if (before === after) return true;
  const isPolicy = (file: string): boolean =>
    [before, after].some(({ tree, ownFiles }) => ownFiles.has(file) || tree.text(file)?.includes('premortem-ignore'));
  const files = [before, after].flatMap(({ tree, ownFiles }) => [...ownFiles, ...tree.files.filter(isDocument)]);
  // A snapshot that the base borrows from the head is a link there.
  return files.some((file) => before.tree.text(file) !== after.tree.text(file) && before.tree.kind(file) !== 'outside' && isPolicy(file));
}

function simulatedTargets({ snapshots, deployments }: RenderedRepository, settings: GitOpsSettings): Simulated {
  const [only] = snapshots.length === 1 ? snapshots : [];
  // Which cluster such a snapshot is of is inferred from the workloads of all targets.
  if (only && ![...deployments.targets.keys()].some((target) => isSnapshotOf(only, target, settings))) return () => () => true;
  return (target) => {
    const own = snapshots.filter((snapshot) => target === SHARED || isSnapshotOf(snapshot, target, settings));
    return own.length === 0 ? undefined : (other) => other === SHARED || own.some((snapshot) => isSnapshotOf(snapshot, other, settings));
  };
}

/** The targets to render in full. Of the others, builds that cannot affect the findings are neither rendered nor downloaded. */
export type RenderScope = 'all' | ReadonlySet<string>;

/** All builds of the `eager` targets are rendered too, but no more is downloaded for them. */
export function compareRepositories(
  before: Repository,
  after: Repository,
  settings: GitOpsSettings,
  tools: Tools,
  scope: RenderScope,
  eager: ReadonlySet<string>,
): RepositoryChange {
  const isWhole = (target: string): boolean => scope === 'all' || scope.has(target);
  const mayPostpone = scope !== 'all' && !needsEverything(before, after);
  const isLazy = (target: string): boolean => mayPostpone && !isWhole(target) && !eager.has(target);
  const offline = { ...tools, allowRemote: false };
  const downloaded = new Set<string | undefined>();
  const toolsOf = (id?: string): Tools =>
    scope === 'all' || downloaded.has(id) || (id && isWhole(targetOfDeployment(id))) ? tools : offline;
  try {
    for (;;) {
      const change = renderSides(before, after, settings, { isLazy, toolsOf });
      const needed = tools.allowRemote ? neededDownloads(change).filter((id) => toolsOf(id) === offline) : [];
      if (needed.length === 0) return change;
      for (const id of needed) downloaded.add(id);
    }
  } finally {
    tools.close();
  }
}

/** Without its root, the folders of the base were rendered as if they were applied by hand. */
function repairsRoot(base: Deployments, head: Deployments): boolean {
  if (base.hasController || !head.hasController) return false;
  const roots = new Set(head.renderings.map(({ owner }) => owner));
  return base.gaps.some(({ owner, error }) => error !== undefined && roots.has(owner));
}

function renderSides(before: Repository, after: Repository, settings: GitOpsSettings, policy: RenderPolicy): RepositoryChange {
  const render = (repository: Repository, earlier?: Deployments): RenderedRepository => ({
    ...repository,
    deployments: renderRepository(repository, (earlier ? before : after).tree, settings, policy, earlier),
  });
  const markDamaged = (files: Iterable<string>): void => {
    for (const file of files) if (isDamaged(file, before, after)) after.tree.reclassify(file, 'invalid');
  };
  markDamaged(before.tree.files.filter(isDocument));
  const base = render(before);
  markDamaged(base.deployments.used);
  const head = before === after ? base : render(after, base.deployments);
  if (!policy.isRootRepaired && repairsRoot(base.deployments, head.deployments))
    return renderSides(before, after, settings, { ...policy, isRootRepaired: true });
  base.deployments.addClustersOf(head.deployments);
  head.deployments.addClustersOf(base.deployments);
  renderReached(base.deployments, head.deployments, simulatedTargets(head, settings));
  const files = [base, head].flatMap(({ tree, deployments, snapshots }) => [
    ...snapshots.flatMap(({ inventory }) => inventory.files).filter((file) => tree.kind(file) === 'file'),
    ...deployments.used,
    ...tree.files.filter((file) => mayAffectCluster(tree, file)),
  ]);
  files.push(
    ...head.tree.files.filter((file) => (head.ownFiles.has(file) ? mayBeRunbook(file) : editsRunbook(file, base.tree, head.tree))),
  );
  const links = [...head.tree.outsideLinks].filter(([link, target]) => base.tree.outsideLinks.get(link) !== target).map(([link]) => link);
  const changedFiles = new Set([...links, ...[...new Set(files)].filter((file) => differs(file, base.tree, head.tree))].sort());
  return { base, head, settings, changedFiles, clusters: clusterChanges(base.deployments, head.deployments, head.snapshots, settings) };
}

/** The snapshots of one side that the other side has too, and of which a file is edited, added or deleted. */
export function editedSnapshots(change: RepositoryChange, side: 'base' | 'head'): Snapshot[] {
  const others = change[side === 'base' ? 'head' : 'base'].snapshots;
  // A snapshot that the base borrows from the head is a link there.
  const isEdited = (file: string): boolean => change.changedFiles.has(file) && change.base.tree.kind(file) !== 'outside';
  return change[side].snapshots.filter((own) => {
    const same = others.filter(({ file, inventory }) => file === own.file || inventory.name === own.inventory.name);
    return same.length > 0 && [own, ...same].some(({ inventory }) => inventory.files.some(isEdited));
  });
}
