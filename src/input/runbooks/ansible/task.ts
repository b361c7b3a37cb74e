/** The syntax of a task: its module, arguments and keywords. */
import { statesEffect } from '../stated-effects.js';
import { memoizePerKey } from '../../../model/memoize.js';
import { type FileSpan, RunbookError } from '../runbook.js';
import { child, type Located, spanOf } from './documents.js';
import { type Environment, render } from './jinja/evaluate.js';
import { isMapping, listOf, type Mapping, mappingOf, textOf, wordSet } from './jinja/values.js';
import { keyValues } from './key-values.js';
import type { TaskScope } from './state.js';
import { OMIT } from './variables.js';

export interface Task {
  readonly fields: Mapping;
  /** Without its collection. */
  readonly module: string;
  /** As it is written. */
  readonly qualifiedModule?: string;
  readonly args: unknown;
  readonly at: FileSpan;
  /** A `premortem:` comment with a step, a wait or `skip`. It stands above the task, or on the line of its name or module. */
  readonly directive?: string | undefined;
  /** Such a comment that says what its unknown commands do. */
  readonly effectComment?: string | undefined;
}

/** From `ansible-doc -t keyword -l`, and `sudo`, `sudo_user`, `static` and `always_run` of older versions. */
export const KEYWORDS =
  wordSet(`any_errors_fatal args async become become_exe become_flags become_method become_user changed_when check_mode
  collections connection debugger delay delegate_facts delegate_to diff environment failed_when ignore_errors ignore_unreachable listen loop
  loop_control module_defaults name no_log notify poll port register remote_user retries run_once tags throttle timeout until vars when
  sudo sudo_user static always_run`);
const ONLY_OF_TASKS = wordSet('args async changed_when delay failed_when loop loop_control poll register retries until');
/** From `Block` in ansible-core's playbook/block.py. */
export const isBlockKeyword = (key: string): boolean =>
  /^(?:block|rescue|always)$/.test(key) || (KEYWORDS.has(key) && !ONLY_OF_TASKS.has(key));
const INHERITED = wordSet(
  'any_errors_fatal check_mode connection delegate_facts delegate_to ignore_errors no_log notify run_once throttle',
);
export const COMMAND_MODULES = wordSet('command shell raw script');
const COMMAND_OPTIONS = wordSet('chdir creates removes executable warn stdin');

/** The same for all runs of a task. */
export const keyOfTask = ({ at }: Task): string => `${at.file}:${at.start}`;

export const shortName = (name: string): string => name.slice(name.lastIndexOf('.') + 1);

export const IMPORTS = wordSet('import_tasks import_role');
export const INCLUDES = wordSet('include include_tasks include_role');
export const includesTasks = ({ module }: Task): boolean => IMPORTS.has(module) || INCLUDES.has(module);

/** The comment above a task or a block, or on one of its lines up to `module`. */
export function directiveOf(node: Located, module: FileSpan): string | undefined {
  const { text } = node.source;
  if (!text.includes('premortem:')) return undefined;
  const lineStart = (offset: number): number => text.lastIndexOf('\n', offset - 1) + 1;
  const first = lineStart(spanOf(node).start);
  return node.source.comments().find(({ text: comment, span, ownLine }) => {
    const line = lineStart(span.start);
    return /^\s*premortem:/.test(comment) && line >= (ownLine ? lineStart(first - 1) : first) && line <= module.start;
  })?.text;
}

function readTask(node: Located): Task {
  const fields = mappingOf(node.value);
  const [key, other] = Object.keys(fields).filter((name) => !KEYWORDS.has(name) && !name.startsWith('with_'));
  if (key === undefined) throw new RunbookError(spanOf(node), 'expected a task with a module');
  if (other !== undefined)
    throw new RunbookError(spanOf(child(node, other), true), `a task has one module, but neither ${key} nor ${other} is a task keyword`);
  const at = spanOf(child(node, key), true);
  const comment = directiveOf(node, at);
  const declared = comment !== undefined && statesEffect(comment) ? { effectComment: comment } : { directive: comment };
  const task = { fields, at, ...declared, module: shortName(key), qualifiedModule: key, args: fields[key] };
  if (key !== 'action' && key !== 'local_action') return task;
  const { module: written = task.args, ...named } = mappingOf(task.args);
  const [, module = '', args = ''] = /^(\{\{.*?\}\}|\S*)(.*)$/s.exec(textOf(written).trim()) ?? [];
  const delegation = key === 'local_action' && { delegate_to: 'localhost' };
  return {
    ...task,
    args,
    module: module.includes('pkg_mgr') ? 'package' : shortName(module),
    qualifiedModule: module,
    fields: { ...fields, ...delegation, args: { ...mappingOf(fields['args']), ...named } },
  };
}

const taskIn = memoizePerKey(
  (_source: Located['source'], node: Located): Task => readTask(node),
  ({ pointer }) => pointer,
);

/** Each batch reads the same tasks. Each gets a copy, because failures and jobs tell the runs of a task apart by identity. */
export function parseTask(node: Located): Task {
  const task = taskIn(node.source, node);
  return { ...task, at: { ...task.at } };
}

/** Rendered arguments. A free-form argument has the name `_raw`. */
export function argumentsOf({ module, args, fields }: Task, { keywords }: TaskScope, environment: Environment): Mapping {
  const { pairs, rest } = isMapping(args)
    ? { pairs: args, rest: '' }
    : keyValues(textOf(args), COMMAND_MODULES.has(module) ? COMMAND_OPTIONS : undefined);
  const defaults = listOf(keywords['module_defaults'])
    .map(mappingOf)
    .flatMap(Object.entries)
    .findLast(([name]) => shortName(name) === module)?.[1];
  const raw = render(rest, environment);
  const named = [defaults, fields['args'], pairs].map((layer) => mappingOf(render(layer, environment)));
  const entries = [...named, isMapping(raw) ? raw : { _raw: raw || OMIT }].flatMap(Object.entries).filter(([, value]) => value !== OMIT);
  return Object.fromEntries(entries.map(([name, value]) => [name === '_raw_params' ? '_raw' : name, value]));
}

/** The scope inside a play, role, block or task with these keywords. */
export const enter = (scope: TaskScope, fields: Mapping): TaskScope => ({
  ...scope,
  keywords: {
    ...scope.keywords,
    ...Object.fromEntries(Object.entries(fields).filter(([key]) => INHERITED.has(key))),
    ...('module_defaults' in fields && {
      module_defaults: [...listOf(scope.keywords['module_defaults']), ...listOf(fields['module_defaults'])],
    }),
  },
  conditions: [...scope.conditions, ...listOf(fields['when'])],
  tags: [...scope.tags, ...listOf(fields['tags'])],
  environments: [...scope.environments, ...listOf(fields['environment'])],
  variables: [...scope.variables, ...listOf(fields['vars']).filter(isMapping)],
});
