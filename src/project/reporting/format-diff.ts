import { withRepositoryPaths } from './repository-paths.js';
import { differenceGithub } from '../../compare/difference-github.js';
import { differenceJson } from '../../compare/difference-json.js';
import { differenceMarkdown, differenceText } from '../../compare/print.js';
import { CommandError, quoted } from '../errors.js';
import type { DiffResult } from '../results.js';

export type DiffFormat = 'pretty' | 'markdown' | 'github' | 'json';

const PRINTERS = { pretty: differenceText, markdown: differenceMarkdown, github: differenceGithub, json: differenceJson };

/** A result of `diff` as the command prints it. */
export function formatDiff(given: DiffResult, format: DiffFormat = 'pretty'): string {
  if (!Object.hasOwn(PRINTERS, format))
    throw new CommandError(`unknown format ${quoted(format)}`, `one of ${Object.keys(PRINTERS).join(', ')}`);
  const result = format === 'pretty' ? given : { ...given, ...given.published };
  const after = format === 'github' ? { ...result.after, sources: withRepositoryPaths(format, result.after.sources) } : result.after;
  return PRINTERS[format](result.differences, { ...result, after });
}
