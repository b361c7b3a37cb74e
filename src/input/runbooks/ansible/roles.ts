/** Loads roles with their dependencies, variables and handlers. */
import { LIMITS } from '../context.js';
import { type FileSpan, RunbookError } from '../runbook.js';
import { child, children, joinPath, type Located, spanOf } from './documents.js';
import { locatedAt, modelledRole } from './galaxy/galaxy.js';
import { matchesTags } from './iterations.js';
import { render } from './jinja/evaluate.js';
import { type Mapping, mappingOf, textOf } from './jinja/values.js';
import { findFiles, findRole } from './search.js';
import { report, type TaskScope, targetOf } from './state.js';
import { argumentsOf, enter, KEYWORDS, parseTask } from './task.js';
import { environmentOf } from './variables.js';
import { rowOfName } from '../vocabulary/rows.js';
import { DESCRIBED_ROLE, reportMissingRole } from './modules/rows.js';

export interface Role {
  readonly folder: string;
  readonly scope: TaskScope;
  readonly tasks: readonly Located[];
  /** Roles with the same identity run once in a play. Undefined if duplicates are allowed. */
  readonly identity: string | undefined;
}

export function addHandlers(list: Located, scope: TaskScope): void {
  const { handlers, run, hosts } = scope.batch;
  for (const node of children(list, 'handlers')) {
    run.context.spend(spanOf(node), 0.25);
    if (child(node, 'block').value !== undefined) {
      addHandlers(child(node, 'block'), enter(scope, mappingOf(node.value)));
      continue;
    }
    const task = parseTask(node);
    const args = task.module === 'import_tasks' && argumentsOf(task, scope, environmentOf(scope, targetOf(hosts[0]!), task.at));
    const [file] = args && !task.fields['listen'] ? findFiles(textOf(args['file'] ?? args['_raw']), 'tasks', scope, task.at) : [];
    if (file) run.context.nested(task.at, () => addHandlers(run.documents.read(file)!, enter(scope, task.fields)));
    else handlers.set(`${node.source.file}#${node.pointer}`, { node, scope });
  }
}

/** A role's dependencies and the role itself, in the order in which they run. `from` has options such as `tasks_from`. */
export function loadRole(name: string, outer: TaskScope, at: FileSpan, from: Mapping, reference?: Mapping): Role[] {
  const { run } = outer.batch;
  run.context.spend(at, 5);
  const folder = findRole(name, outer);
  if (folder === undefined) {
    const model = from['tasks_from'] ? undefined : modelledRole(name, outer, at);
    if (model) return [model];
    const isDescribed = !from['tasks_from'] && rowOfName(run.context, 'role', name) !== undefined;
    if (isDescribed) return [{ folder: name, scope: outer, tasks: [locatedAt([{ [DESCRIBED_ROLE]: name }], at)], identity: undefined }];
    reportMissingRole(run, matchesTags(outer) ? 'error' : 'warning', name, at);
    return [];
  }
  const pathOf = (kind: string): string => joinPath(folder, `${kind}/${textOf(from[`${kind}_from`] ?? 'main')}`);
  const variables = from['vars_from'] ? [run.documents.variables(pathOf('vars'))] : [];
  const scope = { ...outer, roles: [...outer.roles, folder], variables: [...variables, ...outer.variables] };
  const [meta] = run.documents.named(pathOf('meta'));
  const dependencies = (meta ? children(child(meta, 'dependencies'), 'roles') : []).flatMap((node) =>
    run.context.nested(at, () => loadReference(node, scope)),
  );
  if (dependencies.length > LIMITS.iterations) throw new RunbookError(at, `the role has more than ${LIMITS.iterations} dependencies`);
  for (const list of run.documents.named(pathOf('handlers'))) addHandlers(list, { ...scope, conditions: [] });
  const tasks = run.documents.named(pathOf('tasks'));
  if (tasks.length === 0 && from['tasks_from']) report(run, 'error', at, `cannot find the tasks ${pathOf('tasks')}`, 'check tasks_from');
  if (from['defaults_from']) report(run, 'warning', at, 'defaults_from is not simulated', 'pass the variables with --var');
  const identity = reference && !mappingOf(meta?.value)['allow_duplicates'] ? textOf([folder, reference]) : undefined;
  const roles = [...new Set([...outer.roles, ...dependencies.map((role) => role.folder)]), folder];
  return [...dependencies, { folder, tasks, identity, scope: { ...scope, roles } }];
}

/** An entry of `roles` or `dependencies`. */
export function loadReference(node: Located, outer: TaskScope): Role[] {
  const at = spanOf(node);
  const { role, name, ...fields } = mappingOf(node.value);
  const parameters = Object.fromEntries(Object.entries(fields).filter(([key]) => !KEYWORDS.has(key)));
  const scope = { ...enter(outer, fields), parameters: [...outer.parameters, parameters] };
  const rendered = render(role ?? name ?? node.value, environmentOf(scope, targetOf(scope.batch.hosts[0]!), at));
  return loadRole(textOf(rendered), scope, at, {}, fields);
}
