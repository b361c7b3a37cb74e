import type { Cause } from '../../../model/timeline.js';
import type { Clock } from './clock.js';
import type { ImpactInterval } from './ledger.js';

/** Impacts that may occur but that the simulation cannot confirm. Their certainty is at most `possible`. */
export interface PossibleImpacts {
  readonly all: readonly ImpactInterval[];
  /** Records the start of a possible outage, unless one with the same key is in progress. Returns the function that ends it. */
  readonly expose: (interval: ImpactInterval) => (why: Cause) => void;
}

/** Builds the record of an outage that the simulation cannot confirm. By default, the outage is total and never ends. */
export function possibleImpact(
  fields: Pick<ImpactInterval, 'kind' | 'key' | 'nodes' | 'from' | 'causes'> & Partial<ImpactInterval>,
): ImpactInterval {
  return { class: {}, exact: true, to: null, fraction: 1, pinned: false, exposure: true, ...fields };
}

export function createPossibleImpacts(clock: Clock): PossibleImpacts {
  const all: ImpactInterval[] = [];
  return {
    all,
    expose(interval) {
      let index = all.findIndex(({ key, to }) => key === interval.key && to === null);
      if (index < 0) index = all.push(interval) - 1;
      return (why) => {
        const open = all[index]!;
        if (open.to === null) all[index] = { ...open, to: clock.now, endedBy: why.event, causes: [...open.causes, why] };
      };
    },
  };
}
