/** The limits of waits: those of `timeout`, and those that a command has as an option. */
import { DURATION, milliseconds } from '../../../model/duration.js';
import { hasUnknown, type Syntax } from '../../../source/shell.js';
import { parseCommand } from '../commands/parse.js';
import { gateTimeout } from '../commands/steps.js';
import { secondsOf as lengthOf } from '../delays.js';
import { asSingleCheck, withTimeout } from '../failures.js';
import { onlyWaits } from '../groups.js';
import type { RunbookStep } from '../runbook.js';
import type { StepDocument } from '../../../model/step-document.js';
import { withProgressDeadline } from './progress-deadline.js';
import { report, scoped, type State, type Status, textOf } from './state.js';
import { variableAdvice } from './unknowns.js';
import { secondsOf } from './waiting.js';

/** The status of `timeout` when the time is up (timeout(1)). */
const TIMED_OUT = 124;

/** The note on a limit that depends on an unknown value. */
export const UNKNOWN_LIMIT = 'the limit of this wait is unknown: if the runbook goes on after it, it is simulated as no wait';

const noteUnknownLimit = (state: State, limit: string): void => report(state, 'info', UNKNOWN_LIMIT, variableAdvice(state, limit));

/** Shortens the pauses among some steps, so that they last at most this long together. */
export function withShorterPauses(steps: readonly RunbookStep[], seconds: number): RunbookStep[] {
  let left = Math.floor(seconds);
  return steps.flatMap((step) => {
    const wanted = lengthOf(step);
    const granted = Math.min(wanted, left);
    left -= granted;
    if (granted === wanted) return step;
    return granted > 0 ? { ...step, document: { action: 'wait', duration: `${granted}s` } } : [];
  });
}

/** `limit` is the operand of `timeout`. Zero means none. */
export function withTimeLimit(state: State, limit: string, run: () => Status): Status {
  const given = hasUnknown(limit) ? 0 : secondsOf(limit) || Infinity;
  if (given >= (state.timeLimit?.seconds ?? Infinity)) return run();
  const timeLimit = { seconds: given, isReached: false };
  const start = state.steps.length;
  const status = scoped(state, { timeLimit }, run);
  const steps = state.steps.splice(start);
  if (hasUnknown(limit) && steps.some(onlyWaits)) noteUnknownLimit(state, limit);
  state.steps.push(...withShorterPauses(steps, given));
  return timeLimit.isReached ? TIMED_OUT : status;
}

/** The duration after which a command that stands for a gate gives up. */
function timeoutOf(state: State, text: string, document: StepDocument): string | undefined {
  const { timeout, effect, endsWithoutProgress } = parseCommand(text).calls[0] ?? {};
  if (endsWithoutProgress && effect?.kind === 'workloads')
    return withProgressDeadline(timeout && asLimit(state, timeout), effect.query, state.session.context.inventory);
  const waits = document.action === 'gate' || (effect?.kind === 'workloads' && effect.action === 'gate');
  return waits && timeout !== undefined ? asLimit(state, timeout) : gateTimeout(text, document);
}

/** etcdctl asks only once, and so does `kubectl wait` with a limit of zero (`kubectl wait --help`). */
function checksOnce(text: string, document: StepDocument): boolean {
  const { subcommand, timeout = '' } = parseCommand(text).calls[0] ?? {};
  return (subcommand === 'wait' && milliseconds(timeout) === 0) || (document.gate === 'etcd-healthy' && !hasUnknown(text));
}

/** The step of the current command, with the limit of its wait. */
export function withOwnLimit(state: State, text: string, document: StepDocument): RunbookStep {
  const step = { at: state.at, document };
  const timeout = timeoutOf(state, text, document);
  return milliseconds(timeout ?? '') === 0 && checksOnce(text, document) ? asSingleCheck(step) : withTimeout(step, timeout);
}

/** The value of `--timeout` as a duration. Undefined if it is negative, which `kubectl wait --help` gives as a week. */
export function asLimit(state: State, timeout: string): string | undefined {
  if (timeout.startsWith('-')) return undefined;
  if (hasUnknown(timeout)) noteUnknownLimit(state, timeout);
  return DURATION.test(timeout) && timeout !== '0' ? timeout : '0s';
}

/** A Node object outlives a reboot, so a loop that runs while it exists ends only at its time limit. False for any other loop. */
export function lastsUntilTimeLimit(state: State, node: Syntax.While, start: number): boolean {
  const { timeLimit } = state;
  if (!timeLimit || node.kind !== 'while' || !/^\S+ get (?:no|nodes?)[ /][^|`(]*$/.test(textOf(state, node.clause))) return false;
  timeLimit.isReached = true;
  state.steps.splice(start, Infinity, { at: state.at, document: { action: 'wait', duration: `${Math.floor(timeLimit.seconds)}s` } });
  return true;
}
