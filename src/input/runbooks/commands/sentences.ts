/** Tells a text for people among the arguments of an unknown program from a command that the program may run. */
import { hasUnknown } from '../../../source/shell.js';
import { lookUpFootprint } from '../footprints/table.js';
import { suggestsDisruption } from './disruptive.js';
import { isKnownProgram, isTool } from './programs.js';

/** A subcommand is an imperative, and a message reports what is or was done. */
const PARTICIPLE = /^[A-Za-z]+(?:ing|ed)[.!]*$/;

/** reboot(8) of systemd refuses more than one operand. */
function isClause(clause: string): boolean {
  const [first = '', ...rest] = clause.match(/\S+/g) ?? [];
  if (rest.length === 0) return first === '' || PARTICIPLE.test(first);
  const hasOnlyWords = (rest.length > 1 || PARTICIPLE.test(rest[0]!)) && !rest.some((word) => word.startsWith('-'));
  if (first === 'reboot' || hasUnknown(first)) return hasOnlyWords && !isKnownProgram(rest[0]!);
  const isScript = /[/=]|\.\w+$/.test(first) || (/[-_]/.test(first) && suggestsDisruption([first], () => false));
  return !isScript && !isKnownProgram(first) && !lookUpFootprint(first, rest) && !rest.some(isTool);
}

/** A single word in lower case may be a state that the program brings about, as in `stopped`. */
export function isSentence(argument: string): boolean {
  const text = argument.replace(/^--[\w-]+=/, '');
  return /^[A-Z]|\s/.test(text) && !/`|\$\(/.test(text) && text.split(/[;|&\n]/).every(isClause);
}
