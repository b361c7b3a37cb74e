/** Decides whether and how often a task runs on a host: tags, loops and conditions. */
import { memoize } from '../../../model/memoize.js';
import { isList } from '../../../model/values.js';
import { unknownValue } from '../../../source/shell.js';
import { LIMITS } from '../context.js';
import { RunbookError } from '../runbook.js';
import { noteOtherChoice, withChosenHost } from './chosen-host.js';
import { asList } from './inputs.js';
import { type Environment, render } from './jinja/evaluate.js';
import {
  candidatesOf,
  isUnknown,
  listOf,
  mappingOf,
  namesOf,
  type OpenMapping,
  partlyKnown,
  Selection,
  textOf,
  unknownFrom,
} from './jinja/values.js';
import type { TaskScope, Target } from './state.js';
import { shortName, type Task } from './task.js';
import { noteUnsetVariables } from './unset-variables.js';
import { environmentOf, unknownConditions } from './variables.js';
import { noteEnvironmentReads } from './environment-variables.js';

export interface Iteration {
  readonly task: Task;
  readonly scope: TaskScope;
  readonly target: Target;
  readonly environment: Environment;
}

export function matchesTags({ batch, tags: written }: TaskScope): boolean {
  const tags = namesOf(written);
  const [only = [], skipped = []] = ['tags', 'skip-tags'].map((option) => namesOf(batch.run.options.all(option)));
  const implied = tags.includes('never') ? [] : ['all', tags.length > 0 ? 'tagged' : 'untagged'];
  const matches = (wanted: readonly string[]): boolean => wanted.some((tag) => tags.includes(tag) || implied.includes(tag));
  return (
    matches(['always', ...(only.length > 0 ? only : ['all'])]) &&
    !matches(skipped.filter((tag) => tag !== 'all' || !tags.includes('always')))
  );
}

export const loopKeyOf = ({ fields }: Task): string | undefined =>
  Object.keys(fields).find((key) => key === 'loop' || key.startsWith('with_'));

const positionOf = ({ length }: readonly unknown[], index: number): OpenMapping =>
  partlyKnown('ansible_loop', { index: index + 1, index0: index, first: index === 0, last: index === length - 1, length });

/** A loop over an unknown list has one iteration, with an unknown item. One over a selection has an iteration for each candidate. */
export function loopTargetsOf(task: Task, scope: TaskScope, target: Target): Target[] {
  const key = loopKeyOf(task);
  if (key === undefined) return [target];
  const environment = environmentOf(scope, target, task.at);
  const written = asList(scope.batch.run, render(task.fields[key], environment));
  const selection = listOf(written).find((term) => term instanceof Selection);
  const terms =
    written instanceof Selection ? written.candidates : isList(written) ? written.map((term) => candidatesOf(term) ?? term) : written;
  const known = isUnknown(terms) ? undefined : environment.lookup(key === 'loop' ? 'list' : shortName(key.slice(5)), listOf(terms));
  const items = known ?? [unknownFrom(terms)];
  if (items.length === 0) noteEnvironmentReads(task, scope, environment, true);
  if (items.length > LIMITS.iterations) throw new RunbookError(task.at, `the loop has more than ${LIMITS.iterations} iterations`);
  const { loop_var: itemName = 'item', index_var: indexName = '', extended } = mappingOf(task.fields['loop_control']);
  const assumptions =
    selection || !known
      ? [...target.assumptions, `the item is in ${textOf(task.fields[key]).replaceAll(/^\W+|\s*\|.*|\W+$/gs, '')}`]
      : target.assumptions;
  return items.map((item, index) => ({
    ...target,
    assumptions,
    loopVariables: {
      ...target.loopVariables,
      [textOf(itemName)]: item,
      [textOf(indexName)]: index,
      ...(extended !== undefined && { ansible_loop: positionOf(items, index) }),
    },
  }));
}

/** The variables for whose absence a task provides. A fact that extends itself keeps its candidates. */
const optionalNames = memoize(({ module, args, fields }: Task): string[] => {
  const text = textOf([args, fields['vars']]);
  const names = [...text.matchAll(/(\w+)(?: *\| *(?:default|d)\b| is (?:not |un)?defined)/g)].map((match) => match[1]!);
  return module === 'set_fact' ? names.filter((name) => !(name in mappingOf(args))) : names;
});

/** The iterations that are not skipped. Each condition is evaluated after the previous iteration has run. */
export function* iterationsOf(task: Task, scope: TaskScope, outer: Target): Generator<Iteration> {
  for (const target of loopTargetsOf(task, scope, outer)) {
    scope.batch.run.context.spend(task.at, 0.25);
    const known = environmentOf(scope, target, task.at);
    const { tentative } = scope.batch.run.host(target.host);
    const isTentative = (name: string): boolean => tentative.has(name) && !Object.hasOwn(scope.batch.run.extraVariables, name);
    const hiding = (isHidden: (name: string) => boolean): typeof known => ({
      ...known,
      variable: (name) => (isHidden(name) ? unknownValue(name) : known.variable(name)),
    });
    const unknown = unknownConditions(scope.conditions, hiding(isTentative));
    const optional = tentative.size === 0 ? [] : optionalNames(task).filter(isTentative);
    const environment = optional.length === 0 ? known : hiding((name) => optional.includes(name));
    noteEnvironmentReads(task, scope, known, true);
    if (!unknown) continue;
    const { unknown: assumed, excludedBy } = withChosenHost(unknown, scope, target, known);
    if (excludedBy !== undefined) {
      noteOtherChoice(scope.batch.run, task, excludedBy);
      continue;
    }
    const iteration = { task, scope, environment, target: { ...target, assumptions: [...target.assumptions, ...assumed] } };
    yield iteration;
    noteUnsetVariables(task, scope, iteration.target, known);
    noteEnvironmentReads(task, scope, known, false);
  }
}

/** The rendered value of an inherited keyword or of a keyword of the task. */
export const keywordOf = ({ scope, task, environment }: Iteration, name: string): unknown =>
  render(scope.keywords[name] ?? task.fields[name], environment);
