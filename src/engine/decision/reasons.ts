/** The clauses with which a verdict names its concerns, and their order. */
import type { Harm } from '../../model/decision.js';
import { type Finding, ALREADY_BROKEN } from '../../model/finding.js';
import { isWidelyFelt } from '../../model/impacts/audience.js';
import { type Grounds, VERDICT_CODES, type VerdictCode } from '../../model/verdict.js';
import { audienceRankOf, lengthOf } from './decide.js';

export interface Reason {
  readonly code: VerdictCode;
  readonly text: string;
  readonly tier: (typeof TIERS)[number];
  /** The clause with the mistake or question behind it, for the first reason of a verdict. */
  readonly lead?: string;
  readonly harm?: Harm;
  readonly finding?: Finding;
}

/** Worst first. A wide outage is felt by clients outside the cluster, or by all pods. */
const TIERS = [
  'already broken',
  'certain loss',
  'blocked drain',
  'long and wide outage',
  'possible loss',
  'outage',
  'other harm',
  'protected pod',
  'input',
] as const;

/** In milliseconds. The project's own threshold. */
const LONG_OUTAGE = 60_000;

function tierOf(harm: Harm): Reason['tier'] {
  const { kind, result, isPossible } = harm;
  if (result === 'unknown') return 'input';
  if (kind === 'rule') return 'other harm';
  if (kind === 'protected-pod') return 'protected pod';
  // A person who reads only about a blocked drain may force it.
  if (result === 'data loss') return isPossible && !harm.isBehindBlock ? 'possible loss' : 'certain loss';
  if (result === 'blocked') return 'blocked drain';
  return isWidelyFelt(audienceRankOf(harm)) && lengthOf(harm) >= LONG_OUTAGE ? 'long and wide outage' : 'outage';
}

/** The message of a drain that does not finish is its cause, which may be a plain fact of the input. */
function clauseOf({ kind, result, isPossible, message }: Harm): string {
  if (result !== 'blocked' || (kind !== 'drain-failed' && kind !== 'drain-blocked')) return message;
  const [certain, possible] = kind === 'drain-failed' ? ['fails', 'may fail'] : ['is blocked', 'may be blocked'];
  return `the drain ${isPossible ? possible : certain}: ${message.replace(/^possibly, /, '')}`;
}

export const reasonOfHarm = (code: VerdictCode, harm: Harm): Reason => ({ code, text: clauseOf(harm), tier: tierOf(harm), harm });

export const reasonAboutInput = (code: VerdictCode, text: string): Reason => ({ code, text, tier: 'input' });

export const reasonOfInvalidFile = (file: string): Reason => reasonAboutInput('no-verdict', `${file} is invalid`);

/** For a finding whose harms the simulation does not show. */
export function reasonOfFinding(code: VerdictCode, finding: Finding): Reason {
  const { rule, message, evidence } = finding;
  if (code === 'no-verdict') return reasonOfInvalidFile(evidence[0].place.file);
  if (rule === ALREADY_BROKEN) return { code, text: `the cluster is already broken: ${message}`, tier: 'already broken', finding };
  return { code, text: message, tier: rule.startsWith('input/') ? 'input' : 'other harm', finding };
}

export function compareReasons(a: Reason, b: Reason): number {
  if (a.tier !== b.tier) return TIERS.indexOf(a.tier) - TIERS.indexOf(b.tier);
  if (!a.harm || !b.harm) return Number(!a.harm) - Number(!b.harm);
  const byAudience = audienceRankOf(a.harm) - audienceRankOf(b.harm);
  return byAudience || Number(a.harm.isPossible) - Number(b.harm.isPossible) || lengthOf(b.harm) - lengthOf(a.harm);
}

/** Whether a harm is so much worse than that of a mistake that it is named first. */
export const outranks = (other: Pick<Reason, 'tier'>, own: Pick<Reason, 'tier'>): boolean =>
  TIERS.indexOf(other.tier) < Math.min(TIERS.indexOf(own.tier), TIERS.indexOf('possible loss'));

function clausesOf(sorted: readonly Reason[]): string[] {
  const first = sorted.find(({ lead }) => lead !== undefined);
  if (!first?.lead || outranks(sorted[0]!, first)) return sorted.map(({ text }) => text);
  return [first.lead, ...sorted.filter((reason) => reason !== first).map(({ text }) => text)];
}

/** The lead of the worst mistake, if only doubts and errors of the input give a worse verdict. */
function hiddenMistake(byCode: ReadonlyMap<VerdictCode, readonly Reason[]>): string | undefined {
  const sorted = VERDICT_CODES.flatMap((code) => byCode.get(code) ?? []);
  const first = sorted.find(({ lead, code }) => lead !== undefined && code !== 'incomplete');
  const worse = sorted.filter(({ code }) => first && VERDICT_CODES.indexOf(code) < VERDICT_CODES.indexOf(first.code));
  return worse.length > 0 && worse.every(({ code, tier }) => code === 'incomplete' || (code === 'do-not-start' && tier === 'input'))
    ? first!.lead
    : undefined;
}

/** The clauses for each verdict, with the worst concern first. */
export function groundsOf(reasons: readonly Reason[]): Grounds {
  const byCode = Map.groupBy(reasons.toSorted(compareReasons), ({ code }) => code);
  const mistake = hiddenMistake(byCode);
  return { ...Object.fromEntries([...byCode].map(([code, own]) => [code, clausesOf(own)])), ...(mistake && { mistake }) };
}
