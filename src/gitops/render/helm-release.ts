/** Flux HelmReleases (fluxcd/helm-controller `docs/spec/v2/helmreleases.md`). */
import { hash } from 'node:crypto';
import { posix } from 'node:path';
import { type DesiredObject, nameOf, namespaceOf } from '../../input/read/desired-object.js';
import { mergeValues, setValue } from '../desired/values.js';
import { type Json, listAt, recordAt, textAt, textsAt, valueAt } from '../../model/values.js';
import { secretScalars } from '../diff/secrecy.js';
import { type Parameter, receiveSecret, type Release, type RenderContext, skip } from './context.js';
import { inArtifact, isThisRepository, resolveObject, withCommonMetadata } from './flux.js';
import { renderRelease } from './helm.js';
import { parseValues, readValues } from './helm-values.js';
import { joinPath } from '../tree.js';
import { postRenderersOf } from './post-renderers.js';
import { readableData } from './readable-data.js';
import { LocalFailure } from './tools.js';

/** The default name, `[TargetNamespace-]Name`, may exceed Helm's limit of 53 characters (helm-controller, `ShortenName`). */
const shortened = (name: string): string => (name.length > 53 ? `${name.slice(0, 40)}-${hash('sha256', name).slice(0, 12)}` : name);

export function renderHelmRelease(outer: RenderContext, object: DesiredObject): DesiredObject[] {
  const spec = recordAt(object.value, 'spec');
  const target = textAt(spec, 'targetNamespace');
  const { chart, template } = chartOf(outer, object);
  const context = typeof chart === 'string' ? inArtifact(outer, template.sourceRef, object) : outer;
  // The chart has a deployer even if its values cannot be read.
  if (typeof chart === 'string') context.used.add(joinPath(chart, 'Chart.yaml'));
  const defaults = defaultsOf(context, chart, template);
  const { values, parameters, hasUnknownValues } = referencedValues(context, object);
  const objects = renderRelease(context, {
    name: shortened(textAt(spec, 'releaseName') ?? [target, nameOf(object)].filter(Boolean).join('-')),
    namespace: target ?? namespaceOf(object),
    chart,
    defaults,
    values: mergeValues(values, recordAt(spec, 'values')),
    parameters,
    hasUnknownValues: hasUnknownValues || (typeof chart !== 'string' && textsAt(template, 'valuesFiles').length > 0),
    postRenderers: postRenderersOf(spec),
    skipsCrds: valueAt(spec, 'install.crds') === 'Skip' || valueAt(spec, 'install.skipCRDs') === true,
    skipsSchema: valueAt(spec, 'upgrade.disableSchemaValidation') === true || valueAt(spec, 'install.disableSchemaValidation') === true,
    patches: object.inputs,
    place: { ...object.place, pointer: `${object.place.pointer}/spec/values` },
    inputs: [...context.used],
  });
  return withCommonMetadata(objects, spec);
}

/** A missing credential does not change the shape of what a chart renders. */
const isCredential = (path: string): boolean => secretScalars(setValue({}, path, ''), 'none').length > 0;

/** Reads `valuesFrom`. */
function referencedValues(
  context: RenderContext,
  object: DesiredObject,
): Required<Pick<Release, 'values' | 'parameters' | 'hasUnknownValues'>> {
  let values: Json = {};
  let hasUnknownValues = false;
  const parameters: Parameter[] = [];
  for (const reference of listAt(object.value, 'spec.valuesFrom')) {
    const source = resolveObject(context, reference, object);
    const text = source && readableData(context.tree, source)[textAt(reference, 'valuesKey') ?? 'values.yaml'];
    const path = textAt(reference, 'targetPath');
    const receive = <T>(value: T): T => (textAt(reference, 'kind') === 'Secret' ? receiveSecret(context, value) : value);
    if (typeof text !== 'string') {
      hasUnknownValues ||= path === undefined || !isCredential(path);
      skip(context, object.place, 'valuesFrom names data that is encrypted or not in this repository', reference);
    } else if (path === undefined) values = mergeValues(values, receive(parseValues(text)));
    else parameters.push({ flag: valueAt(reference, 'literal') === true ? 'set-literal' : 'set', path, value: receive(text) });
  }
  return { values, parameters, hasUnknownValues };
}

/** `valuesFiles` take the place of values.yaml (fluxcd/source-controller `docs/spec/v1/helmcharts.md`). */
function defaultsOf(context: RenderContext, chart: Release['chart'], template: Json): Json | undefined {
  const names = textsAt(template, 'valuesFiles');
  if (names.length === 0) return undefined;
  if (typeof chart !== 'string') return void context.unapplied.push({ path: 'chart.spec.valuesFiles' });
  const files = names
    .map((name) => context.tree.fromRoot(name))
    .filter((file) => template.ignoreMissingValuesFiles !== true || context.tree.kind(file) !== 'missing');
  return files.length === 0 ? undefined : readValues(context, files);
}

/** `template` is the spec of the HelmChart, whether it is given inline or by reference. */
function chartOf(context: RenderContext, object: DesiredObject): { readonly chart: Release['chart']; readonly template: Json } {
  const reference = valueAt(object.value, 'spec.chartRef');
  const referenced = reference === undefined ? undefined : resolveObject(context, reference, object)?.value;
  const url = textAt(referenced, 'spec.url');
  if (url !== undefined) {
    // The precedence of fluxcd/source-controller `docs/spec/v1/ocirepositories.md`.
    const [digest, semver, tag] = ['digest', 'semver', 'tag'].map((key) => textAt(referenced, `spec.ref.${key}`));
    const version = digest === undefined ? (semver ?? tag) : [tag, digest].filter(Boolean).join('@');
    return {
      chart: { name: posix.basename(url), repository: posix.dirname(url), version, isInsecure: isInsecure(referenced) },
      template: {},
    };
  }
  const template = referenced ? recordAt(referenced, 'spec') : recordAt(object.value, 'spec.chart.spec');
  const name = textAt(template, 'chart') ?? textAt(reference, 'name') ?? nameOf(object);
  const isPath = textAt(template, 'sourceRef.kind') === 'GitRepository' || name.startsWith('.');
  const local = context.tree.fromRoot(name);
  if (isPath && context.tree.kind(joinPath(local, 'Chart.yaml')) !== 'missing') return { chart: local, template };
  const isLocal = isPath && isThisRepository(context, textAt(template, 'sourceRef.name')) && !name.endsWith('.tgz');
  if (isLocal && context.tree.charts.length > 0) throw new LocalFailure(`${local} is not a chart of this repository`);
  const source = isPath ? undefined : resolveObject(context, template.sourceRef, object)?.value;
  return {
    chart: { name, repository: textAt(source, 'spec.url'), version: textAt(template, 'version'), isInsecure: isInsecure(source) },
    template,
  };
}

const isInsecure = (source: unknown): boolean => valueAt(source, 'spec.insecure') === true;
