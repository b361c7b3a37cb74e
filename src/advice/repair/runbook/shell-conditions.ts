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

/** Whether a function runs its first real command in every case. A wrapper for dry runs does not. */
function alwaysRuns({ body }: Syntax.Function): boolean {
  if (body.type !== 'BraceGroup') return false;
  const first = body.body.commands.find(({ command }) => command.type !== 'Command' || !PREPARES.test(programOf(command)))?.command;
  const command = first?.type === 'AndOr' ? first.commands[0] : first;
  return command?.type === 'Command' && !/^(?:\[|test)$/.test(programOf(command)) && !command.name?.text.includes('$');
}

/** A variable in place of the program may hold `echo`, unless the script gives it one literal value. */
function isAlwaysRun(command: Syntax.Command, text: string): boolean {
  const nodes = nodesOf(text);
  const variable = /\$\{?(\w+)/.exec(command.name?.text ?? '')?.[1];
  if (variable !== undefined) {
    const values = nodes.filter((node) => node.type === 'Assignment' && node.name === variable);
    return values.length === 1 && /=\(?["']?(?:ssh|kubectl|oc|sudo|\/)/.test(text.slice(values[0]!.pos, values[0]!.end));
  }
  return nodes.every((node) => node.type !== 'Function' || node.name.value !== programOf(command) || alwaysRuns(node));
}

/** Commands whose failure ends the work, as opposed to tests that decide whether there is any. */
const WORK =
  /^(?:sudo +)?(?:\w+=\S* +)*(?:apt(?:-get)?|apt-mark|yum|dnf|zypper|apk|systemctl +(?:daemon-reload|restart|stop)|sync|sleep)\b/;

/** Whether the script that a command passes to another host has a condition of its own. */
function decidesRemotely({ args }: Syntax.Command): boolean {
  return args.some((word) => {
    const script = word.type === 'Word' ? staticValue(word) : '';
    const isTest = (part: Syntax.SyntaxNode): boolean => !WORK.test(script.slice(part.pos, part.end));
    const isDecision = (node: Syntax.SyntaxNode): boolean =>
      node.type === 'If' || node.type === 'Case' || (node.type === 'AndOr' && isTest(node.commands[0]!) && !endsInNothing(node, 1));
    return /\s/.test(script) && nodesOf(script).some(isDecision);
  });
}

/** Whether all that follows in a list is `|| true`. */
const endsInNothing = ({ commands, operators }: Syntax.AndOr, from: number): boolean =>
  commands.slice(from).every((member, index) => operators[from + index - 1] === '||' && /^(?:true|:)$/.test(programOf(member)));

const JUMPS = /\b(?:continue|break|return)\b/;

/** Undefined if that condition is not certain, as in a pipeline, behind a wrapper for dry runs, or on another host. */
export function ownStatement(text: string, span: Span): OwnStatement | undefined {
  const statement = statementAround(text, span);
  if (!statement) return undefined;
  const list = statement.command;
  const members = list.type === 'AndOr' ? list.commands : [list];
  const index = members.findIndex((member) => contains(member, span.start));
  const member = members[index];
  const command = member?.type === 'Pipeline' && member.prefixes.length === 0 ? member.commands[0] : member;
  if (command?.type !== 'Command' || !contains(command, span.start)) return undefined;
  if (!isAlwaysRun(command, text) || decidesRemotely(command) || JUMPS.test(text.slice(command.end, statement.end))) return undefined;
  if (list.type !== 'AndOr' || index === 0) return { statement, command };
  const isNegated = list.operators[index - 1] === '||';
  if (statement.background || (isNegated && index > 1) || !endsInNothing(list, index + 1)) return undefined;
  const condition = text.slice(statement.pos, members[index - 1]!.end);
  return condition.includes('\n') ? undefined : { statement, command, condition: isNegated ? `! ${condition}` : condition };
}
