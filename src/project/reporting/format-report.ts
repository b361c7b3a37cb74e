import { differenceGithub } from '../../report/compare/difference-github.js';
import { differenceJson } from '../../report/compare/difference-json.js';
import { differenceMarkdown, differenceText } from '../../report/compare/print.js';
import { withHtmlAssets } from './about.js';
import { withRepositoryPaths } from './repository-paths.js';
import { pretty } from '../../report/formats/pretty.js';
import { type DisplayOptions, PLAIN_DISPLAY } from '../../report/reporter.js';
import { type Format, FORMATS, isFormat, reporters } from '../../report/reporters.js';
import { CommandError, quoted } from '../../model/command-error.js';
import type { DiffResult, LintResult } from '../results.js';

export type ReportFormat = 'pretty' | Format;

/** A result of `lint` as the command prints it. */
export async function formatReport(
  result: Pick<LintResult, 'report' | 'sources' | 'about' | 'published'>,
  format: ReportFormat = 'pretty',
  display: Partial<DisplayOptions> = {},
): Promise<string> {
  if (!FORMATS.includes(format)) throw new CommandError(`unknown format ${quoted(format)}`, `one of ${FORMATS.join(', ')}`);
  const { report, sources, about } = format === 'pretty' ? result : { ...result, ...result.published };
  const print = isFormat(format) ? await reporters[format]() : pretty;
  return print(report, withRepositoryPaths(format, sources), { ...PLAIN_DISPLAY, ...display }, await withHtmlAssets(about, format));
}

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
