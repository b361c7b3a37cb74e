/** Merges a Taskfile with those that it includes (go-task/task, taskfile/ast/taskfile.go and tasks.go). */
import { findResult } from '../../../../model/collections.js';
import { captureWildcards } from '../../../../model/pattern.js';
import type { Input } from '../../../read/fragment.js';
import { firstFile, parentOf } from '../files.js';
import type { Host } from '../host.js';
import { withoutPrefix } from '../values.js';
import { checkKeys, child, entriesOf, type Entry, isPresent, itemsOf, parseTaskfile, spanOf, textOf } from './document.js';
import { isMapping } from './functions.js';
import { renderText } from './render.js';

/** Variables in their order of evaluation. A command of `sh:` runs in `directory`, if there is one. */
export type Definitions = ReadonlyMap<string, Entry & { readonly directory?: string }>;

export interface Task {
  readonly entry: Entry;
  /** The name, then the aliases. */
  readonly names: readonly string[];
  /** Innermost first. */
  readonly namespaces: readonly string[];
  /** From the `dir` of an include. */
  readonly directory: string | undefined;
  /** The variables of its includes, then those of the including file. */
  readonly included: readonly [Definitions, Definitions] | undefined;
}

export interface Taskfile {
  readonly root: Entry;
  readonly tasks: Task[];
  readonly vars: Map<string, Entry>;
  readonly env: Map<string, Entry>;
}

export const TASKFILES = ['', '.dist'].flatMap((infix) =>
  ['yml', 'yaml'].flatMap((extension) => [`Taskfile${infix}.${extension}`, `taskfile${infix}.${extension}`]),
);

/** A leading colon refers to the root Taskfile. */
export const qualified = (name: string, namespaces: readonly string[]): string =>
  namespaces.reduce((inner, namespace) => (inner.startsWith(':') ? inner.slice(1) : `${namespace}:${inner}`), name);

function include(host: Host, into: Taskfile, namespace: string, entry: Entry): void {
  checkKeys(host, entry, /^(?:taskfile|dir|optional|internal|flatten|aliases|excludes|vars|checksum)$/);
  const folder = parentOf(host, entry.source.file);
  const variables = new Map([...into.vars].map(([name, { value }]) => [name, value]));
  host.spend(1 + variables.size / 10);
  const rendered = (item: Entry): string => renderText({ host, variables }, textOf(host, item), () => spanOf(item));
  const isDetailed = isMapping(entry.value);
  // Special variables are still empty here, which makes `{{.ROOT_DIR}}/x` absolute.
  variables.set('ROOT_DIR', '.').set('TASKFILE_DIR', '.');
  const path = rendered(isDetailed ? child(entry, 'taskfile') : entry);
  const file = firstFile(host, folder, [path, ...TASKFILES.map((name) => `${path}/${name}`)]);
  // The tasks of a missing file are not found, so a call of one stays unrecognized.
  if (!file) return;
  const { tasks, vars, env } = host.context.nested(spanOf(entry), () => loadTaskfile(host, file));
  const directory = isDetailed ? host.pathIn(folder, rendered(child(entry, 'dir'))) : undefined;
  for (const [name, value] of vars) into.vars.set(name, { ...value, ...(directory !== undefined && { directory }) });
  for (const [name, value] of env) into.env.set(name, { ...value, ...(directory !== undefined && { directory }) });
  const listed = (key: string): string[] => itemsOf(child(entry, key)).map((item) => textOf(host, item));
  const prefixes = child(entry, 'flatten').value === true ? [] : [namespace, ...listed('aliases')];
  const excluded = new Set(listed('excludes'));
  const own = entriesOf(child(entry, 'vars'));
  const merged = new Map(into.vars);
  for (const task of tasks.filter(({ names }) => !excluded.has(names[0]!))) {
    host.spend((1 + own.length + prefixes.length * task.names.length) / 20);
    const names = prefixes.flatMap((prefix) => task.names.map((name) => qualified(name, [prefix])));
    into.tasks.push({
      entry: task.entry,
      names: prefixes.length === 0 ? task.names : [...names, ...(task.names[0] === 'default' ? prefixes : [])],
      namespaces: [...task.namespaces, ...prefixes.slice(0, 1)],
      directory: task.directory ?? directory,
      included: isDetailed ? [new Map([...(task.included?.[0] ?? []), ...own]), merged] : task.included,
    });
  }
}

export function loadTaskfile(host: Host, file: Input): Taskfile {
  const root = parseTaskfile(file, host);
  const tasks = entriesOf(child(root, 'tasks')).map(([name, entry]): Task => {
    const aliases = itemsOf(child(entry, 'aliases')).map((alias) => textOf(host, alias));
    host.spend((1 + aliases.length) / 20);
    return { entry, names: [name, ...aliases], namespaces: [], directory: undefined, included: undefined };
  });
  const taskfile = { root, tasks, vars: new Map(entriesOf(child(root, 'vars'))), env: new Map(entriesOf(child(root, 'env'))) };
  host.spend(1 + (taskfile.vars.size + taskfile.env.size) / 20);
  for (const [namespace, entry] of entriesOf(child(root, 'includes'))) if (isPresent(entry)) include(host, taskfile, namespace, entry);
  return taskfile;
}

export function findTask(host: Host, { tasks }: Taskfile, called: string): { task: Task; wildcards: readonly string[] } | undefined {
  const name = withoutPrefix(called, ':');
  host.spend(tasks.reduce((sum, { names }) => sum + names.length, 0) / 100);
  const exact = tasks.find(({ names }) => names[0] === name) ?? tasks.find(({ names }) => names.includes(name));
  if (exact) return { task: exact, wildcards: [] };
  for (const task of tasks) {
    const wildcards = findResult(task.names, (pattern) => captureWildcards(pattern, name));
    if (wildcards) return { task, wildcards };
  }
  return undefined;
}
