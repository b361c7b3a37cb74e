/**
 * Builds the copy of a kustomization that kustomize is run on. Every field that can name a file, a URL or a plugin is checked and
 * rewritten, and unknown fields are refused. Fields: https://github.com/kubernetes-sigs/kustomize/blob/master/api/types/kustomization.go
 */
import { posix } from 'node:path';
import { isRecord, type Json, listAt, omit, recordsOf, textAt, textsAt } from '../../model/values.js';
import { parseYaml } from '../../source/yaml/parse.js';
import { omitsObjects, type RenderContext, skip, startOf } from './context.js';
import {
  extendsOtherObjects,
  generatedSecrets,
  isDecryptingGenerator,
  isUnreadable,
  showsOnlySecrets,
  skipEncrypted,
} from './encrypted.js';
import { withDigests } from './secret-generator.js';
import { READS_REMOTE, RenderError, type StagedFiles } from './tools.js';
import { joinPath } from '../tree.js';

export interface ObjectName {
  readonly kind: string;
  readonly name: string;
}

export interface Stage extends RenderContext {
  readonly files: StagedFiles;
  /** The files that declare objects, as opposed to those that modify them. */
  readonly resources: Set<string>;
  /** The objects that generators and charts add. */
  readonly generated: ObjectName[];
  /** By their staged names. `omitsObjects`: a part of one was left out, such as a remote base. */
  readonly kustomizations: Map<string, { readonly file: string; readonly omitsObjects: boolean }>;
  /** The staged kustomization that has the fields of Flux or Argo CD. */
  edited?: string;
  /** Renders an entry of `helmCharts`, and returns the name of the staged result beside the kustomization. */
  readonly inflate: (kustomization: string, index: number) => string[];
}

const DATA_FIELDS = new Set(
  'apiVersion kind metadata namePrefix nameSuffix namespace commonLabels labels commonAnnotations images imageTags replicas vars sortOptions generatorOptions'.split(
    ' ',
  ),
);
/** Validators change nothing. Secrets and charts are staged separately. */
const DROPPED_FIELDS = ['secretGenerator', 'validators', 'buildMetadata', 'helmCharts', 'helmGlobals'];
const BUILT_IN = /^(?:ConfigMapGenerator|\w+Transformer)$/;
const REMOTE = /^(?:[a-z][\w+.-]*:|[\w-]+@|[\w-]+(?:\.[\w-]+)*\.(?:com|org|io|net)[/:])/i;

export const stagedName = ({ tree }: RenderContext, file: string): string => joinPath('repository', tree.rooted(file));

/** Stages a manifest, or a folder with a kustomization. */
export function stageResource(stage: Stage, path: string): void {
  const kustomization = stage.tree.kustomizationIn(path);
  if (kustomization !== undefined) return stageKustomization(stage, kustomization);
  if (stage.tree.kind(path) === 'folder') throw new RenderError(`${path} has no kustomization.yaml`);
  stage.resources.add(path);
  stageFile(stage, path);
}

/** Whether a resource is left out because it cannot be read. It counts as used all the same. */
export function isOmitted({ tree, used, omitsUnreadable }: RenderContext, path: string): boolean {
  if (!omitsUnreadable) return false;
  const file = tree.kustomizationIn(path) ?? path;
  if (tree.kind(file) === 'file' && tree.parsed(file).problems.length === 0) return false;
  if (tree.kind(file) !== 'outside') used.add(file);
  return true;
}

function stageFile(stage: Stage, file: string): void {
  requireFile(stage, file);
  // An unchecked copy must never take the place of the rewritten one.
  if (/(?:^|\/)kustomization(?:\.ya?ml)?$/i.test(file)) throw new RenderError(`${file} is used as a plain file`);
  stage.files.set(stagedName(stage, file), stage.tree.text(file) ?? '');
}

export function requireFile({ tree, used, isExcluded }: RenderContext, file: string): void {
  const kind = tree.kind(file);
  if (kind === 'outside') throw new RenderError(`${file} is outside the repository`);
  used.add(file);
  if (kind !== 'file') throw new RenderError(`${file} does not exist`);
  if (isExcluded?.(file)) throw new RenderError(`${file} is excluded from the source by .sourceignore or spec.ignore`);
}

function stageKustomization(stage: Stage, file: string): void {
  const name = stagedName(stage, file);
  if (stage.files.has(name)) return;
  stage.files.set(name, '');
  requireFile(stage, file);
  const earlierGaps = stage.gaps.length;
  const { documents, problems, source } = stage.tree.parsed(file);
  if (problems[0] && /^\s*[^\s#-]/m.test(source.text)) throw new RenderError(`${file}: ${problems[0].message}`);
  const document = documents.find(isRecord) ?? {};
  const fields = Object.entries(omit(document, DROPPED_FIELDS)).filter(([, value]) => value !== null);
  const rewritten = Object.fromEntries(fields.map(([key, value]) => [key, rewriteField(stage, file, key, value)]));
  const secrets = textsAt(document, 'generators').flatMap((reference) => encryptedSecrets(stage, file, reference));
  const charts = listAt(document, 'helmCharts').flatMap((_, index) => stage.inflate(file, index));
  const secretGenerator = listAt(document, 'secretGenerator')
    .filter(isRecord)
    .map((generator) => withDigests(stage, file, generator));
  for (const [kind, key] of [
    ['ConfigMap', 'configMapGenerator'],
    ['Secret', 'secretGenerator'],
  ] as const)
    stage.generated.push(...listAt(document, key).map((generator) => ({ kind, name: textAt(generator, 'name') ?? '' })));
  stage.files.set(
    name,
    JSON.stringify({ ...rewritten, secretGenerator, resources: [...listAt(rewritten, 'resources'), ...secrets, ...charts] }),
  );
  stage.kustomizations.set(name, { file, omitsObjects: omitsObjects(stage.gaps.slice(earlierGaps)) });
}

function rewriteField(stage: Stage, file: string, key: string, value: unknown): unknown {
  if (DATA_FIELDS.has(key)) return value;
  if (key === 'openapi') return rewriteEntry(stage, file, value);
  if (!Array.isArray(value)) throw new RenderError(`${file}: ${key} is not a supported field, or is not a list`);
  switch (key) {
    case 'resources':
    case 'bases':
    case 'components':
      return textsAt(value, '').flatMap((reference) => rewriteResource(stage, file, reference));
    case 'crds':
    case 'configurations':
      return textsAt(value, '').map((reference) => rewritePath(stage, file, reference));
    case 'patchesStrategicMerge':
      return textsAt(value, '').map((patch) => rewritePatch(stage, file, patch));
    case 'patches':
    case 'patchesJson6902':
    case 'replacements':
    case 'configMapGenerator':
      return value.map((entry) => rewriteEntry(stage, file, entry));
    case 'generators':
    case 'transformers':
      return textsAt(value, '').flatMap((reference) => builtInPlugins(stage, file, reference, key === 'generators'));
    default:
      throw new RenderError(`${file}: ${key} is not a supported field`);
  }
}

export function resolveReference(file: string, reference: string): string {
  if (posix.isAbsolute(reference) || /^file:|\\/i.test(reference)) throw new RenderError(`${reference} is outside the repository`);
  return joinPath(posix.dirname(file), reference);
}

/** The leading `./` keeps kustomize from taking a local path for a URL. */
export function localReference(stage: Stage, file: string, target: string): string {
  const [folder, staged] = [posix.dirname(stagedName(stage, file)), stagedName(stage, target)];
  return `./${staged.startsWith(`${folder}/`) ? staged.slice(folder.length + 1) : posix.relative(`/${folder}`, `/${staged}`)}`;
}

function remoteReference({ files }: Stage, reference: string): string {
  files.set(READS_REMOTE, '');
  return reference;
}

function skipDownload({ gaps }: Stage, file: string, what: string, content: string): [] {
  gaps.push({ place: startOf(file), kind: 'skipped', needsDownload: true, reason: `a remote ${what} needs --allow-remote`, content });
  return [];
}

function rewriteResource(stage: Stage, file: string, reference: string): string[] {
  const target = resolveReference(file, reference);
  if (REMOTE.test(reference) && stage.tree.kind(target) === 'missing') {
    const isWeb = /^(?:https?:\/\/|github\.com\/)/.test(reference) && !reference.includes('/..');
    if (!isWeb) return skip(stage, startOf(file), 'a remote base is not an HTTP(S) URL', reference);
    return stage.tools.allowRemote ? [remoteReference(stage, reference)] : skipDownload(stage, file, 'base', reference);
  }
  if (isUnreadable(stage.tree, target)) {
    requireFile(stage, target);
    return skipEncrypted(stage, file, [target]);
  }
  if (isOmitted(stage, target)) return skip(stage, startOf(file), 'a resource cannot be read', reference);
  stageResource(stage, target);
  return [localReference(stage, file, target)];
}

function rewritePath(stage: Stage, file: string, reference: string): string {
  const target = resolveReference(file, reference);
  if (/^https?:/.test(reference)) {
    if (stage.tools.allowRemote && !reference.includes('/..')) return remoteReference(stage, reference);
    skipDownload(stage, file, 'file', reference);
  }
  stageFile(stage, target);
  return localReference(stage, file, target);
}

/** kustomize tries an inline patch as a path if it is not valid, so it is given as a file. */
function rewritePatch(stage: Stage, file: string, patch: string): string {
  if (!/\n|^\{/.test(patch)) return rewritePath(stage, file, patch);
  const name = `.premortem-patch-${stage.files.size}.yaml`;
  stage.files.set(stagedName(stage, joinPath(posix.dirname(file), name)), patch);
  return `./${name}`;
}

/** Rewrites the paths in a patch, generator or transformer. Go matches JSON keys regardless of case, including non-ASCII folds. */
function rewriteEntry(stage: Stage, file: string, entry: unknown): Json {
  if (typeof entry === 'string') return { path: rewritePatch(stage, file, entry) };
  const rewrite = (key: string, value: unknown): unknown => {
    if (/^(?:path|env|targetFilePath)$/iu.test(key)) return value ? rewritePath(stage, file, String(value)) : value;
    if (/^(?:paths|envs)$/iu.test(key)) return textsAt(value, '').map((path) => rewritePatch(stage, file, path));
    if (/^files$/iu.test(key))
      return textsAt(value, '').map((source) => source.replace(/(?<=^|=)[^=]+$/, (path) => rewritePath(stage, file, path)));
    return /^replacements$/iu.test(key) ? listAt(value, '').map((item) => rewriteEntry(stage, file, item)) : value;
  };
  const fields = Object.entries(isRecord(entry) ? entry : {}).filter(([key]) => /^\w+$/.test(key));
  return Object.fromEntries(fields.map(([key, value]) => [key, rewrite(key, value)]));
}

/** The configurations in an entry of `generators` or `transformers`, and the file that has them. Undefined unless they are local. */
function pluginsIn({ tree }: Stage, file: string, reference: string): { readonly source: string; readonly plugins: Json[] } | undefined {
  if (reference.includes('\n')) return { source: file, plugins: recordsOf(parseYaml(file, reference).documents) };
  const source = resolveReference(file, reference);
  return tree.kind(source) === 'file' ? { source, plugins: recordsOf(tree.parsed(source).documents) } : undefined;
}

/** Stages the Secrets that a generator would decrypt as resources, as far as they show their names. */
function encryptedSecrets(stage: Stage, file: string, reference: string): string[] {
  const { tree } = stage;
  const { source = file, plugins = [] } = pluginsIn(stage, file, reference) ?? {};
  const locate = (path: string): string => {
    const target = resolveReference(file, path);
    requireFile(stage, target);
    return target;
  };
  return plugins.filter(isDecryptingGenerator).flatMap((generator) => {
    for (const { entry, files } of generatedSecrets(generator)) skipEncrypted(stage, source, files.map(locate), entry);
    return textsAt(generator, 'files')
      .map(locate)
      .flatMap((target) => {
        const isReadable = tree.role(target) === 'encrypted' && showsOnlySecrets(tree, target);
        if (!isReadable || extendsOtherObjects(tree, target)) return skipEncrypted(stage, source, [target]);
        stageResource(stage, target);
        return [localReference(stage, file, target)];
      });
  });
}

function builtInPlugins(stage: Stage, file: string, reference: string, isGenerator: boolean): string[] {
  const found = pluginsIn(stage, file, reference);
  if (!found) return skip(stage, startOf(file), 'only generators and transformers in local files are applied', reference);
  stage.used.add(found.source);
  return found.plugins.flatMap((plugin) => {
    if (isGenerator && isDecryptingGenerator(plugin)) return [];
    if (plugin.apiVersion !== 'builtin' || !BUILT_IN.test(textAt(plugin, 'kind') ?? ''))
      return skip(stage, startOf(found.source), 'kustomize plugins are never run', plugin);
    const metadata = { name: textAt(plugin, 'metadata.name'), namespace: textAt(plugin, 'metadata.namespace') };
    if (plugin.kind === 'ConfigMapGenerator') stage.generated.push({ kind: 'ConfigMap', name: metadata.name ?? '' });
    return [rewritePatch(stage, file, JSON.stringify({ ...omit(rewriteEntry(stage, file, plugin), ['items']), metadata }))];
  });
}
