/**
 * The branch of an unknown condition is chosen by what it does itself, but it may also skip or select what follows. If disruptive
 * commands are left unreached, the script is interpreted again with one choice changed at a time.
 */
import { unknownValue } from '../../../source/shell.js';
import { createContext, unlessRefused } from '../context.js';
import { leavesOf } from '../groups.js';
import { type FileSpan, type RunbookContext } from '../runbook.js';
import { DOUBTED, placeOf } from './checks.js';
import { runToEnd } from './shell.js';
import type { Session, ShellProblem, State, Status } from './state.js';
import { isDisruptive, stopsHost } from './steps.js';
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
  readonly unreached: readonly FileSpan[];
}

const hasFailed = ({ state, status }: Run): boolean => state.jump !== undefined && Boolean(status);
const errorsOf = ({ problems }: Run): number => problems.filter(({ severity }) => severity === 'error').length;

function isMoreComplete(run: Run, best: Run): boolean {
  const [rank, bestRank] = [run, best].map(({ state }) =>
    [stopsHost, isDisruptive].map((test) => leavesOf(state.steps).filter(test).length),
  );
  const gain = rank!.map((count, index) => count - bestRank![index]!).find(Boolean) ?? 0;
  if (hasFailed(best)) return !hasFailed(run) && gain > 0;
  if (hasFailed(run) || run.unreached.length >= best.unreached.length) return false;
  // A run that skips all the work has no errors, but must not pass for the better one.
  return getsToWork(best) ? gain > 0 && errorsOf(run) <= errorsOf(best) : getsToWork(run);
}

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

type Start = (context: RunbookContext, forced: Session['forced'], addedArguments: number) => State;

/** Nothing is reported to the context. */
export function mostCompleteRun(outer: RunbookContext, start: Start): Run {
  let spent = 0;
  const run = (inputs: Inputs, forced: Session['forced']): Run => {
    const context = createContext({ ...outer, variables: inputs.variables });
    const spend: RunbookContext['spend'] = (at, operations = 1) => {
      spent += operations;
      outer.spend(at, operations);
    };
    const state = start({ ...context, spend }, forced, inputs.addedArguments);
    const initial = { ...state, variables: new Map(state.variables) };
    const { status } = runToEnd(state);
    return { initial, state, status, inputs, problems: context.problems, unreached: unreachedCommands(state) };
  };
  const tried = new Set<string>();
  const mayGoOn = (): boolean => tried.size < MOST.attempts && spent < MOST.operations;
  // A script that refuses to run without a variable is run with it.
  const supplied = ({ variables, addedArguments }: Inputs): Run => {
    const result = run({ variables, addedArguments }, new Map());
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
      const other = unlessRefused(() => run(inputs, new Map(state.session.forced).set(place, DOUBTED)));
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
  while (best.unreached.length > 0 && mayGoOn()) {
    const { alternatives, forced } = best.state.session;
    const choices = [...alternatives].flatMap(([place, branches]) => [...branches].map((branch) => [place, branch] as const));
    const choice = choices.find((one) => !tried.has(one.join()));
    if (!choice) break;
    tried.add(choice.join());
    const { inputs } = best;
    const other = unlessRefused(() => run(inputs, new Map([...forced, choice])));
    if (other && isMoreComplete(other, best)) best = other;
  }
  return best;
}
