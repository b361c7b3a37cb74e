/** The keywords that decide whether a task runs. New tasks must have the same ones. */
import { isRecord, pick } from '../../../model/values.js';
import { parseYaml } from '../../../source/yaml/parse.js';
import { hasCondition } from './shell-conditions.js';

export interface TaskConditions {
  readonly when?: unknown;
  readonly tags?: unknown;
  readonly check_mode?: unknown;
}

/** With these, the task runs for other hosts than those of the play, or has variables that new tasks would lack. */
const OWN_SCOPE = /^(?:loop|with_\w+|run_once|<<)$/;

/** Whether the module may skip its command, or that command has a condition. */
function decidesItself(task: string, fields: Readonly<Record<string, unknown>>): boolean {
  const args = Object.entries(fields).find(([key]) => /(?:^|\.)(?:shell|command|raw)$/.test(key))?.[1];
  const command = isRecord(args) ? args['cmd'] : args;
  return /\b(?:creates|removes)[:=]/.test(task) || (typeof command === 'string' && (command.includes('{%') || hasCondition(command)));
}

/** `task` is the text of a list item. Undefined if its condition may mean something else in another task. */
export function conditionsOf(task: string): TaskConditions | undefined {
  const { documents, problems } = parseYaml('', task);
  const fields: unknown = documents.flat()[0];
  if (problems.length > 0 || !isRecord(fields) || Object.keys(fields).some((key) => OWN_SCOPE.test(key))) return undefined;
  if (decidesItself(task, fields)) return undefined;
  const names = new Set(JSON.stringify(fields['when'] ?? '').split(/\W+/));
  const changing = ['lookup', 'query', 'q', fields['register'], ...Object.keys(isRecord(fields['vars']) ? fields['vars'] : {})];
  return changing.some((name) => names.has(String(name))) ? undefined : pick(fields, ['when', 'tags', 'check_mode']);
}
