import '../../plugins/registry/traits.js';
import { didYouMean } from '../../source/nearest.js';
import { quoted } from '../../model/command-error.js';
import type { Values } from '../command.js';
import { CommandError } from '../../model/command-error.js';
import { COMMANDS } from '../commands.js';
import { bash } from '../completion/bash.js';
import { fish } from '../completion/fish.js';
import { zsh } from '../completion/zsh.js';
import { writeOutput } from '../output.js';
import { KINDS } from '../schemas.js';

const SHELLS = { bash, zsh, fish };

/** Prints a shell completion script. */
export async function run([word = '']: readonly string[], values: Values): Promise<number> {
  const names = Object.keys(SHELLS);
  if (!Object.hasOwn(SHELLS, word))
    throw new CommandError(`there is no completion for ${quoted(word)}${didYouMean(word, names)}`, `shells: ${names.join(', ')}`);
  const scriptOf = SHELLS[word as keyof typeof SHELLS];
  const named = { KIND: KINDS, SHELL: names, 'write or prune': ['write', 'prune'] };
  writeOutput(scriptOf({ commands: COMMANDS, named }), values.output);
  return 0;
}
