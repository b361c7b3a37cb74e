/** The Helm options of an Argo CD source (argoproj/argo-cd `docs/user-guide/helm.md`). */
import { type DesiredObject, nameOf } from '../../input/read/desired-object.js';
import { asYaml11 } from '../../source/yaml/yaml-1-1.js';
import { sourcesOf } from '../deployer-kinds.js';
import { mergeValues } from '../desired/values.js';
import { isRecord, type Json, listAt, recordAt, recordOf, textAt, textsAt, valueAt } from '../../model/values.js';
import { type Parameter, type Release, type RenderContext } from './context.js';
import { parseValues, readValues } from './helm-values.js';
import { requireFile } from './kustomize-stage.js';
import { joinPath } from '../tree.js';
import { LocalFailure } from './tools.js';

const hasSources = ({ value }: DesiredObject): boolean => listAt(value, 'spec.sources').length > 0;
const referenceIn = (file: string): string => file.slice(1).split('/')[0]!;
const lacksReferencedSource = (file: string): LocalFailure => new LocalFailure(`${file} needs a source with "ref: ${referenceIn(file)}"`);

/** `resolveReferencedSources` in argoproj/argo-cd `reposerver/repository/repository.go`. It runs before variables are expanded. */
function requireReferencedSource({ value }: DesiredObject, file: string): void {
  const sources = listAt(value, 'spec.sources');
  if (sources.length === 0 || !file.startsWith('$')) return;
  const name = referenceIn(file);
  const source = sources.find((one) => textAt(one, 'ref') === name);
  if (!source) throw lacksReferencedSource(file);
  if (textAt(source, 'chart')) throw new LocalFailure(`the source with "ref: ${name}" must not have a chart`);
}

export function releaseOf(context: RenderContext, application: DesiredObject, source: Json, chart: Release['chart']): Release {
  const { tree } = context;
  const helm = recordAt(source, 'helm');
  const namespace = textAt(application.value, 'spec.destination.namespace') ?? 'default';
  const environment: Json = { NAME: nameOf(application), NAMESPACE: namespace, SOURCE_PATH: source.path };
  const expand = (text: string): string =>
    text.replace(/\$\{?ARGOCD_APP_(\w+)\}?/g, (whole, name: string) => textAt(environment, name) ?? whole);
  let hasUnknownValues = false;
  const locate = (written: string): string[] => {
    requireReferencedSource(application, written);
    const name = expand(written);
    const inChart = typeof chart === 'string' ? joinPath(chart, name) : undefined;
    // `getResolvedValueFiles` takes a path without a referenced source from the source itself, which here is the archive of the chart.
    const isInArchive = inChart === undefined && !(name.startsWith('$') && hasSources(application));
    if (isInArchive && /^\$(?!\{?ARGOCD_)[\w-]+\//.test(name)) throw lacksReferencedSource(name);
    const file = isInArchive ? undefined : /^[$/]/.test(name) ? tree.fromRoot(name.replace(/^[^/]*\//, '')) : inChart;
    if (file !== undefined && tree.kind(file) !== 'missing') return [file];
    if (helm.ignoreMissingValueFiles === true && !/[*?]|:\/\//.test(name) && file !== undefined) return [];
    hasUnknownValues = true;
    const owner = name.startsWith('$') ? sourcesOf(application).find(({ ref }) => ref === referenceIn(name)) : source;
    const isPlainFile = file !== undefined && !/[*?[]|:\/\/|.\$/.test(name);
    const absence = owner && isPlainFile && { absentValues: { file: written, source: owner } };
    const reason = 'a values file is not in this repository';
    context.gaps.push({ place: application.place, kind: 'skipped', reason, content: name, inputs: [], ...absence });
    return [];
  };
  const files = textsAt(helm, 'valueFiles').flatMap(locate);
  const parameters = listAt(helm, 'parameters')
    .filter(isRecord)
    .map(
      ({ name, value = '', forceString }): Parameter => ({
        flag: forceString === true ? 'set-string' : 'set',
        path: String(name),
        value: expand(String(value)),
      }),
    );
  const inputs = [...files];
  for (const entry of listAt(helm, 'fileParameters'))
    for (const file of locate(textAt(entry, 'path') ?? '')) {
      requireFile(context, file);
      inputs.push(file);
      parameters.push({ flag: 'set-literal', path: textAt(entry, 'name') ?? '', value: tree.text(file) ?? '' });
    }
  const inline = helm.valuesObject ? valuesObjectOf(context, application, helm.valuesObject) : parseValues(textAt(helm, 'values'));
  return {
    name: textAt(helm, 'releaseName') ?? nameOf(application),
    namespace: textAt(helm, 'namespace') ?? namespace,
    chart,
    values: mergeValues(readValues(context, files), inline),
    parameters,
    hasUnknownValues: hasUnknownValues || files.some((file) => tree.role(file) === 'encrypted'),
    keepsHooks: true,
    skipsCrds: helm.skipCrds === true,
    skipsSchema: helm.skipSchemaValidation === true,
    patches: application.inputs,
    kubernetesVersion: textAt(helm, 'kubeVersion'),
    apiVersions: textsAt(helm, 'apiVersions'),
    place: application.place,
    inputs,
  };
}

/** An Application that is applied as it is written is read as YAML 1.1. The output of a tool has been converted already. */
function valuesObjectOf({ tree }: RenderContext, { place, value }: DesiredObject, values: unknown): Json {
  const { documents, source } = tree.parsed(place.file);
  const sources = [
    ['source', valueAt(value, 'spec.source')] as const,
    ...listAt(value, 'spec.sources').map((one, index) => [`sources/${index}`, one] as const),
  ];
  const field = sources.find(([, one]) => valueAt(one, 'helm.valuesObject') === values)?.[0];
  const isWritten = field !== undefined && documents.some((document) => valueAt(document, 'spec') === value.spec);
  return recordOf(isWritten ? asYaml11(values, `${place.pointer}/spec/${field}/helm/valuesObject`, source) : values);
}
