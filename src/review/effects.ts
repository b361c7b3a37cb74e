/** How much a proposed change helps, for the list of changes. */
import { describeEffect, describeTrade, type Effect, effectOn, headlineIndices } from '../advice/mitigations/effect.js';
import { approximateDuration } from '../model/duration.js';
import type { ReportedFinding } from '../model/finding.js';
import { headlineLength, worstLength } from '../model/impacts/intervals.js';
import { KINDS } from '../model/impacts/kinds.js';
import { memoize } from '../model/memoize.js';
import type { Counterfactual, Timeline } from '../model/timeline.js';
import { groupsOf, inReadingOrder } from '../report/findings/grouping.js';
import { describeOutageLength, nounOf } from '../report/text/phrases.js';
import type { Subject } from './subject.js';
import { exceeds } from '../advice/compare.js';

/** A predicted outage that changes are measured against. */
export interface Outage {
  readonly finding: ReportedFinding;
  readonly indices: readonly number[];
  /** Its kind and the duration in its headline: `DNS 30m`. Changes are measured against the worst case, so that follows if it is longer. */
  readonly head: string;
  /** What fails, as a clause. */
  readonly noun: string;
  readonly effectOf: (change: Counterfactual) => Effect;
}

/** The errors and warnings among a timeline's outages, in the order of `lint`. */
export const outagesOf = memoize(({ report }: Subject) =>
  memoize((timeline: Timeline): readonly Outage[] => {
    const outages = groupsOf(report).find((group) => group.timeline === timeline)?.outages ?? [];
    return inReadingOrder({ outages, others: [], timeline }).flatMap(({ finding }): Outage[] => {
      const indices = headlineIndices(finding, timeline);
      const impacts = indices.map((index) => timeline.impacts[index]!).filter(({ covered }) => !covered);
      if (finding.severity === 'info' || impacts.length === 0) return [];
      const [stated, worst] = [headlineLength(impacts), worstLength(impacts)];
      const isFarWorse = stated !== null && exceeds(worst ?? Infinity, stated);
      const head = `${KINDS[impacts[0]!.kind].head} ${describeOutageLength(stated)}${isFarWorse ? ` (worst ${describeOutageLength(worst)})` : ''}`;
      const targets = [...new Set(impacts.flatMap(({ target }) => target ?? []))];
      const noun = `${nounOf(impacts[0]!)}${targets.length === 0 ? '' : ` (${targets[0]}${targets.length > 1 ? ` and ${targets.length - 1} more` : ''})`}`;
      return [{ finding, indices, head, noun, effectOf: memoize((change: Counterfactual) => effectOn(change, indices, timeline)) }];
    });
  }),
);

/** What is left of an outage, in a table cell: `gone`, its new duration, the share that is removed, or `same`. */
export function effectCell({ left, before, after }: Effect): string {
  if (left === 0) return 'gone';
  if (after !== null && (before === null || exceeds(before, after))) return approximateDuration(after);
  return exceeds(1, left) ? `-${Math.min(90, Math.round((1 - left) * 10) * 10)}%` : 'same';
}

/** Whether a change fits the window and what it makes worse, as clauses. */
export function describeCosts(change: Counterfactual): string[] {
  const { adds, fits, likelyFits, isSeparateChange } = change;
  return [
    ...describeTrade(change),
    ...(adds > 0 ? [`adds ${approximateDuration(adds)}`] : []),
    ...(fits === false && !isSeparateChange ? [likelyFits ? 'may exceed the window' : 'exceeds the window'] : []),
  ];
}

/** A change that also makes something worse is a trade, which its costs state. */
export const reducesAny = (change: Counterfactual, outages: readonly Outage[]): boolean =>
  !change.stalls && outages.some(({ effectOf }) => effectCell(effectOf(change)) !== 'same');

/** A change's effect on each outage that it reduces, and its costs, as clauses. */
export function describeHelp(change: Counterfactual, outages: readonly Outage[]): string[] {
  if (change.stalls) return ['no help: the plan would wait indefinitely'];
  const effects = outages.flatMap(({ noun, effectOf }) =>
    effectCell(effectOf(change)) === 'same' ? [] : `${noun}: ${describeEffect(effectOf(change))}`,
  );
  const verdict = effects.length > 0 ? [] : [change.helps ? 'little effect on the reported outages' : 'no help'];
  const costs = describeCosts(change);
  return [...verdict, ...effects, ...(costs.length > 0 ? [costs.join('; ')] : [])];
}
