/** Harms that rest on guessed hosts or batches wait for the answer, as long as the question itself fails the run. */
import type { ReportedFinding } from '../../../model/finding.js';
import type { Report } from '../../../model/report.js';
import { identityText } from '../../../model/wording.js';
import { orderFindings, summarize } from './order.js';

/** `failing` are the findings that reach their threshold. An accepted question is not among them, so it hides nothing. */
export function withWaitingHarms(report: Report, failing: readonly ReportedFinding[]): Report {
  const questions = failing.filter(({ guessesHosts }) => guessesHosts);
  const waits = ({ plan, cluster, impacts, harms, doubt, severity }: ReportedFinding): boolean =>
    (impacts ?? harms) !== undefined &&
    !doubt &&
    severity !== 'info' &&
    questions.some((question) => question.plan === plan && question.cluster === cluster);
  if (!report.findings.some(waits)) return report;
  const asNote = ({ conditions: _conditions, ...finding }: ReportedFinding): ReportedFinding => ({
    ...finding,
    severity: 'info',
    ruled: finding.ruled ?? finding.severity,
    identity: identityText(finding),
    message: `${finding.message}; this rests on guessed hosts or batches, and waits for your answer`,
  });
  const unordered = report.findings.map(({ causeOf: _causeOf, ...finding }) => (waits(finding) ? asNote(finding) : finding));
  const findings = orderFindings(unordered, report.timelines);
  return { ...report, findings, summary: { ...report.summary, ...summarize(findings) } };
}
