/** The parameter sets of a generator, as in argoproj/argo-cd `applicationset/generators`. */
import { uniqueBy } from '../../../model/collections.js';
import { type Json, listAt, pick, recordAt, recordOf, recordsOf, textAt, textsAt, valueAt } from '../../../model/values.js';
import { parseYaml } from '../../../source/yaml/parse.js';
import { mapStrings, mergeValues } from '../../desired/values.js';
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
import { expand, type Expansion } from './expand.js';
import { gitParameters } from './git.js';
import { fill, NotExpanded, parameterOf, UnknownParameters } from './parameters.js';

export interface GeneratorScope extends Expansion {
  readonly template: Json;
  /** The clusters that an enclosing merge has overrides for. Each is taken to be registered. */
  readonly clusters: readonly Json[];
  readonly selectors: Set<string>;
}

const EXTERNAL: readonly string[] = ['pullRequest', 'scmProvider', 'plugin', 'clusterDecisionResource'];

export const hasClusters = (generator: unknown): boolean => JSON.stringify(generator).includes('"clusters":');
const kindsOf = (generator: unknown): string[] =>
  Object.entries(recordOf(generator)).flatMap(([key, options]) =>
    options && !['selector', 'template', 'values'].includes(key) ? key : [],
  );
/** The labels, annotations and project of a registered cluster are not known. */
const isUnknownKey = (key: string): boolean => /^(?:metadata\.|project$)/.test(key);

/** Throws NotExpanded for a generator that is not supported, and a RenderError for one that Argo CD refuses. */
export function generateParameters(scope: GeneratorScope, generator: unknown): Json[] {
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
  if (keys.some((key) => isUnknownKey(key) || IDENTITY_KEYS.includes(key)) && hasClusters(generator))
    throw new NotExpanded('selects registered clusters by their names or labels');
  return sets.filter((parameters) => requirements.every((requirement) => meets(parameters, requirement)));
}

function generate(scope: GeneratorScope, generator: unknown): Json[] {
  const has = (path: string): boolean => valueAt(generator, path) !== undefined;
  if (kindsOf(generator).length > 1) throw new NotExpanded('has several generators in one item, which is not supported');
  function withValues(key: string, sets: Json[]): Json[] {
    if (!has(`${key}.values`)) return sets;
    return expand(scope, recordAt(generator, `${key}.values`), sets).map((values, index) =>
      scope.isGo ? { ...sets[index], values } : mergeValues(sets[index]!, { values }),
    );
  }
  if (has('list')) return listSets(scope, recordAt(generator, 'list'));
  if (has('git.directories') || has('git.files')) return withValues('git', gitParameters(scope, valueAt(generator, 'git')));
  if (has('clusters')) return withValues('clusters', clusterSets(scope, recordAt(generator, 'clusters')));
  if (has('merge')) return mergeSets(scope, listAt(generator, 'merge.generators'), textsAt(generator, 'merge.mergeKeys'));
  if (has('matrix')) return multiplySets(scope, listAt(generator, 'matrix.generators'));
  const [kind = '{}'] = kindsOf(generator);
  if (EXTERNAL.includes(kind)) throw new UnknownParameters(`uses the generator ${kind}, whose results are not in the repository`);
  throw new NotExpanded(`uses the generator ${kind}, which is not supported`);
}

function listSets({ isGo }: GeneratorScope, options: Json): Json[] {
  const elements = recordsOf(options.elements);
  const entries = isGo ? [] : elements.flatMap(({ values, ...others }) => Object.entries({ ...others, ...recordOf(values) }));
  const [key] = entries.find(([, value]) => typeof value !== 'string') ?? [];
  if (key !== undefined) throw new RenderError(`${key} in a list element must be a string, because goTemplate is not set: quote its value`);
  const text = textAt(options, 'elementsYaml');
  if (!text) return elements;
  const [more] = parseYaml('elementsYaml', text).documents;
  if (!Array.isArray(more)) throw new NotExpanded('has an elementsYaml that is no list');
  return [...elements, ...recordsOf(more)];
}

function clusterSets(scope: GeneratorScope, options: Json): Json[] {
  const { context, template, clusters, selectors } = scope;
  const exceptions = clusters.map((cluster) => (cluster[EVERY_CLUSTER] ? `those with ${String(cluster[EVERY_CLUSTER])}` : cluster.name));
  const own = clustersByPath(context.tree, template, recordAt(options, 'values'), scope) ?? [
    { ...everyCluster(describeSelector(options.selector), selectors), [EXCEPTIONS]: [...new Set(exceptions)] },
  ];
  return uniqueBy([...own, ...clusters.map((cluster): Json => ({ ...cluster, [LISTED_AS]: cluster }))], ({ name }) => String(name));
}

/** The second generator can use the parameters of the first. */
function multiplySets(scope: GeneratorScope, generators: readonly unknown[]): Json[] {
  if (generators.length !== 2) throw new RenderError('a matrix generator needs exactly two generators');
  const sets = generateParameters(scope, generators[0]);
  const [git, list] = [recordAt(generators[1], 'git'), recordAt(generators[1], 'list')];
  // The other fields may also use the parameters of the second generator.
  const inputs: Json = { git: pick(git, ['directories', 'files']), list: pick(list, ['elements', 'elementsYaml']) };
  const expanded = expand(scope, pick(inputs, Object.keys(recordOf(generators[1]))), sets);
  return sets.flatMap((first, index) => {
    const filled = (part: unknown): Json => recordOf(mapStrings(part, (text) => fill(text, first, scope)));
    const generator = mergeValues(filled(generators[1]), expanded[index]!);
    return generateParameters({ ...scope, template: filled(scope.template) }, generator).map((second) => mergeValues(second, first));
  });
}

/** Later generators override the sets of the first that have the same keys. */
function mergeSets(scope: GeneratorScope, [first, ...others]: readonly unknown[], keys: readonly string[]): Json[] {
  if (others.length === 0 || keys.length === 0) throw new RenderError('a merge generator needs two generators and a merge key');
  const overrides = others.map((generator) => generateParameters(scope, generator));
  const clusterKey = hasClusters(first) ? keys.find((key) => IDENTITY_KEYS.includes(key)) : undefined;
  if ((hasClusters(first) && keys.some(isUnknownKey)) || (clusterKey === undefined && others.some(hasClusters)))
    throw new NotExpanded('merges registered clusters by a key that is not known');
  const identity = (parameters: Json): string => JSON.stringify(keys.map((key) => parameterOf(parameters, key)));
  if (overrides.some((sets) => new Set(sets.map(identity)).size < sets.length))
    throw new RenderError(`two elements of a merge generator have the same ${keys.join(' and ')}`);
  const named = overrides.flat().flatMap((set) => {
    const name = clusterKey && textAt(set, clusterKey)?.replace(/^https?:\/\/|[:/].*/g, '');
    return name ? [{ ...namedCluster(name), ...pick(set, [...IDENTITY_KEYS, EVERY_CLUSTER]) }] : [];
  });
  const { otherClusters = [] } = scope.context;
  const clusters = clusterKey === undefined ? scope.clusters : [...named, ...scope.clusters, ...otherClusters];
  return generateParameters({ ...scope, clusters }, first).map((base) =>
    overrides
      .flat()
      .filter((other) => identity(other) === identity(base))
      .reduce(mergeValues, base),
  );
}
