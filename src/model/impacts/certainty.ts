import type { Certainty } from '../finding.js';
import type { Impact } from '../timeline.js';

/** Most certain first. */
export const CERTAINTIES: readonly Certainty[] = ['certain', 'likely', 'possible'];

/** The likely outage is reported instead of its certain part if it is this many times worse. Our own threshold. */
const FAR_WORSE = 2;
/** The weight of an endless outage in milliseconds: longer than any maintenance. */
const ENDLESS = 24 * 3_600_000;

/** The intervals that describe an outage, and their certainty: the most certain ones, unless the likely ones are far worse. */
export function mostCertain<T extends Impact>(
  impacts: readonly T[],
): { readonly told: readonly T[]; readonly certainty: Certainty | undefined } {
  const certain = impacts.filter(({ certainty }) => certainty === 'certain');
  const likely = impacts.filter(({ certainty }) => certainty !== 'possible');
  if (certain.length > 0 && weightOf(likely) <= FAR_WORSE * weightOf(certain)) return { told: certain, certainty: 'certain' };
  return likely.length > 0 ? { told: likely, certainty: 'likely' } : { told: impacts, certainty: impacts[0]?.certainty };
}

/** Nodes times duration times failing fraction. Only meaningful in comparisons. */
const weightOf = (impacts: readonly Impact[]): number =>
  impacts.reduce((sum, { from, to, nodes, fraction }) => sum + (to === null ? ENDLESS : to - from) * nodes * fraction, 0);

/** Whether an outage of the likely scenario occurs only with an assumed fact, such as a setting of a load balancer that the input lacks. */
export const restsOnAssumption = (impacts: readonly Impact[]): boolean => impacts.every(({ assumes }) => assumes?.length);
