/** Decides what an expanded command is: a function, a builtin, a wrapper, another script, a query or a program with effects. */
import { registered } from '../../../model/registry.js';
import { lookUp } from '../../../model/values.js';
import { baseName } from '../../../source/paths.js';
import { formatCommand, hasUnknown, type SimpleCommand } from '../../../source/shell.js';
import { readBalancerCommand } from '../commands/balancers/reading.js';
import { statedFootprint } from '../commands/call.js';
import { readOwnScript } from '../commands/own-scripts.js';
import { isRefused } from '../commands/steps.js';
import { isKnownProgram, isTool, programOf, traitsOf, unwrapLocally } from '../commands/programs.js';
import { listInventory } from '../ansible/command.js';
import { runRecipes } from '../recipes/call.js';
import { editOfCall } from '../edits/commands.js';
import { printedManifest } from '../objects/generated.js';
import { FILTERS } from '../text/filters.js';
import { withoutAliases } from './aliases.js';
import { BUILTINS } from './builtins.js';
import { callFunction, callScript, findScript, isShellFile, shellInvocation, source } from './calls.js';
import { rememberCopies } from './copies.js';
import { afterWriting, runProgram } from './effects.js';
import { runsOutput, runUnavailable } from './installers.js';
import { applyUpgradePlans, awaitStaticPods, withSelectedNodes } from './kubectl.js';
import { runMake } from './make.js';
import { answerNextWave } from './next-wave.js';
import { nodeShellFor } from './node-shells.js';
import { runText } from './processes.js';
import { query } from './queries.js';
import { RUNNERS } from './runners.js';
import { folderInRepository, pathIn, readFile, relativeTo, repositoryRoot } from './script.js';
import { print, report, type State, type Status, UNKNOWN_OUTPUT } from './state.js';
import { attemptSteps } from './failures/attempts.js';
import { withTimeLimit } from './time-limits.js';
import { traceCommand } from './trace.js';
import { timerFor } from './timers.js';
import { TOOLS } from './tools.js';
import { givenOutput } from './unknowns.js';
import { scalarOf, withEnvironment } from './variables.js';
import { date, killsOwnJobs } from './waiting.js';
import { inputOf, leaveInput } from './streams.js';
import { changedPaths, onlyReads } from '../../../model/footprint.js';
import { dependsOnDirectory, isRisky, workingDirectory } from './footprints.js';
import { isSystemPath } from '../footprints/node-paths.js';
import { attemptRead } from './addressed-servers.js';
import { attemptCheck } from './health-checks.js';
import { noteCompared, wordsOfRegex } from './environment.js';
import { runByRow } from './rows.js';

/** Whether the status of a filter depends on its input. */
const mayFail = (program: string, args: readonly string[]): boolean =>
  /grep$|^cat$/.test(program) || args.some((arg) => (program.endsWith('q') ? /^-(?:[a-z]*e|-exit)/.test(arg) : /\bexit\b/.test(arg)));

/** After `cd /etc/kubernetes/manifests`, the effect of `mv etcd.yaml /tmp` depends on the folder. */
function withFullPaths(state: State, command: SimpleCommand): SimpleCommand {
  const { hosts } = state;
  const directory = workingDirectory(state);
  if (directory === undefined) return command;
  const located = { ...command, environment: { ...command.environment, PWD: directory } };
  // The login shell of an appliance has folders too.
  const requestsIn = (one: SimpleCommand): string => JSON.stringify(readBalancerCommand(one)?.balancer);
  if (hosts && directory.startsWith('/') && requestsIn(located) !== requestsIn(command)) return located;
  const mayEditComponent =
    /^\/(?:etc|var|usr|opt|boot)(?:\/|$)/.test(state.directory) && /^(?:mv|cp|rm|vim?|nano|sed|tee)$/.test(command.words[0]!);
  if (!mayEditComponent) return dependsOnDirectory(state, command) ? located : command;
  const firstPath = command.words[0] === 'sed' ? command.words.length - 1 : 1;
  const fullPath = (word: string): string => pathIn(directory, word) + (/[./]$/.test(word) ? '/' : '');
  return { ...command, words: command.words.map((word, index) => (index >= firstPath && /^[\w.*]/.test(word) ? fullPath(word) : word)) };
}

/** The command that is equivalent to writing a key to /proc/sysrq-trigger (Linux, Documentation/admin-guide/sysrq.rst). */
function systemRequest(program: string, { words, writes, input }: SimpleCommand): string[] | undefined {
  if (!(program === 'tee' ? words : writes).includes('/proc/sysrq-trigger')) return undefined;
  const key = program === 'tee' ? input : /^(?:echo|printf)$/.test(program) ? words.at(-1) : undefined;
  return lookUp({ b: ['reboot', '-f'], o: ['poweroff', '-f'], s: ['sync'] }, key?.trim() ?? '');
}

/** Whether a text filter or a builtin does more than print, or than keep a log. */
function hasSideEffect(state: State, command: SimpleCommand): boolean {
  const footprint = statedFootprint(command);
  if (onlyReads(footprint)) return false;
  if (editOfCall(programOf(command), command).edit) return true;
  return isRisky(state, footprint) || footprint.changes !== undefined || changedPaths(footprint).some(isSystemPath);
}

function runExternal(state: State, program: string, command: SimpleCommand): Status {
  const [name = '', ...args] = command.words;
  const { context, openShell } = state.session;
  const playbook = program === 'ansible-playbook' ? args.findLast((arg) => /^[^@=-][^=]*\.ya?ml$/.test(arg)) : undefined;
  const directory = playbook === undefined ? state.directory : folderInRepository(state, playbook);
  const located = withFullPaths(state, command);
  if (lookUp(FILTERS, program) && hasSideEffect(state, located)) return runProgram(state, located);
  if (traitsOf(program).isKubectl && isRefused(formatCommand({ ...command, writes: [] }))) return runProgram(state, located);
  if (!attemptRead(state, program, args)) return 1;
  const awaited = awaitStaticPods(state, program, args) ?? answerNextWave(state, program, command);
  if (awaited !== undefined) return awaited;
  if (applyUpgradePlans(state, program, args)) return 0;
  const manifest = traitsOf(program).isKubectl ? printedManifest(args, (path) => readFile(state, path)) : undefined;
  if (manifest !== undefined) return print(state, manifest);
  if (program.endsWith('grep')) noteCompared(state, inputOf(state)?.trim() ?? UNKNOWN_OUTPUT, wordsOfRegex(args.at(-1) ?? ''));
  const observed = state.observations.length;
  const output = (state.session.paths?.query ?? query)(state, program, args);
  if (output ?? (state.hosts && lookUp(FILTERS, program))) context.noteRole(state.at, 'query');
  if (output && !attemptCheck(state, program, args, observed)) return 1;
  if (output || lookUp(FILTERS, program)) {
    print(state, output?.text ?? `${UNKNOWN_OUTPUT}\n`);
    return output ? output.status : mayFail(program, args) ? undefined : 0;
  }
  const script = /[./]/.test(name) ? findScript(state, name, isShellFile) : undefined;
  if (script) return callScript(state, script, args);
  const made = program === 'make' ? runMake(state, command) : undefined;
  if (made !== undefined) return made;
  const recipes = runRecipes(state, program, command);
  if (recipes) return recipes.status;
  const listing =
    program === 'ansible-inventory'
      ? listInventory(
          args.map((word) => relativeTo(directory, word)),
          directory,
          state.at,
          context,
        )
      : undefined;
  if (listing !== undefined) return print(state, listing);
  const forced = command.environment['ANSIBLE_FORCE_HANDLERS'] ?? scalarOf(state, 'ANSIBLE_FORCE_HANDLERS') ?? '';
  const implied = playbook !== undefined && !/^(?:|0|no?|f|false|off)$/i.test(forced) ? ['--force-handlers'] : [];
  const steps = lookUp(TOOLS, program)?.([...command.words.map((word) => relativeTo(directory, word)), ...implied], state.at, context, {
    openShell,
    directory,
  });
  if (!steps) return runProgram(state, withSelectedNodes(state, program, located));
  context.noteRole(state.at, 'call');
  if (!attemptSteps(state, steps)) return 1;
  return print(state, `${UNKNOWN_OUTPUT}\n`);
}

function withGivenOutput(state: State, command: SimpleCommand): SimpleCommand {
  if (state.session.context.variables.size === 0) return command;
  const input = command.words[0] === 'xargs' && inputOf(state);
  if (input) leaveInput(state, givenOutput(state, input)?.replaceAll(' ', '\n') ?? input);
  return { ...command, words: command.words.map((word) => givenOutput(state, word) ?? word) };
}

/** Other ways in which scripts name a known program. The words with the usual name of their program. Undefined if they have it already. */
function withUsualName(state: State, { words }: SimpleCommand): string[] | undefined {
  const [name = '', ...args] = words;
  if (hasUnknown(name) && name.includes('/') && isTool(baseName(name))) return [baseName(name), ...args];
  if (name.endsWith('.exe') && isKnownProgram(programOf({ words }))) return [programOf({ words }), ...args];
  if (name === 'mosh') return ['ssh', ...args];
  // The name of `--kubeconfig` in OpenShift 3.
  const option = name === 'oc' ? words.findIndex((word) => /^--config(?:=|$)/.test(word)) : -1;
  if (option > 0) return words.with(option, words[option]!.replace('--', '--kube'));
  // A prompt that was copied with the command.
  if (name === '$' && state.session.scripts.size > 0) return args;
  const isAlias = /^(?:k|kc|kb|kube)$/.test(name) || /^\uFDD0(?:K|KC|KUBE\w*)\uFDD1$/i.test(name);
  if (!isAlias || !/^(?:get|drain|cordon|uncordon|wait|label|taint|delete|scale|rollout)$/.test(args[0] ?? '')) return undefined;
  report(state, 'info', `${name} is assumed to stand for kubectl`, 'otherwise describe the line in a premortem: comment');
  return ['kubectl', ...args];
}

export function dispatch(state: State, called: SimpleCommand, findsFunctions = true): Status {
  const { paths } = state.session;
  const run = (command: SimpleCommand): Status => runByRow(state, command, (inner) => dispatchByName(inner, command, findsFunctions));
  return paths && !(findsFunctions && state.functions.has(called.words[0]!)) ? paths.call(state, called, run) : run(called);
}

function dispatchByName(state: State, called: SimpleCommand, findsFunctions: boolean): Status {
  const command = withGivenOutput(state, called);
  const [name, ...args] = command.words;
  if (name === undefined) return 0;
  const { context } = state.session;
  context.spend(state.at, 1 + args.length / 50);
  const call = (inner: State, next: SimpleCommand): Status => context.nested(inner.at, () => dispatch(inner, next, false));
  // As in `if $dry_run`.
  if (state.isTested && args.length === 0 && hasUnknown(name) && !/[/.]/.test(name) && !state.hosts) return undefined;
  const defined = findsFunctions ? state.functions.get(name) : undefined;
  if (defined) context.noteRole(state.at, 'call');
  if (defined) return afterWriting(state, command.writes, () => callFunction(state, defined, args));
  const respelled = withUsualName(state, command);
  if (respelled) return call(state, { ...command, words: respelled });
  traceCommand(state, command);
  const program = programOf(command);

  const unwrapped = unwrapLocally(command);
  if (unwrapped) {
    const run = (): Status => withEnvironment(state, unwrapped.environment, () => call(state, unwrapped));
    const status = /^g?timeout$/.test(program) ? withTimeLimit(state, args.at(-unwrapped.words.length - 1) ?? '', run) : run();
    if (program === 'exec' && args.length > 0) state.jump = { kind: 'exit', levels: 1, at: state.at };
    return status;
  }
  if (traitsOf(program).runsCommands && isRisky(state, { writes: command.writes }))
    return afterWriting(state, command.writes, () => call(state, { ...command, writes: [] }));
  const evaluated = runsOutput(state, program, args);
  if (evaluated !== undefined) return evaluated;
  if (program === 'source' || program === '.') return source(state, args);
  if (program === 'eval' && !hasUnknown(args[0]?.[0] ?? '')) return runText(state, args.join(' '));
  if (program === 'eval') state.session.maybeSet.add('*');
  if (readOwnScript(command)) return runProgram(state, command);
  if (traitsOf(program).isShell) return (shellInvocation(state, args) ?? (() => runUnavailable(state, command)))();
  const runner = lookUp(RUNNERS, program) ?? nodeShellFor(state, program, args) ?? timerFor(program, args);
  if (runner) return runner(state, args, (inner, words) => call(inner, { words, environment: {}, writes: [] }));
  const killed = program === 'kill' && killsOwnJobs(state, args);
  if (killed) return killed.status;
  const requested = systemRequest(program, command);
  if (requested) return call(state, { words: requested, environment: {}, writes: [] });
  rememberCopies(state, program, command);
  if (command.writes.length > 0) return runProgram(state, dependsOnDirectory(state, command) ? withFullPaths(state, command) : command);
  if (program === 'git' && args.slice(-2).join(' ') === 'rev-parse --show-toplevel') return print(state, `${repositoryRoot(state)}\n`);
  const builtin = program === 'date' ? date : lookUp(BUILTINS, program);
  const setsHost = (program === 'date' || program === 'hostname') && hasSideEffect(state, command);
  if (builtin && !setsHost) return builtin(state, args);
  const completed = registered('platformShell').reduce((current, complete) => complete(state, current), command);
  return runExternal(state, program, withoutAliases(state, program, completed));
}
