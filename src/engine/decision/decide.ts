/** The one decision of every command: what remains of a plan's harms once policy has been applied to its findings. */
import { compareText } from '../../model/compare-text.js';
import { acceptsStep, isAboutStep } from '../../model/coverage.js';
import { type Acceptance, counts, type Decision, type Harm, rankOf, worstResult } from '../../model/decision.js';
import type { Finding } from '../../model/finding.js';
import { groupBy } from '../../model/collections.js';
import type { Report } from '../../model/report.js';
import type { Suppression } from '../../model/suppression.js';
import { OUTSIDE, type Timeline } from '../../model/timeline.js';
import { type Allowance, combineAllowances } from '../../model/toleration.js';
import { ALWAYS, forAbout, harmsOf, type Period, type RankedHarm } from './harms.js';
import { podNotes } from './pod-notes.js';
import { approximateDuration } from '../../model/duration.js';
import { isAbout } from './doubt-scope.js';

/** The findings of a report after policy. */
export type Findings = Pick<Report, 'findings' | 'suppressed'>;

const acceptanceOf = ({ by, reason = '', place }: Suppression): Acceptance => ({ by, reason, place });

/** The harms of a finding. Those that `suppression` or a toleration accepts are notes. */
export function harmsAfterPolicy(finding: Finding, timeline: Timeline, isWithin = ALWAYS, suppression?: Suppression): RankedHarm[] {
  const { rule, severity, ruled = severity, tolerated, subjects, isLocked } = finding;
  const ignored = suppression && (!isAboutStep(finding) || acceptsStep(suppression)) ? acceptanceOf(suppression) : undefined;
  return harmsOf(finding, tolerated && severity === 'info' ? ruled : severity, timeline, isWithin).map(({ needs, ...harm }) => {
    const acceptance = tolerated?.find(({ target }) => target === harm.target)?.acceptance ?? ignored;
    if (acceptance && counts(harm)) return { ...harm, rule, result: 'safe', accepted: { ...acceptance, result: harm.result } };
    if (!counts(harm) || !needs) return { ...harm, rule };
    const subject = subjects?.find(({ target }) => target === harm.target)?.name;
    return isLocked ? { ...harm, rule, isLocked } : { ...harm, rule, needs, ...(subject !== undefined && { subject }) };
  });
}

/** After every `feltRank`. */
const LAST = 100;
const lengthOf = ({ lasts }: Harm): number => lasts ?? Number.MAX_SAFE_INTEGER;

const worstFirst = (a: RankedHarm, b: RankedHarm): number =>
  rankOf(a) - rankOf(b) ||
  rankOf(a.accepted ?? a) - rankOf(b.accepted ?? b) ||
  Number(a.isPossible) - Number(b.isPossible) ||
  (a.rank ?? LAST) - (b.rank ?? LAST) ||
  lengthOf(b) - lengthOf(a) ||
  compareText(a.message, b.message);

/** Harms with the same topic describe one thing, such as the downtime of a Service and of its pods. */
export function topicOf({ kind, target, message, result, accepted, isBehindBlock }: Harm): string {
  if (isBehindBlock || kind === 'rule' || kind === 'unknown' || kind === 'failed-requests') return message;
  if (kind === 'irreversible-loss' || kind === 'pod-data') return `loss ${target}`;
  const isOwnTopic = kind === 'protected-pod' || (accepted?.result ?? result) === 'blocked' || target === '';
  return `${isOwnTopic ? kind : 'down'} ${target.replace(OUTSIDE, '')}`;
}

/** If a toleration must allow more than the length in the message, the message states that range. */
function withNeeds(harm: Harm, needs: Allowance): Harm {
  const { lasts, message } = harm;
  if (lasts === null || needs.downtime === undefined || (needs.downtime !== 'any' && needs.downtime < lasts + 1000))
    return { ...harm, needs };
  const [stated, most] = [approximateDuration(lasts), needs.downtime === 'any' ? 'without end' : approximateDuration(needs.downtime)];
  return { ...harm, needs, message: stated === most ? message : message.replace(forAbout(lasts), `$& (at worst ${most})`) };
}

/** The worst harm of a topic stands for the others, and needs a toleration that covers them too. */
function oneForEachTopic(all: readonly RankedHarm[]): Harm[] {
  const topics = groupBy(all.toSorted(worstFirst), topicOf);
  return [...topics.values()].map((own) => {
    const { rank: _, needs, ...worst } = own[0]!;
    const counted = own.filter(counts);
    const isTolerable = needs !== undefined && counted.every((harm) => harm.needs);
    return isTolerable ? withNeeds(worst, combineAllowances(counted.map((harm) => harm.needs!))) : worst;
  });
}

/** Decides a plan, or the harms that begin in a period of it. The result is `safe` only if no harm counts and nothing is in doubt. */
export function decide(report: Findings, timeline: Timeline, isWithin: Period = ALWAYS): Decision {
  const harms = oneForEachTopic([
    ...report.findings.flatMap((finding) => (isAbout(timeline, finding) ? harmsAfterPolicy(finding, timeline, isWithin) : [])),
    ...report.suppressed.flatMap(({ finding, suppression }) =>
      isAbout(timeline, finding) ? harmsAfterPolicy(finding, timeline, isWithin, suppression) : [],
    ),
    ...podNotes(timeline).filter(({ from }) => isWithin(from)),
  ]);
  return { result: worstResult(harms), harms };
}
