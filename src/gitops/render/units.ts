import { posix } from 'node:path';
import { groupBy } from '../../model/group-by.js';
import { memoize } from '../../model/memoize.js';
import { KNOWN_CHARTS } from '../desired/known-charts.js';
import type { DesiredObject } from '../desired/object.js';
import { isRecord, listAt, textAt, textsAt } from '../../model/values.js';
import type { Parsed } from '../../read/fragment.js';
import { isApplicationSet } from './application-set.js';
import { isApplication, sourcesOf } from './argo.js';
import { isFluxKustomization } from './flux.js';
import { plainObjects } from './kustomize.js';
import { isBelow, isKustomization, joinPath, type Tree } from '../tree.js';

/** Something that can be deployed by itself, and that no kustomization or chart includes. */
export interface Unit {
  /** `values`: the values of a well-known chart that is not in the repository. */
  readonly kind: 'manifest' | 'kustomization' | 'chart' | 'values';
  readonly path: string;
  /** The manifest, kustomization.yaml or Chart.yaml. */
  readonly file: string;
  /** For a chart, a values file that overrides its defaults. */
  readonly values?: string;
}

export function unitsOf(tree: Tree, files: readonly string[]): Unit[] {
  const kustomizations = files.filter(isKustomization);
  const referenced = new Set(kustomizations.flatMap((file) => referencesOf(tree.parsed(file))));
  const charts = files.filter((file) => posix.basename(file) === 'Chart.yaml');
  const managed = new Set([...kustomizations, ...charts].map((file) => posix.dirname(file)));
  const isStandalone = (file: string): boolean => {
    const [document] = tree.parsed(file).documents;
    const isSubchart = posix.basename(joinPath(file, '../..')) === 'charts' && managed.has(joinPath(file, '../../..'));
    return !isSubchart && textAt(document, 'kind') !== 'Component' && textAt(document, 'type') !== 'library';
  };
  const folderUnits = (kind: Unit['kind'], heads: readonly string[]): Unit[] =>
    heads
      .filter((file) => !referenced.has(posix.dirname(file)) && isStandalone(file))
      .map((file) => ({ kind, file, path: posix.dirname(file) }));
  const isLoose = (file: string): boolean =>
    !referenced.has(file) &&
    ['manifest', 'invalid'].includes(tree.role(file)) &&
    (!managed.has(posix.dirname(file)) || plainObjects(tree.parsed(file)).some(isApplication));
  const manifests = files.filter(isLoose).map((file): Unit => ({ kind: 'manifest', file, path: file }));
  return [...folderUnits('kustomization', kustomizations), ...folderUnits('chart', charts), ...manifests];
}

/** The well-known chart that a values file is named after, by itself or by its folder. */
export function chartNamedBy(file: string): string | undefined {
  const [, prefix, suffix] = /^(?:(.+)[-._])?values(?:[-._](.+))?\.ya?ml$/.exec(posix.basename(file)) ?? [];
  if (!/values[^/]*\.ya?ml$/.test(file)) return undefined;
  return [prefix, suffix, posix.basename(posix.dirname(file))].find((name) => name !== undefined && KNOWN_CHARTS.has(name));
}

/** Values files that are passed to `helm install` by hand. */
export const valuesUnitsOf = (tree: Tree, files: readonly string[]): Unit[] =>
  files
    .filter((file) => chartNamedBy(file) !== undefined && tree.role(file) === 'other' && !tree.charts.some((chart) => isBelow(file, chart)))
    .map((file) => ({ kind: 'values', file, path: file }));

const referencesOf = memoize(({ file, documents }: Parsed): readonly string[] => {
  const document = documents.find(isRecord);
  const listed = ['resources', 'bases', 'components', 'patchesStrategicMerge', 'transformers', 'generators'].flatMap((key) =>
    textsAt(document, key),
  );
  const patches = listAt(document, 'patches').flatMap((patch) => textAt(patch, 'path') ?? []);
  return [...listed, ...patches].map((reference) => joinPath(posix.dirname(file), reference));
});

const DEPLOYER_GROUP = /kustomize\.toolkit\.fluxcd\.io|argoproj\.io/;

/** The objects in those files of a unit that mention Flux or Argo CD, before rendering. */
function declaredObjects(tree: Tree, path: string, seen: Set<string>): readonly DesiredObject[] {
  if (seen.has(path)) return [];
  seen.add(path);
  if (tree.kind(path) === 'file') return DEPLOYER_GROUP.test(tree.text(path) ?? '') ? plainObjects(tree.parsed(path)) : [];
  const kustomization = tree.kustomizationIn(path);
  return kustomization === undefined ? [] : referencesOf(tree.parsed(kustomization)).flatMap((child) => declaredObjects(tree, child, seen));
}

/** The paths that the Flux and Argo CD objects in a unit deploy. Undefined if it has no such object. */
function deployedPaths(tree: Tree, { kind, path }: Unit): string[] | undefined {
  if (kind === 'chart')
    return tree.list(joinPath(path, 'templates')).some((file) => /^kind: Application(?:Set)?\b/m.test(tree.text(file) ?? ''))
      ? []
      : undefined;
  const objects = declaredObjects(tree, path, new Set()).filter(
    (object) => isFluxKustomization(object) || isApplication(object) || isApplicationSet(object),
  );
  const sources = objects.flatMap((object) => [object.value.spec, ...sourcesOf(object)]);
  return objects.length === 0
    ? undefined
    : sources.flatMap((source) => textAt(source, 'path') ?? []).map((declared) => tree.fromRoot(declared));
}

/** The units that Flux or Argo CD is bootstrapped from: they deploy other paths, and nothing else deploys them. */
export function entryPoints(tree: Tree, units: readonly Unit[]): Unit[] {
  const candidates = units.flatMap((unit) => {
    const paths = deployedPaths(tree, unit);
    return paths ? [{ unit, paths: paths.filter((path) => path !== '.') }] : [];
  });
  type Candidate = (typeof candidates)[number];
  const deploys = (parent: Candidate, child: Candidate): boolean => parent.paths.some((path) => isBelow(child.unit.path, path));
  const byPath = groupBy(
    candidates.flatMap((parent) => parent.paths.map((path) => ({ path, parent }))),
    ({ path }) => path,
  );
  const parentsOf = ({ unit }: Candidate): Candidate[] =>
    unit.path
      .split('/')
      .flatMap((_, index, parts) => byPath.get(parts.slice(0, index + 1).join('/')) ?? [])
      .map(({ parent }) => parent);
  return candidates.filter((child) => parentsOf(child).every((parent) => deploys(child, parent))).map(({ unit }) => unit);
}
