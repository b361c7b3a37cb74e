/** Judges each suspect alone, with all the others repaired. Its consequences are the harms that go or shrink with its repair. */
import type { SimulationTask } from '../../engine/simulate/explore/work.js';
import { DRAIN_REFUSED, DRAIN_TIMEOUT, NO_DRAIN } from '../../model/mistake-rules.js';
import type { Plan } from '../../model/plan.js';
import type { Linted } from '../mitigations/rechecked.js';
import { type Effect, effectsOf, exceedsThatOf } from './harms.js';
import { type Suspect, withRepairs } from './suspect.js';

export interface Confirmed {
  readonly suspect: Suspect;
  /** The topics of the effects that its repair removes or shrinks. */
  readonly gains: ReadonlySet<string>;
  /** The effects that its repair adds or enlarges. */
  readonly added: readonly Effect[];
}

export interface Confirmation {
  readonly confirmed: readonly Confirmed[];
  /** The plan with all confirmed repairs. */
  readonly repaired: Linted;
}

/** These repairs let drains run, and so reveal what any drain does. That does not make them wrong. */
const mayRevealErrors = ({ rule }: Suspect): boolean => [NO_DRAIN, DRAIN_REFUSED, DRAIN_TIMEOUT].includes(rule);

function compare(suspect: Suspect, faulty: Linted, repaired: Linted): Confirmed | undefined {
  const gained = effectsOf(faulty).filter((effect) => exceedsThatOf(effect, repaired));
  const added = effectsOf(repaired).filter((effect) => exceedsThatOf(effect, faulty));
  const result = { suspect, gains: new Set(gained.map(({ topic }) => topic)), added };
  if (suspect.finding) return result;
  const isNeeded = gained.some(({ harm }) => !suspect.needsLikelyHarm || suspect.unread !== undefined || (harm && !harm.isPossible));
  // What a blocked plan never reaches is no merit of the repair.
  const stalls = repaired.timeline.stuck !== undefined && faulty.timeline.stuck === undefined;
  const addsError = added.some(({ finding, harm }) => finding.severity === 'error' && harm?.isAlone !== true);
  return isNeeded && (mayRevealErrors(suspect) || !(stalls || addsError)) ? result : undefined;
}

/** `effects` are those of the plan. `lint` must simulate every plan in the same scenarios, so that no repair seems to help only because less was tried. */
export function* confirm(
  plan: Plan,
  effects: readonly Effect[],
  suspects: readonly Suspect[],
  lint: (plan: Plan) => SimulationTask<Linted>,
): SimulationTask<Confirmation> {
  const results = new Map<string, Linted>();
  function* lintWith(some: readonly Suspect[]): SimulationTask<Linted> {
    const key = some.map((suspect) => suspects.indexOf(suspect)).join();
    if (!results.has(key)) results.set(key, yield* lint(withRepairs(plan, some)));
    return results.get(key)!;
  }

  /** Starts again without the last suspect that fails, because its repair was a part of every comparison. */
  function* judge(kept: readonly Suspect[]): SimulationTask<Confirmation> {
    const repaired = yield* lintWith(kept);
    const confirmed: Confirmed[] = [];
    for (const suspect of kept.toReversed()) {
      const others = kept.filter((other) => other !== suspect);
      const result = compare(suspect, yield* lintWith(others), repaired);
      if (!result) return yield* judge(others);
      confirmed.unshift(result);
    }
    return { confirmed, repaired };
  }

  const { confirmed, repaired } = yield* judge(suspects);
  if (confirmed.length < 2) return { confirmed, repaired };
  // If either of two repairs removes a harm, it is no gain of one of them alone. It goes to a line that is wrong on any cluster, or else to the first.
  const isGain = ({ topic }: Effect): boolean => confirmed.some(({ gains }) => gains.has(topic));
  const isShared = (effect: Effect): boolean => !isGain(effect) && exceedsThatOf(effect, repaired);
  if (!effects.some(isShared)) return { confirmed, repaired };
  const shared = effectsOf(yield* lintWith([])).filter(isShared);
  const first = confirmed[0]!;
  const certain = confirmed.find(({ suspect }) => suspect.reach === 'any' && !suspect.unread) ?? first;
  const withoutCertain = certain === first ? repaired : yield* lintWith([certain.suspect]);
  const byOwner = Map.groupBy(shared, (effect) => (exceedsThatOf(effect, withoutCertain) ? certain : first));
  const withShared = (one: Confirmed): Confirmed => ({
    ...one,
    gains: one.gains.union(new Set(byOwner.get(one)?.map(({ topic }) => topic))),
  });
  return { confirmed: confirmed.map(withShared), repaired };
}
