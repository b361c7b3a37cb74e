import { posix } from 'node:path';
import { lazy, memoize } from '../../model/memoize.js';
import type { Place } from '../../model/place.js';
import {
  type DesiredObject,
  generatedPlace,
  kindOf,
  nameOf,
  namespaceOf,
  objectsIn,
  withNamespace,
} from '../../input/read/desired-object.js';
import { asYaml11, withOctals } from '../../source/yaml/yaml-1-1.js';
import { mergeValues } from '../desired/values.js';
import { isEqual, isRecord, type Json, listAt, omit, recordAt, textAt, textsAt, valueAt } from '../../model/values.js';
import type { Parsed } from '../../input/read/fragment.js';
import { parseYaml } from '../../source/yaml/parse.js';
import { kustomizeOverrides } from '../overrides/kustomize.js';
import { type Release, type RenderContext, startOf } from './context.js';
import { holdsManifests, isUnreadable, skipEncrypted } from './encrypted.js';
import { renderRelease } from './helm.js';
import { readValues } from './helm-values.js';
import { stageEntry } from './kustomize-entry.js';
import { checkLocalBases, shapingOfOmitted, withoutOmittedTargets } from './kustomize-omitted.js';
import { findKustomize, lacksKustomize } from './kustomize-program.js';
import { isOmitted, type ObjectName, requireFile, resolveReference, type Stage, stagedName } from './kustomize-stage.js';
import { RenderError, type StagedFiles, unlessRefused } from './tools.js';
import { isBelow, isKustomization, joinPath, type Tree } from '../tree.js';

export interface Build {
  /** Manifests and folders with a kustomization. */
  readonly resources: readonly string[];
  readonly components?: readonly string[];
  /** Kustomization fields that Flux or Argo CD add. Only inline patches are kept. */
  readonly overrides?: Json;
  /** Where those fields are, below `place`. */
  readonly pointer?: string;
  /** Flux runs kustomize even on plain manifests. */
  readonly isAlwaysKustomized?: boolean;
  /** The folder that Flux or Argo CD deploys. */
  readonly path?: string;
  readonly place: Place;
}

export const plainObjects = memoize((parsed: Parsed): readonly DesiredObject[] => objectsIn(parsed));

const readWith = (convert: typeof asYaml11): typeof plainObjects =>
  memoize((parsed) =>
    plainObjects(parsed).map((object) => {
      const value = convert(object.value, object.place.pointer, parsed.source) as Json;
      return isEqual(value, object.value) ? object : { ...object, value };
    }),
  );
/** The objects of a file as the API server gets them, directly and through kustomize. */
const [appliedObjects, kustomizedObjects] = [readWith(asYaml11), readWith(withOctals)];

/** What is deployed from a path: its kustomization, else all manifests and outermost kustomizations below it. */
export function resourcesAt({ tree, isExcluded }: RenderContext, path: string): string[] {
  if (tree.kind(path) === 'outside') throw new RenderError(`${path} is outside the repository`);
  const kustomization = tree.kustomizationIn(path);
  if (kustomization !== undefined && !isExcluded?.(kustomization)) return [path];
  const files = tree.list(path).filter((file) => !isExcluded?.(file));
  const folders = files.filter(isKustomization).map((file) => posix.dirname(file));
  const isOutermost = (item: string): boolean => !folders.some((folder) => folder !== item && isBelow(item, folder));
  return [...folders, ...files.filter((file) => holdsManifests(tree, file))].filter(isOutermost);
}

/** The `components` that Flux or Argo CD adds to the kustomization in a folder. */
export const componentsAt = (tree: Tree, path: string, options: Json): string[] =>
  textsAt(options, 'components')
    .map((component) => joinPath(path, component))
    .filter((component) => options.ignoreMissingComponents !== true || tree.kind(component) !== 'missing');

/** Renders manifests, with kustomize if anything transforms them. Throws a RenderError. */
export function renderResources(context: RenderContext, given: Build): DesiredObject[] {
  const build = { ...given, resources: given.resources.filter((path) => !isOmitted(context, path)) };
  const { resources, components = [], overrides = {} } = build;
  const onlyLists = components.length === 0 && Object.keys(overrides).every((key) => key === 'namespace');
  const listed = onlyLists
    ? listedObjects(context, resources, textAt(overrides, 'namespace'), [], build.isAlwaysKustomized === true)
    : undefined;
  return listed ?? runKustomize(context, build);
}

const LIST_FIELDS: readonly string[] = ['apiVersion', 'kind', 'resources', 'namespace'];

/** The objects of plain files. Without kustomize, also those of kustomizations that only list files and set a namespace. */
function listedObjects(
  context: RenderContext,
  paths: readonly string[],
  namespace: string | undefined,
  parents: readonly string[],
  isKustomized: boolean,
): DesiredObject[] | undefined {
  const { tree, used } = context;
  const lists = paths.map((path) => {
    if (isOmitted(context, path)) return [];
    if (tree.kind(path) === 'file') {
      requireFile(context, path);
      if (isUnreadable(tree, path)) return skipEncrypted(context, parents.at(-1) ?? path, [path]);
      const parsed = tree.parsed(path);
      if (tree.role(path) === 'invalid') throw new RenderError(`${path}: ${parsed.problems[0]?.message}`);
      return (isKustomized ? kustomizedObjects : appliedObjects)(parsed).map((object) =>
        withNamespace(parents.length > 0 ? { ...object, inputs: parents } : object, namespace),
      );
    }
    const file = tree.kustomizationIn(path);
    if (file === undefined || parents.includes(file) || (findKustomize(context) && !context.omitsUnreadable)) return undefined;
    used.add(file);
    const [document] = tree.parsed(file).documents;
    if (!isRecord(document) || Object.keys(document).some((key) => !LIST_FIELDS.includes(key))) return undefined;
    const children = textsAt(document, 'resources').map((reference) => resolveReference(file, reference));
    return listedObjects(context, children, namespace ?? textAt(document, 'namespace'), [...parents, file], true);
  });
  return lists.every((list) => list !== undefined) ? lists.flat() : undefined;
}

function runKustomize(context: RenderContext, build: Build): DesiredObject[] {
  const { place } = build;
  const declared = new Map<string, readonly DesiredObject[]>();
  const inflate: Stage['inflate'] = (file, index) => {
    const objects = renderRelease({ ...context, postpones: () => false }, chartRelease(context, file, index));
    stage.generated.push(...objects.map(identityOf));
    const name = `.premortem-chart-${index}.yaml`;
    const staged = stagedName(context, joinPath(posix.dirname(file), name));
    stage.files.set(staged, objects.map(({ value }) => `---\n${JSON.stringify(value)}\n`).join(''));
    declared.set(staged, objects);
    return [`./${name}`];
  };
  const stage: Stage = { ...context, files: new Map(), resources: new Set(), generated: [], kustomizations: new Map(), inflate };
  stageEntry(stage, build);
  const tool = findKustomize(context);
  if (!tool) return lacksKustomize(context, place, [...stage.files]);
  const names = lazy(() => [
    ...[...stage.resources].flatMap((file) => plainObjects(context.tree.parsed(file))).map(identityOf),
    ...stage.generated,
  ]);
  // What is not part of the staged files, such as the values of a remote chart, is in the gaps.
  const texts = [...[...stage.files.values()].map(String), JSON.stringify([context.gaps, stage.generated])];
  if (context.postpones({ paths: [...stage.files.keys()], texts, names })) return [];
  // Like Flux, allow files outside a kustomization's own folder. Staging has confined every path to the repository.
  const render = (files: StagedFiles, folder = 'entry'): readonly Json[] =>
    context.tools.render(tool[0], [tool[1], folder, '--load-restrictor=LoadRestrictionsNone'], files);
  const resources = new Map([...stage.resources].map((file) => [stagedName(stage, file), file]));
  const declaredIn = (staged: string): readonly DesiredObject[] =>
    resources.has(staged) ? plainObjects(context.tree.parsed(resources.get(staged)!)) : (declared.get(staged) ?? []);
  const omitted = context.gaps.find(({ hasAllObjects }) => !hasAllObjects);
  const namesIn = (staged: string): ObjectName[] => declaredIn(staged).map(identityOf);
  if (omitted) context.gaps.push({ ...omitted, content: shapingOfOmitted(stage, namesIn) });
  const files = omitted ? withoutOmittedTargets(stage, namesIn) : stage.files;
  if (omitted && !unlessRefused(() => render(files))) checkLocalBases(stage, (folder) => render(files, folder));
  const values = render(files);
  context.overrides.push(kustomizeOverrides({ ...stage, files }, build, render, values));
  const inputs = [...context.used].filter((file) => !stage.resources.has(file));
  return values.map((annotated) => {
    const { value, origin } = takeOrigin(annotated);
    const source = bestSource(value, declaredIn(origin));
    return { place: generatedPlace(place, value), ...source, value, inputs, owners: [] };
  });
}

const identityOf = (object: DesiredObject): ObjectName => ({ kind: kindOf(object), name: nameOf(object) });

const ORIGIN = 'config.kubernetes.io/origin';

/** Separates an object from the annotation that names its staged file. */
const takeOrigin = memoize((value: Json): { readonly value: Json; readonly origin: string } => {
  const annotations = recordAt(value, 'metadata.annotations');
  const others = omit(annotations, [ORIGIN]);
  const metadata = {
    ...omit(recordAt(value, 'metadata'), ['annotations']),
    ...(Object.keys(others).length > 0 && { annotations: others }),
  };
  const path = textAt(parseYaml(ORIGIN, String(annotations[ORIGIN])).documents[0], 'path') ?? '';
  return { value: { ...value, metadata }, origin: joinPath('entry', path) };
});

/** The document that an object came from, although its name may have gained a prefix or a suffix. */
function bestSource(value: Json, candidates: readonly DesiredObject[]): DesiredObject | undefined {
  const score = (source: DesiredObject): number =>
    (nameOf({ value }).includes(nameOf(source)) ? 2 * nameOf(source).length : 0) + Number(namespaceOf(source) === namespaceOf({ value }));
  return candidates.filter((source) => kindOf(source) === value.kind).sort((a, b) => score(b) - score(a))[0];
}

function chartRelease(context: RenderContext, file: string, index: number): Release {
  const document = context.tree.parsed(file).documents.find(isRecord);
  const entry = listAt(document, 'helmCharts')[index];
  const name = textAt(entry, 'name') ?? '';
  const local = resolveReference(file, joinPath(textAt(document, 'helmGlobals.chartHome') ?? 'charts', name));
  const valuesOf = (paths: readonly string[]): Json =>
    readValues(
      context,
      paths.map((path) => resolveReference(file, path)),
    );
  const valuesFile = textAt(entry, 'valuesFile');
  const layers = [
    valuesOf(valuesFile ? [valuesFile] : []),
    recordAt(entry, 'valuesInline'),
    valuesOf(textsAt(entry, 'additionalValuesFiles')),
  ];
  return {
    name: textAt(entry, 'releaseName') ?? 'release-name',
    namespace: textAt(entry, 'namespace') ?? textAt(document, 'namespace') ?? 'default',
    chart: context.tree.kind(local) === 'missing' ? { name, repository: textAt(entry, 'repo'), version: textAt(entry, 'version') } : local,
    values: layers.reduce(mergeValues),
    place: { ...startOf(file), pointer: `/0/helmCharts/${index}` },
    inputs: [],
    kubernetesVersion: textAt(entry, 'kubeVersion'),
    apiVersions: textsAt(entry, 'apiVersions'),
    skipsCrds: valueAt(entry, 'includeCRDs') !== true,
  };
}
