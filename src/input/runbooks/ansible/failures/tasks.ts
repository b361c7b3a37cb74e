/** What the failure of a step means for its task and its host: `failed_when`, `until`, `ignore_errors` and the limits of the play. */
import { canTimeOut, consequenceOf, mapLeaves, timeoutSeconds, withSite, withTimeout, writesToApi } from '../../failures.js';
import { leavesOf, namedNodes } from '../../groups.js';
import type { Consequence, RunbookStep } from '../../runbook.js';
import { type Iteration, keywordOf } from '../iterations.js';
import { isUnknown, isYes, type Mapping, mappingOf, numberOf, partlyKnown, textOf } from '../jinja/values.js';
import { type Call, holdsFor } from '../modules/call.js';
import { isRetried } from '../modules/shell.js';
import { COMMAND_MODULES } from '../task.js';
import { type Failure, noteStep } from './failure.js';

/** From ansible-core's playbook/task.py. */
const DEFAULTS = { retries: 3, delay: 5 };

/** See `run` in ansible-core's plugins/strategy/linear.py and executor/playbook_executor.py. */
export function whyFatal(iteration: Iteration): Failure['fatalBy'] {
  const { hosts, maxFailPercentage, isLinear, forcesHandlers } = iteration.scope.batch;
  if (hosts.length === 1 || (isLinear && isYes(keywordOf(iteration, 'run_once')))) return 'last-host';
  const exceedsLimit = isYes(keywordOf(iteration, 'any_errors_fatal')) || 100 / hosts.length > maxFailPercentage;
  // Forced handlers are the `always` of each section (`compile` in playbook/play.py), which the limits miss.
  return isLinear && exceedsLimit && !forcesHandlers ? 'limit' : undefined;
}

/** The last result of a wait whose retries run out. Its command may have succeeded, and `failed_when` then need not hold. */
function lastAttempt(call: Call, retried: readonly Mapping[]): Mapping | undefined {
  if (!('failed_when' in call.task.fields)) return undefined;
  const tolerated = retried.filter((result) => holdsFor(call, 'failed_when', result) !== true);
  return tolerated.find((result) => result['failed'] === false) ?? tolerated[0] ?? retried[0];
}

/** The registered result if the module fails, whether the task is repeated until it has no retries left, and whether it then fails. */
function resultAfter(
  call: Call,
  fails: boolean,
  last?: Mapping,
): { result: Mapping; isExhausted: boolean; failsTask: boolean | undefined } {
  const { fields, module } = call.task;
  const command = COMMAND_MODULES.has(module) && { cmd: call.args()['cmd'] ?? call.args()['_raw'] };
  const returned = { ...command, rc: Number(fails), failed: fails, skipped: false, ...last };
  const failed = 'failed_when' in fields ? holdsFor(call, 'failed_when', returned) : fails;
  const isDone = 'until' in fields ? (holdsFor(call, 'until', { ...returned, failed }) ?? !fails) : !failed;
  const isExhausted = isRetried(call) && !isDone;
  // Without retries left, the result is marked as failed, but `failed_when` still decides about the task (executor/task_result.py, is_failed).
  const failsTask = 'failed_when' in fields ? failed : isExhausted || failed;
  return { result: { ...returned, failed: isExhausted || failed }, isExhausted, failsTask };
}

function retriedSeconds(call: Call, attempt: number): number {
  const retries = numberOf(keywordOf(call, 'retries') ?? DEFAULTS.retries);
  const delay = numberOf(keywordOf(call, 'delay') ?? DEFAULTS.delay);
  return attempt + (retries * (delay + attempt) || 0);
}

/** How long a task that fails at once is repeated. Unknown retries count as none. */
export const secondsOfRetries = (call: Call): number => (resultAfter(call, true).isExhausted ? retriedSeconds(call, 0) : 0);

const hasUnknownRetries = (call: Call): boolean => ['retries', 'delay'].some((keyword) => isUnknown(keywordOf(call, keyword)));

/** `inner` is what follows within the command of the task, whose later steps are `rest`. */
function failureOf(call: Call, step: RunbookStep, inner: Consequence, rest: readonly RunbookStep[], last?: Mapping): Failure {
  const { task, scope, run } = call;
  const { result, isExhausted, failsTask } = resultAfter(call, inner.fails ?? false, last);
  const name = textOf(task.fields['register']);
  const ignoresErrors = keywordOf(call, 'ignore_errors');
  const attempt = inner.seconds ?? timeoutSeconds(step);
  const failure: Failure = {
    step,
    task,
    assumptions: call.target.assumptions,
    failsTask: failsTask === true,
    batch: scope.batch,
    position: run.failures.changes,
    retries: {
      isRetried: isExhausted || Boolean(inner.isRetried),
      seconds: isExhausted ? retriedSeconds(call, attempt) : attempt,
      hasUnknownLength: inner.hasUnknownLength === true || (isExhausted && hasUnknownRetries(call)),
    },
    findings: new Set(),
    postponed: new Set(),
    missedTopics: new Set(),
    variables: new Map(name && inner.fails ? [[name, partlyKnown(name, result)]] : []),
    host: failsTask && !isYes(ignoresErrors) ? 'failing' : 'active',
    fatalBy: whyFatal(call),
    isFatalInNewReleases: call.scope.batch.isLinear && isYes(keywordOf(call, 'any_errors_fatal')),
  };
  const mayFail = failsTask === undefined && !isYes(ignoresErrors);
  if (inner.kind === 'unknown' || mayFail || isUnknown(ignoresErrors)) failure.findings.add('unknown');
  if (inner.kind === 'unknown' && !inner.sparesNodes) failure.findings.add('disrupts-node');
  for (const later of rest) {
    const isElsewhere = namedNodes(later.document).join() !== namedNodes(step.document).join();
    noteStep(failure, later, inner.kind === 'continue' || (inner.kind === 'skip-node' && isElsewhere));
  }
  return failure;
}

/** The playbook of `waves --emit` passes the status of a host's command to its next item, which stops in lines that are marked as skipped. */
const checksStatusInNextItem = ({ task, target }: Call): boolean =>
  /\bhost_status=.*\bdo_item /s.test(textOf(mappingOf(task.fields['vars'])['on_controller'])) &&
  textOf(target.loopVariables['item']).startsWith('host retry ');

/** Links the steps of a task that can fail to new failures, which the caller then follows. */
export function withFailures(
  call: Call,
  steps: readonly RunbookStep[],
  failures: Failure[],
  retried: readonly Mapping[] = [],
): RunbookStep[] {
  const leaves = leavesOf(steps);
  const last = lastAttempt(call, retried);
  return mapLeaves(steps, (given) => {
    const inner = consequenceOf(given);
    const isPolled = isRetried(call) && typeof given.document.gate === 'string' && !canTimeOut(given);
    const step = isPolled && given.document.action === 'gate' ? withTimeout(given, '0s') : given;
    const isDeclared = call.task.directive !== undefined && writesToApi(step.document);
    if (inner ? inner.kind === 'retry' : !canTimeOut(step) && !isDeclared) return step;
    if (inner?.fails && checksStatusInNextItem(call)) return withSite(step, { consequence: { ...inner, kind: 'stop' } });
    const failure = failureOf(
      call,
      step,
      inner ?? { kind: 'stop', fails: true },
      leaves.slice(leaves.indexOf(given) + 1),
      inner ? undefined : last,
    );
    failures.push(failure);
    return withSite(step, failure);
  });
}

/** With `poll: 0`, the play does not see a failure. */
export const withUnseenFailures = (steps: readonly RunbookStep[]): RunbookStep[] =>
  mapLeaves(steps, (step) => (consequenceOf(step) ? withSite(step, { consequence: { kind: 'continue' } }) : step));
