/** Where new lines go around a statement of a script. */
import { parseShell, type Syntax, visitShell } from '../../../source/shell.js';
import type { Source } from '../../../source/source.js';
import { type Edit, eolOf, insertLines, lineEnd, lineStart } from '../edit.js';
import type { InsertedLines } from './insertions.js';
import type { OwnStatement } from './shell-conditions.js';

/** `after` follows the statement, or else the later one that ends at `end`. */
export type Layout = (lines: InsertedLines, end: number | undefined) => Edit[];

type Loop = Syntax.For | Syntax.While;

const indentAt = (text: string, offset: number): string => /^[ \t]*/.exec(text.slice(lineStart(text, offset)))![0];

function ownLines(source: Source, own: Syntax.Statement): Layout {
  const { text } = source;
  const indent = indentAt(text, own.pos);
  return ({ before, pauses, after }, end = own.end) => [
    ...insertLines(source, lineStart(text, own.pos), indent, before),
    ...insertLines(source, lineEnd(text, own.end), indent, pauses),
    ...insertLines(source, lineEnd(text, end), indent, after),
  ];
}

/** Turns `CONDITION && command` into an `if` that also holds the new lines. */
function underCondition({ file, text }: Source, { statement, command, condition }: OwnStatement): Layout {
  const outer = eolOf(text) + indentAt(text, statement.pos);
  const inside = (lines: readonly string[]): string => lines.map((line) => `${outer}  ${line}`).join('');
  const end = text.slice(0, lineEnd(text, statement.end)).replace(/\r?\n$/, '').length;
  return ({ before, pauses, after }) => [
    { file, start: statement.pos, end: command.pos, text: `if ${condition}; then${inside([...before, ''])}` },
    { file, start: end, end, text: `${inside([...pauses, ...after])}${outer}fi` },
  ];
}

/** Replaces the semicolons of the loop's body with line breaks. */
function unfolded({ file, text }: Source, loop: Loop, own: Syntax.Statement): Layout {
  const outer = eolOf(text) + indentAt(text, loop.pos);
  const inner = `${outer}  `;
  const breakBefore = (end: number, lineBreak: string): Edit => {
    const start = text.slice(0, end).trimEnd().replace(/;$/, '').trimEnd().length;
    return { file, start, end, text: lineBreak };
  };
  const breaks = [...loop.body.commands.map(({ pos }) => breakBefore(pos, inner)), breakBefore(loop.end - 'done'.length, outer)];
  return ({ before, pauses, after }, end = own.end) => [
    ...breaks,
    { file, start: own.pos, end: own.pos, text: before.map((line) => line + inner).join('') },
    { file, start: own.end, end: own.end, text: pauses.map((line) => inner + line).join('') },
    { file, start: end, end, text: after.map((line) => inner + line).join('') },
  ];
}

function oneLineLoopAround(text: string, own: Syntax.Statement): Loop | undefined {
  let loop: Loop | undefined;
  for (const statement of parseShell(text).statements)
    visitShell(statement, (node) => {
      if (node.type !== 'For' && node.type !== 'While') return;
      if (node.body.commands.some(({ pos }) => pos === own.pos) && /^.*done$/.test(text.slice(node.pos, node.end))) loop = node;
    });
  return loop;
}

/** A loop that is written on one line gets a line for each of its statements. Any other statement must have its lines to itself. */
export function layoutOf(source: Source, own: OwnStatement): Layout | undefined {
  const { text } = source;
  const { statement, condition } = own;
  const loop = oneLineLoopAround(text, statement);
  if (loop) return statement.background || condition !== undefined ? undefined : unfolded(source, loop, statement);
  const leading = text.slice(lineStart(text, statement.pos), statement.pos);
  const trailing = text.slice(statement.end, lineEnd(text, statement.end));
  const hasDocument = text.slice(statement.pos, statement.end).includes('<<');
  if (leading.trim() !== '' || hasDocument) return undefined;
  if (condition !== undefined) return /^\s*(?:#.*\s*)?$/.test(trailing) ? underCondition(source, own) : undefined;
  return /^[\s&]*(?:; *(?:sleep \w+)? *)?(?:#.*)?\s*$/.test(trailing) ? ownLines(source, statement) : undefined;
}
