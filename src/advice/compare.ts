/** The one definition of better and worse, for all advice and for the size of a wave. */
import { counts, type Harm, rankOf } from '../model/decision.js';
import { groupBy } from '../model/collections.js';
import { topicOf } from '../decision/decide.js';

/** A change shifts the times of a plan, and so alters every outage a little. An outage is smaller only below this share. The project's own margin. */
const MARGIN = 0.9;
/** The same for the length of a short outage, in milliseconds. */
const TIME_SHIFT = 30_000;

/** Whether one size of an outage, in any unit, is larger than another by more than the margin. */
export const exceeds = (size: number, other: number): boolean => size * MARGIN > other;

export const lastsLonger = (lasts: number, other: number): boolean => exceeds(lasts - TIME_SHIFT, other);

const covers = (known: Harm, harm: Harm): boolean =>
  rankOf(known) <= rankOf(harm) &&
  (harm.isPossible || !known.isPossible) &&
  (known.lasts === null || (harm.lasts !== null && !lastsLonger(harm.lasts, known.lasts)));

export interface HarmChanges {
  /** The harms that counted before, and whose topic no longer counts. */
  readonly removed: readonly Harm[];
  /** The harms that count afterwards, and are new, more certain or clearly worse. */
  readonly added: readonly Harm[];
}

/** Compares the harms of one question without a change and with it. Notes are neither removed nor added. */
export function compareHarms(before: readonly Harm[], after: readonly Harm[]): HarmChanges {
  const [known, left] = [before, after].map((harms) => groupBy(harms.filter(counts), topicOf));
  return {
    removed: before.filter((harm) => counts(harm) && !left!.has(topicOf(harm))),
    added: after.filter((harm) => counts(harm) && !known!.get(topicOf(harm))?.some((one) => covers(one, harm))),
  };
}
