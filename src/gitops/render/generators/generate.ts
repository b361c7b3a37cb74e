/** The parameter sets of a generator, as in argoproj/argo-cd `applicationset/generators`. */
import { uniqueBy } from '../../../model/collections.js';
import { isRecord, type Json, listAt, pick, recordAt, textAt, textsAt, valueAt } from '../../../model/values.js';
import { mapStrings, mergeValues } from '../../desired/values.js';
import type { RenderContext } from '../context.js';
import { RenderError } from '../tools.js';
import {
  clustersByPath,
  describeSelector,
  EVERY_CLUSTER,
  everyCluster,
  EXCEPTIONS,
  IDENTITY_KEYS,
  LISTED_AS,
  namedCluster,
} from './clusters.js';
import { gitParameters } from './git.js';
import { fill, parameterOf } from './parameters.js';

export interface Scope {
  readonly context: RenderContext;
  readonly template: Json;
  /** The clusters that an enclosing merge has overrides for. Each is taken to be registered. */
  readonly clusters: readonly Json[];
  readonly selectors: Set<string>;
}

export const hasClusters = (generator: unknown): boolean => JSON.stringify(generator).includes('"clusters":');
/** The labels, annotations and project of a registered cluster are not known. */
const isUnknownKey = (key: string): boolean => /^(?:metadata\.|project$)/.test(key);

/** Undefined for a generator that is not supported. Throws a RenderError for one that Argo CD refuses. */
export function generateParameters(scope: Scope, generator: unknown): Json[] | undefined {
  const sets = generate(scope, generator);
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
  const keys = requirements.map((requirement) => textAt(requirement, 'key') ?? '');
  if (keys.some((key) => isUnknownKey(key) || IDENTITY_KEYS.includes(key)) && hasClusters(generator)) return undefined;
  return sets?.filter((parameters) => requirements.every((requirement) => meets(parameters, requirement)));
}

function generate(scope: Scope, generator: unknown): Json[] | undefined {
  const has = (path: string): boolean => valueAt(generator, path) !== undefined;
  const withValues = (key: string, sets: readonly Json[] | undefined): Json[] | undefined =>
    sets?.map((parameters) => ({
      ...parameters,
      values: mapStrings(recordAt(generator, `${key}.values`), (text) => fill(text, parameters)),
    }));
  if (has('list.elements')) return listAt(generator, 'list.elements').filter(isRecord);
  if (has('git.directories') || has('git.files')) return withValues('git', gitParameters(scope.context, valueAt(generator, 'git')));
  if (has('clusters')) return withValues('clusters', clusterSets(scope, recordAt(generator, 'clusters')));
  if (has('merge')) return mergeSets(scope, listAt(generator, 'merge.generators'), textsAt(generator, 'merge.mergeKeys'));
  return has('matrix') ? multiplySets(scope, listAt(generator, 'matrix.generators')) : undefined;
}

function clusterSets({ context, template, clusters, selectors }: Scope, options: Json): Json[] {
  const exceptions = clusters.map((cluster) => (cluster[EVERY_CLUSTER] ? `those with ${String(cluster[EVERY_CLUSTER])}` : cluster.name));
  const own = clustersByPath(context.tree, template, recordAt(options, 'values')) ?? [
    { ...everyCluster(describeSelector(options.selector), selectors), [EXCEPTIONS]: [...new Set(exceptions)] },
  ];
  return uniqueBy([...own, ...clusters.map((cluster): Json => ({ ...cluster, [LISTED_AS]: cluster }))], ({ name }) => String(name));
}

/** The second generator can use the parameters of the first. */
function multiplySets(scope: Scope, generators: readonly unknown[]): Json[] | undefined {
  if (generators.length !== 2) throw new RenderError('a matrix generator needs exactly two generators');
  const products = generateParameters(scope, generators[0])?.map((first) => {
    const [template, generator] = [scope.template, generators[1]].map((part) => mapStrings(part, (text) => fill(text, first)));
    return generateParameters({ ...scope, template: template as Json }, generator)?.map((second) => mergeValues(second, first));
  });
  return products?.every((sets) => sets !== undefined) ? products.flat() : undefined;
}

/** Later generators override the sets of the first that have the same keys. */
function mergeSets(scope: Scope, [first, ...others]: readonly unknown[], keys: readonly string[]): Json[] | undefined {
  if (others.length === 0 || keys.length === 0) throw new RenderError('a merge generator needs two generators and a merge key');
  const overrides = others.map((generator) => generateParameters(scope, generator));
  if (!overrides.every((sets) => sets !== undefined)) return undefined;
  const clusterKey = hasClusters(first) ? keys.find((key) => IDENTITY_KEYS.includes(key)) : undefined;
  if ((hasClusters(first) && keys.some(isUnknownKey)) || (clusterKey === undefined && others.some(hasClusters))) return undefined;
  const identity = (parameters: Json): string => JSON.stringify(keys.map((key) => parameterOf(parameters, key)));
  if (overrides.some((sets) => new Set(sets.map(identity)).size < sets.length))
    throw new RenderError(`two elements of a merge generator have the same ${keys.join(' and ')}`);
  const named = overrides.flat().flatMap((set) => {
    const name = clusterKey && textAt(set, clusterKey)?.replace(/^https?:\/\/|[:/].*/g, '');
    return name ? [{ ...namedCluster(name), ...pick(set, [...IDENTITY_KEYS, EVERY_CLUSTER]) }] : [];
  });
  const { otherClusters = [] } = scope.context;
  const clusters = clusterKey === undefined ? scope.clusters : [...named, ...scope.clusters, ...otherClusters];
  return generateParameters({ ...scope, clusters }, first)?.map((base) =>
    overrides
      .flat()
      .filter((other) => identity(other) === identity(base))
      .reduce(mergeValues, base),
  );
}
