/** Calls of functions, other scripts and shells. */
import { hasUnknown } from '../../../source/shell.js';
import { looksDisruptive } from '../commands/steps.js';
import { parseArguments } from '../commands/flags.js';
import { isTopLevel, logIn } from './pasted-lines.js';
import { inSubshell, runScript } from './processes.js';
import { absolutePath, embeddedScript, findFile, scriptFile } from './script.js';
import {
  type Executable,
  inheritedErrorTrap,
  NEW_SHELL,
  print,
  report,
  scoped,
  type Script,
  type State,
  type Status,
  UNKNOWN_OUTPUT,
} from './state.js';
import { REFERENCE } from './variables.js';
import { inputOf, outputOf, withInput } from './streams.js';
import { emit, inCall } from './paths/recording.js';
import { assign } from '../../../model/procedure.js';

export const SHELL_SHEBANG = /^#!.{0,80}\b(?:ba|da|a|k|z)?sh\b/;
export const isShellFile = (file: string, text: string): boolean => SHELL_SHEBANG.test(text) || /\.(?:sh|bash)$/i.test(file);
/** The names of the options among letters such as `-eux`. */
export const optionsIn = (letters: string): string[] => [
  ...(letters.includes('e') ? ['errexit'] : []),
  ...(letters.includes('E') ? ['errtrace'] : []),
  ...(letters.includes('u') ? ['nounset'] : []),
];
export const shebangOptions = (text: string): Set<string> => new Set(optionsIn(/^#!.{0,80}sh +(-[a-zE]+)/.exec(text)?.[1] ?? ''));

function restoreVariables(state: State): void {
  const { shadowed, variables } = state;
  const results = [...shadowed].flatMap(([name, target]) =>
    name.startsWith(REFERENCE) ? [[String(target), variables.get(name.slice(1))] as const] : [],
  );
  for (const [name, value] of [...shadowed, ...results]) {
    if (value === undefined || name.startsWith(REFERENCE)) variables.delete(name);
    else variables.set(name, value);
    if (value !== undefined && state.recording) emit(state, assign(name));
  }
}

const SHORT_FUNCTION = 300;

export function callFunction(state: State, { body, script }: { body: Executable; script: Script }, args: readonly string[]): Status {
  const { context, execute } = state.session;
  return scoped(
    state,
    { script, args, at: state.at, caller: state.at, shadowed: new Map(), mayHaveReturned: false, isTyped: false, leavesLoop: false },
    () => {
      const { stdout, guard } = state;
      const output = outputOf(state);
      const { errorTrap } = state;
      state.errorTrap = inheritedErrorTrap(state);
      const status = context.nested(state.at, () => inCall(state, 'return', () => execute(state, body)));
      state.errorTrap ??= errorTrap;
      if (state.isTested) state.session.provenance.addLastStatus();
      // The caller names the output, because another call of the function may print something else.
      const [local] = args.length > 0 ? (/^\uFDD0(\w+)\uFDD1\n?$/.exec(state.stdout.slice(stdout.length))?.slice(1) ?? []) : [];
      if (local !== undefined && state.shadowed.has(local.replace(/_\d+$/, ''))) state.stdout = `${stdout}${UNKNOWN_OUTPUT}\n`;
      // A function such as `die` is no help in finding the cause.
      if (state.jump?.kind === 'exit' && state.jump.guard === guard && body.end - body.pos < SHORT_FUNCTION)
        state.jump = { ...state.jump, at: state.caller! };
      restoreVariables(state);
      if (state.jump?.kind === 'return') state.jump = undefined;
      // The function may have succeeded on a path that was not taken, so its failure is not certain.
      if (state.mayHaveReturned && status !== 0) {
        state.jump = undefined;
        if (outputOf(state) === output) print(state, `${UNKNOWN_OUTPUT}\n`);
      }
      // Nor is the empty line that stands for "nothing found".
      if (state.mayHaveReturned && state.stdout === `${stdout}\n`) state.stdout = `${stdout}${UNKNOWN_OUTPUT}\n`;
      return state.mayHaveReturned ? undefined : status;
    },
  );
}

/** A script in the repository, or one that the runbook itself has written. */
export function findScript(state: State, path: string, isShell: typeof isShellFile = () => true): Script | undefined {
  const written = state.written.get(path) ?? state.written.get(path.replace(/^[.~]\//, ''));
  const original = written === undefined ? undefined : state.session.copied.get(written);
  if (original !== undefined && isShell(original, written!)) return scriptFile(state, original, written!);
  if (written !== undefined) return hasUnknown(written.slice(0, 1)) || !isShell(path, written) ? undefined : embeddedScript(state, written);
  const found = findFile(state, path);
  return found && isShell(found.file, found.text) ? scriptFile(state, found.file, found.text) : undefined;
}

export function source(state: State, [path = '', ...args]: readonly string[]): Status {
  const script = findScript(state, path);
  if (!script) {
    state.session.maybeSet.add('*');
    const severity = /^\/etc\/|(?:rc|profile|env|activate)$/.test(path) ? 'info' : 'warning';
    report(
      state,
      severity,
      'the sourced file is not in the repository, so its commands and variables are unknown',
      'add the file, or use --var NAME=VALUE and "# premortem: skip"',
    );
    return 0;
  }
  const status = scoped(state, args.length > 0 ? { args } : {}, () => inCall(state, 'return', () => runScript(state, script)));
  if (state.jump?.kind === 'return') state.jump = undefined;
  return status;
}

export function callScript(state: State, script: Script, args: readonly string[], name?: string, options?: readonly string[]): Status {
  state.session.context.noteRole(state.at, 'call');
  // A script may start itself again, as root or under a lock. It does not do so for ever.
  const call = JSON.stringify([script.locate({ start: 0, end: 0 }), script.text.length, args]);
  if (state.script === script && state.callStack.includes(call)) return 1;
  const run = (child: State): Status => {
    child.variables.set('0', name ?? absolutePath(script.locate({ start: 0, end: 0 }).file)).delete('OPTIND');
    return runScript(child, script);
  };
  return inSubshell(state, run, {
    ...NEW_SHELL,
    args,
    options: new Set([...shebangOptions(script.text), ...(options ?? [])]),
    caller: undefined,
    callStack: [...state.callStack, call],
    isTyped: state.isTyped && !script.text.includes('\n'),
  });
}

/** `sh -c TEXT NAME ARG...`. Quotes that an outer shell has removed leave only the first word of a command as the text. */
function runCommandString(state: State, text: string, rest: readonly string[], options: readonly string[]): Status {
  if (rest.length > 0 && /^[\w./-]+$/.test(text) && looksDisruptive([text, ...rest].join(' ')))
    report(state, 'warning', `sh -c runs only ${text}, without the words after it`, 'quote the command once more');
  return callScript(state, embeddedScript(state, text), rest.slice(1), rest[0], options);
}

/** What `sh` is asked to run; undefined if that is not available. */
export function shellInvocation(state: State, args: readonly string[]): (() => Status) | undefined {
  const { operands, has, given, all } = parseArguments(
    args.filter((arg) => arg !== '-'),
    'o= O= *',
    true,
  );
  const [first, ...rest] = operands;
  const letters = given.map(([name]) => (name.length === 1 ? name : '')).join('');
  const options = [...optionsIn(letters), ...all('o')];
  if (has('n')) return () => 0;
  if (has('c')) return () => runCommandString(state, first ?? '', rest, options);
  if (first !== undefined && !has('s')) {
    const script = findScript(state, first);
    return script && (() => callScript(state, script, rest, undefined, options));
  }
  if (inputOf(state) === undefined && isTopLevel(state)) return () => (logIn(state, undefined), 0);
  const stdin = inputOf(state) ?? '';
  if (hasUnknown(stdin.slice(0, 1))) return undefined;
  return () =>
    scoped(state, withInput(state, undefined), () => callScript(state, embeddedScript(state, stdin), operands, undefined, options));
}
