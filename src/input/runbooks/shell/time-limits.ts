/** What `timeout` does to the waits of the command that it runs. */
import type { Syntax } from '../../../source/shell.js';
import { scoped, type State, type Status, textOf } from './state.js';
import { secondsOf } from './waiting.js';

/** The status of `timeout` when the time is up (timeout(1)). */
const TIMED_OUT = 124;

/** `limit` is the operand of `timeout`. Zero means none. */
export function withTimeLimit(state: State, limit: string, run: () => Status): Status {
  const seconds = secondsOf(limit);
  if (!(seconds > 0)) return run();
  const timeLimit = { seconds, isReached: false };
  const status = scoped(state, { timeLimit }, run);
  return timeLimit.isReached ? TIMED_OUT : status;
}

/** A Node object outlives a reboot, so a loop that runs while it exists ends only at its time limit. False for any other loop. */
export function lastsUntilTimeLimit(state: State, node: Syntax.While, start: number): boolean {
  const { timeLimit } = state;
  if (!timeLimit || node.kind !== 'while' || !/^\S+ get (?:no|nodes?)[ /][^|`(]*$/.test(textOf(state, node.clause))) return false;
  timeLimit.isReached = true;
  state.steps.splice(start, Infinity, { at: state.at, document: { action: 'wait', duration: `${Math.floor(timeLimit.seconds)}s` } });
  return true;
}
