/** The units that Flux or Argo CD is bootstrapped from: they deploy other paths, and nothing else deploys them. */
import { sourcesOf, isApplicationSet } from '../deployer-kinds.js';
import { posix } from 'node:path';
import { memoize } from '../../model/memoize.js';
import { textAt } from '../../model/values.js';
import type { DesiredObject } from '../../input/read/desired-object.js';
import { isBelow, joinPath, type Tree } from '../tree.js';
import { emptyRecords } from './context.js';
import { renderUnit } from './render-unit.js';
import { type Tools, unlessFailing } from './tools.js';
import { deployersIn, deploysOwnFolder, deploysPaths, referencesOf, type Unit } from './units.js';
import { textsIn } from '../desired/values.js';

interface Candidate {
  readonly unit: Unit;
  /** The paths that its objects deploy. */
  readonly paths: readonly string[];
}

const knownOf = memoize((_tree: Tree) => ({
  declared: new Map<string, readonly DesiredObject[]>(),
  rendered: new Map<string, readonly string[]>(),
}));

/** The deployers in the files of a unit, before rendering. */
function declaredDeployers(tree: Tree, path: string): readonly DesiredObject[] {
  const { declared } = knownOf(tree);
  return declared.getOrInsertComputed(path, () => {
    declared.set(path, []);
    const file = tree.kustomizationIn(path);
    if (file === undefined) return deployersIn(tree, path);
    return [...new Set(referencesOf(tree.parsed(file)).flatMap((child) => declaredDeployers(tree, child)))];
  });
}

export const deployedPaths = (tree: Tree, deployers: readonly DesiredObject[]): string[] =>
  deployers
    .flatMap((object) => [object.value.spec, ...sourcesOf(object)])
    .map((source) => tree.fromRoot(textAt(source, 'path') ?? '.'))
    .filter((path) => path !== '.');

/** Whether a unit has a Kustomization, an Application or an ApplicationSet. */
export const hasDeployers = (tree: Tree, { kind, path }: Unit): boolean =>
  kind === 'chart'
    ? tree.list(joinPath(path, 'templates')).some((file) => /^kind: Application(?:Set)?\b/m.test(tree.text(file) ?? ''))
    : declaredDeployers(tree, path).length > 0;

function outermost(tree: Tree, candidates: readonly Candidate[]): Candidate[] {
  const deploys = (parent: Candidate, child: Candidate): boolean => parent.paths.some((path) => isBelow(child.unit.path, path));
  const byPath = Map.groupBy(
    candidates.flatMap((parent) => parent.paths.map((path) => ({ path, parent }))),
    ({ path }) => path,
  );
  const parentsOf = ({ unit }: Candidate): Candidate[] =>
    unit.path
      .split('/')
      .flatMap((_, index, parts) => byPath.get(parts.slice(0, index + 1).join('/')) ?? [])
      .map(({ parent }) => parent);
  // A folder with a kustomization hides its other files from every deployer: `scanManifests` in fluxcd/pkg
  // `kustomize/kustomize_generator.go`.
  const isUnlisted = ({ unit: { kind, file } }: Candidate): boolean =>
    kind === 'manifest' && tree.kustomizationIn(posix.dirname(file)) !== undefined && deploysOwnFolder(tree, file);
  return candidates.filter((child) => isUnlisted(child) || parentsOf(child).every((parent) => deploys(child, parent)));
}

/** An overlay may patch the path of a deployer. */
function afterPatches(tree: Tree, tools: Tools, candidate: Candidate): Candidate {
  const { unit, paths } = candidate;
  if (unit.kind !== 'kustomization' || paths.length === 0) return candidate;
  const patched = knownOf(tree).rendered.getOrInsertComputed(unit.path, () => {
    const context = { tree, tools, kubernetesVersion: undefined, ...emptyRecords(), unapplied: [], find: () => [], postpones: () => false };
    const deployers = unlessFailing(() => renderUnit(context, unit))?.filter(deploysPaths) ?? [];
    return deployedPaths(tree, deployers);
  });
  return { unit, paths: [...paths, ...patched] };
}

export function entryPoints(tree: Tree, units: readonly Unit[], tools: Tools): Unit[] {
  const candidates = units
    .filter((unit) => hasDeployers(tree, unit))
    .map((unit) => ({ unit, paths: unit.kind === 'chart' ? [] : deployedPaths(tree, declaredDeployers(tree, unit.path)) }));
  const declared = outermost(tree, candidates);
  const patched = declared.length > 1 ? declared.map((candidate) => afterPatches(tree, tools, candidate)) : declared;
  return outermost(tree, patched).map(({ unit }) => unit);
}

/**
 * The entry points below a folder that another one's ApplicationSet builds its paths from, each with the files of those sets.
 * Only rendering tells whether a set deploys them.
 */
export function doubtfulEntries(tree: Tree, entries: readonly Unit[]): Map<Unit, string[]> {
  const sets = tree.files.flatMap((file) => deployersIn(tree, file)).filter(isApplicationSet);
  const folders = sets.flatMap(({ value, place: { file } }) =>
    [...textsIn(value.spec)].flatMap((text) => {
      const folder = text.includes('/') ? joinPath('.', text.replace(/[^/]*[{*].*/s, '')) : '.';
      return folder === '.' || isBelow(file, folder) ? [] : { folder, file };
    }),
  );
  const setsAbove = ({ path }: Unit): string[] => folders.filter(({ folder }) => isBelow(path, folder)).map(({ file }) => file);
  return new Map(entries.map((entry) => [entry, setsAbove(entry)] as const).filter(([, files]) => files.length > 0));
}
