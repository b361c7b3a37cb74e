/** Reads a script until it gets to its work: with the variables and arguments that it demands, and with checks that pass. */
import { unknownValue } from '../../../source/shell.js';
import { createContext, unlessRefused } from '../context.js';
import { leavesOf } from '../groups.js';
import { type FileSpan, type LineRole, type RunbookContext } from '../runbook.js';
import { placeOf } from './checks.js';
import { runToEnd } from './shell.js';
import type { Session, ShellProblem, State, Status } from './state.js';
import { isDisruptive } from './steps.js';
import { unreachedCommands } from './unreached.js';

/** No further attempt starts beyond these. */
const MOST = { attempts: 24, operations: 50_000, addedArguments: 4, checks: 3 };

interface Inputs {
  readonly variables: RunbookContext['variables'];
  /** How many unknown arguments follow those that are given. */
  readonly addedArguments: number;
}

export interface Run {
  readonly inputs: Inputs;
  /** A copy of the state before the first command. */
  readonly initial: State;
  readonly state: State;
  readonly status: Status;
  readonly problems: readonly ShellProblem[];
  /** What it has found its commands to be. */
  readonly roles: readonly (readonly [FileSpan, LineRole])[];
  readonly unreached: readonly FileSpan[];
}

export const hasFailed = ({ state, status }: Run): boolean => state.jump !== undefined && Boolean(status);
const errorsOf = ({ problems }: Run): number => problems.filter(({ severity }) => severity === 'error').length;

/** The variables from the environment or from options whose absence may have made a run fail. */
function requiredVariables(run: Run, given: RunbookContext['variables']): string[] {
  const { jump, session } = run.state;
  const scripts = [...session.scripts.values()];
  const hasEmptyDefault = (text: string, name: string): boolean => new RegExp(`\\$\\{${name}:?-(?:""|'')?\\}`).test(text);
  const isFromEnvironment = (name: string): boolean =>
    /^[A-Z]\w+$/.test(name) && scripts.every(({ assigned, text }) => !assigned.has(name) || hasEmptyDefault(text, name));
  const isFromOption = (name: string): boolean =>
    /^[a-z]\w*$/i.test(name) &&
    scripts.some(({ text }) => new RegExp(`(?<!local |\\w)${name}="?\\$\\{?(?:2|OPTARG|\\w+#\\*=)`).test(text) && /\bcase\s/.test(text));
  const missing = (names: readonly string[]): string[] =>
    names.filter((name) => !given.has(name) && (isFromEnvironment(name) || isFromOption(name)));
  if (!hasFailed(run) && (!jump || getsToWork(run) || run.unreached.length === 0)) return [];
  const direct = missing([...(jump?.inputs ?? []), ...session.lookedUp]);
  // A check of the prerequisites may only count what is missing, and exit later.
  return direct.length > 0 || getsToWork(run) ? direct : missing([...session.foundUnset]);
}

/** Whether a run gets to a disruptive command, even if that lacks a value. */
function getsToWork(run: Run): boolean {
  return errorsOf(run) > 0 || leavesOf(run.state.steps).some(isDisruptive);
}

const getsFurther = (run: Run, best: Run): boolean =>
  hasFailed(best) &&
  !getsToWork(run) &&
  run.state.jump!.at.start !== best.state.jump!.at.start &&
  run.state.jump!.guard?.includes('$#') === false &&
  best.state.jump!.guard?.includes('$#') === true;

/** A script that stops at its usage message, or has no arguments to loop over. The arguments after `--` are complete. */
function lacksArguments(run: Run, { args, variables }: RunbookContext): boolean {
  const mayLack = args.length === 0 && (hasFailed(run) || !variables.has('1'));
  return mayLack && run.unreached.length > 0 && !getsToWork(run) && /\$\{?[#@*1-9]/.test(run.state.script.text);
}

export type Start = (context: RunbookContext, options: Pick<Session, 'doubted' | 'chosen'>, addedArguments: number) => State;

/** Nothing is reported to the context. */
export function runOnce(outer: RunbookContext, start: Start, inputs: Inputs, options: Pick<Session, 'doubted' | 'chosen'>): Run {
  const context = createContext({ ...outer, variables: inputs.variables });
  const state = start({ ...context, spend: outer.spend }, options, inputs.addedArguments);
  const initial = { ...state, variables: new Map(state.variables) };
  const { status } = runToEnd(state);
  const roles = [...context.roles.values(), ...[...context.commands.values()].map((at) => [at, 'harmless'] as const)];
  return { initial, state, status, inputs, roles, problems: context.problems, unreached: unreachedCommands(state) };
}

export function mostCompleteRun(outer: RunbookContext, start: Start): Run {
  let spent = 0;
  const spend: RunbookContext['spend'] = (at, operations = 1) => {
    spent += operations;
    outer.spend(at, operations);
  };
  const run = (inputs: Inputs, doubted: Session['doubted']): Run =>
    runOnce({ ...outer, spend }, start, inputs, { doubted, chosen: new Map() });
  const tried = new Set<string>();
  const mayGoOn = (): boolean => tried.size < MOST.attempts && spent < MOST.operations;
  // A script that refuses to run without a variable is run with it.
  const supplied = ({ variables, addedArguments }: Inputs): Run => {
    const result = run({ variables, addedArguments }, new Set());
    const names = requiredVariables(result, variables);
    if (names.length === 0 || !mayGoOn()) return result;
    tried.add([addedArguments, ...names].join());
    return supplied({ variables: new Map([...variables, ...names.map((name) => [name, unknownValue(name)] as const)]), addedArguments });
  };
  // The innermost check comes first, so that the function around it runs to its end.
  const withPassingCheck = ({ inputs, state }: Run): Run | undefined => {
    for (const place of state.session.failedChecks.slice(-MOST.checks).map(placeOf)) {
      if (tried.has(place) || !mayGoOn()) continue;
      tried.add(place);
      const other = unlessRefused(() => run(inputs, new Set(state.session.doubted).add(place)));
      if (other && (!hasFailed(other) || other.state.actions > state.actions)) return other;
    }
    return undefined;
  };
  let best = supplied({ variables: outer.variables, addedArguments: 0 });
  for (let addedArguments = 1; addedArguments <= MOST.addedArguments && mayGoOn() && lacksArguments(best, outer); addedArguments++) {
    const other = unlessRefused(() => supplied({ variables: outer.variables, addedArguments }));
    // A run that gets past the usage message shows the real reason for a failure.
    if (other && (hasFailed(other) ? getsFurther(other, best) : getsToWork(other))) best = other;
  }
  while (hasFailed(best) && (best.unreached.length > 0 || best.state.jump!.endsLoop)) {
    const passing = withPassingCheck(best);
    if (!passing) break;
    best = passing;
  }
  return best;
}
