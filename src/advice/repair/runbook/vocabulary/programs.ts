/** The programs that the commands of a runbook call, and where. A program on the operator's machine says nothing about the nodes. */
import { unwrap } from '../../../../input/runbooks/commands/wrappers.js';
import { baseName } from '../../../../source/paths.js';
import { hasUnknown, type SimpleCommand, simpleCommands } from '../../../../source/shell.js';
import type { ScriptText, WrittenCommand } from '../access/script-text.js';

/** The commands of a runbook that run on one machine, or on the hosts of its plays. */
export interface Commands extends ScriptText {
  readonly isRemote: boolean;
}

interface ProgramUse {
  readonly program: string;
  /** `LOCAL`, `ANYWHERE`, or the user of a login. */
  readonly place: string;
}

const LOCAL = ' local';
/** A variable or a function hides where the program runs. */
const ANYWHERE = ' anywhere';
const DEFAULT_USER = '';

/** The built-ins of Bash, and those utilities of POSIX.1-2024 (Shell and Utilities, chapter 3) that work on text, files and time. */
const STANDARD = new Set(
  `: [ break continue declare exit export local read return set shift trap unset wait
  awk basename cat cmp command cp cut date dirname echo env expr false grep head ls mkdir mv printf rm sed sh sleep sort tail tee test
  touch tr true uniq wc xargs`.split(/\s+/),
);

const isAssignment = (word: string): boolean => /^\w+\+?=/.test(word);
const commandOf = (words: readonly string[]): SimpleCommand => ({ words, environment: {}, writes: [] });
const valuesOf = ({ words }: WrittenCommand): string[] => words.map(({ value }) => value);
const withoutAssignments = (words: readonly string[]): readonly string[] =>
  words.slice(0, 1).some(isAssignment) ? withoutAssignments(words.slice(1)) : words;

const userOf = ({ words }: SimpleCommand, host: string): string =>
  words.find((word) => word.endsWith(`@${host}`))?.split('@')[0] ?? DEFAULT_USER;

/** The programs that a variable or a function of the script may run with these arguments. */
function usesBehindWrapper(args: readonly string[], own: ReadonlySet<string>): ProgramUse[] {
  const wrapped = args.findIndex((_, index) => unwrap(commandOf(args.slice(index))) !== undefined);
  const quoted = args.filter((word) => /\s/.test(word)).flatMap((text) => simpleCommands(text));
  const commands = wrapped < 0 ? quoted : [commandOf(args.slice(wrapped))];
  return commands.flatMap((command) => usesOf(command, ANYWHERE, own));
}

/** `own` has the names of the script's functions and variables. */
function usesOf(command: SimpleCommand, place: string, own: ReadonlySet<string>): ProgramUse[] {
  const [first, ...args] = command.words;
  if (first === undefined) return [];
  const program = baseName(first);
  if (hasUnknown(program)) return usesBehindWrapper(args, own);
  if (own.has(program)) return [{ program, place: ANYWHERE }, ...usesBehindWrapper(args, own)];
  const wrapped = unwrap(command);
  const inner = typeof wrapped?.runs === 'string' ? simpleCommands(wrapped.runs) : [wrapped?.runs ?? []].flat();
  const innerPlace = wrapped?.host === undefined ? place : userOf(command, wrapped.host);
  return [{ program, place }, ...inner.flatMap((one) => usesOf(one, innerPlace, own))];
}

function usesIn({ commands, bindings, isRemote }: Commands): ProgramUse[] {
  const functions = new Set(bindings.filter(({ text }) => text === '').map(({ name }) => name));
  const place = isRemote ? DEFAULT_USER : LOCAL;
  return commands.flatMap((command) => usesOf(commandOf(withoutAssignments(valuesOf(command))), place, functions));
}

/** The words that variables hold, such as `sudo` in `REBOOT="sudo reboot"`. */
const heldIn = ({ commands }: Commands): ProgramUse[] =>
  commands
    .flatMap(valuesOf)
    .filter(isAssignment)
    .flatMap((assignment) => assignment.split(/[\s"'=(){}]+|:-/).slice(1))
    .map((word) => ({ program: baseName(word), place: ANYWHERE }));

const isCovered = (use: ProgramUse, known: ProgramUse): boolean =>
  use.program === known.program && (use.place === known.place || known.place === ANYWHERE || use.place === ANYWHERE);

/** The programs of the added commands that the runbook does not call in the same place. */
export function newPrograms(added: readonly Commands[], written: readonly Commands[]): string[] {
  const known = [...written.flatMap(usesIn), ...written.flatMap(heldIn)];
  const defined = new Set(added.flatMap(({ bindings }) => bindings).map(({ name }) => name));
  const lacking = added
    .flatMap(usesIn)
    .filter(({ program }) => !STANDARD.has(program) && !defined.has(program))
    .filter((use) => !known.some((one) => isCovered(use, one)));
  const isCalledElsewhere = ({ program }: ProgramUse): boolean => known.some((one) => one.program === program);
  return lacking.map((use) => (isCalledElsewhere(use) ? `${use.program} on this host` : use.program));
}
