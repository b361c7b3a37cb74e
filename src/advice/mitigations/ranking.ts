/** The one ranking of mitigations, which every command and format uses. See docs/reference/fix.md. */
import { sumOf } from '../../model/collections.js';
import { isBackground } from '../../model/impacts/audience.js';
import { longestOutage } from '../../model/impacts/intervals.js';
import { IMPACT_KINDS, KINDS } from '../../model/impacts/kinds.js';
import { affectsOnlyReusedPorts } from '../../model/impacts/reused-ports.js';
import { isBrief, outageSeverity } from '../../model/impacts/severity.js';
import { contains, memoize } from '../../model/memoize.js';
import { type Counterfactual, type Impact, OPERATOR, type Timeline } from '../../model/timeline.js';
import { type ImpactKind } from '../../model/impacts/kinds.js';
import { addsHarm, type Effect, effectOn } from './effect.js';
import { exceeds } from '../compare.js';

/** Stale Service rules cause no outage by themselves. */
const isOnlyRisk = (kind: ImpactKind): boolean => kind === 'service-routing-stale';

/** Whether an outage would be an error if it were certain. */
export function isSevere(outage: Pick<Impact, 'kind' | 'target' | 'alone' | 'audience' | 'from' | 'to' | 'fraction' | 'pinned'>): boolean {
  const { kind, target, alone = false, from, to, fraction } = outage;
  const facts = {
    kind,
    certainty: 'certain',
    covered: false,
    endless: to === null,
    alone,
    background: isBackground(outage),
    onlyPinned: affectsOnlyReusedPorts(outage),
    fraction,
    named: target !== undefined,
    nodes: 0,
    brief: isBrief([{ lasts: (to ?? Infinity) - from, nodes: 0 }], 1),
  } as const;
  return outageSeverity(facts) === 'error';
}

export const isExpectedAndSevere = (impact: Impact): boolean => !impact.covered && impact.certainty !== 'possible' && isSevere(impact);

/** The predicted impact kinds: certain and likely ones first, then the longest. */
export function kindsBySeverity(impacts: Timeline['impacts']): ImpactKind[] {
  return IMPACT_KINDS.toSorted((a, b) => KINDS[a].rank - KINDS[b].rank)
    .map((kind) => ({ kind, own: impacts.filter((impact) => impact.kind === kind && !impact.covered) }))
    .filter(({ own }) => own.length > 0)
    .map(({ kind, own }) => ({
      kind,
      possible: own.every(({ certainty }) => certainty === 'possible'),
      length: longestOutage(own) ?? Infinity,
    }))
    .sort(
      (a, b) =>
        Number(isOnlyRisk(a.kind)) - Number(isOnlyRisk(b.kind)) ||
        Number(a.possible) - Number(b.possible) ||
        (a.length === b.length ? 0 : b.length - a.length),
    )
    .map(({ kind }) => kind);
}

/** Compares lists of numbers by their first difference. */
const compareScores = (a: readonly number[], b: readonly number[]): number => a.map((n, i) => n - b[i]!).find((n) => n !== 0) ?? 0;

const sortedBy = <T>(items: readonly T[], score: (item: T) => readonly number[]): T[] =>
  items
    .map((item) => ({ item, scores: score(item) }))
    .sort((a, b) => compareScores(a.scores, b.scores))
    .map(({ item }) => item);

/** An outage is nearly gone with at most this share and this length. The project's own thresholds. */
const NEARLY_GONE = { share: 0.05, length: 30_000 };
const GRADES = { gone: 0, nearlyGone: 1, reduced: 2 };

/** A mitigation that has not been rechecked gets the benefit of the doubt. Remaining shares count as equal within a tenth. */
function gradeOf({ mitigation, left, kept, after }: Effect): number {
  const isSmall = left <= NEARLY_GONE.share && after !== null && after <= NEARLY_GONE.length;
  if (!isSmall || addsHarm(mitigation)) return GRADES.reduced + Math.floor(left * 10);
  return left === 0 && kept === undefined ? GRADES.gone : GRADES.nearlyGone;
}

/**
 * The mitigations that help, the best first: by the endless outages that they end, the kinds of severe outage that they prevent, and how
 * much of the severe ones is left. Ties go to the operator's own changes, then to those that leave the least of all outages, and then to the quicker.
 */
export const rankMitigations = memoize((timeline: Timeline): readonly Counterfactual[] => {
  const { impacts, counterfactuals } = timeline;
  const kinds = kindsBySeverity(impacts).map((kind) => [...impacts.keys()].filter((index) => impacts[index]!.kind === kind));
  const severe = kinds.map((own) => own.filter((index) => isExpectedAndSevere(impacts[index]!))).filter(({ length }) => length > 0);
  const endless = new Set(severe.flat().flatMap((index) => (impacts[index]!.to === null ? [impacts[index]!.kind] : [])));
  return sortedBy(
    counterfactuals.filter(({ helps }) => helps),
    (mitigation) => {
      const { remains, who, kind, fits, worsens = [], adds } = mitigation;
      const grades = severe.map((own) => gradeOf(effectOn(mitigation, own, timeline)));
      return [
        [...endless].filter((one) => remains[one] === null).length,
        grades.filter((grade) => grade > GRADES.nearlyGone).length,
        ...grades,
        worsens.length,
        Number(who !== OPERATOR),
        Number(kind === 'version'),
        Number(fits === false),
        Math.round(sumOf(kinds, (own) => effectOn(mitigation, own, timeline).left)),
        adds,
      ];
    },
  );
});

/** The mitigations that reduce an outage, given by its impacts: first by how much of it is left, then as in `rankMitigations`. */
export function mitigationsAgainst(indices: readonly number[], timeline: Timeline): Effect[] {
  const effects = rankMitigations(timeline)
    .filter(({ removes, shortens }) => indices.some((index) => contains(removes, index) || contains(shortens, index)))
    .map((mitigation) => effectOn(mitigation, indices, timeline));
  return sortedBy(
    effects.filter(({ left }) => exceeds(1, left)),
    (effect) => [gradeOf(effect)],
  );
}

/** What to do about one outage. */
export interface Advice {
  /** Removes its cause. */
  readonly cure?: Effect;
  /** Set if there is no cure, if the cure needs someone else, or if this does more. */
  readonly workaround?: Effect;
}

/** A change that leaves more than this share is only advised if nothing does better. The project's own threshold. */
const MOST_LEFT = 0.5;

export function adviceFor(indices: readonly number[], timeline: Timeline): Advice {
  const all = mitigationsAgainst(indices, timeline).filter(({ mitigation }) => mitigation.role !== 'idea');
  const [best] = all;
  if (!best) return {};
  const effects = all.filter((effect) => effect.left <= MOST_LEFT || gradeOf(effect) === gradeOf(best));
  const isOwn = ({ mitigation }: Effect): boolean => mitigation.who === OPERATOR;
  const cure = effects.find(({ mitigation }) => mitigation.role === 'cure');
  const isBetter = !cure || gradeOf(best) < gradeOf(cure);
  const better = isBetter ? best : undefined;
  const workaround =
    cure && !isOwn(cure) ? (all.find(isOwn) ?? better ?? effects.find(({ mitigation }) => mitigation.role === 'workaround')) : better;
  return { ...(cure && { cure }), ...(workaround && { workaround }) };
}

/** The advice for an outage, followed by whatever else reduces it. */
export function adviceThenOthers(indices: readonly number[], timeline: Timeline): Effect[] {
  const { cure, workaround } = adviceFor(indices, timeline);
  const advised = [cure ?? [], workaround ?? []].flat();
  return [
    ...advised,
    ...mitigationsAgainst(indices, timeline).filter((one) => !advised.some(({ mitigation }) => mitigation === one.mitigation)),
  ];
}
