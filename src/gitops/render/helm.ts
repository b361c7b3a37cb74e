import { posix } from 'node:path';
import { isUnderstoodValue, objectsFromValues } from '../desired/chart-values.js';
import { type DesiredObject, generatedPlace, objectsIn, withDefaultNamespace } from '../desired/object.js';
import { changedValues, mergeValues } from '../desired/values.js';
import { type Json, listAt, recordAt, textAt, valueAt } from '../../model/values.js';
import { type Release, type RemoteChart, type RenderContext, skip } from './context.js';
import { integerFlags, readValues, withParameters } from './helm-values.js';
import { resolveReference } from './kustomize-stage.js';
import { RenderError, type StagedFiles } from './tools.js';
import { joinPath } from '../tree.js';

interface ChartCopy {
  readonly files: StagedFiles;
  readonly downloads: string[][];
  /** Objects of dependencies that are not available, derived from their values. */
  readonly derived: DesiredObject[];
  /** The files in `crds` folders. */
  readonly crds: string[];
  /** Files that count as inputs only if a template reads them. */
  readonly readable: string[];
}

/** Renders a release with `helm template`, or derives what it can from the values. Throws a RenderError. */
export function renderRelease(context: RenderContext, given: Release): DesiredObject[] {
  const release = { ...given, values: withParameters(given.values, given.parameters ?? []) };
  const { chart, name, namespace, values } = release;
  const source = typeof chart === 'string' ? { chart, version: undefined } : { chart: chart.name, version: chart.version };
  context.charts.push({ name, namespace, values, ...source });
  if (typeof chart !== 'string' && !canDownload(context, chart)) return deriveFromValues(context, chart, release);
  const copy: ChartCopy = { files: new Map([['values.json', JSON.stringify(values)]]), downloads: [], derived: [], crds: [], readable: [] };
  if (typeof chart === 'string') copyChart(context, { ...release, chart }, 'chart', copy);
  const inputs = [...release.inputs, ...context.used, ...copy.readable];
  const paths = [...copy.files.keys()];
  const hasTemplates = typeof chart !== 'string' || copy.downloads.length > 0 || paths.some((file) => /\/templates\/|\.tgz$/.test(file));
  if (hasTemplates && !paths.some((file) => file.endsWith('.tgz'))) {
    const texts = [...[...copy.files.values()].map(String), JSON.stringify([name, namespace, context.gaps])];
    if (context.postpones({ paths, texts, names: undefined })) return [];
  }
  const rendered = hasTemplates ? withoutHooks(context, release, runHelm(context, release, copy)) : [];
  // Helm installs these as they are, and never deletes them: https://helm.sh/docs/chart_best_practices/custom_resource_definitions/
  const crds = (release.skipsCrds ? [] : copy.crds).flatMap((file) => objectsIn(context.tree.parsed(file)));
  return [
    ...[...rendered.map((value) => objectOf(value, release)), ...copy.derived].map((object) => ({ ...object, inputs })),
    ...crds.map((object): DesiredObject => ({ ...object, retained: true })),
  ];
}

/** Hooks are not part of a release. Those that run during an upgrade are named when they change. */
function withoutHooks({ gaps }: RenderContext, { place }: Release, objects: readonly Json[]): Json[] {
  const hookOf = (value: Json): unknown => recordAt(value, 'metadata.annotations')['helm.sh/hook'];
  const content = objects.filter((value) => /pre-|post-/.test(String(hookOf(value))));
  if (content.length > 0) gaps.push({ place, kind: 'skipped', hasAllObjects: true, reason: 'Helm hooks are not simulated', content });
  return objects.filter((value) => hookOf(value) === undefined);
}

/**
 * `helm template` lists API versions without their kinds, so a chart that asks for a kind would fall back to a removed version.
 * These are the replacements in https://kubernetes.io/docs/reference/using-api/deprecation-guide/ that charts ask for.
 */
const SERVED_KINDS = [
  'policy/v1/PodDisruptionBudget',
  'autoscaling/v2/HorizontalPodAutoscaler',
  'batch/v1/CronJob',
  'networking.k8s.io/v1/Ingress',
  'networking.k8s.io/v1/IngressClass',
  'networking.k8s.io/v1/NetworkPolicy',
  'apps/v1/Deployment',
  'apps/v1/DaemonSet',
  'apps/v1/StatefulSet',
  'admissionregistration.k8s.io/v1/MutatingWebhookConfiguration',
  'admissionregistration.k8s.io/v1/ValidatingWebhookConfiguration',
  'scheduling.k8s.io/v1/PriorityClass',
  'storage.k8s.io/v1/CSIDriver',
];

function runHelm(context: RenderContext, release: Release, { files, downloads }: ChartCopy): readonly Json[] {
  const { chart, name, namespace, place, apiVersions = [], parameters = [] } = release;
  const helm = context.tools.find('helm');
  if (helm === undefined) {
    context.gaps.push({ place, kind: 'incomplete', reason: 'helm is not installed', content: [...files.values()].map(String) });
    return [];
  }
  const source = typeof chart === 'string' ? { flags: [], reference: './chart' } : chartArguments(chart);
  const version = /\d+\.\d+(?:\.\d+)?/.exec(release.kubernetesVersion ?? context.kubernetesVersion ?? '')?.[0];
  // Schema validation would follow `$ref` to URLs and to local files.
  const flags = ['--values=values.json', '--skip-schema-validation', `--namespace=${namespace}`, ...source.flags];
  flags.push(`--api-versions=${[...SERVED_KINDS, ...apiVersions].join(',')}`, ...integerFlags(parameters));
  if (version !== undefined) flags.push(`--kube-version=${version}`);
  return context.tools.render(helm, [...downloads, ['template', ...flags, '--', name, source.reference]], files);
}

const objectOf = (value: Json, { place, inputs, namespace }: Release): DesiredObject =>
  withDefaultNamespace({ value, place: generatedPlace(place, value), inputs, owners: [] }, namespace);

const isDownloadable = ({ name, repository = '' }: RemoteChart): boolean =>
  /^(?:https?|oci):\/\//.test(repository) && /^\w[\w./-]*$/.test(name) && !`${repository}/${name}`.includes('..');

const canDownload = ({ tools }: RenderContext, chart: RemoteChart): boolean =>
  tools.allowRemote && isDownloadable(chart) && tools.find('helm') !== undefined;

function chartArguments({ name, repository = '', version }: RemoteChart): { readonly flags: string[]; readonly reference: string } {
  const flags = version === undefined ? [] : [`--version=${version}`];
  if (repository.startsWith('oci://')) return { flags, reference: `${repository.replace(/\/$/, '')}/${name}` };
  return { flags: [...flags, `--repo=${repository}`], reference: name };
}

function deriveFromValues(context: RenderContext, chart: RemoteChart, release: Release): DesiredObject[] {
  const values = objectsFromValues(posix.basename(chart.name), release);
  const need = context.tools.allowRemote ? 'needs helm' : 'needs --allow-remote';
  const obstacle = `a remote chart ${isDownloadable(chart) ? need : 'has no known source'}`;
  const unread = changedValues({}, release.values).filter(({ path }) => values.length === 0 || !isUnderstoodValue(path));
  const content = [chart, Object.fromEntries(unread.map(({ path, after }) => [path.join('.'), after]))];
  skip(
    context,
    release.place,
    values.length > 0 ? `${obstacle}; only replicas, placement and budgets were read` : obstacle,
    content,
    release.inputs,
  );
  return values.map((value) => ({ ...objectOf(value, release), partial: true }));
}

/** Deeper nesting of local dependencies is taken for a cycle. */
const MAX_DEPTH = 8;

function copyChart(context: RenderContext, release: Release & { readonly chart: string }, target: string, copy: ChartCopy): void {
  const { tree, used } = context;
  const manifest = joinPath(release.chart, 'Chart.yaml');
  if (target.split('/charts/').length > MAX_DEPTH) throw new RenderError(`${manifest} has circular dependencies`);
  const optional = (name: string): Json => readValues(context, tree.list(joinPath(release.chart, name)));
  const metadata = { ...readValues(context, [manifest]), ...optional('requirements.yaml') };
  const names: string[] = [];
  const defaults = target === 'chart' ? release.defaults : undefined;
  const files = tree.list(release.chart, { dotFiles: true }).filter((file) => !context.isExcluded?.(file));
  const readsFiles = files.some((file) => /(?:^|\/)templates\//.test(file) && tree.text(file)?.includes('.Files'));
  for (const file of files) {
    const name = release.chart === '.' ? file : file.slice(release.chart.length + 1);
    if (name.startsWith('requirements.') || (defaults && name === 'values.yaml')) continue;
    // Alternative values files only count for the releases that name them.
    const isForeign = /^(?!values\.yaml)[^/]*values[^/]*\.ya?ml$|(?:^|\/)\.(?!helmignore)/.test(name) || tree.role(file) === 'input';
    if (isForeign && !readsFiles) continue;
    if (isForeign && !posix.basename(name).startsWith('.')) copy.readable.push(file);
    else used.add(file);
    if (/^(?:charts\/[^/]+\/)*crds\/.+\.(?:ya?ml|json)$/.test(name)) copy.crds.push(file);
    names.push(name);
    copy.files.set(`${target}/${name}`, tree.bytes(file));
  }
  if (defaults) copy.files.set(`${target}/values.yaml`, JSON.stringify(defaults));
  const values = mergeValues(defaults ?? optional('values.yaml'), release.values);
  const provide = (dependency: unknown, index: number): boolean => {
    const chart = {
      name: textAt(dependency, 'name') ?? '',
      repository: textAt(dependency, 'repository'),
      version: textAt(dependency, 'version'),
    };
    if (names.some((name) => name === `charts/${chart.name}/Chart.yaml` || name.replace(/-v?\d.*\.tgz$/, '') === `charts/${chart.name}`))
      return true;
    const condition = textAt(dependency, 'condition');
    if (condition !== undefined && valueAt(values, condition) === false) return false;
    const own = { ...release, values: recordAt(values, textAt(dependency, 'alias') ?? chart.name) };
    if (chart.repository?.startsWith('file://')) {
      copyChart(
        context,
        { ...own, chart: resolveReference(manifest, chart.repository.slice('file://'.length)) },
        `${target}/charts/local-${index}`,
        copy,
      );
    } else if (canDownload(context, chart)) {
      const { flags, reference } = chartArguments(chart);
      copy.files.set(`${target}/charts/.keep`, '');
      copy.downloads.push(['pull', ...flags, `--destination=${target}/charts`, '--', reference]);
    } else {
      copy.derived.push(...deriveFromValues(context, chart, own));
      return false;
    }
    return true;
  };
  const dependencies = listAt(metadata, 'dependencies');
  const available = dependencies.filter(provide);
  if (dependencies.length > 0) copy.files.set(`${target}/Chart.yaml`, JSON.stringify({ ...metadata, dependencies: available }));
}
