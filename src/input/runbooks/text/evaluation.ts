/** Shared by the programs whose output is computed. */
import { lookUp, unlessThrows } from '../../../model/values.js';
import { hasUnknown } from '../../../source/shell.js';
import { type Arguments, parseArguments } from '../commands/flags.js';

/** Counts work against the runbook's limit. */
export type Spend = (operations: number) => void;

export interface Output {
  readonly text: string;
  readonly status: number;
}

/** A program that transforms its standard input. */
export type Filter = (args: readonly string[], input: string, spend: Spend, environment: (name: string) => string) => string | Output;

const NOT_EVALUATED = new Error('not evaluated');

/** Abandons an evaluation, whose result is then unknown. */
export function giveUp(): never {
  throw NOT_EVALUATED;
}

export const attempt = <T>(evaluate: () => T): T | undefined => unlessThrows(evaluate, NOT_EVALUATED);

/** Gives up if there is a flag that is not declared. */
export function knownArguments(words: readonly string[], declared: string): Arguments {
  const args = parseArguments(words, declared);
  return args.unknown.length > 0 ? giveUp() : args;
}

/** The patterns of grep or the scripts of sed. */
export function expressionsOf({ all, has, operands }: Arguments): readonly string[] {
  if (operands.length !== (has('e') ? 0 : 1)) giveUp();
  return has('e') ? all('e') : operands;
}

export const known = <T>(value: T): T => (typeof value === 'string' && hasUnknown(value) ? giveUp() : value);
export const splitLines = (text: string): string[] => (text === '' ? [] : text.replace(/\n$/, '').split('\n'));
export const joinLines = (lines: readonly string[]): string => lines.map((line) => `${line}\n`).join('');
export const splitWords = (text: string): string[] => text.split(/\s+/).filter(Boolean);

const ESCAPES: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '\r', '\\': '\\', '"': '"' };
export const unescape = (text: string): string => text.replaceAll(/\\(.)/g, (whole, letter: string) => ESCAPES[letter] ?? whole);

export function compare<T extends string | number>(left: T, operator: string, right: T): boolean {
  const results = {
    '==': left === right,
    '!=': left !== right,
    '<': left < right,
    '<=': left <= right,
    '>': left > right,
    '>=': left >= right,
  };
  return lookUp(results, operator) ?? giveUp();
}

/** The tokens of a small expression language. */
export class Tokens {
  private readonly tokens: readonly string[];
  private position = 0;

  constructor(text: string, token: RegExp, comment?: string) {
    const tokens = text.length > 2000 ? giveUp() : (text.match(token) ?? []);
    this.tokens = comment ? tokens.filter((one) => !one.startsWith(comment)) : tokens;
  }

  peek(): string {
    return this.tokens[this.position] ?? '';
  }

  next(): string {
    return this.tokens[this.position++] ?? giveUp();
  }

  accept(...candidates: string[]): string | undefined {
    return candidates.includes(this.peek()) ? this.next() : undefined;
  }

  expect(token: string): void {
    if (this.next() !== token) giveUp();
  }
}

export const negate = (truth: boolean | undefined): boolean | undefined => (truth === undefined ? undefined : !truth);
