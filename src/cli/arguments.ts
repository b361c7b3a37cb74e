import { parseArgs } from 'node:util';
import { didYouMean, nearest } from '../source/nearest.js';
import { type Command, type Option, type Values } from './command.js';
import { CommandError } from '../model/command-error.js';
import { COMMANDS } from './commands.js';
import { quoted } from '../model/command-error.js';
import { ENCODING_FORMS, isEncoding } from '../model/encodings.js';
import { isDate } from '../model/time-zone.js';

/** The parsed command line. `command` is undefined if only `--help`, `help` or `--version` was given. */
export interface Request {
  readonly command: Command | undefined;
  readonly paths: readonly string[];
  readonly values: Values;
}

const GLOBAL: readonly Option[] = [
  { name: 'help', short: 'h', help: '' },
  { name: 'version', help: '' },
];
const EVERY = [...GLOBAL, ...COMMANDS.flatMap((command) => command.options)];

/**
 * Parses the command line. `exists` tests for a path, so that `premortem plans/` means `lint plans/`. An unknown word throws a
 * CommandError with the nearest valid one.
 */
export function parse(argv: readonly string[], exists: (path: string) => boolean): Request {
  const tokens = tokensOf(argv);
  const words = tokens.flatMap((token) => (token.kind === 'positional' ? [token.value] : []));
  const given = tokens.flatMap((token) => (token.kind === 'option' ? [token] : []));
  const dashed = tokens.some((token) => token.kind === 'option-terminator' && token.index === 0);

  const asksHelp = words[0] === 'help' && !dashed;
  if (asksHelp) words.shift();
  const named = dashed ? undefined : COMMANDS.find((command) => command.name === words[0]);
  const command = named ?? (asksHelp && words.length === 0 ? undefined : fallback(words, dashed, asksHelp, exists));
  if (named) words.shift();

  const bare = words.length === 0 && !named && given.every((token) => token.name === 'help' || token.name === 'version');
  const known = bare ? GLOBAL : (command?.options ?? GLOBAL);
  const values: Record<string, boolean | string | string[]> = {};
  const paired: { name: string; value: string }[] = [];
  const ordered: [string, string][] = [];
  for (const token of given) {
    const option = known.find((candidate) => candidate.name === token.name);
    if (!option) throw unknownOption(token.rawName, command, known);
    if (option.value === undefined) {
      if (token.inlineValue) throw new CommandError(`--${option.name} takes no value`);
      values[option.name] = true;
      continue;
    }
    const value = checked(option, token.value, token.inlineValue ?? false);
    if (option.ordered) ordered.push([option.name, value]);
    if (option.paired) paired.push({ name: option.name, value });
    else if (option.repeatable) values[option.name] = [...((values[option.name] as string[] | undefined) ?? []), value];
    else if (values[option.name] !== undefined) throw new CommandError(`--${option.name} is given twice`);
    else values[option.name] = value;
  }
  Object.assign(values, pair(paired), ordered.length > 0 && { ordered });
  if (asksHelp) values.help = true;
  if (asksHelp && command) values.fullHelp = true;
  const terminator = tokens.find((token) => token.kind === 'option-terminator');
  const trailing = terminator ? argv.slice(terminator.index + 1) : [];
  if (command && areScriptArguments(command, words.slice(0, -trailing.length), trailing, exists))
    values.args = words.splice(-trailing.length);
  if (bare && (values.help || values.version)) return { command: undefined, paths: [], values: values as Values };
  if (command && !values.help) countArguments(command, words);
  return { command, paths: words, values: values as Values };
}

/** Whether the words after `--` are for a runbook. Otherwise they are paths or revisions, which may start with a dash. */
function areScriptArguments(
  command: Command,
  before: readonly string[],
  after: readonly string[],
  exists: (path: string) => boolean,
): boolean {
  if (before.length === 0 || !command.options.some(({ name }) => name === 'var')) return false;
  if (command.name === 'diff') return before.length + after.length > command.takes.most;
  return before.some((path) => /\.(?:sh|bash)$/.test(path)) || after.some((word) => word !== '-' && !exists(word));
}

type Token = NonNullable<ReturnType<typeof parseArgs>['tokens']>[number];

/** Splits arguments into options and paths. Node's parser is loaded only if there is an option. */
function tokensOf(argv: readonly string[]): readonly Token[] {
  if (!argv.some((word) => word.startsWith('-'))) return argv.map((value, index) => ({ kind: 'positional', index, value }));
  const options = Object.fromEntries(EVERY.map((option) => [option.name, shape(option)]));
  return parseArgs({ args: [...argv], options, strict: false, allowPositionals: true, tokens: true }).tokens;
}

function shape(option: Option): { type: 'string' | 'boolean'; short?: string } {
  return { type: option.value === undefined ? 'boolean' : 'string', ...(option.short && { short: option.short }) };
}

/** Defaults to `lint`. A first word that is not a path and does not look like one is reported as an unknown command. */
function fallback(words: readonly string[], dashed: boolean, asksHelp: boolean, exists: (path: string) => boolean): Command {
  const [first] = words;
  const lint = COMMANDS.find(({ name }) => name === 'lint')!;
  if (first === undefined || dashed || (!asksHelp && (first === '-' || /[./\\]/.test(first) || exists(first)))) return lint;
  const names = COMMANDS.map((command) => command.name);
  throw new CommandError(`unknown command ${quoted(first)}${didYouMean(first, names)}`, `commands: ${names.join(', ')}`);
}

function unknownOption(raw: string, command: Command | undefined, known: readonly Option[]): CommandError {
  const word = raw.replace(/^-+/, '');
  const instead = command?.refuses && Object.hasOwn(command.refuses, word) ? command.refuses[word] : undefined;
  if (instead !== undefined) return new CommandError(`${command!.name} does not support ${raw}`, instead);
  const suggestion = nearest(
    word,
    known.map((option) => option.name),
  );
  const of = command ? ` of ${command.name}` : '';
  return new CommandError(
    `${quoted(raw)} is not an option${of}${suggestion && word.length > 1 ? `; did you mean --${suggestion}?` : ''}`,
    `premortem ${command ? `help ${command.name}` : '--help'} lists them`,
  );
}

/**
 * Pairs `--format` with `--output`. One of each may come in any order; with more, each output belongs to the format before it. Throws a
 * CommandError if that is ambiguous.
 */
function pair(given: readonly { readonly name: string; readonly value: string }[]): Pick<Values, 'format' | 'output' | 'targets'> {
  const formats = given.filter(({ name }) => name === 'format').length;
  if (formats < 2 && given.length - formats < 2) return Object.fromEntries(given.map(({ name, value }) => [name, value]));
  const targets: { format: string; output?: string }[] = [];
  for (const { name, value } of given) {
    const last = targets.at(-1);
    if (name === 'format') targets.push({ format: value });
    else if (last === undefined || last.output !== undefined)
      throw new CommandError(
        `--output ${quoted(value)} has no --format before it`,
        'with several formats, put each --output after its --format: -f sarif -o a.sarif -f markdown -o b.md',
      );
    else last.output = value;
  }
  return { targets };
}

function checked(option: Option, value: string | undefined, inline: boolean): string {
  if (value === undefined || (!inline && value.startsWith('-') && value !== '-'))
    throw new CommandError(`--${option.name} needs a value: ${option.value}`);
  if (option.choices && !option.choices.includes(value)) {
    const hint = `one of ${option.choices.join(', ')}`;
    throw new CommandError(`--${option.name} cannot be ${quoted(value)}${didYouMean(value, option.choices)}`, hint);
  }
  if (value === '') throw new CommandError(`--${option.name} needs a value: ${option.value}`);
  if (option.name === 'encoding' && !isEncoding(value)) throw new CommandError(`--encoding takes ${ENCODING_FORMS}, not ${quoted(value)}`);
  if (option.value === 'DATE' && !isDate(value))
    throw new CommandError(`--${option.name} takes a date such as 2026-11-24, not ${quoted(value)}`);
  return value;
}

function countArguments(command: Command, words: readonly string[]): void {
  const { least, most, what } = command.takes;
  const usage = `usage: premortem ${command.usage}`;
  if (words.length < least) throw new CommandError(`${command.name} needs a ${what}`, usage);
  if (words.length > most) throw new CommandError(`${command.name} does not take ${quoted(words[most]!)}`, usage);
  if (words.includes('')) throw new CommandError(`an empty ${what === 'NODE' ? 'node name or ' : ''}path was given`, usage);
}
