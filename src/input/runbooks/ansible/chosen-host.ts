/** An equality of the host's name with a value that all hosts share holds for one host at most, whatever that value is. */
import { memoize } from '../../../model/memoize.js';
import { unknownNames } from '../../../source/shell.js';
import { claimsOf } from './claims.js';
import { type Environment, render } from './jinja/evaluate.js';
import { isUnknown, Missing, OpenMapping, textOf } from './jinja/values.js';
import type { Run, Target, TaskScope } from './state.js';
import { keyOfTask, type Task } from './task.js';
import { nodeOf } from './variables.js';

interface Comparison {
  /** The unknown value with which the name is compared. */
  readonly value: string;
  readonly isNegated: boolean;
}

const EQUALITY = /^(?!.*\b(?:or|and|if)\b)([^=]+)==([^=]+)$/;

/** By the hosts of a play: the host that is assumed for each value. */
const chosenIn = memoize((_: readonly string[]) => new Map<string, string>());

/** The operator supplies such a variable, or a task with `run_once` has registered it. */
function isShared(name: string, { batch }: TaskScope, { host, loopVariables }: Target, environment: Environment): boolean {
  const { run, hosts } = batch;
  if (unknownNames(textOf(loopVariables)).includes(name)) return false;
  const { facts, tentative } = run.host(host);
  const root = run.attributePaths.get(name)?.split('.')[0] ?? name;
  const fact = facts.get(root);
  if (fact === undefined) return environment.variable(name) instanceof Missing || tentative.has(name) || run.required.has(name);
  const isOfWholePlay = hosts.length === batch.playHosts.length;
  return isOfWholePlay && fact instanceof OpenMapping && hosts.every((other) => run.host(other).facts.get(root) === fact);
}

function comparisonsIn(condition: string, scope: TaskScope, target: Target, environment: Environment): Comparison[] {
  const valueOf = (operand: string): unknown => render(`{{ ${operand} }}`, environment);
  const namesHost = (operand: string): boolean =>
    [target.host, target.host.split('.')[0], nodeOf(scope.batch, target.host)].includes(textOf(valueOf(operand)));
  return claimsOf(condition).flatMap(({ subject, isNegated }) => {
    const [, left, right] = EQUALITY.exec(subject) ?? [];
    if (left === undefined || right === undefined) return [];
    const other = namesHost(left) ? right : namesHost(right) ? left : undefined;
    if (other === undefined || /\binventory_hostname/.test(other) || !isUnknown(valueOf(other))) return [];
    const value = textOf(valueOf(other));
    return unknownNames(value).every((name) => isShared(name, scope, target, environment)) ? { value, isNegated } : [];
  });
}

/**
 * The first host that compares its name with a value is assumed to be the chosen one, and its conditions stay unknown.
 * Returns the conditions that are still unknown for this host. `excludedBy` is the value by which one of them is false.
 */
export function withChosenHost(
  conditions: readonly string[],
  scope: TaskScope,
  target: Target,
  environment: Environment,
): { readonly unknown: readonly string[]; readonly excludedBy: string | undefined } {
  const chosen = chosenIn(scope.batch.playHosts);
  const isOfOther = ({ value }: Comparison): boolean => chosen.getOrInsert(value, target.host) !== target.host;
  const decided = conditions.map((condition) => comparisonsIn(condition, scope, target, environment).filter(isOfOther));
  return {
    unknown: conditions.filter((condition, index) => decided[index]!.length < claimsOf(condition).length),
    excludedBy: decided.flat().find(({ isNegated }) => !isNegated)?.value,
  };
}

/** The task is skipped on a host only because `choice` is assumed to name another. */
export function noteOtherChoice({ skippedTasks }: Run, task: Task, choice: string): void {
  const entry = skippedTasks.get(keyOfTask(task));
  if (entry) entry.choice = choice;
}
