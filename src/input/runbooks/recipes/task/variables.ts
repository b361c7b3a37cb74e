/** The variables and the environment of a task (go-task/task, compiler.go and variables.go). */
import { isList } from '../../../../model/values.js';
import { unknownValue } from '../../../../source/shell.js';
import { firstFile, parentOf, readDotenv } from '../files.js';
import type { Command, Host } from '../host.js';
import { child, entriesOf, type Entry, isPresent, itemsOf, locatorOf, spanOf, textOf } from './document.js';
import { isMapping, show, Unset } from './functions.js';
import { referencedValue, render, renderText, type TaskfileScope, variableOf } from './render.js';
import type { Definitions, Task, Taskfile } from './taskfile.js';

/** One call of the program. */
export interface Run {
  readonly host: Host;
  readonly taskfile: Taskfile;
  readonly directory: string;
  /** `CLI_ARGS` and the like. */
  readonly special: ReadonlyMap<string, unknown>;
  /** `NAME=VALUE` on the command line. */
  readonly overrides: ReadonlyMap<string, string>;
  readonly isForced: boolean;
  /** The output of each `sh:` command, which runs only once. */
  readonly outputs: Map<string, string>;
  /** Tasks with `run: once` or `run: when_changed` that have run. */
  readonly done: Set<string>;
}

export interface TaskScope extends TaskfileScope {
  readonly directory: string;
  readonly environment: ReadonlyMap<string, string>;
}

export const rendered = (scope: TaskfileScope, entry: Entry): string => renderText(scope, textOf(scope.host, entry), () => spanOf(entry));

/** Task runs every command with `set -e` (internal/execext/exec.go). */
export function commandOf(scope: TaskScope, entry: Entry): Command {
  const text = textOf(scope.host, entry);
  const { directory, environment } = scope;
  return { pieces: render(scope, text, () => spanOf(entry)), locate: locatorOf(entry, text), directory, environment, options: ['errexit'] };
}

/** Expands the templates in a value of any type. */
export function expanded(scope: TaskfileScope, entry: Entry): unknown {
  const { value } = entry;
  const nested = (item: Entry): unknown => scope.host.context.nested(scope.host.at, () => expanded(scope, item));
  scope.host.spend(0.05);
  if (isList(value)) return itemsOf(entry).map(nested);
  if (isMapping(value)) return Object.fromEntries(entriesOf(entry).map(([key, item]) => [key, nested(item)]));
  if (typeof value !== 'string' || !value.includes('{{')) return value ?? '';
  // A variable that is only passed on stays unset, so that a later default applies.
  const name = /^\{\{ *\.(\w+) *\}\}$/.exec(value)?.[1];
  const passed = name === undefined ? undefined : variableOf(scope, name);
  return passed instanceof Unset ? new Unset(passed.name, true) : rendered(scope, entry);
}

export function evaluated(run: Run, scope: TaskfileScope, name: string, entry: Entry, directory: string): unknown {
  const { host, outputs } = run;
  const [sh, ref, map, plain] = ['sh', 'ref', 'map', 'value'].map((key) => child(entry, key)) as [Entry, Entry, Entry, Entry];
  if (isPresent(ref)) return referencedValue(scope, textOf(host, ref), () => spanOf(ref));
  if (!isPresent(sh)) {
    const value = expanded(scope, [map, plain].find(isPresent) ?? entry);
    return typeof value === 'string' ? host.named(name, value) : value;
  }
  host.spend(scope.variables.size / 50);
  const environment = new Map([...scope.variables].filter((item): item is [string, string] => typeof item[1] === 'string'));
  const command = commandOf({ ...scope, directory, environment }, sh);
  const text = command.pieces.map((piece) => piece.text).join('');
  if (!outputs.has(text)) outputs.set(text, host.output(command));
  return host.named(name, outputs.get(text)!);
}

/** The first file that sets a variable takes precedence. */
function dotenvOf(scope: TaskfileScope, owner: Entry, directory: string): [string, string][] {
  const { host } = scope;
  const files = itemsOf(child(owner, 'dotenv')).flatMap((path) => firstFile(host, directory, [rendered(scope, path)]) ?? []);
  return files.reverse().flatMap((file) => [...readDotenv(host, file, unknownValue)]);
}

export function scopeOf(run: Run, task: Task, given: ReadonlyMap<string, unknown>): TaskScope {
  const { host, taskfile, overrides } = run;
  const { file } = task.entry.source;
  const variables = new Map<string, unknown>([
    ...run.special,
    ['TASK', task.names[0]],
    ['TASKFILE', host.absolutePath(file)],
    ['TASKFILE_DIR', host.absolutePath(parentOf(host, file))],
  ]);
  const scope = { host, variables };
  const taskDirectory = (): string => host.pathIn(task.directory ?? run.directory, rendered(scope, child(task.entry, 'dir')));
  const define = (definitions: Definitions, directory: () => string, fixed?: (name: string) => string | undefined): void => {
    for (const [name, entry] of definitions) {
      const folder = isPresent(child(entry, 'sh')) ? (entry.directory ?? directory()) : '';
      variables.set(name, fixed?.(name) ?? evaluated(run, scope, name, entry, folder));
    }
  };
  const atRoot = (): string => run.directory;
  const fromUser = (name: string): string | undefined => host.context.variables.get(name);
  define(taskfile.env, atRoot, fromUser);
  define(taskfile.vars, atRoot, (name) => overrides.get(name) ?? fromUser(name));
  const dotenv = dotenvOf(scope, taskfile.root, run.directory).filter(([name]) => !taskfile.env.has(name));
  if (dotenv.length > 0) {
    // The paths of these files may use variables, and variables may use their content.
    for (const name of taskfile.vars.keys()) variables.delete(name);
    for (const [name, value] of dotenv) variables.set(name, fromUser(name) ?? value);
    define(taskfile.vars, atRoot, (name) => overrides.get(name) ?? fromUser(name));
  }
  for (const [name, value] of overrides) variables.set(name, value);
  if (task.included) {
    define(task.included[0], atRoot);
    define(task.included[1], taskDirectory, fromUser);
  }
  for (const [name, value] of given) variables.set(name, value);
  define(new Map(entriesOf(child(task.entry, 'vars'))), taskDirectory);
  const directory = taskDirectory();
  variables.set('TASK_DIR', host.absolutePath(directory));

  const shown = (definitions: Iterable<[string, Entry]>): [string, string][] =>
    [...definitions].map(([name, entry]) => {
      const value = evaluated(run, scope, name, entry, directory);
      return [name, value instanceof Unset ? unknownValue(value.name) : show(host, value)];
    });
  const environment = [
    ...dotenv,
    ...shown(taskfile.env),
    ...dotenvOf(scope, task.entry, directory),
    ...shown(entriesOf(child(task.entry, 'env'))),
  ];
  // The caller's environment takes precedence (internal/env/env.go).
  return { ...scope, directory, environment: new Map(environment.filter(([name]) => host.inherited(name) === undefined)) };
}
