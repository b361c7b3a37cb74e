/** Runs one task with its dependencies (go-task/task, task.go). */
import { unknownValue } from '../../../../source/shell.js';
import { checkKeys, child, entriesOf, type Entry, isPresent, itemsOf, spanOf, textOf } from './document.js';
import { isMapping, show, Unset } from './functions.js';
import { iterationsOf } from './loops.js';
import { variableOf } from './render.js';
import { findTask, qualified, type Task } from './taskfile.js';
import { commandOf, evaluated, rendered, type Run, scopeOf, type TaskScope } from './variables.js';

const TASK_FIELDS =
  /^(?:cmds?|deps|label|desc|prompt|summary|aliases|sources|generates|status|preconditions|requires|dir|vars|env|dotenv|silent|interactive|internal|method|prefix|ignore_error|run|platforms|set|shopt|if|failfast)$/;
const COMMAND_FIELDS = /^(?:cmd|task|vars|for|if|defer|silent|ignore_error|platforms|set|shopt|timeout)$/;

/** How a command or task is called. */
interface Manner {
  readonly isLast: boolean;
}

interface Frame {
  readonly run: Run;
  readonly task: Task;
  readonly scope: TaskScope;
}

/** Whether the `platforms` and the `if` of a task or command let it run. */
function applies(scope: TaskScope, entry: Entry): boolean {
  const { host } = scope;
  const platforms = child(entry, 'platforms');
  if (isPresent(platforms) && itemsOf(platforms).every((item) => /^(?:darwin|windows|\w+bsd)\b/.test(textOf(host, item)))) {
    host.note(spanOf(platforms), 'task is assumed to run on Linux, so this is skipped', 'not simulated');
    return false;
  }
  const condition = child(entry, 'if');
  const holds = !isPresent(condition) || host.test(commandOf(scope, condition));
  if (holds === undefined)
    host.note(
      spanOf(condition),
      'this condition is known only at run time, and is assumed to hold',
      'set its inputs with --var NAME=VALUE',
    );
  if (holds === false) host.note(spanOf(condition), 'this condition does not hold, so its commands are skipped', 'not simulated');
  return holds !== false;
}

function callFrom({ run, task, scope }: Frame, entry: Entry, manner: Manner): void {
  const name = qualified(rendered(scope, isMapping(entry.value) ? child(entry, 'task') : entry), task.namespaces);
  const given = new Map<string, unknown>();
  for (const [key, value] of entriesOf(child(entry, 'vars'))) given.set(key, evaluated(run, scope, key, value, run.directory));
  if (!callTask(run, name, given, manner)) run.host.refuse(spanOf(entry), `the task ${name} is not defined`);
}

function runCommand(frame: Frame, entry: Entry, manner: Manner, ignoresErrors: boolean): void {
  const { run, task, scope } = frame;
  checkKeys(run.host, entry, COMMAND_FIELDS);
  if (!applies(scope, entry)) return;
  const ignoresFailure = ignoresErrors || child(entry, 'ignore_error').value === true;
  // The called task still ends at its first failure.
  const call = (): void => callFrom(frame, entry, manner);
  if (isPresent(child(entry, 'task'))) return ignoresFailure ? run.host.ignoringFailure(call) : call();
  const command = commandOf(scope, isMapping(entry.value) ? child(entry, 'cmd') : entry);
  const options = [run.taskfile.root, task.entry, entry].flatMap((owner) => itemsOf(child(owner, 'set')));
  run.host.run({
    ...command,
    ...manner,
    ignoresFailure,
    options: [...command.options, ...options.map((option) => textOf(run.host, option))],
  });
}

function runCommands(frame: Frame, manner: Manner): void {
  const { entry } = frame.task;
  const all = isMapping(entry.value) ? [...itemsOf(child(entry, 'cmd')), ...itemsOf(child(entry, 'cmds'))] : itemsOf(entry);
  const deferred = all.map((item) => child(item, 'defer')).filter(isPresent);
  const immediate = all.filter((item) => !isPresent(child(item, 'defer')));
  const ignoresErrors = child(entry, 'ignore_error').value === true;
  for (const item of immediate) {
    const isLast = manner.isLast && deferred.length === 0 && item === immediate.at(-1) && !isPresent(child(item, 'for'));
    frame.run.host.loop(
      iterationsOf(frame.scope, item).map((scope) => () => runCommand({ ...frame, scope }, item, { isLast }, ignoresErrors)),
    );
  }
  for (const item of deferred.reverse()) runCommand(frame, item, { isLast: false }, true);
}

/** A required variable that is missing is unknown, since the task cannot run without it. */
function withRequired(scope: TaskScope, { entry }: Task): TaskScope {
  const variables = new Map(scope.variables);
  for (const item of itemsOf(child(child(entry, 'requires'), 'vars'))) {
    const name = textOf(scope.host, isMapping(item.value) ? child(item, 'name') : item);
    const value = variableOf(scope, name);
    if (value instanceof Unset) variables.set(name, unknownValue(value.name));
  }
  return { ...scope, variables };
}

function hasRun({ run, task, scope }: Frame): boolean {
  const { host, done, taskfile } = run;
  const mode = child(task.entry, 'run').value ?? child(taskfile.root, 'run').value;
  if (mode !== 'once' && mode !== 'when_changed') return false;
  const values = mode === 'once' ? [] : [...scope.variables.values()].map((value) => (value instanceof Unset ? '' : show(host, value)));
  const key = JSON.stringify([task.names[0], values]);
  return done.size === done.add(key).size;
}

/** A task that also lists `sources` counts as out of date. */
function isUpToDate({ run: { host, isForced }, task: { entry }, scope }: Frame): boolean {
  const status = child(entry, 'status');
  if (isForced || itemsOf(status).length === 0) return false;
  const results = itemsOf(status).map((item) => host.test(commandOf(scope, item)));
  if (results.includes(false)) return false;
  const isCurrent = !results.includes(undefined) && !isPresent(child(entry, 'sources'));
  if (isCurrent) host.note(spanOf(status), 'this task is up to date, so its commands are skipped', 'call it with --force to simulate them');
  else host.note(spanOf(status), 'this status is known only at run time: the task is simulated', 'set its inputs with --var NAME=VALUE');
  return isCurrent;
}

/** False if there is no such task. */
export function callTask(run: Run, name: string, given: ReadonlyMap<string, unknown>, manner: Manner): boolean {
  const { host } = run;
  const found = findTask(host, run.taskfile, name);
  if (!found) return false;
  const { task, wildcards } = found;
  host.spend(10);
  checkKeys(host, task.entry, TASK_FIELDS);
  host.context.nested(spanOf(task.entry), () => {
    const scope = withRequired(scopeOf(run, task, new Map([...given, ['MATCH', wildcards], ['ALIAS', name]])), task);
    const frame = { run, task, scope };
    if (!applies(scope, task.entry) || hasRun(frame)) return;
    const dependencies = itemsOf(child(task.entry, 'deps')).flatMap((entry) => {
      checkKeys(host, entry, /^(?:task|vars|for|silent|timeout)$/);
      return iterationsOf(scope, entry).map((own) => () => callFrom({ ...frame, scope: own }, entry, { isLast: false }));
    });
    host.parallel(dependencies);
    for (const item of itemsOf(child(task.entry, 'preconditions')))
      host.run(commandOf(scope, isMapping(item.value) ? child(item, 'sh') : item));
    if (!isUpToDate(frame)) runCommands(frame, manner);
  });
  return true;
}
