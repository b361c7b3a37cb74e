/** Runs task lists on a batch of hosts: blocks, includes, roles and handlers. */
import { mayDifferLater, notesForFailedJoin, rescueNotes } from './failures/rescue.js';
import { baseName } from '../../../source/paths.js';
import { hasUnknown, showUnknown } from '../../../source/shell.js';
import { runAction } from './action.js';
import { child, children, type Located, spanOf } from './documents.js';
import { notifiedHandlers } from './handlers.js';
import { reportIncludeKeywords } from './include-keywords.js';
import { type Iteration, iterationsOf, matchesTags } from './iterations.js';
import { isYes, type Mapping, mappingOf, textOf } from './jinja/values.js';
import { ALTERNATIVE } from './lookups.js';
import { declareGroup } from './modules/variables.js';
import { loadRole, type Role } from './roles.js';
import { findFiles } from './search.js';
import { adviceToSet, choicesIn } from './settings.js';
import { noteEarlyEnd, noteTask, noteTaskRun } from './skipped.js';
import { type Batch, report, type TaskScope, type Target } from './state.js';
import { argumentsOf, directiveOf, enter, IMPORTS, INCLUDES, includesTasks, parseTask, type Task, isBlockKeyword } from './task.js';
import { traceTask } from './trace.js';
import { environmentOf, nodeOf } from './variables.js';
import { unlessRefused } from '../context.js';
import { type RunbookContext, RunbookError, type RunbookProblem } from '../runbook.js';
import { beforeTask } from './failures/following.js';
import { followBlock } from './failures/handling.js';
import { followHandler, resumeHandlers } from './failures/notifications.js';
import { scopeOfComment, unappliedComment } from '../comment-scope.js';
import { declaredIn, isSkip } from '../directive.js';
import { reportUnusedComment, workOfTasks } from './declarations.js';

const TASK_LISTS = ['pre_tasks', 'tasks', 'post_tasks', 'handlers', 'block', 'rescue', 'always'];
/** A block that only checks this fails if a reboot is needed, which is no error. */
const REBOOT_CHECK = /needs-restarting|needs-rebooting|needrestart|reboot-required/;

/** Records the tasks of a play or a block, so that those which never run have a reading too. */
export function noteTasksOf(owner: Located, context: RunbookContext): void {
  for (const key of TASK_LISTS)
    for (const node of unlessRefused(() => children(child(owner, key), 'tasks')) ?? []) {
      const task = child(node, 'block').value === undefined ? unlessRefused(() => parseTask(node)) : undefined;
      if (task) context.noteRole(task.at, 'written');
      else noteTasksOf(node, context);
    }
}

export function runTasks(list: Located, scope: TaskScope, targets: readonly Target[]): void {
  for (const node of children(list, 'tasks')) runNode(node, scope, targets);
}

function runNode(node: Located, outer: TaskScope, candidates: readonly Target[]): void {
  const { ended } = outer.batch;
  const targets = candidates.filter(({ host }) => !ended.has(host));
  if (targets.length === 0) return;
  if (child(node, 'block').value !== undefined) return runBlock(node, enter(outer, mappingOf(node.value)), targets);
  runTask(withApplicableComment(parseTask(node), outer, targets), outer, targets);
}

/** The comment of an include is dropped if the included tasks do other work than it says. */
export function withApplicableComment(task: Task, outer: TaskScope, targets: readonly Target[]): Task {
  const { directive, effectComment, at } = task;
  const { context } = outer.batch.run;
  if (!includesTasks(task)) return task;
  reportUnusedComment(effectComment, at, context);
  if (directive === undefined || isSkip(directive)) return task;
  const plain = { ...task, directive: undefined };
  const work = workOfTasks(outer, at, (copy) => {
    runTask(plain, copy, targets);
    return [];
  });
  const nodes = targets.map(({ host }) => nodeOf(outer.batch, host));
  const steps = nodes.flatMap((node) => declaredIn(directive.replaceAll('$NODE', node), at, [node], context.inventory).steps);
  const scope = scopeOfComment({ ...declaredIn(directive, at, nodes, context.inventory), steps }, work);
  if (scope.covers === 'all') return task;
  context.report(unappliedComment(at, scope));
  return plain;
}

function runTask(task: Task, outer: TaskScope, targets: readonly Target[]): void {
  const { run } = outer.batch;
  const scope = enter(outer, task.fields);
  run.context.spend(task.at);
  traceTask(task, scope);
  reportIncludeKeywords(task, run.context);
  run.context.noteRole(task.at, IMPORTS.has(task.module) ? 'call' : 'written');
  if (IMPORTS.has(task.module) && !task.directive)
    return runIncluded(task, argumentsOf(task, scope, environmentOf(scope, targets[0]!, task.at)), scope, targets);
  noteTask(task, scope, targets[0]!, INCLUDES.has(task.module));
  if (task.module === 'group_by') declareGroup(run, task);
  if (run.startAt === task.fields['name']) run.startAt = undefined;
  if (run.startAt !== undefined || !(matchesTags(scope) || task.module === 'include')) return;
  beforeTask(task, scope, targets);
  if (task.directive || !(INCLUDES.has(task.module) || task.module === 'meta')) return runAction(task, scope, targets);
  const iterations = targets.map((target) => [...iterationsOf(task, scope, target)]);
  if (iterations.some(({ length }) => length > 0)) {
    noteTaskRun(run, task);
    run.context.noteRole(task.at, task.module === 'meta' ? 'harmless' : 'call');
  }
  if (task.module === 'meta') runMeta(task, scope.batch, iterations.flat());
  else runInclude(task, task.module === 'include' ? scope : outer, isYes(scope.keywords['run_once']) ? iterations.slice(0, 1) : iterations);
}

function runBlock(node: Located, scope: TaskScope, targets: readonly Target[]): void {
  followBlock(node, scope, targets, {
    block: () => runBlockTasks(node, scope, targets),
    always: () => runTasks(child(node, 'always'), scope, targets),
  });
}

function runBlockTasks(node: Located, scope: TaskScope, targets: readonly Target[]): void {
  const [block, rescue] = [child(node, 'block'), child(node, 'rescue')];
  const stray = Object.keys(mappingOf(node.value)).find((key) => !isBlockKeyword(key));
  if (stray !== undefined) throw new RunbookError(spanOf(child(node, stray), true), `${stray} is not a keyword of a block`);
  reportUnusedComment(directiveOf(node, spanOf(node)), spanOf(block, true), scope.batch.run.context);
  const before = scope.batch.tasks.length;
  if (rescue.value ?? child(node, 'always').value)
    scope.batch.run.context.trace?.({ at: spanOf(node), obstacle: 'the handling of a failure' });
  const readRescue = (): RunbookProblem[] =>
    rescue.value === undefined ? [] : rescueNotes(rescue, scope, (copy) => runTasks(rescue, copy, targets));
  const notes = readRescue();
  runTasks(block, scope, targets);
  notes.push(...notesForFailedJoin(notes, scope.batch, before));
  if (rescue.value !== undefined && mayDifferLater(block, rescue, scope.batch.tasks.slice(before))) notes.push(...readRescue());
  if (rescue.value !== undefined && scope.batch.tasks.length === before && REBOOT_CHECK.test(textOf(block.value)))
    runTasks(
      rescue,
      scope,
      targets.map((target) => ({ ...target, assumptions: [...target.assumptions, 'the check for a reboot fails'] })),
    );
  else for (const note of notes) scope.batch.run.context.report(note);
}

/** Hosts that include the same file with the same loop item run it together. The include's own keywords are not inherited. */
function runInclude(task: Task, outer: TaskScope, iterationsByHost: readonly (readonly Iteration[])[]): void {
  const groups = new Map<string, { args: Mapping; targets: Target[] }>();
  for (const iterations of iterationsByHost)
    for (const { scope, environment, target } of iterations) {
      const args = argumentsOf(task, scope, environment);
      const key = textOf([args['file'], args['_raw'], args['name'], args['tasks_from'], target.loopVariables]);
      if (!groups.has(key)) groups.set(key, { args, targets: [] });
      groups.get(key)!.targets.push(target);
    }
  for (const { args, targets } of groups.values()) {
    const parameters = [...outer.parameters, task.module === 'include' ? args : {}, mappingOf(task.fields['vars'])];
    runIncluded(task, args, enter({ ...outer, parameters }, mappingOf(mappingOf(task.args)['apply'])), targets);
  }
}

function runIncluded({ module, at }: Task, args: Mapping, scope: TaskScope, targets: readonly Target[]): void {
  const { run, publicRoles } = scope.batch;
  if (module.endsWith('_role')) {
    const roles = loadRole(textOf(args['name'] ?? args['role']), scope, at, args);
    if (module === 'import_role' || isYes(args['public'])) for (const { folder } of roles) publicRoles.add(folder);
    return run.context.nested(at, () => runRoles(roles, targets));
  }
  const name = textOf(args['file'] ?? args['_raw']);
  const files = findFiles(name, 'tasks', scope, at);
  if (files.length === 0 && !name.includes(ALTERNATIVE))
    report(
      run,
      'error',
      at,
      `the task file ${name} is not in the repository and is not simulated`,
      'check the path, or set its variables with --var',
    );
  for (const file of files) {
    const assumed = hasUnknown(name)
      ? [`${showUnknown(baseName(name.split(ALTERNATIVE)[0]!)).replaceAll(/[${}]/g, '')} == '${baseName(file)}'`]
      : [];
    const including = targets.map((target) => ({ ...target, assumptions: [...target.assumptions, ...assumed] }));
    run.context.nested(at, () => runTasks(run.documents.read(file)!, scope, including));
  }
}

export function runRoles(roles: readonly Role[], targets: readonly Target[]): void {
  for (const { scope, tasks, identity } of roles) {
    const { completedRoles, run } = scope.batch;
    const pending = targets.filter(({ host }) => identity === undefined || !completedRoles.has(identity + host));
    const before = pending.map(({ host }) => run.host(host).tasksRun);
    for (const list of tasks) runTasks(list, scope, pending);
    // A role whose tasks were all skipped has not run.
    for (const [index, { host }] of pending.entries())
      if (identity && run.host(host).tasksRun !== before[index]) completedRoles.add(identity + host);
  }
}

function runMeta(task: Task, batch: Batch, iterations: readonly Iteration[]): void {
  const operation = textOf(task.args);
  if (operation === 'flush_handlers')
    return batch.run.context.nested(task.at, () =>
      flushHandlers(
        batch,
        iterations.map(({ target }) => target.host),
      ),
    );
  if (!operation.startsWith('end_')) return;
  const leader = batch.hosts.find((host) => !batch.ended.has(host));
  for (const { target, scope } of iterations) {
    if (target.assumptions.length === 0 && target.host === leader) noteEarlyEnd(task, scope, target);
    const choices = choicesIn(target.assumptions, scope, target, task.at);
    if (choices.length > 0)
      report(batch.run, 'warning', task.at, `assuming that the play continues after ${operation}`, adviceToSet(choices));
    else if (target.assumptions.length > 0 || operation === 'end_role')
      report(
        batch.run,
        'info',
        task.at,
        `assuming that the play continues after ${operation}`,
        'set the variables of its condition with --var',
      );
    else if (operation === 'end_host') batch.ended.add(target.host);
    else if (target.host === leader) {
      for (const host of batch.hosts) batch.ended.add(host);
      batch.endsPlay = operation === 'end_play';
    }
  }
}

export function flushHandlers(batch: Batch, hosts: readonly string[]): void {
  resumeHandlers(batch, hosts);
  for (const { node, scope, targets, causes } of notifiedHandlers(batch, hosts))
    followHandler(batch, causes, () => runNode(node, { ...scope, tags: ['always'] }, targets));
}
