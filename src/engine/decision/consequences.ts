/** The harms that belong to a mistake, to a question or to the owner of a workload, as clauses. */
import { uniqueBy } from '../../model/collections.js';
import { type Finding, SEVERITY_RANK, type Severity } from '../../model/finding.js';
import { isConsequence, type Mistake, openAttributions } from '../../model/mistake.js';
import type { Timeline } from '../../model/timeline.js';
import { topicOf } from './decide.js';
import { ALWAYS, harmsOf, identityOfFinding } from './harms.js';
import { meaningOf } from './meaning.js';
import { compareReasons, type Reason, reasonOfFinding, reasonOfHarm } from './reasons.js';

export interface Consequence extends Pick<Reason, 'text' | 'tier' | 'harm'> {
  readonly finding: Finding;
  /** That of the finding, or what it would be without a question. */
  readonly severity: Severity;
}

const isAdvice = ({ finding, severity }: Consequence): boolean => severity !== 'error' && meaningOf(finding) === 'advice';

/** A harm that counts precedes one that needs a further failure. */
export const compareConsequences = (a: Consequence, b: Consequence): number =>
  SEVERITY_RANK[b.severity] - SEVERITY_RANK[a.severity] ||
  Number(isAdvice(a)) - Number(isAdvice(b)) ||
  Number(a.harm?.result === 'safe') - Number(b.harm?.result === 'safe') ||
  compareReasons({ ...a, code: 'review-first' }, { ...b, code: 'review-first' });

/** The open harms of some findings that have this cause, the worst first, and one for each topic. */
export function harmsWithCause(cause: string, findings: readonly Finding[], timeline: Timeline): Consequence[] {
  const all = findings.flatMap((finding) => {
    const own = openAttributions(finding).filter((one) => one.cause === cause);
    const severity = own[0]?.severity ?? finding.severity;
    if (own.length === 0 || severity === 'info') return [];
    const harms = harmsOf(finding, severity, timeline, ALWAYS).filter(({ kind }) => kind !== 'rule');
    const reasons = harms
      .filter(({ target }) => own.some((one) => one.target === target))
      .map((harm) => reasonOfHarm('review-first', harm));
    return (harms.length > 0 ? reasons : [reasonOfFinding('review-first', finding)]).map((reason) => ({ ...reason, finding, severity }));
  });
  return uniqueBy(all.toSorted(compareConsequences), ({ harm, text }) => (harm ? topicOf(harm) : text));
}

export const consequencesOf = (cause: Finding, findings: readonly Finding[], timeline: Timeline): Consequence[] =>
  harmsWithCause(
    cause.mistake!.key,
    findings.filter((finding) => isConsequence(finding, cause)),
    timeline,
  );

const subjectOf = ({ position }: Mistake): string => position ?? 'a step';

/** A question about an unread line, as a sentence. */
export const questionOf = (mistake: Mistake, subject = subjectOf(mistake)): string => `does ${subject} ${mistake.repair}?`;

const worstOfEachSeverity = (sorted: readonly Consequence[]): Consequence[] => uniqueBy(sorted, ({ severity }) => severity);

/** Lets the worst reasons that a mistake or a question is behind name it. */
export function withCauses(reasons: readonly Reason[], findings: readonly Finding[], timeline: Timeline): readonly Reason[] {
  const causes = findings.filter(({ mistake }) => mistake);
  if (causes.length === 0) return reasons;
  const named = causes.map((cause) => ({ cause, consequences: consequencesOf(cause, findings, timeline) }));
  return reasons.map((reason): Reason => {
    const { harm, finding, text } = reason;
    const isSame = (one: Consequence): boolean =>
      harm ? one.harm !== undefined && topicOf(one.harm) === topicOf(harm) : one.finding === finding;
    const isItself = (cause: Finding): boolean =>
      cause === finding || (harm?.kind === 'unknown' && cause.mistake!.isQuestion === true && harm.identity === identityOfFinding(cause));
    const own = named.find(({ cause }) => isItself(cause));
    if (own) {
      const mistake = own.cause.mistake!;
      const [worst] = own.consequences;
      if (mistake.isQuestion) return { ...reason, lead: `${questionOf(mistake)}${worst ? ` If not, ${worst.text}` : ''}` };
      return { ...reason, lead: `${subjectOf(mistake)} ${mistake.fault}${worst ? `, so ${worst.text}` : ''}` };
    }
    const mistake = named.find(({ cause, consequences }) => !cause.mistake!.isQuestion && worstOfEachSeverity(consequences).some(isSame))
      ?.cause.mistake;
    return mistake ? { ...reason, lead: `${subjectOf(mistake)} ${mistake.fault}, so ${text}` } : reason;
  });
}
