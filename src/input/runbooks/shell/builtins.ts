/** Shell builtins, and small utilities whose result can be computed. */
import { findNode } from '../../../model/inventory.js';
import { hasUnknown } from '../../../source/shell.js';
import { attempt, joinLines, negate, splitLines, unescape } from '../text/evaluation.js';
import { parseArguments } from '../commands/flags.js';
import { printf } from '../text/printf.js';
import { calculateText } from './arithmetic.js';
import { optionsIn } from './calls.js';
import { noteFailedCheck } from './checks.js';
import { lacksDistribution } from './distributions.js';
import { sequence } from './expand.js';
import { getopt, getopts } from './getopts.js';
import { mapfile, read } from './input.js';
import { keyOf } from './parameters.js';
import { logOut } from './pasted-lines.js';
import { runText } from './processes.js';
import { absolutePath, pathIn, readFile } from './script.js';
import { baseName, dirName } from '../../../source/paths.js';
import { type Builtin, hostName, print, spender, type State, statusOf, succeeded, UNKNOWN_OUTPUT } from './state.js';
import { testWords } from './tests.js';
import { emptyInputs } from './unknowns.js';
import { entriesOf, setVariable, valueOf } from './variables.js';
import { jobs, sleep, wait } from './waiting.js';
import { inputOf } from './streams.js';

const set: Builtin = (state, args) => {
  const options = new Set(state.options);
  let index = 0;
  for (; /^[-+]\w/.test(args[index] ?? ''); index++) {
    const flags = args[index]!;
    const names = [...optionsIn(flags), ...(flags.includes('o') ? [args[++index] ?? ''] : [])];
    for (const name of names) options[flags.startsWith('-') ? 'add' : 'delete'](name);
  }
  state.options = options;
  if (index < args.length) state.args = args.slice(index + Number(args[index] === '--'));
  return 0;
};

const unset: Builtin = (state, args) => {
  for (const [name = '', index] of parseArguments(args, '*').operands.map((arg) => arg.split(/[[\]]/))) {
    const entries = new Map(index === undefined ? [] : entriesOf(valueOf(state, name)));
    if (index !== undefined) entries.delete(keyOf(state, name, index));
    setVariable(state, name, entries);
  }
  return 0;
};

/** What the condition of an exit has found empty, or else the condition around that. */
function missingInputs(state: State): string[] {
  const direct = emptyInputs(state, state.guard);
  return direct.length > 0 ? direct : emptyInputs(state, state.outerGuard);
}

const jump =
  (kind: NonNullable<State['jump']>['kind']): Builtin =>
  (state, [operand]) => {
    if (kind === 'exit' && operand === undefined && logOut(state)) return 0;
    // Scripts use this error to find out whether they are sourced.
    if (kind === 'return' && !state.caller && !state.session.interactive && state.variables.get('0') === absolutePath(state.at.file))
      return 2;
    state.jump = {
      kind,
      levels: Number(operand) || 1,
      at: state.at,
      ...(kind === 'exit' && { guard: state.guard, inputs: missingInputs(state) }),
    };
    if (kind === 'break' || kind === 'continue') return 0;
    const status = operand === undefined ? state.status : calculateText(state, operand);
    if (status) noteFailedCheck(state, state.guardAt);
    return status;
  };

const echo: Builtin = (state, args) => {
  const flags = /^(?:-[neE]+(?: |$))*/.exec(args.join(' '))![0];
  const text = args.join(' ').slice(flags.length);
  return print(state, (flags.includes('e') ? unescape(text) : text) + (flags.includes('n') ? '' : '\n'));
};

const seq: Builtin = (state, args) => {
  const separated = args.findIndex((arg, index) => !/^-[wsf]/.test(arg) && !/^-[sf]$/.test(args[index - 1] ?? ''));
  const { value, has } = parseArguments(args.slice(0, separated), 's= f= *');
  const numbers = args.slice(separated).map(Number);
  if (separated < 0 || !numbers.every(Number.isInteger)) return print(state, args.find(hasUnknown) ?? UNKNOWN_OUTPUT);
  const items = sequence(state, numbers.length > 1 ? numbers[0]! : 1, numbers.at(-1)!, numbers.length > 2 ? numbers[1]! : 1);
  const format = value('f')?.replace(/(%\d*)(?:g|\.0f)/, '$1d') ?? (has('w') ? `%0${args.at(-1)!.length}d` : '%d');
  const lines = attempt(() => items.map((item) => printf(format, [`${item}`], spender(state)))) ?? [UNKNOWN_OUTPUT];
  return print(state, lines.length === 0 ? '' : `${lines.join(value('s') ?? '\n')}\n`);
};

/** Only with options that leave one column. */
const comm: Builtin = (state, args) => {
  const { operands, has } = parseArguments(args, '*');
  const texts = operands.map((path) => (path === '-' ? inputOf(state) : readFile(state, path)) ?? UNKNOWN_OUTPUT);
  const columns = ['1', '2', '3'].filter((column) => !has(column));
  if (texts.length !== 2 || texts.some(hasUnknown) || columns.length !== 1) return print(state, `${UNKNOWN_OUTPUT}\n`);
  const [own = [], other] = (columns[0] === '2' ? texts.toReversed() : texts).map(splitLines);
  const others = new Set(other);
  return print(state, joinLines(own.filter((line) => others.has(line) === (columns[0] === '3'))));
};

const printing =
  (compute: (operands: readonly string[], state: State) => string | undefined): Builtin =>
  (state, args) =>
    print(state, `${args.find(hasUnknown) ?? compute(parseArguments(args, '*').operands, state) ?? UNKNOWN_OUTPUT}\n`);

const realpath = printing(([path = ''], { directory }) => absolutePath(pathIn(directory, path)));
/** Programs that a script checks for are assumed to be installed. */
const which: Builtin = (state, args) => {
  if (!lacksDistribution(state, args.at(-1) ?? '')) return printing(([program]) => program)(state, args);
  return state.session.paths ? undefined : 1;
};

const hostname: Builtin = (state, args) => {
  const { inventory } = state.session.context;
  const name = hostName(state);
  const address = /^-[iI]$/.test(args.join()) && inventory ? findNode(inventory, name)?.internalIP : undefined;
  return print(state, `${address ?? (/^(?:-[sf]|--fqdn|--short)?$/.test(args.join()) ? name : UNKNOWN_OUTPUT)}\n`);
};

const cd: Builtin = (state, args) => {
  state.directory = pathIn(state.directory, parseArguments(args, '*').operands[0] ?? '.');
  return 0;
};

export const BUILTINS: Readonly<Record<string, Builtin>> = {
  ...Object.fromEntries(': true umask ulimit popd disown clear tput stty sync logger'.split(' ').map((name) => [name, () => 0])),
  sleep,
  set,
  unset,
  echo,
  seq,
  read,
  getopt,
  getopts,
  comm,
  mapfile,
  cd,
  realpath,
  which,
  readarray: mapfile,
  pushd: cd,
  readlink: realpath,
  type: (state, args) =>
    args[0] === '-t' ? print(state, state.functions.has(args[1] ?? '') ? 'function\n' : `${UNKNOWN_OUTPUT}\n`) : which(state, args),
  hash: which,
  false: () => 1,
  // It prints until the reader closes the pipe, and then dies of SIGPIPE.
  yes: (state, args) => print(state, `${args.join(' ') || 'y'}\n`.repeat(10)) + 141,
  break: jump('break'),
  continue: jump('continue'),
  return: jump('return'),
  exit: jump('exit'),
  logout: (state) => Number(!logOut(state)),
  test: (state, args) => statusOf(testWords(state, args)),
  '[': (state, args) => statusOf(testWords(state, args.slice(0, -1))),
  let: (state, args) => statusOf(negate(succeeded(args.map((arg) => calculateText(state, arg)).at(-1)))),
  pwd: printing((_, { directory }) => absolutePath(directory)),
  dirname: printing(([path = '']) => dirName(path)),
  basename: printing(([path = '', suffix]) =>
    baseName(suffix && path.endsWith(suffix) ? path.slice(0, -suffix.length) : path.replace(/\/$/, '')),
  ),
  expr: printing((operands, state) => calculateText(state, operands.join(' '))?.toString()),
  mktemp: printing((_, { written, variables }) => `/tmp/tmp.${written.size}.${variables.size}`),
  hostname,
  uname: (state, args) =>
    print(state, `${args.join() === '-n' ? hostName(state) : state.hosts && /^(?:-s)?$/.test(args.join()) ? 'Linux' : UNKNOWN_OUTPUT}\n`),
  printf(state, args) {
    const name = args[0] === '-v' ? args[1] : undefined;
    const [format = '', ...values] = args.slice(name === undefined ? Number(args[0] === '--') : 2);
    const text = attempt(() => printf(format, values, spender(state))) ?? UNKNOWN_OUTPUT;
    if (name !== undefined) setVariable(state, name, text);
    return print(state, name === undefined ? text : '');
  },
  shift(state, [count = '1']) {
    // An unknown argument stands for an option and its value.
    if (Number(count) > state.args.length && !state.args.some(hasUnknown)) return state.isTested ? 1 : 0;
    state.args = state.args.slice(Number(count));
    return 0;
  },
  trap(state, [text = '', ...signals]) {
    for (const signal of signals) {
      const kind = /^ERR$/i.test(signal) ? 'errorTrap' : /^(?:EXIT|0)$/i.test(signal) ? 'exitTrap' : 'signalTrap';
      state[kind] = text === '-' ? undefined : { text, at: state.at };
    }
    return 0;
  },
  shopt: (state, [flag, ...names]) =>
    names.includes('inherit_errexit') ? set(state, [flag === '-s' ? '-o' : '+o', 'inherit_errexit']) : 0,
  wait,
  jobs,
  alias(state, args) {
    for (const [name = '', ...value] of args.map((arg) => arg.split('=')))
      if (/^\w+$/.test(name) && value.length > 0) runText(state, `${name}() { command ${value.join('=')} "$@"; }`);
    return 0;
  },
};
