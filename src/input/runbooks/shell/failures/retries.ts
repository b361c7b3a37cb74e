/** Follows a loop that repeats a failing command or check until the loop gives up. */
import { type Loop, runBody } from '../loop-forms.js';
import { reachableTexts } from '../reachable-text.js';
import { unknownInputs } from '../unknowns.js';
import { type Executable, fork, scoped, type State, textOf } from '../state.js';
import { noteFailure } from './attempts.js';
import { ReplayEnd } from './history.js';
import { isMonotonic, progressSince, skipIterations } from './counters.js';
import { UNKNOWN_LIMIT_SECONDS } from '../../failures.js';

/** The most attempts that a replay makes one by one. */
const MAX_ATTEMPTS = 400;
const COMPARES = /\blet |\s-(?:[lg][te]|eq|ne)\s|\(\([^)]*[<>=]|\(\( *(?:--\w+|\w+--)/;
const LIMIT = /\s-[lg][te] +"?\$\{?(\w+)|\(\([^)]*[<>]=? *\$?\{?([A-Za-z_]\w*)/g;
const READS_CLOCK = /SECONDS\b|%s/;

const changedVariables = ({ variables }: State, before: State['variables']): number =>
  [...variables].filter(([name, value]) => before.get(name) !== value).length;

const reachableText = (state: State, node: Executable): string => reachableTexts(state, textOf(state, node)).join('\n');

/** Whether the shell may get past a loop whose check never succeeds. */
function mayBeLeft(state: State, { node }: Loop): boolean {
  if (node.type !== 'While' || /\b(?:break|return|continue \d)\b/.test(textOf(state, node))) return true;
  const clause = reachableText(state, node.clause);
  const assigned = reachableText(state, node.body).match(/\w+(?=[+-]?=|\+\+|--)/g) ?? [];
  return COMPARES.test(clause) || READS_CLOCK.test(clause) || assigned.some((name) => new RegExp(`\\$\\{?${name}\\b`).test(clause));
}

/** Whether a loop may have a counter or a deadline. */
export function mayGiveUp(state: State, loop: Loop): boolean {
  const text = reachableText(state, loop.node);
  return COMPARES.test(text) || /\bexit\b/.test(text) || mayBeLeft(state, loop);
}

/** The variables that would say after how many attempts the shell gets past a loop. */
export function unknownLimits(state: State, loop: Loop): string[] {
  const limits = [...reachableText(state, loop.node).matchAll(LIMIT)].map(([, inTest, inArithmetic]) => `$${inTest ?? inArithmetic}`);
  return limits.length > 0 && mayBeLeft(state, loop) ? unknownInputs(state, limits.join(' ')) : [];
}

/** Whether a loop can give up only by making a whole script fail. */
export const givesUpByFailing = (state: State, loop: Loop): boolean =>
  state.session.scripts.size > 0 &&
  state.processDepth === 0 &&
  !mayBeLeft(state, loop) &&
  !/\bexit\b(?! [1-9])/.test(reachableText(state, loop.node));

/** Call it after an iteration in which an attempt has failed. It ends the replay if the loop never ends. */
export function checkRetries(state: State, loop: Loop, index: number, before: State['variables']): void {
  const { timeLimit, at } = state;
  const failure = state.failure!;
  const seconds = state.seconds - failure.since;
  const text = reachableText(state, loop.node);
  const isStuck = loop.node.type === 'While' && changedVariables(state, before) === 0 && !READS_CLOCK.test(text);
  const isEndless = isStuck || (index > 0 && !mayGiveUp(state, loop));
  if (timeLimit && (isEndless || seconds >= timeLimit.seconds)) {
    timeLimit.isReached = true;
    state.seconds = failure.since + timeLimit.seconds;
    state.failure = { ...failure, seconds: timeLimit.seconds };
    state.jump = { kind: 'exit', levels: 1, at };
  } else if (isEndless) throw new ReplayEnd(state, { kind: 'retry' });
  else if (index >= MAX_ATTEMPTS) throw new ReplayEnd(state, { kind: COMPARES.test(text) ? 'unknown' : 'retry', seconds });
}

function pollUntilEnd(state: State, loop: Loop): void {
  let previous = '';
  let skipped: number | undefined;
  loop.enter(state, 0);
  for (let index = 1; !state.jump; index++) {
    const before = fork(state);
    if (runBody(state, loop)) return;
    const { status } = state;
    const enters = loop.enter(state, index + (skipped ?? 0));
    state.status = status;
    if (enters === undefined) state.seconds = state.failure!.since + UNKNOWN_LIMIT_SECONDS;
    if (enters === undefined) state.failure = { ...state.failure!, hasUnknownLength: true };
    if (!enters) return;
    const progress = progressSince(state, before);
    const isSteady = JSON.stringify(progress) === previous;
    previous = JSON.stringify(progress);
    if (isSteady && isMonotonic(loop, reachableText(state, loop.node), progress)) skipped ??= skipIterations(state, loop, index, progress);
    // The limit is unknown or too high to reach, but what follows it is known.
    if (index >= MAX_ATTEMPTS && !state.timeLimit && givesUpByFailing(state, loop))
      throw new ReplayEnd(state, { kind: 'stop', fails: true, hasUnknownLength: true });
    checkRetries(state, loop, index, before.variables);
  }
}

/** Runs a polling loop while the conditions that it waits for do not hold. They do not hold afterwards either. */
export function pollInVain(state: State, loop: Loop, unmet: NonNullable<State['fails']>): void {
  noteFailure(state, 0);
  scoped(state, { fails: unmet }, () => pollUntilEnd(state, loop));
  const failure = state.failure!;
  state.failure = { ...failure, unmet, seconds: state.seconds - failure.since };
}
