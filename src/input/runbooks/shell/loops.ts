/** Unrolls loops. */
import { LIMITS } from '../context.js';
import { inBatches, leavesOf, onlyWaits } from '../groups.js';
import { RunbookError } from '../runbook.js';
import { reportConsumedInput } from './early-ends.js';
import { forgetAssignments } from './joins.js';
import { type Loop, type LoopNode, loopOf, runBody } from './loop-forms.js';
import { forgetOutcome, opaqueGate } from './polling.js';
import { runAsGate } from './polling-loops.js';
import { fork, hasFailedSince, report, scoped, type State, type Status, textOf } from './state.js';
import { isDisruptive } from './steps.js';
import { askFor, unknownInputs } from './unknowns.js';
import { lastsUntilTimeLimit } from './time-limits.js';
import { watchesJob } from './waiting.js';
import { inputOf } from './streams.js';
import { checkRetries } from './failures/retries.js';
import { reportStaleLoop } from './stale-loops.js';

/** `failure` is that of the state before the loop. */
function leave(state: State, failure: State['failure']): Status {
  const { jump } = state;
  if (jump?.kind === 'exit') state.jump = { ...jump, endsLoop: true };
  if (jump?.kind === 'return' || jump?.kind === 'exit') return state.status;
  state.jump = jump && jump.levels > 1 ? { ...jump, levels: jump.levels - 1 } : undefined;
  return !jump && hasFailedSince(state, failure) ? state.status : 0;
}

const stepsBetween = ({ steps }: State, from: number | undefined, to?: number): string => JSON.stringify(steps.slice(from, to));

/** Whether the last two iterations did the same, so that only a change in the cluster could end the loop. */
function repeats(state: State, starts: readonly number[], before: State['variables']): boolean {
  const isUnchanged = [...state.variables].every(([name, value]) => before.get(name) === value);
  return isUnchanged && starts.length > 1 && stepsBetween(state, starts.at(-2), starts.at(-1)) === stepsBetween(state, starts.at(-1));
}

/** Whether the last iteration has disrupted the same as the one before it. */
function triesAgain({ steps }: State, starts: readonly number[]): boolean {
  const [previous, last] = [steps.slice(starts.at(-2), starts.at(-1)), steps.slice(starts.at(-1))].map((part) =>
    leavesOf(part).filter(isDisruptive),
  );
  return starts.length > 1 && last!.length > 0 && JSON.stringify(previous) === JSON.stringify(last);
}

function reportOpenEnd(state: State, { node, at }: Loop, start: number): void {
  const text = textOf(state, node);
  if (!leavesOf(state.steps.slice(start)).every(onlyWaits)) {
    // `--var` would give a variable that the loop sets the same value in every iteration.
    const head = text.split('\n', 1)[0]!.replace(/(\(\(.*?[<>]=? *)(?=[a-z_])/i, '$1$$');
    const inputs = unknownInputs(state, head).filter((name) => !text.includes(`${name}=`));
    const advice = askFor(inputs, (options) => `${options && `pass ${options}, or `}describe it in a premortem: comment`);
    return report(state, 'warning', 'when this loop ends is known only at run time: its further iterations are not simulated', advice, at);
  }
  state.steps.splice(start, Infinity, opaqueGate(state, text, at));
  forgetOutcome(state, text);
}

const endless = ({ at }: Loop): RunbookError => new RunbookError(at, `this loop does not end within ${LIMITS.iterations} iterations`);

/** Runs a loop, and returns the position in the steps at which each iteration starts. */
function unroll(state: State, loop: Loop): number[] {
  const starts: number[] = [];
  const isOpenEnded = loop.node.type === 'While' && loop.mayPoll;
  const { iteration } = state;
  for (let index = 0; ; index++) {
    if (index > LIMITS.iterations) throw endless(loop);
    const before = isOpenEnded ? fork(state) : state;
    const observed = state.observations.length;
    const { guesses, failure, status } = state;
    if (!loop.mayPoll && !loop.mayRetry) state.iteration = `${iteration}/${index}`;
    const input = inputOf(state);
    starts.push(state.steps.length);
    const enters = loop.enter(state, index);
    // A drain whose success ends the loop is repeated until it succeeds.
    if (enters === false && loop.node.type === 'While')
      for (const step of state.steps.splice(starts.at(-1)!))
        state.steps.push(step.document.action === 'drain' ? { ...step, document: { ...step.document, repeats: true } } : step);
    if (enters === false && !state.jump) state.status = index === 0 ? 0 : status;
    if (enters === false || state.jump) return starts;
    const stdin = inputOf(state);
    if ((enters || index === 0) && runBody(state, loop)) return starts;
    if (enters && hasFailedSince(state, failure) && !state.failure?.isOver) {
      if (isOpenEnded && failure) checkRetries(state, loop, index, before.variables);
      if (state.jump) return starts;
      continue;
    }
    if (stdin !== input) reportConsumedInput(state, stdin, starts.at(-1)!);
    if (loop.mayRetry && state.guesses !== guesses && triesAgain(state, starts)) {
      state.steps.length = starts.pop()!;
      report(
        state,
        'info',
        'the first attempt of this loop is assumed to succeed',
        'otherwise describe it in a premortem: comment',
        loop.at,
      );
      return starts;
    }
    const looks = state.observations.length !== observed || state.guesses !== before.guesses || state.changes !== before.changes;
    const isEndless = isOpenEnded && state.seconds > before.seconds && !/\bSECONDS\b|%s/.test(state.script.text);
    // A branch that is fixed for this reading, such as an answer that is asked for again, is taken in every iteration.
    const isFixed = state.session.chosen.size > 0 && !looks && state.seconds === before.seconds;
    const isStuck =
      isOpenEnded &&
      (looks || isEndless || isFixed) &&
      state.args === before.args &&
      [...state.descriptors.keys()].every((descriptor) => inputOf(state, descriptor) === inputOf(before, descriptor)) &&
      repeats(state, starts, before.variables);
    if (isStuck && isFixed) throw endless(loop);
    if (isStuck) state.steps.length = starts.pop()!;
    // A loop that only counts and waits for something that the script's view of the cluster never shows.
    const isIdle = loop.mayPoll && index === 2 && isSamePoll(state, starts, observed);
    if ((isStuck || isIdle) && enters && loop.node.type === 'While' && lastsUntilTimeLimit(state, loop.node, starts[0]!)) return [];
    if (isStuck || isIdle || enters === undefined) {
      reportOpenEnd(state, loop, starts[0]!);
      return [];
    }
  }
}

function isSamePoll(state: State, starts: readonly number[], observed: number): boolean {
  const latest = state.observations.slice(observed);
  const previous = state.observations.slice(Math.max(0, observed - latest.length), observed);
  const steps = state.steps.slice(starts[0]);
  return latest.length > 0 && steps.length > 0 && steps.every(onlyWaits) && JSON.stringify(latest) === JSON.stringify(previous);
}

export function runLoop(state: State, node: LoopNode): Status {
  const { failure, iteration } = state;
  const loop = loopOf(state, node);
  if (node.type === 'While' && watchesJob(state, node)) return 0;
  reportStaleLoop(state, loop);
  const before = loop.mayRetry || loop.isOverUnknown ? new Map(state.variables) : undefined;
  const { length } = state.steps;
  if (loop.mayPoll && runAsGate(state, loop)) {
    // No replay shows what follows if a loop gives up on something that the simulation cannot observe.
    const isOpaque = state.steps.slice(length).some(({ document }) => typeof document.gate === 'object');
    if (before && isOpaque) forgetAssignments(state, before);
    return leave(state, failure);
  }
  const hadJobs = state.jobs.length > 0;
  const lastJob = state.variables.get('!');
  const starts = scoped(state, { iteration }, () => unroll(state, loop));
  if (before && loop.isOverUnknown) forgetAssignments(state, before);
  if (starts.length > 1) state.session.context.loops.push({ at: loop.at, steps: state.steps.slice(starts[0]) });
  if (starts.length > 1 && !state.listsCommands && !hadJobs && state.jobs.length === 0 && state.variables.get('!') === lastJob) {
    const iterations = starts.map((start, index) => state.steps.slice(start, starts[index + 1]));
    state.steps = [...state.steps.slice(0, starts[0]), ...inBatches(iterations, 1, loop.at)];
  }
  return leave(state, failure);
}
