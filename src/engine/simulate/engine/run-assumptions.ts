import type { Assumption } from '../../../model/timeline.js';

export interface RunAssumptions {
  /** Records an assumption for the report, unless one about the same fact is already recorded. */
  readonly assume: (assumption: Omit<Assumption, 'explored'>) => void;
  readonly all: readonly Assumption[];
}

export function createRunAssumptions(): RunAssumptions {
  const all: Assumption[] = [];
  const recorded = new Set<string>();
  return {
    all,
    assume(assumption) {
      if (recorded.has(assumption.fact)) return;
      recorded.add(assumption.fact);
      all.push({ ...assumption, explored: false });
    },
  };
}
