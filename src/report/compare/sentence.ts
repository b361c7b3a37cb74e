import { KINDS } from '../../model/impacts/kinds.js';
import type { AcceptedImpactDocument } from '../../generated/documents.js';
import { approximateDuration } from '../../model/duration.js';
import type { ReportedFinding } from '../../model/finding.js';
import { firstOf, list } from '../../model/list.js';
import type { Report } from '../../model/report.js';
import type { ImpactKind } from '../../model/impacts/kinds.js';
import { fractionOf, formatSpanRange } from '../text/phrases.js';
import { clusterInWords } from './cluster-names.js';
import type { Acceptance, Difference } from './difference.js';
import type { Shown } from './print.js';
import { impactsOf, sizeOf } from '../../engine/policy/impact-size.js';

/** The most changes and effects that a sentence names; the rest is counted. */
const SENTENCE = 3;

/** `patch on prod`. Empty for what belongs to no plan or cluster. */
export const subjectOf = ({ plan, cluster }: Pick<Difference, 'plan' | 'cluster'>): string =>
  [plan, cluster && clusterInWords(cluster)].filter((name) => name !== undefined).join(' on ');

/** `patch on prod: moves drain (step 3) before reboot (step 2): a new DNS outage, 26 to 30 min, a third of the nodes`. */
export function sentence(one: Difference, shown: Shown): string {
  const isOfManifests = one.fresh.length > 0 && one.fresh.every(({ rule }) => rule.startsWith('manifest/'));
  const about = subjectOf(one) || (isOfManifests ? 'manifests' : 'outside the plans');
  const effects = effectsOf(one, shown);
  const outcome = effects.length > 0 ? some(effects).join('; ') : withoutEffect(one);
  return [about, editsOf(one), outcome].filter((part) => part !== '').join(': ');
}

function editsOf({ unread, only, lacks = 'plan', changes }: Difference): string {
  if (unread)
    return unread === 'after' ? 'cannot be checked after the change, and is not compared' : 'could not be checked before the change';
  if (only) return only === 'after' ? 'is new' : GONE[lacks];
  return some(changes).join('; ');
}

function withoutEffect({ plan, unread, lacks, only, fresh, gone }: Difference): string {
  if (plan === undefined || unread || lacks === 'facts') return '';
  if (only) return `no outage ${only === 'before' ? 'was' : 'is'} predicted`;
  return [...fresh, ...gone].some(({ rule }) => rule.startsWith('outage/')) ? 'only notes change' : 'no prediction changes';
}

/** The wording for a plan and cluster that are no longer simulated. */
const GONE: Readonly<Record<NonNullable<Difference['lacks']>, string>> = {
  plan: 'is gone',
  pair: 'no longer applies to this cluster',
  facts: 'no cluster data remains to simulate it',
};

const some = (parts: readonly string[]): string[] =>
  parts.length <= SENTENCE + 1 ? [...parts] : [...parts.slice(0, SENTENCE), `${parts.length - SENTENCE} more`];

function effectsOf({ fresh, gone, worse, better, accepted, open, lost }: Difference, { before, after }: Shown): string[] {
  const outages = (findings: readonly ReportedFinding[]) =>
    findings.filter(({ rule, severity }) => rule.startsWith('outage/') && severity !== 'info');
  const named = ({ rule }: ReportedFinding) => KINDS[rule.slice('outage/'.length) as ImpactKind].outage ?? rule;
  const article = (noun: string) => `${/^[aeiou]/i.test(noun) || noun.startsWith('API') ? 'an' : 'a'}`;
  const sized = (finding: ReportedFinding, report: Report) => sizeWords(sizeOf(impactsOf(finding, report.timelines)));
  const rules = (findings: readonly ReportedFinding[]) => [
    ...new Set(findings.filter(({ rule, severity }) => !rule.startsWith('outage/') && severity !== 'info').map(({ rule }) => rule)),
  ];
  const [newRules, goneRules] = [rules(fresh), rules(gone)];
  const harm = accepted.filter(({ after: one, ...rest }) => one.rule.startsWith('outage/') && isRegression(rest));
  const calm = [...new Set(accepted.filter((one) => !harm.includes(one)).map(({ after: { rule } }) => rule))];
  return [
    ...outages(fresh).map((one) => `a new ${named(one)}${one.severity === 'error' ? '' : ' is possible'}${sized(one, after.report)}`),
    ...worse
      .filter(({ after: one }) => one.rule.startsWith('outage/'))
      .map(({ after: one, how }) => `${article(named(one))} ${named(one)} gets worse (${how.join('; ')})`),
    ...harm.map((one) =>
      one.before === undefined
        ? `a new ${named(one.after)}${sized(one.after, after.report)}, ${describeAcceptance(one)}`
        : `${article(named(one.after))} ${named(one.after)} gets worse (${one.how.join('; ')}), ${describeAcceptance(one)}`,
    ),
    ...(newRules.length > 0 ? [`newly found: ${list(newRules)}`] : []),
    ...(calm.length > 0 ? [`accepts ${firstOf(calm, SENTENCE)}`] : []),
    ...(open.length > 0 ? [`no longer accepts ${firstOf([...new Set(open.map(({ rule }) => rule))], SENTENCE)}`] : []),
    ...outages(lost).map((one) => `the ${named(one)} can no longer be checked`),
    ...better
      .filter(({ after: one }) => one.rule.startsWith('outage/'))
      .map(({ after: one, how }) => `${article(named(one))} ${named(one)} is reduced (${how.join('; ')})`),
    ...outages(gone).map((one) => `the ${named(one)} is gone${sized(one, before.report)}`),
    ...(goneRules.length > 0 ? [`no longer found: ${list(goneRules)}`] : []),
  ];
}

/** Whether an accepted finding is new or worse. */
export const isRegression = ({ before, how }: Pick<Acceptance, 'before' | 'how'>): boolean => before === undefined || how.length > 0;

/** How and since when something is accepted: `accepted in this change`. */
export function describeAcceptance({ after, suppression, known }: Acceptance): string {
  const when = known ? 'before' : 'in this change';
  if (!suppression) return `set to ${after.severity} ${when}, ${after.ruled} by default`;
  return `${suppression.disabled ? 'disabled' : 'accepted'} ${when}`;
}

/** `, 26 to 30 min, a third of the nodes`. */
function sizeWords(size: AcceptedImpactDocument | undefined): string {
  if (!size) return '';
  const { seconds, worst, share, together = share } = size;
  const nodes = together > 0 ? `, ${shareWords(together)}` : '';
  if (seconds === null) return `, indefinitely${nodes}`;
  const least = approximateDuration(seconds * 1000);
  if (worst === null) return `, ${least}, at worst indefinitely${nodes}`;
  return `, ${formatSpanRange(seconds * 1000, Math.max(seconds, worst) * 1000) ?? least}${nodes}`;
}

const PARTS: Readonly<Record<string, string>> = {
  all: 'all nodes',
  '1 of 2': 'half of the nodes',
  '1 of 3': 'a third of the nodes',
  '2 of 3': 'two thirds of the nodes',
  '1 of 4': 'a quarter of the nodes',
};

/** A share that was rounded to a hundredth, as a person says it. */
function shareWords(share: number): string {
  const third = [1 / 3, 2 / 3].find((part) => Math.abs(part - share) < 0.0051);
  const words = fractionOf(third ?? share);
  return PARTS[words] ?? `${words} ${words.includes(' of ') ? '' : 'of the '}nodes`;
}
