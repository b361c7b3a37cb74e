/** Finds the values of variables under which a condition no longer fails, to propose them as `--var`. */
import { unknownValue } from '../../../source/shell.js';
import type { FileSpan } from '../runbook.js';
import { conjunctsOf } from './claims.js';
import { loopKeyOf } from './iterations.js';
import { render } from './jinja/evaluate.js';
import { isUnknown, Missing, textOf, truthOf, wordSet } from './jinja/values.js';
import type { Advice } from '../shell/state.js';
import { asking, type TaskScope, type Target } from './state.js';
import type { Task } from './task.js';
import { environmentOf, unknownConditions } from './variables.js';

const MAX_CANDIDATES = 8;
const SYNTAX = wordSet('and or not in is if else true false True False none None lookup query');
/** Variables that Ansible or a loop sets. */
const SPECIAL = /^(?:ansible_|inventory_|group_names$|groups$|hostvars$|item$|play_hosts$|role_)/;

/** The variables in an expression that the operator can set: no filters, tests, attributes, facts or results. */
export function inputsOf(expression: unknown, { batch }: TaskScope, { host, loopVariables }: Target): string[] {
  const tokens = textOf(expression).matchAll(/'[^']*'|"[^"]*"|(?:[|.]|\bis(?: not)?\b) *\w+|([A-Za-z_]\w*)|\w+/g);
  const names = [...tokens].flatMap(([, name]) => (name && !SYNTAX.has(name) && !SPECIAL.test(name) ? name : []));
  const isInput = (name: string): boolean => !batch.run.host(host).facts.has(name) && !Object.hasOwn(loopVariables, name);
  return [...new Set(names)].filter(isInput).slice(0, MAX_CANDIDATES);
}

/** The settings that fill the empty or undefined groups of an expression. */
export const emptyGroupsOf = (expression: unknown, { batch: { run } }: TaskScope): string[] =>
  [...textOf(expression).matchAll(/\bgroups(?:\.get\(['"]|\.|\[['"])([\w-]+)/g)]
    .map(([, name]) => name!)
    .filter((name) => !run.inventory.groups.has(name) || run.inventory.membersOf(name).length === 0)
    .map((name) => `groups.${name}=HOST,HOST`);

/** `NAME=VALUE` for one variable that makes a false condition true or unknown. Undefined if there is none. */
export function settingFor(condition: string, scope: TaskScope, target: Target, at: FileSpan): string | undefined {
  const environment = environmentOf(scope, target, at);
  const literals = [...condition.matchAll(/'([\w.+-]+)'|"([\w.+-]+)"/g)].map(([, single, double]) => single ?? double!);
  for (const name of inputsOf(condition, scope, target)) {
    const current = environment.variable(name);
    const isSwitch = typeof current === 'boolean' || /\bbool\b|\((?:true|false)\)/i.test(condition);
    for (const value of [...(isSwitch ? [true, false] : []), ...(condition.includes('!=') ? [] : literals), unknownValue(name)]) {
      const trial = environmentOf(scope, { ...target, loopVariables: { ...target.loopVariables, [name]: value } }, at);
      if (unknownConditions([condition], trial)) return `${name}=${isUnknown(value) ? 'VALUE' : String(value)}`;
    }
  }
  return emptyGroupsOf(condition, scope)[0];
}

function failingConditions(scope: TaskScope, target: Target, at: FileSpan): string[] {
  const environment = environmentOf(scope, target, at);
  return scope.conditions
    .flatMap((condition) => conjunctsOf(textOf(condition)))
    .filter((condition) => !unknownConditions([condition], environment));
}

/** Whether a task is skipped only because of the name or groups of its host, or of variables that nothing defines. */
export function failsForLackOfInventory(scope: TaskScope, target: Target, at: FileSpan): boolean {
  const { variable } = environmentOf(scope, target, at);
  const failing = failingConditions(scope, target, at);
  const isAboutInventory = (condition: string): boolean =>
    /\b(?:group_names|groups|inventory_hostname\w*)\b/.test(condition) ||
    inputsOf(condition, scope, target).some((name) => variable(name) instanceof Missing);
  return failing.length > 0 && failing.every(isAboutInventory);
}

/** The settings that a task needs in order to run on a host. Empty if it runs, or if no variable can make it run. */
export function settingsFor(task: Task, scope: TaskScope, target: Target): string[] {
  const environment = environmentOf(scope, target, task.at);
  const settings = failingConditions(scope, target, task.at).map((condition) => settingFor(condition, scope, target, task.at));
  if (settings.includes(undefined)) return [];
  const loop = task.fields[loopKeyOf(task) ?? ''];
  const isEmpty = typeof loop === 'string' && truthOf(render(loop, environment)) === false;
  const lists = isEmpty ? [...emptyGroupsOf(loop, scope), ...inputsOf(loop, scope, target).map((name) => `${name}=VALUE`)] : [];
  return [...new Set([...settings.flatMap((setting) => setting ?? []), ...lists.slice(0, 1)])];
}

/**
 * The settings for undefined variables and groups that conditions compare with a host or a word. Ansible would fail without them, so the
 * operator sets them.
 */
export function choicesIn(conditions: readonly string[], scope: TaskScope, target: Target, at: FileSpan): string[] {
  const environment = environmentOf(scope, target, at);
  const isChoice = (name: string, condition: string): boolean => {
    const value = environment.variable(name);
    const isAboutHost = /\b(?:inventory|ansible)_hostname\b/.test(condition);
    return isAboutHost ? textOf(value) === unknownValue(name) : value instanceof Missing && /== *['"]|\bin +\[/.test(condition);
  };
  const choicesOf = (condition: string): string[] => [
    ...inputsOf(condition, scope, target).flatMap((name) => (isChoice(name, condition) ? `${name}=VALUE` : [])),
    ...(/^inventory_hostname (?:not in|in|[!=]=) groups[^|]*$/.test(condition) && !condition.includes('.get(')
      ? emptyGroupsOf(condition, scope)
      : []),
  ];
  return [...new Set(conditions.flatMap(conjunctsOf).flatMap(choicesOf))];
}

export const adviceToSet = (settings: readonly string[]): Advice =>
  asking(settings, (options) => `pass ${options || 'its variables with --var'}`);
