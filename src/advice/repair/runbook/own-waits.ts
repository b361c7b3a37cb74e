/**
 * The waits that a runbook already has after a step. New waits go below them: once a host is back, a wait for it to go down would never
 * end.
 */
import { parseShell, type Syntax, visitShell } from '../../../source/shell.js';
import type { Span } from '../../../source/source.js';

/** The statements of a script that wait, and those that may stand between them. */
export const WAIT = /\b(?:while|until|for)\s[^]*\bsleep\s|\bkubectl\s.*\bwait\s/;
export const FILLER = /^(?:(?:sleep|echo|printf|log)\s|(?:local\s+)?\w+=)/;

/** The end of the last wait among the parts that follow a step. Only `filler` may lie between, and a part that `acts` ends the search. */
export function endOfWaits(
  text: string,
  parts: readonly Span[],
  acts: (part: Span) => boolean,
  wait: RegExp,
  filler: RegExp,
): number | undefined {
  let end: number | undefined;
  for (const part of parts) {
    const own = text.slice(part.start, part.end);
    if (acts(part)) break;
    if (wait.test(own)) end = part.end;
    else if (!filler.test(own)) break;
  }
  return end;
}

/** The statements of a script that follow an offset in the innermost list around it. */
export function followingStatements(text: string, offset: number): Span[] {
  const { statements } = parseShell(text);
  let siblings: readonly Syntax.Statement[] = statements;
  for (const statement of statements)
    visitShell(statement, (node) => {
      if (node.type === 'CompoundList' && node.pos <= offset && offset < node.end) siblings = node.commands;
    });
  return siblings.filter(({ pos }) => pos > offset).map(({ pos, end }) => ({ start: pos, end }));
}
