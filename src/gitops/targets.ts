/** Decides which paths belong to which cluster. */
import { posix } from 'node:path';
import { matchesPath } from '../source/paths.js';
import { clusterOfTarget, type Repository, SHARED, type Snapshot, UNNAMED } from './repository.js';
import type { GitOpsSettings } from '../model/options.js';
import { startOf } from './render/context.js';
import { Deployments, type OwnedGap, type RenderPolicy } from './deploy.js';
import { servedApis } from './served-apis.js';
import { isBelow, type Tree } from './tree.js';
import { allUnits, deploysOwnFolder, type Unit, unitsOf, valuesUnitsOf } from './render/units.js';
import { bootstrapUnits, deployedUnits } from './unused-units.js';
import { nameRivals } from './rival-overlays.js';
import { withRivalRoots } from './rival-roots.js';
import { doubtfulEntries } from './render/entry-points.js';
import { needsEnvironment, selectEnvironments, valuesName, variantsOf } from './values-files.js';

const GROUPING_FOLDER = /^(?:clusters|overlays?|envs?|environments)$/;
const SHARED_FOLDER = /^(?:_?base|common|shared|all|flux-system)$/;
const ENVIRONMENT = /^(?:(prod)(?:uction)?|(stag)(?:e|ing)|(dev)(?:elopment)?|(test)|(qa)|(uat))$/;

/** The same value for `prod` and `production`. Undefined for a name that is not a common environment. */
export const environmentOf = (name: string): string | undefined => ENVIRONMENT.exec(name)?.slice(1).find(Boolean);

/** The names that a snapshot answers to: that of its cluster, its folder and its file. */
export function snapshotNames({ inventory, file }: Snapshot): string[] {
  const names = [inventory.name, posix.basename(posix.dirname(file)), posix.parse(file).name];
  return names.filter((name) => !/^(?:\.+|clusters?|nodes|snapshots?|inventory|dumps?)$/.test(name));
}

export function isSnapshotOf(snapshot: Snapshot, target: string, { clusters }: GitOpsSettings): boolean {
  const configured = clusters.filter(({ name }) => name === target).flatMap(({ inventory }) => inventory);
  if (configured.length > 0) return configured.some((path) => snapshot.inventory.files.some((file) => matchesPath(file, path)));
  return snapshotNames(snapshot).some((name) => (environmentOf(name) ?? name) === (environmentOf(target) ?? clusterOfTarget(target)));
}

function targetByPath({ file }: Pick<Unit, 'file'>, snapshots: ReadonlySet<string>): string | undefined {
  const folders = file.split('/').slice(0, -1);
  const grouped = folders.find((name, index) => GROUPING_FOLDER.test(folders[index - 1] ?? '') && !SHARED_FOLDER.test(name));
  return folders.findLast((name) => snapshots.has(name)) ?? grouped ?? folders.find(environmentOf);
}

/** A snapshot may be linked from elsewhere. Whatever else a link leads to is not deployed by Flux or Argo CD, and is not read. */
const linkGaps = ({ outsideLinks }: Tree, snapshots: readonly Snapshot[], { exclude }: GitOpsSettings): OwnedGap[] =>
  [...outsideLinks]
    .filter(([link]) => !exclude.some((pattern) => matchesPath(link, pattern)))
    .filter(([link]) => !snapshots.some(({ inventory }) => inventory.files.some((file) => isBelow(file, link))))
    .map(([link, content]) => {
      const reason = 'the link leads outside the repository';
      return { owner: link, target: SHARED, place: startOf(link), files: [link], kind: 'incomplete', reason, content };
    });

/** Rendered as a root of its own, the unit would seem to be created or deleted when the build of its ApplicationSet breaks or recovers. */
function undecidedGap(tree: Tree, { kind, path, file }: Unit, target: string): OwnedGap {
  const files = kind === 'manifest' ? [file] : tree.list(path);
  const reason = 'an ApplicationSet that was not rendered may deploy it';
  return { owner: path, target, place: startOf(file), files, kind: 'incomplete', reason, content: files.map((own) => tree.text(own)) };
}

/** The snapshot or environment in the name of a values file, such as `values-prod.yaml`. */
function targetByValues(unit: Unit, snapshots: ReadonlySet<string>): string | undefined {
  const name = valuesName(unit);
  return name !== undefined && (snapshots.has(name) || environmentOf(name) !== undefined) ? name : undefined;
}

/**
 * Renders what the configuration lists, else what Flux and Argo CD deploy, else every manifest, kustomization and chart.
 * `other` is the other side of the change, and `base` its deployments if it is the base.
 */
export function renderRepository(
  { tree, snapshots }: Repository,
  other: Tree,
  settings: GitOpsSettings,
  policy: RenderPolicy,
  base: Deployments | undefined,
): Deployments {
  const names = new Set(snapshots.flatMap(snapshotNames));
  const deployments = new Deployments(tree, policy, base, (target) => {
    const { inventory } = snapshots.find((snapshot) => snapshots.length === 1 || isSnapshotOf(snapshot, target, settings)) ?? {};
    const isOwn = (file: string): boolean => [SHARED, UNNAMED, targetByPath({ file }, names) ?? target].includes(target);
    return { kubernetesVersion: inventory?.kubernetesVersion, servedApis: (group) => servedApis(group, { tree, other, inventory, isOwn }) };
  });
  deployments.gaps.push(...linkGaps(tree, snapshots, settings));
  const isIncluded = (file: string): boolean => !settings.exclude.some((pattern) => matchesPath(file, pattern));
  const files = tree.files.filter(isIncluded);
  const includedUnits = (side: Tree): readonly Unit[] =>
    settings.exclude.length > 0 ? unitsOf(side, side.files.filter(isIncluded)) : allUnits(side);
  const listed = settings.clusters.filter(({ paths }) => paths.length > 0);
  for (const { name, paths } of listed) {
    const own = files.filter((file) => paths.some((path) => path === '.' || matchesPath(file, path)));
    deployments.deploy(unitsOf(tree, own), () => name);
  }
  if (listed.length > 0) return deployments;

  const tools = policy.toolsOf();
  const units = deployedUnits(includedUnits(tree), tree, other);
  const otherUnits = other === tree ? units : deployedUnits(includedUnits(other), other, tree);
  const [entries, otherEntries] = [bootstrapUnits(units, tree, other, tools), bootstrapUnits(otherUnits, other, tree, tools)];
  /** A rival has the same cluster on both sides, also where it has no rival yet. */
  const withRivals = (byPath: (unit: Unit) => string, own: readonly Unit[], others: readonly Unit[]): typeof byPath => {
    const rivals = [...nameRivals(tree, own, byPath), ...nameRivals(other, others, byPath)];
    const longest = new Map(rivals.sort(([, a], [, b]) => a.length - b.length));
    return (unit) => longest.get(unit.path) ?? byPath(unit);
  };
  // Flux applies the whole folder that it is bootstrapped from.
  const folders = entries.flatMap(({ file }) => /^(?:.*\/)?(?:clusters\/[^/]+|flux)(?=\/)/.exec(file) ?? []);
  const isApplied = (unit: Unit): boolean => folders.some((folder) => isBelow(unit.path, folder));
  const isUnused = ({ file }: Unit): boolean => !deployments.used.has(file);
  const namedTarget = (unit: Unit): string | undefined => targetByPath(unit, names) ?? /([^/]+)\/flux-system\//.exec(unit.file)?.[1];
  // A Kustomization that is applied by hand goes to the only installation of Flux.
  const [flux, ...otherFluxes] = new Set(entries.filter(({ file }) => file.includes('flux-system/')).map(namedTarget));
  const fluxOf = ({ file }: Unit): string | undefined => (otherFluxes.length === 0 && deploysOwnFolder(tree, file) ? flux : undefined);
  const overlayTarget = withRivals((unit) => namedTarget(unit) ?? fluxOf(unit) ?? UNNAMED, entries, otherEntries);
  const entryTarget = withRivalRoots(overlayTarget, [
    [tree, entries],
    [other, otherEntries],
  ]);
  const wasDeployedByOther = ({ file, path }: Unit): boolean =>
    base?.used.has(file) === true && !base.renderings.some(({ owner }) => owner === path);
  const doubtful = doubtfulEntries(tree, entries.length > 1 ? entries : []);
  const entrySet = new Set(entries);
  const entryFolders = new Set(entries.map(({ path }) => posix.dirname(path)));
  const isBeside = (unit: Unit): boolean => entryFolders.has(posix.dirname(unit.path)) && isApplied(unit);
  deployments.deploy(
    units.filter((unit) => (entrySet.has(unit) || isBeside(unit)) && !doubtful.has(unit) && !needsEnvironment(tree, unit, files)),
    entryTarget,
  );
  const leftOver = [...doubtful].filter(([unit]) => isUnused(unit) && !wasDeployedByOther(unit));
  const unread = new Set(deployments.gaps.flatMap(({ error, files: read }) => (error === undefined ? [] : read)));
  for (const [unit, sets] of leftOver)
    if (sets.some((file) => unread.has(file))) deployments.gaps.push(undecidedGap(tree, unit, entryTarget(unit)));
    else deployments.deploy([unit], entryTarget);
  // A chart of Applications is installed once for each of its values files.
  const appsOfApps = entries.filter(({ kind }) => kind === 'chart');
  const installations = variantsOf(appsOfApps, files).filter((unit) => !deployments.used.has(unit.values));
  deployments.deploy(selectEnvironments(tree, installations), (unit) => valuesName(unit)!);
  // What a controller stops deploying is not deployed by hand instead.
  if (deployments.hasController || base?.hasController || policy.isRootRepaired) return deployments;

  // Charts come last, because a HelmRelease or a kustomization may install them with its own values.
  const targetOf = withRivals((unit) => targetByValues(unit, names) ?? targetByPath(unit, names) ?? SHARED, units, otherUnits);
  deployments.deploy(
    units.filter((unit) => unit.kind !== 'chart' && isUnused(unit)),
    targetOf,
  );
  const charts = units.filter((unit) => unit.kind === 'chart' && isUnused(unit));
  const variants = variantsOf(charts, files).filter((unit) => targetByValues(unit, names) !== undefined);
  deployments.deploy([...charts, ...variants, ...valuesUnitsOf(tree, files).filter(isUnused)], targetOf);
  // An environment without a values file gets the defaults, even if all others override them.
  deployments.deploy(
    charts.filter((chart) => targetOf(chart) === SHARED && variants.some(({ path }) => path === chart.path)),
    () => UNNAMED,
  );
  return deployments;
}
