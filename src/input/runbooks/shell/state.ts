/** The state of the interpreter. It is cheap to copy, so that a branch can be tried and discarded. */
import type { StatedEffect } from '../stated-effects.js';
import type { Severity } from '../../../model/finding.js';
import { showUnknown, type Syntax, unknownValue } from '../../../source/shell.js';
import type { Comment, Span } from '../../../source/source.js';
import type { ClusterView } from '../cluster/view.js';
import { LIMITS } from '../context.js';
import { placeAt } from '../problems.js';
import { type FailureSite, type FileSpan, type RunbookContext, RunbookError, type RunbookProblem, type RunbookStep } from '../runbook.js';
import type { Output, Spend } from '../text/evaluation.js';
import type { Cause } from './early-ends.js';
import type { Connection, ConnectionHistory } from '../commands/connections.js';
import type { Observation } from './observations.js';
import type { Provenance } from './provenance.js';
import type { openShell } from './shell.js';
import { type Stream, write } from './streams.js';
import type { Event, Failure, Fault, Frame } from './failures/history.js';
import type { PathReader, Recording } from './paths/recording.js';

/** An exit status; undefined if it is known only at run time. */
export type Status = number | undefined;
/** A string, or an array by index or key. */
export type Value = string | ReadonlyMap<string, string>;
export type Builtin = (state: State, args: readonly string[]) => Status;
export type Executable = Syntax.Statement | Syntax.Statement['command'] | Syntax.CompoundList;

/** A parsed text, and where it came from. */
export interface Script {
  readonly text: string;
  readonly statements: readonly Syntax.Statement[];
  readonly locate: (span: Span) => FileSpan;
  readonly directives: ReadonlyMap<Syntax.Statement, Comment>;
  readonly assigned: ReadonlySet<string>;
  /** The statements from which on the lines are for another node. */
  readonly parts?: ReadonlyMap<Syntax.Statement, string>;
  /** What follows `text`, and cannot be parsed. */
  readonly syntaxError?: { readonly at: FileSpan; readonly message: string; readonly rest: string };
}

/** What all copies of a state share. */
export interface Session {
  readonly context: RunbookContext;
  readonly interactive: boolean;
  /** A person runs the text, and stops if a command fails. */
  readonly isSupervised: boolean;
  /** The commands that can fail, by their place and the calls that lead to them. */
  readonly sites: Map<string, FailureSite>;
  /** The recoveries that can harm nothing, by their place, the calls that lead there, and the values that they read. */
  readonly harmlessRecoveries: Set<string>;
  /** Set while all paths are read. */
  readonly paths?: PathReader | undefined;
  /** Set in a replay. */
  readonly fault?: Fault | undefined;
  readonly scratchContext: () => RunbookContext;
  readonly openShell: typeof openShell;
  readonly execute: (state: State, node: Executable) => Status;
  /** Scripts that are files, by path. */
  readonly scripts: Map<string, Script>;
  /** The files of the repository that have been copied, by content. */
  readonly copied: Map<string, string>;
  readonly visited: Set<Executable>;
  /** The places of the checks whose result is taken to be unknown. */
  readonly doubted: ReadonlySet<string>;
  /** By the place of an unknown condition, or by one of its executions: the branch that is taken. */
  readonly chosen: ReadonlyMap<string, number>;
  readonly provenance: Provenance;
  /** The conditions that have led to a failing `exit` or `return` since the last action. */
  readonly failedChecks: FileSpan[];
  /** The variables that `${!name}` has found unset, as in a check of the environment. */
  readonly lookedUp: Set<string>;
  /** The variables that a condition has found unset, as in `[ -z "${name:-}" ]`. */
  readonly foundUnset: Set<string>;
  /** The variables that only a discarded branch sets; `*` after code that is not available. */
  readonly maybeSet: Set<string>;
  /** The program that has read the rest of each stream. */
  readonly consumed: WeakMap<Stream, { readonly at: FileSpan; readonly program: string; readonly input: string }>;
  /** By name, the node of each Job that reboots it and can only complete afterwards. */
  readonly rebootJobs: Map<string, string>;
  /** The nodes behind the IDs of virtual machines. */
  readonly machines: Map<string, string>;
  /** The keys of node selectors that no node has. */
  readonly absentLabels: Set<string>;
  /** The context, the file and the name of the simulated cluster, once the script has used them. */
  readonly kubeconfig: { cluster?: string };
  /** The pods that `kubectl run` has started, as `NAMESPACE/NAME` with the namespace as it was given. */
  readonly ownPods: Set<string>;
  /** The output of filters, by command and input. */
  readonly filtered: Map<string, Output | undefined>;
  /** The names of unknown values that a loop has gone through. */
  readonly unknownLists: Set<string>;
  /** What `--var` should be given for a variable, if not any value: `${node}` for a value that differs by node. */
  readonly sampleValues: Map<string, string>;
  /** The loops that had no items, and the variables that they found empty. */
  readonly emptyLoops: { readonly at: FileSpan; readonly inputs: readonly string[] }[];
  /** The effect of each costly polling loop that names no node. */
  readonly clusterPolls: Map<Executable, (state: State) => void>;
}

export interface Job {
  readonly id: number;
  /** The number of foreground steps that came before it. */
  readonly position: number;
  readonly steps: readonly RunbookStep[];
  readonly at: FileSpan;
  readonly awaited?: true;
}

export interface ShellProblem extends RunbookProblem {
  /** Set if it reports the early end of a shell. `skipped` are the lines that this shell does not reach. */
  readonly earlyEnd?: { readonly cause: Cause; readonly skipped: FileSpan };
}

/** A comment that stands for one command among others. */
export interface Declaration {
  /** That of the command, as in `CoveredWork`. */
  readonly key: string;
  /** The steps that replace a node. Undefined if the variables of the comment are not known there. */
  readonly stepsAt: (state: State, node: Executable) => readonly RunbookStep[] | undefined;
  isApplied: boolean;
}

export interface State {
  readonly session: Session;
  script: Script;
  at: FileSpan;
  /** The call of the current function. */
  caller: FileSpan | undefined;
  /** Identifies the calls of scripts that are under way. */
  callStack: readonly string[];
  hosts: readonly string[] | undefined;
  /** While all paths are read: the author's expression for the host, and the parts of the current path. */
  login?: string;
  recording?: Recording | undefined;
  directory: string;
  /** Where a task has started the script, if that is not where the repository's files are looked up. */
  startDirectory?: string | undefined;

  variables: Map<string, Value>;
  /** In a remote shell: the variables of the shell that has started it, which it does not inherit. */
  callerVariables?: ReadonlyMap<string, Value>;
  /** The values that `local` hides until the function returns. */
  shadowed: ReadonlyMap<string, Value | undefined>;
  associative: ReadonlySet<string>;
  functions: ReadonlyMap<string, { readonly body: Executable; readonly script: Script }>;
  args: readonly string[];
  options: ReadonlySet<string>;
  exitTrap: { readonly text: string; readonly at: FileSpan } | undefined;
  errorTrap: State['exitTrap'];
  signalTrap: State['exitTrap'];

  frame: Frame | undefined;
  /** The number of processes between the script and the current command. */
  processDepth: number;
  /** A failure of the current process ends the runbook. */
  endsRunbook: boolean;
  /** Identifies the items of the loops that are under way. The attempts of a retry share it. */
  iteration: string;
  history: Event | undefined;
  /** Set in a replay, once the command has failed. */
  failure: Failure | undefined;
  /** This is a path after a failure that may yet be discarded. */
  isTentative: boolean;

  status: Status;
  /** A person has typed the current command, and can wait after it. False in loops, functions and scripts. */
  isTyped: boolean;
  /** The status of the current command is tested, here or by a parent process. */
  isTested: boolean;
  /** It is tested in this shell, so `set -e` and the ERR trap do not apply. */
  suspendsErrexit: boolean;
  jump:
    | {
        readonly kind: 'break' | 'continue' | 'return' | 'exit';
        readonly levels: number;
        readonly at: FileSpan;

        /** Of an exit: the variables that its condition found empty. */
        readonly inputs?: readonly string[];
        /** Of an exit: its condition. */
        readonly guard?: string;
        readonly endsLoop?: true;
        /** Of an exit that the script does not ask for. */
        readonly cause?: Cause | undefined;
      }
    | undefined;
  /** How many commands have changed nodes or workloads so far, or would have with known targets. */
  actions: number;
  /** By variable: the command that first gave it an unknown value, and the actions until then. */
  origins: ReadonlyMap<string, { readonly command: string; readonly actions: number }>;
  /** The hosts to which `exit` returns, in lines that are meant to be pasted. */
  logins: readonly State['hosts'][];
  /** How many conditions were unknown so far. */
  guesses: number;
  /** A discarded branch would have left the function. */
  mayHaveReturned: boolean;
  mayHaveExited: boolean;
  /** Of the branches of an unknown condition, one that leaves the current loop with success is taken. */
  leavesLoop: boolean;
  /** The text of the innermost condition that has led to the current command. */
  guard: string;
  guardAt: FileSpan | undefined;
  /** The condition around that one. */
  outerGuard: string;

  /** A descriptor without a stream reads from the terminal, and its output is discarded. */
  descriptors: ReadonlyMap<number, Stream | undefined>;
  /** The rest of each input that is partly read, and the output for the pipes of parent processes. */
  buffers: ReadonlyMap<Stream, string>;
  /** The stream whose output is collected in `stdout`. */
  pipe: Stream;
  stdout: string;
  /** The program whose output is being piped. */
  producer: string | undefined;
  /** The current simple command, as it is written. */
  commandText: string;
  /** The text of the pipeline before the current command. */
  pipedFrom: string;
  /** What the script has written to files. */
  written: ReadonlyMap<string, string>;
  seconds: number;
  /** That of the `timeout` around the current command. */
  timeLimit?: { readonly seconds: number; isReached: boolean } | undefined;
  /** What a comment says about the unknown commands of the current statement. */
  statedEffect?: StatedEffect | undefined;
  declaration?: Declaration | undefined;
  changes: ClusterView['changes'];
  connections: ConnectionHistory;
  /** What the task that runs this fragment sets. */
  taskConnection?: Connection | undefined;
  /** What the script has looked at since its last action. */
  observations: Observation[];
  /** While a polling loop is analyzed: the conditions that are assumed not to hold. */
  fails: ((observation: Observation) => boolean) | undefined;

  /** Every command becomes a step, even without an effect. The parts of a `run` step are numbered that way. */
  listsCommands: boolean;
  steps: RunbookStep[];
  jobs: readonly Job[];
  /** What `jobs` prints in a pipeline or a substitution. */
  parentJobs: readonly Job[];
  /** The most jobs that were running at a `wait -n`. */
  jobLimit: number;
  problems: ShellProblem[];
}

export const UNKNOWN_OUTPUT = unknownValue('output');

export const spanOf = ({ script }: State, { pos, end }: { readonly pos: number; readonly end: number }): FileSpan =>
  script.locate({ start: pos, end });
export const textOf = ({ script }: State, { pos, end }: { readonly pos: number; readonly end: number }): string =>
  script.text.slice(pos, end);
export const spender =
  (state: State): Spend =>
  (operations) =>
    state.session.context.spend(state.at, operations);
export const hostName = ({ hosts, login }: State): string => login ?? (hosts?.length === 1 ? hosts[0]! : unknownValue('HOSTNAME'));
export const statusOf = (holds: boolean | undefined): Status => (holds === undefined ? undefined : Number(!holds));
export const succeeded = (status: Status): boolean | undefined => (status === undefined ? undefined : status === 0);

/** Advice that asks for variables lists them. */
export type Advice =
  | string
  | Pick<
      RunbookProblem,
      | 'advice'
      | 'missingVariables'
      | 'isOptional'
      | 'hidesNoNodeWork'
      | 'isDestructive'
      | 'isOnOtherCluster'
      | 'isDoubt'
      | 'drains'
      | 'members'
      | 'branch'
      | 'condition'
      | 'maySkipDrain'
    >;

export function report(state: State, severity: Severity, message: string, advice: Advice, at = state.at): void {
  state.problems.push({ at, severity, message: showUnknown(message), ...(typeof advice === 'string' ? { advice } : advice) });
  if (severity !== 'info') state.recording?.parts.push({ kind: 'step', effect: 'unread', at: placeAt(at), canFail: false });
}

/** Counts a text against the limits. */
export function bounded(state: State, text: string): string {
  if (text.length > 10 * LIMITS.characters) throw new RunbookError(state.at, `a value grows beyond ${10 * LIMITS.characters} characters`);
  state.session.context.spend(state.at, text.length / 200);
  return text;
}

export function print(state: State, text: string): 0 {
  write(state, state.descriptors.get(1), bounded(state, text));
  if (text !== '') state.session.provenance.notePrinted();
  return 0;
}

/** A copy without results. Nothing that happens in it counts until it is merged or adopted. */
export function fork(state: State, overrides: Partial<State> = {}): State {
  state.session.context.spend(state.at, state.variables.size / 50);
  return {
    ...state,
    variables: new Map(state.variables),
    stdout: '',
    observations: [],
    steps: [],
    problems: [],
    recording: undefined,
    ...overrides,
  };
}

/** Takes over what a child process did to the outside world, except for its steps and output. */
export function mergeEffects(state: State, child: State): void {
  const { written, seconds, changes, connections, guesses, actions, origins, history, failure, problems, observations } = child;
  Object.assign(state, { written, seconds, changes, connections, guesses, actions, origins, history, failure });
  for (const problem of problems) state.problems.push(problem);
  for (const observation of observations) state.observations.push(observation);
}

/** Whether an injected failure has happened since `failure` was that of the state. */
export const hasFailedSince = (state: State, failure: State['failure']): boolean => state.failure?.attempts !== failure?.attempts;

export const stopsAtFailure = ({ options, suspendsErrexit }: State): boolean => options.has('errexit') && !suspendsErrexit;

/** The ERR trap that a function or a subshell starts with. */
export const inheritedErrorTrap = ({ options, errorTrap }: State): State['errorTrap'] => (options.has('errtrace') ? errorTrap : undefined);

/** How a shell that is a program of its own differs from a subshell. */
export const NEW_SHELL = { suspendsErrexit: false, errorTrap: undefined } as const;

/** Runs something with some fields of the state replaced. */
export function scoped<T>(state: State, overrides: Partial<State>, run: () => T): T {
  const before = Object.fromEntries(Object.keys(overrides).map((key) => [key, state[key as keyof State]]));
  Object.assign(state, overrides);
  const result = run();
  Object.assign(state, before);
  return result;
}
