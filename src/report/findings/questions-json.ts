/** The field `questions` of the JSON report. */
import type { Report } from '../../model/report.js';
import type { Sources } from '../reporter.js';
import { locationJson } from '../simulation/timeline-json.js';
import { groupsOf } from './grouping.js';
import { openQuestions } from './open-questions.js';
import { withReadableNames } from './readable-names.js';

/** Undefined if there are none. */
export function questionsJson(original: Report, sources: Sources): object[] | undefined {
  if (!original.findings.some(({ doubt, guess }) => doubt ?? guess)) return undefined;
  const report = withReadableNames(original);
  const all = groupsOf(report).flatMap((group) =>
    openQuestions(report, group, sources).map(({ findings, text, question, fix, lines }) => ({
      plan: group.timeline?.plan,
      cluster: group.timeline?.cluster,
      location: locationJson(findings[0]!.evidence[0].place, sources),
      text,
      question,
      findings: findings.map((finding) => report.findings.indexOf(finding)),
      answers: lines.flatMap(({ answers }) => answers.map(({ kind, words, edit }) => ({ kind, answer: words, insert: edit }))),
      ...(lines.some(({ rows }) => rows) && { everywhere: lines.flatMap(({ rows = [] }) => rows) }),
      remediation: fix,
    })),
  );
  return all.length > 0 ? all : undefined;
}
