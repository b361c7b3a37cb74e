/** Decides which attempt of a retried task is the last. */
import { conjunctsOf } from '../claims.js';
import { listOf, type Mapping, textOf } from '../jinja/values.js';
import { type Call, holdsFor } from './call.js';

const isAboutVersion = (text: string): boolean =>
  /version(?!\w*\.(?:stdout|resources))|(?<![\d.])1\.\d+\.\d/i.test(text) && !/ready|\.rc\b|succe|failed/i.test(text);
const VERSION_FILTER = /\|\s*grep (?:-[qFwE]+ )*['"]?v?1\.\d+[\w.+-]*['"]?(?=\s*(?:\||$))/g;

const conditionsOf = ({ task }: Call): string[] => listOf(task.fields['until']).map(textOf).flatMap(conjunctsOf);

/** The version that a node reports after an upgrade is not simulated, so it is assumed to be the one that a task waits for. */
export const withoutVersionFilters = (command: string): string => command.replaceAll(VERSION_FILTER, '');

/** Without `until`, a task is retried until it succeeds (ansible-core's executor/task_executor.py). */
export function isLastAttempt(call: Call, attempt: Mapping): boolean | undefined {
  const { task } = call;
  const result = 'failed_when' in task.fields ? { ...attempt, failed: holdsFor(call, 'failed_when', attempt) } : attempt;
  if (!('until' in task.fields)) return typeof result['failed'] === 'boolean' ? !result['failed'] : undefined;
  const until = conditionsOf(call).filter((condition) => !isAboutVersion(condition));
  return until.length === 0 ? undefined : holdsFor({ ...call, task: { ...task, fields: { ...task.fields, until } } }, 'until', result);
}
