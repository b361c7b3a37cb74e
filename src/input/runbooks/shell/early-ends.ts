/** Places where Bash ends a script or a loop earlier than its author meant. The rules follow bash(1). */
import { showUnknown, type Syntax } from '../../../source/shell.js';
import { isRefused, looksDisruptive } from '../commands/steps.js';
import { leavesOf } from '../groups.js';
import { splitLines } from '../text/evaluation.js';
import { type Executable, report, spanOf, spender, type State } from './state.js';
import { isDisruptive } from './steps.js';
import { inputOf, leaveInput } from './streams.js';
import type { FileSpan } from '../runbook.js';

/** Why a script ends, as a clause, and how to prevent it. */
export interface Cause {
  readonly clause: string;
  readonly advice: string;
  readonly missingVariables?: readonly string[];
}

/** An error if the lines that are left out could hide an outage. */
export function severityOfLoss(state: State, lines: string): 'error' | 'warning' {
  spender(state)(lines.length / 20);
  return splitLines(lines).some((line) => looksDisruptive(showUnknown(line))) ? 'error' : 'warning';
}

/** Undefined if a command that fails under `set -e` needs no explanation. */
function causeOfFailure({ options, producer = '' }: State, node: Executable): Cause | undefined {
  if (node.type === 'Command' && isRefused(producer)) return { clause: 'the program refuses this command', advice: 'correct the command' };
  if (node.type === 'ArithmeticCommand' || (node.type === 'Command' && node.name?.value === 'let'))
    return { clause: 'an arithmetic command whose value is 0 fails under set -e', advice: 'assign the value instead, as in n=$((n + 1))' };
  if (node.type !== 'Pipeline') return undefined;
  const clause = options.has('pipefail')
    ? 'a command of this pipeline fails under set -e and pipefail'
    : 'this pipeline fails under set -e';
  return { clause, advice: 'add "|| true" if it may fail, as grep does when nothing matches' };
}

/** Reports the end of a shell that is not the script itself: a subshell, a remote command, or a fragment of another runbook. */
export function reportEarlyEnd(state: State): void {
  const { jump, script } = state;
  if (!jump?.cause || state.fails) return;
  const { clause, ...advice } = jump.cause;
  const { at, cause } = jump;
  const message = showUnknown(`the shell exits here because ${clause}, so the rest is not reached`);
  const earlyEnd = { cause, skipped: restOfShell(state, at) };
  state.problems.push({ at, severity: severityOfLoss(state, script.text), message, ...advice, earlyEnd });
}

/** The lines after an exit, up to the end of its subshell or of the script that was called. */
function restOfShell(state: State, exit: FileSpan): FileSpan {
  const shell = state.frame && spanOf(state, state.frame.node);
  if (shell?.file !== exit.file) return { ...exit, end: Infinity };
  return shell.start <= exit.start ? { ...exit, end: shell.end } : exit;
}

/** The exit that `set -e` makes after a node has failed. If a child shell has ended early since the problem `from`, that is the cause. */
export function exitAfter(state: State, node: Executable, from: number): State['jump'] {
  const inner = state.problems.slice(from).at(-1);
  if (inner?.earlyEnd) return { kind: 'exit', levels: 1, at: inner.at, cause: inner.earlyEnd.cause };
  return { kind: 'exit', levels: 1, at: spanOf(state, node), cause: causeOfFailure(state, node) };
}

/** What every login provides. */
const INHERITED = /^(?:PATH|HOME|USER|LANG|TERM|SHELL|\w+_proxy)$/;

/**
 * Under `set -u`, expanding a variable that is not set ends the shell. The environment is unknown, and by convention has only
 * upper-case names. Nor is the end certain after a file that is not available, or if a branch that was not taken sets the variable.
 */
export function expandsUnset(state: State, name: string): void {
  const { session, script } = state;
  if (!state.options.has('nounset') || state.jump || state.fails || !/^\w+$/.test(name) || INHERITED.test(name)) return;
  if (session.maybeSet.has(name) || session.maybeSet.has('*') || session.emptyLoops.length > 0) return;
  const isArgument = /^\d+$/.test(name);
  if (isArgument && !state.caller && session.context.args.length === 0) return;
  const advice = `give it a default, as in \${${name}:-}`;
  if (isArgument || /^[a-z]/.test(name)) {
    const clause = `${isArgument ? `$${name}` : name} is not set under set -u`;
    const cause = isArgument
      ? { clause, advice }
      : { clause, advice: `${advice}, or pass --var ${name}=VALUE`, missingVariables: [`${name}=VALUE`] };
    state.jump = { kind: 'exit', levels: 1, at: state.at, cause };
  } else if (script.assigned.has(name))
    report(state, 'warning', `${name} is not set yet, so set -u ends the script here unless the environment sets it`, advice);
}

/** Records that a program has read all of its standard input. */
export function consumeInput(state: State, program: string): void {
  const input = inputOf(state);
  if (!input) return;
  state.session.consumed.set(state.descriptors.get(0)!, { at: state.at, program, input });
  leaveInput(state, '');
}

/** Call it after an iteration that began at the step `start`, with the `input` that was left for the later ones. */
export function reportConsumedInput(state: State, input: string | undefined, start: number): void {
  const consumed = inputOf(state) === '' ? state.session.consumed.get(state.descriptors.get(0)!) : undefined;
  if (!consumed?.input.trim() || !input?.endsWith(consumed.input) || state.fails) return;
  const items = splitLines(consumed.input).length;
  report(
    state,
    leavesOf(state.steps.slice(start)).some(isDisruptive) ? 'error' : 'warning',
    `${consumed.program} consumes the input of its loop, so the remaining ${items === 1 ? 'line is' : `${items} lines are`} not reached`,
    `${consumed.program === 'ssh' ? 'write ssh -n, or ' : ''}redirect its input from /dev/null`,
    consumed.at,
  );
}

/** Bash only warns, and takes the rest of the file for the text. */
export function reportUnclosed(state: State, { delimiter, body, pos, end }: Syntax.HereDoc): void {
  report(
    state,
    severityOfLoss(state, body.text),
    'this here-document is never closed, so the rest of the script is its text and is not reached',
    `end it with ${delimiter?.value ?? 'its delimiter'} alone on a line, without spaces around it`,
    spanOf(state, { pos, end }),
  );
}
