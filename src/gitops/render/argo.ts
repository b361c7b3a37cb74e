/** Argo CD Applications. */
import { sourcesOf } from '../deployer-kinds.js';
import { posix } from 'node:path';
import { type DesiredObject, nameOf, withDefaultNamespace } from '../../input/read/desired-object.js';
import { matchesGlob } from '../../source/glob.js';
import { mergeValues } from '../desired/values.js';
import { type Json, listAt, omit, pick, recordAt, textAt, textsAt, valueAt } from '../../model/values.js';
import { releaseOf } from './argo-helm.js';
import { type RenderContext, skip } from './context.js';
import { generatesSecrets } from './encrypted.js';
import { fieldsOf } from '../fields.js';
import { renderRelease } from './helm.js';
import { readValues } from './helm-values.js';
import { componentsAt, renderResources } from './kustomize.js';
import { RenderError, unlessRefused } from './tools.js';
import { joinPath } from '../tree.js';

export function renderApplication(context: RenderContext, application: DesiredObject): DesiredObject[] {
  const namespace = textAt(application.value, 'spec.destination.namespace');
  if (application.sample === 'guessed') {
    const reason = 'its parameters are samples';
    context.gaps.push({ place: application.place, kind: 'skipped', hasAllObjects: true, lacksInput: true, reason, content: reason });
  }
  const objects = sourcesOf(application).flatMap((source) => renderSource(context, application, source));
  return objects.map((object) => withDefaultNamespace(object, namespace));
}

function renderSource(context: RenderContext, application: DesiredObject, source: Json): DesiredObject[] {
  const { tree } = context;
  const { place } = application;
  const [name, declared, url = ''] = ['chart', 'path', 'repoURL'].map((key) => textAt(source, key));
  if (name !== undefined) {
    // With the scheme, the URL names the image itself.
    const parent = url.startsWith('oci://') && posix.basename(url) === name ? posix.dirname(url) : url;
    const chart = { name, repository: url.includes('://') ? parent : `oci://${url}`, version: textAt(source, 'targetRevision') };
    return renderRelease(context, releaseOf(context, application, source, chart));
  }
  if (declared === undefined && !source.plugin) return [];
  if (declared?.startsWith('/')) return refusePath(context, application, declared, 'is absolute');
  // `IsOCI` in argoproj/argo-cd `pkg/apis/application/v1alpha1/types.go`: the path lies in the image, which may be a chart.
  if (url.startsWith('oci://')) {
    if (!source.helm || joinPath(declared ?? '.') !== '.') return skip(context, place, 'its source is an OCI image', source);
    const chart = { name: posix.basename(url), repository: posix.dirname(url), version: textAt(source, 'targetRevision') };
    return renderRelease(context, releaseOf(context, application, source, chart));
  }
  const path = tree.fromRoot(declared ?? '.');
  if (tree.kind(path) === 'outside') throw new RenderError(`${path} is outside the repository`);
  if (tree.kind(path) === 'missing' || (path === '.' && isOtherRepository(context, url)))
    return skip(context, place, 'its source path is not in this repository', source);
  if (tree.kind(path) === 'file') return refusePath(context, application, declared ?? path, 'is not a directory');
  const merged = withOverrides(context, source, path, nameOf(application));
  const overrideFiles = [...context.used].filter((file) => posix.basename(file).startsWith('.argocd-source'));
  return renderPath(context, application, merged, path).map((object) => ({ ...object, inputs: [...object.inputs, ...overrideFiles] }));
}

/** `Path` in argoproj/argo-cd `util/app/path/path.go`. Flux accepts a leading slash. */
function refusePath({ gaps }: RenderContext, { place }: DesiredObject, path: string, problem: string): [] {
  gaps.push({ place, kind: 'skipped', reason: `its source path ${problem}`, content: path, refusedPath: { path, problem } });
  return [];
}

/** Every repository has a root. A URL is that of another one if Applications take the folders of this one only from other URLs. */
function isOtherRepository({ tree, find }: RenderContext, url: string): boolean {
  const nameIn = (address: string): string => posix.basename(address, '.git').toLowerCase();
  const local = find('Application')
    .flatMap(sourcesOf)
    .filter((source) => /[^./]/.test(textAt(source, 'path') ?? '') && tree.kind(tree.fromRoot(String(source.path))) === 'folder');
  return local.length > 0 && local.every((source) => nameIn(textAt(source, 'repoURL') ?? url) !== nameIn(url));
}

/** `mergeSourceParameters` in argoproj/argo-cd `reposerver/repository/repository.go`. A null removes a field. */
function withOverrides(context: RenderContext, source: Json, path: string, name: string): Json {
  const files = ['.argocd-source.yaml', `.argocd-source-${name}.yaml`].map((file) => joinPath(path, file));
  const present = files.filter((file) => context.tree.kind(file) !== 'missing');
  const overrides = pick(readValues(context, present), ['helm', 'kustomize', 'directory', 'plugin']);
  context.unapplied.push(...fieldsOf('Application', 'argoproj.io', { source: overrides }).filter(({ use }) => use === undefined));
  return present.reduce((all, file) => mergeValues(all, readValues(context, [file])), source);
}

/** A source names its tool by having options for it. Otherwise the files in its folder decide. */
function renderPath(context: RenderContext, application: DesiredObject, source: Json, path: string): DesiredObject[] {
  const { tree } = context;
  const { place } = application;
  if (source.plugin) return renderWithoutPlugin(context, application, source, path);
  const isChart = tree.kind(joinPath(path, 'Chart.yaml')) === 'file';
  if (tree.kustomizationIn(path) !== undefined && !(isChart && source.helm)) {
    const options = recordAt(source, 'kustomize');
    const components = componentsAt(tree, path, options);
    const index = listAt(application.value, 'spec.sources').findIndex((one) => valueAt(one, 'path') === source.path);
    const pointer = `/spec/${index < 0 ? 'source' : `sources/${index}`}/kustomize`;
    return renderResources(context, { resources: [path], components, overrides: kustomizeFields(options), pointer, path, place });
  }
  if (isChart) {
    // The chart has a deployer even if its values cannot be read.
    context.used.add(joinPath(path, 'Chart.yaml'));
    return renderRelease(context, releaseOf(context, application, source, path));
  }
  const files = tree.list(path).filter((file) => isIncluded(posix.relative(path, file), recordAt(source, 'directory')));
  const programs = files.filter((file) => file.endsWith('.jsonnet')).map((file) => tree.text(file));
  if (programs.length > 0) skip(context, place, 'Jsonnet is not evaluated', programs);
  const manifests = files.filter((file) => ['manifest', 'invalid'].includes(tree.role(file)) || generatesSecrets(tree, file));
  return renderResources(context, {
    resources: manifests.filter((file) => !tree.text(file)?.includes('+argocd:skip-file-rendering')),
    place,
  });
}

/** Most plugins over a kustomization run kustomize and fill in secrets or variables. What else one would render is not known. */
function renderWithoutPlugin(context: RenderContext, application: DesiredObject, source: Json, path: string): DesiredObject[] {
  const { tree, used, gaps } = context;
  const { place } = application;
  const isKustomization = tree.kustomizationIn(path) !== undefined;
  // A plugin may add what an override or a schema needs.
  const plain = { ...context, overrides: [], refusals: [] };
  const objects = isKustomization ? unlessRefused(() => renderPath(plain, application, omit(source, ['plugin', 'helm']), path)) : undefined;
  for (const file of tree.list(path)) used.add(file);
  const inputs = [...used];
  const content = [source, inputs, inputs.map((file) => tree.text(file))];
  if (!objects) return skip(context, place, 'Argo CD plugins are never run', content, inputs);
  const reason = 'Argo CD plugins are never run, so it was checked as a kustomization without the plugin';
  gaps.push({ place, kind: 'skipped', hasAllObjects: true, reason, content, inputs });
  return objects;
}

function kustomizeFields(options: Json): Json {
  const replicas = listAt(options, 'replicas').map((entry) => ({ name: textAt(entry, 'name'), count: Number(valueAt(entry, 'count')) }));
  const images = textsAt(options, 'images').map(imageOverride);
  const labels = [{ pairs: recordAt(options, 'commonLabels'), includeTemplates: options.labelIncludeTemplates === true }];
  return {
    ...pick(options, ['namespace', 'namePrefix', 'nameSuffix', 'commonAnnotations', 'patches']),
    ...(options.labelWithoutSelector === true ? { labels } : pick(options, ['commonLabels'])),
    ...(replicas.length + images.length > 0 && { replicas, images }),
  };
}

/** Converts `[old=]name[:tag][@digest]` to an entry of a kustomization's `images`. */
function imageOverride(text: string): Json {
  const [, old, newName, newTag, digest] = /^(?:([^=]+)=)?(.*?)(?::([^:/@]+))?(?:@(.*))?$/s.exec(text)!;
  return { name: old ?? newName, newName, newTag, digest };
}

/** argoproj/argo-cd `util/glob/glob.go` compiles both patterns without a separator. */
function isIncluded(file: string, directory: Json): boolean {
  const matches = (key: string): boolean | undefined => {
    const pattern = textAt(directory, key);
    return pattern ? matchesGlob(file, pattern, 'gobwas') : undefined;
  };
  return (directory.recurse === true || !file.includes('/')) && matches('include') !== false && matches('exclude') !== true;
}
