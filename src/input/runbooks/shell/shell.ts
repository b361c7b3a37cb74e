/** Interprets shell fragments for the readers of other formats, and for `action: run`. */
import type { Span } from '../../../source/source.js';
import type { Connection } from '../commands/connections.js';
import { inParallel } from '../groups.js';
import type { Consequence, FileSpan, RunbookContext, RunbookStep } from '../runbook.js';
import type { StatedEffect } from '../stated-effects.js';
import { reportEarlyEnd } from './early-ends.js';
import { execute } from './execute.js';
import { analyzePoll } from './polling.js';
import { awaitJobs, runExitTrap, runScript } from './processes.js';
import { Provenance } from './provenance.js';
import { loadScript } from './script.js';
import { folderOf } from '../../../source/paths.js';
import { type Declaration, fork, type Script, type Session, type State, type Status, succeeded } from './state.js';
import { withPipe } from './streams.js';
import { memoize } from '../../../model/memoize.js';
import { withInterruptedServers } from '../cluster/view.js';
import { withFailureFields } from '../failures.js';
import { keepAnswers } from './addressed-servers.js';
import { resolveFailures } from './failures/replay.js';
import { scratchContext } from './failures/scratch.js';

export interface ShellOptions {
  readonly variables?: ReadonlyMap<string, string>;
  /** A person types the commands, waits for reboots and stops at errors. */
  readonly interactive?: boolean;
  /** False for a script or a task, which goes on after a failed command. The caller then applies `withFailureFields`. */
  readonly isSupervised?: boolean;
  readonly doubted?: Session['doubted'];
  readonly chosen?: Session['chosen'];
}

export interface ShellFragment {
  readonly text: string;
  readonly at: FileSpan;
  /** Maps a span of `text` to the file. By default, text as long as `at` is taken to stand there literally. */
  readonly locate?: ((span: Span) => Span) | undefined;
  /** Where it runs, on all at once. Absent: on the operator's machine. */
  readonly hosts?: readonly string[] | undefined;
  readonly variables?: ReadonlyMap<string, string> | undefined;
  /** The folder in which a task runs it. */
  readonly directory?: string | undefined;
  /** The context and kubeconfig that a module is given. */
  readonly connection?: Connection | undefined;
  /** What a comment says about its unknown commands. */
  readonly statedEffect?: StatedEffect | undefined;
  /** The comment that stands for one of its commands. */
  readonly declaration?: Declaration | undefined;
  /** It is repeated until it succeeds, so its checks are gates. */
  readonly polled?: boolean | undefined;

  /** Whether an attempt of a polled fragment is the last. By default, whether it succeeds. */
  readonly until?: (attempt: Omit<ShellResult, 'steps'>) => boolean | undefined;
  /** The text of that condition. */
  readonly condition?: string;
  /** The files that are known to be on its host, by path. */
  readonly files?: ReadonlyMap<string, string> | undefined;
  /** It runs in a new process, and sees only the changes that earlier fragments made to the cluster. */
  readonly isolated?: boolean;
}

export interface ShellResult {
  readonly steps: readonly RunbookStep[];
  readonly stdout: string;
  readonly status: Status;
}

/** Variables and functions persist from one fragment to the next. */
export interface Shell {
  readonly run: (fragment: ShellFragment) => ShellResult;
  /** Tells later fragments that the API server of a node has gone down by other means, and may not be up yet. */
  readonly interruptServer: (node: string) => void;
}

const scratchContextOf = memoize(scratchContext);

export function initialState(
  context: RunbookContext,
  script: Script,
  { variables, interactive = false, isSupervised = true, doubted = new Set(), chosen = new Map() }: ShellOptions = {},
): State {
  const at = script.locate({ start: 0, end: 0 });
  return {
    session: {
      context,
      interactive,
      isSupervised,
      sites: new Map(),
      harmlessRecoveries: new Set(),
      scratchContext: () => scratchContextOf(context),
      execute,
      openShell,
      scripts: new Map(),
      copied: new Map(),
      visited: new Set(),
      doubted,
      chosen,
      provenance: new Provenance(),
      failedChecks: [],
      lookedUp: new Set(),
      foundUnset: new Set(),
      maybeSet: new Set(),
      consumed: new WeakMap(),
      rebootJobs: new Map(),
      machines: new Map(),
      absentLabels: new Set(),
      kubeconfig: {},
      ownPods: new Set(),
      filtered: new Map(),
      unknownLists: new Set(),
      sampleValues: new Map(),
      emptyLoops: [],
      clusterPolls: new Map(),
    },
    script,
    at,
    caller: undefined,
    callStack: [],
    hosts: undefined,
    directory: folderOf(at.file),
    variables: new Map([['IFS', ' \t\n'], ...(variables ?? [])]),
    shadowed: new Map(),
    associative: new Set(),
    functions: new Map(),
    args: [],
    options: new Set(),
    exitTrap: undefined,
    status: 0,
    isTyped: interactive,
    isTested: false,
    suspendsErrexit: false,
    errorTrap: undefined,
    signalTrap: undefined,
    frame: undefined,
    processDepth: 0,
    endsRunbook: true,
    iteration: '',
    history: undefined,
    failure: undefined,
    isTentative: false,
    jump: undefined,
    actions: 0,
    origins: new Map(),
    logins: [],
    guesses: 0,
    mayHaveReturned: false,
    mayHaveExited: false,
    leavesLoop: false,
    guard: '',
    guardAt: undefined,
    outerGuard: '',
    ...withPipe({ descriptors: new Map() }),
    buffers: new Map(),
    stdout: '',
    producer: undefined,
    commandText: '',
    pipedFrom: '',
    written: new Map(),
    seconds: 0,
    changes: new Map(),
    connections: {},
    observations: [],
    fails: undefined,
    listsCommands: false,
    steps: [],
    jobs: [],
    parentJobs: [],
    jobLimit: 0,
    problems: [],
  };
}

/** Runs the state's script to its end, background jobs included, and reports its problems. */
export function runToEnd(state: State): ShellResult {
  const status = runScript(state, state.script);
  reportEarlyEnd(state);
  runExitTrap(state);
  awaitJobs(state);
  for (const problem of state.problems) state.session.context.report(problem);
  return { steps: state.steps, stdout: state.stdout, status };
}

export function reportDefaults({ session }: State, context: RunbookContext): void {
  for (const assignment of session.provenance.defaults) context.defaults.add(assignment);
}

/** Like `runToEnd`, and finds what follows the failure of each step. */
export function runWithFailures(state: State, known?: Map<string, Consequence>): ShellResult {
  const start = { ...state, variables: new Map(state.variables) };
  const result = runToEnd(state);
  for (const note of resolveFailures(start, state, known)) state.session.context.report(note);
  return state.session.isSupervised ? { ...result, steps: withFailureFields(result.steps) } : result;
}

function scriptOf({ text, at, locate }: ShellFragment): Script {
  const isLiteral = text.length === at.end - at.start;
  const toFile = locate ?? (({ start, end }: Span): Span => (isLiteral ? { start: at.start + start, end: at.start + end } : at));
  return loadScript(text, (span) => ({ ...toFile(span), file: at.file }));
}

function runPolled(state: State, { until = ({ status }) => succeeded(status), condition = '' }: ShellFragment): ShellResult {
  const { script, at } = state;
  let attempted = state;
  const attempt = (trial: State): boolean | undefined => {
    attempted = trial;
    return until({ status: runScript(trial, script), stdout: trial.stdout });
  };
  const poll = analyzePoll(state, attempt, `${script.text}\n${condition}`, at);
  keepAnswers(state, poll?.final ?? attempted, poll?.steps ?? []);
  for (const problem of state.problems) state.session.context.report(problem);
  if (!poll) return runWithFailures(state);
  resolveFailures(state, poll.final);
  return { steps: poll.steps, stdout: poll.final.stdout, status: 0 };
}

export function openShell(context: RunbookContext, options: ShellOptions = {}): Shell {
  let previous: State | undefined;
  const consequences = new Map<string, Consequence>();
  const interrupted: string[] = [];
  return {
    interruptServer: (node) => void interrupted.push(node),
    run(fragment) {
      const { at, hosts, variables = [], polled, isolated, text } = fragment;
      context.spend(at, text.length / 20);
      const script = scriptOf(fragment);
      const runOn = (targets: State['hosts']): ShellResult => {
        const state = fork(previous && !isolated ? previous : initialState(context, script, options), {
          changes: withInterruptedServers(previous?.changes ?? new Map(), interrupted.splice(0)),
          connections: previous?.connections ?? {},
          taskConnection: fragment.connection,
          statedEffect: fragment.statedEffect,
          declaration: fragment.declaration,
          script,
          at,
          hosts: targets,
          startDirectory: fragment.directory,
          jump: undefined,
          history: undefined,
          producer: undefined,
          ...(fragment.files && { written: fragment.files }),
        });
        for (const [name, value] of variables) state.variables.set(name, value);
        state.session.sites.clear();
        state.session.harmlessRecoveries.clear();
        previous = state;
        const result = polled ? runPolled(state, fragment) : runWithFailures(state, consequences);
        reportDefaults(state, context);
        return result;
      };
      if (!hosts || hosts.length < 2 || !/\bhostname\b/i.test(text)) return runOn(hosts);
      const results = hosts.map((host) => runOn([host]));
      return {
        ...results[0]!,
        steps: inParallel(
          results.map(({ steps }) => steps),
          at,
        ),
      };
    },
  };
}
