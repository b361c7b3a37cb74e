import { quoted } from '../../model/command-error.js';
import type { Values } from '../command.js';
import { CommandError } from '../../model/command-error.js';
import { isSeed } from '../../project/options.js';

/** The value of `--seed` as an option of `check`. Throws a CommandError unless it is a plain 32-bit integer. */
export function parseSeed({ seed }: Values): { readonly seed?: number } {
  if (seed === undefined) return {};
  const number = Number(seed);
  if (!/^\d+$/.test(seed) || !isSeed(number))
    throw new CommandError(`--seed cannot be ${quoted(seed)}`, 'a whole number from 0 to 4294967295');
  return { seed: number };
}
