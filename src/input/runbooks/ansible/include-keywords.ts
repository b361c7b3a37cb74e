/** Ansible refuses a file in which a dynamic include has a keyword that is meant for the included tasks. */
import { list } from '../../../model/list.js';
import type { RunbookContext } from '../runbook.js';
import { wordSet } from './jinja/values.js';
import { KEYWORDS, type Task } from './task.js';

/** VALID_INCLUDE_KEYWORDS in playbook/task_include.py and playbook/handler_task_include.py, the same in ansible-core 2.14 and 2.23. */
const ACCEPTED = wordSet(
  'args collections debugger ignore_errors listen loop loop_control name no_log register run_once tags timeout vars when',
);

/** The file is refused when it is loaded, so neither tags nor conditions matter. */
export function reportIncludeKeywords({ module, fields, at }: Task, context: RunbookContext): void {
  if (module !== 'include_tasks' && module !== 'include_role') return;
  const refused = Object.keys(fields).filter((key) => KEYWORDS.has(key) && !ACCEPTED.has(key));
  if (refused.length === 0) return;
  const message = `${module} does not take ${list(refused)}, so by default Ansible stops with an error when it loads this file`;
  context.report({ at, severity: 'error', message, advice: '', repair: `move ${list(refused)} to the included tasks` });
}
