import { withHtmlAssets } from './html-assets.js';
import { withRepositoryPaths } from './repository-paths.js';
import { pretty } from '../../report/formats/pretty.js';
import type { DisplayOptions } from '../../report/reporter.js';
import { type Format, FORMATS, isFormat, reporters } from '../../report/reporters.js';
import { CommandError, quoted } from '../errors.js';
import type { LintResult } from '../results.js';

export type ReportFormat = 'pretty' | Format;

const PLAIN: DisplayOptions = { colour: false, unicode: false, columns: 100 };

/** A result of `lint` as the command prints it. */
export async function formatReport(
  { report, sources, about }: Pick<LintResult, 'report' | 'sources' | 'about'>,
  format: ReportFormat = 'pretty',
  display: Partial<DisplayOptions> = {},
): Promise<string> {
  if (!FORMATS.includes(format)) throw new CommandError(`unknown format ${quoted(format)}`, `one of ${FORMATS.join(', ')}`);
  const print = isFormat(format) ? await reporters[format]() : pretty;
  return print(report, withRepositoryPaths(format, sources), { ...PLAIN, ...display }, await withHtmlAssets(about, format));
}
