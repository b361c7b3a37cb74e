/** Argo CD ApplicationSets (argoproj/argo-cd `docs/operator-manual/applicationset`). */
import { type DesiredObject, generatedPlace, isKind } from '../../read/desired-object.js';
import { mapStrings } from '../desired/values.js';
import { fieldOf, isRecord, type Json, listAt, recordAt, recordOf, textAt, textsAt, valueAt } from '../../model/values.js';
import { type RenderContext, skip } from './context.js';
import { RESOURCES_FINALIZER } from '../policies.js';
import { EVERY_CLUSTER, EXCEPTIONS, existsOnlyElsewhere, LISTED_AS } from './generators/clusters.js';
import { generateParameters, hasClusters } from './generators/generate.js';
import { fill } from './generators/parameters.js';
import { sourcesOf } from './argo.js';

export const isApplicationSet = (object: DesiredObject): boolean => isKind(object, 'argoproj.io', 'ApplicationSet');

/** The Applications of list, git, cluster, matrix and merge generators whose template only inserts parameters. */
export function renderApplicationSet(context: RenderContext, { value, place }: DesiredObject): DesiredObject[] {
  const unsupported = (): [] => skip(context, place, 'the ApplicationSet uses an unsupported generator or template', value.spec);
  if (valueAt(value, 'spec.templatePatch') !== undefined) return unsupported();
  const finalizers = valueAt(value, 'spec.syncPolicy.preserveResourcesOnDeletion') === true ? [] : [RESOURCES_FINALIZER];
  const shared = overridden({ metadata: { finalizers } }, recordAt(value, 'spec.template')) as Json;
  const selectors = new Set<string>();
  return listAt(value, 'spec.generators').flatMap((generator) => {
    const own = Object.values(recordOf(generator)).map((options) => valueAt(options, 'template'));
    const template = own.reduce(overridden, shared) as Json;
    const sets = generateParameters({ context, template, clusters: [], selectors }, generator) ?? unsupported();
    const inputs = [...context.used];
    const isPerCluster =
      hasClusters(generator) && ['name', 'server'].some((key) => textAt(template, `spec.destination.${key}`)?.includes('{{'));
    return sets.flatMap((parameters): DesiredObject[] => {
      const filled = mapStrings(template, (text) => fill(text, parameters)) as Json;
      if (JSON.stringify([filled.spec, valueAt(filled, 'metadata.name')]).includes('{{')) return unsupported();
      // The namespace of a template is ignored: `GenerateApplications` in `applicationset/controllers/template/template.go`.
      const metadata = { ...recordAt(filled, 'metadata'), namespace: textAt(value, 'metadata.namespace') };
      const application = { ...filled, metadata, apiVersion: value.apiVersion, kind: 'Application' };
      const generated = { value: application, place: generatedPlace(place, application), inputs, owners: [] };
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
