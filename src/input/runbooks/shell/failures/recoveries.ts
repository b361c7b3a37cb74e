/** Finds the recoveries of a script in the branches that it does not take, and in its traps. */
import { memoize } from '../../../../model/memoize.js';
import { createContext, unlessRefused } from '../../context.js';
import { recoveryNotes } from '../../recovery/record.js';
import type { FileSpan, Invocation, RunbookContext, RunbookProblem, RunbookStep } from '../../runbook.js';
import { awaitJobs, runText } from '../processes.js';
import { reachableTexts } from '../reachable-text.js';
import { type State, type Status, stopsAtFailure } from '../state.js';
import { entriesOf } from '../variables.js';
import { callPath, type Event, eventsFrom, nextPosition } from './history.js';
import { scratchState } from './scratch.js';

/** What all recoveries of one reading may cost together. The project's own limit. */
const RECOVERY_OPERATIONS = 100_000;
const READS_STATUS = /\$\{?\?|PIPESTATUS/;
const LEAVES = /\b(?:exit|return)\b/;

const contextForRecoveries = memoize((context: RunbookContext) => createContext({ ...context, invocations: [] }, RECOVERY_OPERATIONS));

export const stepsUpTo = (latest: Event | undefined): RunbookStep[] => eventsFrom(latest, 0).flatMap(({ steps }) => steps);

/** Whether a branch ends its script or its function with a failure. */
export const endsInFailure = ({ jump, status }: State): boolean => (jump?.kind === 'exit' || jump?.kind === 'return') && Boolean(status);

/** Whether the runbook goes on after a branch. A failing `return` ends it only under `set -e`. */
function continuesAfter(state: State, branch: State): boolean {
  const endsShell = branch.jump?.kind === 'exit' || (endsInFailure(branch) && stopsAtFailure(state));
  return !endsShell || !state.endsRunbook || (state.processDepth > 0 && !branch.status);
}

const isOnPlannedPath = ({ fails, isTentative, session }: State): boolean => !fails && !isTentative && !session.fault;

/** Names a condition by its program, because its other words may hold a credential. */
function conditionOf(guard: string): string {
  const program = /^[!{(\s]*(?:\w+=\S* +|sudo +)*([\w./-]+)/.exec(guard)?.[1];
  return program === undefined || program === 'test' ? 'if a check fails' : `if ${program} fails`;
}

/** Records a branch that has been tried and discarded. */
export function noteDiscardedRecovery(state: State, branch: State, at: FileSpan): void {
  if (!isOnPlannedPath(state)) return;
  awaitJobs(branch);
  // With jobs under way, the steps of a branch include those that ran beside them.
  const own = state.jobs.length === 0 ? branch.steps : eventsFrom(branch.history, nextPosition(state)).flatMap(({ steps }) => steps);
  const { invocations } = state.session.context;
  const continues = continuesAfter(state, branch);
  const recovery = { at, condition: conditionOf(state.guard), steps: own, problems: branch.problems, invocations, continues };
  state.problems.push(...recoveryNotes({ ...recovery, before: () => stepsUpTo(state.history) }));
}

interface Attempt {
  readonly at: FileSpan;
  readonly condition: string;
  /** The last command that has succeeded. */
  readonly after: Event | undefined;
  readonly run: (scratch: State) => Status;
  /** Whether it is a recovery only if it ends in a failure. */
  readonly mustFail: boolean;
  readonly text: string;
  /** The shell ends afterwards, whatever the recovery does. */
  readonly isLast?: boolean;
}

function readRecovery(state: State, { at, condition, after, run, mustFail, isLast }: Attempt): RunbookProblem[] {
  const invocations: Invocation[] = [];
  const copy = scratchState(state);
  const session = { ...copy.session, context: { ...contextForRecoveries(state.session.context), invocations } };
  const scratch: State = { ...copy, session, jobs: [], history: undefined, status: 1, isTentative: true, jump: undefined };
  const isRead = unlessRefused(() => {
    scratch.status = session.provenance.inStatement(() => run(scratch));
    awaitJobs(scratch);
    return true;
  });
  if (mustFail && !endsInFailure(scratch)) return [];
  const unread = { at, severity: 'warning', message: 'the steps that follow are too many to be read', advice: 'review them' } as const;
  const problems = isRead ? scratch.problems : [unread];
  const continues = isLast ? !state.endsRunbook : continuesAfter(state, scratch);
  return recoveryNotes({ at, condition, steps: scratch.steps, problems, invocations, continues, before: () => stepsUpTo(after) });
}

/** The values that a text may read, itself or through a function. */
function valuesIn(state: State, text: string): string {
  const words = new Set(reachableTexts(state, text).flatMap((one) => one.match(/\w+/g) ?? []));
  const values = [...words].map((word) => [...entriesOf(state.variables.get(word))].join());
  return JSON.stringify([values, state.args]);
}

/** A recovery is read wherever it can fire, unless it was harmless there with the same values. */
function noteRecovery(state: State, attempt: Attempt): void {
  const { harmlessRecoveries } = state.session;
  const key = [attempt.text, attempt.at.file, attempt.at.start, valuesIn(state, attempt.text), ...callPath(state)].join();
  if (harmlessRecoveries.has(key)) return;
  const notes = readRecovery(state, attempt);
  if (notes.length === 0) harmlessRecoveries.add(key);
  state.problems.push(...notes);
}

/** Whether a condition tests the status of an earlier command, itself or through a variable. */
function testsStatus({ guard, script }: State): boolean {
  const names = [...guard.matchAll(/\$\{?(\w+)/g)].map((match) => match[1]!);
  return READS_STATUS.test(guard) || names.some((name) => script.text.includes(`${name}=$?`));
}

/** A condition with a known result. */
export interface Check {
  /** The branch that it skips. */
  readonly text: string;
  /** The last command before it. */
  readonly earlier: Event | undefined;
  /** The number of observations before it. */
  readonly observed: number;
}

/** Whether a check has reached a host, and has changed nothing there. */
export const connectsToHost = ({ history, observations, changes }: State, { earlier, observed }: Check): boolean =>
  history === earlier &&
  observations.slice(observed).some(({ condition, node = '' }) => condition === 'host-up' && !changes.get(node)?.wasShutDown);

/** Call it for a condition with a known result, while that is the state's `guard`. The result may rest on the success of a step. */
export function noteSkippedBranch(state: State, check: Check & Pick<Attempt, 'run'>): void {
  const { text, run, earlier } = check;
  if (!isOnPlannedPath(state) || /^(?:true|:|)$/.test(text)) return;
  const hasOwnSteps = state.history !== earlier;
  const followsStep = !hasOwnSteps && earlier !== undefined && testsStatus(state);
  const mustFail = !hasOwnSteps && !followsStep && !connectsToHost(state, check);
  if (mustFail && (state.actions === 0 || !reachableTexts(state, text).some((one) => LEAVES.test(one)))) return;
  const after = followsStep ? earlier.previous : earlier;
  noteRecovery(state, { at: state.guardAt!, condition: conditionOf(state.guard), after, run, mustFail, text });
}

function trapAttempt({ at, text }: NonNullable<State['exitTrap']>, status: Status = 1): Pick<Attempt, 'run' | 'text' | 'mustFail'> {
  return { text, mustFail: false, run: (scratch) => runText(Object.assign(scratch, { at, status }), text) };
}

/** Call it after a command that can fail. `earlier` is the last command with steps before it. */
export function noteTraps(state: State, earlier: Event | undefined): void {
  if (!isOnPlannedPath(state)) return;
  const fails = 'if this command fails';
  const traps = [
    { trap: state.suspendsErrexit ? undefined : state.errorTrap, condition: fails, isLast: stopsAtFailure(state) },
    { trap: state.suspendsErrexit ? undefined : state.exitTrap, condition: fails, isLast: true },
    { trap: state.signalTrap, condition: 'if the script is interrupted', isLast: false },
  ];
  for (const { trap, ...rest } of traps) if (trap) noteRecovery(state, { ...trapAttempt(trap), ...rest, at: state.at, after: earlier });
}

/** For a branch that is not simulated, and that exits. */
export function noteExitTrap(state: State, branch: State): void {
  if (!branch.exitTrap || !isOnPlannedPath(state)) return;
  const attempt = {
    ...trapAttempt(branch.exitTrap, branch.status),
    at: branch.jump!.at,
    condition: 'if the script exits here',
    isLast: true,
  };
  const inner: State = { ...branch, problems: state.problems };
  noteRecovery(inner, { ...attempt, after: branch.history });
}
