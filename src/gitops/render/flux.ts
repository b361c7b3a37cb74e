/** Flux Kustomizations. */
import { posix } from 'node:path';
import { apiGroupOf, type DesiredObject, keyOf, kindOf, nameOf, namespaceOf } from '../../input/read/desired-object.js';
import { isFluxKustomization } from '../deployer-kinds.js';
import { mapStrings, mergeValues, scalarOf } from '../desired/values.js';
import { hasContent, isEqual, type Json, listAt, pick, recordAt, textAt, valueAt } from '../../model/values.js';
import { variableOverrides } from '../overrides/flux-variables.js';
import { omitsObjects, receiveSecret, receiveValues, type RenderContext, skip } from './context.js';
import { fieldsOf } from '../fields.js';
import { componentsAt, renderResources, resourcesAt } from './kustomize.js';
import { readableData } from './readable-data.js';
import { sourceIgnore } from './source-ignore.js';
import { isBelow, joinPath } from '../tree.js';

/** The object of the same cluster that a reference means. Its files count as inputs of the deployment. */
export function resolveObject(
  { used, find }: RenderContext,
  reference: unknown,
  from: DesiredObject,
  own: readonly DesiredObject[] = [],
): DesiredObject | undefined {
  const [kind, name, namespace = namespaceOf(from)] = ['kind', 'name', 'namespace'].map((key) => textAt(reference, key));
  if (kind === undefined || name === undefined) return undefined;
  const named = [...find(kind, name), ...own.filter((object) => kindOf(object) === kind && nameOf(object) === name)];
  const found = named.findLast((object) => namespaceOf(object) === namespace) ?? named.find((object) => namespaceOf(object) === 'default');
  if (found) for (const file of [found.place.file, ...found.inputs]) used.add(file);
  return found;
}

/** Limits a context to the files that the artifact of a source contains. */
export function inArtifact(context: RenderContext, reference: unknown, from: DesiredObject): RenderContext {
  const source = resolveObject({ ...context, used: new Set() }, reference, from);
  const patterns = textAt(source?.value, 'spec.ignore');
  if (source && patterns !== undefined) context.used.add(source.place.file);
  return { ...context, isExcluded: sourceIgnore(context, patterns) };
}

export function withCommonMetadata(objects: DesiredObject[], spec: Json): DesiredObject[] {
  const metadata = pick(recordAt(spec, 'commonMetadata'), ['labels', 'annotations']);
  return spec.commonMetadata ? objects.map((object) => ({ ...object, value: mergeValues(object.value, { metadata }) })) : objects;
}

export function renderFluxKustomization(outer: RenderContext, object: DesiredObject): DesiredObject[] {
  const spec = recordAt(object.value, 'spec');
  const path = localPath(outer, object);
  if (path === undefined) return skip(outer, object.place, 'its source path is not in this repository', appliedFields(object));
  const context = inArtifact(outer, spec.sourceRef, object);
  const fields: Json = { ...spec, namespace: spec.targetNamespace };
  const rendered = renderResources(context, {
    resources: resourcesAt(context, path),
    components: componentsAt(context.tree, path, spec),
    overrides: pick(fields, ['namespace', 'namePrefix', 'nameSuffix', 'patches', 'images']),
    pointer: '/spec',
    isAlwaysKustomized: true,
    path,
    place: object.place,
  });
  if (!spec.postBuild && rendered.some(hasVariableName) && followsOtherRevision(context, object)) {
    const content = rendered.map(({ value }) => value);
    return skip(context, object.place, 'its source follows another revision, and in this one its path is a template', content);
  }
  return withCommonMetadata(spec.postBuild ? substituteVariables(context, object, rendered) : rendered, spec);
}

const hasVariableName = (object: DesiredObject): boolean => keyOf(object).includes('${');

/** Whether the source of a Kustomization has another branch or tag than the source that Flux is bootstrapped from. */
function followsOtherRevision(context: RenderContext, object: DesiredObject): boolean {
  const sources = [
    resolveObject(context, valueAt(object.value, 'spec.sourceRef'), object),
    context.find('GitRepository', 'flux-system')[0],
  ];
  const [own, bootstrap] = sources.map((source) => valueAt(source?.value, 'spec.ref'));
  return own !== undefined && bootstrap !== undefined && !isEqual(own, bootstrap);
}

const appliedFields = (object: DesiredObject): unknown =>
  fieldsOf(kindOf(object), apiGroupOf(object), object.value.spec).filter(({ use }) => use === 'applied');

function localPath(context: RenderContext, object: DesiredObject): string | undefined {
  const source = recordAt(object.value, 'spec.sourceRef');
  const declared = joinPath('.', textAt(object.value, 'spec.path') ?? '.');
  const path = source.kind === 'ExternalArtifact' ? artifactPath(context, source.name, declared) : declared;
  // Every repository has a root, so its existence does not show that this repository is meant.
  if (path === undefined || (path === '.' && !isThisRepository(context, source.name))) return undefined;
  const local = context.tree.fromRoot(path);
  return context.tree.kind(local) === 'missing' ? undefined : local;
}

/** Whether a source is the one that Flux is bootstrapped from, or another Kustomization takes a folder of this repository from it. */
export const isThisRepository = ({ tree, find }: RenderContext, source: unknown): boolean =>
  source === 'flux-system' ||
  find('Kustomization').some(({ value }) => {
    const path = joinPath('.', textAt(value, 'spec.path') ?? '.');
    return textAt(value, 'spec.sourceRef.name') === source && path !== '.' && tree.kind(tree.fromRoot(path)) === 'folder';
  });

/** Maps a path in an artifact back to the folder that an ArtifactGenerator copies there. */
function artifactPath({ find }: RenderContext, name: unknown, path: string): string | undefined {
  const artifacts = find('ArtifactGenerator').flatMap(({ value }) => listAt(value, 'spec.artifacts'));
  const copyPath = (copy: unknown, key: string): string => joinPath('.', (textAt(copy, key) ?? '').replace(/^@[^/]*|\*\*$/g, ''));
  const artifact = artifacts.find((candidate) => textAt(candidate, 'name') === name);
  const copy = listAt(artifact, 'copy').findLast((candidate) => isBelow(path, copyPath(candidate, 'to')));
  return copy === undefined ? undefined : joinPath(copyPath(copy, 'from'), posix.relative(`/${copyPath(copy, 'to')}`, `/${path}`));
}

const VARIABLE = /(?<!\$)\$\{(\w+)(?::?[=-]([^}]*))?\}/g;

/** In a folder that Flux is bootstrapped from, an object with a variable in its name exists only once a Kustomization has substituted the variable. */
export function withoutVariableNames(objects: DesiredObject[]): DesiredObject[] {
  const substitutes = objects.some((object) => isFluxKustomization(object) && valueAt(object.value, 'spec.postBuild'));
  return substitutes ? objects.filter((object) => isFluxKustomization(object) || !hasVariableName(object)) : objects;
}

function takesVariables({ value }: DesiredObject): boolean {
  const marks = { ...recordAt(value, 'metadata.labels'), ...recordAt(value, 'metadata.annotations') };
  return marks['kustomize.toolkit.fluxcd.io/substitute'] !== 'disabled';
}

/** Applies `postBuild`. A variable without a known value or default stays as it is written. */
function substituteVariables(context: RenderContext, parent: DesiredObject, objects: readonly DesiredObject[]): DesiredObject[] {
  const postBuild = valueAt(parent.value, 'spec.postBuild');
  const referenced = listAt(postBuild, 'substituteFrom').flatMap((reference) => resolveObject(context, reference, parent, objects) ?? []);
  const variablesOf = (source: DesiredObject): Json => {
    const data = readableData(context.tree, source);
    return kindOf(source) === 'Secret' && hasContent(data) ? receiveSecret(context, data) : data;
  };
  const sources = referenced.filter((source) => kindOf(source) === 'ConfigMap');
  const layers = [...referenced.map(variablesOf), recordAt(postBuild, 'substitute')];
  const variables = receiveValues(context, layers.reduce(mergeValues));
  const substitute = (text: string): unknown => {
    const replaced = text.replace(VARIABLE, (whole, name: string, fallback?: string) =>
      String(valueAt(variables, name) ?? fallback ?? whole),
    );
    return replaced === text ? text : scalarOf(replaced);
  };
  context.overrides.push(
    variableOverrides(context.tree, {
      kustomization: parent,
      sources,
      objects: objects.filter(takesVariables),
      hasAllVariables: sources.length === listAt(postBuild, 'substituteFrom').length && Object.keys(variables).length > 0,
      hasAllObjects: !omitsObjects(context.gaps) && ![...context.used].some((file) => context.tree.role(file) === 'encrypted'),
    }),
  );
  return objects.map((object) => {
    if (!takesVariables(object)) return object;
    return {
      ...object,
      value: mapStrings(object.value, substitute) as Json,
      inputs: [...object.inputs, ...sources.map(({ place }) => place.file)],
    };
  });
}
