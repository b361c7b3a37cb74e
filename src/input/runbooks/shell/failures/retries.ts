/** Follows a loop that repeats a failing command or check until the loop gives up. */
import { type Loop, runBody } from '../loop-forms.js';
import { scoped, type State, textOf } from '../state.js';
import { noteFailure } from './attempts.js';
import { ReplayEnd } from './history.js';

const MAX_ATTEMPTS = 1000;
const COMPARES = /\s-(?:[lg][te]|eq|ne)\s|\(\([^)]*[<>=]|\(\( *(?:--\w+|\w+--)/;
const READS_CLOCK = /SECONDS\b|%s|\$\(\w+\)/;

const changedVariables = ({ variables }: State, before: State['variables']): number =>
  [...variables].filter(([name, value]) => before.get(name) !== value).length;

/** Whether a loop has a counter or a deadline. */
export const mayGiveUp = (state: State, { node }: Loop): boolean =>
  node.type !== 'While' || COMPARES.test(textOf(state, node)) || /\b(?:break|return|exit)\b/.test(textOf(state, node));

/** Call it after an iteration in which an attempt has failed. It ends the replay if the loop never ends. */
export function checkRetries(state: State, loop: Loop, index: number, before: State['variables']): void {
  const { timeLimit, at } = state;
  const failure = state.failure!;
  const seconds = state.seconds - failure.since;
  const isStuck = loop.node.type === 'While' && changedVariables(state, before) === 0 && !READS_CLOCK.test(textOf(state, loop.node));
  const isEndless = isStuck || (index > 0 && !mayGiveUp(state, loop));
  if (timeLimit && (isEndless || seconds >= timeLimit.seconds)) {
    timeLimit.isReached = true;
    state.seconds = failure.since + timeLimit.seconds;
    state.failure = { ...failure, seconds: timeLimit.seconds };
    state.jump = { kind: 'exit', levels: 1, at };
  } else if (isEndless) throw new ReplayEnd(state, { kind: 'retry' });
  else if (index >= MAX_ATTEMPTS) throw new ReplayEnd(state, { kind: COMPARES.test(textOf(state, loop.node)) ? 'unknown' : 'retry', seconds });
}

function pollUntilEnd(state: State, loop: Loop): void {
  loop.enter(state, 0);
  for (let index = 1; !state.jump; index++) {
    const before = new Map(state.variables);
    const { seconds } = state;
    if (runBody(state, loop)) return;
    // Iterations that change nothing are all the same, except that the last ones may check the counter.
    const skipped = changedVariables(state, before) === 0 ? Math.max(0, (loop.length ?? 0) - index - 2) : 0;
    state.seconds += skipped * (state.seconds - seconds);
    index += skipped;
    const { status } = state;
    const enters = loop.enter(state, index);
    state.status = status;
    if (enters === false) return;
    checkRetries(state, loop, loop.length ? 0 : index, before);
  }
}

/** Runs a polling loop while the conditions that it waits for do not hold. They do not hold afterwards either. */
export function pollInVain(state: State, loop: Loop, unmet: NonNullable<State['fails']>): void {
  noteFailure(state, 0);
  scoped(state, { fails: unmet }, () => pollUntilEnd(state, loop));
  const failure = state.failure!;
  state.failure = { ...failure, unmet, seconds: state.seconds - failure.since };
}
