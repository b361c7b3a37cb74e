import { isCountedSeparately } from '../../model/finding.js';
import { isDerived } from '../../model/mistake.js';
import type { Report } from '../../model/report.js';
import { escape, inert } from '../../model/escape.js';
import type { Reporter } from '../reporter.js';
import { during, withCount } from '../findings/description.js';
import { list, plural } from '../../model/list.js';
import { groupsOf } from '../findings/grouping.js';
import { briefVerdict, sentence } from '../sections/verdict.js';
import { trialSentences } from '../sections/trials.js';

/**
 * One line per finding, `file:line:column: severity message [rule]`, and a summary. A cause that does not count separately shows `cause`
 * instead of a severity.
 */
export const concise: Reporter = (report, sources) => {
  const { findings, summary, timelines, readiness } = report;
  const lines = findings
    .filter(({ sameCauseAs }) => sameCauseAs === undefined)
    .map((finding) => {
      const { rule, severity, evidence, causeOf = [] } = finding;
      const { file, line, column } = sources.locate(evidence[0].place);
      const outages = [...new Set(causeOf.flatMap((outage) => findings[outage]?.rule ?? []))];
      const of = outages.length === 0 ? '' : ` (a cause of ${list(outages)})`;
      return `${file}:${line}:${column}: ${isCountedSeparately(finding, findings) || isDerived(finding) ? severity : 'cause'} ${withCount(finding)}${of}${during(finding, timelines)} [${rule}]`;
    });
  const last = readiness ? sentence(groupsOf(report)[0]!, report) : `${counts(summary)}; ${briefVerdict(report)}`;
  return [...lines, ...trialSentences(report), last].map((text) => `${inert(escape(text))}\n`).join('');
};

function counts({ error, warning, info, causes, suppressed, rules }: Report['summary']): string {
  const found = [
    plural(error, 'error'),
    plural(warning, 'warning'),
    `${info} info`,
    causes === 0 ? '0 causes' : `${plural(causes, 'cause')} of these`,
    `${suppressed} suppressed`,
  ].join(', ');
  return `${found}; ${plural(rules.decided, 'rule')} checked, ${rules.unknown} unknown`;
}
