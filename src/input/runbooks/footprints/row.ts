/** The format of the table of programs, and what one of its rows says about a call. CONTRIBUTING.md describes the format. */
import { findResult } from '../../../model/collections.js';
import { changing, type Footprint, type HostPart, joinFootprints, type Request, UNKNOWN_FOOTPRINT } from '../../../model/footprint.js';
import { memoize } from '../../../model/memoize.js';
import { lookUp } from '../../../model/values.js';
import { matchesGlob } from '../../../source/glob.js';
import { baseName } from '../../../source/paths.js';
import { type Arguments, parseArguments } from '../commands/flags.js';
import { isSqlQuery } from './sql.js';
import { actsOnMachines, type Stated, type Statement, statementOf } from './statement.js';

type OneOrMore<T> = T | readonly T[];

export interface Effects extends Stated {
  readonly reads?: OneOrMore<string>;
  readonly writes?: OneOrMore<string>;
  readonly deletes?: OneOrMore<string>;
  /** The destination of a copy, which counts if it is in a remote store. With `/**`, it gets the contents of a folder. */
  readonly uploads?: string;
  readonly changes?: HostPart;
  /** The modules, units or packages that `changes` is about. */
  readonly names?: string;
  readonly calls?: OneOrMore<Request>;
  readonly unknown?: true;
}

export interface OptionRow extends Effects {
  /** The effects of each value, in lower case. Any other value is unknown. */
  readonly values?: Readonly<Record<string, Stated>>;
  /** Its value is SQL, which either queries or changes data. */
  readonly sql?: true;
  /** The effects of its row that the option turns off. */
  readonly cancels?: OneOrMore<keyof Effects | 'slow'>;
}

export interface Row extends Effects {
  /** Keyed by their spellings, as in `-o, --output=`. `=` marks an option that takes a value. */
  readonly options?: Readonly<Record<string, OptionRow>>;
  /** The options that do not change the footprint. With `any`, so do all that are not listed. */
  readonly ignores?: string;
  /** Keyed by their words, with commas between alternatives. The first match counts, and an empty key matches a call without operands. */
  readonly subcommands?: Readonly<Record<string, Row>>;
  /** Long options have one dash, so letters cannot be combined. */
  readonly singleDash?: true;
  /** Its options have the form `NAME=VALUE`, without dashes. */
  readonly noDashes?: true;
  /** It names the management controllers of the machines that it acts on. */
  readonly controller?: true;
  /** It works on files whatever its options, apart from those that the row marks as unknown. */
  readonly onlyFiles?: true;
  /** The only options that may follow an operand. The program takes any other for an operand. */
  readonly afterOperands?: readonly string[];
  /** The options whose values build on each other, so that a call which repeats one is unknown. */
  readonly once?: readonly string[];
  /** A call can take more than a few seconds. */
  readonly slow?: true;
}

export interface RowMatch {
  readonly footprint: Footprint;
  readonly isSlow: boolean;
  readonly onlyFiles: boolean;
  readonly statement: Statement | undefined;
}

const listOf = <T extends string>(value: OneOrMore<T> | undefined): readonly T[] => (typeof value === 'string' ? [value] : (value ?? []));
const spellingsOf = (key: string): string[] => key.split(/, */).map((spelling) => spelling.replaceAll(/^-+|=$/g, ''));

/** In the notation of `parseArguments`. */
const declarationsOf = memoize(({ options = {}, ignores = '' }: Row): string => {
  const ignored = ignores.split(/\s+/).map((option) => (option === 'any' ? '*' : option.replace(/^-+/, '')));
  const read = Object.keys(options).map((key) => spellingsOf(key).join('|') + (key.endsWith('=') ? '=' : ''));
  return [...ignored, ...read].join(' ');
});

const OPERANDS: Readonly<Record<string, readonly [start: number, end?: number]>> = {
  operands: [0],
  first: [0, 1],
  second: [1, 2],
  last: [-1],
  'all but first': [1],
  'all but last': [0, -1],
};
const PLACEHOLDER = /<([^>]+?)(?: or ([^>]+))?>/;
const STREAM = /^(?:-|\/dev\/(?:null|tty|std(?:in|out|err)|fd\/\d+))$/;

const isUrl = (word: string): boolean => /^\w+:\/\//.test(word);
const isFileName = (word: string): boolean => /^(?:\.{0,2}|~)\/|^\w[\w./-]*\.\w+$/.test(word);

/** `values` are those of the option to which the template belongs. */
function expand(template: string, args: Arguments, values: readonly string[], keepsUrls = false): string[] {
  const [placeholder, name = '', fallback] = PLACEHOLDER.exec(template) ?? [];
  if (placeholder === undefined) return [template];
  const ofOption = name === 'value' ? values : args.all(name.replace(/^-+/, ''));
  const words = OPERANDS[name] ? args.operands.slice(...OPERANDS[name]) : name === 'files' ? args.operands.filter(isFileName) : ofOption;
  const chosen = words.length === 0 ? listOf(fallback) : words;
  // A URL is no path of a host.
  const paths = chosen.filter((word) => !STREAM.test(word) && (keepsUrls || !isUrl(word)));
  const [before, after] = [
    template.slice(0, template.indexOf(placeholder)),
    template.slice(template.indexOf(placeholder) + placeholder.length),
  ];
  return paths.flatMap((word) => expand(after, args, values).map((rest) => before + word + rest));
}

/** `REMOTE:PATH` and `:BACKEND:PATH` of rclone(1), and `ALIAS/PATH`. */
const NAMED_STORE = /^:?\w[^/:]*:|^[\w-]+\//;
/** A value that is known only at run time may be a URL. */
const UNKNOWN_STORE = /^\uFDD0(?!HOME\uFDD1)/;
const STORE_FOLDER = /[:/]$|^\w+:\/\/[^/]*$/;
const CONTENTS = '/**';

/** Below a folder, the objects have the names of their sources, unless the template says that the contents of a folder are copied. */
function uploadedObjects(template: string, args: Arguments): string[] {
  const copiesContents = template.endsWith(CONTENTS);
  const targets = expand(copiesContents ? template.slice(0, -CONTENTS.length) : template, args, [], true);
  if (!template.startsWith('<last')) return targets;
  const sources = args.operands.slice(0, -1);
  return targets.flatMap((target) => {
    const folder = target.replace(/\/+$/, '');
    const isNamedStore = NAMED_STORE.test(folder) && !sources.some(isUrl);
    if (!isUrl(target) && !UNKNOWN_STORE.test(target) && !isNamedStore && sources.length > 0) return [];
    if (copiesContents) return folder + CONTENTS;
    return STORE_FOLDER.test(target) && sources.length > 0 ? sources.map((source) => `${folder}/${baseName(source)}`) : target;
  });
}

function footprintOf(effects: OptionRow, args: Arguments, values: readonly string[]): Footprint {
  const fill = (templates: OneOrMore<string> | undefined): string[] => listOf(templates).flatMap((one) => expand(one, args, values));
  return {
    reads: fill(effects.reads),
    writes: fill(effects.writes),
    deletes: fill(effects.deletes),
    uploads: effects.uploads === undefined ? [] : uploadedObjects(effects.uploads, args),
    calls: effects.sql ? [values.every(isSqlQuery) ? 'query' : 'data'] : listOf(effects.calls),
    ...(effects.changes && changing(effects.changes, fill(effects.names))),
    ...(effects.unknown && UNKNOWN_FOOTPRINT),
  };
}

/** Whether the program may split the words differently than getopt_long(3) does with the options of its row. */
function isAmbiguous(rows: readonly Row[], words: readonly string[], args: Arguments): boolean {
  const withEffects = rows.flatMap(({ options = {} }) => Object.keys(options).flatMap((key) => key.replace(/=$/, '').split(/, */)));
  // An option whose value is optional takes no further word.
  const isOption = (value: string): boolean => /^--\w/.test(value) || withEffects.some((spelling) => value.startsWith(spelling));
  if (args.given.some(([, value]) => isOption(value) && words.includes(value))) return true;
  const { afterOperands, once = [] } = rows[0]!;
  if (once.flatMap(spellingsOf).some((name) => args.all(name).length > 1)) return true;
  if (!afterOperands) return false;
  const { operands: rest } = parseArguments(words, rows.map(declarationsOf).join(' '), true);
  return rest.some((word) => /^-./.test(word) && !afterOperands.includes(word));
}

/** The option parsers of Go and MySQL accept a value after a switch. */
const SWITCHED_OFF = /^(?:0|f|false|off)$/i;

/** The words after the subcommand, and the value of `<name>` in it. */
interface Rest {
  readonly words: readonly string[];
  readonly name?: string | undefined;
}

/** `rows` are the program and its subcommands, whose options and effects add up. */
function applyRows(rows: readonly Row[], { words, name }: Rest): RowMatch {
  const declared = rows.map(declarationsOf).join(' ');
  const args = parseArguments(words, declared);
  const options = rows.flatMap((row) => Object.entries(row.options ?? {})).map(([key, effects]) => ({ names: spellingsOf(key), effects }));
  const given = options.filter(({ names }) => args.has(names.at(-1)!));
  const switchedOn = given.filter(({ names }) => !SWITCHED_OFF.test(args.value(names.at(-1)!)!));
  const cancelled = Object.fromEntries(switchedOn.flatMap(({ effects }) => listOf(effects.cancels)).map((key) => [key, undefined]));
  // getopt_long(3) accepts the start of a name.
  const abbreviatesOption = (flag: string): boolean =>
    flag.startsWith('--') && options.some(({ names }) => names.some((one) => one.startsWith(flag.slice(2))));
  const unknown = declared.includes('*') ? args.unknown.filter(abbreviatesOption) : args.unknown;
  const ofValues = given.flatMap(({ names, effects: { values } }) =>
    values ? [lookUp(values, args.value(names.at(-1)!)!.toLowerCase())] : [],
  );
  const stated = [...switchedOn.map(({ effects }) => effects), ...ofValues].map((effects) => ({ ...effects, ...cancelled }));
  const isUnclear = ofValues.includes(undefined) || isAmbiguous(rows, words, args);
  const call = { args, name, isController: rows[0]!.controller === true, isAmbiguous: isUnclear, unknownFlags: unknown };
  const ofRow = { ...rows.at(-1)!, ...cancelled };
  const footprint = joinFootprints([
    ...rows.map((row) => footprintOf({ ...row, ...cancelled }, args, [])),
    ...given.map(({ names, effects }) => footprintOf(effects, args, args.all(names.at(-1)!))),
    unknown.length > 0 || isUnclear || [ofRow, ...stated].some(actsOnMachines) ? UNKNOWN_FOOTPRINT : {},
  ]);
  const mayDoMore = given.some(({ effects }) => effects.unknown) || args.unknown.some(abbreviatesOption);
  const onlyFiles = rows[0]!.onlyFiles === true && !mayDoMore;
  return {
    footprint,
    isSlow: !('slow' in cancelled) && rows.some(({ slow }) => slow),
    onlyFiles,
    statement: statementOf(ofRow, stated, call),
  };
}

const NAME = '<name>';

/** The text that stands for `<name>` in a word that matches its pattern. It has no slash. */
function nameIn(word: string, pattern: string): string | undefined {
  const [before = '', after] = pattern.split(NAME).map((part) => RegExp.escape(part).replaceAll('\\*', '.*'));
  return after === undefined ? undefined : new RegExp(`^${before}([^/]+)${after}$`).exec(word)?.[1];
}

/** Removes the words of a subcommand. Undefined if the call has another, or if an unknown option may have taken it as its value. */
function withoutSubcommand(subcommand: string, call: Rest, declared: string): Rest | undefined {
  let { words, name } = call;
  for (const pattern of subcommand.split(' ')) {
    const { operands, unknown } = parseArguments(words, declared, true);
    if (pattern === '') return operands.length === 0 ? { words, name } : undefined;
    if (operands.length === 0 || unknown.length > 0) return undefined;
    if (!matchesGlob(operands[0]!, pattern.replace(NAME, '*'), 'python')) return undefined;
    name ??= nameIn(operands[0]!, pattern);
    words = words.toSpliced(-operands.length, 1);
  }
  return { words, name };
}

function descend(rows: readonly Row[], call: Rest): RowMatch | undefined {
  const { subcommands } = rows.at(-1)!;
  if (!subcommands) return applyRows(rows, call);
  const declared = rows.map(declarationsOf).join(' ');
  return findResult(Object.entries(subcommands), ([names, row]) => {
    const rest = findResult(names.split(/, */), (name) => withoutSubcommand(name, call, `${declared} ${declarationsOf(row)}`));
    return rest && descend([...rows, row], rest);
  });
}

function withTwoDashes({ singleDash, noDashes }: Row, word: string): string {
  if (singleDash) return word.replace(/^-(?=\w)/, '--');
  return noDashes ? word.replace(/^(?=\w[\w:.-]*=)/, '--') : word;
}

/** Undefined if the row does not have the subcommand of the call. */
export const matchRow = (row: Row, words: readonly string[]): RowMatch | undefined =>
  descend([row], { words: words.map((word) => withTwoDashes(row, word)) });
