/** Modules that wait. */
import { mayExpireDuringReboot } from '../../../../kubernetes/reboot-duration.js';
import type { LoadBalancer } from '../../../../model/inventory.js';
import { isBalancerMachine } from '../../../../model/machines.js';
import { showUnknown } from '../../../../source/shell.js';
import { installerScriptAt } from '../../commands/installers.js';
import { inParallel, onlyWaits } from '../../groups.js';
import { resolveKnownHost } from '../../hosts.js';
import { isLocalhost } from '../inventory.js';
import { keywordOf } from '../iterations.js';
import { isUnknown, isYes, listOf, type Mapping, textOf } from '../jinja/values.js';
import { report } from '../state.js';
import { nodeOf } from '../variables.js';
import { adviceFor, type Call, gateSteps, NOTHING, type Outcome, waitSteps } from './call.js';
import { commandLine, isRetried, runEquivalent, runShell } from './shell.js';
import { canTimeOut, consequenceOf, timeoutSeconds, withTimeout } from '../../failures.js';
import type { RunbookStep } from '../../runbook.js';
import type { ShellResult } from '../../shell/shell.js';
import { UNKNOWN_LIMIT, withShorterPauses } from '../../shell/time-limits.js';
import { requestOf } from '../../commands/http-requests.js';
import { noteFootprint } from '../minor-tasks.js';
import type { GateName } from '../../../../model/step-document.js';
import { CURL_STATUS, failureCodeOf, isHealthEndpoint } from '../../cluster/health-endpoints.js';

/** The default timeout of wait_for, from its documentation in ansible-core. */
const WAIT_FOR_SECONDS = 300;
/** Likewise for wait_for_connection, and for reboot. */
const CONNECTION_SECONDS = 600;
const REBOOT_SECONDS = 600;

/** Undefined if there is no limit. An unknown one may be over at once. */
function secondsOfLimit({ run, at }: Call, limit: unknown): number | undefined {
  if (!isUnknown(limit)) return Number(textOf(limit)) || undefined;
  report(run, 'info', at, UNKNOWN_LIMIT, adviceFor(limit));
  return 0;
}

/** Whether a gate gives up within some seconds by itself. A retried task checks only once in each attempt. */
function givesUpWithin(call: Call, step: RunbookStep, seconds: number): boolean {
  if (!canTimeOut(step)) return isRetried(call);
  const consequence = consequenceOf(step);
  return consequence?.kind !== 'retry' && (consequence?.seconds ?? timeoutSeconds(step)) <= seconds;
}

/** The keywords `timeout` and `async` end a task after some seconds, and with it the waits inside it (ansible-core's keyword_desc.yml). */
export function withinTaskLimit(call: Call, steps: readonly RunbookStep[]): readonly RunbookStep[] {
  if (!steps.some(onlyWaits)) return steps;
  const limits = ['timeout', 'async'].map((keyword) => secondsOfLimit(call, keywordOf(call, keyword)) ?? Infinity);
  const seconds = Math.min(...limits);
  if (seconds === Infinity) return steps;
  const limited = (step: RunbookStep): RunbookStep =>
    step.document.action === 'gate' && !givesUpWithin(call, step, seconds) ? withTimeout(step, `${seconds}s`) : step;
  // A pause before an action is its delay, which protects nothing.
  return (steps.every(onlyWaits) ? withShorterPauses(steps, seconds) : steps).map(limited);
}

/** A gate on a host that fails after the `timeout` of its module. That of wait_for includes its `delay` (modules/wait_for.py). */
function hostGate(call: Call, gate: GateName, node: string, defaultSeconds: number): RunbookStep[] {
  const { timeout, delay } = call.args();
  const spent = call.task.module === 'wait_for' ? Number(textOf(delay ?? 0)) || 0 : 0;
  const seconds = Math.max(0, (secondsOfLimit(call, timeout) ?? defaultSeconds) - spent);
  return gateSteps(call, gate, node).map((step) => withTimeout(step, `${seconds}s`));
}

/**
 * The reboot module gives up `reboot_timeout` after its `post_reboot_delay`, counted from its command, which is `early` seconds before
 * the host stops (plugins/action/reboot.py). An unknown limit is not checked.
 */
export function limitedReboot(call: Call, node: string, early: number): RunbookStep[] {
  const { at, run, scope } = call;
  const { reboot_timeout: timeout = REBOOT_SECONDS, post_reboot_delay: delay = 0 } = call.args();
  const seconds = Math.max(1, Number(textOf(timeout)) + Number(textOf(delay)) - early);
  const document = { action: 'reboot', nodes: [node] } as const;
  if (!mayExpireDuringReboot(seconds * 1000, run.context.inventory?.rebootDuration)) return [{ at, document }];
  const goesOn = isYes(keywordOf(call, 'ignore_errors')) || call.task.fields['failed_when'] === false;
  if (goesOn) return [{ at, document: { ...document, async: true } }, ...waitSteps(call, seconds)];
  // A block may have a handler.
  const cleansUp = scope.batch.openBlocks > 0;
  return [{ at, document: { ...document, deadlines: [{ after: `${seconds}s` }], ...(cleansUp && { cleansUp }) } }];
}

/** A prompt has no known length, so a delayed action of the previous task stays ahead of it. */
function prompt({ run, at, scope }: Call): void {
  report(run, 'info', at, 'assuming that the operator continues at once', 'describe what the operator waits for in a premortem: comment');
  const { tasks } = scope.batch;
  const latest = tasks.pop();
  // Only the steps that change are copied, because branches are chosen by the identity of their steps.
  const started = (steps: readonly RunbookStep[]): RunbookStep[] => steps.map((step) => (step.delay ? { ...step, delay: 0 } : step));
  if (latest) tasks.push({ ...latest, byHost: new Map([...latest.byHost].map(([host, steps]) => [host, started(steps)])) });
}

export function pause(call: Call): Outcome {
  const { seconds, minutes } = call.args();
  if ((seconds ?? minutes) === undefined) prompt(call);
  return { steps: [...waitSteps(call, minutes, 'm'), ...waitSteps(call, seconds)] };
}

export const waitForConnection = (call: Call): Outcome => ({
  steps: [
    ...waitSteps(call, call.args()['delay']),
    ...(call.node === undefined ? [] : hostGate(call, 'host-up', call.node, CONNECTION_SECONDS)),
  ],
});

export const ping = (call: Call): Outcome =>
  isRetried(call) && call.node !== undefined ? { steps: gateSteps(call, 'host-up', call.node) } : NOTHING;

/** Polls a host until its boot ID differs, or its uptime is small. A new boot ID of a Node object is left to the shell interpreter. */
export function waitForNewBoot(call: Call): Outcome | undefined {
  const { task, node } = call;
  const until = textOf(task.fields['until']);
  if (node === undefined || until === '') return undefined;
  const read = task.module === 'setup' ? until : textOf(task.args);
  const isUptime = /\/proc\/uptime|uptime_seconds/.test(read) && /^[^>]*<[^>]*$/.test(until);
  const isBootId = task.module === 'slurp' && read.includes('random/boot_id') && until.includes('!=');
  if ((!isUptime && !isBootId) || / or /.test(until) || /\bssh\b/.test(read)) return undefined;
  return { steps: gateSteps(call, 'node-rebooted', node) };
}

/** An open port shows that the host is up, but not that the service behind it is ready. */
export function waitFor(call: Call): Outcome {
  const { host = 'localhost', port, path, state = 'started', delay, timeout = WAIT_FOR_SECONDS } = call.args();
  const before = waitSteps(call, delay);
  if ((port ?? path) === undefined) return { steps: [...before, ...waitSteps(call, timeout)] };
  const node = resolveKnownHost(
    call.run.context.inventory,
    isLocalhost(textOf(host)) ? (call.node ?? '') : nodeOf(call.scope.batch, textOf(host)),
  );
  const isSsh = node !== undefined && state !== 'drained' && /^22$|ansible_(?:ssh_)?port/.test(textOf(port));
  if (isSsh)
    return {
      steps: [...before, ...hostGate(call, /stopped|absent/.test(textOf(state)) ? 'host-down' : 'host-up', node, WAIT_FOR_SECONDS)],
    };
  const isOfBalancer = (one: LoadBalancer): boolean => one.hosts?.includes(node!) === true && String(one.port) === textOf(port);
  const { inventory } = call.run.context;
  if (inventory && isBalancerMachine(inventory, node ?? '') && state === 'started' && inventory.loadBalancers.some(isOfBalancer))
    return { steps: [...before, ...hostGate(call, 'lb-ready', node!, WAIT_FOR_SECONDS)] };
  const isRemote = node !== undefined && node !== call.node && port !== undefined && /started|present/.test(textOf(state));
  const reachable = isRemote ? hostGate(call, 'host-up', node, WAIT_FOR_SECONDS) : [];
  return { steps: [...before, ...reachable, ...gateSteps(call, { command: showUnknown(commandLine('wait_for', port ?? path)) })] };
}

/** The status of a request that gets no answer (`fetch_url` in ansible-core's module_utils/urls.py). */
const NO_STATUS = -1;

/** The result of `uri` for that of curl. A task that does not accept 200 expects another answer of a healthy server, such as 401. */
function uriResult(url: string, accepted: readonly number[], { status, stdout }: Omit<ShellResult, 'steps'>): Mapping {
  if (status === undefined) return {};
  const healthy = accepted.includes(200) ? 200 : accepted[0]!;
  const unhealthy = status === CURL_STATUS.silent ? NO_STATUS : failureCodeOf(url);
  const code = status === 0 ? healthy : unhealthy;
  const health = code === NO_STATUS ? '' : String(status === 0);
  return { status: code, failed: !accepted.includes(code), content: stdout, ...(url.endsWith('/health') && { json: { health } }) };
}

export function uri(call: Call): Outcome {
  const { url, body, dest, method = 'GET', status_code: accepted = 200 } = call.args();
  if (dest !== undefined) noteFootprint(call, { writes: [textOf(dest)] });
  const request = requestOf(textOf(method), textOf(url), textOf(body));
  if (request === 'notice') return NOTHING;
  if (request === 'unknown' || !/^(?:GET|HEAD)$/i.test(textOf(method))) return runEquivalent(call, commandLine('curl', '-X', method, url));
  // The address stands for the text of an installer.
  if (installerScriptAt(textOf(url))) return { steps: [], result: { content: url } };
  if (!isRetried(call) && !isHealthEndpoint(textOf(url))) return NOTHING;
  const codes = listOf(accepted).flatMap((code) => textOf(code).split(',').map(Number));
  const { steps } = runShell(call, commandLine('curl', '--fail-with-body', '-sk', url), (attempt) =>
    uriResult(textOf(url), codes, attempt),
  );
  // The module succeeds on a server that is not healthy if it accepts the error.
  const toleratesError = codes.some((code) => code >= 500 || code === NO_STATUS);
  return { steps: steps.filter((step) => !(toleratesError && canTimeOut(step))) };
}

/**
 * Polling for a background task awaits it, on all hosts at once. After other steps, the plan is simulated with more overlap than it has.
 */
export function asyncStatus(call: Call): Outcome {
  const { run, at, scope, target } = call;
  const { tasks } = scope.batch;
  const { jobs } = run.host(target.host);
  const latest = tasks.at(-1);
  if (jobs && latest?.at === jobs.at && isRetried(call)) {
    const byHost = new Map(latest.byHost).set(target.host, inParallel(jobs.branches, jobs.at));
    tasks.splice(-1, 1, { ...latest, byHost, width: byHost.size });
    return NOTHING;
  }
  report(
    run,
    'info',
    at,
    'async_status is not simulated: the play is assumed to continue at once',
    'describe what it waits for in a premortem: comment',
  );
  return NOTHING;
}
