/** What a simulated mitigation does to one outage. */
import { approximateDuration, UNBOUNDED_DURATION } from '../../model/duration.js';
import type { Finding } from '../../model/finding.js';
import { findResult, sumOf } from '../../model/collections.js';
import { worstLength } from '../../model/impacts/intervals.js';
import { KINDS } from '../../model/impacts/kinds.js';
import { affectsOnlyReusedPorts } from '../../model/impacts/reused-ports.js';
import { contains, memoize } from '../../model/memoize.js';
import type { Counterfactual, Impact, Residue, Timeline } from '../../model/timeline.js';
import { exceeds } from '../compare.js';

export interface Effect {
  readonly mitigation: Counterfactual;
  /** With the change applied to the input, a second lint shows that the harm is gone and that no other harm is new. */
  readonly verified: boolean;
  /** A harm to the same target that the second lint still shows, as a clause. */
  readonly kept: string | undefined;
  /** The share of the outage that remains, from 0 to 1, by length, nodes and failing fraction. */
  readonly left: number;
  /** The longest outage in the worst scenario, in milliseconds; null if it does not end. */
  readonly before: number | null;
  readonly after: number | null;
}

/** The size of an impact in its worst scenario, by length, failing fraction and nodes. */
export const weightOf = ({ worst: { from, to, fraction }, nodes }: Impact): number =>
  (to === null ? UNBOUNDED_DURATION : Math.max(1, to - from)) * Math.max(fraction, 0.01) * Math.max(1, nodes);

const residuesOf = memoize(
  ({ residues = [] }: Counterfactual): ReadonlyMap<number, Residue> =>
    new Map(residues.flatMap((residue) => residue.impacts.map((index) => [index, residue] as const))),
);

const keptHarmsOf = memoize(
  ({ recheck }: Counterfactual): ReadonlyMap<number, string> =>
    new Map(recheck?.kept.flatMap(({ impacts, message }) => impacts.map((index) => [index, message] as const))),
);

/** Whether a mitigation is known to add a harm, or may lose what the plan as written keeps. */
export const addsHarm = ({ recheck, loses }: Counterfactual): boolean => loses !== undefined || (recheck?.added.length ?? 0) > 0;

/** `indices` are the impacts of the outage. Those that retries mask are ignored. */
export function effectOn(mitigation: Counterfactual, indices: readonly number[], { impacts }: Pick<Timeline, 'impacts'>): Effect {
  const parts = indices
    .filter((index) => !impacts[index]!.covered)
    .map((index) => {
      const residue = residuesOf(mitigation).get(index);
      return { impact: impacts[index]!, residue, share: residue?.share ?? (contains(mitigation.removes, index) ? 0 : 1) };
    });
  const total = sumOf(parts, ({ impact }) => weightOf(impact));
  const left = total === 0 ? 1 : sumOf(parts, ({ impact, share }) => weightOf(impact) * share) / total;
  const untouched = parts.flatMap(({ impact, residue, share }) => (!residue && share > 0 ? impact : []));
  const lengths = [worstLength(untouched), ...parts.flatMap(({ residue }) => (residue ? [residue.longest] : []))];
  const after = lengths.reduce((most, length) => (most === null || length === null ? null : Math.max(most, length)));
  const kept = findResult(indices, (index) => keptHarmsOf(mitigation).get(index));
  const verified = mitigation.recheck !== undefined && left === 0 && kept === undefined && !addsHarm(mitigation);
  return { mitigation, verified, kept, left, before: worstLength(parts.map(({ impact }) => impact)), after };
}

/** A clause about the outage ("it"): `prevents it`, or its size before and after. */
export function describeEffect({ left, kept, before, after }: Effect): string {
  if (left === 0) return kept === undefined ? 'prevents it' : `what remains: ${kept}`;
  if (after !== null && before === null) return `ends it after at most ${approximateDuration(after)}`;
  if (after !== null && before !== null && exceeds(before, after))
    return `shortens the worst case from ${approximateDuration(before)} to ${approximateDuration(after)}`;
  if (!exceeds(1, left)) return 'no effect';
  const longest = after === null ? 'the rest does not end' : `the rest still lasts up to ${approximateDuration(after)} at worst`;
  return `removes about ${Math.min(90, Math.round((1 - left) * 10) * 10)}% of it; ${longest}`;
}

/** What a mitigation makes worse, as clauses. */
export function describeTrade({ worsens = [], remains, recheck }: Counterfactual): string[] {
  const [worst, ...others] = recheck?.added ?? [];
  if (worst !== undefined)
    return [`but then ${worst}`, ...(others.length > 0 ? [`${others.length} more new ${others.length === 1 ? 'harm' : 'harms'}`] : [])];
  return worsens.map((kind) => {
    const length = remains[kind];
    return `but ${KINDS[kind].noun}${typeof length === 'number' ? ` for up to ${approximateDuration(length)}` : ''}`;
  });
}

/** How far a mitigation can be trusted. See docs/reference/report.md. */
export function describeCertainty({ verified, left, kept, mitigation }: Effect): string {
  if (verified) return 'availability verified by simulation';
  if (mitigation.loses !== undefined) return `may lose ${mitigation.loses}`;
  if (left > 0 || kept !== undefined) return 'partial';
  return addsHarm(mitigation) ? 'trade-off' : 'not verified';
}

/** The indices of the impacts in a finding's headline: without those that led to it, and without flows that reuse a source port. */
export function headlineIndices({ rule, impacts: all = [] }: Finding, { impacts }: Pick<Timeline, 'impacts'>): readonly number[] {
  const known = all.filter((index) => impacts[index] !== undefined);
  const ofKind = known.filter((index) => rule === `outage/${impacts[index]!.kind}`);
  const ofMany = ofKind.filter((index) => !affectsOnlyReusedPorts(impacts[index]!));
  return ofMany.length > 0 ? ofMany : ofKind.length > 0 ? ofKind : known;
}
