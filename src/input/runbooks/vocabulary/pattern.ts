/** The pattern of a row. `*` is any text within a word, and as the last word any further words. `$name` is text that `does` can use. */
import { withoutDotSlash } from '../../../model/command-pattern.js';
import { memoizeRecent } from '../../../model/memoize.js';
import { baseName } from '../../../source/paths.js';
import { hasUnknown, parseShell, simpleCommands, unknownNames } from '../../../source/shell.js';
import { isTool, traitsOf } from '../commands/programs.js';

export type Captures = ReadonlyMap<string, string>;

const ANY = '*';
const OPEN_PART = /(\*|\uFDD0\w+\uFDD1)/;
/** These limits keep the time of a match small. They are the project's own. */
const MAX_OPEN_PARTS = 2;
const MAX_WORD_LENGTH = 1000;
const KEPT_PATTERNS = 1000;

const INTERPRETER = /^(?:(?:ba|da|k|z)?sh|python[\d.]*|perl|ruby|node)$/;

const wordsOf = memoizeRecent((pattern: string): readonly string[] => simpleCommands(pattern)[0]?.words ?? [], KEPT_PATTERNS);

const isOpen = (word: string): boolean => OPEN_PART.test(word);

export const namesInPattern = (pattern: string): string[] => wordsOf(pattern).flatMap(unknownNames);

/** The number of characters that a command must have as they are written. */
export const literalLength = (pattern: string): number => wordsOf(pattern).join('').replaceAll(new RegExp(OPEN_PART, 'g'), '').length;

function isOneCommand(pattern: string): boolean {
  const { statements, problems } = parseShell(pattern);
  const command = statements[0]?.command;
  if (problems.length > 0 || statements.length !== 1 || command?.type !== 'Command') return false;
  return simpleCommands(pattern).length === 1 && command.prefix.length === 0 && command.redirects.length === 0;
}

/** What such a program does depends entirely on its arguments. */
function takesAnyWork(program: string): boolean {
  const { runsCommands, executesInput } = traitsOf(program);
  return isTool(program) || INTERPRETER.test(program) || runsCommands === true || executesInput === true;
}

/** Why a pattern is invalid, as a clause. Undefined if it is valid. */
export function problemOfPattern(pattern: string): string | undefined {
  if (!isOneCommand(pattern)) return 'expected one command, without assignments, pipes or redirections, such as ./notify.sh *';
  const [program = '', ...args] = wordsOf(pattern);
  if (isOpen(program)) return 'the program must be written out: a name without a folder matches in every folder';
  if (args.some((word) => word.split(OPEN_PART).length > 2 * MAX_OPEN_PARTS + 1))
    return `a word can have only ${MAX_OPEN_PARTS} parts that are * or a variable`;
  const namesWork = args.some((word) => !word.startsWith('-') && /[A-Za-z]/.test(word.replaceAll(new RegExp(OPEN_PART, 'g'), '')));
  if (namesWork || !takesAnyWork(baseName(program))) return undefined;
  return `${baseName(program)} can do anything, so the row must also name its subcommand, script or address`;
}

/** A relative path matches the end of a longer one, because runbooks reach one tool from different folders. */
function isProgram(wanted: string, called: string): boolean {
  const path = withoutDotSlash(wanted);
  return path.startsWith('/') ? called === path : `/${withoutDotSlash(called)}`.endsWith(`/${path}`);
}

/** Adds the values of the variables. False if the word does not match. */
function matchWord(wanted: string, word: string, captures: Map<string, string>): boolean {
  if (wanted === ANY) return true;
  if (!isOpen(wanted)) return withoutDotSlash(wanted) === withoutDotSlash(word);
  if (word.length > MAX_WORD_LENGTH) return false;
  const parts = wanted.split(OPEN_PART).map((part) => (part === ANY ? '.*' : hasUnknown(part) ? String.raw`(\S+?)` : RegExp.escape(part)));
  const values = new RegExp(`^${parts.join('')}$`, 's').exec(word)?.slice(1);
  return values !== undefined && unknownNames(wanted).every((name, index) => captures.getOrInsert(name, values[index]!) === values[index]);
}

function matchWords(pattern: string, [called = '', ...args]: readonly string[]): Captures | undefined {
  const [program = '', ...written] = wordsOf(pattern);
  if (!isProgram(program, called)) return undefined;
  const hasOpenEnd = written.at(-1) === ANY;
  const wanted = hasOpenEnd ? written.slice(0, -1) : written;
  if (hasOpenEnd ? args.length < wanted.length : args.length !== wanted.length) return undefined;
  const captures = new Map<string, string>();
  return wanted.every((word, index) => matchWord(word, args[index]!, captures)) ? captures : undefined;
}

/** The words without an interpreter before a script. */
export const withoutInterpreter = (words: readonly string[]): readonly string[] =>
  INTERPRETER.test(baseName(words[0] ?? '')) && /^[^-]/.test(words[1] ?? '') ? words.slice(1) : words;

/** Undefined if the command does not match. */
export const matchPattern = (pattern: string, words: readonly string[]): Captures | undefined =>
  matchWords(pattern, words) ?? matchWords(pattern, withoutInterpreter(words));
