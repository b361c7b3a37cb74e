/** Reads the `rescue` of a block as a recovery, on a copy of the run. */
import { createContext, unlessRefused } from '../../context.js';
import { isControlPlane } from '../../../../model/inventory.js';
import { isContainedByDrain } from '../../../../model/recovery.js';
import { child, children, type Located, spanOf } from '../documents.js';
import { leavesOf } from '../../groups.js';
import { isYes, mappingOf, textOf } from '../jinja/values.js';
import { parseTask } from '../task.js';
import { beforeLastJoin } from '../../recovery/members.js';
import { afterFailedJoin, recoveryNotes } from '../../recovery/record.js';
import type { RunbookProblem, RunbookStep } from '../../runbook.js';
import { linearSteps } from '../batches.js';
import { reportMinorTasks } from '../minor-tasks.js';
import type { Batch, HostState, Run, TaskScope } from '../state.js';

/** Copies an object and the collections that it holds. */
function copyOf<T extends object>(original: T): T {
  const entries = Object.entries(original).map(([key, value]: [string, unknown]) => {
    if (value instanceof Map) return [key, new Map(value)];
    if (value instanceof Set) return [key, new Set(value)];
    return [key, Array.isArray(value) ? [...value] : value];
  });
  return Object.fromEntries(entries) as T;
}

/** The steps that the playbook has run so far. */
export const stepsSoFar = ({ run, tasks }: Batch): RunbookStep[] => [...run.completed, ...linearSteps(tasks)];

function scratchRun(run: Run, context: Run['context']): Run {
  const hosts = new Map<string, HostState>();
  const shellProblems: RunbookProblem[] = [];
  function host(name: string): HostState {
    if (!hosts.has(name)) hosts.set(name, { ...copyOf(run.host(name)), failures: [], jobs: undefined });
    return hosts.get(name)!;
  }
  return {
    ...copyOf(run),
    context,
    host,
    shellProblems,
    shell: run.openShell(context, shellProblems),
    failures: { all: [], changes: 0 },
    completed: [],
    minorTasks: new Map(),
    skippedTasks: new Map(),
  };
}

/** A copy of a scope in which nothing affects the reading of the playbook. */
export function scratchScope(scope: TaskScope, context: Run['context']): TaskScope {
  const run = scratchRun(scope.batch.run, context);
  const notified = new Map([...scope.batch.notified].map(([topic, hosts]) => [topic, new Map(hosts)]));
  return { ...scope, batch: { ...copyOf(scope.batch), run, notified, tasks: [], assumed: [] } };
}

/** Whether a `rescue` ends the play: its last task fails on every host, and no other batch follows a failure. */
function endsPlay(rescue: Located, { batch, keywords }: TaskScope): boolean {
  const last = children(rescue, 'tasks').at(-1);
  if (!last || child(last, 'block').value !== undefined) return false;
  const { module, args, fields } = parseTask(last);
  if (['when', 'ignore_errors', 'failed_when'].some((keyword) => keyword in fields) || isYes(keywords['ignore_errors'])) return false;
  const isFatal = batch.hosts.length === 1 || isYes(keywords['any_errors_fatal']) || 100 / batch.hosts.length > batch.maxFailPercentage;
  return module === 'meta' ? args === 'end_play' : module === 'fail' && isFatal;
}

function variablesSetIn(block: Located): string[] {
  return children(block, 'tasks').flatMap((node) => {
    if (child(node, 'block').value !== undefined) return variablesSetIn(child(node, 'block'));
    const { module, args, fields } = parseTask(node);
    return module === 'set_fact' ? Object.keys(mappingOf(args)) : [fields['register'] ?? []].flat().map(textOf);
  });
}

/** Whether a `rescue` may do more at the end of its block: it reads what the block sets, or a task follows an uncordon. */
export function mayDifferLater(block: Located, rescue: Located, tasks: Batch['tasks']): boolean {
  const actions = leavesOf(linearSteps(tasks)).map(({ document }) => document.action);
  const words = new Set(textOf(rescue.value).match(/\w+/g));
  return (actions.includes('uncordon') && actions.at(-1) !== 'uncordon') || variablesSetIn(block).some((name) => words.has(name));
}

/** Repeats the notes of a `rescue` for a join in its block, which starts at the task `first` of the batch. */
export function notesForFailedJoin(notes: readonly RunbookProblem[], batch: Batch, first: number): RunbookProblem[] {
  const { inventory } = batch.run.context;
  const hasJoin = notes.length > 0 && beforeLastJoin(linearSteps(batch.tasks.slice(first)), undefined) !== undefined;
  return hasJoin ? afterFailedJoin(notes, beforeLastJoin(stepsSoFar(batch), inventory)) : [];
}

/** Reads the `rescue` for a failure of the next task. `runRescue` runs its tasks in a scope. */
export function rescueNotes(rescue: Located, scope: TaskScope, runRescue: (scope: TaskScope) => void): RunbookProblem[] {
  const at = spanOf(rescue, true);
  const continues = !endsPlay(rescue, scope);
  const { context: outer } = scope.batch.run;
  const recorded = createContext({ ...outer, invocations: [], trace: undefined });
  const copy = scratchScope(scope, { ...recorded, spend: outer.spend, nested: outer.nested });
  const { batch } = copy;
  const { run } = batch;
  const isRead = unlessRefused(() => {
    runRescue(copy);
    return true;
  });
  const onControlPlane = outer.inventory?.nodes.some((node) => isControlPlane(node) && run.drains.has(node.name)) === true;
  for (const [key, { drains, risks }] of run.minorTasks)
    if (!drains.has(undefined) && isContainedByDrain([...risks.values()], { onControlPlane, continues })) run.minorTasks.delete(key);
  reportMinorTasks(run);
  const unread = { at, severity: 'warning', message: 'these tasks cannot be read', advice: 'review them' } as const;
  return recoveryNotes({
    at,
    condition: 'if a task of the block fails',
    steps: linearSteps(batch.tasks),
    problems: isRead ? recorded.problems : [unread],
    invocations: recorded.invocations,
    continues,
    before: () => stepsSoFar(scope.batch),
  });
}
