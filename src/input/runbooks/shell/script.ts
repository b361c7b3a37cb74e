/** Parses scripts, finds those that a script refers to, and attaches `premortem:` comments to statements. */
import { memoize } from '../../../model/memoize.js';
import { resolve, folderOf } from '../../../source/paths.js';
import { hasUnknown, parseShell, shellComments, type ShellScript, type Syntax, visitShell } from '../../../source/shell.js';
import { runbookTooLarge } from '../../../source/limits.js';
import type { Comment, SyntaxProblem } from '../../../source/source.js';
import { procFile } from '../cluster/host.js';
import { isDirective } from '../directive.js';
import { RunbookError } from '../runbook.js';
import { fileEntry } from './provenance.js';
import { viewOf } from './observations.js';
import { type Script, type State, hostName, report } from './state.js';

/** Scripts see relative paths below this folder, so that `$(pwd)` and `$0` stay valid after `cd`. */
const WORKING_DIRECTORY = '/proc/self/cwd/';
export const absolutePath = (path: string): string => (path.startsWith('/') ? path : WORKING_DIRECTORY + (path || '.'));
export const displayPath = (word: string): string => word.replaceAll(`${WORKING_DIRECTORY}./`, './').replaceAll(WORKING_DIRECTORY, '');
export const relativeTo = (folder: string, word: string): string =>
  word.replace(`${WORKING_DIRECTORY}${folder}/`, '').replace(WORKING_DIRECTORY, folder.replaceAll(/[^/]+\/?/g, '../'));
export const pathIn = (folder: string, path: string): string =>
  `${path}/`.startsWith(WORKING_DIRECTORY) ? resolve('', path.slice(WORKING_DIRECTORY.length)) : resolve(folder, path);

export class ShellSyntaxError extends RunbookError {}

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
function syntaxErrorOf(text: string, { statements, problems: [problem] }: ShellScript): SyntaxProblem | undefined {
  const at = (start: number, message: string): SyntaxProblem => ({ message, span: { start, end: start + 1 } });
  if (text.startsWith('#') && text.includes('\r') && !text.includes('\n')) return at(0, 'the lines end with CR alone: convert them to LF');
  const colored = text.includes(ESCAPE) ? coloredWord(statements) : undefined;
  if (colored !== undefined) return at(colored, 'this command contains terminal color codes: remove them');
  return problem && { ...problem, message: `invalid shell syntax: ${problem.message}` };
}

/**
 * Scripts that a shell cannot read to their end.
 * A shell reads and runs one complete command at a time. This is the length of what it has run when it meets an error.
 */
function validLength(text: string, { statements }: ShellScript, { span }: SyntaxProblem): number {
  const starts = [...statements.map(({ pos }) => pos).filter((pos) => pos < span.start), span.start];
  const cuts = starts.slice(-MAX_CUTS).map((start) => text.slice(0, start).lastIndexOf('\n') + 1);
  return cuts.findLast((cut) => parseShell(text.slice(0, cut)).problems.length === 0) ?? 0;
}

/** Throws for invalid syntax, unless `isLenient`: then the script ends before the error. */
export function loadScript(text: string, locate: Script['locate'], isLenient = false): Script {
  const refusal = runbookTooLarge(text);
  if (refusal !== undefined) throw new RunbookError(locate({ start: 0, end: 1 }), refusal);
  const parsed = parseShell(text);
  const { statements } = parsed;
  const problem = syntaxErrorOf(text, parsed);
  if (problem && !isLenient) throw new ShellSyntaxError(locate(problem.span), problem.message);
  if (problem) {
    const length = validLength(text, parsed, problem);
    const syntaxError = { at: locate(problem.span), message: problem.message, rest: text.slice(length) };
    return { ...loadScript(text.slice(0, length), locate), syntaxError };
  }
  const comments = text.includes('premortem:') ? shellComments(text, parsed).filter((comment) => isDirective(comment.text)) : [];
  const assigned = new Set([...text.matchAll(/(?:^|[\s;)])(\w+)\+?=(?!"?\$\{?\1\}?"?$)/gm)].map((match) => match[1]!));
  const script = { text, statements, locate, assigned, directives: new Map() };
  return comments.length === 0 ? script : { ...script, directives: attach(comments, script) };
}

function attach(comments: readonly Comment[], { text, statements, locate }: Script): Script['directives'] {
  const starting = new Map<number, Syntax.Statement>();
  const ending = new Map<number, Syntax.Statement>();
  for (const statement of statements)
    visitShell(statement, (node) => {
      if (node.type !== 'Statement') return;
      starting.set(node.pos, node);
      ending.set(node.command.end, node);
    });
  const gap = /(?:\s|#(?!\s*premortem:).*)*/y;
  return new Map(
    comments.map((comment) => {
      gap.lastIndex = comment.span.end;
      gap.test(text);
      let before = comment.span.start;
      while (/[ \t;&]/.test(text[before - 1] ?? '')) before--;
      const statement = comment.ownLine ? starting.get(gap.lastIndex) : ending.get(before);
      if (!statement)
        throw new RunbookError(locate(comment.span), 'a premortem: comment must follow a command or be on the line above one');
      return [statement, comment];
    }),
  );
}

/** A file of the repository, relative to the working directory or else to the current script. */
export function findFile(state: State, path: string): { file: string; text: string } | undefined {
  if (path === '') return undefined;
  const own = folderOf(state.at.file);
  const found = hasUnknown(path) ? undefined : firstFile(state, [state.directory, own, ''], path);
  return found ?? (path.startsWith(WORKING_DIRECTORY) ? undefined : installedFile(state, path));
}

function firstFile({ session }: State, folders: readonly string[], path: string): ReturnType<typeof findFile> {
  for (const folder of new Set(folders)) {
    const file = pathIn(folder, path);
    const text = session.context.files.read(file);
    if (text !== undefined) return { file, text };
  }
  return undefined;
}

/**
 * A file is often named by the place where the repository is checked out or installed. The end of its path then identifies it:
 * the name alone for a script at an absolute path, and otherwise the name and a folder.
 */
function installedFile(state: State, path: string): ReturnType<typeof findFile> {
  const isScript = /^[/~\uFDD0].*\/[^/]+\.(?:ba)?sh$/.test(path);
  if (!isScript && !/^(?!\/etc\/|\.\.?\/)\S*\/[\w-]+\/[\w.-]*\.(?:sh|bash|env|conf)$/.test(path.slice(-200))) return undefined;
  const parts = path.split('/').slice(1).slice(-8);
  const folders = [folderOf(state.at.file), pathIn('', repositoryRoot(state))];
  for (const start of parts.slice(0, isScript ? undefined : -1).keys()) {
    const found = firstFile(state, folders, parts.slice(start).join('/'));
    if (!found || found.file === state.at.file) continue;
    report(state, 'info', `${path} is assumed to be ${found.file}`, 'otherwise describe the line in a premortem: comment');
    return found;
  }
  return undefined;
}

/** The folder of the repository that stands for the working directory, if that is a copy elsewhere in which a file is used. */
export function folderInRepository(state: State, path: string): string {
  const { directory } = state;
  if (!/^[/~]|\uFDD0|\/~\//.test(directory) || /^[/~]/.test(path) || firstFile(state, [directory], path)) return directory;
  const root = pathIn('', repositoryRoot(state));
  const parts = directory.split('/').slice(-8);
  const folders = [...parts.keys(), parts.length].map((start) => pathIn(root, parts.slice(start).join('/') || '.'));
  const folder = folders.find((one) => !/^\/|\uFDD0/.test(one.slice(root.length)) && firstFile(state, [one], path));
  if (folder === undefined) return directory;
  report(state, 'info', `${directory} is assumed to be a copy of ${folder || '.'}`, 'otherwise describe the line in a premortem: comment');
  return folder;
}

/** The highest folder above the current script that may be read. */
export function repositoryRoot({ at, session }: State): string {
  let folder = folderOf(at.file);
  const isReadable = (parent: string): boolean => parent !== folder && session.context.files.list(parent || '.').length > 0;
  while (isReadable(resolve(folder, '..'))) folder = resolve(folder, '..');
  return absolutePath(folder);
}

export function readFile(state: State, path: string): string | undefined {
  if (path === '/dev/null') return '';
  const [host] = state.hosts ?? [];
  if (/^\/(?:etc|proc\/sys\/kernel)\/hostname$/.test(path)) return `${hostName(state)}\n`;
  const generated = host !== undefined && path.startsWith('/proc/') ? procFile(viewOf(state), host, path) : undefined;
  state.session.provenance.recall(...fileEntry(path));
  return generated ?? state.written.get(path) ?? findFile(state, path)?.text;
}

export function scriptFile({ session: { scripts } }: State, file: string, text: string): Script {
  const script = scripts.get(file) ?? loadScript(text, (span) => ({ file, ...span }), true);
  scripts.set(file, script);
  return script;
}

/** A longer text is parsed only once: it is often a library of functions that every task of a playbook evaluates. */
const LIBRARY_LENGTH = 1000;
const librariesOf = memoize((_context: State['session']['context']) => new Map<string, Script>());

/** Text that a command passes to a shell. Lines that stand literally in the enclosing script keep their own position. */
export function embeddedScript({ at, script: outer, session }: State, text: string): Script {
  const libraries = text.length > LIBRARY_LENGTH ? librariesOf(session.context) : undefined;
  const known = libraries?.get(text);
  if (!known) session.context.spend(at, text.length / 20);
  const whole = outer.locate({ start: 0, end: outer.text.length });
  const isLiteral = whole.file === at.file && whole.end - whole.start === outer.text.length && text.includes('\n');
  const nearby = isLiteral ? outer.text.slice(at.start - whole.start, at.end - whole.start + text.length + 80) : '';
  const locate: Script['locate'] = ({ start, end }) => {
    const found = nearby.indexOf(text.slice(start, end));
    return found < 0 ? at : { file: at.file, start: at.start + found, end: at.start + found + end - start };
  };
  const script = known ? { ...known, locate } : loadScript(text, locate, session.scripts.size > 0);
  if (!script.syntaxError) libraries?.set(text, script);
  return script;
}
