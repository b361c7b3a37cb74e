/** Finds the commands and the disruptive words of a line. It knows nothing about Markdown structure or about what the reader decided. */
import { isKnownProgram } from '../../commands/programs.js';
import { looksDisruptive } from '../../commands/steps.js';
import { type Kind, kindsNamed } from '../disruptions.js';
import { kindsInOtherLanguages } from '../languages.js';
import { inlineCode } from '../sentences.js';
import { type Excerpt, slice } from '../session.js';
import { isCommand, isComment, isUnknownDisruption, PROMPT } from '../transcript.js';
import { sourceOf } from '../words/words.js';

export interface Scanned extends Excerpt {
  /** Its disruptive commands. */
  readonly commands: readonly Excerpt[];
  /** The disruptions that its other words name. */
  readonly kinds: readonly Kind[];
}

/** A line with the lines that continue it. */
export const LINE = /(?:[^\r\n\\]+|\\(?:\r?\n)?)+/g;
const MARKERS = /^(?:[\s>#*+|-]|\d+[.)] |<\w[^<>]{0,80}>)*/;
const WORD = /[a-z\d./](?:[\w./-]*\w)?/gi;
const RUNS = new RegExp(String.raw`(?:\w;|sync; |&& ?|[$] |${sourceOf('run')}[:： ]{0,2})$`, 'i');
/** Ends a command that is not marked as code. */
const END = new RegExp(
  String.raw`[^ -~]|[\x60*;]|\]\(|~~|_(?!\w)|<\/|[,.:)](?: |$)|${sourceOf('functionWord')}| ${sourceOf('thirdPerson')}|$`,
);
/** Links, identifiers such as `restartPolicy` and `reboot-required`, and a column of `kubectl get pods`. */
const NAME = /https?:\S+|\]\([^()]*\)|\b[a-z]+[A-Z]\w*|\b\w+-required|RESTARTS/g;
/** How many characters of a command are examined. */
const MAX_COMMAND = 2_000;

function disrupts(text: string): boolean {
  const command = text.slice(0, MAX_COMMAND).replaceAll(/[<>]/g, '');
  return looksDisruptive(command) && !/^test [\w ]*$|^\w+\(\)\s*\{?\s*$/.test(command);
}

function without(line: Excerpt, parts: readonly Excerpt[]): Excerpt {
  const characters = parts.length > 0 ? line.text.split('') : [line.text];
  for (const { at } of parts) characters.fill(' ', at.start - line.at.start, at.end - line.at.start);
  return { ...line, text: characters.join('') };
}

/** A program whose name is a disruptive word counts as that word, unless shell syntax or a word such as "run" shows it to be a command. */
function unmarkedCommands(line: Excerpt, isCode: boolean): Excerpt[] {
  const commands: Excerpt[] = [];
  let end = 0;
  for (const { index, 0: word } of line.text.matchAll(WORD)) {
    const before = line.text.slice(Math.max(0, index - 12), index);
    const after = line.text.slice(index + word.length, index + word.length + 5);
    const isLabelled = isCode && before.endsWith(': ') && after.trim() === '' && !/^[\s-]*[a-z_]+:/.test(line.text);
    const isMarked =
      word.endsWith('.sh') || (isKnownProgram(word) && (isLabelled || RUNS.test(before) || /^(?: -\w| now\b|;\w| &&)/.test(after)));
    if (index < end || /\b(?:the|an?) $/i.test(before)) continue;
    if (!(isMarked || word === 'make' || (isKnownProgram(word) && kindsNamed(word).length === 0))) continue;
    const command = slice(line, index, index + line.text.slice(index, index + MAX_COMMAND / 10).search(END));
    if (!isCommand(command.text) || !(isMarked || command.text.includes(' ') || word.includes('-')) || !disrupts(command.text)) continue;
    commands.push(command);
    end = index + command.text.length;
  }
  return commands;
}

/** Undefined for a line without a command or a disruptive word. In code, any first word may be a program, except in a comment. */
export function scanLine(line: Excerpt, isCode: boolean): Scanned | undefined {
  const unmarked = slice(line, MARKERS.exec(line.text)![0].length);
  const whole = slice(unmarked, PROMPT.exec(unmarked.text)?.[0].length ?? 0);
  const mayBeCall = isCode && (!isComment(line) || isCommand(whole.text));
  const marked = [...(mayBeCall ? [whole] : []), ...inlineCode(line)].filter(({ text }) => isCommand(text) || isUnknownDisruption(text));
  const found = marked.filter(({ text }) => disrupts(text));
  const commands = [...found, ...unmarkedCommands(without(line, found), isCode)];
  const words = without(line, commands).text.replaceAll(NAME, '');
  const kinds = [...kindsNamed(words), ...kindsInOtherLanguages(words)];
  return marked.length + commands.length + kinds.length > 0 ? { ...line, commands, kinds } : undefined;
}
