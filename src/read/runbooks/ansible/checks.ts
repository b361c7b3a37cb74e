/** Finds the variables that the operator must set, from the `assert` and `fail` tasks that they trip. */
import type { FileSpan } from '../runbook.js';
import { type Iteration, iterationsOf } from './iterations.js';
import { listOf, mappingOf, Missing, textOf, truthOf } from './jinja/values.js';
import { inputsOf, settingFor } from './settings.js';
import type { Scope, Target } from './state.js';
import type { Task } from './task.js';
import { environmentOf, unknownConditions } from './variables.js';

const isEmpty = (value: unknown): boolean =>
  value instanceof Missing || (typeof value !== 'boolean' && value !== 0 && truthOf(value) === false);

/** The conditions that make a check fail for certain; undefined if it may pass. */
function causesOf({ task, scope, target, environment }: Iteration): readonly unknown[] | undefined {
  if (target.assumptions.length > 0) return undefined;
  if (task.module === 'fail') return listOf(task.fields['when']).length > 0 ? listOf(task.fields['when']) : scope.conditions;
  const failing = listOf(mappingOf(task.args)['that']).filter((condition) => !unknownConditions([condition], environment));
  return failing.length > 0 ? failing : undefined;
}

/** A check is assumed to pass, so the variables that it finds empty are unknown from here on. In a play, so are those that it finds false. */
export function noteFailingCheck(task: Task, scope: Scope, first: Target): void {
  if (task.module !== 'assert' && task.module !== 'fail') return;
  const { run } = scope.batch;
  const isInPlay = scope.roles.length === 0;
  // What tasks have registered may be incomplete, or may date from before an upgrade.
  const { facts } = run.host(first.host);
  const usesFacts = (conditions: unknown): boolean => (textOf(conditions).match(/\w+/g) ?? []).some((name) => facts.has(name));
  if (usesFacts(scope.conditions)) return;
  for (const iteration of iterationsOf(task, scope, first)) {
    const causes = causesOf(iteration)?.filter((condition) => !usesFacts(condition));
    if (!causes || (causes.length === 0 && task.module === 'assert')) continue;
    const isUnset = (value: unknown): boolean => isEmpty(value) || (isInPlay && value === false);
    const names = causes
      .flatMap((condition) => inputsOf(condition, scope, iteration.target))
      .filter((name) => isUnset(iteration.environment.variable(name)));
    const passing = (condition: unknown): string => (task.module === 'fail' ? `not (${textOf(condition)})` : textOf(condition));
    const settings = causes.flatMap((condition) => settingFor(passing(condition), scope, iteration.target, task.at) ?? []);
    if (isInPlay) run.failingChecks.set(`${task.at.file}:${task.at.start}`, { at: task.at, settings: [...new Set(settings)] });
    for (const name of names) run.required.add(name);
  }
}

/** A variable that stands for the node or version of a disruptive command, or for the hosts of a play, cannot be empty. */
export function requireOperands(template: string, scope: Scope, target: Target, at: FileSpan): void {
  const operands = template.matchAll(
    /(?:^|\b(?:drain|cordon|delete node|upgrade apply) +['"]?v?)\{\{ *(\w+) *(?:\| *default\((?:''|"")\) *)?\}\}/g,
  );
  for (const [, name = ''] of operands)
    if (isEmpty(environmentOf(scope, target, at).variable(name)) && inputsOf(name, scope, target).length > 0)
      scope.batch.run.required.add(name);
}
