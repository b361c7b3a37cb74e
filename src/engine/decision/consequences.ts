/** The harms that belong to a mistake, to a question or to the owner of a workload, as clauses. */
import { type ReportedFinding, SEVERITY_RANK, type Severity } from '../../model/finding.js';
import { compareMistakes, isConsequence, type Mistake, openAttributions } from '../../model/mistake.js';
import type { Timeline } from '../../model/timeline.js';
import { topicOf } from './decide.js';
import { ALWAYS, harmsOf, identityOfFinding } from './harms.js';
import { meaningOf } from './meaning.js';
import { compareReasons, type Reason, reasonOfFinding, reasonOfHarm } from './reasons.js';

export interface Consequence extends Pick<Reason, 'text' | 'tier' | 'harm'> {
  readonly finding: ReportedFinding;
  /** That of the finding, or what it would be without a question. */
  readonly severity: Severity;
  /** As in `Attribution`. */
  readonly isPartial: boolean;
}

const isAdvice = ({ finding, severity }: Consequence): boolean => severity !== 'error' && meaningOf(finding) === 'advice';

/** A harm that counts precedes one that needs a further failure. */
const compareConsequences = (a: Consequence, b: Consequence): number =>
  Number(a.isPartial) - Number(b.isPartial) ||
  SEVERITY_RANK[b.severity] - SEVERITY_RANK[a.severity] ||
  Number(isAdvice(a)) - Number(isAdvice(b)) ||
  Number(a.harm?.result === 'safe') - Number(b.harm?.result === 'safe') ||
  compareReasons({ ...a, code: 'review-first' }, { ...b, code: 'review-first' });

/** The worst first, and one for each topic. */
export function distinctHarms(all: readonly Consequence[]): Consequence[] {
  const byTopic = Map.groupBy(all.toSorted(compareConsequences), ({ harm, text }) => (harm ? topicOf(harm) : text));
  return [...byTopic.values()].map(([worst]) => worst!);
}

/** The open harms of some findings that have this cause. */
export function harmsWithCause(cause: string, findings: readonly ReportedFinding[], timeline: Timeline): Consequence[] {
  const all = findings.flatMap((finding) => {
    const own = openAttributions(finding).filter((one) => one.cause === cause);
    const severity = own[0]?.severity ?? finding.severity;
    if (own.length === 0 || severity === 'info') return [];
    const isPartial = ({ harm }: Reason): boolean => own.some((one) => one.isPartial && one.target === (harm?.target ?? ''));
    const harms = harmsOf(finding, severity, timeline, ALWAYS).filter(({ kind }) => kind !== 'rule');
    const reasons = harms
      .filter(({ target }) => own.some((one) => one.target === target))
      .map((harm) => reasonOfHarm('review-first', harm));
    return (harms.length > 0 ? reasons : [reasonOfFinding('review-first', finding)]).map((reason) => ({
      ...reason,
      finding,
      severity,
      isPartial: isPartial(reason),
    }));
  });
  return distinctHarms(all);
}

export function consequencesOf(cause: ReportedFinding, findings: readonly ReportedFinding[], timeline: Timeline): Consequence[] {
  const { key, consequences } = cause.mistake!;
  if (consequences) return consequences.map((one) => ({ ...one, finding: cause, tier: 'other harm', isPartial: false }));
  const own = findings.filter((finding) => isConsequence(finding, cause));
  return harmsWithCause(key, own, timeline);
}

const subjectOf = ({ position }: Mistake): string => position ?? 'a step';

/** A question about an unread line, as a sentence. */
export const questionOf = (mistake: Mistake, subject = subjectOf(mistake)): string => `does ${subject} ${mistake.repair}?`;

function leadOf(cause: ReportedFinding, worst: string | undefined): string {
  const mistake = cause.mistake!;
  if (mistake.isQuestion) return `${questionOf(mistake)}${worst ? ` ${mistake.isAboutReboot ? 'If so' : 'If not'}, ${worst}` : ''}`;
  return `${subjectOf(mistake)} ${mistake.fault}${worst ? `, so ${worst}` : ''}`;
}

const isReasonOf = ({ harm, finding }: Reason, cause: ReportedFinding): boolean =>
  finding === cause || (harm?.kind === 'unknown' && harm.identity === identityOfFinding(cause));

/** Equal for a reason and a consequence that are the same harm. */
const subjectOfHarm = ({ harm, finding }: Pick<Reason, 'harm' | 'finding'>): unknown => (harm ? topicOf(harm) : finding);

/** For each verdict, lets the worst reason that the first mistake or question is behind name that cause. */
export function withCauses(reasons: readonly Reason[], findings: readonly ReportedFinding[], timeline: Timeline): readonly Reason[] {
  const causes = findings.filter(({ mistake }) => mistake).sort(compareMistakes);
  const leads = new Map<Reason['code'], { readonly reason: Reason } & Required<Pick<Reason, 'lead'>>>();
  const bySubject = causes.length > 0 ? Map.groupBy(reasons, subjectOfHarm) : undefined;
  const reasonsOf = (one: Consequence): Reason[] =>
    [...new Set([subjectOfHarm(one), one.finding])].flatMap((key) => bySubject!.get(key) ?? []);
  for (const cause of causes) {
    const consequences = consequencesOf(cause, findings, timeline).filter(({ isPartial }) => !isPartial);
    const ofHarms =
      (cause.mistake!.isQuestion ?? cause.mistake!.consequences)
        ? []
        : consequences.flatMap((one) => reasonsOf(one).map((reason) => ({ reason, lead: leadOf(cause, reason.text) })));
    const own = reasons
      .filter((reason) => isReasonOf(reason, cause))
      .map((reason) => ({ reason, lead: leadOf(cause, consequences[0]?.text) }));
    for (const one of [...ofHarms, ...own]) if (!leads.has(one.reason.code)) leads.set(one.reason.code, one);
  }
  return reasons.map((reason) => (leads.get(reason.code)?.reason === reason ? { ...reason, lead: leads.get(reason.code)!.lead } : reason));
}
