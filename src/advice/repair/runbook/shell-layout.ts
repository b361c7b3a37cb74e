/** Where new lines go around a statement of a script. */
import { parseShell, type Syntax, visitShell } from '../../../source/shell.js';
import type { Source, Span } from '../../../source/source.js';
import { type Edit, eolOf, insertLines, lineEnd, lineStart } from '../edit.js';
import type { InsertedLines } from './insertions.js';

export interface Layout {
  /** The text that the lines are put around. */
  readonly statement: Span;
  /** `after` follows the statement, or else the later one that ends at `end`. */
  readonly insert: (lines: InsertedLines, end: number | undefined) => Edit[];
}

type Loop = Syntax.For | Syntax.While;

const indentAt = (text: string, offset: number): string => /^[ \t]*/.exec(text.slice(lineStart(text, offset)))![0];

function ownLines(source: Source, command: Span): Layout {
  const { text } = source;
  const statement = { start: lineStart(text, command.start), end: lineEnd(text, command.end) };
  const indent = indentAt(text, command.start);
  return {
    statement,
    insert: ({ before, pauses, after }, end = command.end) => [
      ...insertLines(source, statement.start, indent, before),
      ...insertLines(source, statement.end, indent, pauses),
      ...insertLines(source, lineEnd(text, end), indent, after),
    ],
  };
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
  return {
    statement: { start: own.pos, end: own.end },
    insert: ({ before, pauses, after }, end = own.end) => [
      ...breaks,
      { file, start: own.pos, end: own.pos, text: before.map((line) => line + inner).join('') },
      { file, start: own.end, end: own.end, text: pauses.map((line) => inner + line).join('') },
      { file, start: end, end, text: after.map((line) => inner + line).join('') },
    ],
  };
}

/** A loop that is written on one line gets a line for each of its statements. */
export function layoutOf(source: Source, command: Span): Layout {
  const { text } = source;
  let layout = ownLines(source, command);
  for (const statement of parseShell(text).statements)
    visitShell(statement, (node) => {
      if (node.type !== 'For' && node.type !== 'While') return;
      const own = node.body.commands.find(({ pos, end }) => pos <= command.start && command.start < end);
      const isOneLine = /^.*done$/.test(text.slice(node.pos, node.end));
      if (own && isOneLine && !own.background) layout = unfolded(source, node, own);
    });
  return layout;
}
