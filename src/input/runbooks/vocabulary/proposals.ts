/** The rows of `commands` that would give the answer to one question for all runbooks. */
import type { RowEntry } from '../../../model/command-row.js';
import type { Inventory } from '../../../model/inventory.js';
import { OWN_NODE } from '../../../model/question.js';
import { type SimpleCommand, simpleCommands } from '../../../source/shell.js';
import { unwrapLocally } from '../commands/programs.js';
import { withoutNodeNames } from '../content/names.js';
import { problemOfPattern, withoutInterpreter } from './pattern.js';

const NODE = '$node';
/** A word of a pattern is written into a file, so it is never a value that could be a credential. */
const SUBCOMMAND = /^[a-z]+(?:-[a-z]+)*$/;
const OPTION = /^(?:-[A-Za-z]|--[a-z-]+)$/;
const PROGRAM = /^[\w./+-]+$/;
const NODE_WORD = /^(?:--?[a-z-]+=)?(?:[a-z]+-)?<node>(?:[-.][a-z][a-z.-]*)?$/;

function wordsOf(command: string): readonly string[] {
  const [first, ...others] = simpleCommands(command);
  let inner: SimpleCommand | undefined = others.length === 0 ? first : undefined;
  for (let next = inner; next; next = unwrapLocally(next)) inner = next;
  return withoutInterpreter(inner?.words ?? []);
}

/** The program with its subcommand, and the same with the place of its node. `commands` are the executions of one line. */
function patternsOf(commands: readonly string[], inventory: Inventory): { readonly general?: string; readonly withNode?: string } {
  const all = commands.map((command) => wordsOf(command).map((word) => withoutNodeNames(word, inventory)));
  const [program = '', ...args] = all[0] ?? [];
  const isSame = (word: string, index: number): boolean => all.every((words) => words[index + 1] === word);
  const isKept = (word: string, index: number): boolean =>
    isSame(word, index) && (OPTION.test(word) || (index === 0 && SUBCOMMAND.test(word)));
  const subcommand = args.slice(0, 1).filter((word) => SUBCOMMAND.test(word) && isSame(word, 0));
  const general = [program, ...subcommand, '*'].join(' ');
  if (!PROGRAM.test(program) || problemOfPattern(general) !== undefined) return {};
  const [node, ...others] = args.filter((word) => word.includes('<node>'));
  if (node === undefined || others.length > 0 || !NODE_WORD.test(node)) return { general };
  const before = args.slice(0, args.indexOf(node)).map((word, index) => (isKept(word, index) ? word : '*'));
  return { general, withNode: [program, ...before, node.replace('<node>', NODE), '*'].join(' ') };
}

/** A comment names a node in the words of its runbook, and a row by its place in the command. */
const withNodeVariable = (phrase: string): string =>
  phrase === `stops ${OWN_NODE}` ? phrase : phrase.replace(/(?<=^stops | of )\S+/g, () => NODE);

/** `phrases` are the words of the comments that could answer the question. */
export function rowsForCommand(commands: readonly string[], phrases: readonly string[], inventory: Inventory): RowEntry[] {
  const { general, withNode } = patternsOf(commands, inventory);
  return [...new Set(phrases.map(withNodeVariable))].flatMap((does) => {
    const run = does.includes(NODE) ? withNode : general;
    return run === undefined ? [] : { run, does };
  });
}

export const rowsForModule = (module: string, phrases: readonly string[]): RowEntry[] =>
  phrases.filter((phrase) => phrase === withNodeVariable(phrase)).map((does) => ({ module, does }));
