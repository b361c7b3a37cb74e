import type { Finding } from '../model/finding.js';
import type { Report } from '../model/report.js';
import { withSimilarCount } from '../report/findings/description.js';
import { planOf, readableText } from '../report/findings/readable-names.js';
import { escape } from '../model/escape.js';
import { shorten } from '../report/text/escape.js';
import { wrap } from '../report/text/wrap.js';

/** The message of a finding, with steps in words. */
export const messageOf = (finding: Finding, report: Report): string => readableText(planOf(finding, report))(withSimilarCount(finding));

/** A message in at most `height` rows. If it is longer, it names only the worst victim and drops its assumptions, before it is cut. */
export function titleRows(message: string, columns: number, height: number, ellipsis: string): string[] {
  const brief = message.replace(/\(the worst: ([^,()]+), [^()]*\)/, '(the worst: $1)').replace(/^if .*? \(assumed\), /, 'possibly, ');
  const whole = wrap(escape(message), columns);
  const rows = whole.length <= height ? whole : wrap(escape(brief), columns);
  return rows.length <= height ? rows : [...rows.slice(0, height - 1), shorten(rows.slice(height - 1).join(' '), columns, ellipsis)];
}
