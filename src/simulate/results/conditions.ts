/** The assumed facts on which an impact of the likely scenario rests. */
import { groupBy } from '../../model/collections.js';
import { memoize } from '../../model/memoize.js';
import { describeOption, type Dimension } from '../engine/choices.js';
import type { Run } from '../engine/run.js';
import type { Exploration } from '../explore/explore.js';
import { deviationFromLikely } from './worst-case.js';

type Sample = Pick<Exploration, 'likely' | 'runs' | 'dimensions'>;

interface Fact {
  readonly dimension: Dimension;
  /** The runs with the assumed value, and those with each other value. */
  readonly assumed: readonly Run[];
  readonly others: readonly (readonly Run[])[];
}

const factsOf = memoize(({ likely, runs, dimensions }: Sample): readonly Fact[] =>
  [...dimensions.values()].flatMap((dimension) => {
    if (dimension.kind !== 'fact' || !likely.taken.has(dimension.key)) return [];
    const byOption = groupBy(runs, ({ taken }) => taken.get(dimension.key));
    const others = [...byOption].flatMap(([option, own]) => (option === undefined || option === dimension.likely ? [] : [own]));
    return others.length === 0 ? [] : { dimension, assumed: byOption.get(dimension.likely) ?? [], others };
  }),
);

/**
 * The facts with another value under which the impact never occurs, as clauses that state the assumed value. Sampled runs differ in many
 * ways, so a fact counts only if a run differs in nothing else that `matters`, or if the fact alone divides the runs.
 */
export function assumedConditions(sample: Sample, matters: ReadonlySet<string> | undefined, occursIn: ReadonlySet<Run>): string[] {
  const occurs = (run: Run): boolean => occursIn.has(run);
  const differsOnce = (run: Run): boolean => deviationFromLikely(run, sample.dimensions, matters) === 1;
  return factsOf(sample).flatMap(({ dimension, assumed, others }) => {
    if (matters && !matters.has(dimension.key)) return [];
    const prevents = (runs: readonly Run[]): boolean =>
      !runs.some(occurs) && (runs.some(differsOnce) || (runs.length > 1 && assumed.every(occurs)));
    if (!others.some(prevents)) return [];
    return describeOption(dimension, dimension.likely) ?? `${dimension.what} is ${dimension.options[dimension.likely]}`;
  });
}
