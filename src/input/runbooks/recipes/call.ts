/** Runs a call of `just` or `task` through the interpreter, either completely or not at all. */
import { hasUnknown, parseShell, replaceUnknown, type SimpleCommand } from '../../../source/shell.js';
import type { Span } from '../../../source/source.js';
import { parseYaml } from '../../../source/yaml/parse.js';
import { looksDisruptive } from '../commands/steps.js';
import { inBatches } from '../groups.js';
import type { FileSpan } from '../runbook.js';
import { askFor, variableAdvice } from '../shell/unknowns.js';
import { awaitJobs, capture, inSubshell, runScript, startJob } from '../shell/processes.js';
import { absolutePath, loadScript, pathIn } from '../shell/script.js';
import {
  bounded,
  fork,
  hasFailedSince,
  NEW_SHELL,
  print,
  report,
  type Script,
  spender,
  type State,
  type Status,
  succeeded,
  UNKNOWN_OUTPUT,
} from '../shell/state.js';
import { scalarOf, setVariable, unsetValue } from '../shell/variables.js';
import { splitLines } from '../text/evaluation.js';
import type { Command, Host } from './host.js';
import runTaskRunner from './task-runners.js';
import { withPipe } from '../shell/streams.js';
import { isOtherValue, noteCompared, noteEnvironment, noteTested } from '../shell/environment.js';

class Refusal extends Error {
  readonly at: FileSpan | undefined;

  constructor(at?: FileSpan, message?: string) {
    super(message);
    this.at = at;
  }
}

/** The progress of one call. */
interface Call {
  /** The process that commands are added to. */
  state: State;
  status: Status;
  /** The command that is certain to fail, and the variables that its condition found empty. */
  failure?: { readonly at: FileSpan; readonly inputs?: readonly string[] };
}

function scriptOf(state: State, { pieces, locate }: Command): Script {
  const text = bounded(state, pieces.map((piece) => piece.text).join(''));
  const inTemplate = (offset: number, edge: keyof Span): number => {
    spender(state)(pieces.length / 500);
    let rest = offset;
    for (const piece of pieces) {
      if (rest < piece.text.length + Number(edge === 'end'))
        return piece.text.length === piece.end - piece.start ? piece.start + rest : piece[edge];
      rest -= piece.text.length;
    }
    return pieces.at(-1)?.end ?? 0;
  };
  const inFile = ({ start, end }: Span): FileSpan => {
    const [from, to] = [inTemplate(start, 'start'), inTemplate(end, 'end')];
    return locate({ start: from, end: Math.max(from, to) });
  };
  const at = inFile({ start: 0, end: text.length });
  const key = `${at.file}:${at.start}:${text}`;
  const { scripts } = state.session;
  if (!scripts.has(key)) {
    spender(state)(text.length / 20);
    if (parseShell(text).problems.length > 0) throw new Refusal(at, 'this command has invalid shell syntax');
    scripts.set(key, loadScript(text, inFile));
  }
  const script = scripts.get(key)!;
  // `--var OUTPUT_N` counts the lines of the whole file.
  if (!scripts.has(at.file)) scripts.set(at.file, { ...script, text: state.session.context.files.read(at.file) ?? '', statements: [] });
  return script;
}

function start(state: State, command: Command, overrides: Partial<State> = {}): State {
  const script = scriptOf(state, command);
  const { directory, environment, options, args = [], isLast = false } = command;
  const run = (child: State): Status => {
    for (const [name, value] of environment) child.variables.set(name, value);
    return runScript(child, script);
  };
  const isTyped = state.isTyped && isLast && script.statements.length === 1;
  return capture(state, run, { ...NEW_SHELL, directory, args, options: new Set(options), isTyped, ...withPipe(state), ...overrides });
}

function runCommand(call: Call, command: Command): void {
  const { state, failure } = call;
  const reportFailure = ({ at, inputs = [] }: NonNullable<Call['failure']>): void => {
    const advice = askFor(inputs, (options) => `check the arguments of the call, or pass ${options || '--var NAME=VALUE'}`);
    if (!state.fails) report(state, 'error', 'the recipe fails here, so the rest is not simulated', advice, at);
  };
  if (failure) return reportFailure(failure);
  const injected = state.failure;
  const child = start(state, command);
  // It may have printed something and succeeded on a path that was not taken.
  print(state, child.stdout || (child.mayHaveExited && child.jump ? `${UNKNOWN_OUTPUT}\n` : ''));
  state.producer = child.producer;
  if (command.ignoresFailure) return;
  // A query can fail only because the inventory is incomplete, and that must not hide the rest of the recipe.
  if (child.status && (child.jump || state.fails || hasFailedSince(child, injected))) {
    call.failure = child.jump ?? { at: state.at };
    if (!state.isTested) reportFailure(call.failure);
  }
  if (child.status !== 0 || command.isLast) call.status = child.status === 0 && call.status === undefined ? undefined : child.status;
}

function hostFor(call: Call, caller: State): Host {
  const within =
    (run: () => void) =>
    (child: State): Status => {
      const { state } = call;
      call.state = child;
      run();
      call.state = state;
      return 0;
    };
  const { context } = caller.session;
  return {
    context,
    at: caller.at,
    directory: caller.directory,
    spend: spender(caller),
    bounded: (text) => bounded(caller, text),
    inherited: (name) => scalarOf(call.state, name),
    noteDefault: (name, value) => noteEnvironment(call.state, name, value),
    noteCompared(left, right) {
      noteCompared(call.state, left, [right]);
      noteCompared(call.state, right, [left]);
      noteTested(call.state);
      return left !== right && [left, right].some((value) => isOtherValue(call.state, value));
    },
    unset: (name) => unsetValue(call.state, name),
    named(name, value) {
      if (!hasUnknown(value)) return value;
      const scratch = fork(call.state);
      setVariable(scratch, name, value);
      return scalarOf(scratch, name) ?? value;
    },
    absolutePath,
    pathIn,
    parseYaml(file, text) {
      const { source, documents, problems } = parseYaml(file, text);
      return problems.length === 0 && documents.length === 1 ? { source, value: documents[0] } : undefined;
    },
    mayHideCommand: (text) => /[\n;&|`]|\$\(/.test(text) || looksDisruptive(text.slice(0, 10_000)),
    note: (at, message, advice) => report(call.state, 'info', message, advice, at),
    run: (command) => runCommand(call, command),
    ignoringFailure(run) {
      if (call.failure) return run();
      const { status } = call;
      run();
      delete call.failure;
      call.status = status;
    },
    test: (command) => (call.failure ? undefined : succeeded(start(call.state, command, { isTested: false }).status)),
    output(command) {
      const { stdout } = start(call.state, command);
      // Lines that are all unknown are one value. Pasted into a command, each would start another command.
      const isUnknown = stdout !== '' && splitLines(stdout).every((line) => hasUnknown(line) && replaceUnknown(line, () => '') === '');
      return isUnknown ? splitLines(stdout)[0]! : stdout.replace(/\r?\n$/, '');
    },
    parallel(branches) {
      if (branches.length < 2) return branches[0]?.();
      inSubshell(call.state, (child) => {
        for (const branch of branches) startJob(child, within(branch));
        awaitJobs(child);
        return 0;
      });
    },
    loop(iterations) {
      const { state } = call;
      const bounds = [state.steps.length];
      let hasJobs = state.jobs.length > 0;
      for (const iteration of iterations) {
        iteration();
        bounds.push(state.steps.length);
        hasJobs ||= state.jobs.length > 0;
      }
      // The position of a background job refers to the steps as they are.
      if (hasJobs || iterations.length < 2) return;
      const steps = iterations.map((_, index) => state.steps.slice(bounds[index], bounds[index + 1]));
      state.steps.length = bounds[0]!;
      for (const step of inBatches(steps, 1, steps.flat()[0]?.at ?? caller.at)) state.steps.push(step);
    },
    refuse(at, message) {
      throw new Refusal(at, message);
    },
  };
}

/** The status of the call. Undefined if the program is no task runner or the call is not understood; then no step has been added. */
export function runRecipes(state: State, program: string, command: SimpleCommand): { readonly status: Status } | undefined {
  if (!/^(?:just|task|go-task)$/.test(program)) return undefined;
  const run = (child: State): Status => {
    for (const [name, value] of Object.entries(command.environment)) child.variables.set(name, value);
    const call: Call = { state: child, status: 0 };
    if (!runTaskRunner(program, command.words.slice(1), hostFor(call, state))) throw new Refusal();
    return call.status;
  };
  try {
    return { status: inSubshell(state, run, { caller: undefined, functions: new Map() }) };
  } catch (error) {
    if (!(error instanceof Refusal)) throw error;
    if (error.at)
      report(
        state,
        'warning',
        `${error.message}, so the call of ${program} is not simulated`,
        variableAdvice(state, error.message),
        error.at,
      );
    return undefined;
  }
}
