/** Gives each mistake and question the severity of its worst consequence that nothing accepts. The exit status stays the same. */
import { type ReportedFinding, worstSeverity } from '../../model/finding.js';
import { isConsequence, isDerived, openAttributions } from '../../model/mistake.js';
import { meaningOf } from '../decision/meaning.js';

/** Whether nothing but these questions keeps a finding open. The threshold of a locked rule must still see it. */
function restsOnlyOn(finding: ReportedFinding, questions: readonly ReportedFinding[]): boolean {
  const { concerns = [], tolerated = [], isLocked, mistake } = finding;
  const keys = questions.filter((question) => isConsequence(finding, question)).map((question) => question.mistake!.key);
  const explained = openAttributions(finding).filter(({ cause, isPartial }) => keys.includes(cause) && !isPartial);
  const open = concerns.map(({ target = '' }) => target).filter((target) => !tolerated.some((one) => one.target === target));
  return !isLocked && !mistake && explained.length > 0 && open.every((target) => explained.some((one) => one.target === target));
}

/** The question fails a run exactly if it or one of its harms would. */
function asked(question: ReportedFinding, harms: readonly ReportedFinding[]): ReportedFinding {
  const { isRaised: _isRaised, mistake, ...own } = question;
  const { isDerived: _isDerived, ...counted } = mistake!;
  const all = [question, ...harms, ...(mistake!.consequences ?? [])];
  const errors = all.filter(({ severity }) => severity === 'error');
  const isRaised = errors.length > 0 && errors.every((error) => 'isRaised' in error);
  return { ...own, severity: worstSeverity(all), doubt: question.doubt ?? {}, mistake: counted, ...(isRaised && { isRaised }) };
}

function settled(cause: ReportedFinding, open: readonly ReportedFinding[]): ReportedFinding[] {
  const { mistake, ...plain } = cause;
  const consequences = open.filter((finding) => isConsequence(finding, cause));
  const harms = consequences.filter((finding) => finding.severity === 'error' || meaningOf(finding) !== 'advice');
  if (mistake!.isQuestion && (harms.length > 0 || mistake!.consequences)) return [asked(cause, harms)];
  if (mistake!.isQuestion) return isDerived(cause) ? [] : [plain];
  if (!isDerived(cause)) return [cause];
  if (consequences.length === 0) return [];
  return [{ ...cause, severity: worstSeverity(consequences), meaning: harms.length > 0 ? 'harm' : 'advice' }];
}

/** `findings` are those that no entry accepts. A harm that an unread line may prevent becomes a note until its question is accepted. */
export function settleMistakes(findings: readonly ReportedFinding[]): readonly ReportedFinding[] {
  if (!findings.some(({ mistake }) => mistake)) return findings;
  const open = findings.filter(({ severity, attributions }) => severity !== 'info' && attributions);
  const isAsked = ({ mistake }: ReportedFinding): boolean =>
    mistake?.question !== undefined && findings.some((other) => other.mistake?.key === mistake.question);
  const all = findings.filter((finding) => !isAsked(finding)).flatMap((finding) => (finding.mistake ? settled(finding, open) : finding));
  const questions = all.filter(({ mistake }) => mistake?.isQuestion);
  return all.map((finding) => {
    if (finding.severity === 'info' || !restsOnlyOn(finding, questions)) return finding;
    const { ruled: _ruled, isRaised: _isRaised, doubtId: _doubtId, doubt: _doubt, ...own } = finding;
    return { ...own, severity: 'info', attributions: finding.attributions!.map((one) => ({ ...one, severity: finding.severity })) };
  });
}
