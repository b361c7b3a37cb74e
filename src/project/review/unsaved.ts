/** The files of a review with changes that exist only in memory. */
import type { Change } from '../../advice/repair/change.js';
import type { Configuration } from '../../engine/policy/settings.js';
import type { DiscoveredInputs } from '../../input/load/discovered-inputs.js';
import type { Parsed } from '../../input/read/fragment.js';
import { parseInput } from '../../input/read/parse.js';
import { openRunbook, type Runbook } from '../../input/runbooks/open.js';
import type { Unsaved } from '../../review/host.js';
import { loadConfiguration } from '../config/settings.js';

export interface ProjectFiles {
  readonly config: Configuration;
  readonly inputs: DiscoveredInputs;
  /** The unsaved decisions in words. */
  readonly unsaved: readonly string[];
}

/** A change may be to a file that the runbook includes, or to its answers. */
function changedRunbook(parsed: Parsed, runbook: Runbook, texts: ReadonlyMap<string, string>, config: Configuration): Parsed {
  const { reader, files, variables, args } = runbook;
  const { file, source } = parsed;
  const vocabulary = { rows: config.of(file).commands ?? [] };
  const { read, peek = read } = files;
  const changed = {
    ...files,
    read: (path: string) => texts.get(path) ?? read(path),
    peek: (path: string) => texts.get(path) ?? peek(path),
  };
  return {
    ...parsed,
    ...openRunbook({ file, text: texts.get(file) ?? source.text }, reader, { files: changed, variables, args, vocabulary }),
  };
}

export function withChangedInputs(
  { inputs, config }: Pick<ProjectFiles, 'inputs' | 'config'>,
  changes: readonly Change[],
): DiscoveredInputs {
  const texts = new Map(changes.map(({ file, after }) => [file, after]));
  const parsed = inputs.parsed.map((one) => {
    const { file, runbook, factsOnly, inventory } = one;
    const text = texts.get(file);
    if (runbook) return changedRunbook(one, runbook, texts, config);
    return text === undefined ? one : { ...parseInput({ file, text }), ...(factsOnly && { factsOnly }), ...(inventory && { inventory }) };
  });
  return { ...inputs, parsed };
}

/** `named` is the value of `--config`. Throws a CommandError if the changed configuration is invalid. */
export function withUnsaved(saved: ProjectFiles, { changes, names }: Unsaved, named: string | undefined): ProjectFiles {
  if (changes.length === 0) return saved;
  const texts = changes.map(({ file, after }) => ({ file, text: after }));
  const config = loadConfiguration(named, undefined, texts);
  for (const { file } of saved.inputs.parsed) config.of(file);
  return { config, inputs: withChangedInputs({ inputs: saved.inputs, config }, changes), unsaved: names };
}
