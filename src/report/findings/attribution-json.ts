/** The links between mistakes and their harms, for JSON and SARIF. */
import { fingerprintsOf } from '../../engine/judge/findings/fingerprint.js';
import type { Finding } from '../../model/finding.js';
import { memoize } from '../../model/memoize.js';
import { isConsequence, isDerived, STANDING } from '../../model/mistake.js';
import type { Report } from '../../model/report.js';
import { definedFields } from '../../model/values.js';

const causesIn = memoize((report: Pick<Report, 'findings' | 'suppressed'>) => {
  if (!report.findings.some(({ mistake }) => mistake)) return [];
  const names = fingerprintsOf(report).findings;
  return report.findings.flatMap((finding, index) => (finding.mistake ? { finding, index, fingerprint: names[index]! } : []));
});

const targetsOf = ({ attributions = [] }: Finding, cause: string): string[] =>
  attributions.flatMap((one) => (one.cause === cause && one.target !== '' ? one.target : []));

/** The fields `mistake`, `question`, `causedBy` and `standingRisk` of a finding, where it has them. */
export function attributionJson(finding: Finding, report: Pick<Report, 'findings' | 'suppressed'>): Record<string, unknown> {
  const { mistake, attributions = [] } = finding;
  const causedBy = causesIn(report)
    .filter((cause) => isConsequence(finding, cause.finding))
    .map(({ finding: cause, index, fingerprint }) => ({ finding: index, fingerprint, targets: targetsOf(finding, cause.mistake!.key) }));
  const consequences = mistake && report.findings.flatMap((other, index) => (isConsequence(other, finding) ? index : []));
  const repair = mistake && { repair: mistake.repair, verified: mistake.isVerified, caveats: mistake.caveats, edits: mistake.edits };
  const harms = mistake?.consequences?.map(({ text }) => text);
  return definedFields({
    mistake: mistake && !mistake.isQuestion ? { ...repair, consequences, harms, derived: isDerived(finding) } : undefined,
    question: mistake?.isQuestion && { asks: `does this line ${mistake.repair}?`, consequences, harms },
    causedBy: causedBy.length > 0 ? causedBy : undefined,
    standingRisk: attributions.some(({ cause }) => cause === STANDING) ? { targets: targetsOf(finding, STANDING) } : undefined,
  });
}
