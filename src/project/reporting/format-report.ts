import { withHtmlAssets } from './about.js';
import { withRepositoryPaths } from './repository-paths.js';
import { pretty } from '../../report/formats/pretty.js';
import { type DisplayOptions, PLAIN_DISPLAY } from '../../report/reporter.js';
import { type Format, FORMATS, isFormat, reporters } from '../../report/reporters.js';
import { CommandError, quoted } from '../../model/command-error.js';
import type { LintResult, MaskedLint } from '../results.js';

export type ReportFormat = 'pretty' | Format;

export type PrintableReport = MaskedLint & Pick<LintResult, 'about'>;

/** A result of `lint` as the command prints it. */
export async function formatReport(
  result: PrintableReport,
  format: ReportFormat = 'pretty',
  display: Partial<DisplayOptions> = {},
): Promise<string> {
  if (!FORMATS.includes(format)) throw new CommandError(`unknown format ${quoted(format)}`, `one of ${FORMATS.join(', ')}`);
  const { report, sources, about } = format === 'pretty' ? result : { ...result, ...result.published };
  const print = isFormat(format) ? await reporters[format]() : pretty;
  return print(report, withRepositoryPaths(format, sources), { ...PLAIN_DISPLAY, ...display }, await withHtmlAssets(about, format));
}
