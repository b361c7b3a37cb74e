/** The commands `s`, `d`, `p`, `h`, `H`, `g`, `a`, `i` and `c` of sed, with addresses. */
import { type Filter, giveUp, joinLines, type Spend, splitLines, unescape, knownArguments, expressionsOf } from './evaluation.js';
import { fromBasic, regexFor } from './patterns.js';
import { escapeRegex } from '../../../model/regex.js';

interface Line {
  text: string | undefined;
  readonly number: number;
  readonly last: number;
  readonly printed: string[];
  readonly appended: string[];
  readonly hold: { text: string };
}
type Compile = (pattern: string, subject: string, flags?: string) => RegExp;

const ADDRESS = String.raw`(\d+|\$|/(?:\\.|[^/\\])*/)`;
const COMMAND = new RegExp(String.raw`^(?:${ADDRESS}(?:,${ADDRESS})?)?\s*(!?)\s*([dphHg]|s\W.*)$`);

/** A semicolon ends a command, unless it is in an address or in a substitution. */
const STATEMENT = /(?=[^;\s])(?:\/(?:\\.|[^/\\])*\/|[^;s/])*(?:s([^\w\\])(?:(?:\\.|(?!\1)[^\\])*\1){2})?[^;]*/g;

/** The text of `a`, `i` and `c` reaches to the end of the script. A backslash keeps the spaces after it. */
const WITH_TEXT = new RegExp(String.raw`^\s*${ADDRESS}\s*([aic])[ \t]*(?:\\\n?)?((?:\\[^]|[^\\\n])+)\n?$`);

export function sedStatements(script: string): string[] {
  if (script.length > 1000) giveUp();
  return WITH_TEXT.test(script) ? [script] : [...script.matchAll(STATEMENT)].map(([statement]) => statement.trim());
}

/** Whether a line is in a range. It must be called for each line in order. */
function rangeOf(from: string | undefined, to: string | undefined, compile: Compile): (line: Line) => boolean {
  const isAt = (address: string, { text = '', number, last }: Line): boolean =>
    address.startsWith('/') ? compile(address.slice(1, -1), text).test(text) : number === (address === '$' ? last : Number(address));
  let isInside = false;
  return (line) => {
    if (from === undefined || to === undefined) return from === undefined || isAt(from, line);
    if (isInside) {
      isInside = !isAt(to, line);
      return true;
    }
    const starts = isAt(from, line);
    isInside = starts && !(Number(to) <= line.number);
    return starts;
  };
}

function textCommand([, address, command, escaped]: readonly string[], compile: Compile, spend: Spend): (line: Line) => void {
  const text = escaped!.replaceAll(/\\[^]/g, (token) => unescape(token).at(-1)!);
  const isSelected = rangeOf(address, undefined, compile);
  return (line) => {
    if (line.text === undefined || !isSelected(line)) return;
    spend(0.1 + text.length / 10);
    (command === 'a' ? line.appended : line.printed).push(text);
    if (command === 'c') line.text = undefined;
  };
}

function commandOf(script: string, compile: Compile, spend: Spend): (line: Line) => void {
  const withText = WITH_TEXT.exec(script);
  if (withText) return textCommand(withText, compile, spend);
  const [, from, to, negation, command = ''] = COMMAND.exec(script) ?? giveUp();
  const [, pattern = '', replacement = '', flags] = command.split(new RegExp(`(?<!\\\\)${escapeRegex(command[1] ?? '/')}`));
  if (command.length > 1 && !/^g?p?$/.test(flags ?? '?')) giveUp();
  const template = replacement.replaceAll(/\\.|[&$]/g, (token) => {
    if (/\\[LUEul]/.test(token)) giveUp();
    return /[\d&$]/.test(token) && token !== '\\&' ? `$${token.at(-1)}` : unescape(token).at(-1)!;
  });
  const isSelected = rangeOf(from, to, compile);
  return (line) => {
    const { text, printed, hold } = line;
    spend(0.1 + ((text?.length ?? 0) * (template.length + 1) + line.hold.text.length) / 1000);
    if (text === undefined || isSelected(line) === (negation === '!')) return;
    if (command === 'd') line.text = undefined;
    else if (command === 'p') printed.push(text);
    else if (command === 'h') hold.text = text;
    else if (command === 'H') hold.text += `\n${text}`;
    else if (command === 'g') line.text = hold.text;
    else {
      const regex = compile(pattern, text, flags!.replace('p', ''));
      line.text = text.replace(regex, template);
      if (flags!.includes('p') && text.search(regex) >= 0) printed.push(line.text);
    }
  };
}

export const sed: Filter = (args, input, spend) => {
  const options = knownArguments(args, 'e= n E r');
  const compile: Compile = (pattern, subject, flags) =>
    regexFor(options.has('E', 'r') ? pattern : fromBasic(pattern), subject, spend, flags);
  const commands = expressionsOf(options)
    .flatMap(sedStatements)
    .map((script) => commandOf(script, compile, spend));
  const printed: string[] = [];
  const hold = { text: '' };
  splitLines(input).forEach((text, index, { length }) => {
    const line: Line = { text, number: index + 1, last: length, printed, appended: [], hold };
    for (const command of commands) command(line);
    if (line.text !== undefined && !options.has('n')) printed.push(line.text);
    printed.push(...line.appended);
  });
  return joinLines(printed);
};
