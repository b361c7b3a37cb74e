/** Runs a loop as a gate, if it only waits. */
import { afterStep } from '../cluster/view.js';
import { isClusterGate, onlyWaits } from '../groups.js';
import type { RunbookStep } from '../runbook.js';
import { negate } from '../text/evaluation.js';
import { ignoresFailure } from './effects.js';
import { type Loop, runBody } from './loop-forms.js';
import { analyzePoll, type Iteration, type Poll } from './polling.js';
import { fork, report, type State, textOf } from './state.js';
import { mergeStreams } from './streams.js';

/** A loop that waits for more pods than this is analyzed once, and not again for every node. */
const MANY_OBSERVATIONS = 50;

/** A loop that holds out this long is simulated as never giving up. */
const HORIZON = { seconds: 900, iterations: 300 };
const MAY_COUNT = /\(\(|\b(?:break|return|let|expr|SECONDS|date)\b|\s-[lg][te]\s/;

const isCostly = ({ final }: Poll): boolean => final.observations.length > MANY_OBSERVATIONS;

/** Whether the lines after a loop, as in `[ $i -lt 30 ] || exit 1`, stop the script if the loop has given up. */
function isCheckedAfterwards(state: State, { node }: Loop): boolean {
  const [following = ''] = state.script.text.slice(node.end, node.end + 400).split(/\b(?:done|while|until|kubectl|ssh)\s|^\}/m);
  return /\b(?:exit [1-9]|die|fail|fatal|abort)\b/.test(following) || (/\breturn [1-9]/.test(following) && !ignoresFailure(state));
}

/** The seconds after which a loop lets the script go on although its condition does not hold. */
function timeoutOf(state: State, loop: Loop, fails: State['fails']): number {
  if ((loop.node.type === 'While' && !MAY_COUNT.test(textOf(state, loop.node))) || isCheckedAfterwards(state, loop)) return Infinity;
  const trial = fork(state, { fails });
  loop.enter(trial, 0);
  const usesClock = /\bSECONDS\b|%s/.test(textOf(state, loop.node));
  for (let index = 1; index <= HORIZON.iterations && trial.seconds - state.seconds < HORIZON.seconds; index++) {
    const before = new Map(trial.variables);
    if (runBody(trial, loop) || loop.enter(trial, index) === false) {
      const stops = trial.jump?.kind === 'exit' || (trial.jump?.kind === 'return' && trial.status !== 0 && !ignoresFailure(state));
      return stops ? Infinity : trial.seconds - state.seconds;
    }
    // Without a counter or a clock, every further iteration is the same.
    if (!usesClock && [...trial.variables].every(([name, value]) => before.get(name) === value)) break;
  }
  return Infinity;
}

function pollOf(state: State, loop: Loop): Poll | undefined {
  const entered = fork(state, { fails: () => false, guesses: 0 });
  const enters = loop.enter(entered, 0);
  // A loop that is skipped because of an old value, such as the status of the previous node, checks nothing.
  const isFresh = [...entered.observations, ...state.observations].some(({ condition }) => condition !== 'jobs');
  if (enters === false && !isFresh) return undefined;
  const clause = loop.node.type === 'While' ? textOf(state, loop.node.clause) : '';
  const hasUnknownLimit =
    enters === undefined &&
    entered.observations.length === 0 &&
    /<|\s-l[te]\s/.test(clause) &&
    /\b(?:break|return)\b/.test(textOf(state, loop.node));
  const endsAtOnce = enters === false && entered.observations.length > 0;
  const iterate: Iteration = (trial, isRepeated) => {
    if (!isRepeated) trial.variables = new Map(entered.variables);
    if (endsAtOnce) return negate(loop.enter(trial, 0));
    return runBody(trial, loop) || (hasUnknownLimit ? false : negate(loop.enter(trial, 1)));
  };
  const poll = analyzePoll(state, iterate, textOf(state, loop.node), loop.at, endsAtOnce ? { ends: true, final: entered } : undefined);
  if (poll?.waitsWhile && hasUnknownLimit)
    report(state, 'info', 'when this loop gives up is unknown: it is simulated as waiting', 'set its limit with --var NAME=VALUE', loop.at);
  if (!poll?.waitsWhile || isCostly(poll)) return poll;
  const { timeouts } = state.session;
  const timeout = (loop.at === state.caller ? undefined : timeouts.get(loop.node)) ?? timeoutOf(state, loop, poll.waitsWhile);
  timeouts.set(loop.node, timeout);
  if (timeout === Infinity) return poll;
  const bound = (step: RunbookStep): RunbookStep =>
    step.at === loop.at ? { ...step, document: { ...step.document, continueAfter: `${Math.ceil(timeout)}s` } } : step;
  return { ...poll, steps: poll.steps.map(bound) };
}

/** False if the loop does more than wait. */
export function runAsGate(state: State, loop: Loop): boolean {
  const { clusterPolls } = state.session;
  const known = clusterPolls.get(loop.node);
  if (known) {
    known(state);
    return true;
  }
  const poll = pollOf(state, loop);
  if (!poll) return false;
  const { variables, shadowed, jump, status, changes, mayHaveReturned, problems, stdout, written } = poll.final;
  const assigned = [...variables].filter(([name, value]) => state.variables.get(name) !== value);
  const locals = [...shadowed.keys()].filter((name) => !state.shadowed.has(name));
  const apply = (target: State): void => {
    target.shadowed = new Map([...locals.map((name) => [name, target.variables.get(name)] as const), ...target.shadowed]);
    for (const [name, value] of assigned) target.variables.set(name, value);
    Object.assign(target, { jump, status, mayHaveReturned });
    target.steps.push(...poll.steps);
    target.stdout += stdout;
  };
  const isClusterWide = poll.steps.every(({ document }) => document['action'] === 'gate' && isClusterGate(document['gate']));
  if (isCostly(poll) && isClusterWide && loop.at !== state.caller) clusterPolls.set(loop.node, apply);
  apply(state);
  state.written = written;
  mergeStreams(state, poll.final);
  state.changes = poll.steps
    .filter(onlyWaits)
    .reduce((all, { document }) => afterStep({ changes: all, inventory: undefined }, document), changes);
  state.problems.push(...problems.filter(({ severity }) => severity !== 'info'));
  return true;
}
