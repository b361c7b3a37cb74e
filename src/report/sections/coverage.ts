import type { NamedStepCounts } from '../../model/coverage.js';
import { firstOf, plural } from '../../model/list.js';
import { HEADLINES } from '../../model/verdict.js';

const MAX_NAMES = 3;

export const unconfirmedGuesses = (count: number): string => `${count} unconfirmed ${count === 1 ? 'guess' : 'guesses'}`;

/** `3 of 5 plan steps simulated, 2 unrecognized (patch and run-qm)`. */
export function stepCountText({ total, simulated, unrecognized, accepted, notReached, unconfirmed, names }: NamedStepCounts): string {
  return [
    `${simulated} of ${plural(total, 'plan step')} simulated`,
    ...(unrecognized > 0 ? [`${unrecognized} unrecognized${names.length > 0 ? ` (${firstOf(names, MAX_NAMES)})` : ''}`] : []),
    ...(accepted > 0 ? [`${accepted} accepted without simulation`] : []),
    ...(notReached > 0 ? [`${notReached} not reached`] : []),
    ...(unconfirmed ? [unconfirmedGuesses(unconfirmed)] : []),
  ].join(', ');
}

/** The same for outputs without a verdict. */
export const coverageText = (counts: NamedStepCounts): string =>
  `${counts.unrecognized > 0 || counts.unconfirmed ? `${HEADLINES.incomplete}: ` : ''}${stepCountText(counts)}`;
