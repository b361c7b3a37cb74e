/** Records what a playbook runs, for the check that a translation of it is complete. */
import { simpleCommands } from '../../../source/shell.js';
import { callOf } from '../shell/trace.js';
import { mappingOf, wordSet } from './jinja/values.js';
import type { Call } from './modules/call.js';
import type { TaskScope } from './state.js';
import type { Task } from './task.js';

const COMMANDS = wordSet('command shell raw');
/** These only print, set variables or include other tasks. */
const LEAVES_NO_TRACE = wordSet('debug set_fact include_vars include include_tasks import_tasks include_role import_role');
/** The keywords whose effect the steps of a plan have. */
const TRANSLATED = wordSet('name become delegate_to run_once throttle loop with_items loop_control vars tags register changed_when args');

function obstacleOf({ module, args, fields, directive }: Task, { conditions, environments, keywords }: TaskScope): string | undefined {
  if (directive) return 'a task that a premortem: comment stands for';
  if (LEAVES_NO_TRACE.has(module)) return undefined;
  if (conditions.length > 0) return 'a condition';
  if (environments.length > 0) return 'the environment of a task';
  const keyword = Object.keys({ ...keywords, ...fields }).find((name) => !TRANSLATED.has(name) && !name.endsWith(module));
  if (keyword !== undefined) return `the keyword ${keyword}`;
  const options = Object.keys(mappingOf(args)).join();
  const isPlain =
    module === 'reboot' ? options === '' && typeof args !== 'string' : module === 'pause' && /^(?:seconds|minutes)$/.test(options);
  return isPlain || COMMANDS.has(module) ? undefined : `the module ${module}`;
}

export function traceTask(task: Task, scope: TaskScope): void {
  const { trace } = scope.batch.run.context;
  const obstacle = trace && obstacleOf(task, scope);
  if (obstacle) trace({ at: task.at, obstacle });
}

/** The reader takes some commands for probes, and does not pass them to the shell interpreter. */
export function traceCommandTask({ run, at, node, args }: Call, text: string): void {
  const { trace } = run.context;
  if (!trace) return;
  const option = Object.keys(args()).find((name) => !['_raw', 'cmd', 'argv'].includes(name));
  if (option !== undefined) trace({ at, obstacle: `the option ${option}` });
  for (const command of simpleCommands(text)) if (command.words[0] !== 'ssh') trace({ at, ...callOf(command, node) });
}
