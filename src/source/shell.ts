/** The one shell parser. It produces syntax trees and words; nothing is ever executed. */
import { type Command, forEachChild, parse, type Statement, type SyntaxNode, type Word, type WordPart } from 'unbash';
import { memoizeRecent } from '../model/memoize.js';
import type { Comment, Span, SyntaxProblem } from './source.js';

export type * as Syntax from 'unbash';

export interface ShellScript {
  readonly statements: readonly Statement[];
  /** With a problem, the statements are only what the parser could recover. */
  readonly problems: readonly SyntaxProblem[];
}

/** One program call after expansion and quote removal. Words may contain unknown values. */
export interface SimpleCommand {
  readonly words: readonly string[];
  /** Assignments in front of the program. */
  readonly environment: Readonly<Record<string, string>>;
  /** Files that output is redirected to, other than /dev/null and the standard streams. */
  readonly writes: readonly string[];
  /** Output is appended to them. */
  readonly appends?: true;
  /** Standard input, from a pipe or a here-document. */
  readonly input?: string;
}

const MAX_SYNTAX_DEPTH = 200;
/** Unicode noncharacters delimit the name of an unknown value, so that it survives concatenation. */
const UNKNOWN = /\uFDD0([^\uFDD0\uFDD1]*)\uFDD1/g;

/** A placeholder for a value that is known only at run time. It can be part of any string. */
export const unknownValue = (name: string): string => `\uFDD0${name.replaceAll(/\W/g, '_')}\uFDD1`;
export const hasUnknown = (text: string): boolean => text.includes('\uFDD0');
export const unknownNames = (text: string): string[] => (hasUnknown(text) ? [...text.matchAll(UNKNOWN)].map((match) => match[1]!) : []);
export const replaceUnknown = (text: string, replace: (name: string) => string): string =>
  text.replaceAll(UNKNOWN, (_, name: string) => replace(name));
/** Prints unknown values as `${NAME}`. */
export const showUnknown = (text: string): string => replaceUnknown(text, (name) => `\${${name}}`);

/** Visits a tree in source order, substitutions included. Returning false skips the children of a node. */
export function visitShell(root: SyntaxNode, visit: (node: SyntaxNode, depth: number) => boolean | void): void {
  const pending: [SyntaxNode, number][] = [[root, 0]];
  for (let next = pending.pop(); next; next = pending.pop()) {
    const [node, depth] = next;
    if (visit(node, depth) === false) continue;
    const children: SyntaxNode[] = [];
    forEachChild(node, (child) => children.push(child));
    for (const child of children.reverse()) pending.push([child, depth + 1]);
  }
}

/** Parses Bash or POSIX sh. Never throws. */
export function parseShell(text: string): ShellScript {
  const problemAt = (start: number, message: string): SyntaxProblem => ({
    message,
    span: { start: Math.min(start, text.length), end: Math.min(start + 1, text.length) },
  });
  const problems: SyntaxProblem[] = [];
  try {
    // Replacements keep every offset.
    const script = parse(text.replaceAll(/(\\?)\r\n/g, (_, slash) => (slash ? ' \\\n' : '\n\n')));
    visitShell(script, (node, depth) => {
      if (depth > MAX_SYNTAX_DEPTH) throw new RangeError('too deep');
      if (node.type === 'Script') for (const { pos, message } of node.errors ?? []) problems.push(problemAt(pos, message));
    });
    return { statements: script.commands, problems };
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    return { statements: [], problems: [problemAt(0, `shell syntax is nested more than ${MAX_SYNTAX_DEPTH} levels deep`)] };
  }
}

/** Several readers ask for the words of the same command. They do not keep its syntax tree, so they can share it. */
const parseRecent = memoizeRecent(parseShell);

/** The comments of a script. A `#` in a word or a here-document is none. */
export function shellComments(text: string, { statements }: ShellScript = parseShell(text)): Comment[] {
  const isText = new Uint8Array(text.length);
  for (const statement of statements)
    visitShell(statement, (node) => {
      if (!['Word', 'HereDocBody', 'ArithmeticCommand', 'ArithmeticWord'].includes(node.type)) return true;
      isText.fill(1, node.pos, node.end);
      return false;
    });
  const comments: Comment[] = [];
  for (let start = text.indexOf('#'); start >= 0; start = text.indexOf('#', start + 1)) {
    if (isText[start]) continue;
    const newline = text.indexOf('\n', start);
    const line = text.slice(start, newline < 0 ? undefined : newline).trimEnd();
    const ownLine = text.slice(text.lastIndexOf('\n', start) + 1, start).trim() === '';
    comments.push({ span: { start, end: start + line.length }, text: line.slice(1), ownLine });
    start += line.length - 1;
  }
  return comments;
}

export const isOutputFile = (operator: string, target: string): boolean =>
  operator.includes('>') && !/^\/dev\/(?:null|stdout|stderr|tty)$/.test(target) && !(operator === '>&' && /^[\d-]+$/.test(target));

/** Every program call in a text, substitutions included. Control flow is ignored, and every expansion is an unknown value. */
export function simpleCommands(text: string, { statements }: ShellScript = parseRecent(text)): (SimpleCommand & { readonly span: Span })[] {
  const commands: Command[] = [];
  for (const statement of statements)
    visitShell(statement, (node) => {
      if (node.type === 'Command' && node.name) commands.push(node);
    });
  return commands.map(({ name, args, prefix, redirects, pos, end }) => ({
    span: { start: pos, end },
    words: [name!, ...args].map((word) => (word.type === 'Word' ? staticValue(word) : word.text)),
    environment: Object.fromEntries(
      prefix.flatMap((item) => (item.type === 'Assignment' && item.value.type === 'Word' ? [[item.name, staticValue(item.value)]] : [])),
    ),
    writes: redirects.flatMap((item) =>
      item.type === 'Redirect' && item.target && isOutputFile(item.operator, item.target.value) ? [staticValue(item.target)] : [],
    ),
    ...(redirects.some((item) => item.type === 'Redirect' && isAppend(item.operator, item.descriptor)) && { appends: true }),
    ...inputOf(redirects),
  }));
}

/** Whether a redirection appends the standard output. */
export const isAppend = (operator: string, descriptor: unknown): boolean => operator.endsWith('>>') && !descriptor;

function inputOf(redirects: Command['redirects']): Pick<SimpleCommand, 'input'> {
  const item = redirects.findLast(({ type }) => type === 'HereDoc' || type === 'HereString');
  if (item?.type === 'HereString' && item.target) return { input: `${staticValue(item.target)}\n` };
  if (item?.type !== 'HereDoc') return {};
  return { input: item.delimiter?.quoted ? item.body.text : (item.body.parts?.map(staticValue).join('') ?? item.body.text) };
}

/** The value of a word in which every expansion is unknown. */
export function staticValue(node: Word | WordPart): string {
  if (node.type === 'Word') return node.parts?.map(staticValue).join('') ?? node.value;
  if (node.type === 'DoubleQuoted' || node.type === 'LocaleString') return node.parts.map(staticValue).join('');
  if (node.type === 'SimpleExpansion') return unknownValue(node.text.slice(1));
  if (node.type === 'ParameterExpansion') return unknownValue(node.parameter);
  if (node.type === 'BraceExpansion' || node.type === 'ExtendedGlob') return node.text;
  return 'value' in node ? node.value : unknownValue('output');
}

/** Quotes a word so that it parses back to the same value. */
export function quoteWord(word: string): string {
  if (/^[\w@%+=:,./*~\uFDD0\uFDD1-]+$/.test(word)) return showUnknown(word);
  return hasUnknown(word) || word.includes("'") ? `"${showUnknown(word.replaceAll(/["$`\\]/g, '\\$&'))}"` : `'${word}'`;
}

/** A command as one line of shell, without its input. */
export const formatCommand = ({ words, environment, writes, appends }: SimpleCommand): string =>
  [
    ...Object.entries(environment).map(([name, value]) => `${name}=${quoteWord(value)}`),
    ...words.map(quoteWord),
    ...writes.map((file) => `${appends ? '>>' : '>'} ${quoteWord(file)}`),
  ].join(' ');
