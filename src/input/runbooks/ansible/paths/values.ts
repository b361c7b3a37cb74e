/** What conditions may rely on: the values that the call or the text fixes, and the status of a task. */
import { FAILURE } from '../../../../model/procedure.js';
import { unknownValue } from '../../../../source/shell.js';
import type { FileSpan } from '../../runbook.js';
import { type Environment, isTemplate } from '../jinja/evaluate.js';
import { containsUnknown, listOf, type Mapping, mappingOf, Missing, OpenMapping, textOf } from '../jinja/values.js';
import { holdsFor, SKIPPED } from '../modules/call.js';
import { inputsOf } from '../settings.js';
import { environmentOf, unknownConditions } from '../variables.js';
import type { Position, Result, Source } from './reading.js';
import { standInsIn } from './stand-ins.js';

/** The variable that has the status of the task which registers this name, and its value if that task is skipped. */
export const statusOf = (name: string): string => `status of ${name}`;
export const SKIPPED_STATUS = 'skipped';

/** The names in an expression, without attributes, filters and strings. */
export const wordsOf = (expression: string): string[] =>
  [...expression.matchAll(/'[^']*'|"[^"]*"|[|.] *\w+|(\w+)/g)].flatMap(([, word]) => word ?? []);

/** A variable that is assigned again is another one. */
export function withRevisions(expression: string, { scope, target }: Position): string {
  const { revisions } = scope.batch.run.host(target.host);
  const isItem = (name: string): boolean => typeof target.loopVariables[name] === 'string';
  return expression.replaceAll(/\w+/g, (name) => {
    if (isItem(name)) return `${name}#${textOf(target.loopVariables[name])}`;
    return revisions.has(name) ? `${name}#${revisions.get(name)}` : name;
  });
}

const OF_THE_CALL = /^(?:ansible_(?:check_mode|limit)|role_name|omit)$/;

/** Defaults and the variables of plays and inventories fix nothing, because the operator can override them. */
function isFixed(name: string, { scope, target }: Position): boolean {
  if (Object.hasOwn(scope.batch.run.extraVariables, name) || OF_THE_CALL.test(name)) return true;
  if (Object.hasOwn(target.loopVariables, name)) return standInsIn(textOf(target.loopVariables[name])).length === 0;
  const layer = [...scope.variables, ...scope.parameters].findLast((own) => Object.hasOwn(own, name));
  // A `vars` that turns tasks off is there to be overridden, unlike the parameter of an include.
  if (layer?.[name] === false && !scope.parameters.includes(layer)) return false;
  return layer !== undefined && !isTemplate(textOf(layer[name])) && !scope.batch.run.host(target.host).facts.has(name);
}

/** Undefined unless the fixed values and `given` decide the condition. */
export function truthIn(condition: unknown, position: Position, at: FileSpan, given: Mapping = {}): boolean | undefined {
  const known = environmentOf(position.scope, position.target, at);
  const environment: Environment = {
    ...known,
    variable: (name) => given[name] ?? (isFixed(name, position) && name !== 'groups' ? known.variable(name) : unknownValue(name)),
    lookup: () => undefined,
  };
  const unknown = unknownConditions([condition], environment);
  return unknown?.length ? undefined : unknown !== undefined;
}

/** Whether only the operator decides an expression: it has no fact, no result and nothing that differs by host. */
export function isChoice(expression: string, position: Position, at: FileSpan): boolean {
  const { scope, target, reading } = position;
  const inputs = inputsOf(expression, scope, target);
  const { variable } = environmentOf(scope, target, at);
  const { tentative } = scope.batch.run.host(target.host);
  const isOption = (name: string): boolean => {
    if (reading.sources.has(name)) return reading.sources.get(name) === 'choice';
    if (!inputs.includes(name))
      return !/^(?:ansible_(?!(?:run|skip)_tags)|inventory_|group|hostvars)/.test(name) && !(name in target.loopVariables);
    return tentative.has(name) || variable(name) instanceof Missing || !containsUnknown(variable(name));
  };
  return wordsOf(expression).every(isOption);
}

/** The most doubtful source of the variables in an expression. */
export function sourceOf(expression: string, { reading, scope, target }: Position): Source {
  const sources = wordsOf(expression).flatMap((name) => reading.sources.get(name) ?? []);
  if (sources.includes('cordon') || /unschedulable|SchedulingDisabled/i.test(expression)) return 'cordon';
  const isOfHost = sources.length > 0 && sources.every((source) => source === 'host');
  return isOfHost && inputsOf(expression, scope, target).length === 0 ? 'host' : 'cluster';
}

/** The exit statuses with which a failure is tried: one for each number in an expression, and two others. */
const failureCodes = (expression: string): number[] => [1, 255, ...(expression.match(/\b[1-9]\d*\b/g) ?? []).map(Number)];

/** The value on which all trials agree. */
const agreed = <T>(values: readonly T[]): T | undefined => (new Set(values).size === 1 ? values[0] : undefined);

/** Whether a task counts as failed after its module has succeeded or failed. Undefined if that depends on its output. */
export function failsTask(call: Result['call'], hasFailed: boolean): boolean | undefined {
  const condition = call.task.fields['failed_when'];
  if (condition === undefined) return hasFailed;
  const codes = hasFailed ? failureCodes(textOf(listOf(condition))) : [0];
  return agreed(codes.map((rc) => holdsFor(call, 'failed_when', { rc, failed: hasFailed })));
}

/** The value of a condition on a registered result, when its task has this status. */
export function truthAfter(condition: string, name: string, status: string, position: Position, at: FileSpan): boolean | undefined {
  if (status === SKIPPED_STATUS) return truthIn(condition, position, at, { [name]: SKIPPED });
  const { call, changes, found } = position.reading.results.get(name)!;
  const hasFailed = status === FAILURE;
  // Without retries left, the result is marked as failed whatever `failed_when` says (executor/task_executor.py).
  const failed = (hasFailed && 'until' in call.task.fields) || failsTask(call, hasFailed);
  const changed = 'changed_when' in call.task.fields ? holdsFor(call, 'changed_when', {}) : hasFailed ? undefined : changes;
  const resultWith = (rc: number): OpenMapping =>
    new OpenMapping(name, (key) => mappingOf({ rc, failed, changed, skipped: false, stat: found })[key] ?? unknownValue(name));
  // Playbooks test for the attributes of a result to see whether its task has run.
  const [, negation] = /^[\w.]+ is (not |un|)defined$/.exec(condition) ?? [];
  if (negation !== undefined && !hasFailed) return (negation === '') !== condition.includes('.skipped');
  return agreed((hasFailed ? failureCodes(condition) : [0]).map((rc) => truthIn(condition, position, at, { [name]: resultWith(rc) })));
}
