/** Scripts that a shell cannot read to their end. */
import { parseShell, type ShellScript, type Syntax, visitShell } from '../../source/shell.js';
import type { SyntaxProblem } from '../../source/source.js';

const ESCAPE = '\u001B';
/** How many places are tried as the end of the valid part. */
const MAX_CUTS = 4;

/** The first word of a command that has a color code outside quotes, as in a script that was copied from a terminal. */
function coloredWord(statements: readonly Syntax.Statement[]): number | undefined {
  let found: number | undefined;
  for (const statement of statements)
    visitShell(statement, (node) => {
      if (node.type !== 'Command' || !node.name || /^(?:echo|printf)$/.test(node.name.value)) return;
      found ??= [node.name, ...node.args].find(({ type, text }) => type === 'Word' && text.split(/["']/, 1)[0]!.includes(ESCAPE))?.pos;
    });
  return found;
}

/** The first reason why a text is no valid script. */
export function syntaxErrorOf(text: string, { statements, problems: [problem] }: ShellScript): SyntaxProblem | undefined {
  const at = (start: number, message: string): SyntaxProblem => ({ message, span: { start, end: start + 1 } });
  if (text.startsWith('#') && text.includes('\r') && !text.includes('\n')) return at(0, 'the lines end with CR alone: convert them to LF');
  const colored = text.includes(ESCAPE) ? coloredWord(statements) : undefined;
  if (colored !== undefined) return at(colored, 'this command contains terminal color codes: remove them');
  return problem && { ...problem, message: `invalid shell syntax: ${problem.message}` };
}

/** A shell reads and runs one complete command at a time. This is the length of what it has run when it meets an error. */
export function validLength(text: string, { statements }: ShellScript, { span }: SyntaxProblem): number {
  const starts = [...statements.map(({ pos }) => pos).filter((pos) => pos < span.start), span.start];
  const cuts = starts.slice(-MAX_CUTS).map((start) => text.slice(0, start).lastIndexOf('\n') + 1);
  return cuts.findLast((cut) => parseShell(text.slice(0, cut)).problems.length === 0) ?? 0;
}
