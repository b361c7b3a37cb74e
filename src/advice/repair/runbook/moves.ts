/** Moves a line of a script within its list of statements. */
import { parseShell } from '../../../source/shell.js';
import type { Source, Span } from '../../../source/source.js';
import { type Edit, lineEnd, lineStart } from '../edit.js';
import { endOfWaits, FILLER, followingStatements, WAIT } from './own-waits.js';

const linesOf = (text: string, { start, end }: Span): Span => ({ start: lineStart(text, start), end: lineEnd(text, end - 1) });

function isOneCommand(lines: string): boolean {
  const [statement, ...others] = parseShell(lines).statements;
  return statement?.command.type === 'Command' && others.length === 0;
}

const moved = ({ file, text }: Source, own: Span, offset: number): Edit[] => [
  { file, ...own, text: '' },
  { file, start: offset, end: offset, text: text.slice(own.start, own.end) },
];

/** Behind a command, the line goes after the waits that follow that command. No edits unless both always run together. */
export function scriptMove(source: Source, command: Span, side: 'before' | 'after', other: Span): Edit[] {
  const { text } = source;
  const own = linesOf(text, command);
  const [first, last] = command.start < other.start ? [command, other] : [other, command];
  const following = followingStatements(text, first.start);
  const isSibling = first.start === last.start || following.some(({ start }) => start === last.start);
  if (
    !isSibling ||
    !isOneCommand(text.slice(own.start, own.end)) ||
    /\b(?:continue|break|return)\b/.test(text.slice(first.start, last.start))
  )
    return [];
  if (side === 'before') return moved(source, own, lineStart(text, other.start));
  const later = followingStatements(text, other.start).filter(({ start }) => start !== command.start);
  return moved(source, own, lineEnd(text, (endOfWaits(text, later, () => false, WAIT, FILLER) ?? other.end) - 1));
}
