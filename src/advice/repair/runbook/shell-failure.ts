/** Makes a script exit when one of its commands fails. The command itself stays as it is. */
import type { Source, Span } from '../../../source/source.js';
import type { Edit } from '../edit.js';
import { statementAround } from './shell-conditions.js';

/** What follows `||` instead of a fallback. One that does more than print may still make up for the failure. */
function exiting(fallback: string): string {
  if (fallback === 'true' || fallback === ':') return 'exit 1';
  return /^(?:echo|printf|log\w*|warn\w*)\s/.test(fallback) ? `{ ${fallback}; exit 1; }` : `${fallback} || exit 1`;
}

/** No edits for a pipeline, a longer list or a background job. */
export function exitOnFailure({ file, text }: Source, span: Span): Edit[] {
  const statement = statementAround(text, span);
  if (!statement || statement.background) return [];
  const { command } = statement;
  if (command.type === 'Command') return [{ file, start: command.end, end: command.end, text: ' || exit 1' }];
  if (command.type !== 'AndOr' || command.operators.join() !== '||') return [];
  const fallback = command.commands[1]!;
  if (fallback.type !== 'Command' || fallback.pos <= span.start) return [];
  return [{ file, start: fallback.pos, end: fallback.end, text: exiting(text.slice(fallback.pos, fallback.end)) }];
}
