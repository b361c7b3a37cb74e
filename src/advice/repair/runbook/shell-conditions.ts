/** The condition under which a command of a script runs. New lines must run under the same one. */
import { parseShell, staticValue, type Syntax, visitShell } from '../../../source/shell.js';
import type { Span } from '../../../source/source.js';

export interface OwnStatement {
  readonly statement: Syntax.Statement;
  readonly command: Syntax.Command;
  /** For `CONDITION && command` or `CONDITION || command`, the condition of the `if` that does the same. */
  readonly condition?: string;
}

const contains = ({ pos, end }: { readonly pos: number; readonly end: number }, offset: number): boolean => pos <= offset && offset < end;

function nodesOf(text: string): Syntax.SyntaxNode[] {
  const nodes: Syntax.SyntaxNode[] = [];
  for (const statement of parseShell(text).statements) visitShell(statement, (node) => void nodes.push(node));
  return nodes;
}

/** The innermost statement that contains a span. */
export const statementAround = (text: string, { start, end }: Span): Syntax.Statement | undefined =>
  nodesOf(text).findLast((node): node is Syntax.Statement => node.type === 'Statement' && node.pos <= start && end <= node.end);

const programOf = (node: Syntax.SyntaxNode): string => (node.type === 'Command' && node.name ? staticValue(node.name) : '');

const PREPARES = /^(?:|local|shift|echo|printf|log\w*|info)$/;

/** The first real command of a function, if that runs in every case. In a wrapper for dry runs, it does not. */
function firstCommandOf({ body }: Syntax.Function): Syntax.Command | undefined {
  if (body.type !== 'BraceGroup') return undefined;
  const first = body.body.commands.find(({ command }) => command.type !== 'Command' || !PREPARES.test(programOf(command)))?.command;
  const command = first?.type === 'AndOr' ? first.commands[0] : first;
  return command?.type === 'Command' && !/^(?:\[|test)$/.test(programOf(command)) ? command : undefined;
}

/** The values that are assigned to the variable with which a word starts. Undefined if it starts with none. */
function valuesOf(word: { readonly text: string } | undefined, nodes: readonly Syntax.SyntaxNode[]): string[] | undefined {
  const variable = /^"?\$\{?(\w+|[@*])/.exec(word?.text ?? '')?.[1];
  if (variable === undefined) return undefined;
  return nodes.flatMap((node) => (node.type === 'Assignment' && node.name === variable ? node.text.replace(/^[^=]*=\(?["']?/, '') : []));
}

/** A variable that holds a command may hold `echo` too, unless the script gives it one value. `nodes` are those of all its files. */
function isAlwaysRun(command: Syntax.Command, nodes: readonly Syntax.SyntaxNode[], callers: readonly string[] = []): boolean {
  const holdsCommands = (values: readonly string[] = []): boolean =>
    values.length > 1 && values.some((value) => /^echo\b|^[\w/-]+ /.test(value));
  if (command.args.some((word) => holdsCommands(valuesOf(word, nodes)))) return false;
  const programs = valuesOf(command.name, nodes);
  if (programs) return programs.length === 1 && /^(?:ssh|kubectl|oc|sudo|\/)/.test(programs[0]!);
  const name = programOf(command);
  return nodes.every((node) => {
    if (node.type !== 'Function' || node.name.value !== name || callers.includes(name)) return true;
    const first = firstCommandOf(node);
    return first !== undefined && isAlwaysRun(first, nodes, [...callers, name]);
  });
}

/** Commands whose failure ends the work, as opposed to tests that decide whether there is any. */
const WORK =
  /^(?:sudo +)?(?:\w+=\S* +)*(?:apt(?:-get)?|apt-mark|yum|dnf|zypper|apk|systemctl +(?:daemon-reload|restart|stop)|sync|sleep)\b/;

/** Whether a script, or one that it passes to another shell, has a condition of its own. */
export function hasCondition(script: string): boolean {
  const isTest = (part: Syntax.SyntaxNode): boolean => !WORK.test(script.slice(part.pos, part.end));
  return nodesOf(script).some((node) => {
    if (node.type === 'AndOr') return isTest(node.commands[0]!) && !endsInNothing(node, 1);
    return node.type === 'If' || node.type === 'Case' || (node.type === 'Command' && decidesRemotely(node));
  });
}

const decidesRemotely = ({ args }: Syntax.Command): boolean =>
  args.some((word) => word.type === 'Word' && /\s/.test(staticValue(word)) && hasCondition(staticValue(word)));

/** Whether all that follows in a list is `|| true`. */
const endsInNothing = ({ commands, operators }: Syntax.AndOr, from: number): boolean =>
  commands.slice(from).every((member, index) => operators[from + index - 1] === '||' && /^(?:true|:)$/.test(programOf(member)));

const JUMPS = /\b(?:continue|break|return)\b/;

/** Undefined if that condition is not certain, as in a pipeline, behind a wrapper for dry runs, or on another host. `files` may define its functions. */
export function ownStatement(text: string, span: Span, files: readonly string[] = [text]): OwnStatement | undefined {
  const statement = statementAround(text, span);
  if (!statement) return undefined;
  const list = statement.command;
  const members = list.type === 'AndOr' ? list.commands : [list];
  const index = members.findIndex((member) => contains(member, span.start));
  const member = members[index];
  const command = member?.type === 'Pipeline' && member.prefixes.length === 0 ? member.commands[0] : member;
  if (command?.type !== 'Command' || !contains(command, span.start)) return undefined;
  if (!isAlwaysRun(command, files.flatMap(nodesOf)) || decidesRemotely(command) || JUMPS.test(text.slice(command.end, statement.end)))
    return undefined;
  if (list.type !== 'AndOr' || index === 0) return { statement, command };
  const isNegated = list.operators[index - 1] === '||';
  if (statement.background || (isNegated && index > 1) || !endsInNothing(list, index + 1)) return undefined;
  const condition = text.slice(statement.pos, members[index - 1]!.end);
  return condition.includes('\n') ? undefined : { statement, command, condition: isNegated ? `! ${condition}` : condition };
}
