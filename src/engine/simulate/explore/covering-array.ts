import type { Uncertainty } from '../engine/choices.js';

/** A scenario, as the index of the value chosen for each unknown fact or duration. An absent unknown has its most likely value. */
export type ChosenOptions = ReadonlyMap<string, number>;

/** A set of unknown facts and durations whose values must be simulated in every combination. */
export type CoverageTarget = readonly Uncertainty[];

/** The most value combinations that a set of unknowns may have for the covering array to include it. Larger sets are skipped. */
export const MAX_COMBINATIONS = 4096;

export const countCombinations = (target: CoverageTarget): number => target.reduce((product, { options }) => product * options.length, 1);

export const chosenOrLikelyOption = (vector: ChosenOptions, { key, likely }: Uncertainty): number => vector.get(key) ?? likely;

/** Given a set of unknowns, returns the index of the combination of their values that each simulated scenario has. */
export type CoverageIndex = (target: CoverageTarget) => readonly number[];

/** Builds a lookup of the value combinations that the given scenarios cover. It caches the values of each unknown. */
export function indexCoverage(vectors: readonly ChosenOptions[]): CoverageIndex {
  const columns = new Map<string, readonly number[]>();
  const columnOf = (uncertainty: Uncertainty) =>
    columns.getOrInsertComputed(uncertainty.key, () => vectors.map((vector) => chosenOrLikelyOption(vector, uncertainty)));
  return (target) => {
    const indexes = vectors.map(() => 0);
    for (const uncertainty of target) {
      const column = columnOf(uncertainty);
      const count = uncertainty.options.length;
      for (let at = 0; at < indexes.length; at++) indexes[at] = indexes[at]! * count + column[at]!;
    }
    return indexes;
  };
}

function combinationIndex(target: CoverageTarget, vector: ChosenOptions): number {
  let index = 0;
  for (const uncertainty of target) index = index * uncertainty.options.length + chosenOrLikelyOption(vector, uncertainty);
  return index;
}

/**
 * Greedily builds at most `maxVectors` scenarios that, with the existing ones, cover every value combination of each set of unknowns in
 * `targets`. Disjoint sets share scenarios, so the largest set decides their number. `shuffle` decides what is left out at the limit.
 */
export function buildCoveringArray(
  targets: readonly CoverageTarget[],
  existing: CoverageIndex,
  maxVectors: number,
  shuffle?: <T>(list: readonly T[]) => T[],
): ChosenOptions[] {
  const wanted = targets
    .filter((target) => countCombinations(target) <= MAX_COMBINATIONS)
    .map((target) => {
      const all = Array.from({ length: countCombinations(target) }, (_, index) => index);
      const missing = new Set(shuffle ? shuffle(all) : all);
      for (const index of existing(target)) missing.delete(index);
      return { target, missing };
    })
    .filter(({ missing }) => missing.size > 0)
    .sort((a, b) => b.missing.size - a.missing.size);
  let open = shuffle ? shuffle(wanted) : wanted;
  const newVectors: ChosenOptions[] = [];
  while (newVectors.length < maxVectors && open.length > 0) {
    const vector = new Map<string, number>();
    for (const { target, missing } of open) placeFirstCompatible(target, missing, vector);
    for (const { target, missing } of open) missing.delete(combinationIndex(target, vector));
    open = open.filter(({ missing }) => missing.size > 0);
    newVectors.push(vector);
  }
  return newVectors;
}

export const isTargetCovered = (target: CoverageTarget, existing: CoverageIndex): boolean =>
  new Set(existing(target)).size === countCombinations(target);

/** Adds to a partly built scenario (`vector`) the first value combination in `indexes` that agrees with the values that it has. */
function placeFirstCompatible(target: CoverageTarget, indexes: Iterable<number>, vector: Map<string, number>): void {
  if (target.every(({ key }) => vector.has(key))) return;
  let stride = countCombinations(target);
  const digits = target.map(({ key, options: { length } }) => ({ key, length, stride: (stride /= length), taken: vector.get(key) }));
  const fixed = digits.filter(({ taken }) => taken !== undefined);
  const optionIn = (index: number, digit: (typeof digits)[number]): number => Math.floor(index / digit.stride) % digit.length;
  for (const index of indexes) {
    if (fixed.some((digit) => optionIn(index, digit) !== digit.taken)) continue;
    for (const digit of digits) vector.set(digit.key, optionIn(index, digit));
    return;
  }
}
