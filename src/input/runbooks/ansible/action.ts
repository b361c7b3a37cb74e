/** Runs one module on the hosts of a batch, with `run_once`, `delegate_to`, `async`, `register` and `notify`. */

import { registered } from '../../../model/registry.js';
import { isOrdinary } from '../../../source/secrets/values.js';
import { simpleCommands } from '../../../source/shell.js';
import { isKnownCommand } from '../commands/steps.js';
import { detached } from '../delays.js';
import { declaredIn, effectIn, isSkip } from '../directive.js';
import { remainingSteps } from '../stated-effects.js';
import { leavesOf, namedNodes, onlyWaits } from '../groups.js';
import type { RunbookStep } from '../runbook.js';
import { markSecret, markVariable } from '../secrets.js';
import { assume } from './assumptions.js';
import { noteFailingCheck, requireTaskOperands } from './checks.js';
import { cached } from './documents.js';
import { isLocalhost } from './inventory.js';
import { recordTask } from './invocations.js';
import { type Iteration, iterationsOf, keywordOf, loopKeyOf } from './iterations.js';
import { render } from './jinja/evaluate.js';
import { isUnknown, isYes, listOf, mappingOf, Missing, type OpenMapping, partlyKnown, textOf } from './jinja/values.js';
import { type Call, type Outcome, resultOf, SKIPPED, waitSteps } from './modules/call.js';
import { isPassive, isQueryModule, runModule } from './modules/modules.js';
import { identifiesHost } from './modules/own-node.js';
import { mayChangeRepository, noteRepository } from './modules/versions.js';
import { withinTaskLimit } from './modules/waits.js';
import { withoutOtherHosts } from './other-hosts.js';
import { noteTaskRun } from './skipped.js';
import { type HostState, report, type TaskScope, type Target, type Run } from './state.js';
import { argumentsOf, includesTasks, type Task } from './task.js';
import { environmentOf, nodeOf, OMIT } from './variables.js';
import { stopsHost } from '../shell/steps.js';
import type { Failure } from './failures/failure.js';
import { afterIteration, afterTask, stillRuns } from './failures/following.js';
import { withFailures, withUnseenFailures } from './failures/tasks.js';
import { withUnknownTimeouts } from '../failures.js';
import { noteNotification } from './failures/notifications.js';
import { runDeclaredModule } from './declarations.js';
import { withEffectOfRole } from './modules/rows.js';

export function callOf(iteration: Iteration): Call {
  const { task, scope, target, environment } = iteration;
  const { run } = scope.batch;
  const host = textOf(keywordOf(iteration, 'delegate_to')).replace(OMIT, '') || target.host;
  const isLocal = isLocalhost(host) || keywordOf(iteration, 'connection') === 'local';
  const args = cached(() => argumentsOf(task, scope, environment));
  return {
    ...iteration,
    run,
    host,
    at: task.at,
    node: isLocal ? run.context.variables.get('HOSTNAME') : nodeOf(scope.batch, host),
    args: () => args(''),
  };
}

/** In a `premortem:` comment, `$NODE` is the node of the play's host, and `"$name"` is the value of a variable. */
function expandComment(comment: string | undefined, { scope, target, environment }: Call): string | undefined {
  return comment
    ?.replace(/\$NODE\b/g, () => nodeOf(scope.batch, target.host))
    .replace(/"\$(\w+)"/g, (written, name: string) => {
      const value = environment.variable(name);
      return value instanceof Missing ? written : JSON.stringify(listOf(value).map(textOf).join(' '));
    });
}

/** `no_log` does not say which argument is secret. Those of commands that premortem understands are known by their options. */
function hiddenArguments({ task }: Call, { steps }: Outcome): string[] {
  const written = JSON.stringify(task.args ?? '');
  return leavesOf(steps)
    .filter(({ document }) => document.action === 'run' && !isKnownCommand(document, true))
    .flatMap(({ document }) => simpleCommands(textOf(document.command)))
    .flatMap(({ words, environment }) => [...words.slice(1), ...Object.values(environment)])
    .map((word) => word.replace(/^[\w.-]+=(?=[^=])/, ''))
    .filter((word) => !/^-|:\/\//.test(word) && !(isOrdinary(word) && written.includes(word)));
}

/** Marks the credentials of a task: the facts that it sets, and what `no_log` hides. */
function markCredentials(call: Call, outcome: Outcome): void {
  const { context } = call.run;
  const facts = outcome.facts ?? {};
  for (const [name, value] of Object.entries(facts)) markVariable(context, name, value, textOf(mappingOf(call.task.args)[name] ?? ''));
  if (!isYes(keywordOf(call, 'no_log'))) return;
  markSecret(context, hiddenArguments(call, outcome));
  if (call.task.module === 'set_fact') markSecret(context, facts);
}

export function recordNodeState({ stopped, drains }: Run, step: RunbookStep): void {
  const { action } = step.document;
  for (const name of namedNodes(step.document)) {
    if (action === 'shutdown') stopped.add(name);
    if (action === 'drain') drains.set(name, step.at);
    if (action === 'uncordon' || stopsHost(step)) drains.delete(name);
  }
}

function runWithEffect(call: Call): Outcome {
  const comment = expandComment(call.task.effectComment, call);
  const statedEffect = comment === undefined ? undefined : effectIn(comment, call.at);
  if (!statedEffect) return withEffectOfRole(call, runModule);
  const outcome = runModule({ ...call, statedEffect });
  return { ...outcome, steps: [...outcome.steps, ...remainingSteps(statedEffect, call.node === undefined ? undefined : [call.node])] };
}

/** The comment of an include is still there only if it replaces the included tasks. */
function runWithDirective(call: Call, directive: string): Outcome {
  const { task, run, node, at, scope } = call;
  const { steps, isShort } = declaredIn(
    expandComment(directive, call)!,
    at,
    node === undefined ? undefined : [node],
    run.context.inventory,
  );
  const expectsFailure = 'ignore_errors' in scope.keywords || 'failed_when' in task.fields;
  const declared = { steps: expectsFailure ? withUnknownTimeouts(steps) : steps, isShort };
  return isSkip(directive) || includesTasks(task) ? { steps: declared.steps } : runDeclaredModule(call, declared);
}

export const outcomeOf = (call: Call): Outcome =>
  call.task.directive === undefined ? runWithEffect(call) : runWithDirective(call, call.task.directive);

export const isDryRun = (call: Call): boolean => isYes(keywordOf(call, 'check_mode') ?? call.run.options.last('check') !== undefined);

export function isDetached(call: Call): boolean {
  const poll = keywordOf(call, 'poll');
  return (textOf(poll) === '0' || isUnknown(poll)) && textOf(keywordOf(call, 'async') ?? 0) !== '0';
}

/** Adds the possible failures of its steps to `failures`. */
function perform(call: Call, failures: Failure[]): Outcome {
  const { task, run, at } = call;
  noteTaskRun(run, task);
  run.context.noteRole(at, isQueryModule(task.module) ? 'query' : 'harmless');
  noteRepository(call);
  const outcome = outcomeOf(call);
  if (task.directive ?? task.effectComment) run.context.noteRole(at, 'declaration');
  markCredentials(call, outcome);
  if (isDryRun(call)) return { ...outcome, steps: [] };
  const steps = withFailures(call, withinTaskLimit(call, withoutOtherHosts(call, outcome.steps)), failures, outcome.retried);
  for (const step of leavesOf(steps)) recordNodeState(run, step);
  if (!isDetached(call)) return { ...outcome, steps: assume(call, steps) };
  const host = run.host(call.target.host);
  if (host.jobs?.at !== at) host.jobs = { at, branches: [] };
  host.jobs.branches.push(steps.every(onlyWaits) ? assume(call, steps) : steps);
  return { ...outcome, steps: assume(call, withUnseenFailures(detached(steps))) };
}

export function setFact({ facts, revisions }: HostState, name: string, value: unknown): void {
  facts.set(name, value);
  revisions.set(name, (revisions.get(name) ?? 0) + 1);
}

/** `sharing`: the hosts that get the results. `width`: the number of hosts that run the task. */
function runOnHost(
  task: Task,
  scope: TaskScope,
  target: Target,
  sharing: readonly Target[],
  width: number,
): { steps: RunbookStep[]; throttle: number } {
  const { run, notified } = scope.batch;
  const steps: RunbookStep[] = [];
  const results: OpenMapping[] = [];
  const name = textOf(task.fields['register']);
  let throttle = 0;
  for (const iteration of iterationsOf(task, scope, target)) {
    const call = callOf(iteration);
    recordTask(call, width);
    const failures: Failure[] = [];
    const outcome = perform(call, failures);
    afterIteration(call, outcome.steps, failures);
    const result = resultOf(call, outcome);
    const { pause } = mappingOf(task.fields['loop_control']);
    if (results.length > 0 && pause) steps.push(...waitSteps(call, render(pause, call.environment)));
    steps.push(...outcome.steps);
    run.context.spend(task.at, outcome.steps.length * 10);
    results.push(result);
    // Within a loop, the variable has the result of the previous item.
    if (name && loopKeyOf(task)) setFact(run.host(target.host), name, result);
    run.host(target.host).tasksRun++;
    throttle = Number(textOf(keywordOf(call, 'throttle')));
    if (Number.isNaN(throttle) && steps.length > 0)
      report(run, 'info', task.at, 'throttle is unknown and is assumed to be absent', 'set its variables with --var');
    for (const { host } of isYes(keywordOf(call, 'delegate_facts')) ? [call] : sharing)
      for (const [name, value] of Object.entries(outcome.facts ?? {})) setFact(run.host(host), name, value);
    for (const topic of listOf(keywordOf(call, 'notify')).map(textOf)) {
      if (isUnknown(topic))
        report(run, 'warning', task.at, `the handler ${topic} is unknown and is not simulated`, 'set its variables with --var');
      const changed = result.get('changed');
      const hosts = notified.get(topic) ?? new Map<string, boolean>();
      if (changed === false || registered('platformAnsible').some(({ isUnchanged }) => isUnchanged?.(call, topic))) continue;
      noteNotification(scope.batch, target.host, topic, task, (failure) => stillRuns(failure, call));
      notified.set(topic, hosts.set(target.host, changed === true || hosts.get(target.host) === true));
    }
  }
  afterTask(task, scope, target);
  const ofLoop = partlyKnown(name, { results });
  if (name) for (const { host } of sharing) setFact(run.host(host), name, loopKeyOf(task) ? ofLoop : (results[0] ?? SKIPPED));
  const state = run.host(target.host);
  const assigned = task.module === 'set_fact' ? Object.keys(mappingOf(task.args)) : name ? [name] : [];
  if (assigned.length > 0 && sharing.length === 1 && identifiesHost(task, state)) for (const key of assigned) state.identities.add(key);
  return { steps, throttle };
}

export function runAction(task: Task, scope: TaskScope, targets: readonly Target[]): void {
  const { run, tasks } = scope.batch;
  noteFailingCheck(task, scope, targets[0]!);
  requireTaskOperands(task, scope, targets[0]!);
  if (isPassive(task.module)) run.context.noteRole(task.at, isQueryModule(task.module) ? 'query' : 'harmless');
  if (
    isPassive(task.module) &&
    !mayChangeRepository(task) &&
    !(task.directive ?? task.effectComment) &&
    !task.fields['register'] &&
    !task.fields['until'] &&
    !scope.keywords['notify']
  )
    return;
  const runOnce = render(scope.keywords['run_once'], environmentOf(scope, targets[0]!, task.at));
  const isOnce = isYes(runOnce) || task.module === 'pause' || task.module === 'add_host';
  const byHost = new Map<string, readonly RunbookStep[]>();
  let width = run.forks;
  for (const target of isOnce ? targets.slice(0, 1) : targets) {
    const { steps, throttle } = runOnHost(task, scope, target, isOnce ? targets : [target], isOnce ? 1 : targets.length);
    if (steps.length > 0) byHost.set(target.host, steps);
    if (throttle >= 1) width = Math.min(run.forks, Math.floor(throttle));
  }
  if (byHost.size > 0) tasks.push({ byHost, width, at: task.at });
}
