/** Argo CD ApplicationSets (argoproj/argo-cd `docs/operator-manual/applicationset`). */
import { posix } from 'node:path';
import { type DesiredObject, generatedPlace, isKind } from '../desired/object.js';
import { mapStrings, mergeValues } from '../desired/values.js';
import { fieldOf, isRecord, type Json, listAt, recordAt, recordOf, textAt, textsAt, valueAt } from '../../model/values.js';
import { matchesGlob } from '../../source/paths.js';
import { type RenderContext, skip } from './context.js';
import { RESOURCES_FINALIZER } from '../policies.js';
import { joinPath, type Tree } from '../tree.js';

export const isApplicationSet = (object: DesiredObject): boolean => isKind(object, 'argoproj.io', 'ApplicationSet');

/** The Applications of list, git, cluster, matrix and merge generators whose template only inserts parameters. */
export function renderApplicationSet(context: RenderContext, { value, place }: DesiredObject): DesiredObject[] {
  const unsupported = (): [] => skip(context, place, 'the ApplicationSet uses an unsupported generator or template', value.spec);
  if (valueAt(value, 'spec.templatePatch') !== undefined) return unsupported();
  const finalizers = valueAt(value, 'spec.syncPolicy.preserveResourcesOnDeletion') === true ? [] : [RESOURCES_FINALIZER];
  const shared = overridden({ metadata: { finalizers } }, recordAt(value, 'spec.template')) as Json;
  return listAt(value, 'spec.generators').flatMap((generator) => {
    const own = Object.values(recordOf(generator)).map((options) => valueAt(options, 'template'));
    const template = own.reduce(overridden, shared) as Json;
    const sets = parametersOf(context, generator, template) ?? unsupported();
    const inputs = [...context.used];
    return sets.flatMap((parameters) => {
      const filled = mapStrings(template, (text) => fill(text, parameters)) as Json;
      if (JSON.stringify([filled.spec, valueAt(filled, 'metadata.name')]).includes('{{')) return unsupported();
      // The namespace of a template is ignored: `GenerateApplications` in `applicationset/controllers/template/template.go`.
      const metadata = { ...recordAt(filled, 'metadata'), namespace: textAt(value, 'metadata.namespace') };
      const application = { ...filled, metadata, apiVersion: value.apiVersion, kind: 'Application' };
      return [{ value: application, place: generatedPlace(place, application), inputs, owners: [] }];
    });
  });
}

/** `mergeGeneratorTemplate` in `applicationset/generators/generator_spec_processor.go`: every field that is not empty wins. */
function overridden(base: unknown, override: unknown): unknown {
  if (isRecord(base) && isRecord(override))
    return { ...base, ...Object.fromEntries(Object.entries(override).map(([key, item]) => [key, overridden(fieldOf(base, key), item)])) };
  const isEmpty = !override || (Array.isArray(override) && override.length === 0);
  return isEmpty ? (base ?? override) : override;
}

const PARAMETER = /\{\{\s*\.?([\w./[\]-]+)\s*\}\}/g;

function fill(text: string, parameters: Json): string {
  const uniform = text.replace(/index \.path\.segments (\d+)/g, 'path[$1]');
  return uniform.replace(PARAMETER, (whole, name: string) => String(parameterOf(parameters, name) ?? whole));
}

const parameterOf = (parameters: Json, name: string): unknown => parameters[name] ?? valueAt(parameters, name);

/** Undefined for a generator that is not supported. */
function parametersOf(context: RenderContext, generator: unknown, template: Json): Json[] | undefined {
  const sets = generate(context, generator, template);
  if (valueAt(generator, 'selector') === undefined) return sets;
  // The labels of registered clusters are not known.
  if (JSON.stringify(generator).includes('"clusters":')) return undefined;
  const labels = Object.entries(recordAt(generator, 'selector.matchLabels'));
  const requirements = [
    ...labels.map(([key, wanted]) => ({ key, operator: 'In', values: [wanted] })),
    ...listAt(generator, 'selector.matchExpressions'),
  ];
  const meets = (parameters: Json, requirement: unknown): boolean => {
    const found = parameterOf(parameters, textAt(requirement, 'key') ?? '');
    const operator = textAt(requirement, 'operator') ?? '';
    const holds = found !== undefined && (operator.includes('Exist') || listAt(requirement, 'values').includes(String(found)));
    return holds !== operator.includes('Not');
  };
  return sets?.filter((parameters) => requirements.every((requirement) => meets(parameters, requirement)));
}

function generate(context: RenderContext, generator: unknown, template: Json): Json[] | undefined {
  const { tree } = context;
  const has = (path: string): boolean => valueAt(generator, path) !== undefined;
  const withValues =
    (key: string) =>
    (parameters: Json): Json => ({
      ...parameters,
      values: mapStrings(recordAt(generator, `${key}.values`), (text) => fill(text, parameters)),
    });
  const prefix = textAt(generator, 'git.pathParamPrefix');
  const withPrefix = (parameters: Json): Json =>
    Object.fromEntries(Object.entries(parameters).map(([key, item]) => [prefix && /^path\b/.test(key) ? `${prefix}.${key}` : key, item]));
  if (has('list.elements')) return listAt(generator, 'list.elements').filter(isRecord);
  if (/\{\{/.test(JSON.stringify([valueAt(generator, 'git.directories'), valueAt(generator, 'git.files')]))) return undefined;
  if (has('git.directories'))
    return included(foldersOf(tree), listAt(generator, 'git.directories')).map(pathParameters).map(withPrefix).map(withValues('git'));
  if (has('git.files')) return fileParameters(context, listAt(generator, 'git.files')).map(withPrefix).map(withValues('git'));
  if (has('clusters')) return clusterParameters(tree, template).map(withValues('clusters'));
  // Which registered cluster has which parameters is not known.
  if (has('merge') && JSON.stringify(generator).includes('"clusters":')) return undefined;
  if (has('merge'))
    return merged(
      listAt(generator, 'merge.generators').map((inner) => parametersOf(context, inner, template)),
      textsAt(generator, 'merge.mergeKeys'),
    );
  const [left, right] = listAt(generator, 'matrix.generators');
  if (right === undefined) return undefined;
  // The second generator can use the parameters of the first.
  const products = parametersOf(context, left, template)?.map((first) =>
    parametersOf(
      context,
      mapStrings(right, (text) => fill(text, first)),
      template,
    )?.map((second) => mergeValues(second, first)),
  );
  return products?.every((sets) => sets !== undefined) ? products.flat() : undefined;
}

/** Later generators override the sets of the first that have the same keys (`Generators-Merge.md`). */
function merged(generated: readonly (Json[] | undefined)[], keys: readonly string[]): Json[] | undefined {
  const [first, ...others] = generated;
  if (!others.every((sets) => sets !== undefined)) return undefined;
  const identity = (parameters: Json): string => JSON.stringify(keys.map((key) => parameterOf(parameters, key)));
  return first?.map((base) =>
    others
      .flat()
      .filter((other) => identity(other) === identity(base))
      .reduce(mergeValues, base),
  );
}

function foldersOf({ files }: Tree): string[] {
  const folders = new Set<string>();
  for (const file of files) for (let folder = posix.dirname(file); folder !== '.'; folder = posix.dirname(folder)) folders.add(folder);
  return [...folders];
}

const included = (paths: readonly string[], entries: readonly unknown[]): string[] =>
  paths.filter((path) => {
    const matching = entries.filter((entry) => matchesGlob(path, textAt(entry, 'path') ?? ''));
    return matching.length > 0 && !matching.some((entry) => valueAt(entry, 'exclude') === true);
  });

function pathParameters(path: string): Json {
  const name = posix.basename(path);
  return {
    path,
    'path.path': path,
    'path.basename': name,
    'path.basenameNormalized': name.toLowerCase().replace(/[^a-z\d.-]/g, '-'),
    ...Object.fromEntries(path.split('/').map((segment, index) => [`path[${index}]`, segment])),
  };
}

const fileParameters = ({ tree, used }: RenderContext, entries: readonly unknown[]): Json[] =>
  included(tree.files, entries).flatMap((file) => {
    used.add(file);
    const own = { ...pathParameters(posix.dirname(file)), 'path.filename': posix.basename(file) };
    return tree
      .parsed(file)
      .documents.flat()
      .filter(isRecord)
      .map((content) => ({ ...content, ...own }));
  });

/**
 * Registered clusters are not in the repository. If a path of the template has a parameter of theirs, each folder or file that fits
 * stands for a cluster of that name. Otherwise there is one cluster, the local one.
 */
function clusterParameters(tree: Tree, template: Json): Json[] {
  const local = { name: 'in-cluster', nameNormalized: 'in-cluster', server: 'https://kubernetes.default.svc' };
  const sources = [valueAt(template, 'spec.source'), ...listAt(template, 'spec.sources')];
  const paths = sources.flatMap((source) => {
    const folder = textAt(source, 'path') ?? '.';
    const files = listAt(source, 'helm.valueFiles').map(String);
    return [joinPath(folder), ...files.map((file) => (/^[$/]/.test(file) ? file.replace(/^[^/]*\//, '') : joinPath(folder, file)))];
  });
  for (const path of paths) {
    const [prefix = '', parameter = '', suffix = '', ...more] = path.split(PARAMETER);
    if (more.length > 0 || !/^(?:name|nameNormalized|metadata\..+)$/.test(parameter)) continue;
    const fitting = [...foldersOf(tree), ...tree.files].filter((candidate) => candidate.startsWith(prefix) && candidate.endsWith(suffix));
    const names = fitting.map((candidate) => candidate.slice(prefix.length, candidate.length - suffix.length));
    return names
      .filter((name) => /^(?!_?base$)[\w.-]+$/.test(name))
      .map((name) => ({ name, nameNormalized: name, server: name, [parameter]: name }));
  }
  return [local];
}
