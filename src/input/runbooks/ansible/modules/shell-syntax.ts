/** The command module has no shell: outside quotes, line breaks are spaces and operators are text. */
import { isKnownProgram } from '../../commands/programs.js';
import type { Call } from './call.js';

const SYNTAX = /'[^']*'|"(?:\\.|[^"\\])*"|\\.|[\n;&|<>()#`]/gs;
const QUOTED = /'[^']*'|"(?:\\.|[^"\\])*"/gs;
const OPERATOR = /(?<=\s)(?:&&|\|\|?)(?=\s)|(?<=[^\s\\]);(?=\s)/;
/** These programs start a shell, which gives the operators their meaning. */
const STARTS_SHELL = /(?:^|[\s/])(?:ssh|watch|xargs|su)\s/;

const literal = (part: string): string => (/^\\?\n$/.test(part) ? ' ' : part.length === 1 ? `\\${part}` : part);

/** A further line may hold arguments. One that starts with the same program again is meant as a command. */
function repeatsProgram(text: string): boolean {
  const [first = '', ...others] = text.split(/(?<!\\)\n/).map((line) => /^\s*(?:sudo +)?([\w.-]+) /.exec(line)?.[1]);
  return isKnownProgram(first) && others.includes(first);
}

/** What the module does with the shell syntax in a command. Undefined if there is none. */
function misreadingOf(written: string): string | undefined {
  const bare = written.replaceAll(QUOTED, '_');
  if (STARTS_SHELL.test(bare)) return undefined;
  const operator = OPERATOR.exec(bare)?.[0];
  if (operator !== undefined) return `passes ${operator} to the program as an argument`;
  return repeatsProgram(bare) ? 'joins these lines into one command' : undefined;
}

/** The shell command that does the same as the command module. Reports the syntax that only a shell understands. */
export function withoutShell({ run: { context }, at }: Call, written: string): string {
  const misreading = misreadingOf(written);
  if (misreading !== undefined) {
    if (context.readsAsMeant) return written;
    const message = `the command module has no shell, so it ${misreading}`;
    context.report({ at, severity: 'warning', message, advice: '', repair: 'use the shell module', hasEvidentMeaning: true });
  }
  return written.replaceAll(SYNTAX, literal);
}
