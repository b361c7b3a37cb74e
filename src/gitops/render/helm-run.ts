/** Runs `helm template` on a staged chart. */
import { firstOf } from '../../model/list.js';
import type { Json } from '../../model/values.js';
import { keyOf } from '../../input/read/desired-object.js';
import { defaultsOf } from '../overrides/chart-defaults.js';
import { type ChartRun, valueOverrides } from '../overrides/helm-values.js';
import { omitsObjects, type Release, type RenderContext } from './context.js';
import { renderConstant, type Template, withLookups, withoutGenerators } from './generated-values.js';
import { apisFor } from './helm-capabilities.js';
import { passesSchema } from './helm-schema-check.js';
import { integerFlags } from './helm-values.js';
import { type RemoteChart, RenderError, type StagedFiles, type Tools, unlessRefused } from './tools.js';
import { withConfinedSchemas } from './values-schema.js';

export interface StagedChart {
  /** `values.json`, and the local files below `chart`. */
  readonly files: StagedFiles;
  /** The charts to download, by the folder that they go to. */
  readonly downloads: Map<string, RemoteChart>;
  /** The keys and conditions of the dependencies that are left out. */
  readonly absent: string[];
}

const SKIP_SCHEMA = '--skip-schema-validation';

export interface ChartOutput {
  readonly objects: readonly Json[];
  /** The contents of the `crds` folders, if an archive has one. */
  readonly crds: readonly Json[];
}

/** Throws a RenderError. */
export function runHelm(context: RenderContext, release: Release, chart: StagedChart): ChartOutput {
  const { tools } = context;
  const { place } = release;
  const { files: staged, downloads } = chart;
  const helm = tools.find('helm');
  if (helm === undefined) {
    context.gaps.push({
      place,
      kind: 'incomplete',
      reason: 'helm is not installed',
      lacksProgram: true,
      content: [...staged.values()].map(String),
    });
    return { objects: [], crds: [] };
  }
  const unpacked: StagedFiles = new Map();
  for (const [file, content] of staged) addFile(tools, unpacked, file, content);
  for (const [folder, remote] of downloads) addArchive(tools, unpacked, folder, tools.download(helm, remote));
  const { served, unknown } = apisFor(context, release, unpacked);
  const render = (apiVersions: readonly string[]): ChartOutput => renderUnpacked(context, { ...release, apiVersions }, chart, unpacked);
  const output = unknown.length === 0 ? render(served) : unlessRefused(() => render(served));
  if (output) return output;
  const assumed = render([...served, ...unknown]);
  const reason = `the chart needs an API that neither the repository nor a snapshot shows, so ${firstOf(unknown, 3)} was assumed`;
  context.gaps.push({ place, kind: 'skipped', hasAllObjects: true, reason, content: unknown, inputs: release.inputs });
  return assumed;
}

function renderUnpacked(
  context: RenderContext,
  release: Release,
  { files: staged, absent }: StagedChart,
  unpacked: StagedFiles,
): ChartOutput {
  const { tools, tree } = context;
  const { name, namespace, place, apiVersions = [], parameters = [] } = release;
  const helm = tools.find('helm')!;
  const version = /\d+\.\d+(?:\.\d+)?/.exec(release.kubernetesVersion ?? context.kubernetesVersion ?? '')?.[0];
  const flags = ['--values=values.json', `--namespace=${namespace}`, `--api-versions=${apiVersions.join(',')}`];
  if (version !== undefined) flags.push(`--kube-version=${version}`);
  const templateWith =
    (more: readonly string[]): Template =>
    (files) =>
      tools.render(helm, ['template', ...flags, ...more, '--', name, './chart'], files);

  const schemas = release.skipsSchema ? undefined : withConfinedSchemas(unpacked);
  const written = schemas?.files ?? unpacked;
  const constant = withoutGenerators(written);
  const hasUnknownValues =
    release.hasUnknownValues === true || omitsObjects(context.gaps) || release.inputs.some((file) => tree.role(file) === 'encrypted');
  // A chart that nothing installs may require values that only its users give.
  const isBare = place.file.endsWith('Chart.yaml');
  const validating = templateWith(integerFlags(parameters));
  const dependencies = (): string[] => Object.keys(defaultsOf(written).dependencies);
  const isValid = schemas && passesSchema(context, release, hasUnknownValues || isBare, dependencies, () => validating(constant));
  if (schemas?.isWhole === false)
    context.gaps.push({
      place,
      kind: 'skipped',
      hasAllObjects: true,
      hasExactObjects: true,
      reason: 'the values schema refers to other documents, which are not read',
      content: release.values,
      inputs: release.inputs,
    });

  const template = isValid ? validating : templateWith([...integerFlags(parameters), SKIP_SCHEMA]);
  // A chart may refuse the constants, and an error should quote its own text.
  const files = unlessRefused(() => template(constant)) ? constant : written;
  const output = renderConstant(template, files);
  const render: ChartRun['render'] = (edited, more) => renderConstant(templateWith([...more, SKIP_SCHEMA]), edited);
  context.overrides.push(valueOverrides(tree, release, { files, run: template(files), output, render, hasUnknownValues, absent }));
  const hasPackedCrds =
    !release.skipsCrds && [...unpacked.keys()].some((file) => !staged.has(file) && /(?<!\/templates)\/crds\//.test(file));
  const templated = new Set(output.map((value) => keyOf({ value })));
  // Helm knows which dependencies are enabled.
  const all = hasPackedCrds ? templateWith([...integerFlags(parameters), SKIP_SCHEMA, '--include-crds'])(files) : [];
  const crds = all.filter((value) => value.kind === 'CustomResourceDefinition' && !templated.has(keyOf({ value })));
  return { objects: withLookups(template, files, output, namespace), crds };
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
