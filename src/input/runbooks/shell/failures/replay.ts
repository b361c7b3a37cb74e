/** Finds what follows the failure of a command by interpreting its script again, with the first execution of that command failing. */
import { lazy } from '../../../../model/memoize.js';
import { endsPlan } from '../../../../model/plan.js';
import { unlessRefused } from '../../context.js';
import { mapLeaves } from '../../failures.js';
import { leavesOf, namedNodes } from '../../groups.js';
import { recoveryNotes } from '../../recovery/record.js';
import { restoresService } from '../../rollbacks.js';
import type { Consequence, RunbookProblem, RunbookStep } from '../../runbook.js';
import { runExitTrap, runScript } from '../processes.js';
import type { State } from '../state.js';
import { type Checkpoint, checkpointBefore, checkpointsOf, resumedState } from './checkpoints.js';
import { acts, type Aftermath, compare, isDrain, isHandler, needsDrain, nodesOfEvent, signatureOf } from './comparison.js';
import { type Event, eventsFrom, type Fault, ReplayEnd } from './history.js';
import { stepsUpTo } from './recoveries.js';

/** How many commands a replay follows after the last one on the node that has failed, and how many a retry may repeat. */
const LOOKAHEAD = 24;
const UNKNOWN: Consequence = { kind: 'unknown' };

const LIMIT_REACHED = {
  severity: 'info',
  message:
    'the script is too long to follow the failure of each step: from here on, deadlines of loops are not checked, and the script is assumed to go on after a failure that it handles itself',
  advice: 'lint the parts of the script separately, or write the repeated part as a loop',
} as const;

function faultAt(event: Event, events: readonly Event[]): Fault {
  const { position, iteration } = event;
  const own = new Set(nodesOfEvent(event));
  const lastOnNode = events.findLastIndex((other) => nodesOfEvent(other).some((node) => own.has(node)));
  const recent = new Set(events.slice(Math.max(0, position - LOOKAHEAD), position + 1).map(signatureOf));
  return {
    event,
    horizon: Math.max(position, lastOnNode) + LOOKAHEAD,
    belongsToRetry: (other) => recent.has(signatureOf(other)) || (!acts(other) && other.iteration === iteration),
  };
}

/** Runs the script with a fault, and concludes from the state in which it ends. */
function runWithFault<T>(start: Checkpoint, fault: Fault, conclude: (state: State, end: Aftermath['end'], known?: Consequence) => T): T {
  const state = resumedState(start.state, fault);
  try {
    state.status = runScript(state, state.script, start.statement);
    runExitTrap(state);
    return conclude(state, state.jump?.kind === 'exit' && state.status ? 'exit' : 'last-line');
  } catch (error) {
    if (!(error instanceof ReplayEnd)) throw error;
    return conclude(error.state, 'horizon', error.consequence);
  }
}

/** What follows if a drain fails, and so does every later drain of its nodes. A step without named nodes may be on any. */
function afterAllDrainsFail(start: Checkpoint, event: Event, events: readonly Event[]): Pick<Consequence, 'sparesNodes' | 'fails'> {
  const own = new Set(nodesOfEvent(event));
  const isOwn = ({ document }: RunbookStep): boolean =>
    own.size === 0 || namedNodes(document).length === 0 || namedNodes(document).some((node) => own.has(node));
  const has = ({ steps }: Event, test: (step: RunbookStep) => boolean): boolean =>
    leavesOf(steps).some((step) => test(step) && isOwn(step));
  const fault = { ...faultAt(event, events), spreadsTo: (later: Event) => has(later, isDrain) };
  return runWithFault(start, fault, ({ failure, history, status }, end) => ({
    sparesNodes:
      failure !== undefined && !eventsFrom(history, event.position + 1).some((later) => has(later, needsDrain) && !has(later, isDrain)),
    fails: end !== 'horizon' && Boolean(status),
  }));
}

/** A step without named nodes may be on any. */
function restoresNodeOf(failed: Event, later: Event): boolean {
  const own = nodesOfEvent(failed);
  const isOwn = own.length === 0 || nodesOfEvent(later).length === 0 || nodesOfEvent(later).some((node) => own.includes(node));
  return isOwn && leavesOf(later.steps).some(({ document }) => restoresService(document));
}

/** Adds to `notes` what runs only because the event has failed. */
function replay(start: Checkpoint, event: Event, events: readonly Event[], notes: RunbookProblem[]): Consequence {
  const conclude = ({ failure, history, status }: State, end: Aftermath['end']): Consequence => {
    if (!failure) return UNKNOWN;
    const aftermath = { events: eventsFrom(history, failure.lastAttempt.position + 1), end };
    const { at } = event.steps[0]!;
    const handled = aftermath.events.filter((later) => isHandler(later, events)).flatMap((later) => later.steps);
    // A file that only the replay has read is no part of the runbook.
    const steps = mapLeaves(handled, (step) =>
      step.at.file === at.file || start.state.session.scripts.has(step.at.file) ? step : { ...step, at },
    );
    const recovery = { at, condition: 'if a step fails', steps, problems: [], invocations: [], continues: end !== 'exit' };
    notes.push(...recoveryNotes({ ...recovery, before: () => stepsUpTo(event.previous) }));
    return {
      kind: compare(event, events.slice(event.position + 1), aftermath),
      fails: end !== 'horizon' && Boolean(status),
      isRetried: failure.attempts > 1,
      isInJob: failure.job !== undefined,
      seconds: failure.seconds,
      hasUnknownLength: failure.hasUnknownLength === true,
      cleansUp: aftermath.events.some((later) => restoresNodeOf(event, later)),
    };
  };
  const consequence = runWithFault(start, faultAt(event, events), (state, end, known) => known ?? conclude(state, end));
  const drains = leavesOf(event.steps).filter(isDrain);
  const isOpen = drains.some(({ document }) => consequence.kind === 'unknown' || document.onFailure !== undefined);
  return isOpen && !endsPlan(consequence.kind) ? { ...consequence, ...afterAllDrainsFail(start, event, events) } : consequence;
}

/**
 * Gives every failure site of a finished run its consequence. `start` is a copy of the state before the run.
 * `known` holds the results for scripts that differ only in the node, such as a task on each of its hosts.
 * Returns the notes about the recoveries that the replays have met.
 */
export function resolveFailures(start: State, { history }: State, known = new Map<string, Consequence>()): RunbookProblem[] {
  if (start.session.context.isTrial) return [];
  const notes: RunbookProblem[] = [];
  const events = eventsFrom(history, 0);
  const isOptional = ({ site }: Event): boolean => site?.withoutReplay !== undefined;
  const unfollowed: Event[] = [];
  const checkpoints = lazy(() =>
    checkpointsOf(
      start,
      events.filter(({ site }) => site && !site.consequence),
    ),
  );
  for (const event of events.toSorted((a, b) => Number(isOptional(a)) - Number(isOptional(b)))) {
    const { site } = event;
    if (!site || site.consequence) continue;
    const template = nodesOfEvent(event).reduce((text, node) => text.replaceAll(node, ''), start.script.text);
    const key = [start.at.file, start.at.start, event.position, events.length, template].join();
    site.consequence = known.getOrInsertComputed(key, () => {
      const replayed = unlessRefused(() => replay(checkpointBefore(checkpoints(), event), event, events, notes));
      if (!replayed) unfollowed.push(event);
      return replayed ?? site.withoutReplay ?? UNKNOWN;
    });
  }
  const first = unfollowed[0]?.steps[0];
  return first && events.length > LOOKAHEAD ? [...notes, { ...LIMIT_REACHED, at: first.at }] : notes;
}
