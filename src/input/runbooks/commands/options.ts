/** Reads the options of a program that is built on spf13/cobra, and tells whether that program refuses the call. */
import { list } from '../../../model/list.js';
import { memoize } from '../../../model/memoize.js';
import { hasUnknown } from '../../../source/shell.js';
import { BOOLEAN, GO_DURATION, LOG_TYPES, TEXT, type ValueType, WHOLE_NUMBER } from './option-values.js';
import { INERT, type Program, type Reading, UNKNOWN } from './program.js';

export interface CommandOptions {
  /** As in `force l|selector= timeout=duration`: a switch, an option with any value, and one with a value of that type. */
  readonly options: string;
  /** A call with operands needs one of these options. */
  readonly needs?: readonly string[];
  /** Each list is an option, followed by those of which it needs one. */
  readonly requires?: readonly (readonly string[])[];
  /** The options that select objects, and so exclude a name. */
  readonly selectors?: readonly string[];
  /** Its operands are names without a kind, and it needs those or a selector. */
  readonly takesNames?: true;
  /** Options that exclude each other. */
  readonly conflicts?: readonly (readonly [string, string])[];
}

export interface OptionTable {
  readonly program: string;
  /** The releases whose options are listed together, such as `1.18 to 1.34`. Without them, the lists are taken to be incomplete. */
  readonly releases?: string;
  readonly global: string;
  /** It reads an underscore in an option as a dash. */
  readonly allowsUnderscores?: true;
  /** Keyed by the words of the subcommand. */
  readonly commands: Readonly<Record<string, CommandOptions>>;
  /** Matches an operand that begins a further subcommand, which has other options. */
  readonly nested: RegExp;
  readonly types?: Readonly<Record<string, ValueType>>;
}

export interface Refusal {
  /** Identifies the finding. */
  readonly key: string;
  readonly reason: string;
  readonly repair: string;
}

interface Option {
  readonly name: string;
  readonly type: ValueType;
}

interface ScannedCall {
  /** With the usual spelling of each option and value. */
  readonly words: string[];
  readonly operands: string[];
  readonly given: Map<string, string>;
  readonly refusals: Refusal[];
  /** A dry run has a word that may be meant as the value of `--dry-run`. It is taken for a further name, which may not exist. */
  hasStrayName?: boolean;
}

interface CheckedCall {
  readonly words: readonly string[];
  readonly refusal?: Refusal | undefined;
  readonly hasStrayName?: boolean | undefined;
}

const TYPES: Readonly<Record<string, ValueType>> = { ...LOG_TYPES, '': TEXT, int: WHOLE_NUMBER, duration: GO_DURATION };

/** By `--name` and `-n`. */
function declare(declared: string, { types }: OptionTable): Map<string, Option> {
  const entries = (declared.match(/\S+/g) ?? []).flatMap((declaration) => {
    const [names, type] = declaration.split('=');
    const [name, letter] = names!.split('|').reverse();
    const option = { name: name!, type: type === undefined ? BOOLEAN : (types?.[type] ?? TYPES[type]!) };
    return [`--${name}`, ...(letter ? [`-${letter}`] : [])].map((spelling) => [spelling, option] as const);
  });
  return new Map(entries);
}

const subcommandsOf = memoize((table: OptionTable) =>
  Object.entries(table.commands).map(([name, command]) => ({
    ...command,
    path: name.split(' '),
    title: `${table.program} ${name}`,
    global: declare(`h|help ${table.global}`, table),
    all: declare(`h|help ${table.global} ${command.options}`, table),
  })),
);
type Subcommand = ReturnType<typeof subcommandsOf>[number];

/** The options in one word, each with the value that is attached to it. A word with one dash may hold several. */
function optionsIn(word: string, all: ReadonlyMap<string, Option>): [spelling: string, attached: string | undefined][] {
  const [, long, attached] = /^(--[^=]*)(?:=(.*))?$/s.exec(word) ?? [];
  if (long !== undefined) return [[long, attached]];
  const spelling = word.slice(0, 2);
  const rest = word.slice(2);
  if (rest === '') return [[spelling, undefined]];
  if (/^=./s.test(rest)) return [[spelling, rest.slice(1)]];
  if (!all.get(spelling)?.type.isOptional) return [[spelling, rest]];
  return [[spelling, undefined], ...optionsIn(`-${rest}`, all)];
}

function scan(words: readonly string[], subcommand: Subcommand, { releases, allowsUnderscores }: OptionTable): ScannedCall {
  const { all, global, path, title } = subcommand;
  const call: ScannedCall = { words: [], operands: [], given: new Map(), refusals: [] };
  const pending = words.toReversed();
  const refuse = (key: string, reason: string, repair: string): number => call.refusals.push({ key, reason, repair });

  /** The words of one option. Undefined if it is not in the table. */
  function read(written: string, attached: string | undefined): string[] | undefined {
    const spelling = allowsUnderscores ? written.replaceAll('_', '-') : written;
    const option = all.get(spelling);
    if (!option && releases && !hasUnknown(spelling))
      refuse(`unknown ${spelling}`, `${title} has no option ${spelling} in ${releases}`, `correct the option, as ${title} --help lists it`);
    if (!option) return undefined;
    const { name, type } = option;
    if (type.isOptional && attached === undefined) {
      // While it looks for the subcommand, cobra takes the next word for the value of an option that it does not know yet.
      if (!global.has(spelling) && pending.at(-1) === path[call.operands.length] && pending.length > 0)
        refuse(`early --${name}`, `${spelling} comes before its subcommand`, `move ${spelling} behind ${path.join(' ')}`);
      const next = pending.at(-1) ?? '';
      // The value becomes an operand. A dry run changes nothing then, and neither does a command that looks up all its nodes first.
      if ((name === 'dry-run' || subcommand.takesNames) && /^(?:true|false|client|server|none)$/.test(next) && type.read(next))
        refuse(`detached --${name}`, `"${next}" is taken for a name, and not for the value of ${spelling}`, `write ${spelling}=${next}`);
      if (name === 'dry-run') call.hasStrayName = /^\w[^=:/]*(?<!-)$/.test(next) && hasName(call.operands, subcommand);
      call.given.set(name, 'true');
      return [spelling];
    }
    const text = attached ?? pending.pop();
    const value = text === undefined || hasUnknown(text) ? text : type.read(text);
    if (text === undefined) refuse(`empty --${name}`, `${spelling} has no value`, `write ${type.expected} after ${spelling}`);
    else if (value === undefined) refuse(`invalid --${name}`, `"${text}" is not valid for --${name}`, `write ${type.expected}`);
    call.given.set(name, value ?? '');
    return attached === undefined || value === '' ? [spelling, value ?? ''] : [`${spelling}=${value}`];
  }

  for (let word = pending.pop(); word !== undefined; word = pending.pop()) {
    if (word === '--') return { ...call, words: [...call.words, word, ...pending.toReversed()] };
    const isOperand = !word.startsWith('-') || word === '-';
    const options = isOperand ? [undefined] : optionsIn(word, all).map(([spelling, attached]) => read(spelling, attached));
    if (isOperand) call.operands.push(word);
    call.words.push(...(options.includes(undefined) ? [word] : options.flatMap((one) => one!)));
  }
  return call;
}

/** As in `node/a` or `node a`. Changes, such as `a=b` and `a-`, may follow. */
function namesObject(operands: readonly string[]): boolean {
  const objects = operands.filter((word) => !/[=:]|-$/.test(word));
  return objects.length > 1 || objects.some((word) => word.includes('/'));
}

const hasName = (operands: readonly string[], { path, takesNames }: Subcommand): boolean =>
  takesNames ? operands.length > path.length : namesObject(operands.slice(path.length));

/** What a program checks once it has parsed its options. An unknown operand may hold further options. */
function refusedCombination({ operands, given }: ScannedCall, subcommand: Subcommand): Refusal | undefined {
  const { needs, requires = [], conflicts = [], selectors = [], takesNames, path, title } = subcommand;
  if (given.has('help')) return undefined;
  const isSet = (name: string): boolean => !/^(?:false|)$/.test(given.get(name) ?? '') && !hasUnknown(given.get(name)!);
  const conflict = conflicts.find((pair) => pair.every(isSet))?.map((name) => `--${name}`);
  if (conflict) return { key: conflict.join(' '), reason: `${list(conflict)} exclude each other`, repair: 'remove one of the two options' };
  if (operands.some(hasUnknown)) return undefined;
  const own = operands.slice(path.length);
  const selector = selectors.find(isSet);
  if (selector && hasName(operands, subcommand))
    return { key: 'two targets', reason: `${title} takes a name or --${selector}, and not both`, repair: 'remove one of the two' };
  if (takesNames && own.length === 0 && given.size > 0 && !selectors.some((name) => given.has(name)))
    return { key: 'no target', reason: `${title} has no name to act on`, repair: 'add the name, or check the variable that holds it' };
  const [option, needed] = requires.find(([name, ...others]) => isSet(name!) && !others.some((other) => given.has(other))) ?? [];
  if (option)
    return { key: `--${option} alone`, reason: `--${option} needs --${needed}`, repair: `add --${needed}, or remove --${option}` };
  if (!needs || needs.some((name) => given.has(name)) || own.length === 0) return undefined;
  return { key: `missing --${needs[0]}`, reason: `${title} needs --${needs[0]}`, repair: `add --${needs[0]}` };
}

/** The arguments in their usual spelling, and why the program refuses them. Those of a subcommand that is not in the table stay as they are. */
export function readOptions(words: readonly string[], table: OptionTable): CheckedCall {
  for (const subcommand of subcommandsOf(table)) {
    const { path } = subcommand;
    if (!path.every((word) => words.includes(word))) continue;
    const call = scan(words, subcommand, table);
    if (path.some((word, index) => call.operands[index] !== word) || table.nested.test(call.operands[path.length] ?? '')) continue;
    return { words: call.words, refusal: call.refusals[0] ?? refusedCombination(call, subcommand), hasStrayName: call.hasStrayName };
  }
  return { words };
}

/** A call that ends with an error before it changes anything. */
export const refused = ({ key, reason, repair }: Refusal): Reading => ({
  ...INERT,
  fails: true,
  caveat: { key, severity: 'error', isMistake: true, message: `this command fails and has no effect: ${reason}`, advice: repair },
});

/** The reader gets only the calls that the program accepts. */
export const withOptions =
  (table: OptionTable, read: Program): Program =>
  (given, command) => {
    const { words, refusal, hasStrayName } = readOptions(given, table);
    if (refusal) return refused(refusal);
    return hasStrayName ? UNKNOWN : read(words, command);
  };
