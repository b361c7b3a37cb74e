/** Argo CD ApplicationSets (argoproj/argo-cd `docs/operator-manual/applicationset`). */
import { sourcesOf } from '../deployer-kinds.js';
import { type DesiredObject, generatedPlace } from '../../input/read/desired-object.js';
import { mapStrings, mergeValues } from '../desired/values.js';
import { fieldOf, isRecord, type Json, listAt, omit, pick, recordAt, recordOf, textAt, textsAt, valueAt } from '../../model/values.js';
import { parseYaml } from '../../source/yaml/parse.js';
import { type RenderContext, skip } from './context.js';
import { RESOURCES_FINALIZER } from '../policies.js';
import { EVERY_CLUSTER, EXCEPTIONS, existsOnlyElsewhere, LISTED_AS } from './generators/clusters.js';
import { expand } from './generators/expand.js';
import { generateParameters, hasClusters, type GeneratorScope } from './generators/generate.js';
import { fill, NotExpanded, UnknownParameters } from './generators/parameters.js';
import { sampleTemplates } from './generators/samples.js';

interface Filled {
  readonly parameters: Json;
  readonly filled: Json;
}

/** The template for each set of parameters. Labels and annotations may keep a parameter that is not known. */
function fillTemplates(scope: GeneratorScope, generator: unknown, templatePatch = ''): Filled[] {
  const sets = generateParameters(scope, generator);
  const essential = { metadata: pick(recordAt(scope.template, 'metadata'), ['name', 'finalizers']), spec: scope.template.spec };
  return expand(scope, { essential, templatePatch }, sets).map((parts, index) => {
    const parameters = sets[index]!;
    const inserted = mapStrings(scope.template, (text) => fill(text, parameters, scope)) as Json;
    return { parameters, filled: patched(mergeValues(inserted, parts.essential), parts.templatePatch) };
  });
}

/** A patch cannot change the project: `applyTemplatePatch` in `applicationset/controllers/template/patch.go`. */
function patched(application: Json, patch: string): Json {
  if (patch.trim() === '') return application;
  const { documents, complete } = parseYaml('templatePatch', patch);
  // A strategic merge treats these differently from other fields.
  if (!complete || /"\$[^"]*":|"finalizers":|:null\b/.test(JSON.stringify(documents)))
    throw new NotExpanded('has a templatePatch that is not understood');
  const changes = recordOf(documents[0]);
  return mergeValues(application, { ...changes, spec: omit(recordAt(changes, 'spec'), ['project']) });
}

/** The first parameter that was not inserted. */
const openTagOf = (filled: Json): string | undefined =>
  /\{\{[ \w./[\]-]{0,60}\}{0,2}/.exec(JSON.stringify([filled.spec, valueAt(filled, 'metadata.name')]))?.[0];

/** The Applications of list, git, cluster, matrix and merge generators. One whose results are not in the repository gives a sample. */
export function renderApplicationSet(context: RenderContext, { value, place }: DesiredObject): DesiredObject[] {
  const notExpanded = (reason: string, spec: unknown = value.spec): [] =>
    skip(context, place, `the ApplicationSet ${reason}`, [spec, ...[...context.used].map((file) => context.tree.text(file))]);
  const isGo = valueAt(value, 'spec.goTemplate') === true;
  const isStrict = textsAt(value, 'spec.goTemplateOptions').includes('missingkey=error');
  const templatePatch = textAt(value, 'spec.templatePatch');
  if (templatePatch && !isGo) return notExpanded('has a templatePatch without goTemplate');
  const finalizers = valueAt(value, 'spec.syncPolicy.preserveResourcesOnDeletion') === true ? [] : [RESOURCES_FINALIZER];
  const shared = overridden({ metadata: { finalizers } }, recordAt(value, 'spec.template')) as Json;
  const selectors = new Set<string>();
  return listAt(value, 'spec.generators').flatMap((generator) => {
    const own = Object.values(recordOf(generator)).map((options) => valueAt(options, 'template'));
    const template = own.reduce(overridden, shared) as Json;
    const scope = { context, template, clusters: [], selectors, isGo, isStrict, hasClusters: hasClusters(generator) };
    const applicationOf = (filled: Json): DesiredObject => {
      // The namespace of a template is ignored: `GenerateApplications` in `applicationset/controllers/template/template.go`.
      const metadata = { ...recordAt(filled, 'metadata'), namespace: textAt(value, 'metadata.namespace') };
      const application = { ...filled, metadata, apiVersion: value.apiVersion, kind: 'Application' };
      return { value: application, place: generatedPlace(place, application), inputs: [...context.used], owners: [] };
    };
    const sampled = (reason: string): DesiredObject[] => {
      const samples = templatePatch ? [] : sampleTemplates(scope, generator);
      // A typical sample shows what an edit of the template does.
      const isTypical = samples.length > 0 && samples.every(({ isGuessed }) => !isGuessed);
      notExpanded(reason, isTypical ? omit(recordAt(value, 'spec'), ['template']) : value.spec);
      return samples.map(({ filled, isGuessed }) => ({ ...applicationOf(filled), sample: isGuessed ? 'guessed' : 'typical' }));
    };
    let templates: Filled[];
    try {
      templates = fillTemplates(scope, generator, templatePatch);
    } catch (error) {
      if (error instanceof UnknownParameters) return sampled(error.message);
      if (error instanceof NotExpanded) return notExpanded(error.message);
      throw error;
    }
    const lacksLabel = ({ filled }: Filled): boolean => /^\{\{ *metadata\./.test(openTagOf(filled) ?? '');
    if (!isGo && scope.hasClusters && templates.length > 0 && templates.every(lacksLabel))
      return sampled(`has no value for ${openTagOf(templates[0]!.filled)}`);
    const isPerCluster = scope.hasClusters && ['name', 'server'].some((key) => textAt(template, `spec.destination.${key}`)?.includes('{{'));
    return templates.flatMap(({ parameters, filled }): DesiredObject[] => {
      const tag = isGo ? undefined : openTagOf(filled);
      if (tag) return notExpanded(`has no value for ${tag}${/^\{\{ *\./.test(tag) ? ', which needs goTemplate' : ''}`);
      const generated = applicationOf(filled);
      if (!isPerCluster) return [generated];
      const listed = parameters[LISTED_AS] as Json | undefined;
      const isRegistered = context.otherClusters?.some((other) => other.name === listed?.name) === true;
      if (listed && !isRegistered && sourcesOf(generated).some(({ path }) => existsOnlyElsewhere(context.tree, String(path)))) return [];
      if (listed) context.namedClusters.push(listed);
      const selector = parameters[EVERY_CLUSTER] as string | undefined;
      return [{ ...generated, registered: { selector, exceptions: textsAt(parameters, EXCEPTIONS), isListed: listed !== undefined } }];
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
