/** The one meaning of "verified": with a change applied to the input, its harm is gone and no other harm is new. */
import { counts, type Harm, rankOf } from '../model/decision.js';
import { groupBy } from '../model/collections.js';
import { topicOf } from '../decision/decide.js';

/** A harm that lasts longer than this is worse, and not merely shifted in time. The project's own margin. */
export const withMargin = (lasts: number): number => lasts * 1.25 + 30_000;

const covers = (known: Harm, harm: Harm): boolean =>
  rankOf(known) <= rankOf(harm) &&
  (harm.isPossible || !known.isPossible) &&
  (known.lasts === null || (harm.lasts !== null && harm.lasts <= withMargin(known.lasts)));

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
