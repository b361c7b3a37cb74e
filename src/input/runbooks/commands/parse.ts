/** Parses a command into typed effects. Variables and control flow are not evaluated here: that is the job of `runbooks/shell/`. */
import { registered } from '../../../model/registry.js';
import type { Call, CommandEffects } from '../../../model/effects.js';
import { findResult } from '../../../model/collections.js';
import { simulatedCommand } from '../../../kubernetes/platforms/stand-ins.js';
import { machineOfController } from '../../../model/power.js';
import { lazy } from '../../../model/memoize.js';
import {
  isOutputFile,
  parseShell,
  type SimpleCommand,
  simpleCommands,
  staticValue,
  type Syntax,
  unknownNames,
  unknownValue,
  visitShell,
} from '../../../source/shell.js';
import { editOfPipeline, editOfRedirection, printedText } from '../edits/commands.js';
import { readBalancerCommand } from './balancers/reading.js';
import { readCall, redirection } from './call.js';
import { printsDisruption, setsUpShell, suggestsDisruption } from './disruptive.js';
import { parseArguments } from './flags.js';
import { readOwnScript } from './own-scripts.js';
import { READ_ONLY, RUNS_TEXT, UNKNOWN, type Reading } from './program.js';
import { programOf, traitsOf, unwrapLocally } from './programs.js';
import { unwrap } from './wrappers.js';
import { absolutePath } from '../footprints/paths.js';
import { judged } from './footprint.js';

/** Limits the commands inside commands that are read for one text. */
const MAX_NESTED = 500;
const MAX_DEPTH = 12;
const MAX_CACHED = 2000;
/** `{{ node }}` and `{node}`, which are read like `$node`. `{end}` is JSONPath. */
const TEMPLATE_VARIABLE = /\{\{\s*([\w.]+)\s*\}\}|(?<!\$)\{(?!end\})(\w+)\}/g;
const CONTROL_FLOW: ReadonlySet<Syntax.SyntaxNode['type']> = new Set([
  'If',
  'For',
  'ArithmeticFor',
  'While',
  'Case',
  'Select',
  'Function',
  'Coproc',
  'Negation',
]);
const EXECUTES_INPUT = /^(?:ssh|sudo|su|at|socat|nc)$/;

interface CommandScope {
  readonly host: string | undefined;
  readonly depth: number;
  readonly result: { flow: CommandEffects['flow']; nested: number; connections: number };
}

const runsText = (): Reading => judged(RUNS_TEXT, RUNS_TEXT.footprint!);

const isNoOp = ({ program }: Call): boolean => program === 'true' || program === ':';

const cache = new Map<string, CommandEffects>();

export function parseCommand(text: string): CommandEffects {
  const cached = cache.get(text);
  if (cached) return cached;
  const result: CommandScope['result'] = { flow: 'sequential', nested: 0, connections: 0 };
  const script = simulatedCommand(text).replaceAll(TEMPLATE_VARIABLE, (_, jinja?: string, plain?: string) =>
    unknownValue((jinja ?? plain)!),
  );
  const calls = readText(script, { host: undefined, depth: 0, result });
  while (result.flow === 'unchecked' && calls.length > 1 && calls.some(isNoOp)) calls.splice(calls.findIndex(isNoOp), 1);
  const hosts = new Set(significantCalls(calls).map(({ host }) => host));
  const effects: CommandEffects = { calls, flow: hosts.size > 1 || result.connections > 1 ? 'complex' : result.flow };
  if (cache.size >= MAX_CACHED) cache.clear();
  cache.set(text, effects);
  return effects;
}

/** Leaves out logging and changes of directory. */
export const significantCalls = (calls: readonly Call[]): Call[] =>
  calls.filter(({ program, effect }) => effect.kind !== 'log' && program !== 'cd');

/** Whether a word is a single variable. In a step with nodes, it stands for the current node. */
export function isNodeVariable(word: string): boolean {
  const [name = 'output'] = unknownNames(word);
  return name !== 'output' && word === unknownValue(name);
}

/** Text that cannot be parsed is judged by its words alone. */
function unparsed(text: string, { result }: CommandScope): Call {
  result.flow = 'complex';
  const clauses = text.split(/[\n;&|]/).map((clause) => clause.match(/[^\s"'`()<>]+/g) ?? []);
  return { ...UNKNOWN, program: '', looksDisruptive: clauses.some((words) => suggestsDisruption(words, () => false)) };
}

function readText(text: string, scope: CommandScope): Call[] {
  const script = parseShell(text);
  if (script.problems.length > 0) return [unparsed(text, scope)];
  const { writes, inputs, loops } = inspect(script.statements, text, scope.result);
  const commands = withGeneratedCommands(withPipedText(text, simpleCommands(text, script)));
  if (commands.length === 2 && setsUpShell(text) && /^\s*(?:eval|source|\.) /.test(text))
    return [{ ...READ_ONLY, program: 'source', host: scope.host }];
  const calls: Call[] = [];
  let directory: string | undefined;
  for (const command of commands) {
    const located = directory === undefined ? command : { ...command, environment: { ...command.environment, PWD: directory } };
    calls.push(...readCommand(located, scope, calls.at(-1)));
    if (command.words[0] === 'cd') directory = absolutePath(command.words[1] ?? '~', directory);
  }
  const piped = script.statements.length === 1 && script.statements[0]!.command.type === 'Pipeline' ? editOfPipeline(commands) : {};
  if (piped.edit) calls.push({ ...calls.pop()!, ...piped });
  const shells = calls.filter(
    ({ program, effect, balancer }) =>
      effect.kind === 'unknown' && !balancer && (traitsOf(program).isShell || EXECUTES_INPUT.test(program)),
  );
  if (shells.length > 0) {
    // The input of `ssh HOST bash` runs on that host.
    const host = shells.length === 1 ? shells[0]!.host : scope.host;
    const printed = commands
      .filter(({ words }) => /^(?:echo|printf|cat|curl)$/.test(words[0]!))
      .map(({ words }) => words.slice(1).join(' '));
    for (const input of [...inputs, ...printed])
      calls.push(
        ...readNested(input, { ...scope, host }).map((call) => ({
          ...call,
          ...judged({ ...call, ...UNKNOWN }, { ...call.footprint, isUnknown: true }),
        })),
      );
  }
  if (calls.some(({ description }) => description === RUNS_TEXT.description) && printsDisruption(text))
    calls.push({ ...runsText(), program: 'sh', looksDisruptive: true, host: scope.host });
  if (writes.length > 0)
    calls.push({ ...redirection(commands, writes, directory), ...editOfRedirection(commands, writes, directory), host: scope.host });
  const polls = script.statements[0]?.command.type === 'While';
  return loops ? calls.map((call) => ({ ...call, immediate: false, ...(polls && { waits: true }) })) : calls;
}

/** Gives a command the text that is printed into its input. */
const withPipedText = (text: string, commands: ReturnType<typeof simpleCommands>): SimpleCommand[] =>
  commands.map((command, index) => {
    const previous = commands[index - 1];
    const input =
      previous && /^[\s\\]*\|[\s\\]*$/.test(text.slice(previous.span.end, command.span.start)) ? printedText(previous) : undefined;
    return input === undefined ? command : { ...command, input };
  });

const generators = lazy(() => registered('platformPrograms').flatMap(({ generates }) => generates ?? []));
const generatedCommand = (command: SimpleCommand): SimpleCommand | undefined => findResult(generators(), (read) => read(command));

/** A call that prints a command stands for that command, so the shell that it is piped into adds nothing. */
const withGeneratedCommands = (commands: readonly SimpleCommand[]): SimpleCommand[] =>
  commands.flatMap((command, index) => {
    const readsCommand =
      index > 0 && command.words.length === 1 && traitsOf(programOf(command)).isShell && generatedCommand(commands[index - 1]!);
    return readsCommand ? [] : (generatedCommand(command) ?? command);
  });

/** Records the control flow, and collects redirected files and here-documents. */
function inspect(statements: readonly Syntax.Statement[], text: string, result: CommandScope['result']) {
  const found = { writes: [] as string[], inputs: [] as string[], loops: false };
  for (const statement of statements) {
    const ignoresResult = (isAtEnd: boolean): void => {
      result.flow = isAtEnd && statement === statements.at(-1) && result.flow !== 'complex' ? 'unchecked' : 'complex';
    };
    visitShell(statement, (node) => {
      if (CONTROL_FLOW.has(node.type) || (node.type === 'Command' && !node.name)) result.flow = 'complex';
      if (node.type === 'While') found.loops = true;
      if (node.type === 'Statement' && node.background) ignoresResult(node === statement);
      if (node.type === 'AndOr' && node.operators.includes('||')) {
        const { pos, end } = node.commands.at(-1)!;
        ignoresResult(node.operators.indexOf('||') === node.operators.length - 1 && ['true', ':'].includes(text.slice(pos, end)));
      }
      if (node.type === 'HereDocBody') found.inputs.push(text.slice(node.pos, node.end));
      if (node.type === 'HereString' && node.target) found.inputs.push(node.target.value);
      if (node.type === 'Redirect' && node.target && isOutputFile(node.operator, node.target.value))
        found.writes.push(staticValue(node.target));
    });
  }
  return found;
}

function readNested(command: string | SimpleCommand, outer: CommandScope, previous?: Call): Call[] {
  const scope = { ...outer, depth: outer.depth + 1 };
  if (scope.depth > MAX_DEPTH || ++scope.result.nested > MAX_NESTED)
    return [unparsed(typeof command === 'string' ? command : command.words.join(' '), scope)];
  return typeof command === 'string' ? readText(command, scope) : readCommand(command, scope, previous);
}

/** A shell that reads its commands from its input or a substitution, or `eval` of a program's output. */
function runsUnknownText(command: SimpleCommand): boolean {
  const program = programOf(command);
  const { operands, has } = parseArguments(
    command.words.slice(1).filter((word) => word !== '-'),
    'o= O= *',
    true,
  );
  const isOutput = operands[0]?.startsWith(unknownValue('output')) || /^(?:<\(|\/dev\/stdin)/.test(operands[0] ?? '');
  if (traitsOf(program).isShell) return !has('n', 'version') && (operands.length === 0 || has('s') || isOutput);
  return /^(?:eval|source|\.)$/.test(program) && isOutput;
}

/** The client of a load balancer that ssh runs, with the input of ssh. */
function withRemoteInput(text: string, { words, input = '' }: SimpleCommand): SimpleCommand | undefined {
  const [command] = /[;&|<>\n(`]/.test(text) || words.some((word) => /^-[a-zA-Z]*[nf]|StdinNull/.test(word)) ? [] : simpleCommands(text);
  const client = command && { ...(unwrapLocally(command) ?? command), input };
  return client && readBalancerCommand(client) && client;
}

function readCommand(command: SimpleCommand, scope: CommandScope, previous: Call | undefined): Call[] {
  const { host } = scope;
  const own = readOwnScript(command);
  if (own) return [{ ...own, program: 'kubectl', host }];
  const wrapped = unwrap(command);
  if (wrapped?.host !== undefined && host === undefined) scope.result.connections++;
  const remote = typeof wrapped?.runs === 'string' && command.input !== undefined ? withRemoteInput(wrapped.runs, command) : undefined;
  if (remote) return readNested(remote, { ...scope, host: wrapped?.host ?? host });
  if (wrapped && !(typeof wrapped.runs === 'string' && wrapped.host === undefined && runsUnknownText(command)))
    return readNested(wrapped.runs, { ...scope, host: wrapped.host ?? host }, previous);
  const program = programOf(command);
  if (traitsOf(program).isShell && previous?.effect.kind === 'download-installer')
    return [
      { ...findResult(registered('platformInstaller'), ({ readRun }) => readRun)!(previous.effect.distribution, command), program, host },
    ];
  // An argument that only resembles a command does not change the control flow.
  const { flow } = scope.result;
  const call = readCall(command, (inner) => readNested(inner, scope));
  scope.result.flow = flow;
  const target = call.host ?? (call.mayRunOnController && host ? machineOfController(host) : host);
  return [{ ...call, ...(runsUnknownText(command) && runsText()), host: target }];
}
