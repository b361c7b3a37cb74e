/** The values that a command writes to a secret store. Each is a credential, whatever its key. */
import { lazy } from '../../model/memoize.js';
import { fromSubjects } from '../../model/registry.js';
import type { Span } from '../source.js';
import { GAP } from './programs.js';

const commandPattern = lazy(() => {
  const commands = [`op${GAP}item${GAP}(?:create|edit)`, ...fromSubjects(({ storesCredentials }) => storesCredentials)];
  return new RegExp(String.raw`\b(?:${commands.join('|')})\b`, 'g');
});

/** The limits keep the search linear in a text with unclosed quotes. The quotes may be escaped, as in the command of ssh. */
const QUOTED = String.raw`\\"[^\n]{0,8192}?\\"|"(?:\\.|[^"\\]){0,8192}"|'[^']{0,8192}'`;
const UNQUOTED = String.raw`(?:\$\([^)\n]{0,400}\)|\{\{[^}\n]{0,200}\}\}|\\[^\s"]|[^\s;|&<>"'\x60\\]){1,8192}`;
/** A quote in any other position closes a string around the command. */
const ARGUMENT = new RegExp(`${GAP}((?:[\\w./-]{1,200}=)?(?:${QUOTED})|${UNQUOTED})`, 'y');
const KEY = /^(\\?["'])?[^\s="'-][^="']{0,200}=(\\?["'])?/;

/** The value of `KEY=VALUE`, without its quotes. `@FILE` names a file. */
function valueOf(argument: string, offset: number): Span | undefined {
  const [key, outerQuote, innerQuote] = KEY.exec(argument) ?? [];
  if (key === undefined) return undefined;
  const start = outerQuote && innerQuote ? key.length - innerQuote.length : key.length;
  if (argument[start] === '@') return undefined;
  // A comma may end an entry of a flow mapping.
  const closing = outerQuote ?? innerQuote ?? (argument.endsWith(',') ? ',' : '');
  return { start: offset + start, end: offset + argument.length - closing.length };
}

export function* storedValues(text: string): Generator<Span> {
  let done = 0;
  for (const command of text.matchAll(commandPattern())) {
    if (command.index < done) continue;
    done = command.index + command[0].length;
    for (let argument = argumentAt(text, done); argument; argument = argumentAt(text, done)) {
      done += argument[0].length;
      const value = valueOf(argument[1]!, done - argument[1]!.length);
      if (value) yield value;
    }
  }
}

function argumentAt(text: string, at: number): RegExpExecArray | null {
  ARGUMENT.lastIndex = at;
  return ARGUMENT.exec(text);
}
