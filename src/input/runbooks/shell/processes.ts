/** Subshells and background jobs. */
import type { Syntax } from '../../../source/shell.js';
import { detached } from '../delays.js';
import { inParallel, onlyWaits } from '../groups.js';
import { reportEarlyEnd, severityOfLoss } from './early-ends.js';
import { embeddedScript } from './script.js';
import {
  fork,
  hasFailedSince,
  inheritedErrorTrap,
  type Job,
  mergeEffects,
  report,
  scoped,
  type Script,
  type State,
  type Status,
  stopsAtFailure,
} from './state.js';
import { mergeStreams } from './streams.js';
import { adopt, continued, inCall, keepingStatus } from './paths/recording.js';

export function runStatements(state: State, statements: readonly Syntax.Statement[]): Status {
  for (const statement of statements) if (!state.jump) state.session.execute(state, statement);
  return statements.length === 0 ? 0 : state.status;
}

/** The status of Bash after a syntax error (bash(1), EXIT STATUS). */
const SYNTAX_ERROR = 2;

/** `first` is the index of the statement at which a replay resumes. */
export function runScript(state: State, script: Script, first = 0): Status {
  const status = state.session.context.nested(state.at, () =>
    scoped(state, { script, at: state.at }, () => runStatements(state, script.statements.slice(first))),
  );
  if (!script.syntaxError || state.jump) return status;
  const { at, message, rest } = script.syntaxError;
  report(state, severityOfLoss(state, rest), `${message}, so the rest of this script is not simulated`, 'correct it', at);
  return SYNTAX_ERROR;
}

export const runText = (state: State, text: string): Status => runScript(state, embeddedScript(state, text));

export function runExitTrap(state: State): void {
  const trap = state.exitTrap;
  state.exitTrap = undefined;
  if (!trap) return;
  const { status } = state;
  state.status = scoped(state, { jump: undefined, at: trap.at, status: state.recording ? status : (status ?? 0) }, () =>
    keepingStatus(state, () => {
      const own = runText(state, trap.text);
      return state.jump?.kind === 'exit' && status !== undefined ? own : status;
    }),
  );
}

/** Runs a child process and returns its final state. The caller places its steps and its output. */
export function spawn(state: State, run: (child: State) => Status, overrides: Partial<State> = {}): State {
  const child = fork(state, {
    jobs: [],
    parentJobs: state.jobs.length > 0 ? state.jobs : state.parentJobs,
    exitTrap: undefined,
    signalTrap: undefined,
    errorTrap: inheritedErrorTrap(state),
    processDepth: state.processDepth + 1,
    endsRunbook: state.endsRunbook && (stopsAtFailure(state) || (state.isTyped && !state.isTested)),
    mayHaveExited: false,
    leavesLoop: false,
    recording: continued(state),
    ...overrides,
  });
  const status = inCall(child, 'exit', () => run(child));
  reportEarlyEnd(child);
  child.status = child.mayHaveExited ? undefined : status;
  runExitTrap(child);
  mergeEffects(state, child);
  adopt(state, child);
  return child;
}

/** Runs a child process in the foreground. Jobs that it leaves behind keep running. */
export function capture(state: State, run: (child: State) => Status, overrides: Partial<State> = {}): State {
  const child = spawn(state, run, overrides);
  mergeStreams(state, child);
  if (child.jobs.length > 0)
    state.jobs = [...state.jobs, ...child.jobs.map((job) => ({ ...job, id: ORPHAN, position: job.position + state.steps.length }))];
  for (const step of child.steps) state.steps.push(step);
  if (!state.fails && !child.steps.every(onlyWaits)) state.observations = child.observations;
  return child;
}

export function inSubshell(state: State, run: (child: State) => Status, overrides: Partial<State> = {}): Status {
  const child = capture(state, run, overrides);
  state.stdout += child.stdout;
  return child.status;
}

/** The id of a job that another process started, which `wait` does not see. */
export const ORPHAN = 0;
/** The ids of a script's own jobs follow this one. */
export const FIRST_JOB = 1000;

export function startJob(state: State, run: (child: State) => Status): 0 {
  const { at, seconds, failure } = state;
  const child = spawn(state, run);
  awaitJobs(child);
  const id = (Number(state.variables.get('!')) || FIRST_JOB) + 1;
  state.variables.set('!', `${id}`);
  state.seconds = seconds;
  if (hasFailedSince(state, failure)) state.failure = { ...state.failure!, job: { id, status: child.status, isRunning: true } };
  const actions = child.steps.filter(({ document }) => document.action !== 'wait');
  const onlyReboots = actions.length === 1 && actions[0]!.document.async === true && actions[0]!.document.action === 'reboot';
  if (onlyReboots && state.hosts) state.steps.push(...detached(child.steps));
  else if (child.steps.length > 0) state.jobs = [...state.jobs, { id, at, position: state.steps.length, steps: child.steps }];
  return 0;
}

/**
 * Joins jobs with the foreground steps that ran beside them. A plan is a tree, so a job is joined only once all later jobs are;
 * until then it overlaps with what follows.
 */
export function awaitJobs(state: State, isAwaited: (job: Job) => boolean = () => true): void {
  state.session.context.spend(state.at, state.jobs.length / 50);
  const jobs = state.jobs.map((job): Job => (isAwaited(job) ? { ...job, awaited: true } : job));
  while (jobs.at(-1)?.awaited) {
    const { position, at } = jobs.at(-1)!;
    const together = jobs.splice(jobs.findLastIndex((job) => !job.awaited || job.position !== position) + 1);
    const foreground = state.steps.splice(position);
    state.steps.push(...inParallel([...together.map(({ steps }) => steps), foreground], at));
  }
  const failed = state.failure?.job;
  const hasFailed = ({ id }: Job): boolean => id === failed?.id;
  if (failed && state.jobs.filter(hasFailed).some(isAwaited)) state.failure = { ...state.failure!, job: { ...failed, isRunning: false } };
  state.jobs = jobs;
}

/** Waiting for any one job is simulated as waiting for a full batch of them. */
export function awaitBatch(state: State): void {
  if (state.jobs.length > 1)
    report(state, 'info', 'a limit on concurrent jobs is simulated as fixed batches', 'items of neighbouring batches may overlap too');
  awaitJobs(state, ({ id }) => id !== ORPHAN);
}
