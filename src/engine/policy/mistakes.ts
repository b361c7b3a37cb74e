/** Gives each mistake and question the severity of its worst consequence that nothing accepts. The exit status stays the same. */
import { type Finding, SEVERITY_RANK } from '../../model/finding.js';
import { isConsequence, isDerived, openAttributions } from '../../model/mistake.js';
import { meaningOf } from '../decision/meaning.js';

const worstOf = (findings: readonly Finding[]): Finding['severity'] =>
  findings.map(({ severity }) => severity).reduce((worst, one) => (SEVERITY_RANK[one] > SEVERITY_RANK[worst] ? one : worst));

/** Whether nothing but these questions keeps a finding open. The threshold of a locked rule must still see it. */
function restsOnlyOn(finding: Finding, questions: readonly Finding[]): boolean {
  const { concerns = [], tolerated = [], isLocked, mistake } = finding;
  const keys = questions.filter((question) => isConsequence(finding, question)).map((question) => question.mistake!.key);
  const explained = openAttributions(finding).filter(({ cause, isPartial }) => keys.includes(cause) && !isPartial);
  const open = concerns.map(({ target = '' }) => target).filter((target) => !tolerated.some((one) => one.target === target));
  return !isLocked && !mistake && explained.length > 0 && open.every((target) => explained.some((one) => one.target === target));
}

function settled(cause: Finding, open: readonly Finding[]): Finding[] {
  const consequences = open.filter((finding) => isConsequence(finding, cause));
  const harms = consequences.filter((finding) => finding.severity === 'error' || meaningOf(finding) !== 'advice');
  const { mistake, ...plain } = cause;
  if (mistake!.isQuestion) {
    if (harms.length === 0) return isDerived(cause) ? [] : [plain];
    const { isDerived: _isDerived, ...asked } = mistake!;
    const { isRaised, ...own } = cause;
    const severity = worstOf([cause, ...harms]);
    const isOwnError = harms.some((harm) => harm.severity === 'error' && !harm.isRaised);
    return [
      {
        ...own,
        severity,
        doubt: cause.doubt ?? {},
        mistake: asked,
        ...(!isOwnError && severity === 'error' && (isRaised || cause.severity !== 'error') && { isRaised: true }),
      },
    ];
  }
  if (!isDerived(cause)) return [cause];
  if (mistake!.isAdvice) return [{ ...cause, severity: 'warning', meaning: 'advice' }];
  return consequences.length === 0 ? [] : [{ ...cause, severity: worstOf(consequences), meaning: harms.length > 0 ? 'harm' : 'advice' }];
}

/** `findings` are those that no entry accepts. A harm that an unread line may prevent becomes a note until its question is accepted. */
export function settleMistakes(findings: readonly Finding[]): readonly Finding[] {
  if (!findings.some(({ mistake }) => mistake)) return findings;
  const open = findings.filter(({ severity, attributions }) => severity !== 'info' && attributions);
  const all = findings.flatMap((finding) => (finding.mistake ? settled(finding, open) : finding));
  const questions = all.filter(({ mistake }) => mistake?.isQuestion);
  return all.map((finding) => {
    if (finding.severity === 'info' || !restsOnlyOn(finding, questions)) return finding;
    const { ruled: _ruled, isRaised: _isRaised, doubtId: _doubtId, doubt: _doubt, ...own } = finding;
    return { ...own, severity: 'info', attributions: finding.attributions!.map((one) => ({ ...one, severity: finding.severity })) };
  });
}
