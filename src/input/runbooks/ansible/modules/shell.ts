/** Runs the command of a task, or the command that is equivalent to its module, in the shell interpreter. */
import { statableEffects } from '../../stated-effects.js';
import { afterSteps } from '../../recovery/record.js';
import { stepsSoFar } from '../failures/rescue.js';
import type { Connection } from '../../commands/connections.js';
import { clusterGateSettleTime } from '../../../../kubernetes/addons/recovery.js';
import { isEarlyPoll } from '../../../../model/gate-command.js';
import { registered } from '../../../../model/registry.js';
import { jsonOrUndefined } from '../../../../model/values.js';
import { lazyRegex } from '../../../../model/regex.js';
import { distributionNames } from '../../../../kubernetes/platforms/names.js';
import { baseName } from '../../../../source/paths.js';
import { hasTag } from '../../../../model/effects.js';
import { hasUnknown, parseShell, replaceUnknown, showUnknown, simpleCommands } from '../../../../source/shell.js';
import { parseCommand } from '../../commands/parse.js';
import { traitsOf } from '../../commands/programs.js';
import { footprintOf, isKnownCommand, isReadOnlyCommand, looksDisruptive, risksOfCommand } from '../../commands/steps.js';
import { gatesOf, leavesOf, namedNodes, onlyWaits } from '../../groups.js';
import { resolveKnownHost } from '../../hosts.js';
import type { RunbookStep } from '../../runbook.js';
import type { ShellResult } from '../../shell/shell.js';
import { conjunctsOf } from '../claims.js';
import { merge } from '../documents.js';
import { render } from '../jinja/evaluate.js';
import { quote } from '../jinja/filters.js';
import { isMapping, isWhollyUnknown, listOf, type Mapping, mappingOf, textOf } from '../jinja/values.js';
import { report } from '../state.js';
import { adviceFor, type Call, holdsFor, NOTHING, type Outcome, withNamedExpressions } from './call.js';
import { reliableOutput } from './outputs.js';
import { withOwnNode } from './own-node.js';
import { noteMinorTask, recordFootprint, surroundingsOf } from '../minor-tasks.js';
import { destroysData, type WorkRisk } from '../../../../model/footprint.js';

/** Package commands stay in the plan: rules judge them, and they decide which version a restart starts. */
const NODE_PACKAGES =
  /^(?:\S*\/)?(?:apt-get|apt|yum|dnf|zypper)\s.*(?:upgrade|kubelet|kernel|linux-image|containerd|docker-ce|cri-o)|^pacman -Sy*u/;
/** A script whose text is not available may do anything, unless it wraps a client, as calicoctl.sh does. */
const SCRIPT = /^(?:(?:ba)?sh )?\S+(?<!ctl)\.sh(?: |$)/;

export const upgradesPackages = (command: string): boolean =>
  hasTag({ effects: parseCommand(command) }, 'upgrades-packages') ||
  simpleCommands(command).some(({ words }) => NODE_PACKAGES.test(words.join(' ').replace(/^sudo /, '')));
const readsEnvironmentPattern = lazyRegex`\$|${distributionNames}|\.sh\b`;
const CHECKED_BY_RULES = /\bsnapshot save\b|\bcerts renew\b/;

/** It does not matter on which host such a command runs. */
const onlyCallsApi = (text: string): boolean => simpleCommands(text).every(({ words }) => traitsOf(baseName(words[0]!)).callsApi);

export const commandLine = (...words: readonly unknown[]): string => words.flat().map(textOf).map(quote).join(' ');
export const isRetried = ({ task }: Call): boolean => 'until' in task.fields || 'retries' in task.fields;

/** The API omits unset fields, which matters to `is defined`. */
export function withoutNulls(stdout: string): string {
  const object = stdout.includes('"metadata"') && jsonOrUndefined(stdout);
  return object ? JSON.stringify(object, (_, value) => value ?? undefined, 4) : stdout;
}

function outputOf({ stdout, status }: Pick<ShellResult, 'stdout' | 'status'>): Mapping {
  const text = withoutNulls(stdout.trimEnd());
  const lines = text ? text.split('\n') : [];
  return {
    ...(status !== undefined && { rc: status, failed: status !== 0 }),
    stdout: text,
    ...(!lines.some(isWhollyUnknown) && { stdout_lines: lines }),
  };
}

/** Unknown columns of a table, such as AGE, do not decide whether a node is Ready. */
const withoutUnknownColumns = (stdout: string): string =>
  /\s(?:Ready|NotReady|Running|Pending)\b|(?:^|[\s|,;])(?:True|False|Unknown)\b/.test(stdout) ? replaceUnknown(stdout, () => '?') : stdout;

/** A retried command is a gate if it checks something. Otherwise it is assumed to succeed at once. */
const isCheck = (text: string): boolean =>
  !looksDisruptive(text) && (isReadOnlyCommand(text) || /health|ready|livez|status|check|wait|\b(?:get|ping|ssh|nc)\b/i.test(text));

const isOutside = ({ run }: Call, step: RunbookStep): boolean =>
  !onlyWaits(step) && namedNodes(step.document).some((name) => !resolveKnownHost(run.context.inventory, name));

const isRecoveryGate = (gate: unknown): boolean => clusterGateSettleTime(textOf(mappingOf(gate)['command'] ?? '')) !== undefined;

/** Work on another host than that of the task is not contained by the drain of the latter. */
function risksOfStep(call: Call, { document }: RunbookStep): WorkRisk[] {
  const nodes = namedNodes(document);
  const risks = risksOfCommand(textOf(document.command), { ...surroundingsOf(call), ...(nodes.length > 0 && { hosts: nodes }) });
  return nodes.every((node) => node === call.node) ? risks : risks.map((risk) => ({ ...risk, kind: 'remote' }));
}

function isRelevant(call: Call, step: RunbookStep): boolean {
  const { document } = step;
  const { action, command, affects, gate } = document;
  if (action === 'gate') return !isMapping(gate) || isRecoveryGate(gate) || isEarlyPoll(textOf(gate['command']));
  if (action !== 'run' || typeof command !== 'string' || affects !== undefined) return true;
  const editsObjects = call.task.module.startsWith('k8s') || parseCommand(command).calls.some(({ policy }) => policy);
  if (editsObjects && call.run.context.inventory?.objects?.size) return true;
  const risks = risksOfStep(call, step);
  if (risks.some(({ harm }) => harm) || destroysData(risks)) return true;
  if (parseCommand(command).calls.some(({ fails, strayManifests }) => fails ?? strayManifests)) return true;
  const upgradesNode = upgradesPackages(command) && !isOutside(call, step);
  return looksDisruptive(command) || isKnownCommand(document, true) || upgradesNode || CHECKED_BY_RULES.test(command);
}

/**
 * Roles have hundreds of minor commands and checks, which are reported together with those on hosts outside the cluster.
 * Elsewhere they are short, so as not to pass for a wait.
 */
function asMinorStep(call: Call, step: RunbookStep): RunbookStep[] {
  if ((call.scope.roles.length === 0 || SCRIPT.test(textOf(step.document.command))) && !isOutside(call, step))
    return [onlyWaits(step) ? step : { ...step, document: { duration: '1s', ...step.document } }];
  const command = textOf(step.document.command);
  const risks = onlyWaits(step) ? [] : risksOfStep(call, step);
  const name = baseName(simpleCommands(command).find(({ words }) => words[0] !== 'set')?.words[0] ?? command);
  noteMinorTask(call, name, risks);
  if (statableEffects(step.document, call.run.context.inventory).includes('nothing')) call.run.context.noteRole(call.at, 'unexplained');
  return [];
}

/** The check of an add-on that neither waits nor stops the play protects nothing. */
const isIgnoredCheck = (call: Call, { document }: RunbookStep): boolean =>
  gatesOf(document).some(isRecoveryGate) &&
  !isRetried(call) &&
  (Boolean(call.scope.keywords['ignore_errors']) || call.task.fields['failed_when'] === false);

export function variablesOf({ scope, environment }: Call): Map<string, string> {
  const variables = merge(scope.environments.map((layer) => mappingOf(render(layer, environment))));
  return new Map(Object.entries(variables).map(([name, value]) => [name, textOf(value)]));
}

export const isAboutVersion = (text: string): boolean =>
  /version(?!\w*\.(?:stdout|resources))|(?<![\d.])1\.\d+\.\d/i.test(text) && !/ready|\.rc\b|succe|failed/i.test(text);
const VERSION_FILTER = /\|\s*grep (?:-[qFwE]+ )*['"]?v?1\.\d+[\w.+-]*['"]?(?=\s*(?:\||$))/g;

export const conditionsOf = ({ task }: Call): string[] => listOf(task.fields['until']).map(textOf).flatMap(conjunctsOf);

/** The version that a node reports after an upgrade is not simulated, so it is assumed to be the one that a task waits for. */
const withoutVersionFilters = (command: string): string => command.replaceAll(VERSION_FILTER, '');

/**
 * Decides which attempt of a retried task is the last.
 * Without `until`, a task is retried until it succeeds (ansible-core's executor/task_executor.py).
 */
function isLastAttempt(call: Call, attempt: Mapping): boolean | undefined {
  const { task } = call;
  const result = 'failed_when' in task.fields ? { ...attempt, failed: holdsFor(call, 'failed_when', attempt) } : attempt;
  if (!('until' in task.fields)) return typeof result['failed'] === 'boolean' ? !result['failed'] : undefined;
  const until = conditionsOf(call).filter((condition) => !isAboutVersion(condition));
  return until.length === 0 ? undefined : holdsFor({ ...call, task: { ...task, fields: { ...task.fields, until } } }, 'until', result);
}

/** A relative `chdir` is below the home directory or the playbook, where the task runs anyway. */
function directoryOf({ args }: Call): string | undefined {
  const directory = textOf(args()['chdir'] ?? '');
  return directory.startsWith('/') || hasUnknown(directory.slice(0, 1)) ? directory : undefined;
}

/** The arguments with which the modules of kubernetes.core choose their cluster. */
function connectionOf({ task, args }: Call): Connection | undefined {
  if (!/^(?:k8s|helm)/.test(task.module)) return undefined;
  const { context, kube_context: helmContext, host, kubeconfig, kubeconfig_path: helmFile } = args();
  return { context: textOf(context ?? helmContext ?? host) || undefined, kubeconfig: textOf(kubeconfig ?? helmFile) || undefined };
}

/** A later task that starts a unit changes something only if that unit, or its whole distribution, was stopped. */
function recordStops({ stopped }: Call['run'], { document }: RunbookStep): void {
  const calls = document.action === 'run' ? parseCommand(textOf(document.command)).calls : [];
  for (const name of namedNodes(document)) {
    if (document.action === 'restart') stopped[document.operation === 'stop' ? 'add' : 'delete'](`${name}/${textOf(document.component)}`);
    for (const { effect } of calls) if (effect.kind === 'kill-all') stopped.add(`${name}/${effect.component}`);
  }
}

/** `toResult` gives the module's result for an attempt, which `until` is evaluated on. */
export function runShell(call: Call, written: string, toResult = outputOf): Outcome {
  const polled = isRetried(call) && isCheck(showUnknown(written));
  const named = withNamedExpressions(call, polled ? withoutVersionFilters(written) : written);
  const text = call.withNodes?.(named) ?? withOwnNode(call, named);
  const { run, node, at, task } = call;
  const [problem] = parseShell(text).problems;
  if (problem) {
    report(
      run,
      looksDisruptive(showUnknown(text)) ? 'error' : 'warning',
      at,
      `cannot parse this command: ${problem.message}`,
      adviceFor(text),
    );
    return NOTHING;
  }
  const retried: Mapping[] = [];
  const until = (attempt: Pick<ShellResult, 'stdout' | 'status'>): boolean | undefined => {
    const result = toResult({ ...attempt, stdout: withoutUnknownColumns(attempt.stdout) });
    const isLast = isLastAttempt(call, result);
    if (isLast === false) retried.push(result);
    return isLast;
  };
  const output = run.shell.run({
    text,
    at,
    locate: () => at,
    isolated: true,
    directory: directoryOf(call),
    connection: connectionOf(call),
    statedEffect: call.statedEffect,
    declaration: call.declaration,
    files: run.host(call.host).scripts,
    hosts: node === undefined || (hasUnknown(node) && onlyCallsApi(text)) ? undefined : [node],
    variables: readsEnvironmentPattern().test(text) || run.host(call.host).scripts.size > 0 ? variablesOf(call) : undefined,
    polled,
    condition: textOf(task.fields['until'] ?? ''),
    ...(('until' in task.fields || 'failed_when' in task.fields || task.module === 'uri') && { until }),
  });
  for (const step of leavesOf(output.steps)) recordStops(run, step);
  for (const { record } of registered('platformAnsible')) record?.(call, text);
  const steps = output.steps.flatMap((step) =>
    call.withNodes || isRelevant(call, step)
      ? registered('platformAnsible').reduce((own, part) => part.withDuration?.(own) ?? own, step)
      : asMinorStep(call, step),
  );
  // Notes on a command that left no step would only be noise.
  const notes = run.shellProblems.splice(0).filter((note) => note.severity !== 'info' || note.recovery || steps.length > 0);
  for (const note of notes) run.context.report(afterSteps(note, () => stepsSoFar(call.scope.batch)));
  return {
    steps: steps.filter((step) => !isIgnoredCheck(call, step)),
    result: toResult(reliableOutput(call, text, output, polled)),
    retried,
  };
}

/** Runs the equivalent of a module that acts. Its retries are no gate, and its output is not the module's. */
export const runEquivalent = (call: Call, text: string): Outcome => ({
  steps: runShell({ ...call, task: { ...call.task, fields: {} } }, text).steps,
});

/** Judges a module by its equivalent command, which becomes a step only if it does a known harm. */
export function runMinorTask(call: Call, name: string, command: string): Outcome {
  const risks = risksOfCommand(command, surroundingsOf(call));
  if (risks.some(({ harm }) => harm)) return runEquivalent(call, command);
  noteMinorTask(call, name, risks);
  return NOTHING;
}

/** Records a task whose equivalent command has a risk. */
export function noteCommand(call: Call, command: string): void {
  recordFootprint(call, footprintOf(command));
  noteMinorTask(call, call.task.module, risksOfCommand(command, surroundingsOf(call)));
}
