import '../../plugins/registry/traits.js';
import type { Values } from '../command.js';
import { CommandError } from '../../model/command-error.js';
import { didYouMean } from '../../source/nearest.js';
import { quoted } from '../../model/command-error.js';
import { writeOutput } from '../output.js';
import { KINDS, schemaText } from '../schemas.js';

/** Prints the JSON Schema of one kind of document. */
export async function run(words: readonly string[], values: Values): Promise<number> {
  const [word = ''] = words;
  const kind = KINDS.find((known) => known === word.toLowerCase());
  if (!kind) throw new CommandError(`there is no schema ${quoted(word)}${didYouMean(word, KINDS)}`, `kinds: ${KINDS.join(', ')}`);
  writeOutput(schemaText(kind), values.output);
  return 0;
}
