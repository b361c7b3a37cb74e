/** Runs a loop as a gate, if it only waits. */
import { afterStep } from '../cluster/view.js';
import { isClusterGate, onlyWaits } from '../groups.js';
import type { RunbookStep } from '../runbook.js';
import { negate } from '../text/evaluation.js';
import { withSite, withTimeout } from '../failures.js';
import { keepAnswers } from './addressed-servers.js';
import { isFaulty, siteOf } from './failures/attempts.js';
import { eventsFrom, nextPosition, record } from './failures/history.js';
import { givesUpByFailing, mayGiveUp, pollInVain, unknownLimits } from './failures/retries.js';
import { type Loop, runBody } from './loop-forms.js';
import { analyzePoll, type Iteration, type Poll } from './polling.js';
import { fork, hasFailedSince, report, type State, textOf } from './state.js';
import { askFor } from './unknowns.js';
import { mergeStreams } from './streams.js';

/** A loop that waits for more pods than this is analyzed once, and not again for every node. */
const MANY_OBSERVATIONS = 50;

const isCostly = ({ final }: Poll): boolean => final.observations.length > MANY_OBSERVATIONS;

export function pollOf(state: State, loop: Loop): Poll | undefined {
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
  const limits = poll?.waitsWhile ? unknownLimits(state, loop) : [];
  if (poll?.waitsWhile && (hasUnknownLimit || limits.length > 0)) {
    const advice = askFor(limits, (options) => `set its limit with ${options || '--var NAME=VALUE'}`);
    report(state, 'info', 'when this loop gives up is unknown: it is simulated as waiting', { ...advice, isDoubt: true }, loop.at);
  }
  return poll;
}

/** Records the gates of a loop, and returns all its steps. Undefined if the loop has given up, as it does in a replay. */
function attemptPoll(state: State, loop: Loop, { steps, waitsWhile }: Poll): readonly RunbookStep[] | undefined {
  const gates = steps.filter(({ at, document }) => at === loop.at && document.action === 'gate');
  if (!waitsWhile || !(state.timeLimit || mayGiveUp(state, loop))) {
    record(state, gates);
    return steps;
  }
  const site = siteOf(state, 'loop', () => undefined);
  if (!site.withoutReplay && givesUpByFailing(state, loop)) site.withoutReplay = { kind: 'stop', fails: true };
  const link = (step: RunbookStep): RunbookStep => withSite(withTimeout(step, '0s'), site);
  record(state, gates.map(link), site);
  if (!isFaulty(state)) return steps.map((step) => (gates.includes(step) ? link(step) : step));
  pollInVain(state, loop, waitsWhile);
  return undefined;
}

/** False if the loop does more than wait. */
export function runAsGate(state: State, loop: Loop): boolean {
  const { clusterPolls } = state.session;
  const known = clusterPolls.get(loop.node);
  if (known) {
    known(state);
    return true;
  }
  const { history, failure } = state;
  // This holds the place of the gates, which come before the commands inside the loop.
  record(state, []);
  const position = nextPosition(state);
  const poll = pollOf(state, loop);
  if (!poll) return false;
  Object.assign(state, { history, failure });
  const { variables, shadowed, jump, status, changes, mayHaveReturned, problems, stdout, written } = poll.final;
  const assigned = [...variables].filter(([name, value]) => state.variables.get(name) !== value);
  const locals = [...shadowed.keys()].filter((name) => !state.shadowed.has(name));
  const apply = (target: State): boolean => {
    const steps = attemptPoll(target, loop, poll);
    if (!steps) return false;
    for (const event of eventsFrom(poll.final.history, position)) record(target, event.steps, event.site);
    target.shadowed = new Map([...locals.map((name) => [name, target.variables.get(name)] as const), ...target.shadowed]);
    for (const [name, value] of assigned) target.variables.set(name, value);
    Object.assign(target, { jump, status, mayHaveReturned });
    target.steps.push(...steps);
    target.stdout += stdout;
    return true;
  };
  const isClusterWide = poll.steps.every(({ document }) => document.action === 'gate' && isClusterGate(document.gate));
  if (isCostly(poll) && isClusterWide && loop.at !== state.caller) clusterPolls.set(loop.node, apply);
  if (!apply(state)) return true;
  if (hasFailedSince(poll.final, failure)) state.failure = poll.final.failure;
  state.written = written;
  mergeStreams(state, poll.final);
  state.changes = poll.steps
    .filter(onlyWaits)
    .reduce((all, { document }) => afterStep({ changes: all, inventory: undefined }, document), changes);
  keepAnswers(state, poll.final, poll.steps);
  state.problems.push(...problems.filter(({ severity }) => severity !== 'info'));
  return true;
}
