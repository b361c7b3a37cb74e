/** The steps of a shell script in their written order, with each function in the place of its call. */
import { parseShell, simpleCommands, type Syntax, visitShell } from '../../../src/source/shell.js';
import { effectsOfCall } from './effects.js';
import type { Edit, Effect, Part, Step } from './steps.js';

interface Context {
  readonly path: readonly Part[];
  readonly callers: readonly string[];
  /** A failure here stops the run through `set -e`. */
  readonly exitsOnError: boolean;
  /** So does a failure that the current function returns. */
  readonly returnStops: boolean;
}

const QUIET = /^(?:local|declare|export|true|:|\[|test|shift|return|continue|break|exit)$/;

function nodesIn(root: Syntax.SyntaxNode): Syntax.SyntaxNode[] {
  const nodes: Syntax.SyntaxNode[] = [];
  visitShell(root, (node) => void nodes.push(node));
  return nodes;
}

/** The call of `CALL || HANDLER`, of `if ! CALL; then HANDLER; fi` or of a statement that is only a call. */
function guardedCall({ command, background }: Syntax.Statement): { call?: Syntax.SyntaxNode; handler?: Syntax.SyntaxNode } {
  if (background) return {};
  if (command.type === 'AndOr') return command.operators.join() === '||' ? { call: command.commands[0], handler: command.commands[1] } : {};
  if (command.type !== 'If') return { call: command };
  const test = command.clause.commands[0].command;
  const isNegated = test.type === 'Pipeline' && test.commands.length === 1 && test.prefixes[0]?.type === 'Negation';
  const isSimple = command.clause.commands.length === 1 && command.elif.length === 0 && !command.else;
  return isNegated && isSimple ? { call: test.commands[0], handler: command.then } : {};
}

export function shellSteps(file: string, text: string): Step[] {
  const { statements, problems } = parseShell(text);
  if (problems.length > 0) return [];
  const functions = new Map(
    statements.flatMap(nodesIn).flatMap((node) => (node.type === 'Function' ? [[node.name.value, node.body]] : [])),
  );
  const calls = new Map(simpleCommands(text).map((call) => [call.span.start, call]));
  const replace = ({ pos, end }: Syntax.SyntaxNode, by: string): Edit => ({ file, start: pos, end, text: by });
  const textOf = ({ pos, end }: Syntax.SyntaxNode) => text.slice(pos, end);
  // The body of a here-document follows its command, so an edit of the command would leave it behind.
  const isEditable = (node: Syntax.SyntaxNode) => !nodesIn(node).some(({ type }) => type === 'HereDoc');
  const steps: Step[] = [];

  function stops(handler: Syntax.SyntaxNode, returnStops: boolean): boolean {
    if (handler.type === 'BraceGroup') return stops(handler.body, returnStops);
    if (handler.type === 'CompoundList') return handler.commands.slice(-1).some(({ command }) => stops(command, returnStops));
    if (handler.type !== 'Command') return false;
    const body = functions.get(handler.name?.value);
    if (body) return /\bexit\b[^\n;]*[\s;]*\}$/.test(textOf(body));
    return handler.name?.value === 'exit' || (returnStops && /^return [1-9]/.test(textOf(handler)));
  }

  function readCall(command: Syntax.Command, context: Context, stopping?: Syntax.Statement): void {
    const { words = [], input } = calls.get(command.pos) ?? {};
    const effects: Effect[] = words.length === 0 || QUIET.test(words[0]) ? ['message'] : effectsOfCall(words, input);
    const body = functions.get(words[0]);
    if (body && effects.length === 0 && !context.callers.includes(words[0]))
      return read(body, { ...context, callers: [...context.callers, words[0]], returnStops: stopping !== undefined });
    const names = [...command.prefix, ...command.args].flatMap((item) => (item.type === 'Assignment' ? [item.name] : []));
    steps.push({
      effects,
      path: [...context.path, { ...replace(command, textOf(command)), sequence: command }],
      sets: names,
      ...(isEditable(command) && { removal: [replace(command, 'true')] }),
      ...(stopping &&
        isEditable(stopping) &&
        !textOf(command).includes('||') && { ignoring: replace(stopping, `${textOf(command)} || true`) }),
    });
  }

  function readStatement(statement: Syntax.Statement, sequence: object, outer: Context): void {
    const loop = statement.command.type === 'Redirected' ? statement.command.command : statement.command;
    const isLoop = loop.type === 'For' || loop.type === 'ArithmeticFor' || (loop.type === 'While' && /\bread\b/.test(textOf(loop.clause)));
    const part = { ...replace(statement, textOf(statement)), sequence, isLoop, ...(isEditable(statement) && { filler: 'true' }) };
    const context = { ...outer, path: [...outer.path, part] };
    const { call, handler } = guardedCall(statement);
    if (call?.type !== 'Command') return read(statement.command, context);
    const isStopping = handler ? stops(handler, context.returnStops) : context.exitsOnError;
    for (const word of [...call.prefix, ...call.args]) read(word, { ...context, exitsOnError: false });
    readCall(call, { ...context, exitsOnError: context.exitsOnError && !handler }, isStopping ? statement : undefined);
    if (handler) read(handler, context);
  }

  function read(root: Syntax.SyntaxNode, context: Context): void {
    const tested = { ...context, exitsOnError: false, returnStops: false };
    const conditions = new Set<Syntax.SyntaxNode>();
    visitShell(root, (node) => {
      if ('clause' in node) conditions.add(node.clause);
      if (node.type === 'Command') readCall(node, tested);
      if (node.type !== 'CompoundList' && node.type !== 'Script') return node.type !== 'Function';
      const isTested = conditions.has(node) || node.type === 'Script' || root.type === 'AndOr' || root.type === 'Pipeline';
      const sequence = {};
      for (const statement of node.commands) readStatement(statement, sequence, isTested ? tested : context);
      return false;
    });
  }

  const exitsOnError = /^(?:set|#!\S+) (?:-[a-zA-Z]*e|-o errexit)/m.test(text) && !/\bset \+(?:\w*e|o errexit)/.test(text);
  for (const statement of statements) readStatement(statement, statements, { path: [], callers: [], exitsOnError, returnStops: false });
  return steps;
}
