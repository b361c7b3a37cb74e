import { CommandError, quoted } from '../../model/command-error.js';
import { differenceMarkdown } from '../../report/compare/comment.js';
import { differenceGithub } from '../../report/compare/difference-github.js';
import { differenceJson } from '../../report/compare/difference-json.js';
import { differenceSarif } from '../../report/compare/difference-sarif.js';
import { differenceText } from '../../report/compare/print.js';
import type { MaskedDiff } from '../results.js';
import { withRepositoryPaths } from './repository-paths.js';

export type DiffFormat = 'pretty' | 'markdown' | 'github' | 'json' | 'sarif';

const PRINTERS = {
  pretty: differenceText,
  markdown: differenceMarkdown,
  github: differenceGithub,
  json: differenceJson,
  sarif: differenceSarif,
};

/** A result of `diff` as the command prints it. */
export function formatDiff(given: MaskedDiff, format: DiffFormat = 'pretty'): string {
  if (!Object.hasOwn(PRINTERS, format))
    throw new CommandError(`unknown format ${quoted(format)}`, `one of ${Object.keys(PRINTERS).join(', ')}`);
  const result = format === 'pretty' ? given : { ...given, ...given.published };
  const after = { ...result.after, sources: withRepositoryPaths(format, result.after.sources) };
  return PRINTERS[format](result.differences, { ...result, after });
}
