import type { ConfigDocument, IgnoreDocument } from '../../generated/documents.js';
import type { Finding } from '../../model/finding.js';
import { patternProblem } from '../../model/command-pattern.js';
import { identified } from '../../model/wording.js';
import { problem } from './explain/problem.js';
import { readDocument } from './native/normalize.js';
import type { Parsed } from './fragment.js';
import { allTolerationsIn, tolerationProblems } from './tolerations.js';
import { rowShapeProblems } from './command-rows.js';

/** The id binds the files and the use of a command, so its words alone would accept any content. */
function commandProblem({ command, doubt }: IgnoreDocument): string | undefined {
  if (command === undefined) return undefined;
  if (doubt?.length !== 32) return 'an entry with a command needs the doubt that the report prints with it';
  return [command].flat().map(patternProblem).find(Boolean);
}

function entryProblems(config: ConfigDocument, file: string): Finding[] {
  const overrides = (config.overrides ?? []).map((part, index) => ({ part, pointer: `/0/overrides/${index}` }));
  const ofCommands = [{ part: config, pointer: '/0' }, ...overrides].flatMap(({ part, pointer }) =>
    (part.ignores ?? []).flatMap((entry, index) => {
      const text = commandProblem(entry);
      const place = { file, pointer: `${pointer}/ignores/${index}/command` };
      return text === undefined ? [] : problem('input/schema', place, identified(text, 'ignores/command', index), 'here');
    }),
  );
  return [...allTolerationsIn(config, file).flatMap(tolerationProblems), ...ofCommands, ...rowShapeProblems(config, file)];
}

/** Reads a configuration. An invalid one yields problems and no settings. */
export function readConfig(parsed: Parsed): { readonly config: ConfigDocument; readonly findings: readonly Finding[] } {
  if (parsed.problems.length > 0) return { config: {}, findings: parsed.problems };
  const { document, findings: mismatches } = readDocument('ConfigDocument', parsed.documents[0], 0, parsed);
  const config = document as ConfigDocument;
  const findings = mismatches.length > 0 ? mismatches : entryProblems(config, parsed.file);
  return { config: findings.length > 0 ? {} : config, findings };
}
