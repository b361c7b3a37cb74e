/** The template of an ApplicationSet whose parameters are not known, filled with sample values. */
import { type Json, listAt, lookUp, recordOf, textAt, unlessThrows, valueAt } from '../../../model/values.js';
import { mapStrings } from '../../desired/values.js';
import { sourcesOf } from '../../deployer-kinds.js';
import { generateParameters, type GeneratorScope } from './generate.js';
import { fill, NotExpanded } from './parameters.js';

const SAMPLE = 'sample';
const COMMIT = 'abcdef0123456789abcdef0123456789abcdef01';

/** The parameters of `GenerateParams` in argoproj/argo-cd `applicationset/generators/pull_request.go`. */
const OF_PULL_REQUEST: Readonly<Record<string, string>> = {
  number: '1',
  title: SAMPLE,
  author: SAMPLE,
  branch: SAMPLE,
  branch_slug: SAMPLE,
  target_branch: 'main',
  target_branch_slug: 'main',
  head_sha: COMMIT,
  head_short_sha: COMMIT.slice(0, 8),
  head_short_sha_7: COMMIT.slice(0, 7),
};

const ACTION = /\{\{[^{}]*\}\}/g;
const CONTROL_FLOW = /\{\{-?\s*(?:if|range|with|end|define|template|\$)/;

export interface Sample {
  readonly filled: Json;
  /** A value may not even have the form of the real ones. */
  readonly isGuessed: boolean;
}

/** The parameters of the part of a matrix that can be expanded. */
function knownParameters(scope: GeneratorScope, generator: unknown): Json[] {
  const parts = listAt(generator, 'matrix.generators').map((part) => unlessThrows(() => generateParameters(scope, part), NotExpanded));
  return parts.find((sets) => sets !== undefined && sets.length > 0) ?? [{}];
}

/** Whether the parameters that are not known have no say in which folder of this repository is deployed. */
function hasFixedFolder({ context: { tree } }: GeneratorScope, template: Json): boolean {
  const sources = sourcesOf({ value: template }).filter(({ path }) => path !== undefined);
  const isLocal = (source: Json): boolean => {
    const path = textAt(source, 'path') ?? '.';
    // Every repository has a root, and a generator of pull requests usually deploys another one.
    const isPlausible = /[^./]/.test(path) || tree.kind('Chart.yaml') === 'file';
    return !`${path} ${textAt(source, 'repoURL')}`.includes('{{') && isPlausible && tree.kind(tree.fromRoot(path)) === 'folder';
  };
  return sources.length > 0 && sources.every(isLocal);
}

/** Empty unless the template deploys a folder of this repository, and does nothing but insert values. */
export function sampleTemplates(scope: GeneratorScope, generator: unknown): Sample[] {
  if (CONTROL_FLOW.test(JSON.stringify(scope.template))) return [];
  const isOfPullRequests = [generator, ...listAt(generator, 'matrix.generators')].some((one) => valueAt(one, 'pullRequest'));
  return knownParameters(scope, generator).flatMap((known) => {
    const replaceActions = (template: unknown, replace: (action: string) => string): Json =>
      recordOf(mapStrings(template, (text) => text.replace(ACTION, replace)));
    const template = replaceActions(scope.template, (action) => fill(action, known, scope));
    if (!hasFixedFolder(scope, template)) return [];
    const valueOf = (action: string): string | undefined =>
      isOfPullRequests ? lookUp(OF_PULL_REQUEST, /^\{\{\s*\.?(\w+)\s*\}\}$/.exec(action)?.[1] ?? '') : undefined;
    const actions = JSON.stringify(template.spec).match(ACTION) ?? [];
    const isGuessed = actions.some((action) => valueOf(action) === undefined);
    return { filled: replaceActions(template, (action) => valueOf(action) ?? SAMPLE), isGuessed };
  });
}
