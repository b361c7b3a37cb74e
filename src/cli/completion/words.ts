import type { Command, Option } from '../command.js';

/** The completions of a value or argument: fixed words, rule ids, files or none. */
export type Offer = readonly string[] | 'rules' | 'files' | 'nothing';

/** The input of the completion scripts: the commands, and the values of arguments that are not files. */
export interface Words {
  readonly commands: readonly Command[];
  /** By the argument's placeholder: `KIND`, `SHELL`. */
  readonly named: Readonly<Record<string, readonly string[]>>;
}

/** What may follow an option that takes a value. */
export function valuesOf({ value = '', choices }: Option): Offer {
  if (choices) return choices;
  if (value === 'RULE') return 'rules';
  return /^(FILE|PATH|DIR)$/.test(value) ? 'files' : 'nothing';
}

/** What a command's own arguments may be. */
export function argumentsOf({ takes: { what, most } }: Command, { named }: Words): Offer {
  if (most === 0) return 'nothing';
  const words = named[what];
  if (words) return words;
  return what === 'RULE' ? 'rules' : /^(PATH|PLAN|DIR|REPORT)$/.test(what) ? 'files' : 'nothing';
}

/** Whether only a command's first argument is a keyword, and the rest are files. */
export const wordsFirst = (command: Command, words: Words): boolean =>
  command.takes.most > 1 && words.named[command.takes.what] !== undefined;

/** The option as it is typed, short form first. */
export const flagsOf = ({ name, short }: Option): string[] => [...(short === undefined ? [] : [`-${short}`]), `--${name}`];
