/** The arguments of a script that is linted without any. They may be any number of unknown values. */
import { unknownValue } from '../../../../source/shell.js';

const REST = /^\uFDD0arguments_(\d+)\uFDD1$/;

/** Stands for the arguments from a position on. */
export const argumentsFrom = (position: number): string => unknownValue(`arguments_${position}`);

const startOfRest = (args: readonly string[]): number => Number(REST.exec(args.at(-1) ?? '')?.[1]);

export const hasOpenEnd = (args: readonly string[]): boolean => startOfRest(args) > 0;

export const isArgument = (name: string): boolean => /^arguments?_\d+$/.test(name);

/** The value of `$1` and the like. */
export function argumentAt(args: readonly string[], position: number): string | undefined {
  const beyond = position - args.length;
  return hasOpenEnd(args) && beyond >= 0 ? unknownValue(`argument_${startOfRest(args) + beyond}`) : args[position - 1];
}

/** The arguments after `shift`, if they have an open end. */
export function shifted(args: readonly string[], count: number): string[] {
  const beyond = count - (args.length - 1);
  return beyond > 0 ? [argumentsFrom(startOfRest(args) + beyond)] : args.slice(count);
}
