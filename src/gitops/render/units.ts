import { posix } from 'node:path';
import { isDocument } from '../../source/file-names.js';
import { memoize, memoizePerKey } from '../../model/memoize.js';
import { isApplicationSet, isApplication, isFluxKustomization } from '../deployer-kinds.js';
import { KNOWN_CHARTS } from '../desired/known-charts.js';
import { type DesiredObject, nameOf } from '../../input/read/desired-object.js';
import { isRecord, listAt, textAt, textsAt } from '../../model/values.js';
import type { Parsed } from '../../input/read/fragment.js';
import { generatesSecrets } from './encrypted.js';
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
  const isAppliedByHand = (file: string): boolean => deployersIn(tree, file).some(isApplication) || deploysOwnFolder(tree, file);
  // Nothing fills in the name of a deployer that nothing deploys, so its file is a template to copy.
  const isLoose = (file: string): boolean =>
    !referenced.has(file) &&
    (!managed.has(posix.dirname(file)) || isAppliedByHand(file)) &&
    (['manifest', 'invalid'].includes(tree.role(file)) || generatesSecrets(tree, file)) &&
    !deployersIn(tree, file).some((object) => /[$<{]|__/.test(nameOf(object)));
  const manifests = files.filter(isLoose).map((file): Unit => ({ kind: 'manifest', file, path: file }));
  return [...folderUnits('kustomization', kustomizations), ...folderUnits('chart', charts), ...manifests];
}

export const allUnits = memoize((tree: Tree): readonly Unit[] => unitsOf(tree, tree.files));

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

export const referencesOf = memoize(({ file, documents }: Parsed): readonly string[] => {
  const document = documents.find(isRecord);
  const listed = ['resources', 'bases', 'components', 'patchesStrategicMerge', 'transformers', 'generators'].flatMap((key) =>
    textsAt(document, key),
  );
  return [...listed, ...patchPaths(document)].map((reference) => joinPath(posix.dirname(file), reference));
});

const patchPaths = (kustomization: unknown): string[] =>
  ['patches', 'patchesJson6902'].flatMap((key) => listAt(kustomization, key)).flatMap((patch) => textAt(patch, 'path') ?? []);

/** The patches of kustomizations and the values files of charts, found without parsing those files. */
export function findOverrideFiles(tree: Tree): string[] {
  const charts = new Set(tree.charts);
  return tree.files.flatMap((file) => {
    const folder = posix.dirname(file);
    if (isKustomization(file)) return patchPaths(tree.parsed(file).documents.find(isRecord)).map((path) => joinPath(folder, path));
    return charts.has(folder) && /^values(?:[-._].*)?\.ya?ml$/.test(posix.basename(file)) ? file : [];
  });
}

/** Whether a file has a Flux Kustomization that deploys the file's own folder. Unless that folder lists it, it is applied by hand. */
export const deploysOwnFolder = (tree: Tree, file: string): boolean =>
  deployersIn(tree, file).some(
    (object) => isFluxKustomization(object) && tree.fromRoot(textAt(object.value, 'spec.path') ?? '.') === posix.dirname(file),
  );

/** An ApplicationSet without generators is a patch. */
export const deploysPaths = (object: DesiredObject): boolean =>
  isFluxKustomization(object) || isApplication(object) || (isApplicationSet(object) && listAt(object.value, 'spec.generators').length > 0);

export const DEPLOYER_GROUP = /kustomize\.toolkit\.fluxcd\.io\/v\d|argoproj\.io\/v\d/;

/** The Kustomizations, Applications and ApplicationSets that a file declares. */
export const deployersIn = memoizePerKey((tree: Tree, file: string): readonly DesiredObject[] =>
  isDocument(file) && DEPLOYER_GROUP.test(tree.text(file) ?? '') ? plainObjects(tree.parsed(file)).filter(deploysPaths) : [],
);
