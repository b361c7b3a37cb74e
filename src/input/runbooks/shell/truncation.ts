/**
 * A filter whose output replaces the file that it reads. The shell truncates that file before the filter starts (bash(1), Redirecting
 * Output). The commands of a pipeline start together, so there the outcome is a race.
 */
import type { SimpleCommand, Syntax } from '../../../source/shell.js';
import { programOf } from '../commands/programs.js';
import { unwrap } from '../commands/wrappers.js';
import { FILTERS } from '../text/filters.js';
import { spanOf, type State } from './state.js';

/** Words are compared as they are written, so their values need not be known. */
const unquoted = ({ text }: { readonly text: string }): string => text.replaceAll(/["']/g, '');

const isFile = (word: string): boolean => !/^-|^\/dev\/|\$\(|`/.test(word);

/** Without wrappers such as sudo. Undefined if it runs elsewhere, where the same path is another file. */
function localCall(command: SimpleCommand): SimpleCommand | undefined {
  const wrapped = unwrap(command);
  if (!wrapped) return command;
  return wrapped.host === undefined && typeof wrapped.runs !== 'string' ? localCall(wrapped.runs) : undefined;
}

const callOf = ({ name, args }: Syntax.Command): SimpleCommand | undefined =>
  name && localCall({ words: [name, ...args].map(unquoted), environment: {}, writes: [] });

const redirectedFiles = ({ redirects }: Syntax.Command, selects: (redirect: Syntax.Redirect) => boolean): string[] =>
  redirects.flatMap((one) => (one.type === 'Redirect' && one.target && selects(one) ? unquoted(one.target) : []));

/** The first operand of these is a pattern or a program. */
const TAKES_EXPRESSION = /^(?:[ef]?grep|sed|g?awk|[jy]q)$/;

function inputFiles(call: SimpleCommand): string[] {
  const operands = call.words.slice(1).filter((word) => !word.startsWith('-'));
  return operands.slice(TAKES_EXPRESSION.test(programOf(call)) ? 1 : 0);
}

function filesRead(command: Syntax.Command): string[] {
  const call = callOf(command);
  const isFilter = call !== undefined && programOf(call) !== 'tee' && Object.hasOwn(FILTERS, programOf(call));
  return [...(isFilter ? inputFiles(call) : []), ...redirectedFiles(command, ({ operator }) => operator === '<')];
}

function filesReplaced(command: Syntax.Command): string[] {
  const call = callOf(command);
  const words = call && programOf(call) === 'tee' ? call.words.slice(1) : [];
  const ofTee = words.some((word) => /^(?:-[a-z]*a|--append)/.test(word)) ? [] : words;
  const replaces = ({ operator }: Syntax.Redirect): boolean => operator === '>' || operator === '>|';
  return [...ofTee, ...redirectedFiles(command, replaces)].filter(isFile);
}

/** `earlier` are the commands that precede it in its pipeline. */
export function reportTruncation(state: State, command: Syntax.CommandNode, earlier: readonly Syntax.CommandNode[] = []): void {
  if (command.type !== 'Command') return;
  const readers = earlier.length > 0 ? earlier.filter((one) => one.type === 'Command') : [command];
  const file = filesReplaced(command).find((path) => readers.some((reader) => filesRead(reader).includes(path)));
  if (file === undefined) return;
  state.problems.push({
    at: spanOf(state, command),
    severity: earlier.length > 0 ? 'warning' : 'error',
    message: `this ${earlier.length > 0 ? 'can empty' : 'empties'} ${file} before that file is read`,
    advice: '',
    repair: 'write to a temporary file, and then move it into place',
  });
}
