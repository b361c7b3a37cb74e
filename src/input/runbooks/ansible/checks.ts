/** Finds the variables that the operator must set, from the `assert` and `fail` tasks that they trip. */
import { lazyRegexWith } from '../../../model/regex.js';
import { kubeletPackages } from '../../../kubernetes/platforms/names.js';
import type { FileSpan } from '../runbook.js';
import { isUnset } from './inputs.js';
import { type Iteration, iterationsOf } from './iterations.js';
import { listOf, mappingOf, textOf } from './jinja/values.js';
import { inputsOf, settingFor } from './settings.js';
import { report, type TaskScope, type Target } from './state.js';
import { COMMAND_MODULES, type Task } from './task.js';
import { environmentOf, unknownConditions } from './variables.js';

export const ABOUT_LIMIT =
  /\bansible_limit\b|\b(?:ansible_)?play_(?:hosts(?:_all)?|batch) *\| *(?:length|count)\)? *(?:[=!]= *1|<=? *[12]|> *1)\b/;

/** The conditions that make a check fail for certain; undefined if it may pass. */
function causesOf({ task, scope, target, environment }: Iteration): readonly unknown[] | undefined {
  if (target.assumptions.length > 0) return undefined;
  if (task.module === 'fail') return listOf(task.fields['when']).length > 0 ? listOf(task.fields['when']) : scope.conditions;
  const failing = listOf(mappingOf(task.args)['that']).filter((condition) => !unknownConditions([condition], environment));
  return failing.length > 0 ? failing : undefined;
}

/**
 * A check is assumed to pass, so the variables that it finds empty are unknown from here on. In a play, so is a switch that it finds off.
 */
export function noteFailingCheck(task: Task, scope: TaskScope, first: Target): void {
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
    if (isInPlay && causes.some((condition) => ABOUT_LIMIT.test(textOf(condition))) && run.options.last('limit') === undefined) {
      report(
        run,
        'warning',
        task.at,
        'this check asks for --limit; without it, the play is simulated on all of its hosts',
        'pass --var ansible_limit=HOST',
      );
      continue;
    }
    const names = causes.flatMap((condition) => {
      const inputs = inputsOf(condition, scope, iteration.target);
      // Of several switches, it is not known which one the operator turns on.
      const isRejected = (value: unknown): boolean => isUnset(value) || (isInPlay && value === false && inputs.length === 1);
      return inputs.filter((name) => isRejected(iteration.environment.variable(name)));
    });
    const passing = (condition: unknown): string => (task.module === 'fail' ? `not (${textOf(condition)})` : textOf(condition));
    const settings = causes.flatMap((condition) => settingFor(passing(condition), scope, iteration.target, task.at) ?? []);
    if (isInPlay) run.failingChecks.set(`${task.at.file}:${task.at.start}`, { at: task.at, settings: [...new Set(settings)] });
    for (const name of names) run.required.add(name);
  }
}

const VARIABLE = /\{\{ *(\w+) *(?:\| *default\((?:''|"")\) *)?\}\}/;
const operandPattern = lazyRegexWith('g')`(?:^|\b(?:drain|cordon|delete node|upgrade apply) +['"]?v?|\b${kubeletPackages}[=-])${VARIABLE}`;

/** A variable that stands for a node, a version or the hosts of a play cannot be empty. `template` starts with it, or is a command. */
export function requireOperands(template: string, scope: TaskScope, target: Target, at: FileSpan): void {
  for (const [, name = ''] of template.includes('{{') ? template.matchAll(operandPattern()) : [])
    if (isUnset(environmentOf(scope, target, at).variable(name)) && inputsOf(name, scope, target).length > 0)
      scope.batch.run.required.add(name);
}

export function requireTaskOperands({ module, args, at }: Task, scope: TaskScope, target: Target): void {
  const templates = [
    ...(COMMAND_MODULES.has(module) || /^(?:apt|yum|dnf|package)$/.test(module) ? [` ${textOf(args)}`] : []),
    module === 'k8s_drain' && mappingOf(args)['name'],
    (module === 'reboot' || module === 'shutdown') && scope.keywords['delegate_to'],
  ];
  for (const template of templates) requireOperands(textOf(template), scope, target, at);
}
