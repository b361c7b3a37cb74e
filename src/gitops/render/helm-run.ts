/** Runs `helm template` on a staged chart. */
import type { Json } from '../../model/values.js';
import type { Release, RenderContext } from './context.js';
import { renderConstant, type Template, withLookups, withoutGenerators } from './generated-values.js';
import { integerFlags } from './helm-values.js';
import { type RemoteChart, RenderError, type StagedFiles, type Tools, unlessFailing } from './tools.js';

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

/** `staged` has `values.json` and the local files below `chart`. Throws a RenderError. */
export function runHelm(
  context: RenderContext,
  release: Release,
  staged: StagedFiles,
  downloads: ReadonlyMap<string, RemoteChart>,
): readonly Json[] {
  const { tools } = context;
  const { name, namespace, place, apiVersions = [], parameters = [] } = release;
  const helm = tools.find('helm');
  if (helm === undefined) {
    context.gaps.push({ place, kind: 'incomplete', reason: 'helm is not installed', content: [...staged.values()].map(String) });
    return [];
  }
  const written: StagedFiles = new Map();
  for (const [file, content] of staged) addFile(tools, written, file, content);
  for (const [folder, chart] of downloads) addArchive(tools, written, folder, tools.download(helm, chart));
  const version = /\d+\.\d+(?:\.\d+)?/.exec(release.kubernetesVersion ?? context.kubernetesVersion ?? '')?.[0];
  // Schema validation would follow `$ref` to URLs and to local files.
  const flags = ['--values=values.json', '--skip-schema-validation', `--namespace=${namespace}`];
  flags.push(`--api-versions=${[...SERVED_KINDS, ...apiVersions].join(',')}`, ...integerFlags(parameters));
  if (version !== undefined) flags.push(`--kube-version=${version}`);
  const template: Template = (files) => tools.render(helm, ['template', ...flags, '--', name, './chart'], files);
  const constant = withoutGenerators(written);
  // A chart may refuse the constants, and an error should quote its own text.
  const files = unlessFailing(() => template(constant)) ? constant : written;
  return withLookups(template, files, renderConstant(template, files), namespace);
}

/** Archives of dependencies are unpacked, so that every template and schema that helm reads is a staged file. */
function addFile(tools: Tools, files: StagedFiles, file: string, content: string | Uint8Array): void {
  if (typeof content === 'string' || !/^chart(?:\/charts\/[^/]+)+\.tgz$/.test(file)) files.set(file, content);
  else if (!/\/[._][^/]*$/.test(file)) addArchive(tools, files, `${file}.d`, content);
}

/** Deeper nesting of dependencies is taken for a cycle. */
export const MAX_DEPTH = 8;

function addArchive(tools: Tools, files: StagedFiles, folder: string, archive: Uint8Array): void {
  if (folder.split('/charts/').length > MAX_DEPTH) throw new RenderError(`charts are nested more than ${MAX_DEPTH} levels deep`);
  // Helm applies .helmignore to a folder, and not to an archive.
  for (const [name, content] of tools.unpack(archive)) if (name !== '.helmignore') addFile(tools, files, `${folder}/${name}`, content);
}
