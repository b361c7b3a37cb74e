/** Finds where a `premortem:` comment would apply to a line. */
import type { CommentPosition } from '../../../model/question.js';
import { parseShell, type Syntax, visitShell } from '../../../source/shell.js';
import { isShellFile } from '../shell/calls.js';

/** The lines of a command or task, counted from 0. `isCompound`: it is a loop or a condition. `isPoll`: a `while` or `until` loop. */
interface Extent {
  readonly first: number;
  readonly last: number;
  readonly isCompound: boolean;
  readonly isPoll?: boolean;
}

export interface Commentable extends CommentPosition, Pick<Extent, 'isCompound' | 'isPoll'> {
  /** The last line to which the comment applies. */
  readonly endLine: number;
}

const COMPOUND = /^(?:If|Case|For|Select|ArithmeticFor|While|Function|BraceGroup|Subshell)$/;
const HERE_DOCUMENT = /(?<!<)<<-?\s*["'\\]?(\w+)/;
const ENDS_LINE = /^[\s;&]*(?:#.*)?\r?$/;
const FENCE = /^\s*(?:```|~~~)/;
const PROMPT = /^\s*(?:\S*[$%]) /;

const indentOf = (line: string): string => /^\uFEFF?([ \t]*)/.exec(line)![1]!;
const isCompound = (command: Syntax.Statement['command']): boolean =>
  COMPOUND.test(command.type === 'Redirected' ? command.command.type : command.type);

/** A here-document follows the end of its statement. */
function endOf({ pos, end, command }: Syntax.Statement, text: string): number {
  const delimiter = isCompound(command) ? undefined : HERE_DOCUMENT.exec(text.slice(pos, end))?.[1];
  const close = delimiter === undefined ? null : new RegExp(`^\\s*${delimiter}\\s*?$`, 'm').exec(text.slice(end));
  return close ? end + close.index + close[0].length : end;
}

/** The innermost statement around a line that has its lines to itself. The text of a command, such as its input, has none. */
function statementAround(lines: readonly string[], index: number): Extent | undefined {
  const text = lines.join('\n');
  const lineOf = (offset: number): number => text.slice(0, offset).split('\n').length - 1;
  const start = lines.slice(0, index).reduce((sum, { length }) => sum + length + 1, 0);
  const end = start + lines[index]!.length;
  let found: Syntax.Statement | undefined;
  for (const statement of parseShell(text).statements)
    visitShell(statement, (node) => {
      if (node.type !== 'Statement') return node.type !== 'Command';
      if (node.pos > end || endOf(node, text) <= start) return false;
      if (text.slice(text.lastIndexOf('\n', node.pos) + 1, node.pos).trim() === '') found = node;
      return true;
    });
  if (!found || !ENDS_LINE.test(text.slice(found.end).split('\n', 1)[0]!)) return undefined;
  const { pos, command } = found;
  return { first: lineOf(pos), last: lineOf(endOf(found, text) - 1), isCompound: isCompound(command), isPoll: command.type === 'While' };
}

/** In a block with prompts, a comment would be read as output. */
function statementInFence(lines: readonly string[], index: number): Extent | undefined {
  const fences = [...lines.keys()].filter((number) => FENCE.test(lines[number]!));
  const count = fences.filter((number) => number < index).length;
  if (count % 2 === 0 || fences.includes(index)) return undefined;
  const start = fences[count - 1]! + 1;
  const block = lines.slice(start, fences[count]);
  const extent = block.some((line) => PROMPT.test(line)) ? undefined : statementAround(block, index - start);
  return extent && { ...extent, first: extent.first + start, last: extent.last + start };
}

/** A task is located at the key of its module, and begins at the dash to the left of that key. */
function taskAround(lines: readonly string[], index: number): Extent | undefined {
  const column = /^\s*(?:- +)?/.exec(lines[index]!)![0].length;
  const first = lines.slice(0, index + 1).findLastIndex((line) => /^\s*[^\s#]/.test(line) && indentOf(line).length < column);
  return /^\s*- +[^\s{]/.test(lines[first] ?? '') ? { first, last: index, isCompound: false } : undefined;
}

function extentOf(file: string, text: string, lines: readonly string[], index: number): Extent | undefined {
  if (/\.(?:md|markdown)$/i.test(file)) return statementInFence(lines, index);
  if (/\.ya?ml$/i.test(file)) return /(?:^|\/)Taskfile/i.test(file) ? undefined : taskAround(lines, index);
  return isShellFile(file, text) ? statementAround(lines, index) : undefined;
}

/** Undefined if no comment can apply to the line, or if one does already. */
export function commentPosition(file: string, text: string, line: number): Commentable | undefined {
  const lines = text.split('\n');
  const extent = line <= lines.length ? extentOf(file, text, lines, line - 1) : undefined;
  if (!extent) return undefined;
  const { first, last, ...kind } = extent;
  const commentsAbove = lines.slice(0, first).findLastIndex((one) => !/^\s*(?:#|$)/.test(one)) + 1;
  if (lines.slice(commentsAbove, last + 1).some((one) => /#\s*premortem:/.test(one))) return undefined;
  const eol = lines[0]!.endsWith('\r') ? '\r\n' : '\n';
  return { file, line: first + 1, endLine: last + 1, indent: indentOf(lines[first]!), eol, ...kind };
}
