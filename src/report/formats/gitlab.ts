import { splitSheet } from '../../source/sheets.js';
import { escape } from '../../model/escape.js';
import { fingerprintsOf } from '../../engine/judge/findings/fingerprint.js';
import { printJson } from './json.js';
import type { Reporter } from '../reporter.js';
import { during, withCount } from '../findings/description.js';
import { list } from '../../model/list.js';
import { trialSentences } from '../sections/trials.js';

const SEVERITY = { error: 'critical', warning: 'major', info: 'info' } as const;

/**
 * GitLab's Code Quality report (docs.gitlab.com, "Code Quality report format"): an entry a finding, on the line that a merge request shows.
 */
export const gitlab: Reporter = (report, sources) => {
  const { findings } = report;
  const names = fingerprintsOf(report).findings;
  const trials = trialSentences(report).map((text, index) => ({
    description: escape(text),
    check_name: 'trial',
    fingerprint: `trial-${index + 1}`,
    severity: SEVERITY.warning,
    location: { path: splitSheet(report.timelines[0]?.planFile ?? '.').path, lines: { begin: 1, end: 1 } },
  }));
  const entries = findings.map((finding, i) => {
    const { rule, severity, evidence, causeOf = [] } = finding;
    const { file, line, endLine } = sources.locate(evidence[0].place);
    const { path, sheet } = splitSheet(file);
    const outages = [...new Set(causeOf.flatMap((outage) => findings[outage]?.rule ?? []))];
    return {
      description: escape(
        `${withCount(finding)}${outages.length === 0 ? '' : ` (a cause of ${list(outages)})`}${during(finding, report.timelines)}${sheet === undefined ? '' : ` (sheet ${sheet}, row ${line})`}`,
      ),
      check_name: rule,
      fingerprint: names[i],
      severity: SEVERITY[severity],
      location: { path: path.replace(/^(\.\/)+/, ''), lines: { begin: line, end: endLine } },
    };
  });
  return printJson([...trials, ...entries]);
};
